package cli_test

import (
	"encoding/csv"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/plan"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/cmd/internal/scaffold"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// drawSetting returns a flag from the table of settings, with a value of its kind.
func drawSetting(r *rand.Rand) string {
	s := pick(r, request.Of(request.Table)...)
	switch s.Kind() {
	case request.Switch:
		return "--" + s.Flag + "=" + pick(r, "true", "true", "false")
	case request.Word:
		return "--" + s.Flag + "=" + pick(r, s.Words...)
	case request.Number:
		return fmt.Sprintf("--%s=%d", s.Flag, min(s.Max, s.Min+r.Int64N(5000)))
	case request.List:
		return "--" + s.Flag + "=" + pick(r, "no-stale-write", "all")
	}
	return "--" + s.Flag + "=" + pick(r, "1s", "50s")
}

// drawParameter returns one of a model's parameters or durations, with a value that it accepts.
func drawParameter(r *rand.Rand, m *syntax.Model) string {
	var flags []string
	for _, p := range murphi.Params(m) {
		if p.Values == nil {
			p.Values = []string{"1", "2"}
		}
		flags = append(flags, "--"+p.Flag+"="+pick(r, p.Values...))
	}
	for _, d := range murphi.Durations(m) {
		flags = append(flags, "--"+d.Flag+"="+pick(r, "1s", "50s"))
	}
	return pick(r, flags...)
}

var (
	// No lock passes a gate without these.
	jobFlags = []string{"--clients=5", "--workload=rmw", "--workload=two-resources", "--writes=2"}
	// Without these, only a lock that withstands any pause does.
	timeFlags = []string{"--ttl=20s", "--job-time=50s", "--hold=overruns", "--pause=1s", "--pause=50s"}
)

func gateSeeds(t *testing.T) (seeds []uint64) {
	if !effort.Includes(t, effort.Standard) {
		return []uint64{1, 4, 7, 11} // a small table for each outcome
	}
	for seed := range effort.Size[uint64](16, 16, 16, 120) {
		seeds = append(seeds, seed)
	}
	return seeds
}

func TestRandomGatesAgreeWithCheck(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	t.Chdir(t.TempDir())
	clitest.Run(t, "init", "--model", "row.murphi")
	clitest.Run(t, "init", "--model", "beat.murphi", "--from", "heartbeat")
	clitest.Run(t, "init", "--model", "book.murphi", "--from", "ttl")
	outcomes := map[cli.Exit]int{}
	for _, seed := range gateSeeds(t) {
		r := rand.New(rand.NewPCG(seed, 1))
		columns := []string{pick(r, "ttl", "ttl-fencing", "row-lease", "zkqueue-fencing"), pick(r, "row.murphi", "row.murphi", "beat.murphi", "book.murphi")}
		target, err := plan.Open(pick(r, columns...))
		if err != nil {
			t.Fatal(err)
		}
		questions := slices.Concat(jobFlags, timeFlags, []string{"--clients=2", "--workload=write", "--hold=fits"})
		flags := []string{questions[int(seed)%len(questions)]}
		for _, flag := range []string{drawSetting(r), drawParameter(r, target.Peek()), "--fencing=true"} {
			if r.IntN(2) == 0 {
				flags = addIfUnset(flags, flag)
			}
		}
		flags = addIfUnset(flags, "--max-states=100000") // some tables of five clients take many minutes
		faults := "--faults=" + pick(r, "none", "none", "pause", "pause", "pause,duplicate")
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			table := slices.Concat([]string{"compare"}, columns, flags, []string{faults})
			t.Log(table)
			gate := clitest.Run(t, append(table, "--quiet", "--expect=safe")...)
			exit := gate.Exit
			if exit > cli.ExitIncomplete {
				t.Fatalf("the gate ends with %+v", gate)
			}
			if outcomes[exit]++; exit == cli.ExitUnsafe {
				requireOneHarm(t, table)
			}
			if exit != cli.ExitOK {
				return
			}
			if got := clitest.Run(t, append(table, "--format=json", "--expect=no-data-loss")...); got.Exit != cli.ExitOK {
				t.Errorf("it is safe, but no-data-loss gives %+v", got)
			}
			for _, column := range columns {
				requireSafe(t, column, flags, faults)
			}
		})
	}
	if len(outcomes) != 4 {
		t.Errorf("the tables do not have every outcome: %v", outcomes)
	}
}

// addIfUnset appends a flag, unless flags has one of that name.
func addIfUnset(flags []string, flag string) []string {
	name, _, _ := strings.Cut(flag, "=")
	if slices.ContainsFunc(flags, func(f string) bool { return strings.HasPrefix(f, name+"=") }) {
		return flags
	}
	return append(flags, flag)
}

