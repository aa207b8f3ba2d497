package vm

// open begins a chain: its blocks are those that follow.
func (c *compiler) open(number chainNumber) {
	c.number = number
	c.chains[number].entry = c.emit(instr{op: opBlock, a: uint16(number)})
	c.chains[number].groups = []group{}
}

// openBlock begins a block of a rule or property.
func (c *compiler) openBlock(t *table) {
	c.from = len(c.code)
	c.barrier = c.from
	c.block = &block{entry: c.from, instance: -1, table: t.index}
}

// closeBlock ends the block and adds it to the chain.
func (c *compiler) closeBlock() {
	c.block.to = c.emit(instr{op: opBlock, a: uint16(c.number)})
	ch := &c.chains[c.number]
	ch.blocks = append(ch.blocks, *c.block)
}

// part notes the code since from as a part of the condition of a block.
func (c *compiler) part(from int, no *label) {
	if c.next > 1 {
		no = nil // it may read the register of an alias, so it cannot be traced alone
	}
	c.block.parts = append(c.block.parts, part{from: from, to: len(c.code), no: no})
}
