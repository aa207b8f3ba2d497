//go:build ci

package browser

import "testing"

// stopServer makes every later request fail as it does without a server, until [tab.startServer].
func (b *tab) stopServer() {
	b.Helper()
	b.eval(`window.realFetch = fetch; window.fetch = () => Promise.reject(new TypeError("Failed to fetch"))`)
}

func (b *tab) startServer() {
	b.Helper()
	b.until(`!$(".busy")`)
	b.eval(`window.fetch = realFetch`)
}

const recovered = `!$(".error, .stale, .busy, #failures:not([hidden])")`

func TestOneRetryRestoresTheRace(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.verdict("unsafe")
	b.click("#tolerances summary")
	b.exists("#tolerances .figures")
	b.stopServer()
	b.click(`[data-preset="safe"]`)
	b.says(".verdict-bar .error", "does not respond")

	b.startServer()
	b.click(".verdict-bar .error button")
	b.verdict("safe")
	b.exists("#tolerances .figures")
	b.until(recovered + ` && $$(".pane").length === 2`)
}

func TestThePlaygroundRecovers(t *testing.T) {
	b := open(t, inProgram(), playground, usual)
	b.says("#problems", "No syntax or type errors")
	b.stopServer()
	b.edit(markupSpec)
	b.click("#check")
	b.says("#problems .error", "does not respond")
	b.says(".results .error", "Nothing was checked")
	b.startServer()
	b.click("#check")
	b.verdict("unsafe")
	b.until(recovered)

	b.stopServer()
	b.startFrom("ttl")
	b.says(".source .error", "does not respond")
	b.startServer()
	b.click(".source .error button")
	b.editorHas("Kleppmann")
	b.says("#problems", "No syntax or type errors")
}

func TestAResponseEndsEveryErrorAboutTheServer(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.exists("#repairs li")
	b.stopServer()
	b.click("#fault-sets summary")
	b.says("#fault-sets .error", "does not respond")
	b.startServer()
	b.click("#more > summary")
	b.says("#fault-sets", "a client pause")
	b.until(recovered)
}

func TestASpecThatDidNotArriveReplacesNoLaterEdit(t *testing.T) {
	b := open(t, inProgram(), playground, usual)
	b.says("#problems", "No syntax or type errors")
	b.stopServer()
	b.startFrom("ttl")
	b.says(".source .error", "does not respond")
	b.startServer()
	b.edit(markupSpec)
	b.click("#check")
	b.verdict("unsafe")
	b.until(recovered)
	if model := b.savedModel(); model != markupSpec {
		t.Errorf("the text is now %.100s", model)
	}
}

func TestTheCodeTabRecovers(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.verdict("unsafe")
	b.stopServer()
	b.click(`[data-tab="code"]`)
	b.says(".error", "does not respond")
	b.startServer()
	b.click(".error button")
	b.exists("pre.code")
}
