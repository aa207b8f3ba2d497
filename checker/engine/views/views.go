// Package views proves invariants for any number of clients by view abstraction.
//
// A view of a state is what remains after removing all clients except those that
// global variables name and a few others, whose number is the view's width. [Prove]
// computes a set that contains every view of every reachable state. It joins known
// views into slightly wider states, runs the compiled model on them, and adds the
// views of their successors, until nothing is new. Where it can, it first tries a
// cheaper method that needs no wider states: see effect.
//
// A static analysis bounds how much wider these states must be, and rejects models
// for which it finds no bound. README.md has the soundness argument.
//
// A pin is an extra variable that shows whether a step has renumbered the tokens.
package views

import (
	"cmp"
	"context"
	"errors"
	"sync"

	"lockcheck/model/murphi/syntax"
)

// Problem is a model and what to prove about it.
type Problem struct {
	// Load returns a new checked tree for a number of clients, and their type. The
	// type must be symmetric, and the trees must differ only in its size.
	Load       func(clients int) (*syntax.Model, *syntax.Type, error)
	Properties []string // invariants; assertions and run-time errors are implied

	// WithoutStalls proves a coarser model, which has fewer views but may raise more alarms. It is
	// [*Unsupported] if the model has no stalls that every number of clients can forget.
	WithoutStalls bool

	Off   func(*syntax.Rule) bool // switches off further rules of the trees; may be nil
	Cache *Cache                  // may be nil

	MaxStates int64        // to examine, including joined states
	MaxViews  int64        // to keep; 0 is unlimited
	Memory    int64        // bytes; 0 is unlimited
	Workers   int          // the result does not depend on it
	Progress  func(*Stats) // or nil
}

// Stats describe the last attempt at a proof.
type Stats struct {
	Width  int
	Views  int64
	States int64    // examined
	Memory int64    // estimated bytes
	Taken  []uint64 // steps, by rule
}

// The errors for the limits of a [Problem].
var (
	ErrStates = errors.New("too many states")
	ErrMemory = errors.New("out of memory")
)

// Alarm is a violation in the abstraction. It may or may not be real.
type Alarm struct {
	Rule   *syntax.Rule // of the last step; nil for a start state
	Effect string       // "violate NAME"
}

func (a *Alarm) Error() string {
	if a.Rule == nil {
		return "a start state may " + a.Effect
	}
	return a.Rule.Describe() + " may " + a.Effect
}

// Prove returns a nil error if the properties hold for every number of clients.
// Otherwise the error is an [*Alarm], [*Unsupported], a limit, a difference that the
// cross-check found, or that of ctx or Load.
func Prove(ctx context.Context, problem Problem) (Stats, error) {
	p, err := solve(ctx, problem)
	if p == nil {
		return Stats{}, err
	}
	if err == nil {
		err = p.crossCheck()
	}
	return p.stats, err
}

// Supported returns the error, usually [*Unsupported], with which [Prove] would
// reject the model before it examines any state.
func Supported(problem Problem) error {
	_, _, err := prepare(problem)
	return err
}

// referenceClients is the size in which a model is analysed.
const referenceClients = 2

func prepare(problem Problem) (*shape, *bounds, error) {
	problem.Cache = cmp.Or(problem.Cache, new(Cache))
	tree, err := problem.tree(referenceClients)
	if err != nil {
		return nil, nil, err
	}
	b, err := analyze(withRulesOff(tree.model, problem.Off), tree.client, problem.Properties)
	if err != nil {
		return nil, nil, err
	}
	sh, _ := layOut(tree.model, tree.client)
	return sh, b, nil
}

// solve returns the last attempt, or nil if there was none.
func solve(ctx context.Context, problem Problem) (*prover, error) {
	problem.Cache = cmp.Or(problem.Cache, new(Cache))
	sh, b, err := prepare(problem)
	if err != nil {
		return nil, err
	}
	for width := b.width; ; width++ {
		if width == 2 && b.solo && b.extra > 0 {
			p := newProver(problem, sh, b, width)
			p.effects = newEffectTable()
			err := p.run(ctx)
			if !errors.Is(err, errRenumbered) && !errors.As(err, new(*Alarm)) && !errors.As(err, new(*Unsupported)) {
				return p, err
			}
		}
		// Views of one client cannot express exclusion, so they get a second attempt.
		p := newProver(problem, sh, b, width)
		if err := p.run(ctx); width > 1 || !errors.As(err, new(*Alarm)) {
			return p, err
		}
	}
}

// prover computes the views of one width.
type prover struct {
	Problem
	*shape
	bounds  *bounds
	stats   Stats
	workers []*worker

	compiling sync.Mutex // guards programs
	programs  map[machineKey]*compiled

	queue []queued       // the views, and the joined states that will be joined again
	index map[string]int // positions in the queue

	extensions map[string][]extension // the expanded states, by each of their bases
	joinable   []joinable             // those of the last batch
	effects    *effectTable           // if set, replaces joins
}

// worker is one goroutine's part of a prover.
type worker struct {
	*prover
	ctx      context.Context
	machines map[machineKey]*machine
	out      changes
	found    map[string]bool // the states in out

	// actors are the active clients of the state that was expanded last.
	actors []int

	part, ordered, key []byte  // scratch
	narrower           []state // scratch, by width
	overlap            overlap // scratch
}

