package replay

import "testing"

func FuzzParse(f *testing.F) {
	f.Add(`{"schema": "lockcheck/result/v1", "properties": [{"trace": {"start": {"x": 0},
		"steps": [{"rule": "Ask", "changes": [{"path": "x", "to": 1}]}, {"rule": "Expire"}]}}]}`)
	f.Add(`{"schema": "lockcheck/result/v1", "properties": [{"trace": {"steps": [{"changes": [{}]}]}}]}`)
	f.Add("{\n")
	f.Fuzz(func(t *testing.T, text string) {
		trace, err := Parse([]byte(text), "")
		if err != nil {
			return
		}
		for i, s := range trace.steps[1:] {
			if got, want := s.before.text("x"), trace.steps[i].after.text("x"); got != want {
				t.Errorf("step %d starts with x = %s, but the one before ends with %s", i+2, got, want)
			}
		}
	})
}
