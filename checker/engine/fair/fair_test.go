package fair

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/model"
)

// A drawing is a system that starts in state 0. "0a1" is an edge of action a from state 0 to
// state 1, and "0!1" is a fault. Its trigger holds in state T, and its goal in state G.
type drawing struct {
	model.System
	edges []string
}

const trigger, goal = 0, 1

func (drawing) Words() int                  { return 1 }
func (drawing) CoverStmts() int             { return 0 }
func (d drawing) NewMachine() model.Machine { return d }

func (drawing) Starts(out *model.Successors) {
	out.States = append(out.States, '0')
	out.Instances = append(out.Instances, 0)
}

func (d drawing) Expand(state []uint64, out *model.Successors) {
	for i, e := range d.edges {
		if uint64(e[0]) == state[0] {
			out.States = append(out.States, uint64(e[2]))
			out.Instances = append(out.Instances, uint32(i))
		}
	}
}

func (drawing) Evaluate(state []uint64, ev *model.Evaluation) {
	ev.Values = []bool{trigger: state[0] == 'T', goal: state[0] == 'G'}
}

func (d drawing) actionOf(instance uint32) int32 {
	if action := d.edges[instance][1]; action != '!' {
		return int32(action)
	}
	return NoAction
}

// text writes a lasso as its stem, a bar and its loop.
func (d drawing) text(l *Lasso) string {
	if l == nil {
		return ""
	}
	var edges []string
	for _, instance := range slices.Concat(l.Stem, l.Loop) {
		edges = append(edges, d.edges[instance])
	}
	return strings.Join(slices.Insert(edges, len(l.Stem), "|"), " ")
}

func TestLasso(t *testing.T) {
	for _, c := range []struct {
		name, edges string
		trigger     int
		want        string
	}{
		{"an exit that stays enabled is taken", "0a1 1a0 0xG 1xG", Always, ""},
		{"an exit that is sometimes disabled is not", "0a1 1a0 0xG", Always, "| 0a1 1a0"},
		{"two exits are two actions", "0a1 1a0 0xG 1yG", Always, "| 0a1 1a0"},
		{"polling does not starve an exit", "0a0 0xG", Always, ""},
		{"a fault need not happen", "0a1 1!G", Always, "0a1 |"},
		{"a fault may repeat", "0a1 1!0 1xG", Always, "| 0a1 1!0"},
		{"a loop through the goal", "0a1 1aG Ga0", Always, ""},
		{"a loop after the goal", "0aG Ga1 1a1", Always, "0aG Ga1 | 1a1"},
		{"the loop serves every action", "0a0 0b1 1a1 1b0", Always, "| 0a0 0b1 1b0"},
		{"the loop stays in its component", "0a3 0a1 1a2 2a0 3aG", Always, "| 0a1 1a2 2a0"},
		{"an edge into a finished component", "0a1 0a2 2a1 1aG", Always, ""},
		{"the stem is a shortest one", "0a1 1a2 2a3 0b3 3a3", Always, "0b3 | 3a3"},
		{"a loop without the trigger", "0a1 1a1 0aT TaG", trigger, ""},
		{"the goal answers the trigger", "0aT TaG Ga1 1a1", trigger, ""},
		{"the stem passes the trigger", "0a1 0aT Ta1 1a1", trigger, "0aT Ta1 | 1a1"},
	} {
		d := drawing{edges: strings.Fields(c.edges)}
		g, err := Build(t.Context(), d, d.actionOf, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if got := d.text(g.Lasso(c.trigger, goal)); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestBuildStopsAtItsLimits(t *testing.T) {
	d := drawing{edges: strings.Fields("0a1 1a2 2aG")}
	for want, opt := range map[string]Options{
		"":                  {MaxStates: 4, Memory: 1000},
		checker.LimitStates: {MaxStates: 3},
		checker.LimitMemory: {Memory: 300},
	} {
		g, err := Build(t.Context(), d, d.actionOf, opt)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		if g.Limit != nil {
			got = g.Limit.Kind
		}
		if got != want {
			t.Errorf("the limit is %q, want %q", got, want)
		}
	}

	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Build(ctx, d, d.actionOf, Options{}); !errors.Is(err, context.Canceled) {
		t.Errorf("a cancelled build returns %v", err)
	}
}
