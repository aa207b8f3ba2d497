package regression_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker/plan"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

var (
	mutantCount = flag.Int("mutants", 0, "how many changes to the core models TestMutants tries")
	mutantSeed  = flag.Uint64("seed", 1, "selects the sample of TestMutants")
)

var coreModels = []string{"ttl", "redlock", "zkqueue"}

// A mutant replaces a span of one file.
type mutant struct {
	syntax.Span
	old, with string
}

func (m mutant) String() string {
	return fmt.Sprintf("%s:%d:%d: %q to %q", m.Start.File, m.Start.Line, m.Start.Col, m.old, m.with)
}

func offset(text string, p syntax.Pos) int {
	start := 0
	for range p.Line - 1 {
		start += strings.IndexByte(text[start:], '\n') + 1
	}
	return start + p.Col - 1
}

// apply returns the mutated model, or nil if the model does not include the mutant's file.
func (m mutant) apply(original *plan.Target) *plan.Target {
	files := fstest.MapFS{}
	for _, s := range original.Peek().Sources {
		text := s.Text
		if s.Name == m.Start.File {
			text = text[:offset(text, m.Start)] + m.with + text[offset(text, m.End):]
		}
		files[s.Name] = &fstest.MapFile{Data: []byte(text)}
	}
	if files[m.Start.File] == nil {
		return nil
	}
	return &plan.Target{Name: original.Name, Fsys: files, File: original.File, Entry: original.Entry}
}

// A mutator collects the mutants of one file.
type mutator struct {
	text    string
	mutants []mutant
}

func (m *mutator) source(s syntax.Span) string {
	return m.text[offset(m.text, s.Start):offset(m.text, s.End)]
}

func (m *mutator) replace(s syntax.Span, with string) {
	m.mutants = append(m.mutants, mutant{s, m.source(s), with})
}

var changedComparison = map[syntax.Op]string{
	syntax.Lt: "<=", syntax.Le: "<", syntax.Gt: ">=", syntax.Ge: ">", syntax.Eq: "!=", syntax.Ne: "=",
}

// node drops an assignment or a conjunct, or changes a comparison.
func (m *mutator) node(n syntax.Node) {
	switch n := n.(type) {
	case *syntax.Assign:
		m.replace(n.Span, "if false then end")
	case *syntax.Binary:
		if op, ok := changedComparison[n.Op]; ok {
			m.replace(n.Span, fmt.Sprintf("(%s) %s (%s)", m.source(n.X.Place()), op, m.source(n.Y.Place())))
		}
		for _, operand := range syntax.Operands(n) {
			if inner, ok := operand.(*syntax.Binary); n.Op == syntax.And && (!ok || inner.Op != syntax.And) {
				m.replace(operand.Place(), "true")
			}
		}
	}
}

// bound scales the first duration in b.
func (m *mutator) bound(b *syntax.Bound, factor string) {
	done := false
	b.Leaves(func(leaf *syntax.Bound) {
		if !done && leaf.Name() != "" {
			m.replace(leaf.Span, leaf.Text+factor)
			done = true
		}
	})
}

// rule also narrows the rule's timer, because a model with fewer runs can give a wrong SAFE.
func (m *mutator) rule(r *syntax.Rule, _ []*syntax.Quantifier) {
	conditions := []syntax.Expr{r.Guard, r.Expr}
	if d := r.Ann.Delay; d != nil {
		conditions = append(conditions, d.While)
		m.bound(d.Earliest, "*2")
		if d.Latest != nil {
			m.bound(d.Latest, "/2")
		}
	}
	for _, e := range conditions {
		syntax.InspectExpr(e, func(e syntax.Expr) bool { m.node(e); return true })
	}
	syntax.Inspect(r.Body, m.node)
}

