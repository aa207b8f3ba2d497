package plan_test

import (
	"errors"
	"os"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

func TestEveryProductHasValidOptions(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if e.Base != "" && e.Options() == nil {
			t.Errorf("%s has no options", e.Name)
		}
		target, _ := plan.Library(e.Name)
		for _, o := range e.Options() {
			sets := []map[string]string{o.Sets}
			if o.Flag != "" {
				sets = append(sets, map[string]string{o.Flag: "1s"})
			}
			for _, flags := range o.Values {
				sets = append(sets, flags)
			}
			for _, flags := range sets {
				for flag, value := range flags {
					if problem, _ := murphi.CheckParam(target.Peek(), flag, value); problem != "" {
						t.Errorf("%s --%s: %s", e.Name, o.Name, problem)
					}
				}
			}
		}
	}
}

func TestConfig(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, c := range []struct{ product, text, ttl, want string }{
		{"redisson", "\ufeffa: secret\r\nlockWatchdogTimeout: '9000'\r\n", "", "--ttl 9s\nchecks the lock at c:2\nc:2: lockWatchdogTimeout 9000 is --ttl 9s"},
		{"redisson", "app.lock-watchdog-timeout=9000", "", "--ttl 9s\n"},
		{"redisson", "a: &t 9000\nLOCK_WATCHDOG_TIMEOUT: *t\n---\nlockWatchdogTimeout: PT9S", "", "--ttl 9s\n"},
		{"redisson", "lockWatchdogTimeout: 1\n---\nlockWatchdogTimeout: 2", "", "--ttl 1ms\nchecks 2 locks, at c:1 and c:3\n"},
		{"redisson", "lockWatchdogTimeout: ${secret}", "", "c:1: lockWatchdogTimeout is an unresolved placeholder"},
		{"redisson", "lockWatchdogTimeout: ${secret:1}", "5s", "--ttl 5s\nchecks the lock at c:1\nc:1: lockWatchdogTimeout is overridden"},
		{"redisson", "lockWatchdogTimeout: secret", "", "c:1: lockWatchdogTimeout: want a number of ms"},
		{"redisson", "lockWatchdogTimeout:", "", "c:1: lockWatchdogTimeout: want"},
		{"redisson", "", "", "c: no option found"},
		{"symfony", "cache: {ttl: 900}\nblock: {ttl: 900}\nlock: {ttl: 9}", "", "--ttl 9s\n"},
		{"curator", "server.servlet.session.timeout=30m", "", "c: no option found"},
		{"bullmq", `{"lockRenewTime": 500}`, "", "--renew 500ms\nchecks the lock at c:1\nc:1: lockRenewTime 500 is --renew 500ms\nnothing sets lockDuration"},
		{"k8s", "args: [--leader-elect, --leader-elect-lease-duration, 20s]", "", "--lease-duration 20s\n"},
		{"k8s", "args: [--leader-elect]", "", "\nchecks the lock at c:1"},
		{"k8s", "{leaderElect: false, leaseDuration: 20s}", "", "c:1: leaderElect: must be true, because without it there is no lock"},
		{"patroni", "watchdog: {mode: required, safety_margin: -1}", "", "--safety-margin ttl/2 --watchdog on\n"},
	} {
		if err := os.WriteFile("c", []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		req := verify.NewRequest(verify.Config("c"))
		if c.ttl != "" {
			verify.Param("ttl", c.ttl)(&req)
		}
		target, _ := plan.Library(c.product)
		req, err := verdict.Resolve(target, req)
		got := phrase.Flags(req.Params) + "\n" + strings.Join(req.Origins, "\n")
		if err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, c.want) || strings.Contains(got, "secret") {
			t.Errorf("%s, %q:\ngot  %q\nwant %q", c.product, c.text, got, c.want)
		}
	}
}

