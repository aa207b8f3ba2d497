package scaffold

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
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
	Gate    string // the flags of a gate that has the model beside ZooKeeper's lock, as in the README; may be empty
}

// The flags with which a starter is SAFE.
const (
	starterGate  = "--fencing"
	unfencedGate = "--faults crash" // for a lock without a token
)

// ErrUnknownModel means that a name is neither a starter nor in the library.
var ErrUnknownModel = errors.New("unknown model")

// shortModel returns one of [specs.ShortModels], which includes the observer instead of copying it.
func shortModel(name string) string {
	text, _ := fs.ReadFile(specs.ShortModels(), name+".murphi") // it is embedded
	return string(text)
}

// ModelOf returns the short model of that name, or else a copy of the library's.
func ModelOf(name string) (Model, error) {
	folded := strings.ToLower(name)
	switch {
	case name == "":
		return Model{Text: shortModel("starter/starter"), Command: "check", Gate: starterGate}, nil
	case folded == HeartbeatStarter:
		return Model{Text: shortModel("starter/heartbeat"), Command: "threshold", Gate: starterGate}, nil
	case slices.Contains(TextbookNames(), folded):
		text := shortModel("textbook/" + folded)
		if folded == "zkqueue" { // a waiter's mistakes show only if another waits before it
			text = strings.Replace(text, "CLIENTS: 2;", "CLIENTS: 3;", 1)
		}
		if folded == "redlock" {
			return Model{Text: text, Command: "check", Gate: unfencedGate}, nil
		}
		return Model{Text: text, Command: "check", Gate: starterGate}, nil
	}
	t, err := plan.Library(name)
	if err != nil {
		return Model{}, ErrUnknownModel
	}
	first, err := copyOfEntry(t.Entry)
	if short := strings.TrimSuffix(t.Entry.Spec, ".murphi"); slices.Contains(TextbookNames(), short) {
		first.Remark = fmt.Sprintf("The detailed model has %s lines. For a short one to edit, use --from %s.\n", report.Number(int64(strings.Count(first.Text, "\n"))), short)
	}
	return first, err
}
