package cli_test

import (
	"html"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

var markup = regexp.MustCompile(`(?s)<desc.*?</desc>|</?[a-zA-Z][^<>]*>`)

// pictureSays wants some words in the picture that a command writes, or with a leading "!" wants them absent.
func pictureSays(t *testing.T, command string, wanted ...string) {
	t.Helper()
	got := clitest.Run(t, strings.Fields(command)...)
	if got.Exit != cli.ExitOK && got.Exit != cli.ExitUnsafe {
		t.Fatalf("%s: exit status %d: %s", command, got.Exit, got.Err)
	}
	text := strings.Join(strings.Fields(html.UnescapeString(markup.ReplaceAllString(got.Out, " "))), " ")
	for _, want := range wanted {
		if words, absent := strings.CutPrefix(want, "!"); strings.Contains(text, words) == absent {
			t.Errorf("%s: want %q in %.1500s", command, want, text)
		}
	}
}

// modelInWorkingFolder writes a model, and returns a name for it that has no space.
func modelInWorkingFolder(t *testing.T, text string) string {
	t.Helper()
	folder, name := filepath.Split(clitest.WriteModel(t, text))
	t.Chdir(folder)
	return name
}

func TestTimedPictureHasItsDurations(t *testing.T) {
	type row struct {
		command string
		want    []string
	}
	quick := []row{
		{"graph redlock --ttl 8s --job-time 3s --clock-jump 6s", []string{
			"redlock is UNSAFE", "Durations checked: a lease of 8s; a job of up to 3s; one clock jump of up to 6s.",
			"job 2s until c1 sends a write", "!max-hold", "!--ttl",
		}},
		{"graph redlock --clock-jump 10s", []string{"a lease of 8s; a job of up to 4s; one clock jump of up to 10s.", "!at 0s"}},
		{"graph ttl --pause 45s", []string{"a lease of 30s; a job of 0s; one client pause of 45s.", "at 0s"}},
	}
	slow := []row{
		// A SAFE holds for shorter pauses too, and its title must be true by itself.
		{"graph ttl --ttl 60s --pause 45s", []string{"ttl with --ttl 60s is SAFE", "a job of 0s; one client pause of up to 45s.", "lease of 60s"}},
		{"graph ttl-fencing --job-time 5s --clock-jump 28s", []string{"a job of up to 5s; one clock jump of up to 28s.", "job works for 2s", "!longest step"}},
		{"graph ttl ttl-fencing --pause 45s", []string{"one client pause of 45s.", "0s; one client pause of up to 45s."}},
		{"check ttl-fencing --pause 45s", []string{"Durations checked: a lease of 30s"}}, // it has no run
		{"graph zkqueue --pause 60s --job-time 5s", []string{"a session timeout of 40s, renewed every ≈13.333s; a job of any length; one client pause of 60s."}},
		{"graph zookeeper --session-timeout 60s --pause 50s", []string{"!Durations checked", "Note: the server grants a session of 40s"}},
		{"graph mysql --pause 10h", []string{"--wait-timeout 8h"}},
		{"graph redis --delay 3s --write-timeout 1s", []string{"one delayed message of up to 3s; --write-timeout 1s.", "delayed for 1s"}},
		{"graph ttl --timing bounded", []string{"delayed messages of up to 1s; client pauses of up to 12s.", "paused for 12s"}},
		{"graph etcd --ttl 20s --max-failover 10s", []string{"etcd with --ttl 20s is UNSAFE", "a lease of 20s, renewed every", "; a takeover within 10s.", "!a job", "takeover 10.001s"}},
		{"graph k8s --outage 60s", []string{"a lease of 15s, renewed every 2s; an outage of 60s."}},
		{"graph ttl", []string{"!Durations"}},
	}
	slow = effort.EveryNth(t, 2, slow, func(r row) bool { return r.want[0] == "!Durations" })
	for _, r := range effort.FewerRows(t, quick, append(quick, slow...)) {
		for _, format := range []string{"svg", "dot"} {
			pictureSays(t, r.command+" --format "+format, r.want...)
		}
	}
}

func TestOtherViewsOfATimedRunHaveItsDurations(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for _, view := range []string{"--what lanes", "--what trace", "--format mermaid"} {
		pictureSays(t, "graph ttl --clock-jump 40s "+view, "a lease of 30s", "one clock jump of up to 40s", "!at 0s")
		pictureSays(t, "graph ttl --pause 45s "+view, "a lease of 30s", "one client pause of up to 45s", "at 0s", "at 45s")
	}
	pictureSays(t, "graph ttl --ttl 10s --what depth", "!Durations checked") // it ignores them
}

func TestPictureNamesAWritesTokenOnce(t *testing.T) {
	starter := modelInWorkingFolder(t, specs.Starter)
	pictureSays(t, "graph "+starter, "accepts A's write with token 1: the highest so far was 2")
	pictureSays(t, "graph "+starter+" --fencing", "rejects A's write with token 1: it is older than token 2")
	pictureSays(t, "graph ttl-fencing", "rejects A's write: token 1 is older than token 2")
}

func TestPictureTakesNoOtherDurationForTheRenewal(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	starter, err := os.ReadFile(clitest.HeartbeatFile)
	if err != nil {
		t.Fatal(err)
	}
	model := modelInWorkingFolder(t, strings.ReplaceAll(string(starter), "HEARTBEAT", "UPDATE"))
	pictureSays(t, "graph "+model+" --pause 45s", "a lease of 30s", "!renewed every")
}
