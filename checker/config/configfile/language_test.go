package configfile

import (
	"strings"
	"testing"
)

// Each text sets ttl to 5 once, and to 1 in comments and in text that only looks like code.
var commented = map[string]string{
	"a.go":     "// ttl = 1\n/* ttl = 1 */\nx := `\\`; y := '\"' // ttl = 1\nz := \"/*\"\nttl = 5",
	"a.java":   "/** ttl = 1 /* */\nString s = \"\"\"\n \\\"\"\" /*\n\"\"\"; char c = '\"'; // ttl = 1\nttl = 5;",
	"a.kt":     "/* /* a */ ttl = 1 */\nval s = \"${f(\"/*\")}\" + \"\"\"\\\"\"\" // ttl = 1\nfun `it's`() { ttl = 5 } // ttl = 1",
	"a.scala":  "/* /* a */\nttl = 1 */\nval ttl = 5",
	"a.groovy": "#!/usr/bin/env groovy ttl = 1\ns = '''\n/*'''\nr = /\"/ // ttl = 1\nttl = 5",
	"a.cs":     "#region ttl = 1\nvar s = @\"c:\\\"; // ttl = 1\nvar t = $\"{m[\"/*\"]} {{\"; // ttl = 1\nvar u = @\"\"\"\n/*\";\nttl = 5;",
	"a.ts":     "const s = `\\` ${f(`/*`)}` // ttl = 1\nconst r = /[/*]/\nclass A { #x = 2; ttl = 5 }",
	"a.py":     "'''\nttl = 1\n'''\ndef f():\n    r\"\"\"ttl=1\"\"\"\n    x = 4 // 2; s = '#'; ttl = 5  # ttl = 1",
	"a.php":    "it's ttl = 1 <?php\n# $ttl = 1;\n// $ttl = 1;\n$s = 'a\n/*'; # $ttl = 1;\n$h = <<<'END'\n it's /*\n END;\n#[A(ttl: 5)]\n?> ttl = 1",
	"a.rb":     "=begin\nttl = 1\n=end\nx = \"#{h[\"'\"]}\" # ttl = 1\nw = %w(it's (a)) # ttl = 1\nf(<<~END, $')\n  it's\nEND\n=begin x\nttl = 1\n=end\nttl = 5\n__END__\nttl = 1",
	"php":      "<?php\n# $ttl = 1;\n$ttl = 5;",
	"ruby":     "require 'a'\n=begin\nttl = 1\n=end\nttl = 5",
	"a.lua":    "-- ttl = 1\n--[[\nttl = 1\n]]\nlocal o = {ttl = 5} -- ttl = 1",
	"a.c":      "#if 0\nttl = 1;\n#endif\n/* ttl = 1 */ f(); ttl = 5; // ttl = 1",
	"a.pl":     "# ttl = 1\n=pod\nttl = 1\n=cut\nttl = 5",
	"a.erl":    "% ttl = 1\nttl = 5",
	"a.vb":     "x = 2\n' ttl = 1\nttl = 5",
	"a.sql":    "SELECT '--'; /* SET ttl = 1; */ -- SET ttl = 1\nSET ttl = 5; -- ttl = 1",
	"a.ini":    "a = b ; ttl=1\nttl = 5",
	"a.cmd":    "@REM set ttl=1\n:: ttl=1\nset ttl=5",
	"a.ps1":    "<#\nrun -ttl 1\n#>\nrun -ttl 5",
	"a.cfg.j2": "{#\nttl = 1\n#}\nn = ${#a}\nttl = 5",
	"a.yml":    "a.rb: |\n  =begin\n  ttl = 1\n  =end\n  ttl = 5",
}

func TestCommentsAreNeverRead(t *testing.T) {
	for name, text := range commented {
		document, err := Parse(name, text)
		var got []string
		for _, s := range document.Settings {
			if s.Key.Name == "ttl" {
				got = append(got, s.Value)
			}
		}
		if err != nil || strings.Join(got, " ") != "5" {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}
