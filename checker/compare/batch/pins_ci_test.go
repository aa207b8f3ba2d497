//go:build ci

package batch

import (
	"os/exec"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"lockcheck/model/effort"
)

func TestRandomEditsAgainstHelm(t *testing.T) {
	if _, err := exec.LookPath("helm"); err != nil {
		t.Skip("needs helm, which .ci/run installs")
	}
	rounds, rendered := effort.Size(60, 60, 60, 200), 0
	checkRandomEdits(t, rounds, func(t *testing.T) map[string]string {
		out, err := exec.CommandContext(t.Context(), "helm", "template", ".", "--values", strings.Join(valuesFiles(), ",")).Output()
		if err != nil {
			return nil
		}
		rendered++
		var pod struct {
			Spec struct{ Containers []struct{ Args []string } }
		}
		must(t, yaml.Unmarshal(out, &pod))
		flags := map[string]string{}
		for _, arg := range pod.Spec.Containers[0].Args {
			if name, value, _ := strings.Cut(strings.TrimPrefix(arg, "--"), "="); name != "v" && value != "" {
				flags[name] = value
			}
		}
		return flags
	})
	if rendered < rounds/5 {
		t.Errorf("Helm rendered only %d charts", rendered)
	}
	t.Logf("Helm rendered %d charts", rendered)
}
