package engine

import (
	"fmt"
	"maps"
	"math/big"

	"lockcheck/checker/plan"
	"lockcheck/checker/timed/script"
	"lockcheck/cmd/internal/replay"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// forScript returns params and faults, as the command line takes them, for a
// script: the faults are its stop and its jumps, as often as they happen, and the
// stop is as long as the longest. So an exhaustive check of the same includes the
// scripted run, and asks: what if a pause is at most that long?
func forScript(t *plan.Target, params map[string]string, s Script) (all map[string]string, faults string) {
	all, faults = maps.Clone(params), "none"
	if all == nil {
		all = map[string]string{}
	}
	stop := script.Stop(s.Stop)
	if kind := stop.Fault(); kind != "" {
		faults = kind + "=1"
	}
	if bound := stop.Bound(); bound != "" {
		if flag := roles.DurationFlag(t.Peek(), bound); flag != "" {
			all[flag] = s.For
		}
	}
	if s.Jump == "" {
		return all, faults
	}
	jump := fmt.Sprintf("clock-jump=%d", max(1, s.Nodes))
	if faults == "none" {
		faults = jump
	} else {
		faults += "," + jump
	}
	if flag := roles.DurationFlag(t.Peek(), "max-jump"); flag != "" && params[flag] == "" {
		all[flag] = s.Jump
	}
	return all, faults
}

// scriptOf reads a script. The error says which of its fields is wrong.
func scriptOf(s Script) (script.Script, error) {
	x := script.Script{Stop: script.Stop(s.Stop), Nodes: s.Nodes, Harmless: true}
	if s.Stop == "" {
		x.Stop = script.None
	}
	var err error
	if x.Stop.Bound() != "" {
		if x.For, err = duration("script.for", s.For); err != nil {
			return x, err
		}
	}
	if s.Jump != "" {
		if x.Jump, err = duration("script.jump", s.Jump); err != nil {
			return x, err
		}
		if s.Nodes < 0 {
			return x, refuse("script.nodes", "at least one clock jumps, not %d", s.Nodes)
		}
		x.Nodes = max(1, s.Nodes)
	}
	return x, nil
}

// duration reads a time as the command line takes it.
func duration(field, text string) (*big.Rat, error) {
	v, err := murphi.TimeSpan.Parse("a time", text)
	if err != nil {
		return nil, refuse(field, "%s", err)
	}
	return v, nil
}

// play plays a script on a model that was configured for it, in real time, and
// looks at its run.
func play(p *plan.Plan, s script.Script) (*view, error) {
	roles.AddConventional(p.Model)
	run, ends, err := replay.Play(p, s)
	if err != nil {
		return nil, err
	}
	return newView(run, ends), run.Validate()
}

// scriptable reports whether a model is a lease protocol that a script can drive.
func scriptable(m *syntax.Model) bool {
	return roles.DurationFlag(m, "lease") != "" && roles.Rules(m, "acquire") != nil
}
