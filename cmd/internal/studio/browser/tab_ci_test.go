//go:build ci

package browser

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/tracing"
	"github.com/chromedp/chromedp"
)

var shots = flag.String("shots", "", "write what the browser shows to this directory")

// patience is how long a test waits for what must come. It is no claim about speed.
const patience = 2 * time.Minute

// look is how a page is looked at.
type look struct {
	width  int64
	scheme string // dark or light
}

var usual = look{1280, "light"}

func (l look) String() string { return fmt.Sprintf("%s-%d", l.scheme, l.width) }

// tab is a page that is open.
type tab struct {
	testing.TB
	ctx     context.Context
	address string
	expects func(problem string) bool // if not nil, accepts some errors in the browser's log
}

// open shows the studio. At the end of the test there must have been no error, and
// no request to anybody else. The exported site goes offline once it has loaded.
func open(t testing.TB, p place, fragment string, l look) *tab {
	t.Helper()
	b := openTab(t, p.site, nil)
	b.resize(l)
	b.load(fragment)
	t.Cleanup(func() { b.eval("localStorage.clear()") })
	if p == inBrowser() && *site == "" {
		b.says("#place", "nothing leaves your browser")
		b.offline(true)
	}
	return b
}

// openTab opens an empty tab for the pages below an address.
func openTab(t testing.TB, address string, expects func(problem string) bool) *tab {
	t.Helper()
	ctx, cancel := chromedp.NewContext(browser)
	t.Cleanup(cancel)
	b := &tab{TB: t, ctx: ctx, address: address, expects: expects}
	chromedp.ListenTarget(ctx, b.hear)
	if err := chromedp.Run(ctx); err != nil { // makes the tab, which ends with this context
		t.Fatal(err)
	}
	b.do(
		page.BringToFront(), // a browser gives little time to what is hidden
		network.Enable(), log.Enable(),
	)
	b.onLoad(`window.$ = (s) => document.querySelector(s); window.$$ = (s) => [...document.querySelectorAll(s)]`)
	return b
}

func (b *tab) resize(l look) {
	b.Helper()
	b.do(
		emulation.SetDeviceMetricsOverride(l.width, 800, 1, false),
		emulation.SetEmulatedMedia().WithFeatures([]*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: l.scheme}}),
	)
}

// onLoad runs a script at the start of every later page.
func (b *tab) onLoad(script string) {
	b.Helper()
	b.do(chromedp.ActionFunc(func(ctx context.Context) error {
		_, err := page.AddScriptToEvaluateOnNewDocument(script).Do(ctx)
		return err
	}))
}

// load opens a link in a fresh document.
func (b *tab) load(fragment string) {
	b.Helper()
	b.do(chromedp.Navigate("about:blank"), chromedp.Navigate(b.address+fragment))
	b.exists("#app:not([aria-busy]) main")
}

// hear notes what the page asks for, and fails on what goes wrong.
func (b *tab) hear(event any) {
	switch e := event.(type) {
	case *runtime.EventExceptionThrown:
		b.Errorf("exception: %v", e.ExceptionDetails)
	case *runtime.EventConsoleAPICalled:
		b.Errorf("the console says something: %s", e.Type)
	case *log.EventEntryAdded:
		if strings.HasPrefix(e.Entry.Text, "popovertarget is ignored") { // a table's cells have it for older browsers
			return
		}
		if b.expects != nil && b.expects(e.Entry.Text+" "+e.Entry.URL) {
			return
		}
		b.Errorf("%s: %s %s", e.Entry.Level, e.Entry.Text, e.Entry.URL)
	case *network.EventRequestWillBeSent:
		u := e.Request.URL
		if !strings.HasPrefix(u, b.address) && !strings.HasPrefix(u, "data:") && !strings.HasPrefix(u, "blob:"+b.address) {
			b.Errorf("the page asks for %s", u)
		}
	}
}

func (b *tab) do(actions ...chromedp.Action) {
	b.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	if err := chromedp.Run(ctx, actions...); err != nil {
		b.Fatal(err)
	}
}

// trace notes what the page's main thread does, until the function that it returns
// is called; that one says how long the longest task worked, in processor time.
func (b *tab) trace() (longest func() time.Duration) {
	b.Helper()
	type thread struct{ pid, tid int }
	main, most, ended := map[thread]bool{}, map[thread]time.Duration{}, make(chan bool)
	ctx, stop := context.WithCancel(b.ctx)
	chromedp.ListenTarget(ctx, func(event any) {
		switch e := event.(type) {
		case *tracing.EventDataCollected:
			for _, text := range e.Value {
				var x struct {
					Name, Ph string
					Pid, Tid int
					Tdur     int64
					Args     struct{ Name string }
				}
				_ = json.Unmarshal(text, &x) // some have arguments of other kinds
				at := thread{x.Pid, x.Tid}
				if x.Name == "thread_name" && x.Args.Name == "CrRendererMain" {
					main[at] = true
				}
				most[at] = max(most[at], time.Duration(x.Tdur)*time.Microsecond)
			}
		case *tracing.EventTracingComplete:
			close(ended)
		}
	})
	b.do(tracing.Start().WithTransferMode(tracing.TransferModeReportEvents).WithTraceConfig(&tracing.TraceConfig{IncludedCategories: []string{"toplevel"}}))
	return func() (longest time.Duration) {
		b.Helper()
		b.do(tracing.End())
		<-ended
		stop()
		for at := range main {
			longest = max(longest, most[at])
		}
		return longest
	}
}

// press presses keys, one after the other.
func (b *tab) press(keys ...string) {
	b.Helper()
	for _, key := range keys {
		b.do(chromedp.KeyEvent(key))
	}
}

