// Package advicetest plans checks for the tests of the advice packages. Only package verify
// can make a check that runs, so those tests go through its thin wrappers.
package plantest

import (
	"embed"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	_ "lockcheck/model/effort"
)

// Must panics on an error, and otherwise returns v.
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// Equal reports an error unless got prints as want.
func Equal(t *testing.T, what string, got any, want string) {
	t.Helper()
	if fmt.Sprint(got) != want {
		t.Errorf("%s:\n got %v\nwant %s", what, got, want)
	}
}

var library sync.Map

// Library returns a protocol or product of the library. It opens each only once.
func Library(name string) *plan.Target {
	target, ok := library.Load(name)
	if !ok {
		target, _ = library.LoadOrStore(name, Must(plan.Library(name)))
	}
	return target.(*plan.Target)
}

// Product is like [Library], but a survey of its tolerances tries only some kinds of fault.
func Product(name string, kinds ...string) *plan.Target {
	target := Must(plan.Library(name))
	entry := *target.Entry
	entry.NotModelled = slices.DeleteFunc(target.FaultKinds(), func(kind string) bool { return slices.Contains(kinds, kind) })
	target.Entry = &entry
	return target
}

//go:embed testdata
var models embed.FS

// Model is [Text] for one of the models in testdata, whose results are known in closed form.
func Model(name string, pairs ...string) *plan.Target {
	return Text(string(Must(models.ReadFile("testdata/"+name+".murphi"))), pairs...)
}

// Heartbeat is [Text] for the starter of that name. Its row expires after 28s to 32s, as it declares.
func Heartbeat(pairs ...string) *plan.Target {
	const file = "../../../../../specs/starter/heartbeat.murphi" // from a package in advice
	return Text(string(Must(os.ReadFile(file))), pairs...)
}

// ObservesHolds returns the pair with which the takeover of the model "lease" can be searched.
func ObservesHolds() []string {
	return []string{"function holds(c: client): boolean;", "function holds(c: client): boolean;  --! observe\n"}
}

// WithRules returns the pair for [Heartbeat] that adds rules for each client c.
func WithRules(rules string) []string {
	return []string{`  rule "Release"`, rules + "\n" + `  rule "Release"`}
}

// ExpirySetLater returns the pairs for [Heartbeat] with which a second request sets the expiry, as with
// SETNX and EXPIRE. A crash between the two leaves a row that never expires.
func ExpirySetLater() []string {
	return []string{
		"idle, working,", "idle, inserted, working,",
		"  version: token_t; ", "  expires: boolean;\n  version: token_t; ",
		"undefine holder; version := 0;", "undefine holder; expires := false; version := 0;",
		"phase[c] := working;", "phase[c] := inserted; expires := false;",
		"expires\"\n    holds(c) ", "expires\"\n    holds(c) & expires ",
		`  rule "Work"`, `rule "SetExpiry"  --! delay [0, 1s] restarts "Expire"(c)
			runs(c, inserted) ==> begin expires := true; phase[c] := working; end;
			rule "Work"`,
	}
}

// WaitersSteal returns the pairs for [Heartbeat] with which the expiry only marks the row as lapsed, and a
// waiter takes it then.
func WaitersSteal() []string {
	return append(ExpiryOnlyMarks(), "& isundefined(holder) &", "& (isundefined(holder) | lapsed) &")
}

// ExpiryOnlyMarks returns the pairs for [Heartbeat] with which the expiry only marks the row as lapsed, so
// that another step has to free it.
func ExpiryOnlyMarks() []string {
	return []string{
		"  newest: token_t; ", "  lapsed: boolean;\n  newest: token_t; ",
		"clear paused;", "clear paused; lapsed := false;",
		"    holder := c;", "    if !isundefined(holder) then note_expiry(holder); end; holder := c; lapsed := false;",
		"& (TIMED", "& !lapsed & (TIMED",
		"begin undefine holder; note_expiry(c); end;", "begin lapsed := true; end;",
	}
}

// Text returns a model with pairs of old and new text replaced. It panics if an old text is missing.
func Text(text string, pairs ...string) *plan.Target {
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(text, pairs[i]) {
			panic("the model lacks " + strconv.Quote(pairs[i]))
		}
	}
	return plan.FromText("m.murphi", strings.NewReplacer(pairs...).Replace(text))
}

// Plan plans a check with flags that are written as words: "timed faults=pause=1 clients=3".
func Plan(target *plan.Target, words string) *plan.Plan {
	req := request.Request{Params: map[string]string{}}
	texts := map[string]*string{
		"faults": &req.Faults, "pause": &req.Pause, "delay": &req.Delay, "clock-jump": &req.ClockJump,
		"outage": &req.Outage, "outage-kind": &req.OutageKind, "max-failover": &req.MaxFailover,
	}
	switches := map[string]*bool{"timed": &req.Timed, "fair": &req.Fair, "prove": &req.Prove, "no-fencing": &req.NoFencing}

	for word := range strings.FieldsSeq(words) {
		flag, value, _ := strings.Cut(word, "=")
		switch {
		case texts[flag] != nil:
			*texts[flag] = value
		case switches[flag] != nil:
			*switches[flag] = true
		case flag == "property":
			req.Properties = append(req.Properties, value)
		case flag == "max-states":
			req.MaxStates = Must(strconv.ParseInt(value, 10, 64))
		default:
			req.Params[flag] = value
		}
	}
	return Must(verdict.Plan(target, req))
}

// WithoutFaults returns the pairs for [Text] that disable the rules of some kinds of fault. A survey
// of tolerances compiles the model once for each kind, so it is then much faster.
func WithoutFaults(kinds ...string) (pairs []string) {
	for _, kind := range kinds {
		pairs = append(pairs, "--! fault "+kind, "\n false &")
	}
	return pairs
}
