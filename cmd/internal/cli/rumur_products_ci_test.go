//go:build ci

package cli

import (
	"testing"

	"lockcheck/model/effort"
)

// TestRumurAgreesOnProducts compares the product specs with Rumur. Each spec's
// first check is safe, so it compares state counts. The tag ci runs that check for
// a sample of the specs, and exhaustive runs all.
func TestRumurAgreesOnProducts(t *testing.T) {
	bySpec := [][]string{
		{
			"k8s-lease-fencing --release after-stop --release-check current-holder --faults pause=1,partition=1",
			"k8s-lease-fencing --clock wall --faults delay=1,crash=1,clock-jump=1",
			"k8s-lease --faults partition",
			"k8s-lease-early-release",
		},
		{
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
			"pg-advisory-same-session --nesting balanced --faults crash=1,partition=1,restart=1",
			"pg-advisory-pooled --scope transaction --faults pause,delay",
			"pg-advisory-pooled --property recoverable",
			"pg-advisory --faults failover",
		},
		{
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
	for _, checks := range effort.Sample(t, bySpec, func(checks []string) string { return checks[0] }) {
		if !everything {
			checks = checks[:1]
		}
		for _, line := range checks {
			t.Run(line, func(t *testing.T) { agreeWithRumur(t, line) })
		}
	}
}
