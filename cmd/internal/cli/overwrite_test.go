package cli_test

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

const flipModel = "var x: boolean;\nstartstate begin x := false; end;\nrule \"Flip\" begin x := !x; end;\ninvariant \"never\" !x;\n"

func contentsOf(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestUnknownExtensionReplacesNoFile(t *testing.T) {
	for _, command := range []string{
		"check b.murphi", "graph b.murphi", "graph b.murphi --quiet", "compare b.murphi", "explain b.murphi", "export b.murphi",
		"threshold ttl", "map ttl --x ttl=1s..2s --y work=1s..2s",
	} {
		for _, name := range []string{"a.murphi", "app.yaml", ".env"} {
			inFolderWith(t, map[string]string{name: flipModel, "b.murphi": flipModel})
			got := clitest.Run(t, append(strings.Fields(command), "-o", name)...)
			isOneLine := strings.Count(got.Err, "\n") == 1
			if got.Exit != cli.ExitUsage || !isOneLine || !strings.Contains(got.Err, name) || contentsOf(t, name) != flipModel {
				t.Errorf("%s -o %s: %+v", command, name, got)
			}
		}
	}
}

func TestOutputReplacesAFileThatIsMeant(t *testing.T) {
	for _, c := range []struct{ command, name, before string }{
		{"graph b.murphi --format svg", "a.murphi", flipModel},
		{"explain b.murphi --format text", "a.murphi", flipModel},
		{"graph b.murphi", "race.svg", "old"},
		{"explain b.murphi", "result", "old"},
		{"explain b.murphi", "tmp.Xq3", ""}, // from mktemp
		{"export b.murphi", "b.txt", "-- b, exported by lockcheck 0.1.0.\n"},
	} {
		inFolderWith(t, map[string]string{c.name: c.before, "b.murphi": flipModel})
		got := clitest.Run(t, append(strings.Fields(c.command), "-o", c.name)...)
		if got.Exit == cli.ExitUsage || contentsOf(t, c.name) == c.before {
			t.Errorf("%s -o %s: %+v", c.command, c.name, got)
		}
	}
}

func TestExportReplacesItsOwnOutput(t *testing.T) {
	inFolderWith(t, map[string]string{"b.murphi": flipModel})
	for range 2 {
		if got := clitest.Run(t, "export", "b.murphi", "-o", "b.m"); got.Exit != cli.ExitOK {
			t.Errorf("%+v", got)
		}
	}
}

func TestStepReplacesOnlyJSON(t *testing.T) {
	inFolderWith(t, map[string]string{"a.murphi": flipModel, "b.murphi": flipModel, "run.json": "old"})
	var output bytes.Buffer
	env := clitest.Env(&output, &output)
	env.In = strings.NewReader("w a.murphi\nw run.json\n")
	cli.Main([]string{"step", "b.murphi"}, env)
	if contentsOf(t, "a.murphi") != flipModel || contentsOf(t, "run.json") == "old" {
		t.Error(&output)
	}
}

// A second name keeps the old text only if the page was replaced, not truncated.
func TestManReplacesAPageWhole(t *testing.T) {
	inFolderWith(t, map[string]string{"lockcheck.1": "old"})
	if err := os.Link("lockcheck.1", "before"); err != nil {
		t.Fatal(err)
	}
	got := clitest.Run(t, "man", "--dir", ".")
	if contentsOf(t, "before") != "old" || !strings.Contains(contentsOf(t, "lockcheck.1"), "LOCKCHECK") {
		t.Errorf("%+v", got)
	}
}

func TestReportReplacesNoStoredFile(t *testing.T) {
	const suite = "version: 1\nchecks:\n- {name: a, protocol: b.murphi, expect: unsafe}\n"
	const baseline = `{"schema": "lockcheck/baseline/v1", "checks": []}`
	files := map[string]string{"gate.yaml": suite, "gate": suite, "base.json": baseline, "a.murphi": flipModel, "b.murphi": flipModel}
	for command, name := range map[string]string{
		"compare gate.yaml --report json=": "base.json", "compare gate.yaml --output=": "base.json",
		"check b.murphi --report md=": "gate.yaml", "check b.murphi --report text=": "gate", "simulate b.murphi --report json=": "a.murphi",
	} {
		inFolderWith(t, files)
		got := clitest.Run(t, strings.Fields(command+name)...)
		if got.Exit != cli.ExitUsage || !strings.Contains(got.Err, name+" exists and would be overwritten") || contentsOf(t, name) != files[name] {
			t.Errorf("%s%s: %+v", command, name, got)
		}
	}

	for range 2 { // it does replace its own
		if got := clitest.Run(t, "compare", "gate.yaml", "--report", "json=result.json"); got.Exit != cli.ExitOK {
			t.Errorf("%+v", got)
		}
	}
}

// An editor appends a line to a file when the command first writes to it, which is after it has read that file.
type editor struct {
	bytes.Buffer
	file string
}

const addedLine = "\n# added meanwhile\n"

func (e *editor) Write(text []byte) (int, error) {
	if e.Len() == 0 {
		before, _ := os.ReadFile(e.file)
		if err := os.WriteFile(e.file, append(before, addedLine...), 0o600); err != nil {
			return 0, err
		}
	}
	return e.Buffer.Write(text)
}

func (e *editor) WriteString(text string) (int, error) { return e.Write([]byte(text)) }

func TestUpdateKeepsAFileThatHasChanged(t *testing.T) {
	for name, flags := range map[string]string{"gate.yaml": "--update-pins", "base.json": "--baseline base.json --update-baseline"} {
		files := map[string]string{
			"gate.yaml": "version: 1\nchecks:\n- {name: a, protocol: ttl, config: a.env, pause: 9s, expect: unsafe}\n",
			"base.json": `{"schema": "lockcheck/baseline/v1", "checks": []}`,
			"a.env":     "LOCK_TTL=5s\n",
			"b.env":     "LOCK_TTL=1h\n", // its warning comes before the pins are written
		}
		inFolderWith(t, files)
		messages := &editor{file: name}
		env := clitest.Env(&bytes.Buffer{}, nil)
		env.Err = messages
		exit := cli.Main(strings.Fields("compare gate.yaml "+flags), env)
		if exit != cli.ExitUsage || !strings.Contains(messages.String(), "has changed since it was read") || contentsOf(t, name) != files[name]+addedLine {
			t.Errorf("%s: exit %d: %s", flags, exit, messages)
		}
	}
}
