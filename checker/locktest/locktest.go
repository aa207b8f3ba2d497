// Package locktest checks lock protocols in Go tests.
//
//	func TestMyLock(t *testing.T) {
//		locktest.Safe(t, "mylock.murphi", verify.Faults("pause,crash"))
//	}
//
// A name is a model file, relative to the test's directory, or a protocol or
// product of the library. The verdict is that of "lockcheck check".
// [SafeModel] and [UnsafeModel] take a protocol that is written in Go.
package locktest

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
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
// lists the fields that each step changes.
func SafeModel[S any](t testing.TB, m *gomodel.Model[S], options ...verify.Option) *report.Report {
	t.Helper()
	return expectModel(t, checker.Safe, m, options)
}

// UnsafeModel is [Unsafe] for a protocol that is written in Go.
func UnsafeModel[S any](t testing.TB, m *gomodel.Model[S], options ...verify.Option) *report.Report {
	t.Helper()
	return expectModel(t, checker.Unsafe, m, options)
}

func expectModel[S any](t testing.TB, want checker.Verdict, m *gomodel.Model[S], options []verify.Option) *report.Report {
	t.Helper()
	r, err := verify.CheckModel(t.Context(), m, options...)
	if err != nil {
		t.Fatalf("cannot check the model: %v", err)
	}
	return requireVerdict(t, want, r.Model.Name, r, out.TextOptions{Full: true})
}

func expect(t testing.TB, want checker.Verdict, name string, options []verify.Option) *report.Report {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatalf("cannot check %s: %v", name, err)
		}
	}
	target, err := verify.Open(name)
	must(err)
	plan, err := target.Plan(verify.NewRequest(options...))
	must(err)
	if plan.Warnings != nil {
		t.Log(plan.Warnings)
	}
	for _, warning := range plan.FlagWarnings() {
		t.Log("warning:", warning)
	}
	r, err := plan.Check(t.Context())
	must(err)
	if r.Result.Verdict != want {
		if err := plan.AddRepairs(t.Context(), r); err != nil {
			t.Log("cannot check repairs:", err)
		}
	}
	return requireVerdict(t, want, name, r, out.TextOptions{})
}

func requireVerdict(t testing.TB, want checker.Verdict, name string, r *report.Report, opt out.TextOptions) *report.Report {
	t.Helper()
	// A test may check one client on purpose, so what the result leaves untested is only logged.
	j := report.Judge(&report.Compared{Report: r, Wanted: report.Wanted{Verdict: want.String()}}, nil)
	if got := r.Result.Verdict; j.Differences != nil || got == checker.Incomplete {
		var text strings.Builder
		if err := out.Text(&text, r, opt); err != nil {
			t.Log("cannot print the result:", err)
		}
		t.Fatalf("%s is %s, want %s\n\n%s", name, strings.ToUpper(got.String()), strings.ToUpper(want.String()), &text)
	}
	for _, c := range r.CaveatList {
		t.Log("caveat:", c)
	}
	return r
}
