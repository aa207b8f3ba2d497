package caveat

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// outline has the annotations of a lock, and hardly any behaviour. Its results are faked.
const outline = `--! protocol outline "An outline"
--! duration TTL 10s "the lease"
--! duration WORK 0s "a step of the job"
--! duration TRAVEL 0s "the latency"
--! duration DRIFT 0% "the error of a clock"
--! duration MAX_PAUSE 1s "the longest pause"
--! duration MAX_DELAY 2s "the longest delay"
type
  guard_t: enum { none, plain_check, fencing, compare_version, compare_owner, in_store };
  workload_t: enum { write, rmw, two_resources };
const
  CLIENTS: 2;  --! param clients 1..3 "number of clients"
  GUARD: none;  --! param guard "what storage checks"
  WORKLOAD: write;  --! param workload "the job"
  TIMED: false;  --! timing
type client: scalarset(CLIENTS);
var held: boolean;
startstate begin held := false; end;
ruleset c: client do
  rule "Acquire" !held ==> begin held := true; end;
  rule "Expire"  --! delay [TTL, TTL]
    held ==> begin held := false; end;
  rule "Apply"  --! delay [0, WORK]
    held ==> begin held := GUARD = none; end;
  rule "Resume"  --! delay [0, MAX_PAUSE + MAX_DELAY]
    held ==> begin end;
  rule "Pause"  --! fault pause
    held ==> begin end;
  rule "Delay"  --! fault delay
    held ==> begin end;
  rule "Crash"  --! fault crash
    held ==> begin end;
  rule "Jump"  --! fault clock-jump
    held ==> begin end;
end;
invariant "no-stale-write" held | !held;
`

// A fake is a check of the outline with a result, for which no search has run.
type fake struct {
	check
	res *checker.Result
}

// A trait edits the outline's text, or changes the check that is made of it.
type trait struct {
	old, text string
	change    func(fake)
}

// traits are by the word that selects them.
type traits map[string]trait

func adds(text string) trait          { return trait{text: text} }
func replaces(old, text string) trait { return trait{old: old, text: text} }
func sets(change func(fake)) trait    { return trait{change: change} }

var commonTraits = traits{
	"library":    sets(func(f fake) { f.Library = true }),
	"prove":      sets(func(f fake) { f.Request.Prove = true }),
	"copy":       adds("--! based-on ttl"),
	"no-lease":   replaces("[TTL, TTL]", "[1s, 1s]"),
	"no-work":    replaces(`"a step of the job"`, `"a wait" role max-skew`+"\nconst NO_STEPS: 0;  --! role job-steps"),
	"two-steps":  adds("const STEPS: 2;  --! role job-steps"),
	"job-time":   adds(`--! duration JOB_TIME 1s "the whole job" role work`),
	"renewed":    adds("--! duration RENEW 2s \"the interval\"\nrule \"Renew\"  --! delay [RENEW, RENEW]\n held ==> begin end;"),
	"exclusive":  adds(`invariant "grant-exclusion" held | !held;`),
	"recovers":   adds(`liveness "recoverable" !held;`),
	"weak-pause": adds(`--! restricted "short pauses" concerns pause`),
}

// newFake returns the check that some words describe. A word is a trait, "timed", a flag such as
// "faults=pause", or one of the changes of [fake.alter]. Without those, the search is complete and SAFE.
func newFake(t *testing.T, own traits, words string) fake {
	t.Helper()
	known := maps.Clone(commonTraits)
	maps.Copy(known, own)

	config := &subject.Config{Name: "outline", File: "outline.murphi", Memo: new(sync.Map)}
	config.Request.Params = map[string]string{}
	config.Request.Faults = "none"
	f := fake{check{config}, &checker.Result{Verdict: checker.Safe}}
	text := outline
	var changes []func(fake)
	for word := range strings.FieldsSeq(words) {
		flag, value, isFlag := strings.Cut(word, "=")
		selected, isTrait := known[word]
		switch {
		case selected.change != nil:
			changes = append(changes, selected.change)
		case isTrait && selected.old == "":
			text += selected.text + "\n"
		case isTrait && strings.Contains(text, selected.old):
			text = strings.Replace(text, selected.old, selected.text, 1)
		case word == "timed":
			f.Request.Timed = true
		case flag == "faults":
			f.Request.Faults = value
		case isFlag:
			f.Request.Params[flag] = value
		case strings.Contains(word, ":"):
			changes = append(changes, func(f fake) { f.alter(t, word) })
		default:
			t.Fatalf("%s: %q does not apply", words, word)
		}
	}

	f.configure(t, text)
	f.fillResult()
	for _, change := range changes {
		change(f)
	}
	return f
}

