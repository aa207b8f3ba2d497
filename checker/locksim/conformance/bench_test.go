package conformance

import (
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"testing"

	"lockcheck/checker/locksim"
)

var workloads = map[string]struct {
	options locksim.Options
	setup   locksim.Setup
}{
	"redislock":       {locksim.Options{Lease: redislockLease}, redislockLock},
	"redsync":         {locksim.Options{Lease: redsyncLease}, redsyncLock},
	"redsync-polling": {locksim.Options{Lease: redsyncLease}, pollingRedsync},
	"recipe":          {locksim.Options{Lease: recipeLease}, recipe{setNX, checkedRenew, checkedRelease}.setup},
	"recipe-2-faults": {locksim.Options{Lease: recipeLease, Faults: 2}, recipe{setNX, checkedRenew, checkedRelease}.setup},
	"recipe-watchdog": {locksim.Options{Lease: recipeLease}, recipe{setNX, checkedRenew, checkedRelease}.watchdog},
	"client-go":       {locksim.Options{Lease: clientGoLease}, clientGoLock(true, 0)},
}

// BenchmarkExplore measures a child process, because synctest needs a testing.T.
func BenchmarkExplore(b *testing.B) {
	for _, name := range slices.Sorted(maps.Keys(workloads)) {
		b.Run(name, func(b *testing.B) {
			var schedules, cpu float64
			for b.Loop() {
				cmd := exec.Command(os.Args[0], "-test.run=^TestWorkload$")
				cmd.Env = append(os.Environ(), "LOCKSIM_WORKLOAD="+name)
				output, err := cmd.Output()
				if err == nil {
					_, err = fmt.Sscan(string(output), &schedules)
				}
				if err != nil {
					b.Fatalf("%v\n%s", err, output)
				}
				cpu += (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
			}
			b.ReportMetric(schedules, "schedules")
			b.ReportMetric(cpu/float64(b.N), "cpu-s/op")
		})
	}
}

func TestWorkload(t *testing.T) {
	w, ok := workloads[os.Getenv("LOCKSIM_WORKLOAD")]
	if !ok {
		t.Skip("run by BenchmarkExplore")
	}
	r := locksim.Explore(t, w.options, w.setup)
	if r.Incomplete != "" {
		t.Fatal(r)
	}
	fmt.Println(r.Schedules)
}
