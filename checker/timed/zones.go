package timed

import "lockcheck/checker/zone"

// A zone of a node has the clocks that run there and count, in the order of
// node.running, numbered from 1.

// passage computes the successors of a zone, reusing its buffers. The calls are
// from (select the source), fire (apply the guard), enter (reset clocks) and
// stay (let time pass).
type passage struct {
	g *Graph
	*bounds
	// keepLeast preserves how small a clock with a lower bound can be. That does
	// not matter for reachability, but it does for timelocks.
	keepLeast bool

	slots, target []int // by place in running: number in the zone, 0 if it has none
	pick          []int
	low, up       []int64 // by number in the zone: the bounds L and U
	sig           signature
	fired, z, w   zone.DBM
}

// number fills slots for the clocks of a node and returns how many there are.
func (p *passage) number(slots *[]int, list []running) int {
	*slots = (*slots)[:0]
	n := 0
	for _, r := range list {
		slot := 0
		if p.counts[r.clock] {
			n++
			slot = n
		}
		*slots = append(*slots, slot)
	}
	return n
}

// from numbers the clocks of the source node for fire and enter.
func (p *passage) from(x *node) { p.number(&p.slots, x.running) }

// fire sets p.fired to the part of from that satisfies the lower bound of e, and
// reports whether it is non-empty.
func (p *passage) fire(from *zone.DBM, e *edge) bool {
	if e.clock < 0 || p.lower[e.clock] <= 0 {
		p.fired.Copy(from)
		return true
	}
	if e.at < 0 {
		return false // its clock does not run
	}
	slot, least := p.slots[e.at], zone.LE(-p.lower[e.clock])
	if !from.Allows(0, slot, least) {
		return false
	}
	p.fired.Copy(from)
	return p.fired.Constrain(0, slot, least)
}

// enter leaves in p.z the clocks of to as it is entered from p.fired over e.
func (p *passage) enter(e *edge, to *node) {
	n := p.number(&p.target, to.running)
	p.pick = append(p.pick[:0], 0)
	for i, slot := range p.target {
		if slot == 0 {
			continue
		}
		if k := e.keep[i]; k >= 0 {
			p.pick = append(p.pick, p.slots[k])
		}
	}
	p.z.Select(&p.fired, p.pick)
	if len(p.pick) == n+1 {
		return
	}
	for i, slot := range p.target {
		if slot > 0 && e.keep[i] < 0 {
			p.z.Insert(slot)
		}
	}
}

// begin leaves in p.z the clocks of a start state.
func (p *passage) begin(to *node) { p.z.SetZero(p.number(&p.target, to.running)) }

// stay lets time pass from p.z, up to the upper bounds of the enabled rules, and
// calls take with the result. Points at which a rule is urgent or overdue cannot
// wait, so if there are any, take receives p.z itself.
func (p *passage) stay(to *node, take func(z *zone.DBM, waits bool)) {
	p.loadBounds(to)
	late := false
	p.w.Copy(&p.z)
	for i, r := range to.running {
		up := p.upper[r.clock]
		if !r.enabled || up == zone.NoBound {
			continue
		}
		slot := p.target[i]
		if slot == 0 { // due as soon as it is enabled
			take(&p.z, false)
			return
		}
		if b := zone.LE(up); p.z.At(slot, 0) > b {
			late = true
			if !p.w.Constrain(slot, 0, b) {
				break
			}
		}
	}
	if !p.w.Empty() {
		p.w.Up()
		for i, r := range to.running {
			if up := p.upper[r.clock]; r.enabled && up != zone.NoBound {
				p.w.Constrain(p.target[i], 0, zone.LE(up))
			}
		}
		take(&p.w, true)
	}
	if late {
		take(&p.z, false)
	}
}

// loadBounds fills p.low and p.up for the clocks of to.
func (p *passage) loadBounds(to *node) {
	p.low, p.up = append(p.low[:0], 0), append(p.up[:0], 0)
	for i, r := range to.running {
		if p.target[i] == 0 {
			continue
		}
		low, up := p.lower[r.clock], p.upper[r.clock]
		if low == 0 {
			low = zone.NoBound
		}
		if p.keepLeast {
			up = max(up, low)
		}
		p.low, p.up = append(p.low, low), append(p.up, up)
	}
}
