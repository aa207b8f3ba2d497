package suite

import (
	"strings"
	"testing"
)

const suiteHead = "version: 1\ndefaults: {protocol: k8s, config: base.yaml}\nchecks:\n"

var configEdits = []struct{ name, old, want string }{
	{
		"a scalar",
		"- name: a # ours\n  config: a.yaml # deployed\n\n  # why\n  pause: 5s\n\n# next\n- name: b\n",
		"- name: a # ours\n  config: [a.yaml, 'b,c#d'] # deployed\n\n  # why\n  pause: 5s\n" +
			"- name: a with x # ours\n  config: [x] # deployed\n\n  # why\n  pause: 5s\n\n# next\n- name: b\n",
	},
	{
		"a list, before the name",
		"  - config:\n      - a.yaml # base\n      - z.yaml\n    name: a\nexclude: [x]\n",
		"  - config: [a.yaml, 'b,c#d'] # base\n    name: a\n  - config: [x] # base\n    name: a with x\nexclude: [x]\n",
	},
	{
		"the defaults' files, and a name that is taken",
		"- name: a\n  durations:\n    job-time: 1s\n- name: a with x",
		"- name: a\n  durations:\n    job-time: 1s\n  config: [a.yaml, 'b,c#d']\n- name: a with x (2)\n  durations:\n    job-time: 1s\n  config: [x]\n- name: a with x",
	},
	{
		"a flow mapping",
		"- {name: a, config: a.yaml, # ours\n   pause: 5s}\n",
		"- {name: a, config: [a.yaml, 'b,c#d'], pause: 5s} # ours\n- {name: a with x, config: [x], pause: 5s} # ours\n",
	},
}

var bothEdits = []ConfigEdit{{Line: 4, Files: []string{"a.yaml", "b,c#d"}}, {Line: 4, Files: []string{"x"}, CopyFor: "x"}}

func TestWithConfigsKeepsTheRest(t *testing.T) {
	for _, c := range configEdits {
		for _, lineEnd := range []string{"\n", "\r\n"} {
			got, changes, err := WithConfigs([]byte(strings.ReplaceAll(suiteHead+c.old, "\n", lineEnd)), bothEdits)
			if want := strings.ReplaceAll(suiteHead+c.want, "\n", lineEnd); err != nil || string(got) != want {
				t.Errorf("%s: got %q, %v\nwant %q", c.name, got, err, want)
			}
			if len(changes) != 2 || changes[0] != `the check "a" now has config: [a.yaml, 'b,c#d']` || !strings.HasPrefix(changes[1], `the new check "a with x`) {
				t.Errorf("%s: got the changes %q", c.name, changes)
			}
		}
	}
}

func TestWithConfigsRefusesOtherLayouts(t *testing.T) {
	for _, checks := range []string{"  [{name: a}, {name: b}]", "-\n  name: a", "- {}", "- [", "- name: a\n---\nb: 1"} {
		if got, _, err := WithConfigs([]byte(suiteHead+checks), bothEdits); err == nil {
			t.Errorf("%q became %q", checks, got)
		}
	}
}

func FuzzWithConfigs(f *testing.F) {
	for _, c := range configEdits {
		f.Add(c.old)
	}
	f.Fuzz(func(t *testing.T, checks string) {
		load := func(text []byte) (*Suite, error) {
			return Load(func(string) ([]byte, error) { return text, nil }, "s.yaml")
		}
		before, err := load([]byte(suiteHead + checks))
		if err != nil {
			return
		}
		text, _, err := WithConfigs([]byte(suiteHead+checks), bothEdits)
		if err != nil {
			return
		}
		// The caller refuses a text that is invalid, but would write any other.
		if after, err := load(text); err == nil && len(after.Checks) <= len(before.Checks) {
			t.Errorf("%q became %q", checks, text)
		}
	})
}
