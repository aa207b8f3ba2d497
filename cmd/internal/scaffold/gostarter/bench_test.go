package gostarter

import (
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
)

// init does not copy this file.

// BenchmarkStarter measures the three checks that a new copy runs.
func BenchmarkStarter(b *testing.B) {
	b.Run("fenced", func(b *testing.B) {
		for b.Loop() {
			locktest.SafeModel(b, lockModel(2, true))
		}
	})
	b.Run("fenced with three clients", func(b *testing.B) {
		for b.Loop() {
			locktest.SafeModel(b, lockModel(3, true))
		}
	})
	b.Run("unfenced", func(b *testing.B) {
		for b.Loop() {
			locktest.UnsafeModel(b, lockModel(2, false), verify.Faults("pause"), verify.Properties("no-stale-write"))
		}
	})
}
