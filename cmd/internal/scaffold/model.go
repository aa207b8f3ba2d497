package scaffold

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/specs"
)

// HeartbeatStarter is the name of the starter that has clocks.
const HeartbeatStarter = "heartbeat"

// TextbookNames returns the protocols that have a short model.
func TextbookNames() []string {
	names, _ := fs.Glob(specs.Textbook(), "*.murphi") // the pattern is valid
	for i, name := range names {
		names[i] = strings.TrimSuffix(name, ".murphi")
	}
	return names
}

// StarterNames returns the values of --from that give a short model.
func StarterNames() []string { return append([]string{HeartbeatStarter}, TextbookNames()...) }

// Model is what init --model writes, and how to check it.
type Model struct {
	Text    string
	Command string // takes the file
	Flags   string // follow the file; empty or with a leading space
	Remark  string // a line to print first, or empty
	Gate    string // the flags of init that gate the model, or empty
}

// starterGate also fails if an edit only hides the race, as when a pause never ends. Some
// mistakes need a third client, such as storage that remembers a token which it has rejected.
const starterGate = "--clients 3 --expect safe --fail-on untested,vacuous"

// ErrUnknownModel means that a name is neither a starter nor in the library.
var ErrUnknownModel = errors.New("unknown model")

// ModelOf returns the short model of that name, or else a copy of the library's.
func ModelOf(name string) (Model, error) {
	folded := strings.ToLower(name)
	switch {
	case name == "":
		return Model{Text: specs.Starter, Command: "check", Gate: starterGate}, nil
	case folded == HeartbeatStarter:
		return Model{Text: specs.HeartbeatStarter, Command: "threshold"}, nil
	case slices.Contains(TextbookNames(), folded):
		text, err := fs.ReadFile(specs.Textbook(), folded+".murphi")
		if folded == "zkqueue" { // a waiter's mistakes show only if another waits before it
			text = bytes.Replace(text, []byte("CLIENTS: 2;"), []byte("CLIENTS: 3;"), 1)
		}
		return Model{Text: string(text), Command: "check"}, err
	}
	t, err := verify.Library(name)
	if err != nil {
		return Model{}, ErrUnknownModel
	}
	first, err := copyOfEntry(t.Entry)
	if short := strings.TrimSuffix(t.Entry.Spec, ".murphi"); slices.Contains(TextbookNames(), short) {
		first.Remark = fmt.Sprintf("The detailed model has %s lines. For a short one to edit, use --from %s.\n", report.Number(int64(strings.Count(first.Text, "\n"))), short)
	}
	return first, err
}
