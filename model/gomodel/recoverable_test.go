package gomodel_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/locktest"
	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/effort"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

type edge struct {
	from, to        int
	fault, optional bool
}

// canReach searches backwards from the goals, along the edges that are neither faults nor optional.
func canReach(edges []edge, goals []int) []int {
	found := slices.Clone(goals)
	for i := 0; i < len(found); i++ {
		for _, e := range edges {
			if e.to == found[i] && !e.fault && !e.optional && !slices.Contains(found, e.from) {
				found = append(found, e.from)
			}
		}
	}
	return found
}

// stepsToLeave returns the length of a shortest run from node 0 out of some nodes, or -1.
func stepsToLeave(edges []edge, nodes []int, faults int) int {
	type position struct{ node, faults int }
	queue := []position{{0, faults}}
	depth := map[position]int{queue[0]: 0}
	for ; len(queue) > 0; queue = queue[1:] {
		p := queue[0]
		if !slices.Contains(nodes, p.node) {
			return depth[p]
		}
		for _, e := range edges {
			next := position{e.to, p.faults}
			if e.fault {
				next.faults--
			}
			_, seen := depth[next]
			if e.from == p.node && next.faults >= 0 && !seen {
				depth[next] = depth[p] + 1
				queue = append(queue, next)
			}
		}
	}
	return -1
}

func TestRecoverableAgreesWithABackwardSearch(t *testing.T) {
	lengths := map[int]int{}
	decidedByOptional := 0 // models that would be SAFE with ordinary steps instead
	for seed := range effort.Size[uint64](20, 60, 150, 600) {
		random := rand.New(rand.NewPCG(seed, 2))
		nodes := 3 + random.IntN(12)
		m := gomodel.New("graph", count{})
		var edges, ordinary []edge
		for i := range 3 * nodes {
			e := edge{from: random.IntN(nodes), to: random.IntN(nodes), fault: i%4 == 0}
			ordinary = append(ordinary, e)
			e.optional = seed%2 == 1 && !e.fault && random.IntN(3) == 0
			edges = append(edges, e)
			move := func(s *count) { s.N = e.to }
			if e.fault {
				m.Fault("glitch", "A", fmt.Sprint(e), at(e.from), move)
			} else {
				m.Step("A", fmt.Sprint(e), at(e.from), move)
			}
			if e.optional {
				m.Optional()
			}
		}
		goals := []int{random.IntN(nodes), random.IntN(nodes)}
		m.Recoverable("goal", func(s count) bool { return slices.Contains(goals, s.N) })

		budget := random.IntN(4)
		faults := verify.Faults(fmt.Sprint("glitch=", budget))
		if budget == 3 {
			budget = nodes // a shortest run needs no more
			faults = verify.Faults("all")
		}
		recovering := canReach(edges, goals)
		want := stepsToLeave(edges, recovering, budget)
		lengths[min(want, 2)]++
		if want >= 0 && stepsToLeave(ordinary, canReach(ordinary, goals), budget) < 0 {
			decidedByOptional++
		}

		r := check(t, m, faults, workers(1))
		got := -1
		if r.Result.Verdict != checker.Safe {
			run := r.Violation().Trace.Instances
			got = len(run)
			if got > 0 && slices.Contains(recovering, edges[run[got-1].Rule].to) {
				t.Errorf("seed %d: the trace does not end in a stuck state", seed)
			}
		}
		if got != want {
			t.Errorf("seed %d: stuck after %d steps, want %d", seed, got, want)
		}
		if !reflect.DeepEqual(r, check(t, m, faults, workers(4))) {
			t.Errorf("seed %d: four workers give another report", seed)
		}
	}
	if effort.Includes(t, effort.Standard) && (len(lengths) < 4 || decidedByOptional < 3) {
		t.Errorf("the sample is too weak: lengths %v, and optional steps decide %d models", lengths, decidedByOptional)
	}
}

type tickets struct {
	Last   uint8
	Ticket [2]uint8
	Done   [2]bool
}

// readWriteQueue serves each client once. Unless fixed, the reader also waits for a writer behind it.
func readWriteQueue(fixed bool) *gomodel.Model[tickets] {
	m := gomodel.New("queue", tickets{})
	for c, name := range []string{"reader", "writer"} {
		m.Step(name, "the "+name+" queues", func(s tickets) bool { return s.Ticket[c] == 0 }, func(s *tickets) {
			s.Last++
			s.Ticket[c] = s.Last
		})
		queued := func(s tickets, c int) bool { return s.Ticket[c] != 0 && !s.Done[c] }
		waitsForAll := name == "reader" && !fixed
		mayRun := func(s tickets) bool {
			blocked := queued(s, 1-c) && (waitsForAll || s.Ticket[1-c] < s.Ticket[c])
			return queued(s, c) && !blocked
		}
		m.Step(name, "the "+name+" works", mayRun, func(s *tickets) { s.Done[c] = true })
	}
	m.Recoverable("all-finish", func(s tickets) bool { return s.Done[0] && s.Done[1] })
	return m
}

