//go:build ci

package main

import (
	"fmt"
	"os/exec"
	"testing"

	"lockcheck/model/effort"
)

// TestTenOfTen checks that a verdict does not depend on luck, beside a busy core.
func TestTenOfTen(t *testing.T) {
	effort.SkipBelow(t, effort.Exhaustive)
	busy := exec.CommandContext(t.Context(), "sh", "-c", "while :; do :; done")
	noError(t, busy.Start())
	t.Cleanup(func() { _ = busy.Wait() })
	type repeatedCase struct {
		cases map[string]plantedCase
		test  func(*testing.T, string) liveTest
		key   string
	}
	concurrently(t, 2, map[string]repeatedCase{
		"silent reacquisition":      {plantedBugs, plantedRedis, "renewal-reacquires background"},
		"lost wake-up":              {plantedBugs, plantedRedis, "wake-up-lost none -notified"},
		"deadline from response":    {plantedBugs, plantedRedis, "renewal-from-timely-response watchdog"},
		"unwatched connection":      {advisoryLocks, plantedAdvisory, ""},
		"rounded TTL":               {redlockBugs, plantedRedlock, "renewal-rounds-ttl-down -parallel"},
		"drift with the wrong sign": {redlockBugs, plantedRedlock, "drift-is-added -parallel"},
		"old key as a vote":         {redlockBugs, plantedRedlock, "old-key-counts-as-vote -parallel"},
		"late clean-up":             {redlockBugs, plantedRedlock, "cleanup-in-background -parallel"},
		"needs every server":        {redlockBugs, plantedRedlock, "error-fails-attempt -parallel"},
		"takeover on Redis":         {expiringLocks, plantedExpiring, "redis overwrite"},
		"takeover with GETSET":      {expiringLocks, plantedExpiring, "redis getset"},
		"correct takeover":          {expiringLocks, plantedExpiring, "redis compare"},
		"takeover on PostgreSQL":    {expiringLocks, plantedExpiring, "postgres overwrite"},
		"correct watchdog":          {correctLocks, plantedRedis, "correct watchdog"},
		"correct notified waiter":   {correctLocks, plantedRedis, "correct none -notified"},
		"correct session lock":      {advisoryLocks, plantedAdvisory, "-watch"},
		"correct Redlock":           {redlockBugs, plantedRedlock, "correct -parallel"},
	}, func(t *testing.T, c repeatedCase) {
		for i := range 10 {
			t.Run(fmt.Sprint(i+1), func(t *testing.T) { c.cases[c.key].check(t, c.test(t, c.key)) })
		}
	})
}
