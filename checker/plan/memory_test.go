package plan

import (
	"runtime"
	"testing"

	"github.com/KimMachineGun/automemlimit/memlimit"

	"lockcheck/checker/request"
)

func TestDefaultWorkersFitInMemory(t *testing.T) {
	p, err := FromText("m.murphi", "var x: boolean; startstate begin x := false; end;").Plan(request.Request{})
	if err != nil {
		t.Fatal(err)
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(32))
	for limits, want := range map[[2]int64]int{{1 << 30, 0}: 32, {64 << 20, 0}: 4, {1 << 20, 0}: 2, {1 << 20, 8}: 8} {
		if got := p.search(within(request.Limits{Memory: limits[0], Workers: limits[1]})).options().Workers; got != want {
			t.Errorf("memory and workers %v: got %d workers, want %d", limits, got, want)
		}
	}
}

func TestLeastLimit(t *testing.T) {
	unknown := func() (uint64, error) { return 0, memlimit.ErrNoLimit }
	small, large := memlimit.Limit(100), memlimit.Limit(200)
	for name, tt := range map[string]struct {
		machine, cgroup memlimit.Provider
		want            int64
	}{
		"no cgroup":         {large, unknown, 200},
		"a container":       {large, small, 100},
		"above the machine": {small, large, 100},
		"unknown machine":   {unknown, small, 100},
		"nothing known":     {unknown, unknown, 0},
	} {
		if got := leastLimit(tt.machine, tt.cgroup); got != tt.want {
			t.Errorf("%s: got %d bytes, want %d", name, got, tt.want)
		}
	}
}

func TestDefaultMemoryLeavesRoom(t *testing.T) {
	machine, err := memlimit.FromSystem()
	if err != nil {
		t.Skip(err)
	}
	if got := DefaultMemory(); got <= 0 || got > int64(machine)/4*3 {
		t.Errorf("got %d of the machine's %d bytes", got, machine)
	}
}
