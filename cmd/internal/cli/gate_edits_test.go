package cli_test

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

var gatedRepository = map[string]string{
	"application.yml": "redisson:\n  lockWatchdogTimeout: 45000\n",
	"Payout.java": `import org.redisson.api.*;
class Payout {
  void run(RedissonClient client) {
    RLock lock = client.getLock("payout");
    lock.lock();
  }
}
`,
	"values.yaml":      "app:\n  leaseDuration: 60s\n  renewDeadline: 15s\n",
	"values-prod.yaml": "app:\n  replicas: 3\n  leaseDuration: 90s\n",
	"lockcheck.yaml": `version: 1
checks:
- name: payout
  protocol: redisson
  config: application.yml
  pause: 8s
  expect: safe
- {name: leader, protocol: k8s, config: [values.yaml, values-prod.yaml], pause: 30s, expect: safe}
`,
}

// naturalEdits each replace a text in one file, or create the file. want is the start of the line that
// fails the gate, and then what it says. It is empty for a harmless edit.
var naturalEdits = []struct{ name, file, old, new, want string }{
	{"a shorter watchdog", "application.yml", "45000", "9000", "application.yml:2:.* tolerates pauses under"},
	{"a fixed lease", "Payout.java", "lock.lock()", "lock.lock(5, TimeUnit.SECONDS)", "Payout.java:5:.* UNSAFE"},
	{"a second lock", "Refund.java", "", "import org.redisson.api.*;\nclass Refund {\n  void run(RLock l) { l.tryLock(1, 3, TimeUnit.SECONDS); }\n}\n", "Refund.java:3:.* UNSAFE"},
	{"a lease from elsewhere", "Payout.java", "lock.lock()", "lock.lock(limit(), TimeUnit.SECONDS)", "Payout.java:5:.* INCOMPLETE: .*cannot compute"},
	{"a new profile", "application-eu.yml", "", "redisson:\n  lockWatchdogTimeout: 6000\n", "application-eu.yml:2:.* UNSAFE"},
	{"a new environment", "values-test.yaml", "", "app:\n  leaseDuration: 20s\n", "values-test.yaml:2:.* UNSAFE"},
	{"an argument in the overlay", "values-prod.yaml", "replicas: 3", "extraArgs: [--leader-elect-lease-duration=20s]", "values-prod.yaml:2:.* INCOMPLETE: .* fails with"},
	{"a second component", "values.yaml", "15s\n", "15s\nwebhook:\n  leaseDuration: 20s\n", "values.yaml:5:.* INCOMPLETE: .* fails with"},
	{"a removed lease", "values-prod.yaml", "90s", "null", "(values|values-prod|lockcheck).yaml:.* (UNSAFE|is not valid)"},
	{"a renamed method", "Payout.java", "void run", "void payAll", ""},
	{"a longer lease", "values-prod.yaml", "90s", "2m", ""},
	{"a comment and other keys", "values.yaml", "app:\n", "# the controller\nimage: app\napp:\n", ""},
}

var printedHint = regexp.MustCompile(`(?m)^    lockcheck (compare .*--update-pins.*)$`)

func TestNaturalEditsOfAGatedRepository(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	write := func(t *testing.T, name, text string) {
		t.Helper()
		if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, edit := range naturalEdits {
		t.Run(edit.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			for name, text := range gatedRepository {
				write(t, name, text)
			}
			if first := clitest.Run(t, "compare", "lockcheck.yaml", "--update-pins"); first.Exit != cli.ExitOK {
				t.Fatalf("the gate fails before the edit:\n%s%s", first.Out, first.Err)
			}
			pinned, err := os.ReadFile("lockcheck.yaml")
			if err != nil {
				t.Fatal(err)
			}

			write(t, edit.file, strings.Replace(gatedRepository[edit.file], edit.old, edit.new, 1))
			gate := clitest.Run(t, "compare", "lockcheck.yaml")
			isHarmless := edit.want == ""
			if (gate.Exit == cli.ExitOK) != isHarmless || !regexp.MustCompile("(?m)^"+edit.want).MatchString(gate.Out) {
				t.Fatalf("exit status %d:\n%s%s", gate.Exit, gate.Out, gate.Err)
			}

			for _, hint := range printedHint.FindAllStringSubmatch(gate.Out, -1) {
				write(t, "lockcheck.yaml", string(pinned))
				after := clitest.Run(t, clitest.Words(t, hint[1])...)
				saysSo := after.Exit == cli.ExitOK && strings.Contains(after.Err, "warning: the gate now ignores")
				exit, verdict := cli.ExitUnsafe, "UNSAFE"
				if strings.Contains(edit.want, "INCOMPLETE") { // only one of several parts fails
					exit, verdict = cli.ExitIncomplete, "INCOMPLETE"
				}
				stillFails := after.Exit == exit && strings.Contains(after.Out, verdict) && !printedHint.MatchString(after.Out)
				if strings.HasSuffix(hint[1], "=ignored") && !saysSo || !strings.HasSuffix(hint[1], "=ignored") && !stillFails {
					t.Errorf("%s ends with exit status %d:\n%s%s", hint[1], after.Exit, after.Out, after.Err)
				}
			}
		})
	}
}
