package suite

import (
	"strings"
	"testing"
)

func TestWithPinsKeepsTheRest(t *testing.T) {
	const pins = "pins: # reviewed\n  k8s:\n    # the base\n    a.yaml:\n      # for the proxy\n      ttl: ignored 9s # asked\n  # last\npins-version: 5\n"
	for _, plain := range []string{
		"# top\nversion: 1\n\n# above\n" + pins + "\n# next\nchecks: []\n",
		"\ufeff" + pins + "version: 1\n",
		"version: 1\n" + pins + "...\n",
	} {
		for _, text := range []string{plain, strings.ReplaceAll(plain, "\n", "\r\n")} {
			got, err := WithPins([]byte(text), []Pin{{"k8s", "a.yaml", "ttl", Value{Text: "ignored 8s"}, ""}})
			if want := strings.Replace(text, "9s", "8s", 1); err != nil || string(got) != want {
				t.Errorf("got %q, %v\nwant %q", got, err, want)
			}
		}
	}
}

func TestWithPinsKeepsEveryComment(t *testing.T) {
	const head = "pins:\n  k8s:\n    a.yaml:\n"
	pins := []Pin{{"k8s", "a.yaml", "a", Value{Text: Read}, ""}, {"k8s", "a.yaml", "b #", Value{Text: Read}, ""}, {"k8s", "a.yaml", "c", Value{Text: Read}, ""}}
	indent := strings.NewReplacer(">", "      ").Replace
	for _, c := range []struct{ old, want string }{
		{">a: read\n># below a\n\n># above c\n>c: read   # beside\n", ">a: read\n># below a\n>'b #': read\n\n># above c\n>c: read   # beside\n"},
		{">a: read\n># above\n>gone: read # beside\n", ">a: read\n># above\n># beside\n>'b #': read\n>c: read\n"},
		{">\"b #\": read # it's \"b\"\n", ">a: read\n>'b #': read # it's \"b\"\n>c: read\n"},
		{">{a: read, # one\n>c: read} # two\n", ">a: read # one\n>'b #': read\n>c: read # two\n"},
	} {
		want := head + indent(c.want) + "pins-version: 5\n"
		for _, text := range []string{head + indent(c.old), want} {
			if got, err := WithPins([]byte(text), pins); err != nil || string(got) != want {
				t.Errorf("got %v\n%swant\n%s", err, got, want)
			}
		}
	}
}
