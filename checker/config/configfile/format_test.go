package configfile

import (
	"fmt"
	"strings"
	"testing"
)

var kindNames = [...]string{Fallback: " default", Placeholder: " placeholder", Computed: " computed", Collection: " collection", Call: " call", Mention: " mention"}

// A sample is a file, and its settings called ttl: each with its line, its value and any kind but Literal.
type sample struct{ name, text, want string }

func checkSamples(t *testing.T, samples []sample) {
	t.Helper()
	for _, c := range samples {
		document, err := Parse(c.name, c.text)
		var all []string
		for _, s := range document.Settings {
			if strings.EqualFold(s.Key.Name, "ttl") {
				all = append(all, fmt.Sprintf("%d:%s%s", s.Line, s.Value, kindNames[s.Kind]))
			}
		}
		if err != nil {
			all = []string{err.Error()}
		}
		if got := strings.Join(all, ", "); got != c.want {
			t.Errorf("%s with %.200q:\ngot  %s\nwant %s", c.name, c.text, got, c.want)
		}
	}
}

func TestValuesInEachFormat(t *testing.T) {
	nested := func(n int) string {
		return "a = 1\nb = " + strings.Repeat("(", n) + "1" + strings.Repeat(")", n) + "\nttl = (5)"
	}
	checkSamples(t, []sample{
		{"a.tf", "ttl = -1", "1:-1"},
		{"a.tf", "ttl = -var.t", "1:-var.t computed"},
		{"a.tf", `ttl = "${var.t}s"`, "1:${var.t}s computed"},
		{"a.tf", "a = {b = 1,\n\"ttl\" = 5}", "2:5"},
		{"a.tf", "a = jsonencode({ttl = 5})", "1:5"},
		{"a.tf", "a = slow ? {ttl = 5} : {ttl = 6}", "1:5, 1:6"},
		{"a.tf", "ttl = max(5, 6)", "1: computed"},
		{"a.tf", `args = ["--ttl", "5"]`, "1:5"},
		{"a.tf", "a = <<END\nb: 1\nttl: 5\nEND\n", "3:5"},
		{"a.tf", nested(maxDepth), "3:(5) computed"},
		{"a.tf", nested(maxDepth + 1), "a.tf:2: an expression is nested too deeply"},
		{"a.tf", "a = " + strings.Repeat("!", 10_001) + "b", "a.tf:1: an expression is nested too deeply"},
		{"stdin", "resource \"a\" \"b\" {\n  ttl = var.t\n}", "2:var.t computed"},

		{"a.toml", "args = ['--ttl', '5']", "1:5"},
		{"a.toml", "a = '''\nb: 1\nttl: 5\n'''", "3:5"},
		{"a.toml", "a = \"b: 1\\nttl: 5\"", "1:5"},
		{"a.xml", "<?xml version='1.0' encoding='latin1'?><p name='ttl'>5</p>", "1:5"},
		{"a.xml", "<p name='ttl' type='int'> </p>", ""},
		{"a.json", `{"ttl": null}`, "1:null"},
		{"a.json", "{\n\"a\": [\n}", "a.json:3: invalid JSON"},
		{"a.json", "{\"a\": [}\n\n", "a.json:1: invalid JSON"},

		{"a.yml", "ttl: {{ .Values.a }}", "1: collection, 1: placeholder"},
		{"a.yml", "ttl: {Fn::Sub: T}", "1: collection, 1: placeholder"},
		{"a.yml", "ttl: !!str 5\n---\nttl: !override 6", "1:5, 3:6"},
		{"a.yml", "- {ParameterKey: ttl, ParameterValue: 5}", "1:5"},
		{"a.yml", "- {name: ttl, value: {a: 5}}", "1: placeholder"},
		{"a.yml", "- {name: ttl, default: [5]}", ""},
		{"a.yml", "- {path: /ttl, value: 5}", ""},
		{"a.yml", "a.ini: |\n  ttl = 5 ; ttl = 1\nb.sql: ttl=6", "2:5, 3:6"},
		{"a.yml", "a: '{ttl: 5'\nb: '{\"ttl\": 5'", ""},
		{"a.yml", "help: |\n  ttl: 5\n", "2:5 mention"},
		{"a.yml", "a: 1\nb: 2\n\tc: 3", "a.yml:3: invalid YAML: a tab in the indentation; use spaces"},
		{"a.yml", "a: 1\nb: `\n\t", "a.yml:2: invalid YAML: found character that cannot start any token; correct it, or if it is a template, render it first"},

		{"stdin", "a=b: c\nttl=5: 6", "2:5: 6"},
		{"stdin", "'a=b': c\nd: {ttl: 5}", "2:5"},
		{"a.conf", "a: {ttl: 5}", ""},
		{"Dockerfile", "ENV A=1 TTL=5\nENV TTL 6", "1:5, 2:6"},
		{"a.sh", "run --ttl\nrun --ttl --v\nrun ttl 5\nset ttl = 6\nset ttl =", "1:true, 2:true, 4:6"},
		{"a.sh", "run OPTS='-Dttl=5' OPTS=ttl=6", "1:5"},
		{"a.sh", "run --ttl {{ .a | b }}\nrun --ttl <%= a %>", "1: placeholder, 2: placeholder"},
		{"a.toml", "a = \"\"\"\nb: 1\nttl: 5\n\"\"\"", "3:5"},
		{"a.yml", "a: \"b: |\\n  c: 1\\n  ttl: 5\\n\"", "1:5"},
		{"a.yml", "help: |\n  a.json: |\n    {[\n    ttl=5\n", "4:5 mention"},
		{"a.yml", "a.json: |\n  {[\n  ttl=5\n", "3:5"},
		{"a.yml", "a: b\n  c\n\n\td: 1", "a.yml:4: invalid YAML: a tab in the indentation; use spaces"},
		{"a.properties", "a=1\nttl=5\\", "2:5"},
	})
}

