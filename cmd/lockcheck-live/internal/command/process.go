// Package command runs a user's lock client as a process that can be paused and
// killed, and parses the lines that it prints.
package command

import (
	"bytes"
	"fmt"
	"io"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Output is a line of standard output or, last of all, the end of the process.
type Output struct {
	Line string
	Exit string // the exit status and the most telling line of standard error
}

// Process is a command with its descendants. It is safe for concurrent use.
type Process struct {
	pid    int
	stdin  io.Writer
	exited chan struct{}

	mu     sync.Mutex
	groups []int     // the process groups; nil once they are gone
	guard  io.Writer // the input of guardScript
}

// guardScript kills the process groups that it has read once its input ends, which
// also happens if this program is killed. A stopped process would never notice that.
const guardScript = `while read -r group; do groups="$groups -$group"; done; kill -s KILL -- $groups`

// Start starts a command. It calls receive from another goroutine, in order.
func Start(argv, env []string, receive func(Output)) (*Process, error) {
	guard := exec.Command("/bin/sh", "-c", guardScript)
	guard.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	guardInput, err := guard.StdinPipe()
	if err != nil {
		return nil, err
	}
	if err := guard.Start(); err != nil {
		return nil, err
	}
	stopGuard := func() { _, _ = guard.Process.Kill(), guard.Wait() }

	cmd := exec.Command(argv[0], argv[1:]...)
	stdout, stderr := &lineWriter{receive: receive}, &tail{}
	cmd.Env, cmd.Stdout, cmd.Stderr = env, stdout, stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.WaitDelay = 2 * time.Second // a child may keep the pipes open
	stdin, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		stopGuard()
		return nil, err
	}
	p := &Process{pid: cmd.Process.Pid, stdin: stdin, exited: make(chan struct{}), guard: guardInput}
	p.addGroup(p.pid)
	go func() {
		defer close(p.exited)
		_ = cmd.Wait()
		p.Signal(syscall.SIGKILL)
		p.mu.Lock()
		p.groups = nil
		p.mu.Unlock()
		stopGuard()
		stdout.flush()
		receive(Output{Exit: cmd.ProcessState.String() + stderr.cause()})
	}()
	return p, nil
}

func (p *Process) addGroup(group int) {
	if !slices.Contains(p.groups, group) {
		p.groups = append(p.groups, group)
		fmt.Fprintln(p.guard, group)
	}
}

// Tell sends a line. A process that has ended ignores it.
func (p *Process) Tell(line string) { fmt.Fprintln(p.stdin, line) }

// Track finds descendants in other process groups, as timeout(1) and setsid(1) make
// them, so that signals reach them even after their parent has ended.
func (p *Process) Track() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.groups == nil {
		return
	}
	walk(p.pid, func(pid int, _ string) {
		if group, err := syscall.Getpgid(pid); err == nil && group == pid {
			p.addGroup(group)
		}
	})
}

// Signal sends a signal to the command and its descendants.
func (p *Process) Signal(signal syscall.Signal) {
	p.Track()
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, group := range p.groups {
		_ = syscall.Kill(-group, signal)
	}
}

// Close kills the command and waits for the last call of receive.
func (p *Process) Close() {
	p.Signal(syscall.SIGKILL)
	<-p.exited
}

const maxLine = 4096

// lineWriter passes on the lines that are not blank.
type lineWriter struct {
	receive func(Output)
	line    []byte
}

func (w *lineWriter) Write(data []byte) (int, error) {
	for _, b := range data {
		if w.line = append(w.line, b); b == '\n' || len(w.line) == maxLine {
			w.flush()
		}
	}
	return len(data), nil
}

func (w *lineWriter) flush() {
	if line := bytes.TrimSpace(w.line); len(line) > 0 {
		w.receive(Output{Line: string(line)})
	}
	w.line = w.line[:0]
}

// tail keeps the end of standard error.
type tail struct{ text []byte }

func (t *tail) Write(data []byte) (int, error) {
	t.text = append(t.text, data...)
	t.text = t.text[max(0, len(t.text)-4*maxLine):]
	return len(data), nil
}

// Runtimes indent the frames of a stack trace, but not its message.
var errorLine = regexp.MustCompile(`(?im)^(\S.*)?(error|exception|panic|fatal).*`)

func (t *tail) cause() string {
	text := strings.TrimSpace(string(t.text))
	if text == "" {
		return ""
	}
	line := text[strings.LastIndexByte(text, '\n')+1:]
	if found := errorLine.FindAllString(text, -1); found != nil {
		line = found[len(found)-1]
	}
	return fmt.Sprintf(": %.200s", line)
}
