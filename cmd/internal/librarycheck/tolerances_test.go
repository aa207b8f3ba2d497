package librarycheck

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

const holderSafety = " --property mutual-exclusion --property no-stale-write"

// firstUnsafe is the value of a flag at which a check becomes UNSAFE, in
// seconds or, for drift, as a fraction.
type firstUnsafe struct {
	args, flag string
	value      float64
}

// unlimited reports whether the value is out of the flag's range.
func (f firstUnsafe) unlimited() bool {
	return math.IsInf(f.value, 1) || f.flag == "drift" && f.value >= 1
}

// format rounds the value up to a millisecond or 0.01% and adds so many of
// those steps.
func (f firstUnsafe) format(steps float64) string {
	const epsilon = 1e-6
	switch {
	case f.unlimited():
		return "no limit"
	case f.flag == "drift":
		return fmt.Sprint((math.Ceil(f.value*1e4-epsilon)+steps)/100, "%")
	}
	return fmt.Sprint((math.Ceil(f.value*1e3-epsilon)+steps)/1e3, "s")
}

func (f firstUnsafe) confirm(t *testing.T) {
	want := map[string]string{f.format(-1): "safe", f.format(0): "unsafe"}
	switch {
	case f.unlimited() && f.flag == "drift":
		want = map[string]string{"99.99%": "safe"}
	case f.unlimited():
		want = map[string]string{"1000h": "safe"}
	}
	for value, verdict := range want {
		args := append(strings.Fields(f.args), "--timing", "bounded", "--first", "--"+f.flag, value)
		if got := clitest.Check(t, args...).ForDefaultJob(); got != verdict {
			t.Errorf("--%s %s: got %s, want %s", f.flag, value, got, verdict)
		}
	}
}

