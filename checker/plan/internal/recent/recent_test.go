package recent

import (
	"strings"
	"sync"
	"sync/atomic"
	"testing"
)

// computed gets one value for each letter, and returns the letters that it had to compute.
func computed(t *testing.T, c *Cache, keys string, bytes int64) string {
	var missed strings.Builder
	for _, key := range keys {
		got := Get(c, key, func() (rune, int64) {
			missed.WriteRune(key)
			return key, bytes
		})
		if got != key {
			t.Errorf("the value of %c is %c", key, got)
		}
	}
	return missed.String()
}

func TestFindStoresNothing(t *testing.T) {
	c := New(1 << 20)
	if _, isKnown := Find[rune](c, 'a'); isKnown || computed(t, c, "a", 1) != "a" {
		t.Error("an empty cache has a value")
	}
	if value, isKnown := Find[rune](c, 'a'); !isKnown || value != 'a' {
		t.Errorf("got %c, %t", value, isKnown)
	}
}

func TestLeastRecentlyUsedValueIsDropped(t *testing.T) {
	const size = 10_000
	for _, c := range []struct {
		keys  string
		bytes int64
		want  string
	}{
		{"abab", size, "ab"},
		{"abca", size, "abca"},
		{"abacab", size, "abcb"},
		{"aa", Discard, "aa"},
		{"aa", 3 * size, "aa"},
	} {
		if got := computed(t, New(2*(size+entryBytes)), c.keys, c.bytes); got != c.want {
			t.Errorf("%s with %d bytes each: computed %s, want %s", c.keys, c.bytes, got, c.want)
		}
	}
}

func TestValueThatIsEvictedWhileItIsComputedTakesNoRoom(t *testing.T) {
	c := New(2 * entryBytes)
	Get(c, "slow", func() (int, int64) {
		computed(t, c, "ab", 0)
		return 0, entryBytes
	})
	if got := computed(t, c, "ab", 0); got != "" || c.bytes != 2*entryBytes {
		t.Errorf("computed %q again, and counts %d bytes", got, c.bytes)
	}
}

func TestConcurrentCallersComputeOnce(t *testing.T) {
	c := New(1 << 20)
	var calls atomic.Int64
	var callers sync.WaitGroup
	for range 8 {
		callers.Go(func() {
			if got := Get(c, "key", func() (int64, int64) { return calls.Add(1), 1 }); got != 1 {
				t.Errorf("got the value of call %d", got)
			}
		})
	}
	callers.Wait()
}
