package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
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
	b := batch.New(s, batch.Options{})
	for _, gate := range s.Gates {
		pins, warnings, err := b.Repin(ctx, gate, choice)
		if ctx.Err() != nil {
			return fmt.Errorf("%s: --timeout %v was up before the pins were updated; raise it, or list large folders under exclude", phrase.Quote(gate.File), timeout)
		}
		if err != nil {
			return err
		}
		for _, warning := range warnings {
			a.warn(out.Harmless(warning))
		}

		changes := pinChanges(gate.Pins, pins)
		if pins != nil && gate.PinsVersion < suite.PinsVersion {
			changes += "+ " + suite.PinsVersionLine + "\n"
		}
		if changes == "" {
			continue
		}
		if err := a.writePins(filepath.FromSlash(gate.File), pins); err != nil {
			return err
		}
		if _, err := io.WriteString(a.env.Err, out.Harmless("Updated the pins in "+phrase.Quote(gate.File)+":\n"+changes+"\n")); err != nil {
			return err
		}
	}
	return nil
}

func (a *app) writePins(file string, pins []suite.Pin) error {
	text, err := os.ReadFile(file)
	if err == nil {
		text, err = suite.WithPins(text, pins)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", phrase.Quote(file), err)
	}
	to, err := new(fileGuard).create(file) // the one input that may be replaced
	if err != nil {
		return err
	}
	defer to.Discard()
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
			lines += fmt.Sprintf("%s %s: %s: %s\n", sign, phrase.Quote(pin.File), pin.Key, pin.Text)
		}
	}
	return lines
}
