// Package locktest checks lock protocols in Go tests.
//
//	func TestMyLock(t *testing.T) {
//		locktest.Safe(t, "mylock.murphi", verify.Faults("pause,crash"))
//	}
//
// A name is a model file, relative to the test's directory, or a protocol or
// product of the library. The verdict is that of "lockcheck check".
// [SafeModel] and [UnsafeModel] take a protocol that is written in Go, and
// [Baseline] holds a table of several locks to a file.
//
// A search ends shortly before the timeout of "go test". A test that fails with a
// counterexample saves its picture in [testing.T.ArtifactDir].
package locktest

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
	"lockcheck/out"
)

// Safe stops the test unless the verdict is SAFE, and prints the counterexample
// if there is one. A search that reaches a limit fails too. It returns the
// report for further assertions.
func Safe(t testing.TB, name string, options ...verify.Option) *report.Report {
	t.Helper()
	return expect(t, checker.Safe, name, options)
}

// Unsafe stops the test unless the verdict is UNSAFE. Use it to show that a
// model can express a known bug, and [verify.Properties] to say which one.
func Unsafe(t testing.TB, name string, options ...verify.Option) *report.Report {
	t.Helper()
	return expect(t, checker.Unsafe, name, options)
}

// SafeModel is [Safe] for a protocol that is written in Go. Its counterexample
// lists the fields that each step changes. If that run has a fault although the
// model breaks without any, a run without faults follows it.
func SafeModel[S any](t testing.TB, m *gomodel.Model[S], options ...verify.Option) *report.Report {
	t.Helper()
	return expectModel(t, checker.Safe, m, options)
}

// UnsafeModel is [Unsafe] for a protocol that is written in Go. It logs the run that it
// found, which "go test -v" shows.
func UnsafeModel[S any](t testing.TB, m *gomodel.Model[S], options ...verify.Option) *report.Report {
	t.Helper()
	return expectModel(t, checker.Unsafe, m, options)
}

func expectModel[S any](t testing.TB, want checker.Verdict, m *gomodel.Model[S], options []verify.Option) *report.Report {
	t.Helper()
	ctx, cancel := beforeDeadline(t)
	defer cancel()
	r, err := verify.CheckModel(ctx, m, options...)
	if err != nil {
		t.Fatalf("cannot check the model: %v", err)
	}

	if !meets(want, r) {
		text := resultText(r, out.TextOptions{Full: true}) + faultlessRun(ctx, m, options, r)
		fail(t, want, r.Model.Name, r, text)
	}
	// A SAFE has bounds, and an UNSAFE may have found another bug than the test is about.
	t.Logf("\n%s", resultText(r, out.TextOptions{Brief: true}))
	return r
}

// faultlessRun returns the counterexample behind r.Faultless as text, or "" if there is none.
// The shortest run may use a fault to skip the very steps that contain the bug.
func faultlessRun[S any](ctx context.Context, m *gomodel.Model[S], options []verify.Option, r *report.Report) string {
	if !r.Faultless.Violated {
		return ""
	}

	withoutFaults := func(req *request.Request) {
		req.Faults = "none"
		if r.Faultless.Property != "no-deadlock" { // which is no property of the model
			req.Properties = []string{r.Faultless.Property}
		}
	}
	faultless, err := verify.CheckModel(ctx, m, append(slices.Clip(options), withoutFaults)...)
	if err != nil {
		return fmt.Sprintf("\nCannot check the model without faults: %v\n", err)
	}
	return "\nWith verify.Faults(\"none\"):\n\n" + resultText(faultless, out.TextOptions{Full: true})
}

func expect(t testing.TB, want checker.Verdict, name string, options []verify.Option) *report.Report {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatalf("cannot check %s: %v", name, err)
		}
	}
	target, err := plan.Open(name)
	must(err)
	target.AllowBrokenTokens()
	plan, err := verdict.Plan(target, verify.NewRequest(options...))
	must(err)
	if plan.Warnings != nil {
		t.Log(plan.Warnings)
	}
	for _, warning := range plan.FlagWarnings() {
		t.Log("warning:", warning)
	}
	ctx, cancel := beforeDeadline(t)
	defer cancel()
	final, err := verdict.Check(ctx, plan, verdict.Question{})
	must(err)
	r := final.Report()
	if r.Result.Verdict != want {
		if err := advice.AddRepairs(ctx, plan, r); err != nil {
			t.Log("cannot check repairs:", err)
		}
	}
	if !meets(want, r) {
		fail(t, want, name, r, resultText(r, out.TextOptions{}))
	}
	for _, c := range r.CaveatList {
		t.Log("caveat:", c)
	}
	return r
}

// meets reports whether a result passes a test that wants a verdict.
func meets(want checker.Verdict, r *report.Report) bool {
	// A gap fails the test, but a constant invariant does not: its warning is logged.
	j := report.Judge(&report.Compared{Report: r, Wanted: report.Wanted{Verdict: want.String()}})
	return j.Differences == nil && r.Result.Verdict != checker.Incomplete
}

// fail stops the test with the text of a result, and saves its picture.
func fail(t testing.TB, want checker.Verdict, name string, r *report.Report, text string) {
	t.Helper()
	if r.Violation() != nil {
		text += "\n" + savePicture(t, "trace.svg", func(w io.Writer) error { return out.SVG(w, r, nil) })
	}
	if limit := r.Result.Limit; limit != nil && limit.Kind == checker.LimitTime {
		text += "\nA search ends at verify.Timeout, or shortly before the -timeout of go test."
	}
	t.Fatalf("%s is %s, want %s\n\n%s", name, strings.ToUpper(r.Result.Verdict.String()), strings.ToUpper(want.String()), text)
}

func resultText(r *report.Report, opt out.TextOptions) string {
	var text strings.Builder
	if err := out.Text(&text, r, opt); err != nil {
		return "cannot print the result: " + err.Error()
	}
	return text.String()
}
