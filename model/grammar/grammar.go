// Package grammar generates random models that use every construct of the language
// in every position, for tests.
//
// A model has a few plain rules that reach many states, and a little arbitrary code.
// Variables and functions are declared when that code first needs them. Each model
// draws its own weights for the constructs, so that rare combinations are common in
// some models and a single unsound step is not hidden by others.
package grammar

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// Options select a family of models.
type Options struct {
	Careful  bool // avoid most run-time errors, so that proofs and fair checks get far
	Portable bool // avoid what Rumur rejects or defines differently
	Timed    bool // add delays of whole seconds
	Fair     bool // add a leads-to property, and invariants named trigger and goal for its parts
	Varied   bool // add random types, and more plain rules and properties, for tests of whole searches
	Rewrite  Rewrite
}

// Rewrite changes the text of a model but not its behaviour.
type Rewrite int

// The rewrites.
const (
	Original        Rewrite = iota
	IntroduceAlias          // name each guard, property and first condition of an if
	ExtractFunction         // move each of them into a function
	Reorder                 // reverse the variables, rules and properties
)

type generator struct {
	Options
	random      *rand.Rand
	marks       *rand.Rand // for annotations that change no step, so that they leave the rest of a seed's model alone
	spellings   *rand.Rand // likewise for the word undefined and for switches that list every value
	weights     map[string]int
	names       int
	chooses     bool // rulesets choose tokens, instead of a counter issuing them
	fuel        int  // compound constructs that the current rule may still have
	openIndices int  // around the expression being generated

	types     []*typ
	globals   []variable
	functions []*function
	declared  []string // the text of the functions, callees first
	items     []string // the rules and properties
	context
}

// context describes the place for which code is being generated.
type context struct {
	scope    []variable
	result   *typ // of the enclosing function
	pure     bool // the state must not change
	property bool // nor may an assume statement run
}

// Model returns the model of a seed. Its clients are `scalarset(N)`.
func Model(seed uint64, opt Options) string {
	g := &generator{Options: opt, types: types, random: rand.New(rand.NewPCG(seed, 0x6a3)), weights: map[string]int{}}
	g.marks = rand.New(rand.NewPCG(seed, 0x0b7))
	g.spellings = rand.New(rand.NewPCG(seed, 0x51e))
	g.Careful = g.chance(40) || g.Careful
	g.chooses = g.chance(40)
	add := func(item string) { g.items = append(g.items, item) }
	declarations := typeDeclarations
	if g.Varied {
		declarations += g.shapes()
	}
	rules := pick(g, 0, 1, 1, 1, 1, 2)
	if g.Timed {
		rules = max(rules, 1)
	}
	for range rules {
		add(g.item(g.rule))
	}
	add(g.item(g.topProperty))
	if g.Varied {
		add(fmt.Sprintf("%s %q !%s;", pick(g, "invariant", "cover"), g.name("P"), g.plainCondition(3)))
		add(fmt.Sprintf("%s %q %s;", pick(g, "cover", "liveness"), g.name("P"), g.plainCondition(2)))
	}
	if g.Varied && g.marks.IntN(3) == 0 {
		add("cover \"end\" issued = 0; --! final")
	}
	if g.Fair {
		add(g.leadsTo())
	}
	if !g.Portable && g.chance(10) {
		add(g.unusedDeclarations())
	}
	add(g.startState())
	if g.Varied && g.chance(40) {
		add(g.startState())
	}
	vars := []string{"var issued: token; seen: boolean;"}
	clients, moving := pick(g, 2, 2, 3), len(g.globals)
	if g.Timed || g.Fair { // their references need the whole state space
		clients, moving = 2, 2
	} else if g.Varied {
		moving = variedMovers
	}
	for i, v := range g.globals {
		vars = append(vars, fmt.Sprintf("var %s: %s;", v.name, v.typ.name))
		if i < moving {
			add(g.mover(v))
		}
	}
	if g.Rewrite == Reorder {
		slices.Reverse(vars)
		slices.Reverse(g.items)
	}
	head := fmt.Sprintf("const N: %d;%s", clients, declarations)
	if g.Varied && g.chance(30) {
		head = "--! protocol random \"random model\"\n" + head
	}
	return strings.Join(slices.Concat([]string{head}, vars, g.declared, g.items, []string{""}), "\n")
}

func (g *generator) chance(percent int) bool { return g.random.IntN(100) < percent }

// saysUndefined sometimes chooses the value `undefined`, which older releases of Rumur lack.
func (g *generator) saysUndefined(percent int) bool {
	return !g.Portable && !g.Careful && g.spellings.IntN(100) < percent
}

// optional sometimes returns the annotation that makes a rule optional, to follow its other annotations.
func (g *generator) optional(annotations string) string {
	mayNeverFire := !strings.Contains(annotations, "fault") && !strings.Contains(annotations, "s]")
	switch {
	case !mayNeverFire || g.Portable || g.marks.IntN(5) > 0:
		return ""
	case strings.Contains(annotations, "--!"):
		return " optional"
	}
	return " --! optional"
}

func pick[T any](g *generator, list ...T) T { return list[g.random.IntN(len(list))] }

// choose picks one of the space-separated choices, by the weights of this model.
func (g *generator) choose(choices string) (chosen string) {
	total := 0
	for choice := range strings.FieldsSeq(choices) {
		if g.weights[choice] == 0 {
			g.weights[choice] = pick(g, 1, 1, 10, 40)
		}
		if total += g.weights[choice]; g.random.IntN(total) < g.weights[choice] {
			chosen = choice
		}
	}
	return chosen
}

// spend reports whether to generate a compound construct.
func (g *generator) spend(percent int) bool {
	if g.fuel <= 0 || !g.chance(percent) {
		return false
	}
	g.fuel--
	return true
}

func (g *generator) name(prefix string) string {
	g.names++
	return fmt.Sprint(prefix, g.names)
}

// restore is for `defer g.restore(g.context)`.
func (g *generator) restore(c context) { g.context = c }

// bind names v and adds it to the scope.
func (g *generator) bind(prefix string, v variable) string {
	v.name = g.name(prefix)
	g.scope = append(slices.Clip(g.scope), v)
	return v.name
}

// rewritten returns before + condition + after, with the rewrite applied. It draws no
// random numbers or names, so that the rest of the model stays the same.
func (g *generator) rewritten(before, condition, after string) string {
	switch g.Rewrite {
	case IntroduceAlias:
		return "alias named: " + condition + " do\n" + before + "named" + after + " end;"
	case ExtractFunction:
		var params, args []string
		for _, v := range g.scope {
			params, args = append(params, v.parameter()), append(args, v.name)
		}
		name := fmt.Sprint("extracted", len(g.declared))
		g.declared = append(g.declared, fmt.Sprintf("function %s(%s): boolean; begin return %s; end;", name, strings.Join(params, "; "), condition))
		condition = name + "(" + strings.Join(args, ", ") + ")"
	}
	return before + condition + after
}
