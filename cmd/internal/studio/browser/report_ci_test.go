//go:build ci

package browser

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// asked are the checks whose pages are looked at.
var asked = []struct {
	name, command string
	exit          int
}{
	{"ttl", "check ttl", 1},
	{"redlock", "check redlock --faults pause=1", 1},
	{"clock-jump", "check redlock-clock-jump", 1},
	{"bounded", "check ttl --timing bounded --faults none --work 40s", 1}, // a pause would add steps that the JSON lacks
	{"outage", "check k8s --outage 60s", 1},
	{"etcd", "check etcd", 1},
	{"safe", "check zkqueue-fencing", 0},
	{"walks", "simulate ttl --seed 1 --runs 200", 1},
}

// answer is what the program says, as a page and as JSON.
type answer struct {
	page string // its file
	result
}

// result is what the tests read of the JSON form.
type result struct {
	Verdict    string
	Properties []struct {
		Name, Verdict string
		Trace         *trace
	}
}

type trace struct {
	Start map[string]any
	Steps []struct {
		Fault   *string
		Changes []change
	}
}

type change struct {
	Path     string
	From, To any
}

// ask runs the program.
func ask(t *testing.T, command string, exit int) *answer {
	t.Helper()
	dir := t.TempDir()
	a := &answer{page: filepath.Join(dir, "page.html")}
	file := filepath.Join(dir, "result.json")
	args := append(strings.Fields(command), "--quiet", "--report", "html="+a.page, "--report", "json="+file)
	text, err := exec.Command(program, args...).CombinedOutput()
	if status := exitOf(err); status != exit {
		t.Fatalf("%s: exit status %d, want %d: %s", command, status, exit, text)
	}
	text, err = os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(text, &a.result); err != nil {
		t.Fatal(err)
	}
	return a
}

func exitOf(err error) int {
	if err == nil {
		return 0
	}
	if e, ok := err.(*exec.ExitError); ok {
		return e.ExitCode()
	}
	return -1
}

// shown is the counterexample that the page is about; nil if there is none.
func (a *answer) shown() *trace {
	for _, p := range a.Properties {
		if p.Trace != nil {
			return p.Trace
		}
	}
	return nil
}

// reportLook is how a report is looked at.
type reportLook struct {
	width  int64
	scheme string // "dark" or "light"
	fixed  bool   // motion is not wanted
	plain  bool   // no script runs
}

func (l reportLook) String() string { return fmt.Sprintf("%s-%d", l.scheme, l.width) }

// openReport shows a page. At the end of the test there must have been no error and no
// request but that for the page.
func openReport(t *testing.T, file, fragment string, l reportLook) *tab {
	t.Helper()
	ctx, cancel := chromedp.NewContext(browser)
	t.Cleanup(cancel)
	b := &tab{TB: t, ctx: ctx, address: "file://" + file}
	chromedp.ListenTarget(ctx, b.hear)
	if err := chromedp.Run(ctx); err != nil { // makes the tab, which ends with this context
		t.Fatal(err)
	}
	media := []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: l.scheme}}
	if l.fixed {
		media = append(media, &emulation.MediaFeature{Name: "prefers-reduced-motion", Value: "reduce"})
	}
	b.do(
		page.BringToFront(), // a browser gives little time to what is hidden
		network.Enable(), log.Enable(),
		emulation.SetDeviceMetricsOverride(l.width, 800, 1, false),
		emulation.SetEmulatedMedia().WithFeatures(media),
		emulation.SetScriptExecutionDisabled(l.plain),
		chromedp.Navigate(b.address+fragment),
	)
	return b
}
