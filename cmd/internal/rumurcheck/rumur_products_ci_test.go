//go:build ci

package rumurcheck

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// TestRumurAgreesOnProducts compares the product specs with Rumur. Each spec's
// first check is safe, so it compares state counts. Each level runs that check,
// and exhaustive runs all.
func TestRumurAgreesOnProducts(t *testing.T) {
	for _, checks := range rumurProductChecks {
		if !effort.Includes(t, effort.Exhaustive) {
			checks = checks[:1]
		}
		for _, line := range checks {
			t.Run(line, func(t *testing.T) {
				t.Parallel()
				agreeWithRumur(t, line)
			})
		}
	}
}

func TestRumurChecksEverySpec(t *testing.T) {
	lines := slices.Clone(rumurCoreChecks)
	for _, checks := range rumurProductChecks {
		lines = append(lines, checks[0])
	}
	unchecked, err := fs.Glob(specs.Files(), "*.murphi")
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range lines {
		target, err := plan.Open(strings.Fields(line)[0])
		if err != nil {
			t.Fatal(err)
		}
		unchecked = slices.DeleteFunc(unchecked, func(file string) bool { return target.Entry != nil && target.Entry.Spec == file })
	}
	if len(unchecked) > 0 {
		t.Errorf("no check with Rumur covers %v", unchecked)
	}
}

var rumurProductChecks = [][]string{
	{
		"k8s-lease-fencing --release after-stop --release-check current-holder --faults pause=1",
		"k8s-lease-fencing --release after-stop --release-check current-holder --faults pause=1,partition=1",
		"k8s-lease-fencing --clock wall --faults delay=1,crash=1,clock-jump=1",
		"k8s-lease --faults partition",
		"k8s-lease-early-release",
	},
	{
		"dynamodb-lock-in-store --faults pause=1",
		"dynamodb-lock-in-store --faults pause=1,partition=1",
		"dynamodb-lock --faults delay,crash --property mutual-exclusion",
		"dynamodb-lock --on-unavailable keeps-lock --faults partition --property mutual-exclusion",
		"dynamodb-lock --waiter-timer request --faults delay --property mutual-exclusion",
	},
	{
		"row-lease-in-store --clock client --faults pause=1,clock-jump=1",
		"row-lease --guard reject-lower --hold overruns --faults delay,crash",
		"shedlock-jdbc",
	},
	{
		"cron-lock --key firing --clients 3",
		"cron-lock --property mutual-exclusion",
		"cron-lock",
	},
	{
		"pg-advisory-same-session --nesting balanced --faults crash=1,restart=1",
		"pg-advisory-same-session --nesting balanced --faults crash=1,partition=1,restart=1",
		"pg-advisory-pooled --scope transaction --faults pause,delay",
		"pg-advisory-pooled --property recoverable",
		"pg-advisory --faults failover",
	},
	{
		"object-store-lease --faults pause=1,reap=1",
		"object-store-lease --faults pause=1,loss=1,reap=1",
		"object-store --conditional ignored --faults none",
		"terraform --faults loss",
		"terraform --faults reap",
	},
	{
		"fenced-lock-checked --faults pause=1,loss=1",
		"fenced-lock --retry new-id --faults loss",
		"fenced-lock --lock-acquire-limit 1 --faults partition",
	},
	{
		"lock-file-fenced --faults all",
		"lock-file --fence watchdog",
		"proper-lockfile --faults crash",
	},
	{"mongodb --guard in-store --release by-owner --faults pause=1,loss=1", "mongodb-no-index"},
	{"sqs --handler idempotent --faults all", "sqs"},
	{"patroni --watchdog on", "patroni"},
	{
		"cas --lock epoch",
		"cas --clients 3",
		"cas --write unconditional",
		"cas --retry reapplies",
	},
	{
		"rwlock --clients 3 --faults crash",
		"rwlock --reader-expiry shared --faults none",
		"rwlock --waiters stay --faults crash",
	},
	{
		"semaphore --faults crash,loss",
		"semaphore --release increment --faults loss",
		"semaphore --expiry never",
	},
}
