package relevance_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/plan/subject/relevance"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

func config(t *testing.T, text string, req request.Request) *subject.Config {
	t.Helper()
	m, diags := murphi.Load(fstest.MapFS{"m.murphi": {Data: []byte(text)}}, "m.murphi")
	if diags.HasErrors() {
		t.Fatal(text, diags)
	}
	c := &subject.Config{Model: m, Entry: subject.Describe(m, specs.Entry{}), Request: req, Defaults: map[string]string{}}
	for _, p := range murphi.Params(m) {
		c.Defaults[p.Flag] = p.Default
	}
	faults := murphi.FaultSet{Mode: murphi.FaultsListed}
	if req.Faults != "" {
		faults, _ = murphi.ParseFaults(req.Faults)
	}
	c.Settings, diags = murphi.Configure(m, murphi.Config{Params: req.Params, Faults: faults, Bounded: req.Timed})
	if diags = append(diags, murphi.Check(m, murphi.CheckOptions{})...); diags.HasErrors() {
		t.Fatal(text, diags)
	}
	return c
}

// Only a rule that a case adds can change the variables, apart from either.
const variables = `
const P: true;  --! param p "under test"
  N: 2;  --! param n 1..3 "under test"
  NOT_P: !P;
var no, yes, either, out: boolean; number: -1..70; list: array [0..1] of boolean; pair: record a, b: boolean; end;
function same(v: boolean): boolean; begin return v; end;
function recursive(v: boolean): boolean; begin if v then return true; end; return recursive(true); end;
function changes(v: boolean): boolean; begin out := v; return true; end;
function checks(v: boolean): boolean; begin assert v; return true; end;
procedure set(var v: boolean); begin v := true; end;
startstate begin
  no := false; yes := true; either := false; out := false; number := 0; list[0] := false; pair.a := false; pair.b := true;
end;
rule "Flip" true ==> begin either := !either; end;
`

func TestWhenAParameterMatters(t *testing.T) {
	for body, want := range map[string]bool{
		"out := P":                                          true,
		"out := NOT_P":                                      true,
		"out := no & P":                                     false,
		"out := P & no":                                     false,
		"out := yes & P":                                    true,
		"out := either & P":                                 true,
		"out := yes | P":                                    false,
		"out := P | yes":                                    false,
		"out := no | P":                                     true,
		"out := no -> P":                                    false,
		"out := yes -> P":                                   true,
		"out := P -> yes":                                   false,
		"out := (no = yes) & P":                             false,
		"out := (no != no) & P":                             false,
		"out := (either != either) & P":                     true,
		"out := yes ? no : P":                               false,
		"out := no ? P : yes":                               false,
		"out := either ? no : P":                            true,
		"out := P ? no : false":                             false,
		"out := same(no) & P":                               false,
		"out := same(P)":                                    true,
		"out := !recursive(no) & P":                         true,
		"if changes(P) then end":                            true,
		"if checks(P) then end":                             true,
		"out := pair.a & P":                                 false,
		"out := pair.b & P":                                 true,
		"clear pair; out := !pair.b & P":                    true,
		"out := list[1] & P":                                false,
		"list[1] := true; out := list[0] & P":               true,
		"list[P ? 0 : 1] := false":                          true,
		"out := no & P; no := either":                       true,
		"set(no); out := no & P":                            true,
		"alias v: no do v := true; end; out := no & P":      true,
		"alias v: no do out := v & P; end":                  false,
		"number := 62; out := number = 61 & P":              false,
		"number := 62; out := number = 62 & P":              true,
		"number := 63; out := number = 1 & P":               true, // too large to track
		"out := number = 1 & P":                             false,
		"out := number < 0 & P":                             true,
		"if no then out := P; end":                          false,
		"if yes then else out := P; end":                    false,
		"if either then else out := P; end":                 true,
		"while no do out := P; end":                         false,
		"while either do out := P; end":                     true,
		"switch number case 1, 2: out := P; end":            false,
		"switch number case 1, 0: out := P; end":            true,
		"switch number case 0: else out := P; end":          false,
		"switch number case 1: else out := P; end":          true,
		"return; out := P":                                  false,
		"if yes then return; end; out := P":                 false,
		"if either then return; end; out := P":              true,
		"if either then else return; end; out := P":         true,
		"if either then return; else return; end; out := P": false,
		"out := (forall i: 0..1 do no end) & P":             true, // a range may be empty
		"out := (exists i: 0..1 do no end) & P":             false,
		"for i := 0 to P ? 0 : 1 do end":                    true,
		"assert P":                                          true,
	} {
		c := config(t, variables+`rule "Case" true ==> begin `+body+"; end;", request.Request{})
		if got := relevance.Uses(c, "p"); got != want || relevance.Uses(c, "n") {
			t.Errorf("%s: P matters: %t, want %t; N matters: %t", body, got, want, relevance.Uses(c, "n"))
		}
	}
	for declaration, want := range map[string]bool{
		"type set_t: scalarset(N);":                                           true,
		"var more: array [0..1] of record field: 0..N; end;":                  true,
		"ruleset i: 1..N do rule true ==> begin end; end;":                    true,
		"ruleset i: 1..N do rule no ==> begin end; end;":                      false,
		"rule N = 2 ==> begin end;":                                           true,
		"rule \"Off\"  --! fault crash\n N = 2 ==> begin end;":                false,
		"invariant number < N;":                                               true,
		"function unused(): boolean; begin return N = 2; end;":                false,
		"rule \"Timer\"  --! delay [0, 1s] while N = 2\n true ==> begin end;": false,
	} {
		if got := relevance.Uses(config(t, variables+declaration, request.Request{}), "n"); got != want {
			t.Errorf("%s: N matters: %t, want %t", declaration, got, want)
		}
	}
}

