//go:build ci

package browser

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

func TestRedCellOpensItsCounterexample(t *testing.T) {
	page := filepath.Join(t.TempDir(), "table.html")
	compare := exec.Command(program, "compare", "ttl,ttl-fencing,redlock,zkqueue,zkqueue-fencing", "--expect", "any", "--no-cache", "--quiet", "--report", "html="+page)
	if said, err := compare.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, said)
	}
	b := openReport(t, page, "", reportLook{width: 1280, scheme: "light"})
	const shown = `[...document.querySelectorAll(".trace")].filter((e) => e.checkVisibility()).length`
	if n := value[int](b, `document.querySelectorAll("details[open], td.unsafe:not(:has(button))").length + `+shown); n > 0 {
		t.Errorf("%d unfolded parts, or red cells without a link", n)
	}
	if value[bool](b, `/\p{Extended_Pictographic}/u.test(document.querySelector("table").textContent)`) {
		t.Error("the table needs an emoji font")
	}
	b.shoot("table")

	const cell = `td[title$="ttl-fencing --faults failover"] button`
	b.do(chromedp.Focus(cell, chromedp.ByQuery))
	b.press(kb.Enter)
	b.until(shown + " === 1")
	b.says(":modal h2", "ttl-fencing under failover")
	b.until(`/VIOLATION/i.test(document.querySelector(":modal svg").textContent)`)
	b.shoot("table-cell")
	b.do(chromedp.EmulateViewport(1280, 300))
	b.press(" ")
	b.until(`document.querySelector(":modal")?.scrollTop > 0`)
	b.resize(usual)
	for range 5 {
		if b.press(kb.Tab); value[bool](b, `document.activeElement.closest("table") !== null`) {
			t.Error("the focus went behind the open cell")
		}
	}
	b.do(chromedp.Focus(":modal button", chromedp.ByQuery))
	b.press(kb.Escape)
	b.until(shown + " === 0 && document.activeElement.matches(`" + cell + "`)")

	// Esc has taken back the cell's entry in the history. Back closes a cell too, and Forward opens it again.
	b.until("history.state === null")
	b.press(kb.Enter)
	b.until(shown + " === 1 && history.state !== null")
	for _, c := range [][2]string{{"back", "0"}, {"forward", "1"}, {"back", "0"}} {
		b.eval("history." + c[0] + "()")
		b.until(shown + " === " + c[1] + ` && document.querySelector("table")`)
	}

	b.resize(look{390, "light"})
	b.shoot("table-phone")
	const unlabelled = `[...document.querySelectorAll("td[class]")].filter((e) =>
		e.getBoundingClientRect().right > innerWidth || !e.title.includes(getComputedStyle(e, "::before").content.slice(1, -1) + " ")).length`
	if n := value[int](b, unlabelled); n > 0 || value[bool](b, "document.documentElement.scrollWidth > innerWidth") {
		t.Errorf("on a phone, the page is too wide, or %d cells are off screen or lack their lock's name", n)
	}
	b.do(chromedp.Click(cell, chromedp.ByQuery))
	b.until(shown + " === 1")
	b.do(chromedp.Click(":modal button", chromedp.ByQuery))
	b.until(shown + " === 0")
}
