package cli_test

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// inputFiles are a user's files: a model in two parts, and what refers to it.
var inputFiles = map[string]string{
	"m.murphi": "--! protocol m \"M\"\n--! duration TTL 30s \"the lease\"\n--! duration WORK 1s \"the work\"\n--! include \"part.murphi\"\n" +
		"startstate begin x := false; end;\n--! delay [TTL, TTL + WORK]\nrule \"Set\" !x ==> begin x := true; end;\ninvariant \"never\" !x;\n",
	"part.murphi": "var x: boolean;\n",
	"app.json":    `{"ttl": "10s"}`,
	"suite.yaml":  "version: 1\ninclude: [more.yaml]\n",
	"more.yaml":   "version: 1\nchecks:\n- {name: m, protocol: m.murphi, config: app.json, timing: bounded, expect: unsafe}\n",
}

// enterInputs makes a directory with the files the working directory, and returns a
// function that fails the test if a command has changed one of them.
func enterInputs(t *testing.T, files map[string]string) (unchanged func(command ...string)) {
	t.Chdir(t.TempDir())
	for name, text := range files {
		if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return func(command ...string) {
		t.Helper()
		for name, want := range files {
			if got, _ := os.ReadFile(name); string(got) != want {
				t.Fatalf("%s changed %s", strings.Join(command, " "), name)
			}
		}
	}
}

func TestOutputsDoNotReplaceInputs(t *testing.T) {
	unchanged := enterInputs(t, inputFiles)
	clitest.Run(t, "check", "m.murphi", "--report", "json=race.json")
	clitest.Run(t, "compare", "suite.yaml", "--baseline", "base.json", "--update-baseline")
	const model, configured, suite = "m.murphi part.murphi", "m.murphi part.murphi app.json", "suite.yaml more.yaml m.murphi part.murphi app.json"
	inputsOf := map[string]string{
		"check m.murphi --config app.json --format json --output=":                    configured,
		"check m.murphi --config app.json --report=json=":                             configured,
		"prove m.murphi --config app.json --report=json=":                             configured,
		"simulate m.murphi --config app.json --report=json=":                          configured,
		"graph m.murphi --config app.json --format dot --output=":                     configured,
		"export m.murphi --config app.json --output=":                                 configured,
		"explain m.murphi --config app.json --format text --output=":                  configured,
		"threshold m.murphi --config app.json --format text --output=":                configured,
		"map m.murphi --x ttl=1s..2s --y work=1s..2s --format text --output=":         model,
		"replay race.json m.murphi --report=json=":                                    "race.json " + model,
		"compare m.murphi --config app.json --timing bounded --format text --output=": configured,
		"compare m.murphi --config app.json --timing bounded --report=json=":          configured,
		"compare suite.yaml --baseline base.json --format text --output=":             "base.json " + suite,
		"compare suite.yaml --baseline base.json --report=events=":                    "base.json " + suite,
		"compare suite.yaml --update-baseline --baseline=":                            suite,
	}
	updatesBaseline := func(command string) bool { return strings.HasSuffix(command, "--update-baseline --baseline=") }
	for _, command := range effort.SampleRows(t, 3, slices.Sorted(maps.Keys(inputsOf)), updatesBaseline) {
		inputs := inputsOf[command]
		for input := range strings.FieldsSeq(inputs) {
			dir := t.TempDir()
			absolute, _ := filepath.Abs(input)
			soft, hard := filepath.Join(dir, "soft"), filepath.Join(dir, "hard")
			if os.Symlink(absolute, soft) != nil || os.Link(input, hard) != nil {
				t.Fatal("cannot link to", input)
			}
			for _, output := range []string{input, soft, hard} {
				args := strings.Fields(command)
				args[len(args)-1] += output
				want := input + " is an input and would be overwritten"
				if updatesBaseline(command) {
					want = "will not replace " + output
				}
				r := clitest.Run(t, args...)
				unquoted := strings.ReplaceAll(r.Err, `"`, "") // a path with a space is quoted
				// A suite's model is refused as a report before it is known as an input.
				isNoReport := strings.Contains(unquoted, output+" exists and would be overwritten")
				if r.Exit != cli.ExitUsage || !strings.Contains(unquoted, want) && !isNoReport {
					t.Errorf("%s: exit %d: %s", args, r.Exit, r.Err)
				}
				unchanged(args...)
			}
		}
	}
	if left, _ := filepath.Glob(".*"); len(left) > 0 {
		t.Errorf("temporary files remain: %s", left)
	}
}

func TestOutputsDoNotReplaceStandardInput(t *testing.T) {
	files := maps.Clone(inputFiles)
	files["commands"] = "Set\nw commands\nw part.murphi\n"
	files["plain.m"] = "var x: boolean;\nstartstate begin x := true; end;\nrule begin x := !x; end;\n"
	unchanged := enterInputs(t, files)
	for command, stdin := range map[string]string{
		"export - -o plain.m":                   "plain.m",
		"compare - --format text -o suite.yaml": "suite.yaml",
		"step m.murphi --color never":           "commands",
	} {
		in, err := os.Open(stdin)
		if err != nil {
			t.Fatal(err)
		}
		var output bytes.Buffer
		cli.Main(strings.Fields(command), cli.Env{In: in, Out: &output, Err: &output, Getenv: func(string) string { return "" }, Now: clitest.StoppedClock})
		if _ = in.Close(); !strings.Contains(output.String(), stdin+" is standard input and would be overwritten") {
			t.Errorf("%s < %s: %s", command, stdin, &output)
		}
		unchanged(command)
	}
}

// TestNoFlagReplacesTheModel gives every flag of every command the model's name, so
// that it covers output flags that do not exist yet.
func TestNoFlagReplacesTheModel(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	unchanged := enterInputs(t, inputFiles)
	refused := 0
	for _, cmd := range cli.Commands().Commands() {
		if cmd.Name() == "studio" { // it takes no input, and would start a server
			continue
		}
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if f.NoOptDefVal != "" {
				return
			}
			for _, value := range []string{"m.murphi", "json=m.murphi"} {
				args := []string{cmd.Name(), "m.murphi", "--" + f.Name, value}
				refused += strings.Count(clitest.Run(t, args...).Err, "would be overwritten")
				unchanged(args...)
			}
		})
	}
	if refused < 9 {
		t.Errorf("only %d commands reached the guard", refused)
	}
}