func TestValuesInCode(t *testing.T) {
	sum := func(n int) string { return "ttl = 5" + strings.Repeat(" * 1", n) }
	chain := func(n int) (text string) {
		for i := range n {
			text += fmt.Sprintf("A%d = A%d; ", i+1, i)
		}
		return fmt.Sprintf("A0 = 5; %s\nttl = A%d", text, n)
	}
	checkSamples(t, []sample{
		// What only looks at the environment first is a default.
		{"a.js", "ttl = process.env.T || 5\nttl = process.env.T ?? 6", "1:5 default, 2:6 default"},
		{"a.js", "ttl = process.env.T | 5\nttl = o.t || 5\nttl = process.env.T | a | 5", "1: computed, 2: computed, 3: computed"},
		{"a.py", "ttl = os.getenv('T') or 5\nttl = os.getenv('T') or a or 5", "1:5 default, 2: computed"},
		{"a.py", "ttl = os.getenv('T', 5)\nttl = os.getenv(t, 5)\nttl = parse('T', 5)", "1:5 default, 2: computed, 3: computed"},
		{"a.java", `p.put("ttl", 5); p.getInt("ttl", 6); p.getInt("ttl", f()); p.has("ttl", 7); p.put("a ttl", 8);`, "1:5, 1:6 default"},
		{"a.go", `f.DurationVarP(&o.ttl, "a", "b", time.Minute, "")`, "1:1m default"},
		{"a.go", `f.DurationP("ttl", "t", time.Minute, "")`, "1:1m default"},

		// Units, conversions and signs.
		{"a.go", "c := C{TTL: metav1.Duration{Duration: time.Minute}}\nc := C{TTL: Limit{5}}", "1:1m, 2: computed"},
		{"a.py", "ttl = int(1.5)\nttl = float(1.5)\nttl = int(2.0)\nttl = timedelta(weeks=1)", "1: computed, 2:1.5, 3:2.0, 4: computed"},
		{"a.py", "ttl = -1\nttl = -'a'\nttl = -1 * 5\nttl = f(5)(6)", "1:-1, 2: computed, 3: computed, 4: computed"},
		{"a.kt", "ttl = 5.seconds\nttl = 050.seconds\nttl = Duration.ofSeconds(5.seconds)\nttl = TimeUnit.SECONDS\nttl = TimeUnit.of", "1:5s, 2: computed, 3: computed, 4:SECONDS, 5: computed"},
		{"a.java", "ttl = 2147483647 * 1;\nttl = 1073741824 * 2;", "1:2147483647, 2: computed"},
		{"a.js", sum(18), "1:5"},
		{"a.js", sum(19), "1: computed"},
		{"a.js", chain(maxConstants - 1), "2:5"},
		{"a.js", chain(maxConstants), "2: computed"},
		{"a.js", "ttl = '" + strings.Repeat("x", maxKeyLength+1) + "'", "1: computed"},

		// Declarations, types and the ends of statements.
		{"a.go", "var ttl time.Duration = 5\nvar ttl int\nx = 6", "1:5"},
		{"a.go", "a, ttl := 1, 5\nf(func() { a, ttl = 1, 5 })", "1: computed, 2: computed"},
		{"a.cs", "const Ttl x = 5;", ""},
		{"a.ts", "interface A {\n  ttl: number\n}\nlet ttl: number | undefined = 5", "4:5"},
		{"a.js", "o['ttl'] = 5\nf(o['ttl'])\nttl = {a: 1}\nttl += 1", "1:5, 3: collection, 4: computed"},
		{"a.js", "ttl = 5 *\n 2\nttl = 5\n2", "1:10, 3:5"},
		{"a.php", "<?php f(['ttl' => 5]);", "1:5"},
		{"a.rb", "lock ttl: 5 do\nend\nx = a ? ttl : 6\nx = a.ttl ? 1 : 2", "1:5"},
		{"a.java", "void ttl(int a) {}\nb.ttl(int a);\nb.ttl();\nb.ttl(new T(5));", "3:true call, 4: computed"},
		{"a.js", "f('ttl: 5')\nf('a\\nb', 'ttl=5')", "1:5 mention, 2:5"},
		{"a.rb", "x = <<~END\nttl = 1", "2:1"},
		{"a.rb", "x = <<~END\n  END_OF it's\nEND\nttl = 5", "4:5"},
		{"a.php", "<?php f(<<<END\n  END2 it's\nEND);\n$ttl = 5;", "4:5"},
		{"a.rb", "x = a %(b\nttl = 5\nx = ?#; ttl = 6\nx = a ?# ttl = 1\n1 : 2", "2:5, 3:6"},
		{"a.py", "x = '''\nttl=5'''\nf(\n'''ttl=6''')\nx = \\\n'''ttl=7'''", "2:5, 4:6, 6:7"},
		{"a.java", "/**/ ttl = 5; /*/ ttl = 1 */", "1:5"},
		{"a.kt", "ttl = 0.seconds\nttl = Duration.ofSeconds(\"a\")\nttl = timedelta(seconds + 5)", "1:0, 2: computed, 3: computed"},
		{"a.go", "ttl := (\"5s\")\nttl := (1.5)\nttl := int(Duration + 5)", "1:5s, 2:1.5, 3: computed"},
		{"a.go", "ttl := f.DurationP(\"a\", time.Minute)\nf.DurationP(\"ttl\", time.Hour)", "1:1m default, 2:1h default"},
		{"a.go", "Load(&ttl, \"a\", 5)", ""},
		{"a.py", "x = {a, ttl}\nx = ['ttl': 5]", ""},
		{"a.py", "x = r'''ttl=5'''\nf()\nr'''ttl=6'''", "1:5"},
		{"a.js", "ttl = 5 do\nf('ttl:5')\nttl >>>= 1", "1: computed, 2:5 mention, 3: computed"},
		{"a.js", "ttl = '" + strings.Repeat("x", maxKeyLength) + "'", "1:" + strings.Repeat("x", maxKeyLength)},
		{"a.js", "ttl = " + strings.Repeat("5", maxKeyLength) + "\nttl = " + strings.Repeat("5", maxKeyLength+1), "1:" + strings.Repeat("5", maxKeyLength) + ", 2: computed"},
		{"a.js", "ttl = 1 * 0." + strings.Repeat("0", 18) + "1", "1: computed"},
		{"a.rb", "x = %(it's)\nttl = 5\nttl !(6)", "2:5"},
	})
}

