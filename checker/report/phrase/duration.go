package phrase

import (
	"strings"
	"time"
)

// RoundDuration shortens a duration that is not exact, such as "about 3.333333333s", to
// milliseconds. It returns any other text unchanged.
// It is for text that a program reads from JSON. A renderer has the value, and uses report.Approximate.
func RoundDuration(text string) string {
	value, inexact := strings.CutPrefix(text, "about ")
	if !inexact {
		return text
	}
	d, err := time.ParseDuration(value)
	if err != nil || d < time.Second {
		return text
	}
	return "about " + d.Round(time.Millisecond).String()
}