func TestSources(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("a#1.yaml", []byte("a: {leaseDuration: 60s}\nb:\n  leaseDuration: 30s\n  renewDeadline: 20s"), 0o600); err != nil {
		t.Fatal(err)
	}
	target, _ := plan.Library("k8s")
	req := verify.NewRequest(verify.Config("a#1.yaml#b"))
	p, err := verdict.Plan(target, req)
	if err != nil {
		t.Fatal(err)
	}
	if s := describe.Request(p).Sources; len(s) != 2 || s[0].File != "a#1.yaml" || s[0].Line != 3 || s[0].Flags["lease-duration"] != "30s" {
		t.Errorf("got %+v", s)
	}

	req.ConfigFiles = []request.ConfigFile{{Name: "b.yaml", Text: []byte("b: {renewDeadline: 40s}"), Selector: "b"}}
	if got, want := req.Command("k8s"), "k8s --config 'a#1.yaml#b' --config 'b.yaml#b'"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	_, err = verdict.Plan(target, req)
	rejected, ok := errors.AsType[*report.SourceError](err)
	if !ok || !errors.As(err, new(*request.RequestError)) || len(rejected.Sources) != 2 {
		t.Fatalf("got %#v", err)
	}
	if first, second := rejected.Sources[0], rejected.Sources[1]; first.File != "b.yaml" || first.Text != "40s" || second.Line != 3 {
		t.Errorf("got %+v", rejected.Sources)
	}
}

func TestSplitConfig(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir("C", 0o700); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"a.yml", "a.yml#1", "b#c.yml"} {
		if err := os.WriteFile(name, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for text, want := range map[string][2]string{
		"a.yml": {"a.yml"}, "a.yml#2": {"a.yml", "2"}, "a.yml#1": {"a.yml#1"}, "a.yml#1#x": {"a.yml#1", "x"}, "a.yml#x#y": {"a.yml", "x#y"},
		"b#c.yml": {"b#c.yml"}, "b#c.yml#Job/x": {"b#c.yml", "Job/x"}, "-#x": {"-", "x"}, "-": {"-"},
		"missing.yml#x": {"missing.yml#x"}, "a.yml#": {"a.yml#"}, "C#/a.cs": {"C#/a.cs"}, "#": {"#"},
	} {
		if f := plan.SplitConfig(request.ConfigFile{Name: text}); [2]string{f.Name, f.Selector} != want || f.String() != text {
			t.Errorf("%s: got %q and %q, want %q", text, f.Name, f.Selector, want)
		}
	}
}

func TestLengthOfAFaultTakesTheSyntaxOfAConfigFile(t *testing.T) {
	for given, want := range map[string]string{"PT45S": "45s", "soon": "soon"} {
		plantest.Equal(t, given, plantest.Must(plantest.Library("ttl").Read(request.Request{Pause: given})).Pause, want)
	}
}

func TestOnlyASecondValueLeavesDoubts(t *testing.T) {
	for text, want := range map[string]bool{
		`lock = r.lock("a", timeout=5)`:                                         false,
		"lock = r.lock(\"a\", timeout=5)\nother = r.lock(\"b\", timeout=lease)": true,
	} {
		file := request.ConfigFile{Name: "job.py", Text: []byte("import redis\n" + text)}
		req := plantest.Must(plantest.Library("redis-py").Read(request.Request{ConfigFiles: []request.ConfigFile{file}}))
		if got := plan.DoubtsOf(&req) != nil; got != want {
			t.Errorf("%s: got %t", text, got)
		}
	}
}

func TestErrorInALaterFileBlamesThatFile(t *testing.T) {
	files := []request.ConfigFile{{Name: "a.yml", Text: []byte("lockWatchdogTimeout: 9000")}, {Name: "b.yml", Text: []byte("lockWatchdogTimeout: soon")}}
	_, err := plantest.Library("redisson").Read(request.Request{ConfigFiles: files})
	if e, ok := errors.AsType[*request.RequestError](err); !ok || e.Value != "b.yml" {
		t.Errorf("got %#v", err)
	}
}
