package librarycheck

import (
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// TestProductFacts compares results with what the products do according to
// their source, a run of them or a public report.
func TestProductFacts(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const (
		timed   = " --timing bounded"
		leaders = timed + " --property mutual-exclusion"
		fast    = leaders + " --retry-period 200ms"
	)
	for _, c := range []struct{ args, violated string }{
		// ReleaseOnCancel releases first and cancels the work afterwards.
		{"k8s-lease --faults partition=1" + leaders, ""},
		{"k8s-lease --faults partition=1 --release after-stop" + leaders, "mutual-exclusion"},
		{"k8s-lease --faults delay=1 --release after-stop" + leaders, ""},
		// client-go counts whole seconds.
		{"k8s-lease --faults partition=1 --lease-duration 2s --renew-deadline 1500ms" + fast, "mutual-exclusion"},
		{"k8s-lease --faults partition=1 --lease-duration 1900ms --renew-deadline 1500ms" + fast, "mutual-exclusion"},
		{"k8s-lease --faults none --lease-duration 900ms --renew-deadline 600ms" + fast, "mutual-exclusion"},
		{"k8s-lease --faults partition=1 --lease-duration 3s --renew-deadline 1500ms" + fast, ""},
		{"k8s-lease --faults partition=1 --lease-duration 12900ms" + leaders, "mutual-exclusion"},
		{"k8s-lease --faults loss" + leaders, ""},
		{"k8s-lease-fencing --faults partition=1 --release after-stop", "no-wrong-release"},
		{"k8s-lease-fencing --faults partition=1 --release after-stop --release-check current-holder", ""},

		// Tokens are computed from what the client read.
		{"k8s --faults none --update unconditional --guard reject-lower", "no-stale-write"},
		{"k8s --faults none --identity shared --property mutual-exclusion", "mutual-exclusion"},
		{"k8s-lease-fencing --faults reap=1", "no-stale-write"},
		{"s3 --faults none --acquire head-then-put --guard reject-lower", "no-stale-write"},
		// A late release writes an old counter back, unless it is conditional.
		{"s3 --takeover expired --fencing --release get-then-delete --property no-stale-write", "no-stale-write"},
		{"s3 --takeover expired --fencing --release if-match --property no-stale-write", ""},
		{"s3 --faults pause --fencing --release get-then-delete --property no-stale-write", ""},
		{"terraform --faults loss --fencing --property no-stale-write", "no-stale-write"},

		// Loss includes renewals and responses, and SDKs retry.
		{"terraform --faults loss" + timed, "no-stale-write no-wrong-release"},
		{"terraform --faults loss,delay --property no-stale-write --property no-wrong-release", "no-stale-write no-wrong-release"},
		{"terraform --faults loss --retry checks-owner", "no-stale-write no-wrong-release"},
		{"azure --faults loss", "no-stale-write"},
		{"azure --faults loss=1" + timed, "no-stale-write"},
		{"azure --faults loss=1 --renew 29s" + timed, ""},
		{"hazelcast --faults loss", "no-stale-write"},
		{"hazelcast --faults loss=1" + timed, ""},
		{"dynamodb --faults loss" + timed, "no-stale-write"}, // it has no margin for latency
		{"dynamodb --faults delay=2 --max-delay 21s" + timed, "no-stale-write"},

		// A late release frees another hold only if its own lease has expired.
		{"shedlock-redis --work 0s --delay 29s", ""},
		{"shedlock-redis --delay 30s --property no-wrong-release", "no-wrong-release"},
		{"ttl --release compare-client --work 0s --delay 29s", ""},
		{"ttl --release compare-client --delay 30s --property no-wrong-release", "no-wrong-release"},
		{"ttl --release compare-client --faults partition=1 --property no-wrong-release" + timed, "no-wrong-release"},

		// A partition drops responses too.
		{"terraform --faults partition=1 --property all", "no-stale-write no-wrong-release recoverable mutual-exclusion"},
		{"s3 --faults partition", ""},
		{"cas --retry reapplies --faults partition", "applied-once"},
		{"liquibase --faults partition", "recoverable"},
		{"semaphore --expiry never --faults partition", "recoverable"},

		// The flag that a SAFE offers for dropping its assumption is accepted.
		{"etcd-recheck --hits anyone --faults pause=1 --property no-stale-write", "no-stale-write"},

		{"row-lease --faults clock-jump", "no-stale-write"},
		{"row-lease-plain-check --faults pause", "no-stale-write"},
		{"row-lease-in-store --faults pause", ""},
		{"shedlock-jdbc --faults pause --property no-wrong-release", ""},
		{"liquibase --faults crash", "recoverable"},
		{"mysql --faults pause=1 --work 10h" + timed, "no-stale-write"},
		{"mysql --faults pause=1 --work 7h" + timed, ""},
		{"pg-advisory --faults pause=1 --work 10h" + timed, ""},
		{"pg-advisory-same-session --faults failover", "no-lost-write"},

		// Blocked callers are served in order.
		{"pg-advisory --faults none --fair --clients 3", ""},
		{"mysql --faults none --fair", ""},
		{"fenced-lock --faults none --fair --clients 3", ""},
		{"pg-advisory --faults none --fair --wait polls", "starvation-freedom"},
		{"fenced-lock --faults none --fair --wait polls", "starvation-freedom"},

		{"mongodb --faults none --index none --property mutual-exclusion", "mutual-exclusion"},
		{"mongodb --faults none --property mutual-exclusion", ""},
		{"mongodb --faults pause=1 --max-pause 23s" + timed, ""},
		{"mongodb --faults pause=1 --max-pause 24s" + leaders, "mutual-exclusion"},
		{"sqs --faults none --work 20s" + timed, ""},
		{"sqs --faults none --work 40s" + timed, "runs-once"},
		{"sqs --faults none --work 40s --extend on" + timed, ""},
		{"sqs --faults none --work 20s --buffer 20s --extend on" + timed, "runs-once"},
		// Patroni lowers these to 1s and 14s, and so takes up to 74.7s to demote.
		{"patroni --faults partition=1 --retry-timeout 30s" + timed, "mutual-exclusion"},
		// The watchdog is reset only after the status write, which can hang until it is about to fire.
		{"patroni --faults partition=1 --ttl 60 --loop_wait 2 --retry_timeout 29 --watchdog on" + timed, "mutual-exclusion"},
		{"patroni --faults partition=1 --ttl 60 --loop_wait 2 --retry_timeout 29 --watchdog on --safety_margin 29" + timed, "mutual-exclusion"},
		{"patroni --faults partition=1 --ttl 60 --loop_wait 2 --retry_timeout 29 --watchdog on --safety_margin 31" + timed, ""},
	} {
		t.Run(c.args, func(t *testing.T) {
			v := clitest.Check(t, strings.Fields(c.args)...)
			if got := strings.Join(v.Violated(), " "); got != c.violated || (v.Verdict == "safe") != (got == "") {
				t.Errorf("%s, violated %q, want %q", v.Verdict, got, c.violated)
			}
		})
	}
}

func TestProductWording(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, c := range []struct{ args, has, lacks string }{
		{"k8s --faults none --update conditional", "SAFE", "vacuous"},
		{"k8s --faults none --update unconditional", "Would stop: --update conditional", "acquired (re-checked: SAFE"},
		{"s3 --faults none --acquire head-then-put", "Would stop: --acquire if-none-match", "lock object (re-checked: SAFE"},
		{"k8s --faults none --lease-duration 15500ms", "rounds LeaseDuration down to 15s", "miss renewals"},
		{"row-lease --faults pause", "FOR SHARE", "plain-check"},
		{"mysql --faults reap --guard same-session", "MySQL", "PostgreSQL"},
		{"mongodb --index none", "lock's name (re-checked: no-stale-write holds without faults", "lock's name (re-checked: SAFE"},
		{"mongodb --index none --faults none", "Would stop: --index unique", "a fault still"},
		{"etcd --hits waiters --faults pause", "Restricted: faults never hit a holder", "UNSAFE"},
		{"redlock-pause-after-check --nodes 3 --extend owner", "Restricted: no pause after the extension", "UNSAFE"},
		{"consul-go --lock-delay hold --faults pause", "Restricted: the lock-delay outlasts", "UNSAFE"},
		{"consul-go --lock-delay hold --faults none --timing bounded", "SAFE", "Restricted"},
		{"mysql --faults restart", "--guard same-session", "--scope"},
		{"liquibase --faults reap", "release-locks", "--guard"},
		{"patroni --faults none", "SAFE", "exceeds"},
		{"patroni --faults none --retry-timeout 12s", "loop_wait 6s and retry_timeout 12s", "{"},
		{"patroni --retry-timeout 30s", "exceeds ttl (30s). Patroni logs a warning and runs with loop_wait 1s and retry_timeout 14s", "{"},
	} {
		out := clitest.Run(t, strings.Fields("check "+c.args)...).Out
		if text := strings.Join(strings.Fields(out), " "); !strings.Contains(text, c.has) || strings.Contains(text, c.lacks) {
			t.Errorf("%s: want %q and not %q in\n%s", c.args, c.has, c.lacks, out)
		}
	}
}
