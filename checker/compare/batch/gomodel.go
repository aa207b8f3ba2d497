package batch

import (
	"context"
	"fmt"
	"time"
)

// runGoModel is [Batch.run] for a Go model. Its result is never cached, because nothing
// tells whether the model's functions have changed.
func (b *Batch) runGoModel(ctx context.Context, j *job, shares int) error {
	check := &b.checks[j.checks[0]]
	req := check.Request
	req.Workers = b.workersFor(check, shares)
	req.Memory = b.opt.Memory / int64(shares)
	req.SliceAfter = 0 // a slice needs to read the model's rules
	req.Progress = b.opt.Progress.searching(check.Name)

	started := time.Now()
	r, err := check.GoModel(ctx, req)
	if err != nil {
		return fmt.Errorf("%s: %w", check.Protocol.Text, err)
	}
	j.report = r
	j.seconds = time.Since(started).Seconds()
	return nil
}