const lock = `
--! protocol lock "A lock"
--! repair kept=true "the first repair"
--! duration TTL 30s "used through the default of RENEW"
--! duration RENEW TTL/3 "used by a rule"
--! duration AWAY 1s "used after a restart"
type mode_t: enum { plain, a, b, c, d };
const
  CLIENTS: 2;    --! param clients 1..3 "sizes a ruleset"
  NODES: 2;      --! param nodes 1..3 "sizes the ruleset of a fault"
  MODE: plain;   --! param mode "enables wide"
  WIDE: false;   --! param wide "needs any other mode"
  DEEP: false;   --! param deep "needs mode c and two faults"
  KEPT: false;   --! param kept "needs a timed check"
  IDLE: false;   --! param idle "needs what never happens"
  TIMED: false;  --! timing
type client: scalarset(CLIENTS); node: scalarset(NODES);
var restarted, crashed, out: boolean;
startstate begin restarted := false; crashed := false; out := false; end;
ruleset x: client do
  rule "Renew"  --! delay [0, 2*RENEW]
    true ==> begin out := MODE != plain & WIDE | MODE = c & restarted & crashed & DEEP | TIMED & KEPT | false & IDLE; end;
end;
ruleset n: node do
  rule "Restart"  --! fault restart
    true ==> begin restarted := true; end;
end;
rule "Return"  --! delay [AWAY, inf)
  restarted ==> begin end;
rule "Crash"  --! fault crash
  true ==> begin crashed := true; end;
rule "Lose"  --! fault loss
  MODE = d ==> begin end;
`

func params(pairs ...string) map[string]string {
	all := map[string]string{}
	for pair := range slices.Chunk(pairs, 2) {
		all[pair[0]] = pair[1]
	}
	return all
}

func TestUnusedFlagsAndDurations(t *testing.T) {
	for _, c := range []struct {
		request.Request
		want string // unused flags, used durations, minor parameters
	}{
		{request.Request{}, "[mode wide deep kept idle away] [ttl renew] [nodes mode wide deep idle]"},
		{request.Request{Timed: true, Params: params("renew", "1s", "idle", "false")}, "[mode wide deep idle ttl away] [renew] [nodes mode wide deep]"},
		{request.Request{Faults: "restart,crash", Params: params("mode", "c")}, "[mode kept idle] [ttl renew away] [wide deep idle]"},
	} {
		p := config(t, lock, c.Request)
		var used []string
		for _, d := range relevance.UsedDurations(p) {
			used = append(used, d.Flag)
		}
		if got := fmt.Sprint(relevance.UnusedFlags(p), used, relevance.MinorParams(p)); got != c.want {
			t.Errorf("%v with faults %q:\n got %s\nwant %s", c.Params, c.Faults, got, c.want)
		}
	}
	if got := relevance.DurationsIn(config(t, lock, request.Request{}), "1s + RENEW"); !slices.Equal(got, []string{"ttl", "renew"}) {
		t.Errorf("the expression depends on %v", got)
	}
}

func TestWarningsNameWhatWouldMakeAFlagMatter(t *testing.T) {
	for _, c := range []struct {
		request.Request
		entry specs.Entry
		want  string // the flags in the warnings, with their values
	}{
		{request.Request{Params: params("wide", "false", "clients", "3"), Faults: "crash,loss=0"}, specs.Entry{}, ""},
		{request.Request{Params: params("wide", "true")}, specs.Entry{}, "wide true, mode a, mode b, mode c"},
		{request.Request{Params: params("wide", "true")}, specs.Entry{Params: params("mode", "plain")}, "wide true"},
		{request.Request{Params: params("deep", "true")}, specs.Entry{}, "deep true, faults restart,crash, mode c"},
		{request.Request{Params: params("kept", "true")}, specs.Entry{}, "kept true, timing bounded"},
		{request.Request{Params: params("idle", "true")}, specs.Entry{}, "idle true"},
		{request.Request{Params: params("away", "2s")}, specs.Entry{}, "away 2s, faults restart"},
		{request.Request{Faults: "loss"}, specs.Entry{}, "faults loss, mode d"},
	} {
		p := config(t, lock, c.Request)
		p.Entry = c.entry
		var flags []string
		for _, part := range strings.Split(strings.Join(relevance.FlagWarnings(p), " "), "--")[1:] {
			words := strings.Fields(part)
			flags = append(flags, words[0]+" "+strings.TrimSuffix(words[1], ","))
		}
		if got := strings.Join(flags, ", "); got != c.want {
			t.Errorf("got %s\nwant %s", relevance.FlagWarnings(p), c.want)
		}
		if p.Used, p.Immune = []string{"wide", "deep", "kept", "idle", "away"}, []string{"loss"}; relevance.FlagWarnings(p) != nil {
			t.Errorf("a flag that is used elsewhere has the warning %s", relevance.FlagWarnings(p))
		}
	}
}
