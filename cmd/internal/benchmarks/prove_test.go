package bench_test

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/verify"
)

// BenchmarkProve proves protocols for any number of clients, under their default faults.
func BenchmarkProve(b *testing.B) {
	for _, name := range []string{
		"ttl-fencing", "k8s-lease-fencing", "redisson-fenced", "object-store-lease",
		"zkqueue-fencing", "zkqueue-in-store", "etcd-fencing", "etcd-in-store",
	} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				r, err := verify.Check(b.Context(), name, verify.Prove())
				if err != nil {
					b.Fatal(err)
				}
				if r.Result.Verdict != checker.Safe {
					b.Fatalf("%v, limit %+v", r.Result.Verdict, r.Result.Limit)
				}
				b.ReportMetric(float64(r.Result.States), "views")
			}
		})
	}
}
