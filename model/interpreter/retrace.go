package interpreter

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// Recorded is a step of a run as somebody wrote it down, or its start state.
// What is not known is left out.
type Recorded struct {
	Rule  string // the title; "" if it is not known
	Args  map[string]string
	Actor string // for a step that is nearest; "" if it is not known
	// State holds the variables after the step, nil where undefined. Without it
	// nothing is said of the state.
	State map[string]*string
	// Partial compares only the variables that both State and the model have.
	Partial bool
}

// Misfit is the first place where a recorded run is no run of the model.
type Misfit struct {
	Step int // 1 is the first step, 0 the start state
	// Reason says in one line what is wrong with the step.
	Reason string
	Why    Why // the conjunct that is false, if that is the reason
	// Nearest are calls of steps that are enabled there and come close.
	Nearest []string
	// Run is set if the step itself is possible and only leads to another state
	// than the recorded one: it is the run up to that state.
	Run *Run
	// Then is, after such a step, the first one that is not possible at all when
	// the steps are taken all the same, or nil.
	Then *Misfit
}

// mostNear is how many near steps a Misfit names.
const mostNear = 4

// Retrace finds the run that was recorded. Of several steps that lead to the
// recorded state, the first in order is taken. Ordinals are recorded as the
// numbers that a run prints at its end, so what counts is their order and which
// of them are the same.
func Retrace(m *syntax.Model, start Recorded, steps []Recorded, ranks bool) (*Run, *Misfit) {
	x := NewMachine(m, ranks)
	r := &retracer{Walk: &Walk{run: &Run{Machine: x}}, plain: NewPrinter(x, nil), known: numbering{}}
	if misfit := r.begin(start); misfit != nil {
		return nil, misfit
	}
	for i, rec := range steps {
		if misfit := r.step(i+1, rec); misfit != nil {
			for j := i + 1; misfit.Run != nil && misfit.Then == nil && j < len(steps); j++ {
				bare := steps[j]
				bare.State = nil
				misfit.Then = r.step(j+1, bare)
			}
			return nil, misfit
		}
	}
	return r.Run(), nil
}

// retracer is a walk along a recording.
type retracer struct {
	*Walk
	plain *Printer // of values other than ordinals
	known numbering
}

// numbering says which ordinal each recorded number stands for, in order.
type numbering map[*syntax.Type][]numbered

type numbered struct{ recorded, is int64 }

// add notes that a recorded number stands for an ordinal. It reports false if
// that would break the order of those that are known.
func (n numbering) add(t *syntax.Type, recorded, is int64) bool {
	known := n[t]
	if known == nil {
		known = []numbered{{0, 0}}
	}
	i, found := slices.BinarySearchFunc(known, recorded, func(a numbered, k int64) int { return cmp.Compare(a.recorded, k) })
	if found {
		return known[i].is == is
	}
	if i > 0 && known[i-1].is >= is || i < len(known) && known[i].is <= is {
		return false
	}
	n[t] = slices.Insert(slices.Clone(known), i, numbered{recorded, is})
	return true
}

// begin finds the start state.
func (r *retracer) begin(rec Recorded) *Misfit {
	x := r.run.Machine
	var other *Run
	for _, rule := range x.Model.Starts {
		for _, args := range x.Instances(rule, x.Undefined()) {
			run := &Run{Machine: x}
			f, err := run.fire(x.Model.Starts, Step{rule.Index, args}, x.Undefined())
			if err != nil {
				continue
			}
			run.Path = []Fired{f}
			if r.called(f, rec) && r.fits(f, rec) {
				r.run = run
				return nil
			}
			if other == nil && (r.called(f, rec) || rec.State == nil) {
				other = run
			}
		}
	}
	if other == nil || rec.State == nil {
		return &Misfit{Reason: fmt.Sprintf("there is no start state %s", rec.Call(x.Model.Starts))}
	}
	other.finish()
	return &Misfit{Reason: "no start state of the model is the recorded one", Run: other}
}

// step takes the recorded step.
func (r *retracer) step(i int, rec Recorded) *Misfit {
	if f := r.run.Failure; f != nil {
		return &Misfit{Step: i, Reason: "the step before it failed: " + f.Detail}
	}
	x, state := r.run.Machine, r.State()
	var first *Fired
	for _, rule := range x.Model.Rules {
		if rec.Rule != "" && rule.Title != rec.Rule {
			continue
		}
		for _, args := range x.Instances(rule, state) {
			trial := &Run{Machine: x}
			f, err := trial.fire(x.Model.Rules, Step{rule.Index, args}, state)
			if err != nil || !r.called(f, rec) {
				continue
			}
			if r.fits(f, rec) {
				r.run.Path, r.run.Failure, r.told = append(r.run.Path, f), trial.Failure, nil
				return nil
			}
			if first == nil {
				first = &f
			}
		}
	}
	switch {
	case rec.Rule == "":
		return &Misfit{Step: i, Reason: "no step leads to this state", Nearest: r.closest(rec)}
	case first != nil:
		if err := r.Take(first.Step); err != nil {
			return &Misfit{Step: i, Reason: err.Error()}
		}
		return &Misfit{Step: i, Reason: rec.Call(x.Model.Rules) + " leads to another state", Run: r.Run()}
	}
	why, reason := r.whyNot(rec)
	return &Misfit{Step: i, Reason: reason, Why: why, Nearest: r.nearest(rec)}
}

