package cli

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verify"
	"lockcheck/specs"
)

// heartbeatStarter is the name of the starter that has clocks.
const heartbeatStarter = "heartbeat"

// textbookNames returns the protocols that have a short model.
func textbookNames() []string {
	names, _ := fs.Glob(specs.Textbook(), "*.murphi") // the pattern is valid
	for i, name := range names {
		names[i] = strings.TrimSuffix(name, ".murphi")
	}
	return names
}

// starterNames returns the values of --from that give a short model.
func starterNames() []string { return append([]string{heartbeatStarter}, textbookNames()...) }

// firstModel is what init --model writes, and how to check it.
type firstModel struct {
	text    string
	command string // takes the file
	flags   string // follow the file; empty or with a leading space
	remark  string // a line to print first, or empty
}

// firstModelOf returns the short model of that name, or else a copy of the library's.
func firstModelOf(name string) (firstModel, error) {
	switch folded := strings.ToLower(name); {
	case name == "":
		return firstModel{text: specs.Starter, command: "check"}, nil
	case folded == heartbeatStarter:
		return firstModel{text: specs.HeartbeatStarter, command: "threshold"}, nil
	case slices.Contains(textbookNames(), folded):
		text, err := fs.ReadFile(specs.Textbook(), folded+".murphi")
		return firstModel{text: string(text), command: "check"}, err
	}
	t, err := verify.Library(name)
	if err != nil {
		return firstModel{}, fmt.Errorf("--from %s: want %s, or a name from `lockcheck list`%s",
			phrase.Quote(name), strings.Join(starterNames(), ", "), suggestWord(name, slices.Concat(starterNames(), specs.KnownNames())))
	}
	first, err := copyOfEntry(t.Entry)
	if short := strings.TrimSuffix(t.Entry.Spec, ".murphi"); slices.Contains(textbookNames(), short) {
		first.remark = fmt.Sprintf("The detailed model has %s lines. For a short one to edit, use --from %s.\n", report.Number(int64(strings.Count(first.text, "\n"))), short)
	}
	return first, err
}

func (a *app) runInitModel(o *initOptions) error {
	first, err := firstModelOf(o.from)
	if err != nil {
		return err
	}
	to, err := o.create(&a.guard, o.model)
	if err != nil {
		return err
	}
	defer to.discardIf()
	return a.writeStarter(to, first.text, fmt.Sprintf("%sWrote %s. Next: lockcheck %s %s%s", first.remark, phrase.Quote(o.model), first.command, phrase.Shell(o.model), first.flags))
}
