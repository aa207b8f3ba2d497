package gomodel_test

import (
	"context"
	"log"
	"os"
	"regexp"
	"strings"
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/verify"
	"lockcheck/out"
)

func TestLease(t *testing.T) {
	locktest.SafeModel(t, lease(false), verify.Faults("none"))
	locktest.UnsafeModel(t, lease(false), verify.Faults("pause=1"))
	locktest.SafeModel(t, lease(true))
}

// The function lease is the lock that opens docs/reference/go-api.md.
func Example() {
	r, err := verify.CheckModel(context.Background(), lease(false))
	if err != nil {
		log.Fatal(err)
	}
	if err := out.TextVerdict(os.Stdout, r, out.TextOptions{Brief: true}); err != nil {
		log.Fatal(err)
	}
	// Output:
	// UNSAFE  an old holder can overwrite a newer holder's data
	// All it takes is a client pause.
	//
	//   1. A acquires the lock
	//   2. A pauses past its lease [fault: pause]
	//   3. B acquires the lock
	//   4. B writes
	//   5. A writes [VIOLATION]
}

func ExampleModel_Recoverable() {
	r, err := verify.CheckModel(context.Background(), candidate(false))
	if err != nil {
		log.Fatal(err)
	}
	if err := out.TextVerdict(os.Stdout, r, out.TextOptions{Brief: true}); err != nil {
		log.Fatal(err)
	}
	// Output:
	// UNSAFE  a run can get stuck, with the goal "has-leader" out of reach
	// All it takes is a client pause.
	//
	//   1. A campaigns and wins
	//   2. A pauses until its session expires [fault: pause] [VIOLATION]
	//   3. A campaigns with its expired session, and fails
	//   4. A prepares to retry [STILL STUCK]
}

func TestLocks(t *testing.T) {
	locktest.Baseline(t, "testdata/locks.json", []locktest.Lock{
		locktest.Model("lease", lease(false)),
		locktest.Model("fenced", lease(true)),
		locktest.Protocol("ttl-fencing"),
	}, verify.Faults("none,pause"))
}

func TestManualShowsTheseExamples(t *testing.T) {
	margin := regexp.MustCompile(`(?m)^\t*(// ?)?`)
	read := func(name string) string {
		text, err := os.ReadFile(name)
		noError(t, err)
		return margin.ReplaceAllString(string(text), "")
	}
	sources := read("lock_test.go") + read("example_test.go")
	blocks := regexp.MustCompile("(?s)```\\w*\n(.*?)```").FindAllStringSubmatch(read("../../docs/reference/go-api.md"), -1)
	for _, block := range blocks[:7] {
		if !strings.Contains(sources, block[1]) || strings.Count(block[1], "\n") >= 50 {
			t.Errorf("this block is too long or untested:\n%s", block[1])
		}
	}
}
