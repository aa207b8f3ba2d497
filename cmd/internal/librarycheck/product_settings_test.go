package librarycheck

import (
	"os"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

var productFiles = map[string]string{
	"Job.java": `import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

class Job {
    @SchedulerLock(name = "report", lockAtMostFor = "5m", lockAtLeastFor = "2m")
    void run() {}
}
`,
	"failfast.go": redsyncJob("true"),
	"patient.go":  redsyncJob("false"),
	"app.yaml":    "lockWatchdogTimeout: 30000\nlock:\n  heartbeat-interval: 2s\n",
}

func redsyncJob(failFast string) string {
	return `package job

import "github.com/go-redsync/redsync/v4"

func run(rs *redsync.Redsync) error {
	m := rs.NewMutex("job", redsync.WithFailFast(` + failFast + `))
	if err := m.Lock(); err != nil {
		return err
	}
	defer m.Unlock()
	return work()
}
`
}

// TestSettingsThatProductsHave holds results to what the products can be configured to do. The tests of
// lockcheck-live run the real libraries.
func TestSettingsThatProductsHave(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	t.Chdir(t.TempDir())
	for name, text := range productFiles {
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}

	const fenced = " --workload rmw --fencing --reads fenced"
	type row struct {
		args       string
		exit       cli.Exit
		has, lacks string
	}
	rows := []row{
		// A job that reads. The last three locks have a lesser flaw of their own, which a flag repairs.
		{"check k8s --workload rmw", 1, "--reads fenced", ""},
		{"check k8s" + fenced, 0, "", ""},
		{"check dynamodb" + fenced, 0, "", ""},
		{"check mongodb --release by-owner" + fenced, 0, "increments a counter in one transaction", ""},
		{"check object-store --takeover expired" + fenced, 0, "", ""},
		{"check hazelcast --failed-unlock retries" + fenced, 0, "", ""},
		{"compare postgres k8s dynamodb --job-time 4m --pause 12s --max-failover 60s --workload rmw --no-cache", 1, "pg-advisory passes with --tcp_keepalives_idle 8", "untested"},
		// A failover loses the version with the data.
		{"check pg-advisory-same-session --workload rmw --faults failover", 1, "synchronous standby", "compare-version"},

		// Renewals.
		{"check row-lease --renew 10s --job-time 4m --pause 12s --max-failover 60s", 0, "a pause under 20s is safe", ""},
		{"check row-lease --renew 10s --pause 20s", 1, "", ""},
		{"check row-lease --renew 10s --job-time 5s --pause 24s", 0, "", ""},
		{"check row-lease --renew 10s --timing bounded --faults loss=1", 0, "", ""},
		{"check shedlock-jdbc --renewal checked --timing bounded --faults loss=1", 1, "", ""},
		{"check shedlock-jdbc --renewal checked --clock-jump 14s", 0, "", ""},
		{"check shedlock-jdbc --renewal checked --clock-jump 15s", 1, "clock is ahead", ""},
		{"check row-lease-in-store --renew 10s --job-time 1m --timing bounded --faults none --property mutual-exclusion", 1, "", ""},
		{"check dynamodb --renew 2s --pause 17s", 0, "--renew 2s is --heartbeat-period 2s", ""},
		{"check dynamodb --renew 2s --heartbeat-period 5s --pause 17s", 1, "--renew 2s is not used", ""},
		{"check hazelcast --renew 2m --pause 3m", 1, "--heartbeat-interval 2m", ""},
		{"check mongodb --renew 2s --pause 25s", 0, "Hangfire.Mongo cannot set it", ""},
		{"check patroni --renew 5s", 2, "--loop_wait", ""},
		{"check liquibase --watchdog", 2, "no lease to renew", "did you mean"},

		// Fixed intervals. Redisson lost its key after a pause of 21s.
		{"check redisson --renew 2s --pause 25s", 1, "the protocol ttl-watchdog has this setting", ""},
		{"check redisson --pause 19.95s --max-failover 60s", 1, "a pause under 19.9s is safe", ""}, // a waiter can take over by then
		{"check redisson --leaseTime 100ms --job-time 10ms --pause 10ms", 0, "", "Adjusted"},
		{"check redisson --lockWatchdogTimeout 100 --pause 1ms", 2, "a lease below 200ms", ""},
		{"check redisson --renew 20s --pause 15s", 1, "as well as --renew 20s", ""},
		{"check redisson --watchdog", 2, "a third of its lease", "--renew"},
		{"check redisson --config app.yaml --pause 5s", 0, "", "--renew"},
		{"check etcd-go --renew 2s --poll 0s --pause 39.5s", 1, "", ""},
		{"check curator --renew 2s --pause 25s", 1, "", ""},
		{"check consul-go --renew 2s --health-check off --pause 8s", 1, "", ""},
		{"check consul-go --SessionTTL 20s --health-check off --pause 8s", 0, "", "--renew 2"},
		{"check spring-redis --renew 2s --pause 45s", 1, "--failed-release expires", ""},
		{"check spring-redis --renew 2s --failed-release expires --pause 45s", 0, "", ""},
		{"check bullmq --renew 2s --pause 25s", 0, "", ""},
		{"check redis-semaphore --renew 2s --pause 5s", 0, "", ""},
		{"check redis-py --renew 2s --pause 25s", 0, "", ""},
		{"check etcd --renew 2s --pause 45s", 0, "the Go client cannot set that", ""},
		{"check etcd-go --renew 2s --pause 5s", 0, "", "cannot set that"},
		{"check consul --renew 2s --health-check off --pause 8s", 0, "the Go client cannot set that", ""},
		{"check consul --lease 60s --health-check off --pause 45s", 0, "the Go client cannot set that", ""},
		{"threshold redisson --renew 2s --pause 25s", 1, "--lockWatchdogTimeout 50000", ""},
		{"map curator --x renew=1s..20s --y max-pause=0s..40s", 2, "check the protocol zkqueue", ""},
		{"compare redis redisson zookeeper --job-time 2m --pause 25s --max-failover 100s --renew 2s --no-cache", 1, "SAFE <28s UNSAFE at 19.9s UNSAFE at 24.5s", ""},

		// Values that ShedLock rejects.
		{"check shedlock-redis --config Job.java --job-time 20s --pause 8s --max-failover 60s", 1, "a takeover can need 2m", "50s"},
		{"compare shedlock-redis redisson --renewal checked --job-time 2m --pause 3s --max-failover 20s --no-cache", 1, "none found", "--lockAtMostFor"},
		{"check shedlock-jdbc --renew 5s --lockAtMostFor 29s", 2, "below 30s", ""},
		{"check shedlock-jdbc --lockAtMostFor 29s --job-time 1s --pause 1s", 0, "", ""},

		// DynamoDB's client has no margin, whatever its lease.
		{"check dynamodb --delay 1m", 1, "a delay under 14.9s is safe", ""},
		{"check dynamodb --leaseDuration 120 --delay 1h", 1, "", ""},
		{"check dynamodb --safe-time 15s --delay 1h", 0, "24h is safe", ""},
		{"check dynamodb --outage 5s --fail-on ignored", 0, "", ""},
		{"check dynamodb --write-timeout 5s --pause 1s", 3, "no write is ever late", ""},

		{"check redsync --config failfast.go --nodes 3 --job-time 1s --delay 300ms", 3, "WithFailFast lets Lock retry", ""},
		{"check redsync --config patient.go --nodes 3 --job-time 1s --delay 300ms", 0, "the mutex has no WithFailFast", ""},
		{"check node-redlock --nodes 3 --ttl 9s --renew 3s --job-time 1m --pause 1s", 0, "the lock that the previous one returned", ""},
		{"check node-redlock --nodes 4 --job-time 1s --max-failover 15s", 2, "the votes can tie", ""},
		{"check sqs --extend from-receipt --job-time 13h --pause 5s", 1, "beyond 12 hours", ""},
		{"check sqs --extend from-receipt --job-time 11h --pause 5s", 0, "less than 11h59m40s", ""},
	}
	for _, c := range effort.FirstRows(t, 2, rows, func(c row) cli.Exit { return c.exit }) {
		args := strings.Fields(c.args)
		if args[0] != "map" {
			args = append(args, "--brief")
		}
		got := clitest.Run(t, args...)
		text := oneLine(got.Out + got.Err)
		if got.Exit != c.exit || !strings.Contains(text, c.has) || c.lacks != "" && strings.Contains(text, c.lacks) {
			t.Errorf("%s: exit status %d, want %d with %q and without %q in\n%s%s", c.args, got.Exit, c.exit, c.has, c.lacks, got.Out, got.Err)
		}
	}
}