// shuffledMutants returns every mutant of the core models and their parts.
func shuffledMutants(t *testing.T, seed uint64) (all []mutant) {
	files := map[string]string{}
	for _, name := range coreModels {
		for _, s := range libraryTarget(t, name).Peek().Sources {
			files[s.Name] = s.Text
		}
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		file, diags := syntax.Parse(&syntax.Source{Name: name, Text: files[name]})
		if err := diags.Err(); err != nil {
			t.Fatal(err)
		}
		m := mutator{text: files[name]}
		syntax.InspectRules(file.Items, nil, m.rule)
		for _, item := range file.Items {
			if f, ok := item.(*syntax.Func); ok {
				syntax.Inspect(f.Body, m.node)
			}
		}
		all = append(all, m.mutants...)
	}
	rand.New(rand.NewPCG(seed, 0)).Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	return all
}

func catalogueRow(lock string, x specs.Expect) coreRow {
	args := lock + " --faults " + cmp.Or(x.Faults, "default")
	for _, name := range slices.Sorted(maps.Keys(x.Params)) {
		args += " --" + name + " " + x.Params[name]
	}
	for _, p := range x.Properties {
		args += " --property " + p
	}
	verdict := strings.Join(append([]string{x.Verdict}, x.Violated...), " ")
	return coreRow{args, outcome{verdict: verdict, counts: fmt.Sprintf("%d states, %d transitions", x.States, x.Transitions)}}
}

// standardRows returns the core rows, and those that an standard run of TestCatalogue in
// cmd/internal/librarycheck checks for the core models. The smallest come first.
func standardRows(t *testing.T) []coreRow {
	rows, _ := readCoreRows(t)
	entries, err := specs.Expected()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		core := slices.Contains(coreModels, strings.TrimSuffix(e.Spec, ".murphi"))
		for _, x := range e.Rows {
			if core && x.States <= 3000 && (e.Name == "ttl" || x.Sized()) {
				rows = append(rows, catalogueRow(e.Name, x))
			}
		}
	}
	size := func(r coreRow) (states int) {
		if _, err := fmt.Sscan(r.want.counts, &states); err != nil {
			t.Fatalf("%v: %v", r, err)
		}
		return states
	}
	slices.SortStableFunc(rows, func(a, b coreRow) int { return cmp.Compare(size(a), size(b)) })
	return rows
}

// killer returns the arguments of the first row whose outcome the mutant changes, or "".
func (m mutant) killer(t *testing.T, rows []coreRow) (string, error) {
	targets := map[string]*plan.Target{}
	for _, row := range rows {
		target, ok := targets[row.lock()]
		if !ok {
			target = m.apply(libraryTarget(t, row.lock()))
			targets[row.lock()] = target
		}
		if target == nil {
			continue
		}
		got, err := row.search(t, target)
		if row.want.depths == "" { // a catalogue row
			got.depths = ""
		}
		if err != nil || got != row.want {
			return row.args, err
		}
	}
	return "", nil
}

// TestMutants logs which changes to the core models the standard rows miss. A survivor does not
// fail it, because some changes have no effect. A mutant that the checker rejects is not counted.
func TestMutants(t *testing.T) {
	if *mutantCount == 0 {
		t.Skip("needs -mutants")
	}
	rows := standardRows(t)
	for _, name := range coreModels {
		top := syntax.Pos{File: name + ".murphi", Line: 1, Col: 1}
		comment := mutant{Span: syntax.Span{Start: top, End: top}, with: "-- Only the checksum changes.\n"}
		if row, err := comment.killer(t, rows); row != "" {
			t.Fatalf("%s fails without a mutation (error: %v)", row, err)
		}
	}
	all := shuffledMutants(t, *mutantSeed)
	killed, survived := 0, 0
	for _, m := range all {
		if killed+survived == *mutantCount {
			break
		}
		switch row, err := m.killer(t, rows); {
		case err != nil:
			t.Logf("rejected %v: %v", m, err)
		case row == "":
			survived++
			t.Logf("SURVIVED %v", m)
		default:
			killed++
			t.Logf("killed %v by %s", m, row)
		}
	}
	t.Logf("%d rows killed %d of %d mutants, drawn from %d", len(rows), killed, killed+survived, len(all))
}
