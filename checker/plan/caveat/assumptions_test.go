package caveat

import (
	"testing"
	"time"

	"lockcheck/checker/report"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

const overrunningWork = `type hold_t: enum { fits, overruns };
const HOLD: fits;  --! param hold "how long the work takes"
rule "Overrun" HOLD = overruns ==> begin held := false; end;`

func assumes(assumption specs.Assumption) trait {
	return sets(func(f fake) { f.Entry.Assumes = assumption })
}

func TestRestrictionMarksOnlyTheChecksThatItWeakens(t *testing.T) {
	own := traits{
		"entry":    sets(func(f fake) { f.Entry.Restriction = "weak" }),
		"of-crash": sets(func(f fake) { f.Entry.Restricts = []string{"crash"} }),
		"liftable": assumes(specs.Assumption{That: "it is so", Unless: map[string]string{"guard": "fencing"}}),
		"bounded":  adds("const TOP: 3;  --! role token-bound"),
		"cluster":  adds(`const NODES: 1;  --! param nodes 1..3 "number of nodes"`),
	}
	table[string]{own, "faults=pause", func(f fake) string { return f.restricted().Why }, map[string]string{
		"":                             "",
		"entry":                        "weak",
		"entry of-crash":               "",
		"entry of-crash faults=crash":  "weak",
		"entry of-crash weak-pause":    "short pauses",
		"entry liftable":               "weak",
		"entry liftable guard=fencing": "",
		"bounded":                      "tokens up to 3",
		"bounded cluster":              "1 node and tokens up to 3",
		"bounded entry":                "weak; tokens up to 3",
	}}.run(t)
}

func TestFencingByAFlagAssumesAnAtomicCheckOnce(t *testing.T) {
	const atomic = "storage checks the token atomically with every write"
	own := traits{
		"fenced-entry": sets(func(f fake) { f.Entry.Params = map[string]string{"guard": "fencing"} }),
		"says-so":      assumes(specs.Assumption{That: atomic}),
	}
	table[string]{own, "guard=fencing", func(f fake) string { return kindsSaying(atomic, f.assumptions()) }, map[string]string{
		"":                              "",
		"copy":                          "precondition",
		"library says-so":               "precondition",
		"library fenced-entry":          "",
		"library guard=compare-version": "",
	}}.run(t)
}

func TestTimeBasedTokenIsAssumedToComeWithTheGrant(t *testing.T) {
	kinds := func(f fake) string { return kindsSaying("atomically with the grant", f.assumptions()) }
	table[string]{nil, "guard=fencing taken=with-grant", kinds, map[string]string{
		"token=snowflake":        "assumed",
		"token=ulid":             "assumed",
		"token=counter":          "",
		"token=ulid taken=later": "",
		"token=ulid guard=none":  "",
	}}.run(t)
}

func TestDeclaredCaveatAppliesOnlyToItsChecks(t *testing.T) {
	declares := func(caveat specs.Caveat) trait {
		caveat.Kind, caveat.Text = "untested", "Beware."
		return sets(func(f fake) { f.Entry.Caveats = []specs.Caveat{caveat} })
	}
	own := traits{
		"always":      declares(specs.Caveat{}),
		"if-selected": declares(specs.Caveat{Selected: "no-stale-write"}),
		"if-short":    declares(specs.Caveat{Below: map[string]time.Duration{"ttl": 10 * time.Second}}),
		"selects":     sets(func(f fake) { f.Request.Properties = []string{"no-stale-write"} }),
	}
	table[string]{own, "", func(f fake) string { return kindsSaying("Beware", f.assumptions()) }, map[string]string{
		"always":                 "untested",
		"always timed":           "untested",
		"if-selected":            "",
		"if-selected selects":    "untested",
		"if-short timed ttl=9s":  "untested",
		"if-short timed ttl=10s": "",
		"if-short ttl=9s":        "",
	}}.run(t)
}

func TestMainAssumptionHasAKindAndATopic(t *testing.T) {
	type main struct {
		kind      report.CaveatKind
		condition string
		about     report.Topic
	}
	overruns := map[string]string{HoldFlag: HoldOverruns}
	ifFenced := []specs.Caveat{{When: map[string]string{"guard": "fencing"}, Assumes: "fenced"}}
	own := traits{
		"plain":       assumes(specs.Assumption{That: "so"}),
		"timing":      assumes(specs.Assumption{That: "so", Untimed: true}),
		"work":        assumes(specs.Assumption{That: "so", Unless: overruns}),
		"token":       assumes(specs.Assumption{That: "so", NamesToken: true}),
		"restriction": assumes(specs.Assumption{That: "so", IsRestriction: true}),
		"instead":     assumes(specs.Assumption{That: "so", Instead: ifFenced}),
		"model":       adds(`--! assumes-untimed "in time"`),
		"may-overrun": adds(overrunningWork),
		"product":     sets(func(f fake) { f.Entry.Base, f.Entry.Params = "ttl", map[string]string{"guard": "none"} }),
	}
	mainOf := func(f fake) main {
		for _, caveat := range f.mainAssumption() {
			return main{caveat.Kind, caveat.Condition, caveat.About}
		}
		return main{}
	}
	table[main]{own, "model", mainOf, map[string]main{
		"plain":                     {report.CaveatPrecondition, "so", 0},
		"plain timed":               {report.CaveatPrecondition, "so", 0},
		"timing":                    {report.CaveatAssumed, "so", 0},
		"timing timed":              {},
		"work":                      {report.CaveatAssumed, "so", report.AboutWorkInLease},
		"work hold=overruns":        {},
		"token":                     {report.CaveatPrecondition, "so", report.AboutToken},
		"restriction":               {report.CaveatPrecondition, "so", report.AboutRestriction},
		"instead":                   {report.CaveatPrecondition, "so", 0},
		"instead guard=fencing":     {report.CaveatAssumed, "fenced", 0},
		"plain product may-overrun": {report.CaveatPrecondition, "so", 0},

		"plain product guard=fencing":             {report.CaveatAssumed, "in time", 0},
		"plain product guard=fencing may-overrun": {report.CaveatAssumed, "in time", report.AboutWorkInLease},
	}}.run(t)
}

func TestDefaultDurationIsAssumedOnlyIfItMatters(t *testing.T) {
	includes := func(source syntax.Source) trait {
		return sets(func(f fake) { f.Model.Sources = []*syntax.Source{&source} })
	}
	own := traits{
		"part":       includes(syntax.Source{Name: "outline.murphi", Library: true}),
		"other-part": includes(syntax.Source{Name: "other.murphi", Library: true}),
	}
	brief := func(f fake) (text string) {
		for _, caveat := range f.defaultDurations() {
			text += caveat.Brief
		}
		return text
	}
	const lease = "a lease of 10s (--ttl)"
	table[string]{own, "work=1s", brief, map[string]string{
		"library":                    "",
		"library timed":              lease,
		"library timed ttl=10s":      "",
		"library timed faults=pause": lease + "; --max-pause 1s",
		"library timed faults=delay": lease + "; --max-delay 2s",
		"timed":                      "",
		"timed copy":                 lease,
		"timed part":                 lease,
		"timed other-part":           "",
	}}.run(t)
}

func TestDefaultWorkIsCalledInstantOnlyIfTheWholeJobIs(t *testing.T) {
	type wording struct {
		brief     string
		explained bool
	}
	own := traits{
		"slow":    replaces("WORK 0s", "WORK 1s"),
		"latency": replaces("[0, WORK]", "[0, WORK + TRAVEL]"),
	}
	wordingOf := func(f fake) wording {
		caveat := f.defaultDurations()[0]
		return wording{caveat.Brief, mentions(caveat.Text, "With --work 0s")}
	}
	const instant, otherSteps = "no work time (--work)", "no slow step outside the job (--work)"
	table[wording]{own, "library timed ttl=5s", wordingOf, map[string]wording{
		"":         {instant, false},
		"no-work":  {otherSteps, false},
		"latency":  {instant + " or latency (--travel)", false},
		"slow":     {"--work 1s", false},
		"job-time": {otherSteps, true},
	}}.run(t)
}
