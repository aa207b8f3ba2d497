package vm

import (
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// choosing compiles the blocks of a rule that chooses and returns its choosers,
// whose code comes later. number is that of the first.
func (c *compiler) choosing(t *table, number int) (list []chooser) {
	lead, n := 0, uint32(1)
	for !t.params[lead].chosen {
		n *= uint32(t.params[lead].n)
		lead++
	}
	if size := int64(n) * (c.ruleCost(t.rule).nodes + 1); int(n) > c.limits.instances || size > c.limits.code {
		lead, n = 0, 1
	}
	for i := range n {
		ch := chooser{table: t, lead: lead, first: t.first + i*(t.count/n), args: make([]int64, len(t.params))}
		t.args(ch.first-t.first, ch.args)
		c.scratch(func() {
			c.bindLead(&ch)
			c.openBlock(t)
			next := c.newLabel()
			c.hoist(&ch, next)
			c.emit(instr{op: opChoose, x: int64(number + len(list))})
			c.here(next)
			c.closeBlock()
		})
		list = append(list, ch)
	}
	return list
}

func (c *compiler) bindLead(ch *chooser) {
	for j, p := range ch.table.params[:ch.lead] {
		c.bind(p.q, binding{constant: true, k: ch.args[j]})
	}
}

// hoist compiles the conditions with which the guard begins that do not depend
// on what is chosen and cannot fail: where they are false nothing is tried.
func (c *compiler) hoist(ch *chooser, next *label) {
	r := ch.table.rule
	c.counting = c.ruleCost(r).steps > murphi.MaxInstructions
	aliased := slices.ContainsFunc(r.Scope, func(d syntax.Decl) bool { _, ok := d.(*syntax.AliasDecl); return ok || c.mutable[d] })
	if r.Guard == nil || c.counting || aliased {
		return
	}
	for _, e := range conjuncts(r.Guard, nil) {
		if slices.Contains(r.TopConjuncts, e) {
			continue // true under ranks
		}
		from, traps, was := len(c.code), len(c.traps), *next
		if ch.mentions(e) {
			return
		}
		c.conjunct(e, next)
		if len(c.traps) > traps {
			c.code, c.traps, *next = c.code[:from], c.traps[:traps], was
			return
		}
		c.part(from, next)
	}
}

// mentions reports whether an expression depends on a parameter that is no
// constant.
func (ch *chooser) mentions(e syntax.Expr) bool {
	found := false
	syntax.InspectExpr(e, func(e syntax.Expr) bool {
		if id, ok := e.(*syntax.Ident); ok {
			for _, p := range ch.table.params[ch.lead:] {
				found = found || id.Decl == p.q
			}
		}
		return !found
	})
	return found
}

// chooser compiles a choosing rule with its parameters in registers.
func (c *compiler) chooser(ch chooser) {
	t := ch.table
	c.counting = c.ruleCost(t.rule).steps > murphi.MaxInstructions
	c.scratch(func() {
		c.bindLead(&ch)
		c.from = len(c.code)
		ch.entry, ch.counter = len(c.code), c.reg(1)
		for _, p := range t.params[ch.lead:] {
			pl := c.temporary(p.q.Type) // minting sees the copy that the rule makes
			pl.local = false
			ch.params = append(ch.params, uint16(pl.n))
			c.bind(p.q, binding{place: pl})
		}
		c.rule(t, t.first, ch.counter)
		ch.idle = c.doesNothing(ch.entry, c.emit(instr{op: opEnd}))
		c.choosers = append(c.choosers, ch)
	})
}

// doesNothing reports whether every way through instructions [from, to) only reads
// and jumps forward, and cannot fail.
func (b *bytecode) doesNothing(from, to int) bool {
	reached := map[int]bool{from: true}
	for pc := from; pc < to; pc++ {
		if !reached[pc] {
			continue
		}
		in := &b.code[pc]
		jumps := in.op >= opJump && in.op <= opJumpIsnt
		if !b.plain(pc, pc+1, readOnly) || b.canFail(pc, pc+1) || jumps && (int(in.t) <= pc || int(in.t) > to) {
			return false
		}
		if jumps {
			reached[int(in.t)] = true
		}
		if in.op != opJump {
			reached[pc+1] = true
		}
	}
	return true
}

// choices counts what a rule may add to the ordinals of each type: mints, as they
// stand in the text, and choices.
func choices(r *syntax.Rule) map[*syntax.Type]int64 {
	n := map[*syntax.Type]int64{}
	for _, q := range r.Params {
		if q.Type.Ordinal {
			n[q.Type]++
		}
	}
	seen := map[*syntax.Func]bool{}
	var visit func(syntax.Node)
	visit = func(node syntax.Node) {
		if e, ok := node.(*syntax.Binary); ok && e.Op == syntax.Add && e.Of().Ordinal {
			n[e.Of()]++
		}
		if f, _ := syntax.Callee(node); f != nil && !seen[f] {
			seen[f] = true
			syntax.Inspect(f.Body, visit)
		}
	}
	syntax.Inspect(r.Body, visit)
	return n
}
