package batch

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"lockcheck/checker/compare/suite"
	"lockcheck/model/effort"
)

var chart = map[string]string{
	"Chart.yaml":       "{apiVersion: v2, name: app, version: 1.0.0}",
	"values.yaml":      "replicas: 2\nmetrics: {retryPeriod: 30s}\ncontroller:\n  image: app\n  election: {leaseDuration: 85s, renewDeadline: 50s, retryPeriod: 10s}\n",
	"values-prod.yaml": "replicas: 3\ncontroller:\n  election: {leaseDuration: 90s}\n",
	"lockcheck.yaml":   "version: 1\nchecks:\n- {name: a, protocol: k8s, config: [values.yaml#controller, values-prod.yaml], pause: 10s}\n",
	"templates/app.yaml": `apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  containers:
  - name: manager
    args:
    - --v=2
    {{- with (.Values.controller).election }}
    - --lease-duration={{ .leaseDuration }}
    - --renew-deadline={{ .renewDeadline }}
    - --retry-period={{ .retryPeriod }}
    {{- end }}
`,
}

var chartOptions = map[string]string{"leaseDuration": "lease-duration", "renewDeadline": "renew-deadline", "retryPeriod": "retry-period"}

// valuesFiles returns the files that are deployed: the base, and then every overlay.
func valuesFiles() []string {
	overlays, _ := filepath.Glob("values-*.yaml") // the pattern is valid
	return append([]string{"values.yaml"}, overlays...)
}

// An oracle returns the flags that the chart in the working directory deploys. It returns nil if
// the chart cannot be rendered.
type oracle func(t *testing.T) map[string]string

// simulated merges the values as Helm does. It can render only the original template.
func simulated(t *testing.T) map[string]string {
	flags := map[string]string{}
	if text := readFile(t, "templates/app.yaml"); strings.ReplaceAll(text, "--v=3", "--v=2") != chart["templates/app.yaml"] {
		return flags
	}
	for _, name := range valuesFiles() {
		var values map[string]any
		must(t, yaml.Unmarshal([]byte(readFile(t, name)), &values))
		for _, key := range []string{"controller", "election"} {
			if value, has := values[key]; has && value == nil {
				clear(flags)
			}
			values, _ = values[key].(map[string]any)
		}
		for key, flag := range chartOptions {
			if value, has := values[key]; has && value == nil {
				delete(flags, flag)
			} else if has {
				flags[flag] = fmt.Sprint(value)
			}
		}
	}
	return flags
}

func readFile(t *testing.T, name string) string {
	text, err := os.ReadFile(name)
	must(t, err)
	return string(text)
}

func writeFile(t *testing.T, name, text string) {
	must(t, os.MkdirAll(filepath.Dir(name), 0o700))
	must(t, os.WriteFile(name, []byte(text), 0o600))
}

func loadGate(t *testing.T) (*suite.Suite, *Batch) {
	s, err := suite.Load(os.ReadFile, "lockcheck.yaml")
	must(t, err)
	return s, New(s, Options{Workers: 1})
}

// editValues changes a random key of a values file, and reports whether that cannot matter.
func editValues(t *testing.T, r *rand.Rand) (harmless bool) {
	name := valuesFiles()[r.IntN(len(valuesFiles()))]
	var root map[string]any
	must(t, yaml.Unmarshal([]byte(readFile(t, name)), &root))
	mappings := []map[string]any{root}
	for i := 0; i < len(mappings); i++ {
		for _, key := range slices.Sorted(maps.Keys(mappings[i])) {
			if m, ok := mappings[i][key].(map[string]any); ok {
				mappings = append(mappings, m)
			}
		}
	}
	m := mappings[r.IntN(len(mappings))]
	if len(m) == 0 {
		return true
	}
	key := slices.Sorted(maps.Keys(m))[r.IntN(len(m))]
	value, edit := m[key], r.IntN(7)
	delete(m, key)
	switch edit {
	case 0:
		m[[]string{key + "s", key[:len(key)-1], "old_" + key, strings.ToUpper(key)}[r.IntN(4)]] = value
	case 1: // only outwards, so that no mapping holds itself
		root[key] = value
	case 2:
		m["nested"] = map[string]any{key: value}
	case 3:
		m[key] = nil
	case 4:
		if m[key] = value; chartOptions[key] != "" {
			m[key] = fmt.Sprintf("%ds", 10+r.IntN(100))
		}
	case 5:
		m[key] = value // only the format changes
	}
	var node yaml.Node
	must(t, node.Encode(root))
	node.HeadComment, node.Style = "leaseDuration: 1s", []yaml.Style{0, yaml.FlowStyle}[r.IntN(2)]
	text, err := yaml.Marshal(&node)
	must(t, err)
	writeFile(t, name, string(text))
	return edit == 5 || key == "replicas" || key == "image"
}

