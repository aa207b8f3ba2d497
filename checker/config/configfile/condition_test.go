package configfile

import (
	"strings"
	"testing"
)

// Suites store these conditions in their pins, so their spelling must not change.
func TestConditionsAroundLine(t *testing.T) {
	long := "if " + strings.Repeat("a", 77)
	for _, c := range []struct{ name, text, want string }{ // of the line with HERE
		{"a.py", "if a:\n    if not b:\n        HERE", "if a; if not b"},
		{"a.py", "if a:\n    f()\nHERE", ""},
		{"a.py", "if a:\n    f()\nelif b:\n    f()\nelse:\n    HERE", "if a elif b else"},
		{"a.py", "if a:\n    f()\nif b:\n    HERE", "if b"},
		{"a.py", "if a:\n    if b:\n        f()\nelse:\n    HERE", "if a else"},
		{"a.py", "if (a) and b[1:2]:\n    HERE", "if (a)and b[1:2]"},
		{"a.py", "f(a if b)\nx = g(HERE for c in d)", "for c in d"},
		{"a.py", long + ":\n    HERE", long},
		{"a.py", long + "a:\n    HERE", long[:60] + "... " + Digest(long+"a")},
		{"a.js", "if (a)\n{\n  HERE\n}", "if (a)"},
		{"a.js", "if (a) {\n} else if (b) {\n  HERE\n}", "if (a) else if(b)"},
		{"a.js", "if (a) f()\nelse HERE", "if (a) else"},
		{"a.js", "p.catch(HERE)", ""},
		{"a.js", "x = a.b ? {HERE} : c", "a .b?"},
		{"a.js", "x = a ? HERE : c ?", ""},
		{"a.js", "a && {HERE}", "a &&"},
		{"a.rb", "if a\n  HERE\nend", "if a"},
		{"a.rb", "case a\nwhen 1 then f\nwhen 2 then HERE\nend", "when 2"},
		{"a.yml", "{{ if .a }}\n{{ with .b }}\nc: HERE\n{{ end }}\n{{ end }}", "if .a; with .b"},
		{"a.yml", "{{ if .a }}\n{{ with .b }}\n{{ end }}\nc: HERE\n{{ end }}", "if .a"},
		{"a.yml", "{{ if .a }}\n{{ end }}\nc: HERE\n{{ if .b }}\n{{ end }}", ""},
		{"a.yml", "a: 1\nc: {{ if .a }}HERE{{ end }}", "if .a"},
		{"a.yml", "{{ else }}\nc: HERE\n{{ end }}", "else"},
		{"a.yml", "{% if a == 'b' %}\nc: HERE\n{% endif %}", "if a == ***"},
	} {
		document, err := Parse(c.name, c.text)
		line := 1 + strings.Count(c.text[:strings.Index(c.text, "HERE")], "\n")
		if got := strings.Join(document.Conditions(c.text)[line], "; "); err != nil || got != c.want {
			t.Errorf("%q: got %q, %v, want %q", c.text, got, err, c.want)
		}
	}
}
