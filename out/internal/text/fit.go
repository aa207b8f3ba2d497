package text

// The priorities of blocks.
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

func (p *printer) block(priority int, write func(*printer)) block {
	b := block{newPrinter(p.opt), priority}
	write(b.printer)
	return b
}

// fit writes, in their order, the blocks of highest priority that keep the
// output within a total number of rows. It exceeds that only for those that are always shown.
func (p *printer) fit(rows int, blocks []block) {
	room, keep := rows-p.rows(), make([]bool, len(blocks))
	for priority := always; priority <= optional; priority++ {
		for i, b := range blocks {
			if b.priority == priority && (b.rows() <= room || priority == always) {
				keep[i], room = true, room-b.rows()
			}
		}
	}
	for i, b := range blocks {
		if keep[i] {
			p.lines, p.overflow = append(p.lines, b.lines...), p.overflow+b.overflow
		}
	}
}

// rowsOf counts the rows of the blocks that have at least some priority.
func rowsOf(blocks []block, priority int) (rows int) {
	for _, b := range blocks {
		if b.priority <= priority {
			rows += b.rows()
		}
	}
	return rows
}
