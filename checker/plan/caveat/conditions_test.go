package caveat_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/caveat"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
)

type flags = map[string]string

func checkLibrary(t *testing.T, name string, req request.Request) *report.Report {
	t.Helper()
	target, err := plan.Library(name)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Check(t.Context(), plan)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// conditionsAbout returns the conditions of a result that contain one of some words.
func conditionsAbout(r *report.Report, words ...string) (texts []string) {
	for _, condition := range r.Conditions() {
		if slices.ContainsFunc(words, func(word string) bool { return strings.Contains(condition.Text, word) }) {
			texts = append(texts, condition.Text)
		}
	}
	return texts
}

func TestFencedLockNamesItsTokenOnce(t *testing.T) {
	const script = "the token comes from the script that sets the key, not from a later INCR"
	const czxid = "the token is the czxid of the holder's znode, not its sequence number"
	const modifyIndex = "the token is the ModifyIndex of the key while it has your session, not its LockIndex"
	for _, c := range []struct {
		name   string
		params flags
		want   string
	}{
		{"ttl-fencing", nil, script},
		{"ttl", nil, script},
		{"zkqueue-fencing", nil, czxid},
		{"curator", nil, czxid},
		{"kazoo", flags{"token": "sequence"}, "the lock's parent znode is never removed"},
		{"consul", nil, modifyIndex},
		{"consul-go", nil, modifyIndex},
		{"redis", nil, "the token is issued only while the lock is yours"},
		{"redisson", nil, "you use the token of RFencedLock.lockAndGetToken()"},
		{"redisson-fenced", nil, "storage checks the token from lockAndGetToken(), and no unlock arrives after the same thread's next lock"},
	} {
		r := checkLibrary(t, c.name, request.Request{Fencing: true, Faults: "none", Params: c.params})
		got := conditionsAbout(r, "the token comes", "the token is", "lockAndGetToken", "parent")
		if !slices.Equal(got, []string{c.want}) {
			t.Errorf("%s %v: %q", c.name, c.params, got)
		}
	}

	if got := conditionsAbout(checkLibrary(t, "ttl", request.Request{Faults: "none"}), "token"); got != nil {
		t.Errorf("without fencing: %q", got)
	}
}

// --fail-on assumed rejects such a caveat.
func TestParameterWithoutEffectAddsNoAssumption(t *testing.T) {
	assumptions := func(params flags) report.CaveatList {
		r := checkLibrary(t, "curator", request.Request{Fencing: true, Faults: "none", Params: params})
		return r.CaveatList.Of(report.CaveatAssumed)
	}
	if got := assumptions(flags{"parent": "kept"}); len(got) != 0 {
		t.Errorf("with czxids, the parent does not matter, but SAFE assumes %v", got)
	}
	if got := assumptions(flags{"parent": "kept", "token": "sequence"}); len(got) != 1 {
		t.Errorf("a modified product assumes %v, want the model's assumption", got)
	}
}

func TestRestartOfRedisNamesPersistence(t *testing.T) {
	for name, want := range map[string]string{"ttl": "appendfsync always", "ttl-fencing": "appendfsync always", "redlock": "--restart delayed"} {
		r := checkLibrary(t, name, request.Request{Faults: "restart=1", Properties: []string{"no-stale-write"}})
		if !strings.Contains(r.OnlyIf, "appendonly yes") || !strings.Contains(r.OnlyIf, want) {
			t.Errorf("%s is unsafe only if %q", name, r.OnlyIf)
		}
	}
}

func TestCuratorsParentIsAContainer(t *testing.T) {
	sequence := checkLibrary(t, "curator", request.Request{Fencing: true, Faults: "none", Params: flags{"token": "sequence"}})
	if sequence.Result.Verdict != checker.Unsafe {
		t.Errorf("sequence numbers as tokens are %s", sequence.Result.Verdict)
	}

	for name, want := range map[string]int{"curator": 0, "zookeeper": 1} {
		r := checkLibrary(t, name, request.Request{Faults: "none", Params: flags{"parent": "container"}, Properties: []string{"no-wrong-release"}})
		if got := conditionsAbout(r, "GUID"); len(got) != want {
			t.Errorf("%s assumes %q", name, got)
		}
	}
}

func TestRedlockIsImmuneToAFailoverOnlyWithoutReplicas(t *testing.T) {
	r := checkLibrary(t, "redsync", request.Request{Faults: "failover,stale-leader", Params: flags{"nodes": "1"}})
	if len(r.OtherConditions) != 1 || r.OtherConditions[0].Text != "no node has a replica" {
		t.Errorf("got %v", r.OtherConditions)
	}
}

func TestLesserHarmHasTheOmissionsOfItsFaults(t *testing.T) {
	for name, want := range map[string][]string{"ttl-fencing": {"duplicate responses and renewals"}, "ttl": nil} { // ttl loses data
		if got := checkLibrary(t, name, request.Request{Faults: "duplicate"}).Omissions; !slices.Equal(got, want) {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestUntimedCheckOfAUsersModelHasItsUntimedCondition(t *testing.T) {
	const condition = "the work ends in time"
	model := edited(timed, "const\n", `--! assumes-untimed "`+condition+`"`+"\nconst\n")
	for _, isTimed := range []bool{false, true} {
		plan, err := verdict.Plan(model, request.Request{Faults: "crash", Timed: isTimed})
		if err != nil {
			t.Fatal(err)
		}
		r, err := plantest.Check(t.Context(), plan)
		if err != nil {
			t.Fatal(err)
		}
		if got := conditionsAbout(r, condition); (got == nil) != isTimed {
			t.Errorf("timed is %t, and the conditions are %v", isTimed, r.Conditions())
		}
	}
}

func TestRenewedLeaseAssumesRenewalsAndNotAShortJob(t *testing.T) {
	r := checkLibrary(t, "ttl", request.Request{Faults: "none", Params: flags{"renewal": "checked"}})
	if got := r.CaveatList.Of(report.CaveatAssumed); len(got) != 1 || got[0].Text != "SAFE assumes that renewals come in time unless a fault stops or delays them." {
		t.Errorf("got %v", got)
	}
}

// The check has no faults, so only the safe part can bring a fault's conditions.
func TestSafePartHasTheConditionsOfItsFaults(t *testing.T) {
	for _, c := range []struct {
		lock, fault, condition string
	}{
		{"zkqueue-fencing", "pause", "czxid"},
		{"zkqueue-fencing", "restart", "the ensemble keeps its data"},
		{"ttl", "crash", "finishes within the lease"},
	} {
		p := plantest.Plan(library(c.lock), "faults=none")
		config := &subject.Config{Model: p.Model, Settings: p.Settings, Request: p.Request, Properties: p.Properties, Library: true, Entry: *p.Target.Entry}
		r := &report.Report{}
		caveat.AddConditionsOfSafePart(config, r, c.fault)

		isWanted := func(condition report.Condition) bool { return strings.Contains(condition.Text, c.condition) }
		if !slices.ContainsFunc(r.OtherConditions, isWanted) {
			t.Errorf("%s with %s: want %q in %v", c.lock, c.fault, c.condition, r.OtherConditions)
		}
		if config.Enables(c.fault) {
			t.Errorf("%s: the check itself has gained the fault %s", c.lock, c.fault)
		}
	}
}

func TestSafePartOfAUsersModelHasItsOwnConditions(t *testing.T) {
	const condition = "the disk keeps its data"
	p := plantest.Plan(edited(timed, "const\n", `--! assumes "`+condition+`"`+"\nconst\n"), "faults=none")
	r := &report.Report{}
	caveat.AddConditionsOfSafePart(&p.Config, r, "crash")
	if conditionsAbout(r, condition) == nil {
		t.Errorf("got %v", r.Conditions())
	}
}

func TestConditionsFollowTheSettings(t *testing.T) {
	for _, c := range []struct {
		name, faults string
		params       flags
		word         string
		isStated     bool
	}{
		{"node-redlock", "none", flags{"nodes": "1", "renew": "2s"}, "retryCount", true},
		{"node-redlock", "none", flags{"nodes": "1", "renew": "2s", "retry-time": "1s"}, "retryCount", false},
		{"node-redlock", "none", flags{"nodes": "1"}, "retryCount", false},
		{"row-lease", "none", nil, "within the lease", true},
		{"row-lease", "none", flags{"expiry": "never"}, "within the lease", false},
		{"consul-go", "none", flags{"renewal": "off"}, "the work finishes within the lease", true},
		{"etcdctl", "crash", nil, "dies with etcdctl", true},
		{"etcdctl", "none", nil, "dies with etcdctl", false},
		{"etcdctl", "crash,renewal-stops", flags{"guard": "reject-lower"}, "dies with etcdctl", false},
	} {
		r := checkLibrary(t, c.name, request.Request{Faults: c.faults, Params: c.params})
		if got := conditionsAbout(r, c.word); r.Result.Verdict != checker.Safe || (got != nil) != c.isStated {
			t.Errorf("%s with %v and the faults %s: got %v, with %q", c.name, c.params, c.faults, r.Result.Verdict, got)
		}
	}
}

func TestAParameterOfTheCheckedDurationsIsNotIgnored(t *testing.T) {
	params := flags{"nodes": "1", "renew": "2s", "renew-from": "request", "retries": "unlimited", "job-time": "1s", "reads": "fenced"}
	r := checkLibrary(t, "node-redlock", request.Request{Faults: "none", Params: params})
	if ignored := r.CaveatList.Of(report.CaveatIgnored).Texts(); len(ignored) != 1 || !strings.HasPrefix(ignored[0], "--reads") {
		t.Errorf("got %q, want only --reads", ignored)
	}
}

func TestConditionThatRestatesARestrictionStandsOnce(t *testing.T) {
	req := request.Request{Timed: true, Faults: "none", Params: flags{"unlock": "checked"}}
	for lock, want := range map[string]string{
		"shedlock-jdbc": "one run per host name at a time",
		"row-lease":     "clients that run at the same time have different values of locked_by",
	} {
		if got := conditionsAbout(checkLibrary(t, lock, req), "host", "locked_by"); !slices.Equal(got, []string{want}) {
			t.Errorf("%s: got %q", lock, got)
		}
	}
}
