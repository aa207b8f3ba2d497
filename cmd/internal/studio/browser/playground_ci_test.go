//go:build ci

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"lockcheck/model/effort"
)

const (
	playground = "#v=1&tab=playground"
	editor     = `$(".editor")?.shadowRoot`
	markup     = `<img src=x><b>é</b>`
	markupSpec = `var x: 0..1; startstate x := 0; end; rule "` + markup + `" begin x := 1 - x; end; invariant "` + markup + `" x = 0;`
)

// edit replaces the editor's text.
func (b *tab) edit(text string) {
	b.Helper()
	b.until(editor + `?.querySelector(".cm-line")`)
	b.eval(editor + `.querySelector(".cm-content").focus()`)
	b.do(chromedp.KeyEvent("a", chromedp.KeyModifiers(input.ModifierCtrl)), input.InsertText(text))
	b.editorHas(text[strings.LastIndex(text, "\n")+1:]) // only lines near the cursor are rendered
}

func (b *tab) editorHas(text string) {
	b.Helper()
	b.until(fmt.Sprintf(`%s?.textContent.includes(%q)`, editor, text))
}

// startFrom picks a model or a draft from the menu.
func (b *tab) startFrom(model string) {
	b.Helper()
	b.click("#start-from")
	b.click(fmt.Sprintf("[data-model=%q]", model))
}

// savedModel returns the text that Share saves.
func (b *tab) savedModel() string {
	b.Helper()
	b.click("#share")
	_, text, _ := strings.Cut(b.downloaded(`[data-format="model"]`), "\n")
	b.click("#share")
	return text
}

func TestPlaygroundChecksASpec(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inBrowser(), "", usual)
	b.click(`[data-tab="playground"]`)
	b.says("#problems", "No syntax or type errors")
	b.until(`new Set([...` + editor + `?.querySelectorAll(".cm-line span") ?? []].map((e) => getComputedStyle(e).color)).size >= 3`)
	b.click("#check")
	b.verdict("unsafe")
	b.inView(".row.bad[aria-current]")
	b.press(kb.Home, "j")
	b.exists(`.row[data-step="1"][aria-current]`)
	b.click("#repairs li button")
	b.verdict("safe")

	b.startFrom("ttl") // includes the library's parts
	b.until(`!$("#verdict")`)
	b.editorHas("Kleppmann")
	b.click("#check")
	b.says(".pane:not(.stale) h2", "stale write accepted")

	b.edit("var x: boolean; startstate x := nowhere; end;")
	b.until(editor + `.querySelector(".cm-lintRange-error")?.textContent === "nowhere"`)
	b.says("#problems", "Line 1")

	b.edit(markupSpec)
	b.do(chromedp.KeyEvent(kb.Enter, chromedp.KeyModifiers(input.ModifierCtrl)))
	b.says(".pane h2", markup)
	b.click("#share")
	if file := b.downloaded(`[data-format="html"]`); strings.Contains(file, markup) || value[bool](b, `$("img") !== null`) {
		t.Error("the spec's text became markup")
	}
}

func TestPlaygroundCheckCanBeCancelled(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	each(t, func(t *testing.T, p place) {
		b := open(t, p, playground, usual)
		b.edit(`var x: 0..999999; y: 0..9999; startstate x := 0; y := 0; end; ` +
			`ruleset d: 0..9 do rule begin x := (10*x + d) % 999999; for i: 0..9999 do y := (x + y + i) % 9999; end; end; end;`)
		b.click("#check")
		b.says(".verdict-bar .busy", "Checking")
		b.click(".verdict-bar .busy button")
		b.says(".verdict-bar", "Cancelled")
		b.edit(markupSpec)
		b.click("#check")
		b.verdict("unsafe")
	})
}

func TestPlaygroundKeepsItsText(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inProgram(), playground, usual)
	b.edit(markupSpec)
	b.linkHas(markupSpec)
	link := value[string](b, "location.hash")
	b.edit("-- my draft")

	b.load(link)
	b.editorHas(markupSpec)
	b.load(playground) // the link did not replace the draft
	b.editorHas("-- my draft")

	huge := value[string](b, `import("./link.js").then(({ pack }) => pack(" ".repeat(1e6)))`)
	for _, bad := range []string{link[:len(link)-8], playground + "&src=!", playground + "&src=" + huge} {
		b.load(bad)
		b.says(".notice", "damaged or too large")
		b.editorHas("-- my draft")
	}

	b.load(link)
	b.editorHas(markupSpec)
	b.edit("-- edited from a link")
	b.startFrom("draft-2")
	b.editorHas("-- my draft")
}

// linkHas waits until the link has followed the editor's text.
func (b *tab) linkHas(text string) {
	b.Helper()
	b.until(fmt.Sprintf(`(await (await import("./link.js")).unpack(new URLSearchParams(location.hash).get("src"), 1e6).catch(() => "")).includes(%q)`, text))
}

// typeSpace adds a space at the start of the editor's text.
func (b *tab) typeSpace() {
	b.Helper()
	b.eval(editor + `.querySelector(".cm-content").focus()`)
	b.do(input.InsertText(" "))
}

