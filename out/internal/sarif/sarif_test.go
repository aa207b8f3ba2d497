package sarif

import (
	"strings"
	"testing"

	"lockcheck/checker/report"
)

func TestEscapes(t *testing.T) {
	for _, tt := range []struct{ text, want string }{
		{"plain at[c1] text", "plain at[c1] text"},
		{"{0} of {x}", "{{0}} of {{x}}"},
		{`[a](b) \ c`, `\[a\](b) \\ c`},
		{"a\x1b[31m", "a·[31m"},
	} {
		if got := text(tt.text).Text; got != tt.want {
			t.Errorf("%q: got %q, want %q", tt.text, got, tt.want)
		}
	}
	if got := uri("a dir/ü:1%.yaml"); got != "a%20dir/%C3%BC%3A1%25.yaml" {
		t.Error(got)
	}
}

func TestWarningOfATableNeedsNoCheck(t *testing.T) {
	c := &report.Comparison{Matrix: &report.Matrix{SizeFlags: []string{"--pause"}, DroppedFaults: []string{"crash"}}}
	var b strings.Builder
	if err := Write(&b, c); err != nil || !strings.Contains(b.String(), "were not checked: crash") {
		t.Errorf("%v: %s", err, &b)
	}
}
