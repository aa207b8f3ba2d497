package vm

// choice is the state of a choosing rule: the state at hand with what was
// chosen so far in it, and the arguments. Under ranks the live values of a
// type are 1, 2, ..., so a value between two of them is made by moving those
// above up by one. A machine has a choice for each parameter, to be used again.
type choice struct {
	state []uint64
	args  []int64 // values
	nums  []int64 // the same as numbered: positions of what is chosen
}

// copy makes c the same as from.
func (c *choice) copy(from *choice) {
	c.state = append(c.state[:0], from.state...)
	c.args = append(c.args[:0], from.args...)
	c.nums = append(c.nums[:0], from.nums...)
}

// choose tries every instance of a chooser on the state at hand.
func (m *Machine) choose(b *bytecode, ch *chooser) {
	if ch.idle {
		return
	}
	for len(m.choices) <= len(ch.table.params) {
		m.choices = append(m.choices, choice{})
	}
	c := &m.choices[ch.lead]
	c.state = append(c.state[:0], m.src[:b.layout.words]...)
	c.args = append(c.args[:0], ch.args...)
	c.nums = append(c.nums[:0], ch.args...)

	m.chosen = true
	m.chooseFrom(b, ch, ch.lead)
	m.chosen = false
	m.set(c.state)
}

// chooseFrom chooses the arguments from number i on; choice i has the others.
func (m *Machine) chooseFrom(b *bytecode, ch *chooser, i int) {
	if i == len(ch.table.params) {
		m.runChosen(b, ch, &m.choices[i])
		return
	}
	c, next := &m.choices[i], &m.choices[i+1]
	p := &ch.table.params[i]
	if !p.chosen {
		for k := range p.n {
			next.copy(c)
			next.args[i], next.nums[i] = p.value(k), p.value(k)
			m.chooseFrom(b, ch, i+1)
		}
		return
	}
	live := m.liveValues(b, ch, c, i)
	for pos := int64(0); pos <= 2*live+1; pos++ {
		next.copy(c)
		next.nums[i] = pos
		next.args[i] = (pos + 1) / 2
		if pos%2 == 1 && !m.makeRoom(b, ch, next, i) {
			m.needRoom = true
			return
		}
		m.chooseFrom(b, ch, i+1)
	}
}

// liveValues returns the greatest live value of the type of parameter i; it
// is their number.
func (m *Machine) liveValues(b *bytecode, ch *chooser, c *choice, i int) int64 {
	typ := ch.table.params[i].q.Type
	most := int64(0)
	copy(m.work[:], c.state)
	for _, n := range b.layout.ordinals[typ] {
		most = max(most, b.layout.fields[n].load(&m.work))
	}
	for j := range i {
		if ch.table.params[j].q.Type == typ {
			most = max(most, c.args[j])
		}
	}
	return most
}

// makeRoom moves all values of the type of parameter i up by one that are not
// below its argument. It reports whether they still fit.
func (m *Machine) makeRoom(b *bytecode, ch *chooser, c *choice, i int) bool {
	typ := ch.table.params[i].q.Type
	copy(m.work[:], c.state)
	for _, n := range b.layout.ordinals[typ] {
		f := &b.layout.fields[n]
		if v := f.load(&m.work); v >= c.args[i] {
			if f.code(v+1) > f.mask {
				return false
			}
			c.state[f.word] += 1 << f.shift
		}
	}
	for j := range i {
		if ch.table.params[j].q.Type == typ && c.args[j] >= c.args[i] {
			c.args[j]++
		}
	}
	return true
}

// runChosen runs the instance with the chosen arguments.
func (m *Machine) runChosen(b *bytecode, ch *chooser, c *choice) {
	m.set(c.state)
	r := m.window(0, b.frame)
	for j, reg := range ch.params {
		r[reg] = c.args[ch.lead+j]
	}
	r[ch.counter] = int64(ch.table.number(c.nums))
	m.run(b, ch.entry, 0)
}
