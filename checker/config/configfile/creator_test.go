package configfile

import (
	"fmt"
	"strings"
	"testing"
)

// BenchmarkLockObjectsInOneFunction should take the same time per call at each size.
func BenchmarkLockObjectsInOneFunction(b *testing.B) {
	for _, calls := range []int{1_000, 10_000} {
		text := "import org.redisson.api.*;\nvoid f() {\n" + strings.Repeat("  lock = client.getLock(name);\n", calls) + "  lock.lock();\n}"
		b.Run(fmt.Sprint(calls), func(b *testing.B) {
			for b.Loop() {
				if document, err := Parse("A.java", text); err != nil || len(document.Locks) != 1 {
					b.Fatal(len(document.Locks), err)
				}
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*calls), "ns/call")
		})
	}
}
