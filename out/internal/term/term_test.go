package term

import (
	"math"
	"strconv"
	"strings"
	"testing"
)

// Text from a model cannot control the terminal.
func TestSanitize(t *testing.T) {
	for _, c := range []struct {
		text, want string
		colour     bool
	}{
		{"a\x1b[31mb\x1b]0;title\x07c\r\n", "a·[31mb·]0;title·c·\n", false},
		{"\x1b[1mbold\x1b[0m \x1b[2J\u009b2J\n", "\x1b[1mbold\x1b[0m ·[2J·2J\n", true},
		{"\x1b[8mconcealed", "·[8mconcealed", true},
		{"größe → é\n", "größe → é\n", false},
		{"SAFE \u202eEFASNU\u2066", "SAFE ·EFASNU·", false},
	} {
		if got := Sanitize(c.text, c.colour); got != c.want {
			t.Errorf("Sanitize(%q, %v) = %q, want %q", c.text, c.colour, got, c.want)
		}
	}
}

// Each colour has a WCAG contrast of at least 3.9 on black and on white.
func TestColoursSuitDarkAndLight(t *testing.T) {
	for _, s := range []Style{Bad, Good, Caution} {
		_, code, _ := strings.Cut(escapes[s], "38;5;")
		n, err := strconv.Atoi(strings.TrimSuffix(code, "m"))
		if err != nil {
			t.Fatalf("%q depends on the terminal's theme", escapes[s])
		}
		linear := func(level int) float64 {
			return math.Pow(([]float64{0, 95, 135, 175, 215, 255}[level%6]/255+0.055)/1.055, 2.4)
		}
		n -= 16
		luminance := 0.2126*linear(n/36) + 0.7152*linear(n/6) + 0.0722*linear(n) + 0.05
		if contrast := min(luminance/0.05, 1.05/luminance); contrast < 3.9 {
			t.Errorf("%q has a contrast of %.1f", escapes[s], contrast)
		}
	}
}
