package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestArchitecture holds the imports to the diagram and table in docs/internals/architecture.md.
func TestArchitecture(t *testing.T) {
	page := manual(t)["../../docs/internals/architecture.md"]
	arrows := map[string][]string{}
	for _, m := range regexp.MustCompile(`(\w+) --> (\w+)`).FindAllStringSubmatch(page, -1) {
		arrows[m[1]] = append(arrows[m[1]], m[2])
	}
	var reaches func(from, to string) bool
	reaches = func(from, to string) bool {
		return from == to || slices.ContainsFunc(arrows[from], func(next string) bool { return reaches(next, to) })
	}
	imports := moduleImports(t)
	listed := map[string]string{}
	for _, row := range regexp.MustCompile(`(?m)^\| ([a-z]+) \|.*\|(.*)\|$`).FindAllStringSubmatch(page, -1) {
		for _, m := range regexp.MustCompile("`(.*?)`").FindAllStringSubmatch(row[2], -1) {
			listed[m[1]] = row[1]
			if _, err := os.Stat("../../" + m[1]); err != nil {
				t.Errorf("the table lists %s, which does not exist", m[1])
			}
		}
	}
	layer := map[string]string{}
	for pkg := range imports {
		for dir := pkg; dir != "."; dir = path.Dir(dir) {
			isOnlyItself := dir == "checker" && pkg != dir
			if listed[dir] == "" || isOnlyItself {
				continue
			}
			if layer[pkg] != "" {
				t.Errorf("the table has an exception for %s", pkg)
			}
			layer[pkg] = listed[dir]
		}
		if top, _, _ := strings.Cut(pkg, "/"); !slices.Contains([]string{"cmd", "model", "checker", "specs", "out"}, top) {
			t.Errorf("%s is outside the five code folders", pkg)
		}
	}
	// The rest of the code runs in a browser too, and knows no command line.
	restricted := map[string][]string{
		"os":                   {"cmd/", "checker/plan", "checker/advice/internal/diagnose", "checker/config", "checker/visited/disk", "checker/locksim", "checker/locktest", "checker/verify/plantest", "checker/compare", "model/textfile", "model/effort", "model/interpreter/runtest"},
		"syscall":              {"cmd/", "checker/visited/disk"},
		"lockcheck/checker":    {"checker", "cmd/", "out"},
		"lockcheck/cmd":        {"cmd/"},
		"net/http":             {"cmd/"},
		"github.com/spf13":     {"cmd/internal/cli", "cmd/internal/distributed"},
		"github.com/emicklei":  {"out/graphviz"},
		"github.com/dgraph-io": {"checker/visited/disk"},

		// The interpreter is the reference, so it shares no code with the compiler.
		"lockcheck/model/vm":       {"checker", "cmd/", "model/vm"},
		"lockcheck/model/symmetry": {"checker", "model/vm"},

		// Front ends share one way to the interpreter.
		"lockcheck/model/interpreter": {"checker", "cmd/internal/replay", "model/interpreter"},
		"Judge":                       {"checker", "cmd/internal/replay"},

		// A trial is no verdict, so only advice may have one.
		"Trial": {"checker/advice", "checker/compare/matrix", "checker/verify/plantest", "cmd/internal/scaffold", "cmd/internal/studio/engine"},

		// Only tests use the reference searches.
		"lockcheck/model/interpreter/oracle":  {"model/interpreter/runtest"},
		"lockcheck/model/interpreter/runtest": {},
	}
	for pkg, names := range imports {
		if layer[pkg] == "" {
			t.Errorf("the table lacks %s", pkg)
			continue
		}
		for _, name := range names {
			if own, ok := strings.CutPrefix(name, "lockcheck/"); ok && !reaches(layer[pkg], layer[own]) {
				t.Errorf("%s imports %s, but no arrows lead from %q to %q", pkg, own, layer[pkg], layer[own])
			}
			for prefix, allowed := range restricted {
				if strings.HasPrefix(name, prefix) && !slices.ContainsFunc(allowed, func(a string) bool { return strings.HasPrefix(pkg, a) }) {
					t.Errorf("%s imports %s, which only %v may", pkg, name, allowed)
				}
			}
		}
	}
}

// moduleImports returns the non-test imports of each package, for all platforms.
// Obtaining an engine.Judge counts as importing "Judge", and calling verdict.Try as importing "Trial".
func moduleImports(t *testing.T) map[string][]string {
	t.Helper()
	const root = "../../"
	imports := map[string][]string{}
	noError(t, fs.WalkDir(os.DirFS(root), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if _, noModule := os.Stat(root + name + "/go.mod"); d.IsDir() && (noModule == nil || d.Name() == "testdata" || d.Name()[0] == '.') {
			return fs.SkipDir
		}
		if path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), root+name, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		names := imports[path.Dir(name)]
		for _, spec := range file.Imports {
			names = append(names, strings.Trim(spec.Path.Value, `"`))
		}
		for n := range ast.Preorder(file) {
			if s, ok := n.(*ast.SelectorExpr); ok && (s.Sel.Name == "NewJudge" || s.Sel.Name == "NewRunJudge") {
				names = append(names, "Judge")
			}
			if s, ok := n.(*ast.SelectorExpr); ok && types.ExprString(s) == "verdict.Try" {
				names = append(names, "Trial")
			}
		}
		imports[path.Dir(name)] = names
		return nil
	}))
	return imports
}
