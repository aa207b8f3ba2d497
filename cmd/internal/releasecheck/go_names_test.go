package releasecheck

import (
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// comparePromisedNames requires each Go name that the release's manual promises to keep its type, or to have
// a step on the upgrade page.
func (c *comparison) comparePromisedNames(t *testing.T) {
	t.Parallel()
	promised := promisedNames(t, c.source)
	was := surfaceOf(t, c.source, promised)
	if was["lockcheck/checker/report Report.Result"] == "" {
		t.Fatalf("the release's manual promises only %v", promised)
	}
	c.note("name")

	upgrading := referencePage(t, "upgrading.md")
	for _, name := range was.brokenIn(surfaceOf(t, root, promised)) {
		_, short, _ := strings.Cut(name, " ")
		if !strings.Contains(upgrading, "`"+short+"`") {
			t.Errorf("%s is gone or has changed, and the upgrade page does not name it. It was %s", name, was[name])
		}
	}
}

// promisedNames returns the names of each package in a manual's table. The list is empty for all names.
func promisedNames(t *testing.T, source string) map[string][]string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(source, "docs/guides/go-api.md"))
	noError(t, err)
	_, table, _ := strings.Cut(string(page), "## Names that you can rely on")

	promised := map[string][]string{}
	for _, row := range regexp.MustCompile("(?m)^\\| `(.*?)` \\|(.*)").FindAllStringSubmatch(table, -1) {
		promised[row[1]] = regexp.MustCompile(`\b[A-Z]\w*`).FindAllString(row[2], -1)
	}
	return promised
}

// A surface has the type of each name that a program can use, by "PACKAGE NAME" or "PACKAGE TYPE.MEMBER".
type surface map[string]string

func surfaceOf(t *testing.T, source string, promised map[string][]string) surface {
	t.Helper()
	s := surface{}
	for _, folder := range slices.Sorted(maps.Keys(promised)) {
		s.addPackage(compiledPackage(t, filepath.Join(source, folder)), promised[folder])
	}
	return s
}

// compiledPackage reads the compiler's export data for a folder, which may be in a nested module.
func compiledPackage(t *testing.T, dir string) *types.Package {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", "list", "-trimpath", "-buildvcs=false", "-export", "-f", "{{.ImportPath}} {{.Export}}")
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	cmd.Stderr = t.Output()
	output, err := cmd.Output()
	noError(t, err)

	path, file, _ := strings.Cut(strings.TrimSpace(string(output)), " ")
	open := func(string) (io.ReadCloser, error) { return os.Open(file) }
	pkg, err := importer.ForCompiler(token.NewFileSet(), "gc", open).Import(path)
	noError(t, err)
	return pkg
}

func (s surface) addPackage(pkg *types.Package, names []string) {
	if len(names) == 0 {
		names = pkg.Scope().Names()
	}
	for _, name := range names {
		object := pkg.Scope().Lookup(name)
		if object == nil || !object.Exported() {
			continue
		}
		if _, isType := object.(*types.TypeName); isType {
			s.addType(object.Type())
		} else {
			s[pkg.Path()+" "+name] = shapeOf(object.Type())
		}
	}
}

// addType adds lockcheck's types within typ, with their methods, their constants and the types of their fields.
func (s surface) addType(typ types.Type) {
	switch typ := typ.(type) {
	case *types.Alias:
		if typ.Obj().Pkg() != nil {
			s[typ.Obj().Pkg().Path()+" "+typ.Obj().Name()] = "type"
		}
		s.addType(types.Unalias(typ))
	case *types.Map:
		s.addType(typ.Key())
		s.addType(typ.Elem())
	case interface{ Elem() types.Type }:
		s.addType(typ.Elem())
	case *types.Named:
		s.addNamed(typ.Origin())
	}
}

func (s surface) addNamed(typ *types.Named) {
	pkg := typ.Obj().Pkg()
	if pkg == nil || !strings.HasPrefix(pkg.Path(), "lockcheck/") {
		return
	}
	name := pkg.Path() + " " + typ.Obj().Name()
	if s[name] != "" {
		return
	}
	s[name] = "type"

	for method := range types.NewMethodSet(types.NewPointer(typ)).Methods() {
		if method.Obj().Exported() {
			s[name+"."+method.Obj().Name()] = shapeOf(method.Type())
		}
	}
	for _, other := range pkg.Scope().Names() {
		if constant, ok := pkg.Scope().Lookup(other).(*types.Const); ok && constant.Exported() && constant.Type() == typ {
			s[pkg.Path()+" "+other] = shapeOf(typ)
		}
	}
	structure, isStruct := typ.Underlying().(*types.Struct)
	if !isStruct {
		s[name] = shapeOf(typ.Underlying())
		s.addType(typ.Underlying())
		return
	}
	for field := range structure.Fields() {
		if field.Exported() {
			s[name+"."+field.Name()] = shapeOf(field.Type())
			s.addType(field.Type())
		}
	}
}

// shapeOf prints a type without the names of a function's parameters, which no caller depends on.
func shapeOf(typ types.Type) string {
	function, isFunction := typ.(*types.Signature)
	if !isFunction {
		return typ.String()
	}
	shapes := func(tuple *types.Tuple) (all []string) {
		for v := range tuple.Variables() {
			all = append(all, shapeOf(v.Type()))
		}
		return all
	}
	return fmt.Sprintf("func%v %v, variadic: %t", shapes(function.Params()), shapes(function.Results()), function.Variadic())
}

// brokenIn returns the names that a later surface lacks, or has with another type.
func (s surface) brokenIn(later surface) (names []string) {
	for name, shape := range s {
		if later[name] != shape {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

func TestBrokenNamesAreFound(t *testing.T) {
	const source = `package p
		type Report struct { Rows []*Row; Title string; hidden int }
		func (r *Report) Findings(limit int) string { return "" }
		type Row struct { Kind Kind }
		type Kind int
		const Safe Kind = 1
		func Unpromised() {}`
	surfaceOfText := func(text string) surface {
		files := token.NewFileSet()
		file, err := parser.ParseFile(files, "p.go", text, 0)
		noError(t, err)
		pkg, err := new(types.Config).Check("lockcheck/p", files, []*ast.File{file}, nil)
		noError(t, err)
		s := surface{}
		s.addPackage(pkg, []string{"Report"})
		return s
	}

	for _, c := range []struct{ old, edit, want string }{
		{"Findings", "findings", "Report.Findings"},
		{"limit int", "limit int64", "Report.Findings"},
		{"Title string", "Title []byte", "Report.Title"},
		{"Kind Kind", "Sort Kind", "Row.Kind"},
		{"Safe", "Holds", "Safe"},
		{"limit", "most", ""},
		{"hidden", "Added", ""},
		{"Unpromised", "Other", ""},
	} {
		broken := surfaceOfText(source).brokenIn(surfaceOfText(strings.Replace(source, c.old, c.edit, 1)))
		if got := strings.TrimPrefix(strings.Join(broken, ","), "lockcheck/p "); got != c.want {
			t.Errorf("%s for %s breaks %q, want %q", c.edit, c.old, got, c.want)
		}
	}
}
