package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/suite"
	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/out"
)

// noNewPlaces is the value of a bare --update-pins.
const noNewPlaces = "same"

// updatePins rewrites the pins in each file of a suite, and shows what has changed.
func (a *app) updatePins(s *suite.Suite, choice string, timeout time.Duration) error {
	if s.File == "-" {
		return errors.New("--update-pins needs a file, not standard input")
	}
	if choice == noNewPlaces {
		choice = ""
	}

	ctx, cancel := plan.WithTimeout(context.Background(), timeout)
	defer cancel()
	for _, gate := range s.Gates {
		err := a.updateGate(ctx, s, gate, choice)
		if ctx.Err() != nil {
			return fmt.Errorf("%s: --timeout %v was up before the pins were updated; raise it, or list large folders under exclude", phrase.Quote(gate.File), timeout)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// updateGate rewrites one file of a suite, unless nothing has changed or ctx ends.
func (a *app) updateGate(ctx context.Context, s *suite.Suite, gate suite.Gate, choice string) error {
	file := filepath.FromSlash(gate.File)
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	edited, changes := gate, ""
	if choice == suite.Read {
		if edits := batch.New(s, batch.Options{}).ConfigEdits(ctx, gate); edits != nil {
			if text, s, changes, err = a.withConfigs(text, s, gate, edits); err != nil {
				return err
			}
			edited = s.Gates[slices.IndexFunc(s.Gates, func(g suite.Gate) bool { return g.File == gate.File })]
		}
	}

	pins, warnings, err := batch.New(s, batch.Options{}).Repin(ctx, edited, choice)
	if err != nil || ctx.Err() != nil {
		return err
	}
	for _, warning := range warnings {
		a.warn(out.Harmless(warning))
	}

	changes += pinChanges(gate.Pins, pins)
	if pins != nil && gate.PinsVersion < suite.PinsVersion {
		changes += "+ " + suite.PinsVersionLine + "\n"
	}
	if changes == "" {
		return nil
	}
	if err := a.writePins(file, text, pins); err != nil {
		return err
	}
	_, err = io.WriteString(a.env.Err, out.Harmless("Updated the pins in "+phrase.Quote(gate.File)+":\n"+changes+"\n"))
	return err
}

// withConfigs edits the text of one file of a suite. It also returns the suite with that text, and a line for each edit.
func (a *app) withConfigs(text []byte, s *suite.Suite, gate suite.Gate, edits []suite.ConfigEdit) (_ []byte, _ *suite.Suite, changes string, err error) {
	text, lines, err := suite.WithConfigs(text, edits)
	if err == nil {
		s, err = suite.Load(func(file string) ([]byte, error) {
			if file == gate.File {
				return text, nil
			}
			return a.readFile(filepath.FromSlash(file), suite.MaxBytes)
		}, s.File)
	}
	if err != nil {
		const problem = "%s:%d: lockcheck cannot edit this check; give it or a copy of it `config: [%s]`, and repeat the command"
		return nil, nil, "", fmt.Errorf(problem, phrase.Quote(gate.File), edits[0].Line, strings.Join(edits[0].Files, ", "))
	}
	for _, line := range lines {
		changes += "* " + line + "\n"
	}
	return text, s, changes, nil
}

func (a *app) writePins(file string, text []byte, pins []suite.Pin) error {
	text, err := suite.WithPins(text, pins)
	if err != nil {
		return fmt.Errorf("%s: %w", phrase.Quote(file), err)
	}
	to, err := new(fileGuard).create(file) // the one input that may be replaced
	if err != nil {
		return err
	}
	defer to.Discard()
	if err := a.guard.requireUnchanged(file); err != nil {
		return err
	}
	return a.deliverBytes(to, text)
}

// pinChanges returns the removed and the added pins, as the lines of a diff.
func pinChanges(before, after []suite.Pin) string {
	return pinsMissingFrom(after, before, "-") + pinsMissingFrom(before, after, "+")
}

// pinsMissingFrom returns a line that starts with sign for each of pins that others lacks.
func pinsMissingFrom(others, pins []suite.Pin, sign string) (lines string) {
	for _, pin := range pins {
		isSame := func(other suite.Pin) bool {
			other.At = pin.At // a pin may move within the suite
			return other == pin
		}
		if !slices.ContainsFunc(others, isSame) {
			lines += fmt.Sprintf("%s %s: %s: %s\n", sign, phrase.Quote(pin.File), pin.Key, pin.Written())
		}
	}
	return lines
}
