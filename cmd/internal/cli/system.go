package cli

import (
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"syscall"
	"time"

	"golang.org/x/term"

	"lockcheck/checker/plan"
	"lockcheck/checker/visited/disk"
)

// System is the world as it is: the process's streams, environment and
// signals.
func System() Env {
	program, _ := os.Executable()
	// A reader that goes away is no reason to die before the exit status says
	// what was found; see quietPipe.
	signal.Ignore(syscall.SIGPIPE)
	if os.Getenv("GOGC") == "" {
		keepHeapRoom(struct{}{})
	}
	if memory := plan.DefaultMemory(); memory > 0 && os.Getenv("GOMEMLIMIT") == "" {
		disk.LimitHeap(memory) // or garbage could double it; --memory sets its own limit
	}
	stdout, err := os.Stdout.Stat()
	return Env{
		In: os.Stdin, Out: os.Stdout, Err: os.Stderr,
		OutTerminal: term.IsTerminal(int(os.Stdout.Fd())),
		ErrTerminal: term.IsTerminal(int(os.Stderr.Fd())),
		OutSize:     stdoutSize,
		OutPipe:     err == nil && stdout.Mode()&os.ModeNamedPipe != 0,
		Getenv:      os.Getenv,
		Interrupts:  interrupts,
		Program:     program,
		Cache:       cacheFolder(os.UserCacheDir),
		Build:       disk.BuildID,
		Open:        openBrowser,
		Kill:        func(e Exit) { os.Exit(int(e)) },
	}
}

// stdoutSize returns zeros if stdout is no terminal.
func stdoutSize() (columns, rows int) {
	columns, rows, _ = term.GetSize(int(os.Stdout.Fd()))
	return columns, rows
}

// cacheFolder returns where results are cached, or "" for nowhere. It honours XDG_CACHE_HOME on every
// system, whereas [os.UserCacheDir] ignores it on macOS and Windows.
func cacheFolder(systemDefault func() (string, error)) string {
	parent := os.Getenv("XDG_CACHE_HOME")
	if parent == "" {
		parent, _ = systemDefault() // empty if the user has no home folder
	}
	if !filepath.IsAbs(parent) {
		return ""
	}
	return filepath.Join(parent, "lockcheck")
}

// keepHeapRoom lets a small heap grow to about 40 MiB before each collection. Everyday checks
// keep little alive, and collecting at twice that costs them a fifth of their time.
func keepHeapRoom(struct{}) {
	const room, least = 40 << 20, 6 << 20
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	debug.SetGCPercent(max(100, int(100*room/max(live[0].Value.Uint64(), least))-100))
	runtime.AddCleanup(new([64]byte), keepHeapRoom, struct{}{}) // again after the next collection
}

// openBrowser starts the browser of the desktop, and does not wait for it.
func openBrowser(url string) error {
	words := []string{"xdg-open"}
	switch runtime.GOOS {
	case "darwin":
		words = []string{"open"}
	case "windows":
		words = []string{"rundll32", "url.dll,FileProtocolHandler"}
	}
	cmd := exec.Command(words[0], append(words[1:], url)...)
	if err := cmd.Start(); err != nil {
		return err
	}
	go func() { _ = cmd.Wait() }()
	return nil
}

// interrupts delivers Ctrl-C, SIGTERM and SIGHUP until the returned function is called.
func interrupts() (<-chan struct{}, func()) {
	signals := make(chan os.Signal, 2)
	presses := make(chan struct{}, 2)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	if !signal.Ignored(syscall.SIGHUP) { // nohup must keep a long search running
		signal.Notify(signals, syscall.SIGHUP)
	}
	go func() {
		// timeout(1) signals the process and then its group: that is one request.
		const echo = 500 * time.Millisecond
		var last time.Time
		for s := range signals {
			if s != os.Interrupt && time.Since(last) < echo {
				continue
			}
			last = time.Now()
			presses <- struct{}{}
		}
	}()
	return presses, func() {
		signal.Stop(signals)
		close(signals)
	}
}

// colour decides whether a result on stdout is coloured.
func (a *app) colour(choice string) bool {
	switch choice {
	case "always":
		return true
	case "never":
		return false
	}
	if force := a.env.Getenv("CLICOLOR_FORCE"); force != "" && force != "0" {
		return true
	}
	return a.env.OutTerminal && a.env.Getenv("NO_COLOR") == "" && !a.env.isDumb()
}
