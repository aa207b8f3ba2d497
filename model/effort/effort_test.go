package effort

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

var (
	_       = flag.Bool("update", false, "as in the packages with golden files")
	keptRow = flag.String("kept-row", "", "run as the child process of TestLevels, and keep this row")
)

func useEveryHelper(t *testing.T) {
	named := NamedRows(t, []int{1, 2, 3}, strconv.Itoa, *keptRow)
	inputs := SampleInputs(t, 2, strings.Fields("a b c d e"))
	Includes(t, Exhaustive) // asking twice must print one SKIP
	fmt.Println("ran", Size(10, 20, 30), named, inputs, Includes(t, Exhaustive))
	t.Run("slow", func(t *testing.T) { SkipBelow(t, Extended) })
}

func TestLevels(t *testing.T) {
	if *keptRow != "" {
		useEveryHelper(t)
		return
	}

	const quick, whole = "ran 10 [2] [a c e] false", "ran 30 [1 2 3] [a b c d e] "
	const standard = "ran 20 [2] [a b c d e] false"
	advice := regexp.MustCompile(`run it (?:with LOCKCHECK_TESTS=|without )(\S+)`)
	for _, c := range []struct{ level, flags, prints, skips string }{
		{"", "", quick, "extended standard exhaustive extended"},
		{"quick", "", quick, "extended standard exhaustive extended"},
		{"standard", "", standard, "extended exhaustive extended"},
		{"extended", "", whole + "false", "exhaustive"},
		{"exhaustive", "", whole + "true", ""},
		{"", "-update", whole + "false", "exhaustive"},
		{"extended", "-test.short", standard, "-short exhaustive"},
		{"all", "", "LOCKCHECK_TESTS=all: want one of quick, standard,", ""},
		{"", "-kept-row=4", `no row is named "4"`, ""},
	} {
		t.Setenv(variable, c.level)
		args := strings.Fields("-test.v -test.run=^TestLevels$ -kept-row=2 " + c.flags)
		output, err := exec.CommandContext(t.Context(), os.Args[0], args...).CombinedOutput()
		text := string(output)

		var skips []string
		for _, match := range advice.FindAllStringSubmatch(text, -1) {
			skips = append(skips, match[1])
		}
		skipsAsWanted := strings.Join(skips, " ") == c.skips && strings.Count(text, "--- SKIP") == len(skips)
		endsAsWanted := (err == nil) == strings.HasPrefix(c.prints, "ran")
		if !strings.Contains(text, c.prints) || !skipsAsWanted || !endsAsWanted {
			t.Errorf("%+v: %v\n%s", c, err, text)
		}
	}
}

func TestSampleKeepsEveryOutcome(t *testing.T) {
	t.Setenv(variable, "quick")
	if current() != Quick {
		t.Skip("-update raises the level")
	}
	letter := func(row string) byte { return row[0] }
	for table, want := range map[string]string{
		"a0 a1 a2 a3":          "a0 a1 a2 a3",
		"a0 a1 a2 a3 a4":       "a0 a3",
		"a0 b1 a2 b3 b4":       "a0 b3",
		"a0 b1 b2 a3 a4 c5 a6": "a0 b1 a3 c5 a6",
	} {
		sample := SampleRows(t, 3, strings.Fields(table), letter)
		if got := strings.Join(sample, " "); got != want {
			t.Errorf("the sample of %s is %s, want %s", table, got, want)
		}
	}
}

func TestFirstRowsKeepEveryOutcome(t *testing.T) {
	t.Setenv(variable, "standard")
	if current() != Standard {
		t.Skip("-update raises the level")
	}
	letter := func(row string) byte { return row[0] }
	for table, want := range map[string]string{
		"a0 a1 a2 a3":       "a0 a1 a2 a3",
		"a0 a1 a2 b3 b4 c5": "a0 a1 b3 c5",
	} {
		sample := FirstRows(t, 2, strings.Fields(table), letter)
		if got := strings.Join(sample, " "); got != want {
			t.Errorf("the sample of %s is %s, want %s", table, got, want)
		}
	}
}

func TestOnlyTheHighestLevelHasEveryLargeRow(t *testing.T) {
	letter := func(row string) byte { return row[0] }
	rows := strings.Fields("a0 b1 a2 a3 b4 c5")
	for level, want := range map[string]string{"extended": "a0 b1 a3 c5", "exhaustive": "a0 b1 a2 a3 b4 c5"} {
		t.Setenv(variable, level)
		if testing.Short() {
			want = "a0 b1 a3 c5"
		}
		if got := strings.Join(EveryNth(t, 3, rows, letter), " "); got != want {
			t.Errorf("at the level %s the sample is %s, want %s", level, got, want)
		}
	}
}
