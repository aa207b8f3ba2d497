//go:build ci

package browser

import (
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// typeText inserts a text at the editor's cursor.
func (b *tab) typeText(text string) {
	b.Helper()
	b.until(editor + `?.querySelector(".cm-line")`)
	b.eval(editor + `.querySelector(".cm-content").focus()`)
	b.do(input.InsertText(text))
}

func TestApplyWritesTheRepairIntoTheText(t *testing.T) {
	const repair = `#repairs [data-flags="--guard fencing"]`
	b := open(t, inProgram(), playground+"&faults=pause=1&p.guard=none", usual)
	b.editorHas("protocol my-lock")
	b.click("#check")
	b.exists(repair)
	b.holdRequests(`body?.includes('"example":true')`)
	b.do(chromedp.Focus(repair, chromedp.ByQuery))
	b.press(kb.Enter)
	b.verdict("safe")
	b.until(`document.activeElement.matches("#headline")`)
	if model, settings := b.savedModel(), b.text("#overrides"); !strings.Contains(model, "GUARD: fencing;") || strings.Contains(settings, "guard") {
		t.Errorf("the repair is not in the model, or there is still a setting: %s", settings)
	}

	b.says(".results .busy", "Finding an example run")
	b.eval("release()")
	b.says(".pane:not(.stale) h2", "Example")
	b.exists(".row.fenced")
	b.shoot("playground-safe")
	b.click("#share")
	if picture := b.downloaded(`[data-format="svg"]`); !strings.Contains(picture, "is SAFE") || !strings.Contains(picture, "rejects") {
		t.Errorf("the picture lacks the verdict or the run: %.600s", picture)
	}
	b.click("#share")

	b.linkHas("GUARD: fencing;")
	b.load(value[string](b, "location.hash"))
	b.verdict("safe") // as after a reload

	b.startFrom("textbook-ttl")
	b.editorHas("one Redis key")
	b.until(`!$("#verdict, .pane")`) // they were about another model
	b.startFrom("draft-1")
	b.editorHas("protocol my-lock")
	b.click("#check")
	b.verdict("safe")
}

func TestUndoTakesBackARepair(t *testing.T) {
	b := open(t, inProgram(), playground+"&faults=pause=1", usual)
	b.editorHas("protocol my-lock")
	b.click("#check")
	b.click(`#repairs [data-flags="--guard fencing"]`)
	b.editorHas("GUARD: fencing;")
	b.undo()
	b.editorHas("GUARD: none;")
}

func TestBackShowsNoOlderTextInSilence(t *testing.T) {
	b := open(t, inProgram(), playground, usual)
	b.typeText("-- first\n")
	b.linkHas("-- first")
	b.click(`[data-tab="lessons"]`)
	b.click(`[data-tab="playground"]`)
	b.editorHas("-- first")
	b.typeText("-- second\n")
	b.linkHas("-- second")
	b.until(`!$("#older")`)

	b.eval("history.go(-2)")
	b.says("#older", "an older version of your draft")
	older := value[string](b, "location.hash")
	b.shoot("playground-older")
	b.click("#older button")
	b.editorHas("-- second")
	b.until(`!$("#older")`)

	// An edit of the older version leaves the newer one alone.
	b.load(older)
	b.exists("#older")
	b.typeText("-- third\n")
	b.until(`!$("#older")`)
	b.says(`[data-model="draft-1"]`, "-- third")
	b.says(`[data-model="draft-2"]`, "-- second")
	b.click("#start-from")
	b.shoot("playground-drafts")
}

func TestDraftsOfTheLastReleaseOpen(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	b.eval(`localStorage.setItem("lockcheck.drafts", JSON.stringify(["-- newest", "-- oldest"]))`)
	b.load(playground)
	b.editorHas("-- newest")
	b.typeSpace()
	b.startFrom("draft-2")
	b.editorHas("-- oldest")
	b.until(`$$("[data-model^=draft-]").length === 2`)
}

func TestAnArrowKeyLoadsNoModel(t *testing.T) {
	b := open(t, inProgram(), playground, usual)
	b.edit("-- my own model")
	b.do(chromedp.Focus("#start-from", chromedp.ByQuery))
	b.press(kb.ArrowDown)
	if model := b.savedModel(); model != "-- my own model" {
		t.Errorf("the text is now %.100s", model)
	}

	b.do(chromedp.Focus("#start-from", chromedp.ByQuery))
	b.press(kb.Enter, kb.Tab, kb.Enter)
	b.editorHas("protocol my-lock")
	b.until(`document.activeElement.matches("#start-from")`)
}
