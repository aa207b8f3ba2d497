package distributed

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"sync"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/verdict"
	"lockcheck/cmd/internal/distributed/rundir"
	"lockcheck/model/murphi"
)

const specSuffix, resultSuffix = ".spec", ".result"

// ResultFile names the file that commits a check.
func ResultFile(check string) string { return check + resultSuffix }

// outcome is the result file of a check. Traces hold only numbers; the driver
// replays them.
type outcome struct {
	Verdict    *verdict.Record
	ModelError *murphi.Failure
}

// checkWhole has one worker check a plan.
func (d *Driver) checkWhole(ctx context.Context, p *plan.Plan) (verdict.Final, error) {
	spec, err := encodePlan(p, p.Request.Limits)
	if err != nil {
		return verdict.Final{}, err
	}
	limits := p.Request.Limits
	limits.Workers, limits.Memory = 0, 0 // a stored result does not depend on them
	identity, err := encodePlan(p, limits)
	if err != nil {
		return verdict.Final{}, err
	}
	name := fmt.Sprintf("checks/%.16x", sha256.Sum256(identity))
	data, err := d.awaitCheck(ctx, name, spec)
	if err != nil && errors.Is(err, ctx.Err()) {
		return verdict.Check(ctx, p, verdict.Question{}) // reports the interruption at once
	} else if err != nil {
		return verdict.Final{}, err
	}
	var o outcome
	if err := json.Unmarshal(data, &o); err != nil {
		return verdict.Final{}, err
	}
	if o.ModelError != nil {
		return verdict.Final{}, &checker.SpecError{Failure: *o.ModelError}
	}
	final, err := o.Verdict.Restore(p)
	if err != nil {
		return verdict.Final{}, &checker.InternalError{Model: p.Target.Name, Reason: "a worker's result does not replay: " + err.Error()}
	}
	if final.Report().Result.CutShort() { // a resumed run should try again
		err = d.run.Dir.Remove(ResultFile(name))
	}
	return final, err
}

// awaitCheck returns the result file of a check.
func (d *Driver) awaitCheck(ctx context.Context, name string, spec []byte) ([]byte, error) {
	d.opened.Do(func() { d.openErr = d.open(ctx, "a suite") })
	if d.openErr != nil {
		return nil, d.openErr
	}
	return d.await(ResultFile(name), func() error {
		if err := d.run.Dir.Put(name+specSuffix, spec); err != nil {
			return err
		}
		return d.engine.RunCheck(ctx, d.run, name)
	})
}

// runCheck writes the result file of a check, unless it exists.
func (w *Worker) runCheck(ctx context.Context, dir *rundir.Dir, name string) error {
	if _, err := dir.Get(ResultFile(name)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	p, err := loadPlan(dir, name+specSuffix)
	if err != nil {
		return err
	}
	data, err := encodeOutcome(w.checkWithinMemory(ctx, p))
	if err := errors.Join(err, ctx.Err()); err != nil {
		return err
	}
	return dir.Put(ResultFile(name), data)
}

// checkWithinMemory gives a check one job's share of the memory. A timed search
// cannot spill, so if that is too little it runs again, alone.
func (w *Worker) checkWithinMemory(ctx context.Context, p *plan.Plan) (verdict.Final, error) {
	if w.Memory == 0 {
		return verdict.Check(ctx, p, verdict.Question{})
	}
	check := func(lock sync.Locker, memory int64) (verdict.Final, error) {
		lock.Lock()
		defer lock.Unlock()
		p.Request.Memory = memory
		return verdict.Check(ctx, p, verdict.Question{})
	}
	most := min(cmp.Or(p.Request.Memory, w.Memory), w.Memory)
	final, err := check(w.memory.RLocker(), min(most, w.share()))
	outOfMemory := err == nil && final.Report().Result.OutOfMemory()
	if outOfMemory && most > w.share() {
		return check(&w.memory, most)
	}
	return final, err
}

func encodeOutcome(final verdict.Final, err error) ([]byte, error) {
	if e, ok := errors.AsType[*checker.SpecError](err); ok {
		return json.Marshal(outcome{ModelError: &e.Failure})
	} else if err != nil {
		return nil, err
	}
	return json.Marshal(outcome{Verdict: final.Record(nil)})
}
