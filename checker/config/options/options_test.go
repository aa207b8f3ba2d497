package options

import (
	"strings"
	"testing"

	"lockcheck/specs"
)

func TestOptionCaveats(t *testing.T) {
	for _, c := range []struct{ product, option, value, want string }{
		{"patroni", "failsafe_mode", "True", "untested: The model does not cover failsafe_mode"},
		{"patroni", "failsafe_mode", "false", ""},
		{"patroni", "loop_wait", "5", ""},
		{"terraform", "lock-timeout", "5s", "ignored: lock-timeout has no effect"},
	} {
		entry, _ := specs.Find(c.product)
		s, err := Vocabulary{Options: entry.Options()}.Translate(map[string]string{c.option: c.value})
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, caveat := range s.Caveats {
			got += caveat.Kind + ": " + caveat.Text
		}
		if !strings.HasPrefix(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s --%s %s: got %q, want %q", c.product, c.option, c.value, got, c.want)
		}
	}
}
