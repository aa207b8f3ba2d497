package timed

// paged is an array of rows that grows without copying, so it leaves no garbage and
// pointers into it stay valid.
type paged[T any] struct {
	pages [][]T
	width int // of a row
	len   int32
}

const pageRows = 512

// grow appends a row of zeros.
func (p *paged[T]) grow() {
	if p.len%pageRows == 0 {
		p.pages = append(p.pages, make([]T, pageRows*p.width))
	}
	p.len++
}

// extend appends rows of zeros until there are n.
func (p *paged[T]) extend(n int32) {
	for p.len < n {
		p.grow()
	}
}

func (p *paged[T]) row(i int32) []T {
	at := int(uint32(i)%pageRows) * p.width
	return p.pages[uint32(i)/pageRows][at : at+p.width]
}

// at returns the only element of a row.
func (p *paged[T]) at(i int32) *T { return &p.pages[uint32(i)/pageRows][uint32(i)%pageRows] }
