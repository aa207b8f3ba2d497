package batch

import (
	"maps"
	"sync"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/request"
)

// waves splits the jobs into the ordinary ones, which run first, and those that are known to be
// large. The workers are divided among the jobs of a wave, so a few large jobs each get several.
func (b *Batch) waves() [2][]*job {
	var ordinary, large []*job
	for _, j := range b.jobs {
		knownLarge := b.firstCheck(j).Request.SliceAfter > 0 // a table sets it for the search that decides a cell's harm
		if knownLarge {
			large = append(large, j)
		} else {
			ordinary = append(ordinary, j)
		}
	}
	return [2][]*job{ordinary, large}
}

// workersFor returns the workers of a check that is one of several at once. A cell that combines faults
// is far larger than the rest of its row, and outlasts them. So it gets every core, unless the user has
// limited the workers or the memory, of which each worker needs some.
func (b *Batch) workersFor(check *suite.Check, atOnce int) int64 {
	isLimited := b.given.Workers != 0 || b.given.Memory != 0
	if check.Subsets > 0 && !isLimited {
		return int64(b.opt.Workers)
	}
	return int64(max(b.opt.Workers/atOnce, 1))
}

// firstCheck returns the check that stands for a job. The others make the same request.
func (b *Batch) firstCheck(j *job) *suite.Check { return &b.checks[j.checks[0]] }

// A queue hands out jobs. The cells in a row of a table go to one goroutine while the
// others have rows of their own, because each cell reuses the compiled model of the last.
// Rows start in order, and so do the jobs of a row.
type queue struct {
	mu      sync.Mutex
	rows    [][]*job // the jobs that have not started
	started int      // the number of rows that a goroutine has taken
}

// newQueue groups consecutive jobs into rows. A job that is not a table's cell is a row by itself.
func (b *Batch) newQueue(jobs []*job) *queue {
	q := &queue{}
	for i, j := range jobs {
		startsRow := i == 0 || !sameRow(b.firstCheck(jobs[i-1]), b.firstCheck(j))
		if startsRow {
			q.rows = append(q.rows, nil)
		}
		last := len(q.rows) - 1
		q.rows[last] = append(q.rows[last], j)
	}
	return q
}

// sameRow reports whether two checks are cells of a table that can share a compiled model.
func sameRow(a, b *suite.Check) bool {
	bothCells := request.IsCell(&a.Request) && request.IsCell(&b.Request)
	return bothCells && a.Protocol.Text == b.Protocol.Text && maps.Equal(a.Request.Params, b.Request.Params)
}

// jobs yields the jobs for one goroutine.
func (q *queue) jobs(yield func(*job) bool) {
	for row := q.nextRow(); row != nil; row = q.nextRow() {
		for j := q.take(row); j != nil; j = q.take(row) {
			if !yield(j) {
				return
			}
		}
	}
}

// nextRow starts a row. When all have started, it returns one that has jobs left, or nil.
func (q *queue) nextRow() *[]*job {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.started < len(q.rows) {
		q.started++
		return &q.rows[q.started-1]
	}
	for i := range q.rows {
		if len(q.rows[i]) > 0 {
			return &q.rows[i]
		}
	}
	return nil
}

// take removes and returns the next job of a row, or nil if it has none left.
func (q *queue) take(row *[]*job) *job {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(*row) == 0 {
		return nil
	}
	j := (*row)[0]
	*row = (*row)[1:]
	return j
}