// click focuses and clicks an element. It uses no coordinates, because a result that
// arrives meanwhile may move the element.
func (b *tab) click(selector string) {
	b.Helper()
	b.until(fmt.Sprintf("((e) => e?.checkVisibility() && (e.focus(), e.click(), true))($(%q))", selector))
}

// write replaces the text of a field.
func (b *tab) write(selector, text string) {
	b.Helper()
	b.eval(fmt.Sprintf("$(%q).focus(); $(%[1]q).select()", selector))
	b.do(input.InsertText(text))
}

// choose selects an option of a list.
func (b *tab) choose(selector, option string) {
	b.Helper()
	b.exists(fmt.Sprintf("%s [value=%q]", selector, option))
	b.eval(fmt.Sprintf(`$(%q).value = %q; $(%[1]q).dispatchEvent(new Event("change"))`, selector, option))
}

// downloaded clicks, and returns the name and the text of the file that the page saves.
func (b *tab) downloaded(selector string) string {
	b.Helper()
	b.eval(`window.file = null;
		URL.createObjectURL = (blob) => { window.blob = blob; return ""; };
		HTMLAnchorElement.prototype.click = async function () { file = this.download + "\n" + await blob.text(); }`)
	b.click(selector)
	b.until("file")
	return value[string](b, "file")
}

func (b *tab) eval(script string) {
	b.Helper()
	b.do(chromedp.Evaluate(script, nil))
}

func (b *tab) exists(selector string) {
	b.Helper()
	b.until(fmt.Sprintf("$(%q)", selector))
}

// verdict waits for an up-to-date verdict.
func (b *tab) verdict(want string) {
	b.Helper()
	b.exists("#verdict:not(.stale) ." + want)
}

// inView waits until the centre of each element is on screen and not covered.
func (b *tab) inView(selectors ...string) {
	b.Helper()
	for _, selector := range selectors {
		b.until(fmt.Sprintf(`$$(%q).some((e) => {
			const { x, y, width, height } = e.getBoundingClientRect();
			return e.contains(document.elementFromPoint(x + width / 2, y + height / 2));
		})`, selector))
	}
}

// value reads a value of the page.
func value[T any](b *tab, expression string) T {
	b.Helper()
	var v T
	b.do(chromedp.Evaluate(expression, &v, awaited))
	return v
}

func awaited(p *runtime.EvaluateParams) *runtime.EvaluateParams { return p.WithAwaitPromise(true) }

func asUserGesture(p *runtime.EvaluateParams) *runtime.EvaluateParams { return p.WithUserGesture(true) }

// until waits for something to become true. It avoids chromedp.Poll, which caches the
// document's context, and just after a navigation may still have the previous one.
func (b *tab) until(expression string) {
	b.Helper()
	script := fmt.Sprintf(`(async () => {
		while (!(%s)) await new Promise((resume) => setTimeout(resume, 30));
	})()`, expression)
	poll := chromedp.Evaluate(script, nil, awaited, asUserGesture)
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	if err := chromedp.Run(ctx, poll); err != nil {
		var text string
		_ = chromedp.Run(b.ctx, chromedp.Evaluate(`document.body.innerText`, &text))
		b.shoot("failed-" + strings.ReplaceAll(b.Name(), "/", "-"))
		b.Fatalf("%v: this did not become true: %s\nthe page says:\n%.3000s", err, expression, text)
	}
}

// text reads what the elements of a selector say.
func (b *tab) text(selector string) string {
	b.Helper()
	return value[string](b, fmt.Sprintf(`Array.from(document.querySelectorAll(%q)).map((e) => e.innerText.trim().replace(/\s+/g, " ")).join(" | ")`, selector))
}

// says waits until the elements of a selector say something.
func (b *tab) says(selector, want string) {
	b.Helper()
	b.until(fmt.Sprintf(`Array.from(document.querySelectorAll(%q)).map((e) => e.textContent.replace(/\s+/g, " ")).join(" | ").includes(%q)`, selector, want))
}

func (b *tab) offline(on bool) {
	b.Helper()
	b.do(chromedp.ActionFunc(func(ctx context.Context) error {
		return cdp.Execute(ctx, "Network.emulateNetworkConditions", map[string]any{
			"offline": on, "latency": 0, "downloadThroughput": -1, "uploadThroughput": -1,
		}, nil)
	}))
}

// shoot writes what the whole page looks like, if that was asked for.
func (b *tab) shoot(name string) {
	b.Helper()
	if *shots == "" {
		return
	}
	var picture []byte
	b.do(chromedp.FullScreenshot(&picture, 100))
	err := os.MkdirAll(*shots, 0o755)
	if err == nil {
		err = os.WriteFile(filepath.Join(*shots, name+".png"), picture, 0o644)
	}
	if err != nil {
		b.Fatal(err)
	}
}

// complain says what goes wrong between the driver and the browser. That there
// are events of which the driver does not know is nothing wrong.
func complain(format string, args ...any) {
	if text := fmt.Sprintf(format, args...); !strings.HasPrefix(text, "unhandled node event") && !strings.Contains(text, "unknown IPAddressSpace value") {
		fmt.Fprintln(os.Stderr, text)
	}
}

func findChromium() (string, error) {
	names := []string{"chromium", "chromium-browser", "google-chrome", "google-chrome-stable"}
	for _, name := range names {
		if file, err := exec.LookPath(name); err == nil {
			return file, nil
		}
	}
	return "", fmt.Errorf("no browser found: none of %s", strings.Join(names, ", "))
}
