package bench

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/visited/disk"
)

// task is one search to be measured.
type task struct {
	Check   check
	Workers int64
	Memory  int64 // as --memory; 0: the default
}

// measurement is the result and cost of one check, excluding compilation. CPU
// and Peak are nil if the system does not report them.
type measurement struct {
	Verdict             string
	Violated            []string
	States, Transitions int64
	Depth               int
	Stored              int64 // bytes that the states take

	Wall float64 // seconds
	CPU  *float64
	Peak *int64 // bytes of resident memory of the process
}

// measure runs a task in a child process, to isolate its peak memory. On Linux
// a child inherits its parent's peak, so the parent must stay small.
func measure(ctx context.Context, child []string, name string, t task) (*measurement, error) {
	if child == nil {
		m, err := t.run(ctx)
		if m != nil {
			m.Peak = nil
		}
		return m, err
	}
	request, err := json.Marshal(t)
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, child[0], child[1:]...)
	cmd.Stdin = bytes.NewReader(request)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = 10 * time.Second
	output, err := cmd.Output()
	var r response
	if err == nil {
		err = json.Unmarshal(output, &r)
	}
	switch {
	case err != nil:
		return nil, fmt.Errorf("%s: benchmark process: %w", name, err)
	case r.Internal != nil:
		return nil, r.Internal
	case r.Measurement == nil:
		return nil, errors.New(r.Error)
	}
	return r.Measurement, nil
}

// response is what a child process reports.
type response struct {
	Measurement *measurement
	Error       string
	Internal    *checker.InternalError
}

// Serve is the child process: it reads one task and writes the response.
func Serve(ctx context.Context, in io.Reader, w io.Writer) error {
	var t task
	err := json.NewDecoder(in).Decode(&t)
	if err != nil {
		return fmt.Errorf("bench --child is for lockcheck bench itself: %w", err)
	}
	var r response
	if r.Measurement, err = t.run(ctx); err != nil {
		r.Error = err.Error()
		r.Internal, _ = errors.AsType[*checker.InternalError](err)
	}
	return json.NewEncoder(w).Encode(r)
}

// run measures the task in this process.
func (t task) run(ctx context.Context) (*measurement, error) {
	c, m := &t.Check, &measurement{}
	target, err := plan.Library(c.Protocol)
	if err != nil {
		return nil, err
	}
	c.Memory, c.Workers = t.Memory, t.Workers
	c.Progress = func(s request.Progress) {
		isMainSearch := s.Phase == checker.PhaseSearch && s.Task == ""
		if isMainSearch {
			m.Stored = s.Stored
		}
	}
	p, err := verdict.Plan(target, c.Request)
	if err != nil {
		return nil, err
	}
	if err := p.Compile(); err != nil {
		return nil, err
	}
	if t.Memory > 0 {
		defer disk.LimitHeap(t.Memory)()
	}
	before, _, _ := Usage()
	start := time.Now()
	final, err := verdict.Check(ctx, p, verdict.Question{})
	if err != nil {
		return nil, err
	}
	m.Wall = time.Since(start).Seconds()
	if cpu, peak, ok := Usage(); ok {
		m.CPU, m.Peak = new(cpu-before), &peak
	}
	res := final.Report().Result
	if res.Limit != nil {
		return nil, fmt.Errorf("%s: stopped by the %s limit", c.command(), res.Limit.Kind)
	}
	m.Verdict, m.States, m.Transitions, m.Depth = res.Verdict.String(), res.States, res.Transitions, res.Depth
	for _, p := range res.Properties {
		if p.Decision == checker.Violated {
			m.Violated = append(m.Violated, p.Name)
		}
	}
	return m, nil
}

// compare returns an error if the result differs from the expected one.
func (r *workload) compare(m *measurement) error {
	var wrong []string
	differ := func(what string, got, known any) {
		if got != known {
			wrong = append(wrong, fmt.Sprintf("%s %v, want %v", what, got, known))
		}
	}
	differ("states", report.Number(m.States), report.Number(r.known.States))
	differ("transitions", report.Number(m.Transitions), report.Number(r.known.Transitions))
	differ("depth", m.Depth, r.known.Depth)
	differ("verdict", m.Verdict, r.known.Verdict)
	if !slices.Equal(m.Violated, r.known.Violated) {
		differ("violated", names(m.Violated), names(r.known.Violated))
	}
	if wrong == nil {
		return nil
	}
	return &checker.InternalError{Model: r.name, Reason: "unexpected result: " + strings.Join(wrong, "; ")}
}

func names(list []string) string {
	if len(list) == 0 {
		return "none"
	}
	return strings.Join(list, " ")
}
