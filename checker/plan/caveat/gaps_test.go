package caveat

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/specs"
)

var gapTraits = traits{
	"exempt":    faultTraits["exempt"],
	"hazard":    faultTraits["hazard"],
	"constant":  replaces("held | !held", "true"),
	"examined":  replaces(`invariant "no-stale-write" held | !held;`, ""), // the outline then has no mistake
	"implied":   sets(func(f fake) { f.Request.ImpliedFaults = true }),
	"literal":   sets(func(f fake) { f.Request.Literal = true }),
	"derived":   sets(func(f fake) { f.Implied = true }),
	"product":   sets(func(f fake) { f.Entry.Base = "ttl" }),
	"sized":     sets(func(f fake) { f.Request.Pause = "1s" }),
	"in-name":   sets(func(f fake) { f.Variant = map[string]string{"work": "1s", "careful": "true"} }),
	"from-file": sets(func(f fake) { f.Request.Sources = []report.Source{{Flags: map[string]string{"max-pause": "5s"}}} }),
	"shared":    sets(func(f fake) { f.Request.SharedFlags = []string{"max-pause"} }),
	"used":      sets(func(f fake) { f.Used = []string{"max-pause"} }),
	"slow":      replaces("WORK 0s", "WORK 1s"),
	"resumes": replaces("rule \"Resume\"  --! delay [0, MAX_PAUSE + MAX_DELAY]\n    held ==> begin end;\n  rule \"Pause\"  --! fault pause\n    held ==> begin end;",
		"rule \"Resume\"  --! delay [0, MAX_PAUSE]\n paused ==> begin paused := false; end;\n rule \"Pause\"  --! fault pause\n held ==> begin paused := true; end;"),
	"pauses":      replaces("var held: boolean;\nstartstate begin", "var held, paused: boolean;\nstartstate begin paused := false;"),
	"careful":     adds("const CAREFUL: true;  --! param careful \"checks first\"\nrule \"Hurry\" held & !CAREFUL ==> begin held := false; end;"),
	"reads":       adds("type reads_t: enum { plain, fenced };\nconst READS: plain;  --! param reads \"what a read checks\"\nrule \"Read\" held & WORKLOAD = rmw ==> begin held := READS = plain; end;"),
	"no-pauses":   sets(func(f fake) { f.Entry.NotApplicable = map[string]specs.Exemption{"pause": {Reason: "it cannot"}} }),
	"timeout":     writeTraits["timeout"],
	"no-delay":    replaces("fault delay", "fault loss"),
	"weakens":     restricts(specs.Restriction{Params: map[string]string{"careful": "true"}, Faults: []string{"pause"}}),
	"weakens-all": restricts(specs.Restriction{Params: map[string]string{"careful": "true"}}),
	"unguarded":   restricts(specs.Restriction{Params: map[string]string{"guard": "none"}}),
}

func restricts(r specs.Restriction) trait {
	return sets(func(f fake) { f.Entry.RestrictedBy = []specs.Restriction{r} })
}

func gapKinds(gaps []checker.Gap) string {
	var kinds []string
	for _, gap := range gaps {
		kinds = append(kinds, string(gap.Kind))
	}
	return strings.Join(kinds, " ")
}

func gapsOfSafe(t *testing.T) func(fake) string {
	return func(f fake) string {
		gaps, limit := Gaps(t.Context(), f.Config, f.res)
		if limit != nil {
			t.Errorf("got the limit %+v", limit)
		}
		return gapKinds(gaps)
	}
}

func TestVacuousSafeHasAGap(t *testing.T) {
	table[string]{gapTraits, "library", gapsOfSafe(t), map[string]string{
		"faults=crash":            "",
		"faults=none":             "",
		"faults=crash clients=1":  "vacuous",
		"faults=none clients=1":   "vacuous",
		"faults=crash idle:Apply": "vacuous",

		"hazard misses:danger faults=crash":           "",
		"hazard misses:danger faults=none":            "",
		"hazard misses:danger faults=crash=0":         "vacuous",
		"hazard misses:danger faults=crash=0 implied": "",
		"faults=crash=0 clients=1":                    "vacuous vacuous", // a second client alone would not help
	}}.run(t)
}

func TestNamedFaultThatNeverOccursIsAGap(t *testing.T) {
	table[string]{gapTraits, "library idle:Crash", gapsOfSafe(t), map[string]string{
		"faults=crash":           "untested",
		"faults=pause,crash":     "untested",
		"faults=pause":           "",
		"faults=pause,crash=0":   "",
		"faults=all":             "",
		"faults=crash implied":   "",
		"faults=crash exempt":    "",
		"faults=crash clients=1": "vacuous untested",

		"faults=crash hazard misses:danger":        "vacuous",
		"faults=crash exempt hazard misses:danger": "",
	}}.run(t)
}

