// Citests prints the module's tests that the build tag ci adds or may change, one
// "PACKAGE TEST" per line, so that CI need not run the other everyday tests twice.
//
// It includes tests that call LookPath. It matches declarations by name, so it may print too many.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"log"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

func main() {
	if err := printTests(os.Stdout); err != nil {
		log.Fatal(err)
	}
}

type goPackage struct {
	ImportPath, Name, Dir                    string
	GoFiles, TestGoFiles, XTestGoFiles, Deps []string
}

func listPackages(tags string) (map[string]goPackage, error) {
	list := exec.Command("go", "list", "-json", "-tags="+tags, "./...")
	list.Stderr = os.Stderr
	output, err := list.Output()
	packages := map[string]goPackage{}
	for decoder := json.NewDecoder(bytes.NewReader(output)); err == nil && decoder.More(); {
		var p goPackage
		err = decoder.Decode(&p)
		packages[p.ImportPath] = p
	}
	return packages, err
}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

func printTests(w io.Writer) error {
	everyday, err := listPackages("")
	if err != nil {
		return err
	}
	tagged, err := listPackages("ci")
	if err != nil {
		return err
	}
	changed := map[string]bool{} // packages, such as effort and those that import it
	for path, p := range tagged {
		changed[path] = slices.ContainsFunc(append(p.Deps, path), func(dep string) bool {
			return !slices.Equal(everyday[dep].GoFiles, tagged[dep].GoFiles)
		})
	}
	positions := token.NewFileSet()
	for _, path := range slices.Sorted(maps.Keys(tagged)) {
		p, g := tagged[path], graph{users: map[string][]string{}, declared: map[string]bool{}}
		roots := []string{"LookPath"} // CI installs other programs only after the everyday tests
		for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
			file, err := parser.ParseFile(positions, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
			if err != nil {
				return err
			}
			whole := changed[path] || !slices.Contains(slices.Concat(everyday[path].TestGoFiles, everyday[path].XTestGoFiles), name)
			for _, spec := range file.Imports {
				if imported := strings.Trim(spec.Path.Value, "\"`"); changed[imported] {
					roots = append(roots, tagged[imported].Name)
					whole = whole || spec.Name != nil
				}
			}
			if declared := g.add(positions, file); whole {
				roots = append(roots, declared...)
			}
		}
		for _, name := range g.dependents(roots) {
			if g.declared[name] && testName.MatchString(name) && name != "TestMain" {
				fmt.Fprintln(w, path, name)
			}
		}
	}
	return nil
}

// A graph links the top-level declarations of one package's test files.
type graph struct {
	users    map[string][]string // by each name that they mention
	declared map[string]bool
}

// add returns the names that the file declares. A method counts as part of its type.
func (g graph) add(positions *token.FileSet, file *ast.File) (declared []string) {
	// One file without its imports has type errors, but its local variables resolve.
	info := &types.Info{Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}}
	_, _ = (&types.Config{Error: func(error) {}}).Check("", positions, []*ast.File{file}, info)
	declare := func(body ast.Node, names ...*ast.Ident) {
		for _, name := range names {
			if name.Name == "_" {
				continue
			}
			declared = append(declared, name.Name)
			g.declared[name.Name] = true
			for _, used := range identifiers(body) {
				if v, ok := info.ObjectOf(used).(*types.Var); !ok || v.Kind() == types.PackageVar || v.Embedded() {
					g.users[used.Name] = append(g.users[used.Name], name.Name)
				}
			}
		}
	}
	for _, decl := range file.Decls {
		switch decl := decl.(type) {
		case *ast.FuncDecl:
			declare(decl, decl.Name)
			if decl.Recv != nil {
				declare(decl, identifiers(decl.Recv.List[0].Type)[0])
			}
		case *ast.GenDecl:
			for _, spec := range decl.Specs {
				switch spec := spec.(type) {
				case *ast.TypeSpec:
					declare(spec, spec.Name)
				case *ast.ValueSpec:
					declare(decl, spec.Names...) // a constant may repeat the one above
				}
			}
		}
	}
	return declared
}

// dependents returns the roots and all declarations that use one, directly or not.
func (g graph) dependents(roots []string) []string {
	seen := map[string]bool{}
	for queue := roots; len(queue) > 0; queue = queue[1:] {
		if name := queue[0]; !seen[name] {
			seen[name] = true
			queue = append(queue, g.users[name]...)
		}
	}
	if seen["init"] || seen["TestMain"] { // they can change any test
		return slices.Sorted(maps.Keys(g.declared))
	}
	return slices.Sorted(maps.Keys(seen))
}

func identifiers(root ast.Node) (found []*ast.Ident) {
	for node := range ast.Preorder(root) {
		if name, ok := node.(*ast.Ident); ok {
			found = append(found, name)
		}
	}
	return found
}