func TestRecoverableTellsStuckFromFinished(t *testing.T) {
	wantText(t, locktest.SafeModel(t, readWriteQueue(true)), out.TextOptions{Brief: true}, `The goal "all-finish" always stays within reach`)
	wantText(t, locktest.UnsafeModel(t, readWriteQueue(false)), out.TextOptions{Brief: true},
		`a run can get stuck, with the goal "all-finish" out of reach`, "1. the reader queues 2. the writer queues [VIOLATION]")

	if got := check(t, readWriteQueue(true), verify.MaxStates(2)).Result.Verdict; got != checker.Incomplete {
		t.Errorf("a search that stopped early is %s", got)
	}
}

type election struct{ Leads, Waits, Expired bool }

// candidate retries for ever with its expired session, unless it gets a new one.
func candidate(newSession bool) *gomodel.Model[election] {
	m := gomodel.New("candidate", election{})
	m.Assumes("one candidate")
	leads := func(s election) bool { return s.Leads }

	m.Step("A", "A campaigns", func(s election) bool { return !s.Leads && !s.Waits }, func(s *election) {
		s.Leads = !s.Expired
		s.Waits = s.Expired
	})
	m.Says(func(before, after election) string {
		if after.Leads {
			return "A campaigns and wins"
		}
		return "A campaigns with its expired session, and fails"
	})
	m.Step("A", "A prepares to retry", func(s election) bool { return s.Waits }, func(s *election) {
		*s = election{Expired: !newSession}
	})
	m.Fault("pause", "A", "A pauses until its session expires", leads, func(s *election) {
		*s = election{Expired: true}
	})

	m.Recoverable("has-leader", leads)
	return m
}

func TestStuckRunShowsOneRoundOfRetries(t *testing.T) {
	locktest.SafeModel(t, candidate(true))
	r := locktest.UnsafeModel(t, candidate(false))
	wantText(t, r, out.TextOptions{Brief: true},
		"[fault: pause] [VIOLATION] 3. A campaigns with its expired session, and fails 4. A prepares to retry [STILL STUCK]")
	if r.Notes != nil {
		t.Errorf("a client that retries gets the notes %q", r.Notes)
	}
}

func TestSafeGoalNamesOptional(t *testing.T) {
	const note = "A goal may rely on any step without m.Optional(), even a timeout."
	wantInBothTexts(t, check(t, candidate(true)), note)
	wantNoText(t, check(t, lease(true)), "Optional")

	unselected := counter()
	unselected.Recoverable("full", at(100))
	wantNoText(t, check(t, unselected, verify.Properties("bounded")), "Optional")
}

func TestStuckRunEndsWithItsState(t *testing.T) {
	type terms struct {
		Term  uint8
		Leads bool
	}
	leads := func(s terms) bool { return s.Leads }
	m := gomodel.New("election", terms{})
	m.Step("A", "A wins", func(s terms) bool { return !s.Leads && s.Term < 2 }, func(s *terms) { *s = terms{s.Term + 1, true} })
	m.Step("A", "A resigns", leads, func(s *terms) { s.Leads = false })
	m.Fault("crash", "A", "A crashes", always, func(s *terms) { s.Leads = false })
	m.Recoverable("has-leader", leads)
	r := locktest.UnsafeModel(t, m)
	wantInBothTexts(t, r, "Stuck at Term=2; the rest as at the start", "No step is enabled at the end of this run.")
	wantNoText(t, r, "bound")

	// The state is the one after the steps that follow the violation.
	wantInBothTexts(t, check(t, waiter(false)), "Stuck at Released=true, Phase=2; the rest as at the start")
	wantInBothTexts(t, check(t, counter(), func(r *request.Request) { r.Deadlock = new(checker.DeadlockStuck) }), "Stuck at N=100")
	wantNoText(t, check(t, lease(false)), "Stuck at")
}

func TestEveryFormatShowsAStuckRun(t *testing.T) {
	wantInEveryFormat(t, check(t, candidate(false)), "A pauses until")

	stuckAtStart := counter()
	stuckAtStart.Recoverable("negative", at(-1))
	wantInEveryFormat(t, check(t, stuckAtStart), "")
}