// configure applies the request to a model. It treats a flag that the model lacks as a parameter.
func (f fake) configure(t *testing.T, text string) {
	t.Helper()
	m, diags := syntax.Parse(&syntax.Source{Name: f.File, Text: text})
	if diags.HasErrors() {
		t.Fatal(diags)
	}
	f.Model = m
	f.Entry = subject.Describe(m, specs.Entry{})
	f.Defaults = map[string]string{}
	for _, param := range murphi.Params(m) {
		f.Defaults[param.Flag] = param.Default
	}

	declared, undeclared := map[string]string{}, map[string]string{}
	for flag, value := range f.Request.Params {
		isDuration := strings.Contains(text, "duration "+strings.ToUpper(strings.ReplaceAll(flag, "-", "_"))+" ")
		if isDuration || f.Defaults[flag] != "" {
			declared[flag] = value
		} else {
			undeclared[flag] = value
		}
	}

	faults, err := murphi.ParseFaultsFor(m, f.Request.Faults)
	f.Settings, diags = murphi.Configure(m, murphi.Config{Params: declared, Faults: faults, Bounded: f.Request.Timed})
	diags = append(diags, murphi.Check(m, murphi.CheckOptions{})...)
	if err != nil || diags.HasErrors() {
		t.Fatal(f.Request.Params, err, diags)
	}
	maps.Copy(f.Settings.Params, undeclared)
}

// fillResult lets every property hold, every cover be reached, and every enabled rule fire.
func (f fake) fillResult() {
	kinds := map[syntax.PropKind]string{syntax.Invariant: "invariant", syntax.Liveness: "liveness"}
	for _, r := range f.Model.Properties {
		if r.Prop == syntax.Cover {
			f.res.Covers = append(f.res.Covers, checker.CoverResult{Name: r.Title, Reached: true})
			continue
		}
		f.Properties = append(f.Properties, r.Title)
		f.res.Properties = append(f.res.Properties, checker.PropertyResult{Name: r.Title, Kind: kinds[r.Prop], Decision: checker.Holds})
	}
	for _, r := range f.Model.Rules {
		count := checker.RuleCount{Name: r.Title}
		if r.Ann.Fault == nil || f.Enables(r.Ann.Fault.Kind) {
			count.Taken = 1
		}
		f.res.Rules = append(f.res.Rules, count)
	}
}

// alter makes a change such as "violates:PROPERTY". An underscore in the name stands for a space.
func (f fake) alter(t *testing.T, word string) {
	t.Helper()
	verb, name, _ := strings.Cut(strings.ReplaceAll(word, "_", " "), ":")
	isProperty := func(q checker.PropertyResult) bool { return q.Name == name }
	switch verb {
	case "file":
		f.File = name + ".murphi"
	case "idle":
		i := slices.IndexFunc(f.res.Rules, func(count checker.RuleCount) bool { return count.Name == name })
		f.res.Rules[i].Taken = 0
	case "waits":
		i := slices.IndexFunc(f.res.Rules, func(count checker.RuleCount) bool { return count.Name == name })
		f.res.Rules[i].Waited = true
	case "misses":
		f.res.Covers = slices.DeleteFunc(f.res.Covers, func(cover checker.CoverResult) bool { return cover.Name == name })
		f.res.Covers = append(f.res.Covers, checker.CoverResult{Name: name})
	case "skips":
		f.Properties = slices.DeleteFunc(f.Properties, func(property string) bool { return property == name })
		f.res.Properties = slices.DeleteFunc(f.res.Properties, isProperty)
	case "violates":
		q := &f.res.Properties[slices.IndexFunc(f.res.Properties, isProperty)]
		q.Decision, q.Trace = checker.Violated, new(checker.Trace)
		f.res.Verdict = checker.Unsafe
	default:
		t.Fatalf("unknown change %q", word)
	}
}

// applied returns the fake's report with its caveats.
func (f fake) applied(t *testing.T) *report.Report {
	r := Scope(f.Config, false)
	r.Result = f.res
	Apply(t.Context(), f.Config, r)
	return r
}

// A table tests one decision.
type table[T comparable] struct {
	traits traits
	base   string // the words that all rows share
	decide func(fake) T
	rows   map[string]T // by the words of [newFake]
}

func (tab table[T]) run(t *testing.T) {
	t.Helper()
	for _, words := range slices.Sorted(maps.Keys(tab.rows)) {
		got := tab.decide(newFake(t, tab.traits, tab.base+" "+words))
		if want := tab.rows[words]; got != want {
			t.Errorf("%s + %s:\n got %#v\nwant %#v", tab.base, words, got, want)
		}
	}
}

// kindsSaying returns the kinds of the caveats that contain a text.
func kindsSaying(text string, caveats report.CaveatList) string {
	var kinds []string
	for _, caveat := range caveats {
		if strings.Contains(caveat.Text, text) {
			kinds = append(kinds, string(caveat.Kind))
		}
	}
	return strings.Join(kinds, " ")
}

// mentions reports whether a value contains a text when it is printed.
func mentions(value any, text string) bool { return strings.Contains(fmt.Sprint(value), text) }

func joined(texts []string) string { return strings.Join(texts, "; ") }
