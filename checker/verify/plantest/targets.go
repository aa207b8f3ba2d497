package plantest

import (
	"embed"
	"slices"
	"strconv"
	"strings"
	"sync"

	"lockcheck/checker/plan"
)

// Header and Counter are parts of the smallest models: the line that makes one a lock, and a cycle of three states.
const (
	Header  = "--! protocol mine \"Mine\"\n"
	Counter = "var x: 0..2; startstate begin x := 0; end; rule begin x := (x + 1) % 3; end;\n"
)

var library sync.Map

// Library returns a protocol or product of the library. It opens each only once.
func Library(name string) *plan.Target {
	target, ok := library.Load(name)
	if !ok {
		target, _ = library.LoadOrStore(name, Must(plan.Library(name)))
	}
	return target.(*plan.Target)
}

// Product is like [Library], but a survey of its tolerances tries only some kinds of fault.
func Product(name string, kinds ...string) *plan.Target {
	target := Must(plan.Library(name))
	entry := *target.Entry
	entry.NotModelled = slices.DeleteFunc(target.FaultKinds(), func(kind string) bool { return slices.Contains(kinds, kind) })
	target.Entry = &entry
	return target
}

// Text returns a model with pairs of old and new text replaced. It panics if an old text is missing.
func Text(text string, pairs ...string) *plan.Target {
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(text, pairs[i]) {
			panic("the model lacks " + strconv.Quote(pairs[i]))
		}
	}
	return plan.FromText("m.murphi", strings.NewReplacer(pairs...).Replace(text))
}

//go:embed testdata
var models embed.FS

// Model is [Text] for one of the models in testdata, whose results are known in closed form.
func Model(name string, pairs ...string) *plan.Target {
	return Text(string(Must(models.ReadFile("testdata/"+name+".murphi"))), pairs...)
}

// ObservesHolds returns the pair with which the takeover of the model "lease" can be searched.
func ObservesHolds() []string {
	return []string{"function holds(c: client): boolean;", "function holds(c: client): boolean;  --! observe\n"}
}

// WithoutFaults returns the pairs for [Text] that disable the rules of some kinds of fault. A survey
// of tolerances compiles the model once for each kind, so it is then much faster.
func WithoutFaults(kinds ...string) (pairs []string) {
	for _, kind := range kinds {
		pairs = append(pairs, "--! fault "+kind, "\n false &")
	}
	return pairs
}
