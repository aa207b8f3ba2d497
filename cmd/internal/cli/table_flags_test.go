package cli_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// A shownTable is a table in Markdown, of which a reader sees nothing else.
type shownTable struct {
	text    string
	columns []string
}

var (
	shownFlag   = regexp.MustCompile(`--([a-z-]+)(?: ('[^']*'|(?:[^ ,;()-][^ ;()]*)?[^ ,;()-]))?`)
	forColumns  = regexp.MustCompile(` (except )?for (.*)`)
	shownNumber = regexp.MustCompile(`(\d+) (clients)`)
)

// flagsIn returns the flags that some clauses show for a column, in a row with these faults.
func flagsIn(clauses []string, column, faults string) (flags []string) {
	for _, clause := range clauses {
		clause = strings.ReplaceAll(clause, " (--full uses more)", "")
		if scope := forColumns.FindStringSubmatch(clause); scope != nil {
			isNamed := slices.Contains(strings.FieldsFunc(scope[2], func(r rune) bool { return r == ' ' || r == ',' }), column)
			if isException := scope[1] != ""; isNamed == isException {
				continue
			}
			clause = strings.TrimSuffix(clause, scope[0])
		}

		for _, flag := range shownFlag.FindAllStringSubmatch(shownNumber.ReplaceAllString(clause, "--$2 $1"), -1) {
			switch {
			case strings.HasSuffix(clause, "in the rows with that fault") && !strings.Contains(faults, flag[1]):
			case flag[1] == "fencing":
				flags = append(flags, "--fencing")
			default:
				flags = append(flags, "--"+flag[1]+"="+strings.Trim(flag[2], "'"))
			}
		}
	}
	return flags
}

// flags returns what the table shows of a cell: the row's label or its note, and the line Checked.
func (s shownTable) flags(label, column string) []string {
	_, checked, _ := strings.Cut(s.text, "**Checked**\n\n- ")
	checked, _, _ = strings.Cut(checked, "\n")
	flags := flagsIn(strings.Split(checked, ", and with "), column, label)

	number := superscript.FindStringSubmatch(label)
	if number == nil {
		return append(flags, "--faults="+strings.Trim(label, "` "))
	}
	note := regexp.MustCompile(`(?m)^` + number[1] + `\. (.*)`).FindStringSubmatch(s.text)[1]
	added, omitted, _ := strings.Cut(note, "; without ")
	flags = slices.DeleteFunc(flags, func(flag string) bool {
		name, _, _ := strings.Cut(flag, "=")
		return slices.Contains(strings.Fields(omitted), name)
	})
	return append(flags, flagsIn(strings.Split(added, "; "), column, label)...)
}

// agreesWithCheck runs check on each cell that was searched, and returns their number.
func (s shownTable) agreesWithCheck(t *testing.T) (searched int) {
	t.Helper()
	for line := range strings.Lines(s.text) {
		parts := strings.Split(line, "|")
		if len(parts) != len(s.columns)+4 {
			continue
		}
		for i, cell := range parts[3 : 3+len(s.columns)] {
			want := cli.ExitUnsafe
			switch {
			case strings.Contains(cell, " SAFE"):
				want = cli.ExitOK
			case !strings.Contains(cell, "❌") && !strings.Contains(cell, "⚠") || strings.Contains(cell, "partial") || strings.Contains(cell, "untested"):
				continue
			}

			searched++
			args := slices.Concat([]string{"check", s.columns[i], "--quiet"}, s.flags(parts[1], s.columns[i]))
			if got := clitest.Run(t, args...); got.Exit != want {
				t.Errorf("%q exits %d, but its cell is %q\n%s", args, got.Exit, cell, got.Err)
			}
		}
	}
	return searched
}

func drawTableFlags(seed uint64) (columns, flags []string) {
	random := rand.New(rand.NewPCG(163, seed))
	pick := func(choices ...string) []string { return strings.Fields(choices[random.IntN(len(choices))]) }
	columns = slices.Concat(pick("mine.murphi", "ttl", "redis"), pick("zkqueue", "redlock", "curator", "etcd"))
	flags = slices.Concat(
		pick("", "--fencing"),
		pick("", "--expect no-data-loss", "--baseline baseline.json --update-baseline"),
		pick("", "", "--property no-stale-write"),
	)
	if columns[0] == "mine.murphi" { // it has no durations
		return columns, append(flags, pick("", "--faults pause,crash", "--faults none,delay")...)
	}
	return columns, append(flags, pick("", "--faults pause,loss", "--ttl 30s --pause 25s", "--faults crash --pause 5s --delay 50s", "--faults pause=1 --timing bounded")...)
}

func TestCheckAgreesWithACellGivenOnlyTheFlagsShown(t *testing.T) {
	type request struct{ columns, flags []string }
	requests := []request{{[]string{"mine.murphi"}, strings.Fields("--fencing --faults pause --baseline baseline.json --update-baseline")}}
	for seed := uint64(0); len(requests) <= effort.Size(0, 1, 2, 60); seed++ {
		if columns, flags := drawTableFlags(seed); !hasLimits(flags) { // that table has a test of its own
			requests = append(requests, request{columns, flags})
		}
	}

	for i, r := range requests {
		t.Run(strconv.Itoa(i), func(t *testing.T) {
			t.Chdir(t.TempDir())
			clitest.Run(t, "init", "--model", "mine.murphi")
			got := clitest.Run(t, slices.Concat([]string{"compare", "--format", "md"}, r.columns, r.flags)...)
			table := shownTable{strings.ReplaceAll(got.Out, `\`, ""), r.columns}
			if table.agreesWithCheck(t) < 2 || t.Failed() {
				t.Errorf("%v %v:\n%s%s", r.columns, r.flags, got.Out, got.Err)
			}
		})
	}
}

func TestGateThatDropsFaultsSaysSoInEveryFormat(t *testing.T) {
	for _, format := range effort.SampleInputs(t, 4, []string{"text", "md", "html", "json", "junit", "sarif", "github"}) {
		want := "failover and stale-leader. Run the table without --pause too."
		if format == "text" || format == "md" || format == "html" {
			want = "not checked: a second pause, failover, partition and 9 other faults"
		}
		got := clitest.Run(t, "compare", "redis", "--fencing", "--pause", "45s", "--expect", "no-data-loss", "--format", format)
		if got.Exit != cli.ExitOK || !strings.Contains(wordsOf(got.Out), wordsOf(want)) {
			t.Errorf("%s exits %d:\n%s", format, got.Exit, got.Out)
		}
	}
}
