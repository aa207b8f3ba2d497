package text

// The priorities of blocks, from the highest to the lowest.
const (
	always = iota
	essential
	important
	optional
)

// block is a group of lines that is shown whole or not at all.
type block struct {
	*printer
	priority int
}

// block captures what write prints, so that [printer.fit] can decide later whether to show it.
func (p *printer) block(priority int, write func(*printer)) block {
	b := block{newPrinter(p.opt), priority}
	b.labelWidth = p.labelWidth
	write(b.printer)
	return b
}

// fit writes as many blocks as keep the whole output within maxRows. It chooses them by priority,
// but writes them in their given order. Blocks of priority always are written even if they do not fit.
func (p *printer) fit(maxRows int, blocks []block) {
	room := maxRows - p.rows()
	chosen := make([]bool, len(blocks))
	for priority := always; priority <= optional; priority++ {
		for i, b := range blocks {
			if b.priority != priority {
				continue
			}
			if priority == always || b.rows() <= room {
				chosen[i] = true
				room -= b.rows()
			}
		}
	}

	for i, b := range blocks {
		if chosen[i] {
			p.lines = append(p.lines, b.lines...)
			p.overflow += b.overflow
		}
	}
}

// rowsOf counts the rows of the blocks that have the given priority or a higher one, which is a lower number.
func rowsOf(blocks []block, priority int) (rows int) {
	for _, b := range blocks {
		if b.priority <= priority {
			rows += b.rows()
		}
	}
	return rows
}
