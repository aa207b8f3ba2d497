// Package command runs a user's lock client as a process that can be paused and
// killed, and parses the lines that it prints.
package command

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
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
	supervisor, pid int
	stdin           io.Writer
	lifeline        io.Closer
	ended           atomic.Bool // the pids may belong to others by now
	exited          chan struct{}
}

// Start starts a command. It calls receive from another goroutine, in order.
func Start(argv, env []string, receive func(Output)) (*Process, error) {
	program, err := ownProgram()
	if err != nil {
		return nil, err
	}
	lifelineEnd, lifeline, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	report, reportEnd, err := os.Pipe()
	if err != nil {
		closeAll(lifelineEnd, lifeline)
		return nil, err
	}
	stdout, stderr := &lineWriter{receive: receive}, &tail{}
	cmd := &exec.Cmd{
		Path: program, Args: append([]string{supervisorName}, argv...), Env: env, Stdout: stdout, Stderr: stderr,
		ExtraFiles: []*os.File{lifelineEnd, reportEnd}, SysProcAttr: &syscall.SysProcAttr{Setpgid: true},
		WaitDelay: 2 * time.Second, // a child that cannot be killed may keep the pipes open
	}
	stdin, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	closeAll(lifelineEnd, reportEnd)
	if err != nil {
		closeAll(lifeline, report)
		return nil, err
	}
	lines := bufio.NewScanner(report)
	lines.Scan()
	pid, err := strconv.Atoi(lines.Text())
	if err != nil {
		closeAll(lifeline, report)
		_ = cmd.Wait()
		return nil, errors.New(cmp.Or(lines.Text(), cmd.ProcessState.String()+stderr.cause()))
	}
	p := &Process{supervisor: cmd.Process.Pid, pid: pid, stdin: stdin, lifeline: lifeline, exited: make(chan struct{})}
	go func() {
		defer close(p.exited)
		lines.Scan()
		p.ended.Store(true)
		_ = cmd.Wait()
		closeAll(lifeline, report)
		stdout.flush()
		receive(Output{Exit: cmp.Or(lines.Text(), cmd.ProcessState.String()) + stderr.cause()})
	}()
	return p, nil
}

func closeAll(files ...io.Closer) {
	for _, f := range files {
		_ = f.Close()
	}
}

// Tell sends a line. A process that has ended ignores it.
func (p *Process) Tell(line string) { fmt.Fprintln(p.stdin, line) }

// Signal sends a signal to the command and its descendants.
func (p *Process) Signal(signal syscall.Signal) {
	if !p.ended.Load() {
		signalAll(p.supervisor, p.pid, signal)
	}
}

// Close kills the command and waits for the last call of receive.
func (p *Process) Close() {
	closeAll(p.lifeline)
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
		w.line = append(w.line, b)
		if b == '\n' || len(w.line) == maxLine {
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
