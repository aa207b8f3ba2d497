package bench_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// BenchmarkInitOfCopy measures a new gate for a copy of a detailed spec, whose cells with all faults are too
// large to search in full. Each run has an empty cache.
func BenchmarkInitOfCopy(b *testing.B) {
	binary := binaryToMeasure(b)
	for _, c := range []struct{ original, rival string }{{"ttl-fencing", "zkqueue"}, {"zkqueue-fencing", "ttl"}, {"ttl-watchdog", "zkqueue"}} {
		b.Run(c.original, func(b *testing.B) {
			b.Chdir(b.TempDir())
			if out, err := exec.CommandContext(b.Context(), binary, "init", "--model", "my.murphi", "--from", c.original).CombinedOutput(); err != nil {
				b.Fatalf("%v: %s", err, out)
			}
			benchmarkCommand(b, binary, command{args: "init --force my.murphi," + c.rival, emptyCache: true})
		})
	}
}

// BenchmarkManyRules checks generated models in two sizes. Twice the rules should take about twice the time.
func BenchmarkManyRules(b *testing.B) {
	binary := binaryToMeasure(b)
	for _, shape := range []struct{ name, rule string }{
		{"enabled", `rule "r#" true ==> begin x := # % 4; end;`},
		{"restarts", "rule \"r#\" --! delay [1s, 2s] restarts \"r#\"\nx = # ==> begin x := (# + 1) % 4; end;"},
		{"assertions", `rule "r#" x = # % 4 ==> begin assert x < # + 4 "a#"; x := (# + 1) % 4; end;`},
	} {
		for _, rules := range []int{5_000, 10_000} {
			b.Run(fmt.Sprint(shape.name, "/", rules), func(b *testing.B) {
				var text strings.Builder
				text.WriteString("var x: 0..99999;\nstartstate begin x := 0; end;\ninvariant \"small\" x < 4;\n")
				for i := range rules {
					text.WriteString(strings.ReplaceAll(shape.rule, "#", fmt.Sprint(i)) + "\n")
				}
				dir := b.TempDir()
				if err := os.WriteFile(filepath.Join(dir, "many.murphi"), []byte(text.String()), 0o644); err != nil {
					b.Fatal(err)
				}
				b.Chdir(dir)
				benchmarkCommand(b, binary, command{args: "check many.murphi"})
			})
		}
	}
}
