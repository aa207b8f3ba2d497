//go:build ci

package browser

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
)

// What all tests share.
var (
	program = "lockcheck" // from PATH if -site is given
	modules string        // the npm packages
	axe     string        // the accessibility checker
	browser context.Context
	tools   string // a copy of this folder with its npm packages, beside a copy of ../web
	sites   struct{ served, exported string }

	exported string // the folder of the exported site
)

var (
	site     = flag.String("site", "", "test the studio at this `URL` instead of building one")
	packaged = flag.String("program", "", "test the lockcheck at this `path`, which includes the WebAssembly, instead of building one")
)

func TestMain(m *testing.M) {
	flag.Parse()
	status, err := setUp(m)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		status = 1
	}
	os.Exit(status)
}

func setUp(m *testing.M) (int, error) {
	dir, err := os.MkdirTemp("", "lockcheck-studio")
	if err != nil {
		return 1, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	if err := installTools(dir); err != nil {
		return 1, err
	}
	modules = filepath.Join(tools, "node_modules")
	script, err := os.ReadFile(filepath.Join(modules, "axe-core", "axe.min.js"))
	if err != nil {
		return 1, err
	}
	axe = string(script)
	sites.served, sites.exported = *site, *site
	if *site == "" {
		program = cmp.Or(*packaged, filepath.Join(dir, "lockcheck"))
		exported = filepath.Join(dir, "site")
		if err := build(program, exported); err != nil {
			return 1, err
		}
		stop, err := serve(program)
		if err != nil {
			return 1, err
		}
		defer stop()
		files := httptest.NewServer(http.FileServer(http.Dir(exported)))
		defer files.Close()
		sites.exported = files.URL + "/"
	}

	chromium, err := findChromium()
	if err != nil {
		return 1, err
	}
	// The pages are our own, and in a container there may be no sandbox.
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(chromium), chromedp.NoSandbox, chromedp.WSURLReadTimeout(patience))
	allocator, cancel := chromedp.NewExecAllocator(context.Background(), options...)
	defer cancel()
	var closeBrowser context.CancelFunc
	browser, closeBrowser = chromedp.NewContext(allocator, chromedp.WithErrorf(complain))
	defer closeBrowser()
	if err := chromedp.Run(browser); err != nil {
		return 1, fmt.Errorf("%s: %w", chromium, err)
	}
	return m.Run(), nil
}

// run runs a command in a directory. Its error includes the output.
func run(dir string, command ...string) error {
	c := exec.Command(command[0], command[1:]...)
	c.Dir = dir
	if output, err := c.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w\n%s", strings.Join(command, " "), err, output)
	}
	return nil
}

// build covers both sources of the WebAssembly: it exports the site as in a fresh clone,
// and then builds the program as a release does. A packaged program only exports the site.
func build(program, site string) error {
	if *packaged != "" {
		return run(filepath.Dir(site), program, "studio", "--export", site) // outside the clone, it cannot build an engine
	}
	if err := os.RemoveAll("../web/checker.wasm.gz"); err != nil {
		return err
	}
	compile := []string{"go", "build", "-trimpath", "-o", program, "./cmd/lockcheck"}
	for _, command := range [][]string{compile, {program, "studio", "--export", site}, {"go", "generate", "./cmd/internal/studio"}, compile} {
		if err := run("../../../..", command...); err != nil {
			return err
		}
	}
	return nil
}

// serve starts the studio, and reads its address from the line that says it.
func serve(program string) (stop func(), err error) {
	c := exec.Command(program, "studio", "--no-open", "--listen", "127.0.0.1:0")
	c.Stderr = os.Stderr
	out, err := c.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := c.Start(); err != nil {
		return nil, err
	}
	stop = func() {
		_ = c.Process.Signal(os.Interrupt)
		_ = c.Wait()
	}
	line, err := bufio.NewReader(out).ReadString('\n')
	address, found := strings.CutPrefix(strings.TrimSpace(line), "The studio is at ")
	if err != nil || !found {
		stop()
		return nil, fmt.Errorf("studio says %q, and not where it is: %w", line, err)
	}
	sites.served = address
	return stop, nil
}

// installTools sets up tools in dir.
func installTools(dir string) error {
	tools = filepath.Join(dir, "browser")
	if err := errors.Join(os.Mkdir(tools, 0o755), os.CopyFS(filepath.Join(dir, "web"), os.DirFS("../web"))); err != nil {
		return err
	}
	for _, name := range []string{"package.json", "package-lock.json", "oxlintrc.json", "tsconfig.json", "types.ts", "vendor.js"} {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(tools, name), text, 0o644); err != nil {
			return err
		}
	}
	return run(tools, "npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline")
}

// place is where the engine runs, as a test sees it.
type place struct{ name, site string }

var (
	inBrowser = func() place { return place{"browser", sites.exported} }
	inProgram = func() place { return place{"server", sites.served} }
)

// each runs a test with the engine in the browser, and with that of the program.
func each(t *testing.T, test func(t *testing.T, p place)) {
	for _, p := range []place{inBrowser(), inProgram()} {
		t.Run(p.name, func(t *testing.T) { test(t, p) })
	}
}