// called reports whether a step has the recorded name and arguments, ordinals
// apart.
func (r *retracer) called(f Fired, rec Recorded) bool {
	if rec.Rule == "" {
		return true
	}
	if f.Rule.Title != rec.Rule || len(rec.Args) != len(f.Rule.Params) {
		return false
	}
	for i, q := range f.Rule.Params {
		text, ok := rec.Args[q.Name]
		if !ok || !r.run.Machine.chooses(q) && text != r.plain.Value(q.Type, f.Values[i]) {
			return false
		}
	}
	return true
}

// fits reports whether a step has the recorded ordinals and leads to the
// recorded state. If so, it notes what the recorded ordinals stand for.
func (r *retracer) fits(f Fired, rec Recorded) bool {
	known := maps.Clone(r.known)
	same := func(t *syntax.Type, text string, n int64) bool {
		if !t.Ordinal || !r.run.Machine.Ranks {
			return text == r.plain.Value(t, n)
		}
		k, ok := parseNumber(text)
		return ok && known.add(t, k, n)
	}
	for i, q := range f.Rule.Params {
		if rec.Rule != "" && r.run.Machine.chooses(q) && !same(q.Type, rec.Args[q.Name], f.Values[i]) {
			return false
		}
	}
	if rec.State != nil {
		compared := 0
		for i, c := range f.After {
			text, ok := rec.State[r.plain.paths[i]]
			if r.plain.hidden[i] || !ok && rec.Partial {
				continue
			}
			compared++
			if !ok || (text != nil) != c.defined || text != nil && !same(r.plain.types[i], *text, c.n) {
				return false
			}
		}
		if compared != len(rec.State) && !rec.Partial {
			return false
		}
	}
	r.known = known
	return true
}

// planned writes a recorded step down as a planned one of a rule.
func (rec Recorded) planned(rules []*syntax.Rule) Planned {
	p := Planned{Rule: rec.Rule}
	var order []string
	i := slices.IndexFunc(rules, func(r *syntax.Rule) bool { return r.Title == rec.Rule && len(r.Params) == len(rec.Args) })
	if i >= 0 {
		for _, q := range rules[i].Params {
			order = append(order, q.Name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(rec.Args)) {
		if !slices.Contains(order, name) {
			order = append(order, name)
		}
	}
	for _, name := range order {
		if text, ok := rec.Args[name]; ok {
			p.Args = append(p.Args, model.Arg{Name: name, Value: text})
		}
	}
	return p
}

// Call writes a recorded step as a call: "Apply(A)".
func (rec Recorded) Call(rules []*syntax.Rule) string { return rec.planned(rules).String() }

// whyNot says why a recorded step is not enabled.
func (r *retracer) whyNot(rec Recorded) (Why, string) {
	f := &follower{Run: r.Run(), names: r.plain}
	rules := f.Machine.Model.Rules
	titled := slices.DeleteFunc(slices.Clone(rules), func(x *syntax.Rule) bool { return x.Title != rec.Rule })
	if len(titled) == 0 {
		return Why{}, "there is no rule " + rec.Rule
	}
	_, d, ok := f.first(titled, rec.planned(rules), r.State())
	if ok {
		return Why{}, rec.Call(rules) + " chooses an ordinal that is not there"
	}
	return f.explain(d)
}

// nearest names enabled steps: of the same rule, then with the same arguments,
// then by the same actor, and if there are none, any.
func (r *retracer) nearest(rec Recorded) []string {
	enabled := r.Enabled()
	var names []string
	add := func(good func(*syntax.Rule, []string) bool) {
		for _, s := range enabled {
			rule := r.run.Machine.Model.Rules[s.Rule]
			if name := r.Name(s); good(rule, r.names(rule, s.Args)) && !slices.Contains(names, name) && len(names) < mostNear {
				names = append(names, name)
			}
		}
	}
	var wanted []string
	for _, a := range rec.planned(r.run.Machine.Model.Rules).Args {
		wanted = append(wanted, a.Value)
	}
	add(func(rule *syntax.Rule, _ []string) bool { return rule.Title == rec.Rule })
	if len(wanted) > 0 {
		add(func(_ *syntax.Rule, args []string) bool { return slices.Equal(args, wanted) })
	}
	add(func(rule *syntax.Rule, args []string) bool {
		i := rule.ActorParam()
		return i >= 0 && args[i] == rec.Actor
	})
	if names == nil {
		add(func(*syntax.Rule, []string) bool { return true })
	}
	return names
}

// closest names the enabled steps that lead closest to a recorded state, with
// what differs: "Apply(A), but for at[A].phase".
func (r *retracer) closest(rec Recorded) []string {
	type near struct {
		text string
		n    int
	}
	var all []near
	for _, s := range r.Enabled() {
		trial := &Run{Machine: r.run.Machine}
		f, err := trial.fire(r.run.Machine.Model.Rules, s, r.State())
		if err != nil {
			continue
		}
		var differs []string
		for i, c := range f.After {
			if r.plain.hidden[i] {
				continue
			}
			text, ok := rec.State[r.plain.paths[i]]
			if !ok || (text != nil) != c.defined || text != nil && *text != r.plain.Value(r.plain.types[i], c.n) {
				differs = append(differs, r.plain.paths[i])
			}
		}
		n := len(differs)
		if n > 3 {
			differs = append(differs[:3], fmt.Sprintf("%d more", n-3))
		}
		all = append(all, near{r.Name(s) + ", but for " + strings.Join(differs, ", "), n})
	}
	slices.SortStableFunc(all, func(a, b near) int { return a.n - b.n })
	var names []string
	for _, n := range all[:min(len(all), mostNear)] {
		names = append(names, n.text)
	}
	return names
}