// TestOnlyTheGuardWritesFiles fails if a command opens an output by itself.
func TestOnlyTheGuardWritesFiles(t *testing.T) {
	var names []string
	for _, dir := range []string{".", "../datasheet", "../listing", "../scaffold"} {
		files, _ := filepath.Glob(dir + "/*.go")
		names = append(names, files...)
	}
	guarded := 0
	for _, name := range slices.DeleteFunc(names, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, source, 0)
		if err != nil {
			t.Fatal(err)
		}
		text := func(n ast.Node) string { return string(source[n.Pos()-file.FileStart : n.End()-file.FileStart]) }
		receiver := ""
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncDecl:
				if receiver = ""; n.Recv != nil {
					receiver = text(n.Recv.List[0].Type)
				}
			case *ast.SelectorExpr:
				call := text(n)
				if !slices.Contains(strings.Fields("atomicfile.Create os.Create os.CreateTemp os.OpenFile os.WriteFile os.Rename os.Truncate os.CopyFS doc.GenManTree"), call) {
					break
				}
				if guarded++; receiver != "*fileGuard" {
					t.Errorf("%s calls %s; open outputs with fileGuard.create", name, call)
				}
			}
			return true
		})
	}
	if guarded == 0 {
		t.Error("found no call that writes a file")
	}
}

func TestOtherFilesAreNotQuoted(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	secrets := map[string]string{
		"app.properties": "db.password=Qz7\nredisson.lockWatchdogTimeout=45000\n",
		"app.yaml":       "Qz7: Qz7\nversion: Qz7\n# assume role\n# by type\nmode: Qz7\n",
		"star.yml":       "password: *Qz7\n",
		"app.json":       `{"schema": "Qz7", "Qz7": 1}`,
		"main.go":        "package main\n\nconst password = \"Qz7\"\n\nvar token = \"Qz7\"\n",
		"flags":          "--password=Qz7\n",
		"token":          "Qz7",
		".env":           "type=Qz7\nrule=Qz7\n",
	}
	files := maps.Clone(secrets)
	files["suite.yaml"] = "version: 1\nchecks:\n- {name: a, protocol: ttl, expect: unsafe}\n"
	for name := range secrets {
		files[name+".murphi"] = "--! include \"" + name + "\"\n"
		files[name+".suite"] = "version: 1\nchecks:\n- {name: a, protocol: ./" + name + ", expect: safe}\n"
		files[name+".includes"] = "version: 1\ninclude: [" + name + "]\n"
	}
	enterInputs(t, files)
	commands := []string{"check @.murphi", "compare @.suite", "compare @.includes", "compare suite.yaml --baseline @", "show @ --source"}
	for _, cmd := range cli.Commands().Commands() {
		if cmd.Annotations[cli.TakesParameters] != "" || slices.Contains([]string{"compare", "show", "fmt", "replay"}, cmd.Name()) {
			commands = append(commands, cmd.Name()+" @", cmd.Name()+" redisson @")
		}
	}
	for name := range secrets {
		for _, command := range commands {
			command = strings.ReplaceAll(command, "@", name)
			if r := clitest.Run(t, strings.Fields(command)...); r.Exit != cli.ExitUsage || strings.Contains(r.Out+r.Err, "Qz7") || strings.Contains(r.Err, "'Q'") {
				t.Errorf("%s: exit %d: %s%s", command, r.Exit, r.Out, r.Err)
			}
		}
		for _, command := range []string{"check", "threshold", "compare"} {
			if r := clitest.Run(t, command, "redisson", name); !strings.Contains(r.Err, "--config") {
				t.Errorf("%s redisson %s does not point to --config: %s", command, name, r.Err)
			}
		}
	}
}

func TestBrokenModelsOfAnyNameAreQuoted(t *testing.T) {
	models := map[string]string{
		"first.txt":     "var x: boolean;\nrule x ==> begin x = false; end;\n",
		"rule.txt":      "vra x = false;\nstartstate begin x := true; end;\n",
		"annotated.txt": "--! protocol m \"M\"\nx = false;\n",
		"named.murphi":  "x = false;\n",
	}
	enterInputs(t, models)
	for name := range models {
		if r := clitest.Run(t, "check", name); !strings.Contains(r.Err, "x = false;") {
			t.Errorf("%s: %s", name, r.Err)
		}
	}
}
