//go:build ci

package main

import (
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

var shedLock7 = fixture("shedlock7", `cp testdata/fixes/shedlock7/* "$OUT"
	cd "$OUT"
	mvn -q -B dependency:copy-dependencies
	javac -Xlint:all -cp 'lib/*' *.java`)

// A shedLockJob lasts for two leases, and then pauses.
type shedLockJob struct {
	keepAlive                    bool
	atMostFor, atLeastFor, pause time.Duration
}

// run returns what testdata/fixes/shedlock7/KeepAlive.java prints.
func (j shedLockJob) run(t *testing.T, db *database) string {
	db.run("DROP TABLE IF EXISTS shedlock",
		"CREATE TABLE shedlock (name text PRIMARY KEY, lock_until timestamp, locked_at timestamp, locked_by text)")
	provider := "plain"
	if j.keepAlive {
		provider = "keep-alive"
	}

	dir := shedLock7(t)
	cmd := exec.Command("java", "-cp", dir+":"+dir+"/lib/*", "KeepAlive", db.server.Addr, provider)
	for _, d := range []time.Duration{j.atMostFor, j.atLeastFor, j.pause} {
		cmd.Args = append(cmd.Args, fmt.Sprint(d.Milliseconds()))
	}
	cmd.Env, _ = server.PostgresEnv(os.Environ())
	return strings.TrimSpace(string(must(cmd.Output())(t)))
}

// flags describe the job to lockcheck. ShedLock has no setting for the short interval that they ask for.
func (j shedLockJob) flags() string {
	flags := fmt.Sprintf("--lockAtMostFor %v --lockAtLeastFor %v --job-time %v --pause %v", j.atMostFor, j.atLeastFor, 3*j.atMostFor, j.pause)
	if j.keepAlive {
		flags += " --renew 1s"
	}
	return flags
}

// tryKeepAlive also holds both providers' models to the interval and the limits, which are those of ShedLock's core.
func tryKeepAlive(t *testing.T) {
	db := postgresDialect.start(t)
	const lease = 30 * time.Second
	statuses := map[string]int{"kept": 0, "lost": 1, "rejected": 2}
	for job, want := range map[shedLockJob]string{
		{atMostFor: lease}: "lost",
		{keepAlive: true, atMostFor: lease, pause: lease/2 - time.Millisecond}: "kept",
		{keepAlive: true, atMostFor: lease, pause: lease / 2}:                  "lost",
		{keepAlive: true, atMostFor: lease - time.Millisecond}:                 "rejected",
		{keepAlive: true, atMostFor: lease, atLeastFor: lease}:                 "kept",
		{atMostFor: lease, atLeastFor: lease + time.Millisecond}:               "rejected",
	} {
		if got := job.run(t, db); got != want {
			t.Errorf("%s: the lock is %s, want %s", job.flags(), got, want)
		}
		for _, product := range []string{"shedlock-jdbc", "shedlock-redis"} {
			expectStatus(t, statuses[want], "check "+product+" "+job.flags())
		}
	}
}
