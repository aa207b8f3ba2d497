package verify

import (
	"os"
	"strings"
	"testing"

	"lockcheck/checker/report/phrase"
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
		target, _ := Library(e.Name)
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
		{"redisson", "\ufeffa: secret\r\nlockWatchdogTimeout: '9000'\r\n", "", "--ttl 9s\nc:2: lockWatchdogTimeout 9000 is --ttl 9s"},
		{"redisson", "secret.lock-watchdog-timeout=9000", "", "--ttl 9s\n"},
		{"redisson", "a: &t 9000\nLOCK_WATCHDOG_TIMEOUT: *t\n---\nlockWatchdogTimeout: PT9S", "", "--ttl 9s\n"},
		{"redisson", "lockWatchdogTimeout: 1\n---\nlockWatchdogTimeout: 2", "", "c:3: lockWatchdogTimeout 2 conflicts with c:1:"},
		{"redisson", "lockWatchdogTimeout: ${secret}", "", "c:1: lockWatchdogTimeout is an unresolved placeholder"},
		{"redisson", "lockWatchdogTimeout: ${secret:1}", "5s", "--ttl 5s\nc:1: lockWatchdogTimeout is overridden"},
		{"redisson", "lockWatchdogTimeout: secret", "", "c:1: lockWatchdogTimeout: want a number of ms"},
		{"redisson", "lockWatchdogTimeout:", "", "c:1: lockWatchdogTimeout: want"},
		{"redisson", "", "", "c: no option found"},
		{"symfony", "cache: {ttl: 900}\nblock: {ttl: 900}\nlock: {ttl: 9}", "", "--ttl 9s\n"},
		{"curator", "server.servlet.session.timeout=30m", "", "c: no option found"},
		{"bullmq", `{"lockRenewTime": 500}`, "", "--renew 500ms\nc:1: lockRenewTime 500 is --renew 500ms\nc does not set lockDuration"},
		{"k8s", "args: [--leader-elect, --leader-elect-lease-duration, 20s]", "", "--lease-duration 20s\n"},
		{"k8s", "args: [--leader-elect]", "", "c: no option found"},
		{"k8s", "{leaderElect: false, leaseDuration: 20s}", "", "c:1: leader-elect: want true; without it there is no lock"},
		{"patroni", "watchdog: {mode: required, safety_margin: -1}", "", "--safety-margin ttl/2 --watchdog on\n"},
	} {
		if err := os.WriteFile("c", []byte(c.text), 0o600); err != nil {
			t.Fatal(err)
		}
		req := NewRequest(Config("c"))
		if c.ttl != "" {
			Param("ttl", c.ttl)(&req)
		}
		target, _ := Library(c.product)
		req, err := target.Resolve(req)
		got := phrase.Flags(req.Params) + "\n" + strings.Join(req.Origins, "\n")
		if err != nil {
			got = err.Error()
		}
		if !strings.HasPrefix(got, c.want) || strings.Contains(got, "secret") {
			t.Errorf("%s, %q:\ngot  %q\nwant %q", c.product, c.text, got, c.want)
		}
	}
}
