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

// The function lease is a lock with a lease, whose one invariant is no-stale-write.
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

// The function waiter, in docs/reference/go-api.md, misses a release. Its timeout is Optional.
func ExampleModel_Recoverable() {
	r, err := verify.CheckModel(context.Background(), waiter(false))
	if err != nil {
		log.Fatal(err)
	}
	if err := out.TextVerdict(os.Stdout, r, out.TextOptions{Brief: true}); err != nil {
		log.Fatal(err)
	}
	// Output:
	// UNSAFE  a run can get stuck, with the goal "A-acquires" out of reach
	//
	//   1. A finds the lock taken
	//   2. B releases the lock [VIOLATION]
	//   3. A starts to watch the lock [STILL STUCK]
	//
	// Stuck at  Released=true, Phase=2; the rest as at the start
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
	sources := read("lock_test.go") + read("example_test.go") + read("observe/lock_test.go") + read("observe/lease_test.go")
	blocks := regexp.MustCompile("(?s)```\\w*\n(.*?)```").FindAllStringSubmatch(read("../../docs/reference/go-api.md"), -1)
	for _, block := range blocks[:7] {
		if !strings.Contains(sources, block[1]) || strings.Count(block[1], "\n") >= 50 {
			t.Errorf("this block is too long or untested:\n%s", block[1])
		}
	}
}
