//go:build ci

package main

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
)

var watchdogFixes = []fixTrial{
	{"redis-py: a watchdog", tryRedisPyWatchdog, []string{
		"create the lock with thread_local=False, and let a watchdog thread call its reacquire()",
	}},
	{"ShedLock: a watchdog", tryKeepAlive, []string{
		"KeepAliveLockProvider renews at half of lockAtMostFor, which must be 30s or more. It checks the owner only with safeUpdate.",
		"turn on safeUpdate and, if lockAtMostFor is 30s or more, renew the lease with KeepAliveLockProvider",
		"use KeepAliveLockProvider, which renews a lockAtMostFor of 30s or more",
		"a heartbeat moves lock_until, if locked_by is still the holder's and lock_until has not passed",
	}},
	{"Spring: your own renewals", trySpringRenewals, []string{
		"call renewLock(key) from your own task, or renewLock(key, lease) if you acquire with a lease. Catch its errors, and cancel the task before unlock()",
		"set no renewal task scheduler. Call renewLock(key) from your own task, or renewLock(key, lease) if you acquire with a lease. Catch its errors, and cancel the task before unlock()",
	}},
}

func tryRedisPyWatchdog(t *testing.T) {
	s, r := stockRedis(t)
	interpreter := filepath.Join(python(t), "venv/bin/python")
	expectCure(t, "thread_local=False", func(fixed bool) bool {
		r.do("FLUSHALL")
		cmd := exec.Command(interpreter, "testdata/fixes/renew_from_thread.py", s.Addr, strconv.FormatBool(!fixed))
		var renewed bool
		must(fmt.Sscan(string(must(cmd.Output())(t)), &renewed))(t)
		return !renewed
	})
}

// A lease that is still renewed after unlock() has thrown blocks the lock for good.
func trySpringRenewals(t *testing.T) {
	s, r := stockRedis(t)
	dir := javaFixes(t)
	expectCure(t, "task of the holder's own", func(fixed bool) bool {
		r.do("FLUSHALL")
		renewer := "scheduler"
		if fixed {
			renewer = "own"
		}
		cmd := exec.Command("java", "-cp", dir+":"+dir+"/lib/*", "FailedUnlock", s.Addr, renewer)
		var renewedBefore, renewedAfter bool
		must(fmt.Sscan(string(must(cmd.Output())(t)), &renewedBefore, &renewedAfter))(t)
		if !renewedBefore {
			t.Errorf("%s does not renew a lock that is held", renewer)
		}
		return renewedAfter
	})

	// Java cancels a periodic task that throws, so one failed renewal would be the last.
	expectCure(t, "catch of the task's errors", func(fixed bool) bool {
		r.do("FLUSHALL")
		cmd := exec.Command("java", "-cp", dir+":"+dir+"/lib/*", "FailedRenewal", s.Addr, strconv.FormatBool(fixed))
		var renewedAgain bool
		must(fmt.Sscan(string(must(cmd.Output())(t)), &renewedAgain))(t)
		return !renewedAgain
	})

	// Since Spring 7, a lock can have a longer lease than its registry.
	dir = spring7(t)
	expectCure(t, "lease in renewLock", func(fixed bool) bool {
		r.do("FLUSHALL")
		cmd := exec.Command("java", "-cp", dir+":"+dir+"/lib/*", "OwnLease", s.Addr, strconv.FormatBool(fixed))
		must(cmd.Output())(t)
		return r.do("TTL", "locks:job").(int64) <= 3600
	})
}

var spring7 = fixture("spring7", `cp testdata/fixes/spring7/* "$OUT"
	cd "$OUT"
	mvn -q -B dependency:copy-dependencies
	javac -Xlint:all -cp 'lib/*' *.java`)
