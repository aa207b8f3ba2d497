// Package locktest checks lock protocols in Go tests.
//
//	func TestMyLock(t *testing.T) {
//		locktest.Safe(t, "mylock.murphi", verify.Faults("pause,crash"))
//	}
//
// A name is a model file, relative to the test's directory, or a protocol or
// product of the library. The verdict is that of "lockcheck check".
package locktest

import (
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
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
	if got := r.Result.Verdict; got != want {
		if err := plan.AddRepairs(t.Context(), r); err != nil {
			t.Log("cannot check repairs:", err)
		}
		var text strings.Builder
		must(out.Text(&text, r, out.TextOptions{}))
		t.Fatalf("%s is %s, want %s\n\n%s", name, strings.ToUpper(got.String()), strings.ToUpper(want.String()), &text)
	}
	for _, c := range r.CaveatList {
		t.Log("caveat:", c)
	}
	return r
}
