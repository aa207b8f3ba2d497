package cli_test

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// Each of these repairs loses data or repeats a job without the condition that its check assumes.
func TestFixIncludesWhatVerifyAssumes(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	conditions := map[string]string{
		"ttl-snowflake": `Let the lock service issue the id with the grant`,
		"ttl --fencing --token snowflake --faults none": `counter that rises atomically with the grant`,
		"redis --workload rmw --faults failover":        `Both holders' updates then count, so a job that must run once also needs a unique key`,
		"ttl-fencing --workload rmw --faults pause":     `The read must record its token`,
		"redis-py --workload rmw --faults pause":        `The read must record its token.* a bare INCR is unsafe`,
		"etcdctl --faults pause":                        `create revision from .etcdctl get \$ETCD_LOCK_KEY -w fields.* fence that read too\. Verify .* --token counter`,
		"cron-lock":                                     `run the job only once that has committed, and keep the row`,

		"mysql":                              `Start a new transaction once you have the lock.*rpl_semi_sync_master_timeout`,
		"row-lease --faults pause":           `after the grant.*LOCK IN SHARE MODE`,
		"redis --fencing --faults restart":   `appendonly yes and appendfsync always.* Even so If you persist only the counter, the lock can be granted .* A Redis failover`,
		"mongodb":                            `transaction \(needs a replica set\)`,
		"redlock --nodes 3 --faults restart": `stays down for longer than the longest TTL`,
		"object-store":                       `Never delete it: .*mark it as free with If-Match`,
		"cas --retry reapplies":              `under a unique key, in the same transaction`,
	}
	for _, command := range effort.SampleInputs(t, 4, slices.Sorted(maps.Keys(conditions))) {
		want := conditions[command]
		got := clitest.Shared(t, strings.Fields("check "+command+" --brief")...)
		unwrapped := strings.Join(strings.Fields(got.Out), " ")
		if !regexp.MustCompile(` Fix .*` + want).MatchString(unwrapped) {
			t.Errorf("check %s: want a Fix with %q in\n%s%s", command, want, got.Out, got.Err)
		}
	}
}

// etcdctl's own token is not that of its fix and its recipe.
func TestCodeOfAFixRunsWithoutWarning(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	codeLine := regexp.MustCompile(`(?m)^Code +lockcheck (.*)$`)
	for lock, want := range map[string]string{
		"etcdctl": "code etcdctl --token counter --part recipe",
		"etcd-go": "code etcd-go --part recipe",
	} {
		result := clitest.Shared(t, "check", lock, "--faults", "pause", "--brief").Out
		printed := codeLine.FindStringSubmatch(result)
		if printed == nil || printed[1] != want {
			t.Fatalf("want the command %q in\n%s", want, result)
		}
		if got := clitest.Run(t, strings.Fields(want)...); got.Err != "" || got.Out == "" {
			t.Errorf("%s prints %d bytes and warns %q", want, len(got.Out), got.Err)
		}
	}
}
