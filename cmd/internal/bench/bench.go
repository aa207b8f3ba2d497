// Package bench implements `lockcheck bench`: it times checks whose state counts
// are known, and fails if a count is wrong.
package bench

import (
	"context"
	"fmt"
	"io"
	"strings"
)

// Options select what to measure.
type Options struct {
	Rows    []string // by name; empty means the default set
	All     bool     // add the large rows to the default set
	Runs    int64
	Workers int64 // compared with one worker; 0 means one per core
	Memory  int64
	JSON    bool
	// Child is a command that calls [Serve]. Without one, checks run in this
	// process and their peak memory is unknown.
	Child []string
}

// Names returns the names of all rows.
func Names() ([]string, error) {
	rows, err := allRows()
	return rowNames(rows), err
}

// Run measures the selected rows and writes the results.
func Run(ctx context.Context, w io.Writer, o Options) error {
	if o.All && len(o.Rows) > 0 {
		return fmt.Errorf("bench --all runs all large rows; leave out %s or --all", strings.Join(o.Rows, " "))
	}
	rows, err := allRows()
	if err != nil {
		return err
	}
	if rows, err = chooseRows(rows, o.Rows, o.All); err != nil {
		return err
	}
	s, text := newSummary(&o), w
	if o.JSON {
		text = io.Discard
	}
	if err := s.head(text); err != nil {
		return err
	}
	for _, row := range rows {
		b, err := s.measureRow(ctx, o.Child, &row)
		if err != nil {
			return err
		}
		s.Rows = append(s.Rows, *b)
		if err := b.text(text); err != nil {
			return err
		}
	}
	if o.JSON {
		return s.json(w)
	}
	return s.foot(w)
}

// measureRow alternates between worker counts, so that changes in the machine's
// load affect both alike.
func (r *summary) measureRow(ctx context.Context, child []string, row *workload) (*result, error) {
	counts := []int64{1}
	if r.Workers > 1 {
		counts = append(counts, r.Workers)
	}
	measured := make([][]measurement, len(counts))
	for range r.Runs {
		for i, workers := range counts {
			m, err := measure(ctx, child, row.name, task{row.check, workers, r.Memory})
			if err == nil {
				err = row.compare(m)
			}
			if err != nil {
				return nil, err
			}
			measured[i] = append(measured[i], *m)
		}
	}
	b := &result{
		Name: row.name, Command: row.check.command(), Verdict: row.known.Verdict,
		States: row.known.States, Transitions: row.known.Transitions, Depth: row.known.Depth,
	}
	for i, workers := range counts {
		b.Measured = append(b.Measured, medians(workers, measured[i]))
	}
	b.scale()
	return b, nil
}
