package bitslice

import (
	"math/rand/v2"
	"slices"
	"testing"
)

func TestFirstStatesAreThoseBelowTheCount(t *testing.T) {
	for n := range States + 1 {
		set := FirstStates(n)
		if want := setOf(func(state int) bool { return state < n }); set != want {
			t.Fatalf("the first %d states are %x, want %x", n, set, want)
		}
		if set.Empty() != (n == 0) {
			t.Fatalf("the first %d states are empty: %t", n, set.Empty())
		}
	}
}

func TestSetOfOneState(t *testing.T) {
	for member := range States {
		set := setOf(func(state int) bool { return state == member })
		if set.Empty() {
			t.Fatalf("the set of state %d is empty", member)
		}
		for state := range States {
			if got := set.Has(uint8(state)); got != (state == member) {
				t.Fatalf("the set of state %d has state %d: %t", member, state, got)
			}
		}
	}
}

func TestListHasEveryMemberInOrder(t *testing.T) {
	rnd := rand.New(rand.NewPCG(3, 4))
	sets := []Plane{{}, FirstStates(States)}
	for range 100 {
		sets = append(sets, randomSet(rnd))
	}
	for _, set := range sets {
		var want []uint8
		for state := range States {
			if set.Has(uint8(state)) {
				want = append(want, uint8(state))
			}
		}
		if got := set.List(new([States]uint8)); !slices.Equal(got, want) {
			t.Fatalf("the set %x lists %v, want %v", set, got, want)
		}
	}
}

func TestMatchingComparesOnlyMaskedBits(t *testing.T) {
	rnd := rand.New(rand.NewPCG(5, 6))
	for range 100 {
		var words Column
		for state := range words {
			words[state] = rnd.Uint64()
		}
		var planes [64]Plane
		words.Transpose(&planes)

		// A mask of few bits leaves some states that match.
		mask := uint64(1)<<rnd.IntN(64) | 1<<rnd.IntN(64) | 1<<rnd.IntN(64)
		value := rnd.Uint64()
		states := randomSet(rnd)
		want := setOf(func(state int) bool { return words[state]&mask == value&mask }).And(states)
		if got := Matching(planes[:], mask, value, states); got != want {
			t.Fatalf("mask %x and value %x match %x, want %x", mask, value, got, want)
		}
	}
}