func TestKindsOfFile(t *testing.T) {
	for name, want := range map[string]string{
		"a.YML": "config", "a.yml.j2": "config", "a.sh": "config", "_helpers.tpl": "config", ".env.prod": "config",
		"Dockerfile.dev": "config", "d/Makefile": "config", "a.go": "source", "a.rs": "source", "a.md": "", "README": "",
	} {
		if IsConfiguration(name) != (want == "config") || IsSource(name) != (want == "source") {
			t.Errorf("%s is not only %q", name, want)
		}
	}
	for _, c := range []struct {
		name, text           string
		code, script, nested bool
	}{
		{"a.sh", "a=1", false, true, false},
		{"stdin", "#!/bin/sh\na=1", false, true, false},
		{"stdin", "a=1", false, false, false},
		{"stdin", "a: 1", false, false, true},
		{"stdin", "import os\na = 1", true, false, false},
		{"a.conf", "#include <a>\na = 1", false, false, false},
		{"a.toml", "a = '''\nb: 1\n'''", false, false, false},
		{"a.yml", "a.sh: |\n  a=1\nb: |\n  #!/bin/sh\n  a=1\nc.py: |\n  a = 1\n", false, false, true},
	} {
		if d, err := Parse(c.name, c.text); err != nil || d.Code != c.code || d.Script != c.script || d.Nested != c.nested {
			t.Errorf("%+v: got %t, %t, %t, %v", c, d.Code, d.Script, d.Nested, err)
		}
	}
}
