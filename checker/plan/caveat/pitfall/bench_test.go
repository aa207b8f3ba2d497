package pitfall

import (
	"fmt"
	"strings"
	"testing"
)

// BenchmarkRules gives a lock more and more rules that are enabled in one phase. The time for each
// rule should stay about the same.
func BenchmarkRules(b *testing.B) {
	const delivery = `rule "Accept"  --! line D1 role deliver delay [0, inf)
		phase[c] = retrying & status[c] = running ==> begin written := !written; phase[c] := done; end;`
	for _, shape := range []struct{ name, phase, body string }{
		{"waiting", "idle", ""},
		{"working", "working", "phase[c] := checked;"},
	} {
		for _, count := range []int{250, 500, 1000, 2000} {
			var rules strings.Builder
			for i := range count {
				fmt.Fprintf(&rules, "rule \"Step%d\"  --! line C6 delay [0, inf)\n runs(c, %s) ==> begin %s end;\n", i, shape.phase, shape.body)
			}
			b.Run(fmt.Sprint(shape.name, "/", count), func(b *testing.B) {
				p := load(b, "pause",
					"-- more", rules.String()+delivery,
					"runs(c, checked) ==> begin phase[c] := done;", "runs(c, checked) ==> begin phase[c] := retrying;",
					"  holder: client;", "holder: client;\nwritten: boolean;  --! owner storage\n",
					"clear phase;", "clear phase; written := false;")
				for b.Loop() {
					Find(b.Context(), p.Tree, p.Settings, Options{Safe: true})
				}
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N*count), "ns/rule")
			})
		}
	}
}
