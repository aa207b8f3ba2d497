package murphi

import (
	"io/fs"
	"os"
	"reflect"
	"sync"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/model/murphi/syntax"
)

var libraryFiles = os.DirFS("../../specs")

// addresses collects every pointer, slice and map that v reaches.
func addresses(v reflect.Value, found map[uintptr]reflect.Type) map[uintptr]reflect.Type {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			addresses(v.Field(i), found)
		}
	case reflect.Interface:
		addresses(v.Elem(), found)
	case reflect.Pointer, reflect.Map:
		if !v.IsNil() && found[v.Pointer()] == nil {
			if found[v.Pointer()] = v.Type(); v.Kind() == reflect.Pointer {
				addresses(v.Elem(), found)
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			addresses(v.Index(i), found)
		}
		if v.Kind() == reflect.Slice && v.Cap() > 0 {
			found[v.Pointer()] = v.Type()
		}
	}
	return found
}

func countNodes(found map[uintptr]reflect.Type) (n int) {
	for _, typ := range found {
		if typ.Kind() == reflect.Pointer {
			n++
		}
	}
	return n
}

func TestCloneIsEqualAndSharesNothing(t *testing.T) {
	names, _ := fs.Glob(libraryFiles, "*.murphi")
	if len(names) == 0 {
		t.Fatal("found no specs")
	}
	for _, name := range effort.SampleInputs(t, 5, names) {
		m, diags := Load(libraryFiles, name)
		if err := diags.Err(); err != nil {
			t.Fatal(err)
		}
		clone := m.Clone()
		original := addresses(reflect.ValueOf(m), map[uintptr]reflect.Type{})
		copies := addresses(reflect.ValueOf(clone), map[uintptr]reflect.Type{})
		if got, want := countNodes(copies), countNodes(original); got != want {
			t.Errorf("%s: the clone has %d nodes, the original %d", name, got, want)
		}
		for address, typ := range copies {
			if original[address] != nil {
				t.Fatalf("%s: the clone shares a %v", name, typ)
			}
		}
		var users sync.WaitGroup
		for range 2 {
			users.Go(func() {
				own := m.Clone()
				_, diags := Configure(own, Config{})
				if err := append(diags, Check(own, CheckOptions{})...).Err(); err != nil {
					t.Errorf("%s: %v", name, err)
				}
			})
		}
		if users.Wait(); !reflect.DeepEqual(m, clone) {
			t.Errorf("%s: the clone differs from the original", name)
		}
	}
}

// Two copies of an enum would declare its members twice.
func TestCloneKeepsNodesWithSeveralParents(t *testing.T) {
	m, _ := syntax.Parse(&syntax.Source{Name: "m.murphi", Text: "var a, b: enum {x, y};"})
	if items := m.Clone().Items; items[0].(*syntax.VarDecl).TypeExpr != items[1].(*syntax.VarDecl).TypeExpr {
		t.Error("a and b have different types")
	}
}

func BenchmarkFreshTree(b *testing.B) {
	m, _ := Load(libraryFiles, "ttl.murphi")
	b.Run("load", func(b *testing.B) {
		for b.Loop() {
			Load(libraryFiles, "ttl.murphi")
		}
	})
	b.Run("clone", func(b *testing.B) {
		for b.Loop() {
			m.Clone()
		}
	})
}
