//go:build ci

package main

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// recipePatience only ends a test that hangs. It is also the lease, where a recipe takes one.
const recipePatience = 3 * time.Minute

var errLostUpdate = errors.New("an acknowledged update was lost")

// An interruption is how client A's job is disturbed once it has reached a step.
type interruption string

const (
	resumesLast    interruption = "resumes after B's job"
	resumesBetween interruption = "resumes between B's read and write"
	disconnected   interruption = "loses its connections"
	keepsLock      interruption = "keeps the lock while B waits"
	timesOut       interruption = "outlasts its own short lease"
)

// recipeStep is a message to or from a server, counted from 1, or else the job's computation.
type recipeStep struct {
	server  string
	message int
}

func (s recipeStep) String() string {
	if s.message == 0 {
		return "its computation"
	}
	return fmt.Sprintf("message %d of %s", s.message, s.server)
}

// everyTrial runs two workers through all steps and interruptions, and returns the first
// wrong balance.
func (r *recipeRun) everyTrial(t *testing.T, command []string) error {
	gate := newStepGate(t)
	servers := slices.DeleteFunc([]string{r.storage, r.service}, func(addr string) bool { return addr == "" })
	if r.versioned { // its safety does not depend on the lock's messages
		servers = servers[:1]
	}
	a := startRecipeWorker(t, command, gate.listen(t, r.storage), gate.listen(t, r.service))
	b := startRecipeWorker(t, command, r.storage, r.service)
	atComputation := []interruption{keepsLock, resumesLast, resumesBetween, disconnected}
	if r.service == "" && r.db != nil { // these recipes set the timeout themselves
		atComputation = append(atComputation, timesOut)
	}
	for _, how := range atComputation {
		if _, err := r.trial(t, gate, a, b, recipeStep{}, how); err != nil {
			return err
		}
	}
	for _, how := range []interruption{resumesLast, resumesBetween, disconnected} {
		for i, addr := range servers {
			step := recipeStep{addr, 0}
			for reached := true; reached; {
				step.message++
				var err error
				if reached, err = r.trial(t, gate, a, b, step, how); err != nil {
					return err
				}
			}
			if how == resumesLast && step.message <= 4 {
				t.Errorf("only %d messages were interrupted", step.message-1)
			}
			t.Logf("A %s: %d messages of the %s", how, step.message-1, []string{"storage", "lock service"}[i])
		}
	}
	return nil
}

// trial lets A add 1 and B add 2 to a new account. It reports whether A's job has that step.
func (r *recipeRun) trial(t *testing.T, gate *stepGate, a, b *recipeWorker, step recipeStep, how interruption) (reached bool, err error) {
	id, lease := r.openAccount(t), recipePatience
	if how == timesOut || how == disconnected && r.service != "" { // Redisson awaits a lost response for as long
		lease = time.Second
	}
	trapped := gate.arm(step)
	a.start(id, 1, lease)
	for !reached && a.outcome == "" {
		if a.await(t, trapped) || a.computing && step.message == 0 {
			reached = true
		} else {
			a.proceed()
		}
	}
	if !reached {
		gate.open()
	}
	if how != keepsLock && how != timesOut {
		noError(t, r.expire(id))
	}

	b.start(id, 2, recipePatience)
	if how == keepsLock {
		a.finish(t)
	}
	b.await(t, nil)
	if how == resumesBetween && a.hasRead { // before its read, A might wait for B's lock
		gate.open()
		a.finish(t)
	}
	b.finish(t)
	if how == disconnected {
		gate.drop(cmp.Or(step.server, r.storage))
	}
	gate.open()
	a.finish(t)

	balance := r.balance(t, id)
	wrong := fmt.Sprintf("A is stopped at %v and %s: A %s, B %s, balance %d", step, how, a.outcome, b.outcome, balance)
	switch {
	case a.outcome == "acknowledged" && balance&1 == 0 || b.outcome == "acknowledged" && balance&2 == 0:
		return reached, fmt.Errorf("%w: %s", errLostUpdate, wrong)
	case a.outcome == "rejected" && balance&1 != 0 || balance > 3:
		return reached, errors.New("an update was applied wrongly: " + wrong)
	case b.outcome != "acknowledged" || how == keepsLock && a.outcome != "acknowledged":
		return reached, errors.New("an undisturbed job failed: " + wrong)
	}
	return reached, nil
}