// requireSafe checks a column that has passed with every flag that check takes for it.
func requireSafe(t *testing.T, column string, flags []string, faults string) {
	t.Helper()
	check := []string{"check", column, "--quiet"}
	for _, flag := range flags {
		switch {
		case clitest.Run(t, append(check, flag, "--max-depth=1")...).Exit != cli.ExitUsage:
			check = append(check, flag)
		case slices.Contains(jobFlags, flag):
			t.Errorf("%s passes, although check refuses %s", column, flag)
		case slices.Contains(timeFlags, flag):
			faults = "--faults=pause"
		}
	}
	if got := clitest.Run(t, append(check, faults)...); got.Exit != cli.ExitOK {
		t.Errorf("%s passes, but %v %s gives %+v", column, check, faults, got)
	}
}

// requireOneHarm runs a table once for each format, because the format decides which searches run.
func requireOneHarm(t *testing.T, table []string) {
	t.Helper()
	in := func(format string) string { return clitest.Run(t, append(table, "--format="+format)...).Out }
	var want, inJSON []string
	records, err := csv.NewReader(strings.NewReader(in("csv"))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, record := range records {
		if record[3] == "unsafe" {
			want = append(want, record[5])
		}
	}
	var matrix struct {
		Rows []struct{ Cells []struct{ Property string } }
	}
	if err := json.Unmarshal([]byte(in("json")), &matrix); err != nil {
		t.Fatal(err)
	}
	for _, row := range matrix.Rows {
		for _, c := range row.Cells {
			inJSON = append(inJSON, strings.Fields(c.Property)...)
		}
	}
	if !slices.Equal(inJSON, want) {
		t.Errorf("JSON has %v, but CSV %v", inJSON, want)
	}

	// The table of limits has the harm's words in place of the property's name.
	if hasLimits(table) {
		for _, format := range []string{"text", "md", "html"} {
			shown := oneLine(in(format))
			for _, harm := range want {
				label := words.HarmLabel(harm)
				if words.LosesData(harm) {
					label = "UNSAFE"
				}
				if !strings.Contains(shown, label) {
					t.Errorf("%s lacks %q for %s:\n%s", format, label, harm, shown)
				}
			}
		}
		return
	}

	slices.Sort(want)
	for format, pattern := range map[string]string{"md": `\*\*(?: ?<sup>[\d,]+</sup>)? ([a-z-]+)(?: ?<sup>[\d,]+</sup>)? \|`, "html": `<small>([a-z-]+)</small>`} {
		var got []string
		for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(in(format), -1) {
			got = append(got, match[1])
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("%s has %v, but CSV %v", format, got, want)
		}
	}
	text := in("text")
	for _, harm := range want {
		if !strings.Contains(text, harm) {
			t.Errorf("the text lacks %s:\n%s", harm, text)
		}
	}
}

// Under each single fault, a copy has its original's cell, and passes the same gates.
func TestCopiesGateAsTheirOriginals(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	names := slices.DeleteFunc(specs.Names(), func(name string) bool { return slices.Contains(scaffold.TextbookNames(), name) })
	if !effort.Includes(t, effort.Exhaustive) {
		names = effort.FewerRows(t, []string{"cas"}, []string{"cas", "terraform", "sqs"})
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			clitest.Run(t, "init", "--model", "copy.murphi", "--from", name)
			target, err := plan.Library(name)
			if err != nil {
				t.Fatal(err)
			}
			flags := []string{"--quiet"}
			if flag := target.FlagOf("nodes"); flag != "" && target.Entry.Params[flag] == "" { // a table shrinks only the library's clusters
				flags = append(flags, "--"+flag+"=3")
			}
			for _, fault := range append(target.FaultKinds(), "none") {
				gates := func(model string) (outcome string, holds []string) {
					table := append([]string{"compare", model, "--faults=" + fault}, flags...)
					got := clitest.Run(t, append(table, "--expect=safe", "--baseline="+model+".json", "--update-baseline")...)
					stored, err := baseline.File{Name: model + ".json", OfTable: true}.Replaced()
					if stored == nil {
						t.Fatalf("%v: %v %+v", table, err, got)
					}
					cell := stored.Checks[0] // no-data-loss follows from what it violates and what holds
					return fmt.Sprint("status ", got.Exit, ", ", cell.Cell), strings.FieldsFunc(cell.Holds, func(r rune) bool { return r == ',' })
				}
				got, copyHolds := gates("copy.murphi")
				want, holds := gates(name)
				lacks := slices.DeleteFunc(holds, func(property string) bool { return slices.Contains(copyHolds, property) })
				if got != want || len(lacks) > 0 { // a user's model also stores what holds beside a violation
					t.Errorf("--faults %s: the copy has %s and does not uphold %q; want %s", fault, got, lacks, want)
				}
			}
		})
	}
}

// hasLimits reports whether the flags give a fault a size, so that named locks get the table of limits.
func hasLimits(flags []string) bool {
	return slices.ContainsFunc(flags, regexp.MustCompile(`^--(pause|delay|clock-jump)\b`).MatchString)
}