// TestTolerances derives the figures of docs/catalogue/tolerances.md from its formulas
// and checks that the verdict changes exactly there.
func TestTolerances(t *testing.T) {
	page := clitest.CataloguePage(t, "tolerances.md")
	documented := func(format string, args ...any) {
		if row := fmt.Sprintf(format, args...); !strings.Contains(page, row) {
			t.Errorf("tolerances.md lacks the row %s", row)
		}
	}
	var limits []firstUnsafe
	add := func(name, faults, flag string, value float64) string {
		f := firstUnsafe{name + " --faults " + faults + holderSafety, flag, value}
		if strings.HasPrefix(name, "patroni") { // has no storage
			f.args = strings.TrimSuffix(f.args, holderSafety)
		}
		limits = append(limits, f)
		return f.format(0)
	}

	for _, p := range []struct {
		name            string
		lease, interval float64
	}{
		{"k8s-lease", 15, 2},
		{"fenced-lock", 300, 5},
		{"proper-lockfile", 10, 5},
		{"azure-blob-lease", 60, 30},
		{"redisson", 30, 10 + 0.1},
		{"bullmq", 30, 15},
		{"redis-semaphore", 10, 8},
		{"spring-redis", 60, 0},
		{"symfony", 300, 0},
		{"etcd-go", 60, 20 + 0.5},
		{"etcdctl", 10, 10.0/3 + 0.5},
		{"python-etcd3", 60, 0},
		{"curator --wake-up pings", 40, 40.0 / 3},
		{"kazoo", 10, 10.0 / 3},
		{"consul --health-check off", 15, 7.5},
	} {
		slack := p.lease - p.interval
		add(p.name, "pause=1", "max-pause", slack)
		add(p.name, "delay=1", "max-delay", slack)
		add(p.name, "none", "drift", slack/(p.lease+p.interval))
	}
	for _, name := range []string{"pg-advisory", "liquibase", "terraform"} {
		add(name, "pause=1", "max-pause", math.Inf(1))
		add(name, "delay=1", "max-delay", math.Inf(1))
	}

	const safeTime, latency = 15, 0.01
	add("dynamodb-lock", "pause=1", "max-pause", 19.999-5-2*latency)
	add("dynamodb-lock", "delay=1", "max-delay", 19.999-5-2*latency)
	add("dynamodb-lock --travel 0s", "none", "drift", (20.0-5)/(20+5))
	for _, r := range []struct {
		name, faults, flag string
		value              float64
	}{
		{"k8s-lease", "partition=1", "shutdown", 15 - 2 - 10},
		{"k8s-lease", "partition=1,pause=1", "max-pause", 15 - 2 - 10},
		{"k8s-lease", "partition=1,delay=1", "max-delay", 15 - 2 - 10},
		{"k8s-lease", "partition=1", "drift", (15.0 - 2 - 10) / (15 + 2 + 10)},
		{"dynamodb-lock --safe-time 15s", "partition=1,pause=1", "max-pause", 20 - safeTime - latency},
		{"dynamodb-lock --safe-time 15s", "partition=1,delay=1", "max-delay", 20 - safeTime - latency},
		{"dynamodb-lock --safe-time 15s --travel 0s", "partition=1", "drift", (20.0 - safeTime) / (20 + safeTime)},
		{"k8s-lease", "partition=1,freeze=1", "max-pause", 15 - 2 - 10},
		{"k8s-lease --release after-stop", "pause=1", "max-pause", 10},
		{"mysql", "none", "work", 8 * 3600},
		{"patroni --ttl 65", "partition=1", "shutdown", 65 - 16*10/3.0},
		{"patroni --ttl 65 --loop_wait 20", "partition=1", "shutdown", 65 - 20 - 3*10},
		{"patroni --use_proxies true", "partition=1", "shutdown", 30 - 10 - 10},
		{"fenced-lock", "clock-jump", "max-jump", 300 - 5},
		{"mongodb", "clock-jump", "max-jump", 30 - 6},
		{"pg-advisory", "partition=1", "work", 924},
		{"proper-lockfile", "clock-jump", "max-skew", 10 - 5},
		{"shedlock-jdbc", "clock-jump", "max-skew", 30},
		{"redsync --nodes 3", "pause=1", "max-pause", 8 - 4.4},
		{"redsync --nodes 3", "delay=1", "max-delay", 0.4},
		{"redsync --nodes 3", "none", "drift", 8/4.4 - 1},
	} {
		documented("| `%s` | `%s` | `--%s` | %s |", r.name, r.faults, r.flag, add(r.name, r.faults, r.flag, r.value))
	}

	const fast, slow, travel, work = 1.1, 0.9, 0.3, 2
	for _, r := range []struct {
		args  string
		pause float64
	}{
		{"k8s-lease --drift 10% --shutdown 2s", 15/fast - 2/slow - 2*travel - work},
		{"dynamodb-lock --drift 10%", 20/fast - 5/slow - 2*travel},
		{"lock-file --drift 10%", 10/fast - 5/slow - 2*travel},
		{"azure-blob-lease --drift 10%", 60/fast - 30/slow - 2*travel},
		{"fenced-lock --drift 10%", 300/fast - 5/slow - travel},
		{"row-lease --drift 10% --work 2s", 30/fast - 2*travel - work},
		{"row-lease --drift 10% --renew 10s", 30/fast - 10/slow - 3*travel},
		{"shedlock-jdbc --drift 10% --work 2s", 30/fast - 3*travel - work},
		{"rwlock --drift 10% --work 2s", 30/fast - travel - work},
		{"semaphore --drift 10% --work 2s", 30/fast - travel - work},
		{"cas --lock lease --work 2s", 30 - 4*travel - work},
	} {
		args := r.args + " --travel 300ms --faults pause=1 --property mutual-exclusion"
		limits = append(limits, firstUnsafe{args, "max-pause", r.pause})
	}

	name := func(f firstUnsafe) string { return strings.TrimSuffix(f.args, holderSafety) + " " + f.flag }
	for _, f := range effort.NamedRows(t, limits, name,
		"redisson --faults pause=1 max-pause",
		"k8s-lease --faults partition=1 shutdown",
		"shedlock-jdbc --faults clock-jump max-skew",
	) {
		t.Run(name(f), f.confirm)
	}
}
