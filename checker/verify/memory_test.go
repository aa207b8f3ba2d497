package verify

import (
	"runtime"
	"testing"
)

func TestDefaultWorkersFitInMemory(t *testing.T) {
	p, err := FromText("m.murphi", "var x: boolean; startstate begin x := false; end;").Plan(Request{})
	if err != nil {
		t.Fatal(err)
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(32))
	for limits, want := range map[[2]int64]int{{1 << 30, 0}: 32, {64 << 20, 0}: 4, {1 << 20, 0}: 2, {1 << 20, 8}: 8} {
		if got := p.search(within(Limits{Memory: limits[0], Workers: limits[1]})).options().Workers; got != want {
			t.Errorf("memory and workers %v: got %d workers, want %d", limits, got, want)
		}
	}
}
