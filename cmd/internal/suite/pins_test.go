package suite

import (
	"strings"
	"testing"
)

func TestWithPinsKeepsTheRest(t *testing.T) {
	const pins = "pins: # reviewed\n  k8s:\n    # the base\n    a.yaml:\n      # for the proxy\n      ttl: ignored 9s # asked\n  # last\n"
	for _, plain := range []string{
		"# top\nversion: 1\n\n# above\n" + pins + "\n# next\nchecks: []\n",
		"\ufeff" + pins + "version: 1\n",
		"version: 1\n" + pins + "...\n",
	} {
		for _, text := range []string{plain, strings.ReplaceAll(plain, "\n", "\r\n")} {
			got, err := WithPins([]byte(text), []Pin{{"k8s", "a.yaml", "ttl", Value{Text: "ignored 8s"}}})
			if want := strings.Replace(text, "9s", "8s", 1); err != nil || string(got) != want {
				t.Errorf("got %q, %v\nwant %q", got, err, want)
			}
		}
	}
}
