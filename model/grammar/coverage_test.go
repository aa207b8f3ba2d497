package grammar

import (
	"fmt"
	"go/ast"
	"go/parser"
	gotoken "go/token"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// language reads the declarations of the syntax tree, so that the tests notice a new
// kind of node or child. It returns the kinds of node for each interface, and the
// interface of each position, such as Expr for Assign.Src.
func language(t *testing.T) (kinds map[string][]string, positions map[string]string) {
	kinds, positions = map[string][]string{"Item": strings.Fields("ConstDecl TypeDecl VarDecl Func Rule Ruleset AliasRule")}, map[string]string{}
	for file, class := range map[string]string{"ast_expr": "Expr", "ast_stmt": "Stmt", "ast": "TypeExpr", "ast_annotation": ""} {
		source, err := os.ReadFile("../murphi/syntax/" + file + ".go")
		if err != nil {
			t.Fatal(err)
		}
		f, err := parser.ParseFile(gotoken.NewFileSet(), file, source, 0)
		if err != nil {
			t.Fatal(err)
		}
		for n := range ast.Preorder(f) {
			spec, ok := n.(*ast.TypeSpec)
			if !ok || !spec.Name.IsExported() {
				continue
			}
			node, ok := spec.Type.(*ast.StructType)
			if !ok {
				continue
			}
			name := spec.Name.Name
			if name != "IfClause" && name != "SwitchCase" && (class != "TypeExpr" || name == "TypeName" || strings.HasSuffix(name, "Expr")) {
				kinds[class] = append(kinds[class], name)
			}
			for _, field := range node.Fields.List {
				for _, id := range field.Names {
					typ := source[field.Type.Pos()-f.FileStart : field.Type.End()-f.FileStart]
					positions[name+"."+id.Name] = strings.TrimPrefix(string(typ), "[]")
				}
			}
		}
	}
	maps.DeleteFunc(positions, func(at, class string) bool {
		return kinds[class] == nil || at == "Rule.TopConjuncts" || at == "Rule.CalledIf"
	})
	return kinds, positions
}

// children calls visit for every node below v in an unchecked tree. It uses reflection
// to be independent of the traversals under test.
func children(v reflect.Value, at string, visit func(at string, n syntax.Node)) {
	switch v.Kind() {
	case reflect.Interface, reflect.Pointer:
		if n, ok := v.Interface().(syntax.Node); ok && v.Kind() == reflect.Interface {
			visit(at, n)
		}
		children(v.Elem(), at, visit)
	case reflect.Slice:
		for i := range v.Len() {
			children(v.Index(i), at, visit)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() && !f.Anonymous && f.Name != "Sources" {
				children(v.Field(i), v.Type().Name()+"."+f.Name, visit)
			}
		}
	}
}

func kindOf(n syntax.Node) string { return reflect.TypeOf(n).Elem().Name() }

func parse(t *testing.T, text string) *syntax.Model {
	m, diags := syntax.Parse(&syntax.Source{Name: "m", Text: text})
	if diags.HasErrors() {
		t.Fatalf("%v\n%s", diags, text)
	}
	return m
}

// restrictions lists the positions that accept only some kinds of node.
var restrictions = []struct{ positions, kinds string }{
	{"Assign.Dst ClearStmt.X UndefineStmt.X IsUndefined.X FieldExpr.X IndexExpr.X", "Ident FieldExpr IndexExpr"},
	{"Rule.Guard Rule.Expr PropStmt.Expr IfClause.Cond WhileStmt.Cond Cond.C Quant.Body DelayAnn.While RuleAnn.LeadsTo", "Ident FieldExpr IndexExpr Unary Binary Cond Quant Call IsUndefined"},
	{"Quantifier.From Quantifier.To Quantifier.By", "Int Ident FieldExpr IndexExpr Unary Binary Cond Call"},
	{"ConstDecl.Value RangeExpr.Lo RangeExpr.Hi ScalarsetExpr.Size RestartAnn.Args", "Int Ident Unary Binary Cond"},
	{"RuleAnn.When", "Ident Unary Binary Cond"},
	{"ArrayExpr.Index Quantifier.TypeExpr", "TypeName RangeExpr EnumExpr ScalarsetExpr"},
	{"Func.Locals Rule.Locals", "ConstDecl TypeDecl VarDecl"},
	{"Ruleset.Items AliasRule.Items", "Rule Ruleset AliasRule"},
}

// TestEveryNodeInEveryPosition measures the valid models among those of TestStepsAgree.
// It also checks that the shared traversal visits all their code.
func TestEveryNodeInEveryPosition(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	if testing.Short() {
		t.Skip("needs all seeds; run it without -short")
	}
	kinds, positions := language(t)
	missing := map[string]bool{}
	for at, class := range positions {
		legal := kinds[class]
		for _, r := range restrictions {
			if slices.Contains(strings.Fields(r.positions), at) {
				legal = strings.Fields(r.kinds)
			}
		}
		for _, kind := range legal {
			missing[kind+" in "+at] = true
		}
	}
	t.Logf("%d pairs of node and position", len(missing))
	for op := syntax.Not; op <= syntax.BitXor; op++ {
		missing[fmt.Sprintf("operator %d", op)] = true
	}
	for seed := uint64(1); seed <= stepModels; seed++ {
		m := parse(t, Model(seed, stepOptions(seed)))
		unvisited, found := map[syntax.Node]string{}, []string{}
		children(reflect.ValueOf(m), "", func(at string, n syntax.Node) {
			found = append(found, kindOf(n)+" in "+at)
			if _, seen := unvisited[n]; !seen && (positions[at] == "Expr" || positions[at] == "Stmt") {
				unvisited[n] = at
			}
			if slices.Contains(notCode, at) {
				unvisited[n] = ""
				children(reflect.ValueOf(n), "", func(_ string, n syntax.Node) { unvisited[n] = "" })
			}
		})
		if murphi.Check(m, murphi.CheckOptions{}).HasErrors() {
			continue
		}
		m.InspectCode(func(n syntax.Node) {
			delete(unvisited, n)
			if op := reflect.ValueOf(n).Elem().FieldByName("Op"); op.IsValid() {
				found = append(found, fmt.Sprintf("operator %d", op.Uint()))
			}
		})
		for _, r := range m.AllRules() {
			for _, q := range r.Params { // their bounds are constants
				for _, bound := range q.RangeExprs() {
					syntax.InspectExpr(bound, func(e syntax.Expr) bool { delete(unvisited, e); return true })
				}
			}
		}
		for n, at := range unvisited {
			if at != "" && !assignsUndefined(n, at) {
				t.Fatalf("seed %d: InspectCode skips the %s in %s", seed, kindOf(n), at)
			}
		}
		for _, pair := range found {
			delete(missing, pair)
		}
	}
	if len(missing) > 0 {
		t.Errorf("never generated: %s", strings.Join(slices.Sorted(maps.Keys(missing)), ", "))
	}
}

// assignsUndefined reports whether a node is gone once the check has made `undefine x` of `x := undefined`.
func assignsUndefined(n syntax.Node, at string) bool {
	if assign, isAssign := n.(*syntax.Assign); isAssign {
		n, at = assign.Src, "Assign.Src"
	}
	id, isName := n.(*syntax.Ident)
	return isName && id.Name == "undefined" && at == "Assign.Src"
}

// notCode are the positions of constants, and of the goal that --fair turns into a cover.
var notCode = strings.Fields("ConstDecl.Value RangeExpr.Lo RangeExpr.Hi ScalarsetExpr.Size RuleAnn.When RuleAnn.LeadsTo")
