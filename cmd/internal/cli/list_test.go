package cli_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// fitsScreens checks the size of a text on a terminal.
func fitsScreens(t *testing.T, command string, maxLines int) string {
	t.Helper()
	var stdout, stderr bytes.Buffer
	env := clitest.Env(&stdout, &stderr)
	env.OutTerminal = true
	if exit := cli.Main(strings.Fields(command), env); exit != cli.ExitOK {
		t.Fatalf("%s: exit status %d: %s", command, exit, &stderr)
	}
	lines := slices.Collect(strings.Lines(stdout.String()))
	if len(lines) > maxLines {
		t.Errorf("%s: %d lines, want at most %d", command, len(lines), maxLines)
	}
	for _, line := range lines {
		if len([]rune(line)) > 81 {
			t.Errorf("%s: too wide: %s", command, line)
		}
	}
	return stdout.String()
}

func TestListOnATerminal(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	names := strings.Fields(strings.ReplaceAll(fitsScreens(t, "list", 25), ",", ""))
	for _, e := range entries {
		if (e.Base != "" || e.Name+".murphi" == e.Spec) && !slices.Contains(names, e.Name) {
			t.Errorf("list omits %s", e.Name)
		}
	}
	if slices.Contains(names, "zkqueue-herd") {
		t.Error("list shows a variant")
	}
	for terminal, piped := range map[string]string{"list --all": "list", "list stuck": "list stuck"} {
		if fitsScreens(t, terminal, 1000) != clitest.Run(t, strings.Fields(piped)...).Out {
			t.Errorf("%s on a terminal differs from %s in a pipe", terminal, piped)
		}
	}
}

func TestShowOnATerminal(t *testing.T) {
	names := []string{"ttl", "redlock", "zkqueue", "redisson", "patroni", clitest.TextbookFile("ttl")}
	maxLines := 60
	if effort.Includes(t, effort.Exhaustive) {
		names, maxLines = specs.KnownNames(), 75 // some entries have many notes
	}
	for _, name := range names {
		if text := fitsScreens(t, "show "+name, maxLines); !strings.Contains(text, "lockcheck show "+name+" --all") {
			t.Errorf("show %s does not lead to the rest:\n%s", name, text)
		}
	}
	if fitsScreens(t, "show lease --all", 100) != clitest.Run(t, "show", "lease").Out {
		t.Error("show --all on a terminal differs from show in a pipe")
	}
}

func TestListFindsSymptomsAndAPINames(t *testing.T) {
	want := map[string][]string{
		"SETNX": {"redis"}, "campaign": {"etcd-no-recheck"}, "controller-runtime": {"k8s-lease"}, "stuck": {"liquibase", "terraform"},
	}
	measured, err := specs.Expected()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range measured {
		if slices.Contains(e.Default().Violated, "recoverable") {
			want["stuck"] = append(want["stuck"], e.Name)
		}
	}
	for word, names := range want {
		got := clitest.Run(t, "list", word).Out
		for _, name := range names {
			if !strings.Contains(got, " "+name+":") {
				t.Errorf("list %s omits %s", word, name)
			}
		}
		if strings.Contains(got, "ttl-fencing:") {
			t.Errorf("list %s selects too much:\n%s", word, got)
		}
	}
}