// recipeWorker is a process that runs jobs. It reads "ACCOUNT AMOUNT LEASE_MS CALLER", prints
// "read" when the recipe calls the job, waits for a line, and prints the outcome: acknowledged,
// rejected, busy, missing, refused, thrown, or unknown and the error. The callers are:
//
//	fresh        has new connections to storage; all others share a pool of two
//	pooled       does nothing unusual
//	manual       has autocommit off
//	transaction  has begun a transaction
//	throws       has a job that fails
//	cancelled    is cancelled or interrupted during the job
//	ended        is cancelled or interrupted before the call (Go and Java)
//	careless     has a lock without a release method (JavaScript)
//	impatient    waits 200 ms for the lock
//	hasty        is both fresh and impatient
//	threads      runs two jobs in each of four threads, without printing "read"
//
// For each line on file descriptor 3, it cancels its call and prints "cancelled". JavaScript has
// neither that nor the caller hasty.
type recipeWorker struct {
	in, cancellations io.Writer
	lines             chan string
	cancelled         chan struct{}

	computing, hasRead bool
	outcome            string
}

func startRecipeWorker(t *testing.T, command []string, storage, service string) *recipeWorker {
	cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
	login, at := server.PostgresEnv(os.Environ())
	login = slices.DeleteFunc(login, func(v string) bool { return strings.HasPrefix(v, "CONSUL_") })
	cmd.Env = slices.Concat(login, at(storage), []string{"STORAGE_ADDR=" + storage, "LOCK_ADDR=" + service})
	var stderr strings.Builder
	cmd.Stderr = &stderr
	in, err := cmd.StdinPipe()
	noError(t, err)
	out, err := cmd.StdoutPipe()
	noError(t, err)
	requests, cancellations, err := os.Pipe()
	noError(t, err)
	t.Cleanup(func() { _ = errors.Join(requests.Close(), cancellations.Close()) })
	cmd.ExtraFiles = []*os.File{requests}
	noError(t, cmd.Start())
	w := &recipeWorker{in: in, cancellations: cancellations, lines: make(chan string, 4), cancelled: make(chan struct{}, 1)}
	go func() {
		defer close(w.lines)
		for lines := bufio.NewScanner(out); lines.Scan(); {
			if lines.Text() == "cancelled" {
				w.cancelled <- struct{}{}
			} else {
				w.lines <- lines.Text()
			}
		}
	}()
	t.Cleanup(func() {
		if _ = cmd.Wait(); t.Failed() {
			t.Log(stderr.String())
		}
	})
	return w
}

func (w *recipeWorker) start(id, amount int, lease time.Duration) {
	w.startAs("fresh", id, amount, lease)
}

func (w *recipeWorker) startAs(caller string, id, amount int, lease time.Duration) {
	w.hasRead, w.outcome = false, ""
	fmt.Fprintln(w.in, id, amount, lease.Milliseconds(), caller)
}

// await waits for the worker's next line, unless trapped is closed first.
func (w *recipeWorker) await(t *testing.T, trapped <-chan struct{}) (isTrapped bool) {
	select {
	case <-trapped:
		return true
	case line, ok := <-w.lines:
		if !ok {
			t.Fatal("a worker exited")
		}
		if w.computing = line == "read"; w.computing {
			w.hasRead = true
		} else {
			w.outcome = line
		}
	case <-time.After(recipePatience):
		t.Fatal("a worker hangs")
	}
	return false
}

