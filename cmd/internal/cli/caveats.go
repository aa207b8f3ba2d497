package cli

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/report"
	"lockcheck/out"
)

// addFailOnFlag declares --fail-on on the commands that take it.
func (a *app) addFailOnFlag(root *cobra.Command) {
	for _, cmd := range root.Commands() {
		if slices.Contains([]string{"check", "prove", "compare", "threshold", "init"}, cmd.Name()) {
			cmd.Flags().Var(failOnValue{&a.failOn}, "fail-on", "exit 3 if a SAFE has a caveat of one of these kinds: all, or a list of "+strings.Join(failOnNames(), ", "))
			fixedValues(cmd, "fail-on", append(failOnNames(), "all")...)
		}
	}
}

// failOnCaveats turns the exit status of a SAFE into INCOMPLETE if --fail-on says so.
func (a *app) failOnCaveats(caveats report.CaveatList) {
	if a.exit != ExitOK {
		return
	}
	for _, c := range caveats.Rejected(a.failOn) {
		a.exit = ExitIncomplete
		a.complain(errors.New("--fail-on " + out.Harmless(c.String())))
	}
}

func failOnNames() (names []string) {
	for _, kind := range append(report.FailOnKinds(), report.CaveatConfig) {
		names = append(names, string(kind))
	}
	return names
}

// namesHarm matches the words with which users try to make --fail-on fail on a verdict.
var namesHarm = regexp.MustCompile(`(?i)unsafe|violat|loss|lost|stale|error|fail`)

// failOnValue is a list of kinds of caveat.
type failOnValue struct{ kinds *[]report.CaveatKind }

func (v failOnValue) String() string {
	var names []string
	for _, kind := range *v.kinds {
		names = append(names, string(kind))
	}
	return strings.Join(names, ",")
}

func (v failOnValue) Type() string { return "KINDS" }

func (v failOnValue) Set(list string) (err error) {
	*v.kinds, err = report.ParseFailOn(list)
	if err != nil && namesHarm.MatchString(list) {
		return errors.New("this flag is for the caveats of a SAFE; check fails on an UNSAFE anyway, and compare does with --expect no-data-loss")
	}
	return err
}
