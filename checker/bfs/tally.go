package bfs

import "lockcheck/checker/bfs/property"

// Tally is the sum of the workers' counters and findings.
type Tally struct {
	Found               property.Findings
	States, Transitions int64
	Enabled, Taken      []uint64 // by rule
	TopBit              bool     // the bound on tokens disabled a rule
}

func newTally(p *Pool) Tally {
	rules := len(p.Rules)
	return Tally{Found: property.NewFindings(p.Table), Enabled: make([]uint64, rules), Taken: make([]uint64, rules)}
}

func (t *Tally) add(u *Tally) {
	t.Found.Merge(&u.Found)
	t.TopBit = t.TopBit || u.TopBit
	for i, n := range u.Enabled {
		t.Enabled[i] += n
		t.Taken[i] += u.Taken[i]
		t.Transitions += int64(n)
	}
}

// gather replaces the tally. Cover statements that held since the last call did
// so in steps that lead to the given depth.
func (s *search) gather(depth int) error {
	t := newTally(s.Pool)
	t.States = s.Store.Len()
	t.add(&s.resumed)
	for _, l := range s.locals {
		if l.succ.NeedRoom || l.Scratch.NeedRoom {
			return ErrNeedRoom
		}
		for i, held := range l.succ.CoverStmts {
			if held {
				l.found.Reach(s.Table.FirstCoverStmt+i, depth)
			}
		}
		t.add(&Tally{Found: l.found, Enabled: l.succ.Enabled, Taken: l.succ.Taken, TopBit: l.succ.TopBit})
	}
	s.Tally = t
	return nil
}
