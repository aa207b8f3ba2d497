// Package server runs throwaway lock servers on loopback, each with its own ports
// and directory. It never connects to a server that it did not start.
package server

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

// Group owns servers and their files. It is not safe for concurrent use.
type Group struct {
	ctx     context.Context
	cancel  context.CancelCauseFunc
	timeout time.Duration
	servers []*Server
}

// NewGroup returns a group whose servers must start within timeout, and a context
// that ends, with the reason as its cause, if one of them dies.
func NewGroup(ctx context.Context, timeout time.Duration) (*Group, context.Context) {
	g := &Group{timeout: timeout}
	g.ctx, g.cancel = context.WithCancelCause(ctx)
	return g, g.ctx
}

// Close stops all servers and removes their files.
func (g *Group) Close() {
	for _, s := range g.servers {
		s.Stop()
		_ = os.RemoveAll(s.dir)
	}
	g.cancel(nil)
}

// Server is one server process.
type Server struct {
	Addr    string
	Version string // with the product's name

	group    *Group
	product  *Product
	program  string
	args     []string
	dir      string
	user     *syscall.Credential // nil: the current user
	process  *os.Process
	exited   chan struct{}
	stopping atomic.Bool

	env         []string // added to the environment
	clockOffset time.Duration
}

// Start starts a server and waits until it serves requests.
func (g *Group) Start(p *Product) (*Server, error) {
	s := &Server{group: g, product: p}
	var err error
	if s.program, err = p.find(); err != nil {
		return nil, err
	}
	if s.dir, err = os.MkdirTemp("", "lockcheck-live-"); err != nil {
		return nil, err
	}
	g.servers = append(g.servers, s)
	ports, err := reservePorts(3)
	if err != nil {
		return nil, err
	}
	s.Addr = loopback + ":" + ports[0]
	if err := p.configure(s, ports); err != nil {
		return nil, err
	}
	return s, s.RestartWith(p.settings...)
}

// RestartWith is [Server.Restart] with further arguments, which later restarts keep.
func (s *Server) RestartWith(settings ...string) error {
	s.args = append(s.args, settings...)
	return s.Restart()
}

// Dir returns the directory with the server's files.
func (s *Server) Dir() string { return s.dir }

// Stop ends the server without a clean shutdown, like a crash.
func (s *Server) Stop() {
	if s.process == nil {
		return
	}
	s.stopping.Store(true)
	_ = s.process.Signal(s.product.stop)
	select {
	case <-s.exited:
	case <-time.After(5 * time.Second):
		_ = s.process.Kill()
		<-s.exited
	}
	s.removeClockFiles()
	s.process = nil
}

// Restart stops the server if it runs, and starts it with the same address and files.
func (s *Server) Restart() error {
	s.Stop()
	logName := filepath.Join(s.dir, "output.log")
	log, err := os.Create(logName)
	if err != nil {
		return err
	}
	cmd := s.command(context.Background(), s.program, s.args...)
	cmd.Stdout, cmd.Stderr = log, log
	err = cmd.Start()
	_ = log.Close()
	if err != nil {
		return fmt.Errorf("%s does not start: %w", s.product.name, err)
	}
	s.process, s.exited = cmd.Process, make(chan struct{})
	s.stopping.Store(false)
	go func() {
		defer close(s.exited)
		_ = cmd.Wait()
		_ = cmd.Cancel() // its children
		if !s.stopping.Load() {
			output, _ := os.ReadFile(logName)
			s.group.cancel(fmt.Errorf("%s died (%v); its last output was %q", s.product.name, cmd.ProcessState, lastLine(output)))
		}
	}()
	ctx, cancel := s.startContext()
	defer cancel()
	return Poll(ctx, func() (bool, error) {
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		return s.product.ready(ctx, s.Addr), nil
	})
}

func (s *Server) startContext() (context.Context, context.CancelFunc) {
	g := s.group
	return context.WithTimeoutCause(g.ctx, g.timeout, fmt.Errorf("%s was not ready within %v", s.product.name, g.timeout))
}

// command runs in its own process group, so that Ctrl-C reaches only this program
// and cancelling reaches all children.
func (s *Server) command(ctx context.Context, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Dir = s.dir
	// These variables would configure the server as part of the user's own cluster.
	cmd.Env = slices.DeleteFunc(os.Environ(), func(v string) bool {
		return strings.HasPrefix(v, "ETCD_") || strings.HasPrefix(v, "CONSUL_") || strings.HasPrefix(v, "PG")
	})
	cmd.Env = append(cmd.Env, s.env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Credential: s.user}
	dieWithParent(cmd.SysProcAttr, s.product.stop)
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	return cmd
}

// run runs a set-up command and returns its output.
func (s *Server) run(program string, args ...string) (string, error) {
	ctx, cancel := s.startContext()
	defer cancel()
	output, err := s.command(ctx, program, args...).CombinedOutput()
	if ctx.Err() != nil {
		return "", context.Cause(ctx)
	}
	if err != nil {
		return "", fmt.Errorf("%s: %s failed (%w): %q", s.product.name, filepath.Base(program), err, lastLine(output))
	}
	return string(output), nil
}

func lastLine(output []byte) string {
	text := strings.TrimSpace(string(output))
	return text[strings.LastIndexByte(text, '\n')+1:]
}

// Poll calls done until it returns true or an error, or ctx ends.
func Poll(ctx context.Context, done func() (bool, error)) error {
	for {
		if ok, err := done(); ok || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-time.After(10 * time.Millisecond):
		}
	}
}
