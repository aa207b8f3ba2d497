//go:build ci

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockcheck/model/effort"
)

func TestTabsKeepTheirSettings(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const race = "#v=1&protocol=ttl&guard=reject-lower&ttl=7s&faults=pause=1&stop=pause&for=21s&tab=race"
	b := open(t, inBrowser(), race, usual)

	b.click(`[data-tab="queue"]`)
	b.says("#tally tbody td:nth-child(3)", "1 | 3")
	b.click(`[data-go="next"]`)
	b.says(".entry.woken", "B woken")

	b.click(`[data-tab="redlock"]`)
	b.until(`$$(".node").length === 5 && $$(".node.jumped").length === 1`)
	b.says(".row.fault", "clock jumps ahead") // Kleppmann's race: the majorities share the node that jumped
	b.says(".pane h2", "stale write accepted")
	b.until(`$('[data-go="outcome"]').textContent === "Step " + $(".row.bad[aria-current]:last-child")?.dataset.step`)
	b.click(`[name="jumps"][value="0"]`)
	b.exists(`[data-outcome="good"]`)

	b.click(`[data-tab="race"]`)
	b.until(`location.hash === "` + race + `" && $("#ttl-text")?.value === "7s"`)
	b.click(`[data-tab="redlock"]`)
	b.exists(`[name="jumps"][value="0"]:checked`)
}

func TestClockJumpsAreVisible(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click(`[data-preset="redlock-jump"]`)
	b.says(".pane h2", "Counterexample")
	b.says(".pane h2", "stale write accepted")
	b.says(".row.fault", "clock jumps ahead")
	b.until(`$$(".pane").length === 1 && $$(".row.fault").length === 1`)
	b.shoot("one-clock-jump")

	b.load("#v=1&protocol=redlock&ttl=10s&faults=none&stop=none&jump=15s&jumps=3")
	b.says(".timeline .jump", "3 jumps")
	b.shoot("three-clock-jumps")
}

func TestRedlockFencingSwitch(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click(`[data-tab="redlock"]`)
	b.click(`[name="guard"][value="reject-lower"]`)
	b.says(".pane", "its token is its random value")
	b.says(".pane h2", "stale write accepted")
	b.shoot("redlock-random")

	b.click(`[name="token"][value="written-back"]`)
	b.says("#changed", "Nodes: 5 → 3")
	b.says("main", "tokens up to 3")
	b.until(`$$(".node").length === 3 && !$(".stale, .checking, .busy")`)
	b.shoot("redlock-written-back")

	b.click(`[name="guard"][value="none"]`)
	b.until(`$('[name="nodes"][value="3"]:checked') && !$('[name="token"], #extras')`)
}

func TestEachTabOpensOnItsLesson(t *testing.T) {
	for _, width := range []int64{1280, 390} {
		b := open(t, inProgram(), "", look{width, "light"})
		for _, c := range []struct{ tab, ready, says, never, lesson string }{
			{"race", ".other .write.fenced", "stale write accepted", "vacuous", "longer-ttl"},
			{"queue", ".queue:has(.watch)", "The next step wakes B, C, D.", "vacuous", "queue"},
			{"redlock", ".row.fault", "clock jumps ahead", "false alarm", "redlock"},
			{"code", "#code-warning", "the recipe for redis.", "Storage checks nothing", "fencing"},
		} {
			b.click(`[data-tab="` + c.tab + `"]`)
			b.eval("scrollTo(0, 0)")
			b.says("main", c.says)
			b.until(`!$(".stale, .checking, .busy")`)
			b.shoot(fmt.Sprintf("%s-%d", c.tab, width))
			b.inView(".lesson-link")
			if width == 1280 || c.tab == "race" { // on a phone, the other tabs begin with their settings
				b.inView(c.ready)
			}
			if text := b.text("main"); strings.Contains(text, c.never) {
				t.Errorf("%s says %q: %s", c.tab, c.never, text)
			}
			if width == 390 {
				b.until(`$$(".lanes").every((e) => e.scrollHeight <= e.clientHeight + 1 && e.scrollWidth <= e.clientWidth)`)
			}
			b.click(".lesson-link")
			b.inView("#lesson-" + c.lesson)
		}
	}
}

func TestCodeAndLessons(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inBrowser(), "#v=1&protocol=ttl&tab=code", usual)
	for _, flag := range []string{"--guard reject-lower", "--reads fenced", "--workload rmw"} {
		b.says("pre.code", flag)
	}
	b.click(`[name="fence"][value="false"]`)
	b.says(".notes", "Storage checks nothing")
	b.click("#recipe button")
	b.says("pre.code", "package accounts")
	b.click("[role=tab]:nth-child(2)")
	b.eval(`navigator.clipboard.writeText = async (text) => { window.copied = text; }`)
	b.click(".file-buttons button")
	b.until(`window.copied === $("pre.code").textContent`)
	if got := b.downloaded(".file-buttons > button"); got != b.text("[role=tab]:nth-child(2)")+"\n"+value[string](b, "copied") {
		t.Errorf("downloaded %.200s", got)
	}

	b.click(`[data-tab="lessons"]`)
	b.click(`[data-claim="ttl-60-61"] button`)
	b.exists(".claim.right")
	b.click(`[data-claim="ttl-60-61"] button:last-child`)
	b.says("#advice", "--max-pause 61s --ttl 60s")
	b.verdict("unsafe")
}

func TestGenericCodeIsMarked(t *testing.T) {
	b := open(t, inProgram(), "#v=1&protocol=k8s-lease&tab=code", usual)
	b.says(".languages", "Go (generic)")
	b.says("[role=tab]", "accounts.go (generic)")
	b.load("#v=1&protocol=laravel&language=go&tab=code")
	b.says("[role=tab]", "accounts.go (generic) | lock.go |")
}

func TestAnotherLocksCodeIsFencedAndInTheSameLanguage(t *testing.T) {
	b := open(t, inProgram(), "#v=1&protocol=ttl&tab=code", usual)
	b.pick("fence", "false")
	b.pick("language", "python")
	b.choose("#protocol", "zookeeper")
	b.says("#code:not(.stale) #recipe", "kazoo")
	b.pick("language", "go")
	b.says("#code:not(.stale) #code-heading", "Fencing:")

	b.click(`[data-tab="race"]`)
	b.chooseLock("curator")
	b.click(`[data-tab="code"]`)
	b.until(`$("#protocol").value === "curator" && $("#code:not(.stale) pre") && $('[name="language"]:checked').value === "go"`)
}

func TestSharing(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inBrowser(), "", usual)
	b.verdict("unsafe")
	b.until(`!$(".stale")`)
	b.click("#share")
	b.says("#local-link", "only on this computer")
	for format, want := range map[string]string{
		"svg": "<svg", "html": "<!DOCTYPE html>", "json": `"schema"`, "itf": "#meta", "mermaid": "sequenceDiagram", "dot-lanes": "digraph", "md": "UNSAFE", "suite": "expect: unsafe",
	} {
		if got := b.downloaded(`[data-format="` + format + `"]`); !strings.Contains(got, want) {
			t.Errorf("%s lacks %q: %.300s", format, want, got)
		}
	}
	b.press(kb.Escape)
	b.until(`!$(":popover-open")`)
	b.press("?")
	b.says(":popover-open", "Next step")
	b.press(kb.Escape)
	b.until(`!$(":popover-open")`)
}
