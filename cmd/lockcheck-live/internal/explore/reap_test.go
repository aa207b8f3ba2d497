package explore

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestReapJudgesOnlyTheRelease(t *testing.T) {
	const twoHolders = "1 A acquired until=1000 token=7, 2 A fault, 10 B acquired until=1010 token=1, 200 A release, 201 A request"
	for events, want := range map[string]string{
		twoHolders: "[] []",
		twoHolders + ", 220 C acquired until=1220":  "[no-wrong-release] []",
		twoHolders + ", 950 C acquired until=1950":  "[] [no-wrong-release]",
		twoHolders + ", 1015 C acquired until=2015": "[] []",
	} {
		r := history(events, 0)
		r.schedule = holderReaped
		f := r.checkProperties()
		if got := fmt.Sprint(slices.Sorted(maps.Keys(f.violations)), slices.Sorted(maps.Keys(f.doubts))); got != want || f.takeover {
			t.Errorf("%s: got the violations and doubts %s, want %s; takeover: %t", events, got, want, f.takeover)
		}
	}
}

func TestReapDeletesTheKeysOfBothHolders(t *testing.T) {
	for _, c := range []struct{ a, b, outlive, want string }{
		{"lock by-a lock", "lock by-b lock", "", "lock"},
		{"lock counter", "lock counter", "counter", "lock"},
		{"lock", "lock", "lock", "lock"},
		{"by-a", "by-b", "", ""},
	} {
		r := history("1 A acquired", 0)
		r.client("A").heldKeys, r.client("B").heldKeys = strings.Fields(c.a), strings.Fields(c.b)
		r.traits.otherKeys = strings.Fields(c.outlive)
		if got := strings.Join(r.lockKeys(r), " "); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

// A printed replay repeats the test's --require, although this schedule reads no TTL.
func TestReplayOfReapDecidesOnlyTheRelease(t *testing.T) {
	tested := &tester{Options: Options{Replay: &holderReaped, Require: []Property{TTLWithinLease}}}
	trials := []*trial{outcomes(holderReaped.String(), "p")}
	for _, p := range Properties {
		want := NotChecked
		if p == NoWrongRelease {
			want = NotFound
		}
		if got := tested.decide(p, trials, "").Status; got != want {
			t.Errorf("%s is %s, want %s", p, got, want)
		}
	}
}