func TestLookingAtOtherModelsReplacesNoDraft(t *testing.T) {
	const drafts = `$$("[data-model^=draft-]").length`
	b := open(t, inProgram(), playground, usual)
	b.eval(`localStorage.setItem("lockcheck.previous", "-- from an earlier release")`)
	b.edit("-- my own model")
	b.typeSpace()
	for _, model := range [][2]string{{"ttl", "Kleppmann"}, {"starter", "A rule is one atomic step"}} {
		b.startFrom(model[0])
		b.editorHas(model[1])
		b.typeSpace()
		b.says("#discard", "Delete draft")
	}

	b.load(playground)
	b.until(drafts + " === 4")
	b.startFrom("draft-4")
	b.editorHas("-- from an earlier release")
	b.startFrom("draft-3")
	b.editorHas("-- my own model")
	b.undo()
	b.editorHas("-- my own model")

	b.edit("-- pasted over it")
	b.until(drafts + " === 5")
	b.eval("window.confirm = () => true")
	b.click("#discard")
	b.until(drafts + " === 4")
	b.says("#models", "-- my own model")
}

func TestAnErrorStandsBesideNoOtherSpecsRun(t *testing.T) {
	b := open(t, inProgram(), playground+"&faults=pause", usual)
	b.click("#check")
	b.exists(".row.bad")
	b.edit(markupSpec) // it has no faults
	b.click("#check")
	b.says(".verdict-bar .error", "pause")
	if shown := b.text(".pane, .verdict.unsafe"); shown != "" {
		t.Errorf("beside the error: %s", shown)
	}
}

func TestARunTimeErrorIsMarkedUntilAnEdit(t *testing.T) {
	const marked = editor + `.querySelector(".cm-lintRange-error")`
	b := open(t, inProgram(), playground, usual)
	b.edit("var x: 0..2; startstate x := 0; end;\nrule begin x := x + 1; end;")
	b.click("#check")
	b.says("#problems", "Line 2: 3 is outside range")
	b.until(marked + `?.textContent === "x + 1"`)
	b.typeSpace()
	b.says("#problems", "No syntax or type errors")
	b.until("!" + marked)
}

func TestAnErrorOfTheWholeSpecIsReportedOnce(t *testing.T) {
	b := open(t, inProgram(), playground, usual)
	b.editorHas("protocol my-lock")
	starter := strings.TrimSpace(b.savedModel())
	b.edit("-- an error\nnonsense")
	b.says("#problems", "Line 2")

	b.edit(strings.Replace(starter, "note_accept(sent[c].stamp, data);", "", 1))
	b.click("#check")
	b.says(".results .error", "Nothing was checked")
	b.says("#problems", "a rule that calls note_accept")
	if text := b.text("#problems, .results"); strings.Count(text, "note_accept") != 1 || strings.Contains(text, "Line ") {
		t.Errorf("the page says: %s", text)
	}
	b.until("!" + editor + `.querySelector(".cm-lintRange-error, .cm-lintPoint-error")`)
}

func TestASettingWithoutItsParameterGetsASentence(t *testing.T) {
	const spec = "const MOST: 1; --! param most 1..2 \"the limit\"\nvar x: 0..2; startstate x := 0; end; rule begin x := MOST - x; end; invariant x < 2;"
	b := open(t, inProgram(), playground, usual)
	b.edit(spec)
	b.click("#check")
	b.click("#breaks li button")
	b.verdict("unsafe")
	b.edit(strings.Replace(spec, "param most", "param limit", 1))
	b.click("#check")
	b.until(`$(".verdict-bar .error")?.textContent.trim() === "The spec has no parameter “most”. Press Reset to clear the settings."`)
	b.click("#overrides button")
	b.verdict("safe")
}

func TestAPictureIsOfferedOnlyOfARun(t *testing.T) {
	b := open(t, inProgram(), playground, usual)
	b.edit("var x: 0..1; startstate x := 0; end; rule begin x := 1 - x; end;")
	b.holdRequests(`url === "api/check"`)
	b.click("#check")
	b.click("#share")
	b.click(`[data-format="md"]`)
	b.says("#share-menu", "Nothing was saved")
	b.eval("release()")
	b.verdict("safe")
	b.until(`!$(".busy, #share-menu .error")`)
	offered := value[[]string](b, `$$("[data-format]").map((e) => e.dataset.format)`)
	if got := strings.Join(offered, " "); got != "model html md suite json" {
		t.Errorf("the menu has %s", got)
	}
	for _, format := range offered {
		b.downloaded(fmt.Sprintf("[data-format=%q]", format))
	}
}

func TestPlaygroundSharesOnlyWhatItShows(t *testing.T) {
	b := open(t, inProgram(), playground, usual)
	refuses := func() {
		t.Helper()
		b.eval(`window.saved = false; HTMLAnchorElement.prototype.click = () => { saved = true; }`)
		b.click("#share")
		b.click(`[data-format="html"]`)
		b.says("#share-menu", "Nothing was saved")
		if value[bool](b, "saved") {
			t.Error("a file was saved")
		}
		b.press(kb.Escape)
	}
	refuses()
	b.click("#check")
	b.verdict("unsafe")
	b.typeSpace()
	b.says("#verdict", "out of date")
	refuses()

	b.startFrom("ttl")
	b.editorHas("Kleppmann")
	b.click("#options summary")
	b.click(`[name="timing"][value="bounded"]`)
	b.exists("#p-max-pause")
	b.write("#p-max-pause", "45s")
	b.write("#p-job-time", "1s")
	b.click("#check")
	b.says(".pane:not(.stale) .scope", "One schedule that fails")
	b.says("#repairs button", "Try as a setting") // a library part declares the guard
	b.click(`#repairs [data-flags*="fencing"], #repairs [data-flags*="reject-lower"]`)
	b.verdict("safe")
	b.says(".pane:not(.stale) h2", "One schedule")
	b.click("#share")
	if picture := b.downloaded(`[data-format="svg"]`); !strings.Contains(picture, "is SAFE") || !strings.Contains(picture, "rejects") {
		t.Errorf("the picture lacks the verdict or the run: %.600s", picture)
	}
}