func newProver(problem Problem, sh *shape, b *bounds, width int) *prover {
	problem.Cache = cmp.Or(problem.Cache, new(Cache))
	p := &prover{
		Problem: problem, shape: sh, bounds: b, programs: map[machineKey]*compiled{},
		stats: Stats{Width: width, Taken: make([]uint64, len(b.rules))},
		index: map[string]int{}, extensions: map[string][]extension{},
	}
	for range min(max(problem.Workers, 1), batchSize/chunkSize) {
		p.workers = append(p.workers, &worker{
			prover: p, machines: map[machineKey]*machine{}, found: map[string]bool{},
			overlap: overlap{chains: make([][3]chain, len(sh.ordinals)), codes: make([][2]renumbering, len(sh.ordinals))},
		})
	}
	return p
}

type queued struct {
	state string
	rule  *syntax.Rule // that produced it
}

// entryBytes estimates the overhead of a map entry or slice element.
const entryBytes = 96

func (p *prover) run(ctx context.Context) error {
	err := p.parallel(ctx, p.stats.Width+p.bounds.starts, func(w *worker, i int) error { return w.start(i + 1) })
	for done := 0; err == nil && done < len(p.queue); {
		n := min(len(p.queue)-done, batchSize)
		p.joinable = p.joinable[:0]
		if err := p.parallel(ctx, n, func(w *worker, i int) error { return w.visit(done + i) }); err != nil {
			return err
		}
		if done += n; p.effects == nil {
			err = p.parallel(ctx, len(p.joinable), func(w *worker, i int) error { return w.combine(p.joinable[i]) })
		} else if done == len(p.queue) {
			err = p.applyEffects(ctx)
		}
	}
	return err
}

// visit checks and expands a state of the queue.
func (w *worker) visit(position int) error {
	q := w.queue[position]
	s := state(q.state)
	if err := cmp.Or(w.charge(), w.check(s, q.rule)); err != nil {
		return err
	}
	if err := w.expand(s); err != nil {
		return err
	}
	if w.effects != nil {
		w.addPair(q, s)
	} else {
		w.addParts(position, s)
	}
	return nil
}

func (p *prover) keyOf(s state) machineKey {
	return machineKey{p.clients(s), max(p.width(s)-p.stats.Width, 0)}
}

// check evaluates the properties on a state that rule produced.
func (w *worker) check(s state, rule *syntax.Rule) error {
	m, err := w.machine(w.keyOf(s))
	if err != nil {
		return err
	}
	if err := m.pack(s); err != nil {
		return err
	}
	if effect := m.violation(); effect != "" {
		return &Alarm{rule, effect}
	}
	return nil
}

// start adds the views of the start states for a number of clients.
func (w *worker) start(clients int) error {
	m, err := w.machine(machineKey{clients: clients})
	if err == nil {
		err = m.run(nil)
	}
	if err != nil {
		return err
	}
	for i := range m.out.Instances {
		s, err := m.successor(i)
		if err != nil {
			return err
		}
		w.addViews(s, nil)
	}
	return nil
}

// expand adds the views of the successors of s, whose named clients come first.
// It sets w.actors.
func (w *worker) expand(s state) error {
	key, named := w.keyOf(s), w.named(s)
	m, err := w.machine(key)
	if err == nil {
		err = m.run(s)
	}
	if err != nil {
		return err
	}
	w.sample(m)
	// In this case narrower states cover all but an unnamed actor's effect on the others.
	outside := w.bounds.solo && key.extra > 0
	w.actors = w.actors[:0]
	for i, id := range m.out.Instances {
		rule, actor := m.instance(id)
		active := actor >= named && w.bounds.rules[rule.Index] > 0
		if active {
			w.actors = append(w.actors, actor)
		} else if outside {
			continue
		}
		next, err := m.successor(i)
		if err != nil {
			return err
		}
		if outside && w.named(next) <= actor {
			w.part = w.without(w.part, next, actor)
			next = w.part
		}
		if active && w.effects != nil && key.clients == named+2 {
			if m.renumbered() {
				return errRenumbered
			}
			w.addEffect(s, next, actor, rule)
		}
		w.out.taken[rule.Index]++
		w.addViews(next, rule)
	}
	return nil
}

func (w *worker) addViews(s state, rule *syntax.Rule) {
	w.ordered = w.sorted(w.ordered, s)
	w.project(w.ordered, w.named(w.ordered), rule)
}

// project adds the widest views of a sorted state that keep the clients before first.
func (w *worker) project(s state, first int, rule *syntax.Rule) {
	width := w.width(s)
	if width <= w.stats.Width {
		w.rank(s)
		w.add(s, rule)
		return
	}
	for len(w.narrower) <= width {
		w.narrower = append(w.narrower, nil)
	}
	for c := first; c < w.clients(s); c++ {
		w.narrower[width] = w.without(w.narrower[width], s, c)
		w.project(w.narrower[width], c, rule)
	}
}

// add queues a canonical state if it is new.
func (w *worker) add(s state, rule *syntax.Rule) {
	if _, known := w.index[string(s)]; known || w.found[string(s)] || w.clients(s) == 0 {
		return
	}
	key := string(s)
	w.found[key], w.out.found = true, append(w.out.found, queued{key, rule})
	w.out.memory += int64(len(s) + entryBytes)
}