// cancel returns when the call has got its exception, interrupt or cancelled context.
func (w *recipeWorker) cancel(t *testing.T) {
	fmt.Fprintln(w.cancellations)
	select {
	case <-w.cancelled:
	case <-time.After(recipePatience):
		t.Fatal("a worker ignores its cancellation")
	}
}

func (w *recipeWorker) proceed() {
	if w.computing {
		w.computing = false
		fmt.Fprintln(w.in)
	}
}

func (w *recipeWorker) finish(t *testing.T) {
	for w.outcome == "" {
		w.proceed()
		w.await(t, nil)
	}
}

// startAndRead starts a job, and leaves it between its read and its write.
func (w *recipeWorker) startAndRead(t *testing.T, id, amount int) {
	t.Helper()
	w.start(id, amount, recipePatience)
	w.await(t, nil)
	if !w.computing {
		t.Fatalf("the job did not read: %s", w.outcome)
	}
}

func (w *recipeWorker) finishAs(t *testing.T, want string) {
	t.Helper()
	w.finish(t)
	if w.outcome != want {
		t.Errorf("the job's outcome is %s, want %s", w.outcome, want)
	}
}

func (w *recipeWorker) runJob(t *testing.T, id, amount int, want string) {
	t.Helper()
	w.start(id, amount, recipePatience)
	w.finishAs(t, want)
}

// stepGate is a proxy for all connections of one client. From a chosen message on it holds
// all their traffic, which to the servers looks like a pause or a partition.
type stepGate struct {
	mu      sync.Mutex
	opened  *sync.Cond
	trap    recipeStep // counts down
	trapped chan struct{}
	closed  bool
	conns   map[string][]net.Conn // by server
}

func newStepGate(t *testing.T) *stepGate {
	g := &stepGate{conns: map[string][]net.Conn{}}
	g.opened = sync.NewCond(&g.mu)
	t.Cleanup(g.open)
	return g
}

// arm returns a channel that is closed when the step's message is held.
func (g *stepGate) arm(step recipeStep) <-chan struct{} {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.trap, g.trapped = step, make(chan struct{})
	return g.trapped
}

// hold holds all traffic from now on.
func (g *stepGate) hold() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.closed = true
}

// open delivers the held traffic.
func (g *stepGate) open() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.trap, g.closed = recipeStep{}, false
	g.opened.Broadcast()
}

// drop closes the connections to a server. Their held traffic is lost.
func (g *stepGate) drop(upstream string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, conn := range g.conns[upstream] {
		_ = conn.Close()
	}
	delete(g.conns, upstream)
}

// listen returns the gate's address for a server, or "" for none.
func (g *stepGate) listen(t *testing.T, upstream string) string {
	if upstream == "" {
		return ""
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	noError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			remote, err := net.Dial("tcp", upstream)
			if err != nil {
				_ = client.Close()
				continue
			}
			g.mu.Lock()
			g.conns[upstream] = append(g.conns[upstream], client, remote)
			g.mu.Unlock()
			lastSender := new(net.Conn)
			go g.forward(upstream, client, remote, lastSender)
			go g.forward(upstream, remote, client, lastSender)
		}
	}()
	return listener.Addr().String()
}

// forward counts a message whenever a connection's traffic changes direction, so that the
// count does not depend on how TCP splits it.
func (g *stepGate) forward(upstream string, from, to net.Conn, lastSender *net.Conn) {
	defer func() { _ = to.Close() }()
	buffer := make([]byte, 32<<10)
	for {
		n, readErr := from.Read(buffer)
		g.mu.Lock()
		if n > 0 && *lastSender != from && g.trap.server == upstream {
			if g.trap.message--; g.trap.message == 0 {
				g.closed = true
				close(g.trapped)
			}
		}
		*lastSender = from
		for g.closed {
			g.opened.Wait()
		}
		g.mu.Unlock()
		if _, err := to.Write(buffer[:n]); err != nil || readErr != nil {
			return
		}
	}
}
