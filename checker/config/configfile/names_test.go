package configfile

import "testing"

// A name stands for a value only if the file assigns it once, and nothing else can bind it.
func TestNamesThatStandForValue(t *testing.T) {
	const constant, variable, computed = "2:5", "2:5 default", "2: computed"
	checkSamples(t, []sample{
		{"a.java", "private final static long t = 5;\nf(ttl = t);", constant},
		{"a.java", "final int a = 1; long t = 5;\nf(ttl = t);", variable},
		{"a.java", "final long t = 5;\nrun(t -> f(ttl = t));", computed},
		{"a.java", "final long T = 5;\nif (a) { f(ttl = T); }", constant},
		{"a.java", "final long t = 5;\nif (t > 1) { f(ttl = t); }", constant},
		{"a.java", "final long t = 5;\nvoid g(int a, long t) { f(ttl = t); }", computed},
		{"a.java", "final long T = 5;\nfor (long T : all) f(ttl = T);", computed},
		{"a.cs", "int t = 5; Load(out t);\nF(ttl: t);", computed},
		{"a.kt", "val T = 5\nfun g(vararg T: Int) { f(ttl = T) }", computed},
		{"a.go", "var (t = 5)\nvar c = C{TTL: t}", variable},
		{"a.go", "const (t = 5)\nvar c = C{TTL: t}", constant},
		{"a.go", "t := 5; f(a&t)\nc := C{TTL: t}", constant},
		{"a.go", "t := 5; t, a, b = f()\nc := C{TTL: t}", computed},
		{"a.go", "t := 5; f(t, a)\nc := C{TTL: t}", constant},
		{"a.js", "const t = 5; [a, t] = f()\nf({ttl: t})", computed},
		{"a.js", "const t = 5; g([a, t]); g({t, a})\nf({ttl: t})", constant},
		{"a.js", "const T = 5\nconst g = ({a: T}) => f({ttl: T})", "2:5"},
		{"a.js", "const T = 5\nconst g = (a, {b, T}) => f({ttl: T})", computed},
		{"a.js", "const T = 5\nif (a) { g(T); h(b, {T}); f({ttl: T}) }", constant},
		{"a.js", "const T = 5\nx = a ? g(T) : f({ttl: T})", constant},
		{"a.js", "const t = 5\nfunction g(a = t, b = o.t) { f({ttl: t}) }", constant},
		{"a.js", "function g() { const t = 5\nf({ttl: t}) }", constant},
		{"a.js", "function g() { const T = 5 }\nf({ttl: T})", constant},
		{"a.js", "\nf({ttl: t}); function g() { const t = 5 }", computed},
		{"a.js", "o.T = 5\nf({ttl: T})", computed},
		{"a.js", "this.T = 5\nf({ttl: this.T})", constant},
		{"a.js", "const T = 5\nf({ttl: a ? b : T})", computed},
		{"a.py", "T = 5\ndef g(*T): f(ttl=T)", computed},
		{"a.py", "T = 5\ndef g(a=2 * T): f(ttl=T)", constant},
		{"a.py", "T = 5\nfor (a, *T) in b: f(ttl=T)", computed},
		{"a.py", "T = 5\nwith g() as T: f(ttl=T)", computed},
		{"a.py", "T = 5\nf(ttl=T)\nT, a = g()", computed},
		{"a.py", "T = 5\nf(g(T, a=1), ttl=T)", constant},
		{"a.rb", "t = 5\nall.each { |t| f(ttl: t) }", computed},
		{"a.rb", "t = 5\nall.each { |t, a| f(ttl: t) }", computed},
		{"a.php", "<?php other('T', 5);\nf(ttl: T);", computed},
		{"a.rb", "t = 5\nall.each { |a, t| f(ttl: t) }", computed},
		{"a.js", "const T = 5\nconst g = ({T: a}) => f({ttl: T})", constant},
		{"a.js", "const T = 5\nfor (T; a; b) { f({ttl: T}) }", constant},
		{"a.js", "const T = 5\nfor (a of T) { f({ttl: T}) }", constant},
	})
}

// A constant that nothing uses sets nothing, and one that a parameter hides may not be the value.
func TestBindings(t *testing.T) {
	const main = "\nfunc main() {\n\t"
	for _, c := range []struct {
		name, text string
		want       Binding
	}{
		{"a.py", "ttl = 5\ndef f(ttl): pass", Shadowed},
		{"a.js", "function g() { const ttl = 5 }\nfunction f(ttl) {}", Shadowed},
		{"a.js", "function g() { let ttl = 5 }\nfunction f(ttl) {}", Used},
		{"a.java", "long ttl = 5;\nvoid f(long ttl) {}", Used},
		{"a.java", "final long ttl = 5;\nvoid f(long ttl) {}", Shadowed},
		{"a.java", "final int ttl = 5;\nswitch (a) { case ttl -> f(); }", Used},
		{"a.scala", "val ttl = 5\nx match { case ttl => 1 }", Used},
		{"a.kt", "val ttl = 5\nwhen (a) { ttl -> 1 }", Used},
		{"a.go", "ttl := 5\n_ = ttl", Unused},
		{"a.go", "ttl := 5\na = ttl", Used},
		{"a.go", "ttl := 5\nreturn ttl\ntime.Sleep(1)", Used},
		{"a.go", "var ttl int" + main + "flag.IntVar(&ttl, \"a\", 5, \"\")\n}", Unreachable},
		{"a.go", "var ttl int" + main + "flag.IntVar(&ttl, name, 5, name)\n}", Unreachable},
		{"a.go", "var ttl int" + main + "flag.IntVar(&ttl, \"a\", 5, \"\")\n\tflag.VisitAll(f)\n}", Unused},
		{"a.go", main + "_ = flag.Int(\"ttl\", 5, \"\")\n}", Undeclared},
		{"a.go", main + "o.a = flag.Int(\"ttl\", 5, \"\")\n}", Undeclared},
		{"a.go", main + "o[0] = flag.Int(\"ttl\", 5, \"\")\n}", Undeclared},
	} {
		if _, settings := settingsCalledTTL(t, c.name, c.text); len(settings) == 0 || settings[0].Binding != c.want {
			t.Errorf("%q: got %+v, want %v", c.text, settings, c.want)
		}
	}
}
