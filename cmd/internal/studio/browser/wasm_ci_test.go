//go:build ci

package browser

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"lockcheck/model/effort"
)

// questions are asked of both places.
var questions = `(() => {
	const all = [];
	const pause = { stop: "pause", for: "15s" };
	for (const protocol of ["ttl-fencing", "chubby", "zkqueue"]) {
		const setup = { protocol, params: {}, faults: "pause=1" };
		all.push(["run", { setup, script: pause }]);
		all.push(["check", { setup, timing: "any", properties: [], explain: false, maxStates: 0 }]);
		all.push(["check", { setup, timing: "bounded", properties: [], explain: false, maxStates: 0 }]);
	}
	const ttl = { protocol: "ttl", params: { ttl: "10s", "job-time": "1s" }, faults: "pause=1" };
	all.push(["check", { setup: ttl, timing: "bounded", properties: [], explain: true, maxStates: 0 }]);
	all.push(["check", { setup: ttl, timing: "any", properties: [], explain: false, maxStates: 100 }]);
	all.push(["faults", { setup: ttl }]);
	all.push(["code", { setup: ttl }]);
	all.push(["map", { setup: ttl, x: { flag: "ttl", from: "2s", to: "20s", values: 5 }, y: { flag: "max-pause", from: "0s", to: "20s", values: 5 } }]);
	all.push(["inspect", { setup: { source: "var x: " + "(".repeat(20000) } }]);
	for (const format of ["suite", "html", "svg"]) all.push(["export", { format, setup: ttl, timing: "bounded" }]);
	all.push(["run", { setup: { protocol: "redlock", params: {}, faults: "" }, script: { stop: "none", for: "0s", jump: "1h", nodes: 3 } }]);
	all.push(["check", { setup: { protocol: "no-such", params: {}, faults: "" }, timing: "any", properties: [], explain: false, maxStates: 0 }]);
	all.push(["catalog", {}]);
	return all;
})()`

// CI runs this test with the program of a package, whose WebAssembly is built apart from it.
func TestTheWebAssemblyEngineAgreesWithTheProgram(t *testing.T) {
	if *packaged == "" {
		effort.SkipBelow(t, effort.Extended)
	}

	t.Run("its server, byte for byte", func(t *testing.T) {
		b := open(t, inProgram(), "#v=1&tab=lessons", usual)
		n := value[int](b, `(async () => {
			const { open, available } = await import("./backend.js");
			const places = await available();
			const [here, there] = [await open("browser", places), await open("server", places)];
			const answer = (place, [op, body]) => place.ask(op, body).then((v) => JSON.stringify(v), (e) => "error: " + e.message + " at " + e.field);
			const questions = `+questions+`;
			window.compare = async (i) => {
				const [a, b] = [await answer(here, questions[i]), await answer(there, questions[i])];
				const from = Math.max(0, a.split("").findIndex((c, j) => c !== b[j]) - 100);
				return a === b && a.length >= 20 ? "" : JSON.stringify(questions[i]) + ": " + a.slice(from, from + 200) + " and " + b.slice(from, from + 200);
			};
			return questions.length;
		})()`)
		if n < 20 {
			t.Errorf("%d questions are few", n)
		}
		for i := range n {
			if differs := value[string](b, fmt.Sprintf("compare(%d)", i)); differs != "" {
				t.Error(differs)
			}
		}
	})

	t.Run("its command check, on the exported site", func(t *testing.T) {
		b := open(t, inBrowser(), "", usual)
		b.offline(false) // the test itself reads the catalogue
		for _, lock := range []string{"ttl", "object-store"} {
			b.chooseLock(lock)
			b.aroundTheLease(t, "#for-text")
		}
	})
}

func TestTheExportSaysThatItNeedsAWebServer(t *testing.T) {
	if exported == "" {
		t.Skip("needs the files of the site, which -site does not give")
	}
	isRefusedFile := func(problem string) bool { return strings.Contains(problem, "file://") }
	b := openTab(t, "file://"+exported+"/", isRefusedFile)
	b.do(chromedp.Navigate(b.address + "index.html"))
	b.says("#loading", "needs a web server")
}
