//go:build ci

package browser

import (
	"fmt"
	"strings"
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
		{"models", "#models:popover-open", []string{"#repairs li button", "#start-from"}},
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

func TestOnAPhoneTheSettingsComeBeforeTheDiagrams(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=lessons", look{390, "light"})
	for _, c := range []struct{ link, settings, diagram string }{
		{"protocol=zkqueue&clients=2&faults=none&stop=none&timing=any&tab=queue", ".toolbar", ".queue"},
		{"protocol=redlock&nodes=3&faults=none&stop=none&tab=redlock", ".toolbar", ".lanes"},
		{"protocol=ttl&ttl=10s&faults=pause=1&stop=pause&for=15s&tab=race", ".settings", ".selected .lanes"},
		{"protocol=ttl-failover&faults=failover&stop=none&timing=any&show=every&tab=race", ".settings", ".lanes"},
		{"tab=playground", "#options", ".lanes"},
	} {
		b.load("#v=1&" + c.link)
		if strings.Contains(c.link, "playground") {
			b.editorHas("protocol")
			b.click("#check")
		}
		b.until(fmt.Sprintf(`$(%q)?.getBoundingClientRect().bottom <= $(%q)?.getBoundingClientRect().top`, c.settings, c.diagram))
	}
}