// editChart makes a random change, and reports whether that cannot matter.
func editChart(t *testing.T, r *rand.Rand) (harmless bool) {
	switch r.IntN(6) {
	case 0:
		texts := []string{"replicas: 9", "controller: {election: {leaseDuration: 60s}}", "controller: {election: null}", "controller: null", "controller: {election: {retryPeriod: null}}"}
		i := r.IntN(len(texts))
		writeFile(t, "values-zone.yaml", texts[i])
		return i == 0
	case 1:
		edits := [][2]string{
			{"--v=2", "--v=3"}, {"    - --renew-deadline={{ .renewDeadline }}\n", ""}, {"- --retry-period", "# - --retry-period"}, {"{{ .leaseDuration }}", "{{ .renewDeadline }}"},
			{").election", ").other"}, {"--lease-duration", "--lease"}, {"    args:", "    unused:"}, {"{{- end }}", "{{- end }}\n    - --lease-duration=70s"},
		}
		i := r.IntN(len(edits))
		writeFile(t, "templates/app.yaml", strings.Replace(readFile(t, "templates/app.yaml"), edits[i][0], edits[i][1], 1))
		return i == 0
	}
	return editValues(t, r)
}

// checkRandomEdits requires that each edit of a pinned chart fails the gate, or leaves it
// checking the deployed values. An edit that cannot matter must pass.
func checkRandomEdits(t *testing.T, rounds int, deployed oracle) {
	r, failed, passed := rand.New(rand.NewPCG(6, 0)), 0, 0
	t.Chdir(t.TempDir())
	pinned := maps.Clone(chart)
	reset := func() {
		must(t, os.RemoveAll("values-zone.yaml"))
		for name, text := range pinned {
			writeFile(t, name, text)
		}
	}
	reset()
	s, first := loadGate(t)
	pins, _, err := first.Repin(t.Context(), s.Gates[0], "")
	must(t, err)
	text, err := suite.WithPins([]byte(chart["lockcheck.yaml"]), pins)
	must(t, err)
	pinned["lockcheck.yaml"] = string(text)
	for range rounds {
		reset()
		harmless := true
		for range 1 + r.IntN(2) {
			harmless = editChart(t, r) && harmless
		}
		_, b := loadGate(t)
		b.planner = first.planner // so that the model is loaded once
		files := fmt.Sprint(readFile(t, "templates/app.yaml"), valuesFiles(), readFile(t, "values.yaml"), readFile(t, "values-prod.yaml"))
		if err := b.Validate(t.Context()); err != nil || b.Comparison.Checks[0].Failed() {
			if failed++; harmless {
				t.Errorf("a harmless edit fails: %v %v\n%s", err, b.Comparison.Checks[0].Differences, files)
			}
			continue
		}
		passed++
		if got, want := b.jobs[0].resolved.Params, deployed(t); want != nil && !maps.Equal(got, want) {
			t.Errorf("the gate passes with %v, but %v is deployed:\n%s", got, want, files)
		}
	}
	if failed < rounds/5 || passed < rounds/5 {
		t.Errorf("%d edits fail and %d pass", failed, passed)
	}
}

func TestRandomEditsOfPinnedChart(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	checkRandomEdits(t, 100, simulated)
}
