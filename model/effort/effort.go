// Package effort tells tests how much to run. The variable LOCKCHECK_TESTS chooses a [Level], and
// whatever a test omits at that level is reported as SKIP.
//
// Call its functions within a test. Only then does Go's test cache see the variable.
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
package effort

import (
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
)

// variable is not a build tag, which would compile every test again for each level.
const variable = "LOCKCHECK_TESTS"

// A Level runs all that the lower ones do.
type Level int

// The levels.
const (
	Quick      Level = iota // a sample; the default
	Standard                // every test that takes less than a few seconds
	Extended                // the slow tests, and most rows of tables
	Exhaustive              // the largest rows and sweeps
)

var levelNames = []string{"quick", "standard", "extended", "exhaustive"}

// String returns the level as LOCKCHECK_TESTS spells it.
func (l Level) String() string { return levelNames[l] }

// Most tests have small heaps, and would spend a third of their time collecting them.
func init() {
	if current() < Exhaustive {
		debug.SetGCPercent(400)
	}
}

// current returns the chosen level. With -update it is at least Extended; a golden file above that tests the flag itself.
func current() Level {
	level := Quick
	if name := os.Getenv(variable); name != "" {
		level = Level(slices.Index(levelNames, name))
		if level < 0 {
			fmt.Fprintf(os.Stderr, "%s=%s: want one of %s\n", variable, name, strings.Join(levelNames, ", "))
			os.Exit(2)
		}
	}

	if update := flag.Lookup("update"); update != nil && update.Value.String() == "true" {
		return max(level, Extended)
	}
	return level
}

// SkipBelow skips a test, or the rest of a script, unless the level is at least the given one.
func SkipBelow(t interface{ Skip(...any) }, level Level) {
	if test, ok := t.(testing.TB); ok {
		test.Helper()
	}
	if current() < level {
		t.Skip(howToRun(level))
	}
}

// Includes reports whether to run the part of a test that needs a level. If not, it adds a skipped subtest.
func Includes(t *testing.T, level Level) bool {
	if current() < level {
		reportOmission(t, level)
		return false
	}
	return true
}

func howToRun(level Level) string {
	if current() >= level {
		return "run it without -short"
	}
	return "run it with " + variable + "=" + level.String()
}

// reported holds the omissions that have a subtest, so that a loop adds only one.
var reported sync.Map

func reportOmission(t *testing.T, level Level) {
	type omission struct {
		test  *testing.T
		level Level
	}
	if _, isRepeated := reported.LoadOrStore(omission{t, level}, true); !isRepeated {
		t.Run(level.String()+" part", func(t *testing.T) { t.Skip(howToRun(level)) })
	}
}
