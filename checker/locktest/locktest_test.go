package locktest_test

import (
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
)

// recorder captures the log and the failure of a test.
type recorder struct {
	testing.TB
	log, failure string
}

func (r *recorder) Logf(format string, args ...any) { r.log += fmt.Sprintf(format, args...) }

func (r *recorder) Fatalf(format string, args ...any) {
	r.failure = fmt.Sprintf(format, args...)
	runtime.Goexit()
}

func TestExpectations(t *testing.T) {
	const file = "testdata/user/mylock.murphi"
	faults, broken := verify.Faults("pause,crash"), verify.Param("checked", false)
	for name, c := range map[string]struct {
		expect func(testing.TB, string, ...verify.Option) *report.Report
		target string
		option verify.Option
		want   []string // in the failure; none if the test passes
	}{
		"safe":           {locktest.Safe, file, faults, nil},
		"unsafe":         {locktest.Unsafe, file, broken, nil},
		"library":        {locktest.Safe, "ttl-fencing", faults, nil},
		"counterexample": {locktest.Safe, file, broken, []string{"is UNSAFE, want SAFE", "pauses until its lease expires", "--checked true"}},
		"no bug":         {locktest.Unsafe, file, faults, []string{"is SAFE, want UNSAFE"}},
		"limit":          {locktest.Safe, file, verify.MaxStates(1), []string{"is INCOMPLETE, want SAFE"}},
		"missing file":   {locktest.Unsafe, "none.murphi", faults, []string{"cannot read none.murphi"}},
		"bad option":     {locktest.Unsafe, file, verify.Faults("paws"), []string{`"paws"`}},
	} {
		t.Run(name, func(t *testing.T) {
			r := &recorder{TB: t}
			var wg sync.WaitGroup
			wg.Go(func() { c.expect(r, c.target, c.option) })
			wg.Wait()
			if c.want == nil && r.failure != "" {
				t.Error(r.failure)
			}
			for _, want := range c.want {
				if !strings.Contains(r.failure, want) {
					t.Errorf("no %q in the failure:\n%s", want, r.failure)
				}
			}
		})
	}
}
