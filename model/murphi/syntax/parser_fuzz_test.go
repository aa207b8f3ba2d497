package syntax

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// seed adds the sample models, whole and in pieces, and some odd inputs.
func seed(f *testing.F) {
	for name, text := range sampleModels(f) {
		if !strings.HasPrefix(name, "testdata") {
			continue // other tests cover the library
		}
		f.Add(text)
		for piece := range strings.SplitSeq(text, "\n\n") {
			f.Add(piece)
		}
	}
	for _, text := range []string{
		"", "\x00", "\xff", "\ufeffvar x: 0..1;", "var x: 0..1 -- c\n", "rule begin /* a\nb */ end", "rule \"a\" x ==> begin if a then b := 1 end end",
		"--! protocol a \"b\"\nvar --! history\nx: 0..1;", strings.Repeat("(", 600), "invariant " + strings.Repeat("-", 600) + "x", "rule begin x := 010; end",
		"--! duration A max(1s, floor(3s/2, 1s)) \"a\"\n--! expects A <= min(A, 2s) \"{A}\"\n",
		"--! off-by-default restart,loss\ninvariant forall a: T; b: T do a = b end;\n",
		"--! not-applicable crash \"a\"\n--! not-applicable pause \"b\" unless c=d,e=1\n",
		"rule \"a\" --! optional say \"{c} {calls p ? takes it : gives up} with {old(x)}\"\nx ==> begin p(); end",
		"cover \"a\" --! final when-called p\nx; --! on-request when-several t\ninvariant \"b\" !x;",
		"var x: array [t] of boolean; --! role left\n",
		"--! duration A never \"a\"\n",
		"--! duration A 1s \"a\"\n--! takeover 2*A + 1s \"b\"\n--! takeover inf \"c\" after kill,machine\n",
	} {
		f.Add(text)
	}
}

// FuzzParse: no text makes the parser panic or hang; a text without errors is
// printed so that it parses to the same tree.
func FuzzParse(f *testing.F) {
	seed(f)
	f.Fuzz(func(t *testing.T, text string) {
		m, ds := Parse(&Source{Name: "fuzz", Text: text})
		var b strings.Builder
		if err := ds.Render(&b, m.Sources); err != nil {
			t.Fatal(err)
		}
		if ds.HasErrors() {
			return
		}
		printed := Print(m)
		again := mustParse(t, "printed", printed)
		if diff := cmp.Diff(m, again, sameTree); diff != "" {
			t.Fatalf("the printed model is another:\n%s\n%s", diff, printed)
		}
	})
}

// FuzzFormat: formatting keeps every word and every comment, and the tree, and
// formatting again changes nothing.
func FuzzFormat(f *testing.F) {
	seed(f)
	f.Fuzz(func(t *testing.T, text string) {
		once, ds := Format(&Source{Name: "fuzz", Text: text})
		if ds.HasErrors() {
			return
		}
		if diff := cmp.Diff(mustParse(t, "fuzz", text), mustParse(t, "formatted", once), sameTree); diff != "" {
			t.Fatalf("the formatted model is another:\n%s\n%s", diff, once)
		}
		twice, _ := Format(&Source{Name: "fuzz", Text: once})
		if twice != once {
			t.Fatalf("formatting twice differs:\n%s\n%s", cmp.Diff(once, twice), once)
		}
	})
}
