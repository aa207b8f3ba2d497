package cli_test

import (
	"os"
	"testing"

	"lockcheck/cmd/internal/cli"
)

// statusFile is the variable that turns the test binary into lockcheck. It names
// the file that receives the process's final /proc status.
const statusFile = "LOCKCHECK_TEST_STATUS"

// TestMain has no build tag, or CI would run all tests again under that tag.
func TestMain(m *testing.M) {
	if file := os.Getenv(statusFile); file != "" {
		env := cli.System()
		env.Cache = file + ".cache" // not the user's
		exit := cli.Main(os.Args[1:], env)
		status, _ := os.ReadFile("/proc/self/status")
		_ = os.WriteFile(file, status, 0o600)
		os.Exit(int(exit))
	}
	os.Exit(m.Run())
}
