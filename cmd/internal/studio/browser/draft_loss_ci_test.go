//go:build ci

package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

const storedDrafts = `JSON.parse(localStorage.getItem("lockcheck.drafts") ?? "[]")`

// stores waits until the browser has stored exactly these texts.
func (b *tab) stores(texts ...string) {
	b.Helper()
	condition := fmt.Sprintf("%s.length === %d", storedDrafts, len(texts))
	for _, text := range texts {
		condition += fmt.Sprintf(" && %s.some((draft) => draft.text === %q)", storedDrafts, text)
	}
	b.until(condition)
}

func (b *tab) undo() {
	b.Helper()
	b.eval(editor + `.querySelector(".cm-content").focus()`)
	b.do(chromedp.KeyEvent("z", chromedp.KeyModifiers(input.ModifierCtrl)))
}

// asksBeforeLeaving is true if the browser would ask before it closes the page.
const asksBeforeLeaving = `!dispatchEvent(new Event("beforeunload", { cancelable: true }))`

func TestATextThatEqualsADraftDoesNotTakeItsPlace(t *testing.T) {
	b := open(t, inProgram(), playground+"&faults=pause=1", usual)
	applyFencing := func() {
		b.editorHas("GUARD: none;")
		b.click("#check")
		b.click(`#repairs [data-flags="--guard fencing"]`)
		b.editorHas("GUARD: fencing;")
	}
	applyFencing()
	first := b.savedModel()
	b.stores(first)

	b.startFrom("starter")
	applyFencing()
	b.typeSpace()
	b.stores(first, b.savedModel())
}

func TestEqualDraftsStayApart(t *testing.T) {
	b := open(t, inProgram(), playground, usual)
	b.edit("-- one")
	b.edit("-- on")
	b.typeText("e")
	b.stores("-- one", "-- one")

	// The other draft has none of this one's edits to undo.
	b.startFrom("draft-2")
	b.until(`new URLSearchParams(location.hash).get("draft") === ` + storedDrafts + "[1].id")
	b.undo()
	b.typeText("x")
	b.stores("x-- one", "-- one")

	b.undo()
	b.stores("-- one", "-- one")
	b.eval("window.confirm = () => true")
	b.click("#discard")
	b.stores("-- one")
}

func TestRemovingMostOfATextKeepsItsDraft(t *testing.T) {
	const draft = "-- a line that goes\n-- stays"
	b := open(t, inProgram(), playground, usual)
	b.edit(draft)
	b.press(kb.Home)
	b.do(chromedp.KeyEvent(kb.Home, chromedp.KeyModifiers(input.ModifierCtrl, input.ModifierShift)))
	b.press(kb.Backspace)
	b.stores(draft, "-- stays")

	// Neither a copy nor an empty text becomes a draft.
	b.edit(draft)
	b.do(chromedp.KeyEvent("a", chromedp.KeyModifiers(input.ModifierCtrl)))
	b.press(kb.Backspace)
	b.typeText("-- anew")
	b.stores(draft, "-- stays", "-- anew")
}

func TestTwoTabsKeepEachOthersEdits(t *testing.T) {
	one := open(t, inProgram(), playground, usual)
	one.edit("-- shared")
	two := open(t, inProgram(), playground, usual)
	two.editorHas("-- shared")
	two.typeText("2")

	one.do(page.BringToFront())
	one.exists("#older")
	one.typeText("1")
	one.stores("2-- shared", "-- shared1")
}

func TestAFullStorageLosesNoDraft(t *testing.T) {
	const fill = `for (let size = 1 << 23, i = 0; size >= 1; i++) {
		try { localStorage.setItem(String(i), "x".repeat(size)); } catch { size >>= 1; }
	}`
	const more = " and more than there is room for"
	b := open(t, inProgram(), playground, usual)
	b.edit("-- mine")
	b.eval(fill)
	b.typeText(more)
	b.says("#refused", "a draft lasts only until this page closes")
	b.until(asksBeforeLeaving)
	b.stores("-- mine")

	b.startFrom("starter")
	b.click(`[data-tab="lessons"]`)
	b.click(`[data-tab="playground"]`)
	b.exists("#refused")
	b.says(`[data-model="draft-1"]`, "not stored")

	// Another tab adds a draft, once there is room.
	b.eval(`Object.keys(localStorage).filter((key) => key !== "lockcheck.drafts").forEach((key) => localStorage.removeItem(key));
		localStorage.setItem("lockcheck.drafts", JSON.stringify([{ id: "other", text: "-- theirs" }, ...` + storedDrafts + `]))`)
	b.edit("-- later")
	b.stores("-- mine", "-- mine"+more, "-- theirs", "-- later")
	b.until(`!$("#refused") && !(` + asksBeforeLeaving + ")")
}

func TestABlockedStorageKeepsDraftsInThePage(t *testing.T) {
	b := openTab(t, inProgram().site, nil)
	b.onLoad(`for (const name of ["localStorage", "sessionStorage"]) {
		Object.defineProperty(window, name, { get() { throw new DOMException("blocked", "SecurityError"); } });
	}`)
	b.resize(usual)
	b.load(playground)
	b.edit("-- first")
	b.edit("-- second")
	b.says("#refused", "2 drafts last only")
	b.startFrom("draft-2")
	b.editorHas("-- first")

	b.eval("window.confirm = () => true")
	b.click("#discard")
	b.editorHas("-- second")
	b.click("#discard")
	b.until(`!$("#refused") && !(` + asksBeforeLeaving + ")")
}

func TestStoredDraftsOpenWhole(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	for stored, want := range map[string]string{
		`[{"id":"k3j9x0ab","text":"-- of 0.19.0","time":1772719402000,"line":"-- of 0.19.0"}]`: "-- of 0.19.0",
		`[{"id":"k3j9x0ab","text":"-- a damaged list`:                                          `[{"id":"k3j9x0ab","text":"-- a damaged list`,
	} {
		b.eval(fmt.Sprintf(`localStorage.setItem("lockcheck.drafts", %q)`, stored))
		b.load(playground)
		b.editorHas(want)
		b.edit("-- another")
		b.stores(want, "-- another")
	}
}

func TestADraftThatIsTooLargeForALinkReopens(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	b.eval(`localStorage.setItem("lockcheck.drafts", JSON.stringify([{ id: "a", text: "-- latest" }, { id: "b", text: "-- large\n".repeat(10000) }]))`)
	b.load(playground)
	b.editorHas("-- latest")
	b.startFrom("draft-2")
	b.until(`location.hash.includes("draft=b")`)
	b.load(value[string](b, "location.hash"))
	b.editorHas("-- large")
}
