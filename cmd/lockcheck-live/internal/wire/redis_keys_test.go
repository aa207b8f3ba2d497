package wire

import (
	"strings"
	"testing"
)

func TestRedisKeys(t *testing.T) {
	for line, want := range map[string]string{
		"SET a owner NX": "a", "DEL a b": "a b", "MSETNX a 1 b 2": "a b", "BLPOP a b 5": "a b", "RENAME a b": "a b",
		"EVALSHA 3f9a 2 a b owner": "a b", "EVAL_RO x 0 owner": "", "EVAL x 3 a": "a", "EVAL x -1 a": "", "EVAL": "", "BLPOP": "", "AUTH secret": "",
	} {
		words := strings.Fields(line)
		if got := strings.Join(redisKeys(words[0], words[1:]), " "); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}
}
