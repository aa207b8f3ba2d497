package batch

import (
	"maps"
	"slices"
	"sync"

	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/suite"
)

// planBytes is roughly the memory of a compiled library model.
const planBytes = 2 << 20

// A planner makes the plans for checks. Type-checking and compiling a model
// costs more than a small search, so it reuses recent plans for checks that
// differ only in durations and limits, or for the cells in a row of a table.
type planner struct {
	capacity int

	mu      sync.Mutex
	targets map[string]*verify.Target
	idle    []idlePlan // the most recently used last
}

type idlePlan struct {
	key  string
	plan *verify.Plan
}

func newPlanner(memory int64) *planner {
	return &planner{capacity: int(max(memory/planBytes, 2)), targets: map[string]*verify.Target{}}
}

// target opens the model of a check.
func (pl *planner) target(c *suite.Check) (*verify.Target, error) {
	name, isFile := targetName(c)
	pl.mu.Lock()
	defer pl.mu.Unlock()
	if t := pl.targets[name]; t != nil {
		return t, nil
	}
	open := verify.Library
	if isFile {
		open = verify.Open
	}
	t, err := open(name)
	pl.targets[name] = t
	return t, err
}

// planKey is equal for checks that can take over each other's plan. A table never
// returns to a set of faults. A suite may, and then needs the compiled model again.
func planKey(c *suite.Check) string {
	shared := *c
	shared.Limits, shared.Strict = suite.Limits{}, false
	if c.Limits.Headline {
		shared.Faults = suite.Value{}
		return "row " + command(&shared)
	}
	shared.Durations = nil
	return command(&shared)
}

// get returns a plan for c, which is the caller's until it calls put.
func (pl *planner) get(c *suite.Check) (*verify.Plan, error) {
	t, err := pl.target(c)
	if err != nil {
		return nil, err
	}
	req, err := t.Resolve(request(c))
	if err != nil {
		return nil, err
	}
	if req.Origins == nil && !req.HasRequirements() { // a product's option can set more than a duration
		if p := pl.take(planKey(c)); p != nil {
			if p.Request.Limits = req.Limits; c.Limits.Headline {
				return p.SwitchFaults(req.Faults)
			}
			return p.Retime(byName(c.Durations))
		}
	}
	return t.Plan(req)
}

func (pl *planner) take(key string) *verify.Plan {
	pl.mu.Lock()
	defer pl.mu.Unlock()
	for i, idle := range pl.idle {
		if idle.key == key {
			pl.idle = slices.Delete(pl.idle, i, i+1)
			return idle.plan
		}
	}
	return nil
}

// put makes the plan of c available for reuse.
func (pl *planner) put(c *suite.Check, p *verify.Plan) {
	if p.Request.Origins != nil {
		return
	}
	pl.mu.Lock()
	defer pl.mu.Unlock()
	if pl.idle = append(pl.idle, idlePlan{planKey(c), p}); len(pl.idle) > pl.capacity {
		pl.idle = slices.Delete(pl.idle, 0, 1)
	}
}

// ModelFiles returns the paths of the user's models, their includes and config files.
func (b *Batch) ModelFiles() []string {
	files := map[string]bool{}
	for i := range b.checks {
		if config := configPath(&b.checks[i]); config != "" {
			files[config] = true
		}
		if t, err := b.planner.target(&b.checks[i]); err == nil {
			for _, path := range t.Paths() {
				files[path] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(files))
}

// Origins says, once each, how the checks' config files and product options were read.
func (b *Batch) Origins() (lines []string) {
	seen := map[string]bool{}
	for i := range b.checks {
		if t, err := b.planner.target(&b.checks[i]); err == nil {
			req, _ := t.Resolve(request(&b.checks[i])) // Validate reports errors
			for _, line := range req.Origins {
				if !seen[line] {
					seen[line], lines = true, append(lines, line)
				}
			}
		}
	}
	return lines
}
