package driver

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"time"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/cmd/lockcheck-beam/internal/rundir"
	"lockcheck/model/murphi"
)

const specSuffix, resultSuffix = ".spec", ".result"

// outcome is the result file of a check. Traces hold only numbers; the driver
// replays them.
type outcome struct {
	Result     *checker.Result
	ModelError *murphi.Failure
}

// Check has one worker check a plan. Concurrent calls share a job.
func (d *Driver) Check(ctx context.Context, p *verify.Plan) (*report.Report, error) {
	spec, err := encodePlan(p, p.Request.Limits)
	if err != nil {
		return nil, err
	}
	name := fmt.Sprintf("checks/%.16x", sha256.Sum256(spec))
	data, err := d.awaitCheck(ctx, name, spec)
	if err != nil && errors.Is(err, ctx.Err()) {
		return p.Check(ctx) // reports the interruption at once
	} else if err != nil {
		return nil, err
	}
	var o outcome
	if err := json.Unmarshal(data, &o); err != nil {
		return nil, err
	}
	if o.ModelError != nil {
		return nil, &checker.SpecError{Failure: *o.ModelError}
	}
	traced, err := p.TracePlan(o.Result) // a refuted proof has its own number of clients
	if err != nil {
		return nil, err
	}
	if err := o.Result.Again(traced.NewJudge(), traced.Settings.Delay); err != nil {
		return nil, &checker.InternalError{Model: p.Target.Name, Reason: "a worker's result does not replay: " + err.Error()}
	}
	if !report.Reproducible(o.Result) { // a resumed run should try again
		err = d.dir.Remove(name + resultSuffix)
	}
	return p.ReportOf(o.Result), err
}

// awaitCheck queues a check and waits for its result. The first failure ends all
// checks.
func (d *Driver) awaitCheck(ctx context.Context, name string, spec []byte) (data []byte, err error) {
	d.opened.Do(func() { d.openErr = d.open(ctx, "a suite") })
	if d.openErr != nil {
		return nil, d.openErr
	}
	if err := d.dir.Put(name+specSuffix, spec); err != nil {
		return nil, err
	}
	d.pending.Store(name, nil)
	d.turn.Lock()
	defer d.turn.Unlock()
	defer d.pending.Delete(name)
	if data, err := d.dir.Get(name + resultSuffix); err == nil {
		return data, nil // finished checks count even after an interrupt
	}
	if d.failure == nil {
		data, d.failure = d.await(ctx, name+resultSuffix, d.addChecks)
	}
	return data, d.failure
}

// addChecks builds a job from the queued checks, once no more are arriving.
func (d *Driver) addChecks(s beam.Scope) string {
	var names []string
	for before := -1; len(names) > before; {
		time.Sleep(200 * time.Millisecond)
		before, names = len(names), nil
		for name := range d.pending.Range {
			names = append(names, name.(string))
		}
	}
	chain(s, len(names), &checkFn{d.claim, names})
	return fmt.Sprintf("%d-checks", len(names))
}

// checkFn runs whole checks. Its keys are indexes into Names.
type checkFn struct {
	Claim rundir.Claim
	Names []string
}

func (f *checkFn) ProcessElement(ctx context.Context, i int, _ func(*bool) bool, _ func(int, bool)) error {
	return work(ctx, f.Claim, func(ctx context.Context, dir *rundir.Dir) error {
		if _, err := dir.Get(f.Names[i] + resultSuffix); !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		p, err := loadPlan(dir, f.Names[i]+specSuffix)
		if err != nil {
			return err
		}
		data, err := runCheck(ctx, p)
		if err := errors.Join(err, ctx.Err()); err != nil {
			return err
		}
		return dir.Put(f.Names[i]+resultSuffix, data)
	})
}

// runCheck returns the encoded outcome of a plan.
func runCheck(ctx context.Context, p *verify.Plan) ([]byte, error) {
	r, err := p.Check(ctx)
	if e, ok := errors.AsType[*checker.SpecError](err); ok {
		return json.Marshal(outcome{ModelError: &e.Failure})
	} else if err != nil {
		return nil, err
	}
	for _, property := range r.Result.Properties {
		if t := property.Trace; t != nil {
			*t = checker.Trace{StartInstance: t.StartInstance, Instances: t.Instances, Times: t.Times}
		}
	}
	return json.Marshal(outcome{Result: r.Result})
}
