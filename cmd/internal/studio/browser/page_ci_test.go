//go:build ci

package browser

import (
	"fmt"
	"testing"

	"lockcheck/model/effort"
)

func TestEveryTabIsAccessibleAndFits(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inProgram(), "", usual)
	b.eval(axe)
	for _, screen := range []struct {
		name, ready string
		clicks      []string
	}{
		{"race", "#repairs li", nil},
		{"safe", "#breaks li", []string{`[data-preset="safe"]`, "#more > summary", "#group-Faults summary", "#group-Storage summary", "#inspector summary"}},
		{"playground", "#repairs li", []string{`[data-tab="playground"]`, "#options summary", "#check"}},
		{"queue", ".except", []string{`[data-tab="queue"]`}},
		{"redlock", ".node.jumped", []string{`[data-tab="redlock"]`}},
		{"code", "pre.code", []string{`[data-tab="code"]`}},
		{"lessons", "#local-link", []string{`[data-tab="lessons"]`, "#share"}},
	} {
		for _, selector := range screen.clicks {
			b.click(selector)
		}
		b.exists(screen.ready)
		b.until(`!$(".stale") && document.getAnimations().length === 0`)
		for _, l := range []look{{390, "dark"}, usual} {
			b.resize(l)
			b.shoot(fmt.Sprintf("%s-%s", screen.name, l))
			if extra := value[int](b, `document.documentElement.scrollWidth - innerWidth`); extra > 0 {
				t.Errorf("%s, %s: the page is %d pixels too wide", screen.name, l, extra)
			}
			for _, problem := range value[[]string](b, `axe.run({ resultTypes: ["violations"], preload: false })
				.then((r) => r.violations.flatMap((v) => v.nodes.map((n) => n.html + ": " + n.failureSummary)))`) {
				t.Errorf("%s, %s: %s", screen.name, l, problem)
			}
		}
	}
}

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
	const ttl = { protocol: "ttl", params: { ttl: "10s" }, faults: "pause=1" };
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

func TestBothPlacesGiveTheSameAnswers(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	n := value[int](b, `(async () => {
		const { open, available } = await import("./backend.js");
		const places = await available();
		const [here, there] = [await open("browser", places), await open("server", places)];
		const answer = (place, [op, body]) => place.ask(op, body).then((v) => JSON.stringify(v), (e) => "error: " + e.message + " at " + e.field);
		const questions = `+questions+`;
		window.compare = async (i) => {
			const [a, b] = [await answer(here, questions[i]), await answer(there, questions[i])];
			return a === b && a.length >= 20 ? "" : JSON.stringify(questions[i]) + ": " + a.slice(0, 300) + " and " + b.slice(0, 300);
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
}
