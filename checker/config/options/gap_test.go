package options

import (
	"testing"

	"lockcheck/specs"
)

func TestComponentsAreNotMerged(t *testing.T) {
	const k8s, lacks = "k8s-lease", " | is not set beside"
	const rest = "renewDeadline: 30s, retryPeriod: 4s"
	const nested = "w: {lockDuration: 9000, settings: {lockRenewTime: 1000}}"
	const all = "--lease-duration 70s --renew-deadline 30s --retry-period 4s"
	for _, s := range []scenario{
		one(k8s, "a.yml", "api: {election: {"+rest+"}}\nweb: {election: {leaseDuration: 70s, "+rest+"}}", "?a.yml:2: web.election.leaseDuration 70s is not set beside a.yml:1: api.election.renewDeadline"),
		one(k8s, "a.yml", "election: {"+rest+"}\nweb: {election: {leaseDuration: 70s}}", "?a.yml:2:"+lacks),
		one(k8s, "a.yml", "api: {leaderElection: {enabled: true}}\nweb: {leaderElection: {enabled: true, leaseDuration: 70s}}", "?a.yml:2:"+lacks),
		one(k8s, "a.yml", "api:\n  leaderElection:\nweb: {leaderElection: {leaseDuration: 70s}}", "?a.yml:3:"+lacks+" a.yml:2: api.leaderElection"),
		one(k8s, "a.yml#web", "api:\n  leaderElection:\nweb: {leaderElection: {leaseDuration: 70s}}", "--lease-duration 70s"),
		one(k8s, "a.yml", "api:\n  config:\nweb: {config: {leaseDuration: 70s}}", "--lease-duration 70s"),
		one(k8s, "a.yml", deployment("a", "{name: m, args: [--leader-elect]}")+"---\n"+deployment("b", "{name: m, args: [--lease-duration=70s]}"), "?a.yml:9:"+lacks),
		one(k8s, "a.yml", deployment("a", "{name: m, args: [--retry-period=4s]}, {name: n, args: [--lease-duration=70s]}"), "?a.yml:4:"+lacks),
		one(k8s, "a.env", "A_LEASE_DURATION=70s\nA_RETRY_PERIOD=4s\nB_RETRY_PERIOD=4s", "?a.env:1:"+lacks),
		two(k8s, ".yml", "api: {leaseDuration: 70s, "+rest+"}\nweb: {leaseDuration: 70s, "+rest+"}", "api: {leaseDuration: null}", "?b.yml:1: | drops a.yml:1"),
		one("patroni", "a.yml", "services:\n  a: {image: p, environment: [PATRONI_TTL=50]}\n  b: {image: p}", "?a.yml:2: | is not set for a.yml:3: services.b, which runs the same program"),
		one("patroni", "a.yml", "x-p: &p {ttl: 50, loop_wait: 5}\nservices: {a: {dcs: *p}, b: {dcs: {loop_wait: 5}}}", "?a.yml:1:"+lacks),
		one("patroni", "a.yml", "services:\n  a: {dcs: {ttl: 50}, watchdog: {mode: required}}\n  b: {dcs: {ttl: 50}}", "?a.yml:2: services.a.watchdog.mode required"+lacks),
		one("bullmq", "a.js", "new Worker(a, f, {lockDuration: 9000, lockRenewTime: 100})\nnew Worker(b, f, {lockRenewTime: 100})", "?a.js:1:"+lacks),
		one("shedlock-jdbc", "A.java", "@SchedulerLock(name = \"a\", lockAtMostFor = \"9m\", lockAtLeastFor = \"1m\")\n@SchedulerLock(name = \"b\", lockAtMostFor = \"9m\")", "?A.java:1:"+lacks),

		// A key that was renamed or has lost its indentation.
		one(k8s, "a.yml", "election: {oldLeaseDuration: 70s, "+rest+"}", "?a.yml:1: election.oldLeaseDuration 70s only ends like leaseDuration | !--config"),
		one(k8s, "a.yml", "election: {"+rest+", oldLeaseDuration: 70s}", "?a.yml:1: election.oldLeaseDuration 70s only ends like"),
		one(k8s, "a.env", "RETRY_PERIOD=4s\nOLD_LEASE_DURATION=70s", "?a.env:2: OLD_LEASE_DURATION 70s only ends like"),
		one(k8s, "a.yml", "leaseDuration: 70s\nelection: {"+rest+"}", "?a.yml:1:"+lacks),

		// One configuration may stand in several places.
		one(k8s, "a.yml", "api: {leaseDuration: 70s, "+rest+"}\nweb: {leaseDuration: 70s, "+rest+"}", all),
		one(k8s, "a.yml", "global: {"+rest+"}\napi: {leaseDuration: 70s}", all),
		one(k8s, "a.yml", "api: {election: {"+rest+"}, extraArgs: [--lease-duration=70s]}", all),
		one(k8s, "a.yml", "api: {election: {"+rest+"}}\nenv: {API_LEASE_DURATION: 70s}", all),
		one(k8s, "a.yml", "election: {leaseDuration: 70s, oldLeaseDuration: 70s, "+rest+"}", all),
		one(k8s, "a.yml", configMap("{"+rest+"}")+"---\n"+deployment("a", "{name: m, args: [--lease-duration=70s]}"), all),
		{k8s, map[string]string{"a.yml": "api: {" + rest + "}\ntimes: {leaseDuration: 70s}"}, "a.yml#api a.yml#times", all},
		one(k8s, "a.yml", "leaderElection: {"+rest+"}\nmanager: {extraArgs: [--lease-duration=70s]}", all),
		one(k8s, "a.yml", "leaderElection: {"+rest+"}\ncontrollerManager: {manager: {env: {LEASE_DURATION: 70s}}}", all),
		one(k8s, "a.yml", "leaderElection: {"+rest+"}\nwebhook: {extraArgs: [--lease-duration=70s]}", "?a.yml:2:"+lacks),
		one(k8s, "a.yml", "leaderElection: {"+rest+"}\nmanager: {args: [--lease-duration=70s]}\ncontroller: {args: [--retry-period=4s]}", "?a.yml:2:"+lacks),
		one("bullmq", "a.yml", nested, "?a.yml:1: | --renew 1s --ttl 9s"),
		{"bullmq", map[string]string{"a.yml": nested}, "a.yml#w.lockDuration a.yml#w.settings.lockRenewTime", "--renew 1s --ttl 9s"},
		one(k8s, "a.yml", "services:\n  a: {image: p, environment: [LEASE_DURATION=70s]}\n  b: {image: q, environment: [LEASE_RENEW_INTERVAL]}", "--lease-duration 70s"),
		one(k8s, "a.yml", "services:\n  a: {image: p, environment: [LEASE_DURATION=70s, LEASE_RENEW_INTERVAL]}", "a.yml:2: LEASE_RENEW_INTERVAL resembles"),
		one(k8s, "a.yml", "set: [leaseDuration: 70s, renewDeadline: 30s, retryPeriod: 4s]", all),
		one(k8s, "a.yml", "- {op: add, path: /args/-, value: --lease-duration=70s}\n- {op: add, path: /election, value: {"+rest+"}}", all),
		one("patroni", "a.yml", "bootstrap: {dcs: {ttl: 50, loop_wait: 5}}\nwatchdog: {safety_margin: 7}", "--loop-wait 5s --safety-margin 7s --ttl 50s"),
		one(k8s, "a.yml", "services:\n  a: {image: p, command: [elect, --lease-duration=70s]}\n  b: {image: p, command: [serve]}\n  c: {image: q}", "--lease-duration 70s"),
		one(k8s, "a.yml", "api: {election: {"+rest+"}, extraEnv: {leaseDuration: 70s}}", all),
		one(k8s, "a.yml", "api: {election: {"+rest+"}, OPTS: -DleaseDuration=70s}", all),
		one(k8s, "a.yml", "api: {env: {"+rest+"}}\nweb: {env: {election: {leaseDuration: 70s}}}", "?a.yml:2:"+lacks),
		one(k8s, "a.yml", deployment("a, namespace: x", "{name: m, args: [--retry-period=4s]}")+"---\n"+deployment("a, namespace: y", "{name: m, args: [--lease-duration=70s]}"), "?a.yml:"+lacks),
		one(k8s, "a.yml", deployment("a, namespace: x", "{name: m, args: [--retry-period=4s, --lease-duration=70s]}"), "--lease-duration 70s --retry-period 4s"),
		two(k8s, ".yml", deployment("a, namespace: x", "{name: m, args: [--retry-period=4s]}"), deployment("a", "{name: m, env: [{name: LEASE_DURATION, value: 70s}]}"), "--lease-duration 70s --retry-period 4s"),
		one(k8s, "a.yml", "containers: {"+rest+", leaseDuration: 70s}", all),
		one(k8s, "a.yml", "args: [--retry-period=4s]\n---\n"+configMap("{leaseDuration: 70s}"), "--lease-duration 70s --retry-period 4s"),
		one(k8s, "a.yml", "global: {a: {retryPeriod: 4s}, lock: {a: {leaseDuration: 70s}}}", "?a.yml:1:"+lacks),
		one(k8s, "a.yml#L1", "api: {retryPeriod: 4s}\nweb: {leaseDuration: 70s}", "--lease-duration 70s --retry-period 4s"),
	} {
		s.check(t)
	}
}

func TestGapIsSettledByDefaultOrFlag(t *testing.T) {
	flag := map[string]string{"leaseDuration": "20s"}
	for _, c := range []struct {
		web    string
		params map[string]string
		want   bool
	}{
		{"leaseDuration: 15s, retryPeriod: 4s", nil, true},
		{"leaseDuration: 70s, retryPeriod: 4s", nil, false},
		{"leaseDuration: 70s, retryPeriod: 4s", flag, true},
		{"leaseDuration: 70s", flag, true},
	} {
		v := Vocabulary{Options: specs.Entry{Name: "k8s-lease"}.Options(), defaults: map[string]string{"lease-duration": "15s"}}
		s, _ := v.Translate(c.params)
		err := s.ReadFiles([]File{{Name: "a.yml", Text: []byte("api: {retryPeriod: 4s}\nweb: {" + c.web + "}")}})
		if err != nil || (s.Doubts == nil) != c.want {
			t.Errorf("%+v: got %v, %v", c, s.Doubts, err)
		}
	}
}
