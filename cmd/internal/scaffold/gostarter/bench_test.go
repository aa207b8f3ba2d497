package gostarter

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
)

// init does not copy this file.

// BenchmarkStarter measures the two checks that a new copy runs.
func BenchmarkStarter(b *testing.B) {
	b.Run("fenced", func(b *testing.B) {
		for b.Loop() {
			locktest.SafeModel(b, lockModel(true))
		}
	})
	b.Run("unfenced", func(b *testing.B) {
		for b.Loop() {
			locktest.UnsafeModel(b, lockModel(false), verify.Faults("pause"), verify.Properties("no-stale-write"))
		}
	})
}