func TestFiguresHaveAGapWithOneClient(t *testing.T) {
	gaps := func(f fake) string { return gapKinds(GapsOfFigures(t.Context(), f.Config)) }
	table[string]{gapTraits, "library", gaps, map[string]string{"": "", "clients=1": "vacuous"}}.run(t)
}

// requestGaps also holds [MayHaveRequestGap] to its promise.
func requestGaps(t *testing.T) func(fake) string {
	return func(f fake) string {
		gaps := RequestGaps(f.Config)
		if gaps != nil && !MayHaveRequestGap(f.Config, &f.Request) {
			t.Errorf("MayHaveRequestGap misses %v", gaps)
		}
		return gapKinds(gaps)
	}
}

func TestFaultWeakenedByAnUnstatedParameterIsAGap(t *testing.T) {
	table[string]{gapTraits, "library careful", requestGaps(t), map[string]string{
		"faults=pause":                       "",
		"faults=pause weakens":               "weakened",
		"faults=crash weakens":               "",
		"faults=crash weakens-all":           "weakened",
		"faults=all weakens":                 "",
		"faults=all weakens sized":           "weakened",
		"faults=pause weakens implied":       "",
		"faults=pause weakens careful=true":  "",
		"faults=pause weakens careful=false": "",
		"faults=pause weakens in-name":       "",
		"faults=pause weakens product":       "",
		"faults=pause unguarded":             "",
	}}.run(t)
}

func TestTypedFlagThatNoCheckUsesIsAGap(t *testing.T) {
	table[string]{gapTraits, "library timed pauses resumes faults=crash", requestGaps(t), map[string]string{
		"":                          "",
		"max-pause=5s":              "unused",
		"max-pause=5s faults=pause": "",
		"max-pause=5s from-file":    "",
		"max-pause=5s shared":       "",
		"max-pause=5s used":         "",
		"max-pause=5s literal":      "",
		"max-pause=5s derived":      "",
		"max-pause=5s no-pauses":    "",
		"max-delay=5s":              "", // it would not matter with a delay either
	}}.run(t)
}

func TestTimedCheckAssumesAJobTimeThatNobodyChose(t *testing.T) {
	assumes := func(f fake) bool { return AssumesJobTime(f.Config) }
	table[bool]{gapTraits, "", assumes, map[string]bool{
		"library":                   false,
		"timed library":             true,
		"timed library slow":        true,
		"timed":                     true,
		"timed slow":                false, // the user's own model states it
		"timed slow copy":           true,
		"timed library work=1s":     false,
		"timed library job-time=1s": false,
		"timed library in-name":     false,
		"timed library derived":     false,
		"timed library no-work":     false,
	}}.run(t)
}

func TestFixLeadsToAVerdictInOneStep(t *testing.T) {
	fix := func(f fake) string {
		gaps, _ := Gaps(t.Context(), f.Config, f.res)
		return gaps[0].Fix
	}
	table[string]{gapTraits, "library faults=crash", fix, map[string]string{
		"clients=1":                   "use --clients 2",
		"clients=1 timed":             "use --clients 2, and give --job-time",
		"clients=1 timed work=1s":     "use --clients 2",
		"idle:Crash":                  "leave that fault out",
		"pauses resumes max-pause=5s": "use --pause 5s in its place, and give --job-time",
		"careful weakens-all":         "add --careful true if you mean that",
	}}.run(t)
}

func TestFencedReadsOfAJobWithoutAReadAreAGap(t *testing.T) {
	table[string]{gapTraits, "library reads", requestGaps(t), map[string]string{
		"reads=fenced":                "unused",
		"reads=plain":                 "",
		"reads=fenced workload=rmw":   "",
		"reads=fenced workload=write": "", // the user has said what the job is
	}}.run(t)
}

func TestOnlySomeRequestsNeedAPlanToFindTheirGaps(t *testing.T) {
	mayHaveGap := func(f fake) bool { return MayHaveRequestGap(f.Config, &f.Request) }
	table[bool]{gapTraits, "library careful", mayHaveGap, map[string]bool{
		"faults=pause":         false,
		"faults=all weakens":   false,
		"faults=pause weakens": true,
		"max-pause=5s":         true,
	}}.run(t)
}

func TestWriteTimeoutWithoutALateWriteIsAGap(t *testing.T) {
	table[string]{gapTraits, "library timed timeout faults=pause", requestGaps(t), map[string]string{
		"":                              "",
		"write-timeout=never":           "",
		"write-timeout=1s":              "unused",
		"write-timeout=1s faults=delay": "",
		"write-timeout=1s no-delay":     "", // nothing could be advised
	}}.run(t)
}
