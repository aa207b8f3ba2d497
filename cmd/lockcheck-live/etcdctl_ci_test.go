//go:build ci

package main

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"syscall"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

// A supervisor or a timeout may kill only etcdctl, so a SAFE for crashes must state its condition.
func TestKilledEtcdctlLeavesItsCommandRunning(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	addr := startServer(t, server.Etcd.Stock()).Addr
	folder := t.TempDir()
	lock := func(ttl, job string) *exec.Cmd {
		cmd := exec.CommandContext(t.Context(), "etcdctl", "lock", "--ttl", ttl, "lock", "--", "sh", "-c", job)
		cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "ETCDCTL_ENDPOINTS=" + addr}
		cmd.Dir = folder
		return cmd
	}

	// A's command writes only after B's has, which waits for A's lease to expire.
	var a *exec.Cmd
	await(t, func() bool { // under load, so short a lease can expire before the command starts
		a = lock("2", `echo started; until [ -s data ]; do sleep 0.1; done; echo A >>data`)
		a.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		output := must(a.StdoutPipe())(t)
		noError(t, a.Start())
		group := -a.Process.Pid
		t.Cleanup(func() { _ = syscall.Kill(group, syscall.SIGKILL) }) // the command has usually ended
		return bufio.NewScanner(output).Scan()
	})
	noError(t, a.Process.Kill())
	_ = a.Wait() // it reports the kill
	noError(t, lock("600", "echo B >>data").Run())
	await(t, func() bool { return string(must(os.ReadFile(filepath.Join(folder, "data")))(t)) == "B\nA\n" })

	safe := must(exec.Command(program, "check", "etcdctl", "--faults", "crash").Output())(t)
	fault := regexp.MustCompile(`(?s)command\s+dies\s+with\s+etcdctl.*?--faults\s+([\w-]+)`).FindSubmatch(safe)
	if fault == nil {
		t.Fatalf("the SAFE lacks its condition:\n%s", safe)
	}
	dropped := exec.Command(program, "check", "etcdctl", "--quiet", "--faults", fmt.Sprintf("crash,%s", fault[1]))
	if output, _ := dropped.Output(); dropped.ProcessState.ExitCode() != 1 {
		t.Errorf("the check without that condition is not UNSAFE:\n%s", output)
	}
}
