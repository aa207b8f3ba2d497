package murphi

import (
	"fmt"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/model/murphi/syntax"
)

func TestOffByDefaultLeavesEveryOtherFaultOn(t *testing.T) {
	const rules = `
var x: boolean;
startstate begin x := false; end;
rule "Pause"  --! fault pause
  begin x := true; end;
rule "Restart"  --! fault restart
  begin x := true; end;
rule "Lose"  --! fault loss
  begin x := true; end;
`
	for _, c := range []struct{ head, part, want string }{
		{"", "", "[pause restart loss]"},
		{"--! off-by-default restart", "", "[pause loss]"},
		{"--! off-by-default loss,pause,restart", "", "[]"},
		{"--! default-faults pause", "", "[pause]"},
		{"", "--! off-by-default loss", "[pause restart]"},
		{"--! off-by-default restart", "--! default-faults pause", "[pause loss]"},
		{"--! default-faults loss", "--! off-by-default loss", "[loss]"},
		{"--! off-by-default restrat", "", "m.murphi:1:5: error: off-by-default names restrat, but no rule is a fault of that kind"},
		{"--! off-by-default loss,loss", "", "m.murphi:1:5: error: off-by-default names loss twice"},
		{"", "\n--! default-faults crash", "part.murphi:2:5: error: default-faults names crash, but"},
		{"--! off-by-default loss\n--! default-faults pause", "", "two lists of default faults"},
		{"--! default-faults pause\n--! off-by-default loss", "", "two lists of default faults"},
	} {
		m, diags := Load(fstest.MapFS{
			"m.murphi":    {Data: []byte(c.head + "\n--! include \"part.murphi\"" + rules)},
			"part.murphi": {Data: []byte(c.part + "\nconst N: 1;\n")},
		}, "m.murphi")
		var settings Settings
		if !diags.HasErrors() {
			settings, diags = Configure(m, Config{})
		}
		if !diags.HasErrors() {
			diags = Check(m, CheckOptions{})
		}

		var kinds []string
		for _, fault := range settings.Faults {
			kinds = append(kinds, fault.Kind)
		}
		got := fmt.Sprint(kinds)
		if diags.HasErrors() {
			got = diags.Err().Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%q with the part %q: got %s, want %s", c.head, c.part, got, c.want)
		}
	}

	m, _ := syntax.Parse(&syntax.Source{Name: "m", Text: "--! off-by-default restart,loss" + rules})
	if printed := syntax.Print(m); !strings.HasPrefix(printed, "--! off-by-default restart,loss\n") {
		t.Errorf("it prints as:\n%s", printed)
	}
}
