package grammar

import "testing"

func TestNestedIndicesEnd(t *testing.T) {
	for seed := range uint64(1000) {
		if n := len(Model(seed, Options{Varied: true})); n > 1<<18 {
			t.Errorf("the model of seed %d has %d bytes", seed, n)
		}
	}
}
