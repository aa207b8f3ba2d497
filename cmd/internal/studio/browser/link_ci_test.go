//go:build ci

package browser

import (
	"fmt"
	"strings"
	"testing"
)

// These are links as release 0.1.0 wrote them.
func TestLinksOfTheFirstReleaseOpen(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	for _, c := range []struct{ link, selector, want string }{
		{"#v=1&protocol=ttl&guard=none&ttl=10s&faults=pause=1&stop=pause&for=15s&step=13&tab=race", ".position", "Step 13 of 15"},
		{"#v=1&protocol=ttl-fencing&faults=duplicate&stop=pause&for=15s&properties=applied-in-order&timing=any&show=every&step=1&tab=race", ".pane h2", "applied-in-order"},
		{"#v=1&protocol=etcd&faults=none&stop=none&step=12&tab=queue", ".position", "Step 12 "},
		{"#v=1&protocol=redlock&ttl=10s&drift=1%25&faults=clock-jump=3&stop=none&jump=1h&jumps=3&step=9&tab=redlock", ".position", "Step 9 "},
		{"#v=1&protocol=consul&stop=pause&for=15s&lesson=limits&step=1&tab=lessons", ".lesson", "Where fencing"},
	} {
		b.load(c.link)
		b.says(c.selector, c.want)
		if problem := b.text("#ignored, .error"); problem != "" {
			t.Errorf("%s: %s", c.link, problem)
		}
	}
}

// These are links as release 0.18.0 wrote them.
func TestLinksWithoutAJobTimeOrADraftKeepTheirVerdict(t *testing.T) {
	const source = "eJwti0EKgDAMBL-y9G5prw0-JmKQgkSIsRRfb0Uve5iZbWzoBSnGTDidzce4oKPMSATRlWDXLlhkq_rxjAn9d1UbW2V1hFvsCKN4jw-vtxqu"
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	for _, c := range [][2]string{
		{"protocol=ttl&guard=none&ttl=10s&faults=pause=1&stop=pause&for=9.5s&tab=race", "safe"},
		{"protocol=row-lease&lock-at-most-for=10s&work=6s&faults=pause=1&stop=pause&for=5s&tab=race", "unsafe"},
		{"protocol=redisson&faults=pause=1&stop=pause&for=25s&tab=race", "unsafe"}, // its job may take any time
		{"protocol=zookeeper&job-time=20s&session-timeout=10s&faults=pause=1&stop=pause&for=3s&tab=race", "safe"},
		{"protocol=terraform&lease-duration=10s&faults=pause=1&stop=pause&for=15s&tab=race", "safe"},
		{"timing=any&tab=playground&src=" + source, "unsafe"},
	} {
		b.load("#v=1&" + c[0])
		if strings.HasSuffix(c[0], source) {
			b.editorHas("invariant")
			b.click("#check")
		}
		b.verdict(c[1])
		if problem := b.text(".notice:not([hidden]), .error"); problem != "" {
			t.Errorf("%s: %s", c[0], problem)
		}
	}
}

func TestHistoryAndReload(t *testing.T) {
	const fenced = `[data-preset="fenced"][aria-pressed="true"]`
	b := open(t, inProgram(), "", usual)
	b.click(`[data-preset="fenced"]`)
	b.click(`.selected [data-step="3"]`)
	b.click(`[data-tab="code"]`)
	b.eval("history.back()")
	b.says(".position", "Step 3 ")
	b.eval("history.back()")
	b.exists(`[data-preset="race"][aria-pressed="true"]`)
	b.eval("history.forward()")
	b.exists(fenced)
	b.load(value[string](b, "location.hash"))
	b.says(".position", "Step 3 ")
	b.exists(fenced)
}

func TestEveryPresetAndProtocolSurvivesItsLink(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	for _, link := range value[[]string](b, `(async () => {
		const { fragmentOf, stateOf } = await import("./link.js");
		const { ofPreset, ofProtocol, withParams } = await import("./state.js");
		const catalog = await (await fetch("catalog.json")).json();
		const pairs = (link) => link.split("&").sort().join();
		const unfenced = catalog.protocols.filter((p) => p.fixed.guard).map((p) => withParams(ofProtocol(p.name, catalog), catalog, { guard: "none" }));
		return [...unfenced, ...catalog.presets.map(ofPreset), ...catalog.protocols.map((p) => ofProtocol(p.name, catalog))]
			.map(fragmentOf).filter((link) => pairs(fragmentOf(stateOf(link, catalog).state)) !== pairs(link));
	})()`) {
		t.Errorf("%s opens something else", link)
	}
}

func TestATruncatedLinkHasNoVerdict(t *testing.T) {
	b := open(t, inProgram(), playground+"&faults=none", usual)
	b.typeText("-- mine\n")
	b.click("#check")
	b.verdict("safe")
	b.linkHas("-- mine")
	b.until(`location.hash.includes("checked=yes")`)
	link := value[string](b, "location.hash")
	upTo := func(text string) string { return link[:strings.Index(link, text)+len(text)] }

	b.eval("localStorage.clear()") // as for the link's recipient
	for _, cut := range []string{link[:len(link)-3], link[:len(link)/2], upTo("&src="), upTo("&draft="), upTo("checked=yes"), upTo("checked=y"), upTo("tab=playg")} {
		b.load(cut)
		b.says("#damaged, #ignored", "nothing was checked")
		b.until(`$("#ignored") || $("#problems .soft")`)
		if shown := b.text("#verdict, .pane, #overrides"); shown != "" {
			t.Errorf("%.80s shows %s", cut, shown)
		}
	}

	b.load(link[:len(link)-3])
	b.says("#damaged", "The editor has the starter model")
	b.click("#check")
	b.until(`$("#verdict") && !$("#damaged")`)
}

// invalidLinks pairs a fragment with a word of the notice about it.
var invalidLinks = []struct{ fragment, says string }{
	{"#v=1&protocol=<script>alert(1)</script>", "protocol"},
	{"#v=1&protocol=ttl&ttl=%3Cimg%20src=x%20onerror=alert(1)%3E", "ttl"},
	{"#v=1&protocol=__proto__&constructor=1&__proto__=2", "protocol"},
	{"#v=1&protocol=ttl&toString=1&hasOwnProperty=x", "toString"},
	{"#v=1&protocol=ttl&tab=constructor", "tab"},
	{"#v=2&protocol=ttl", "version"},
	{"#protocol=ttl", "version"},
	{"#v=1&v=1&protocol=ttl", "twice"},
	{"#%", "version"},
	{"#v=1&%E0%A4%A=1&protocol=ttl", "not a setting"},
	{"#v=1&protocol=ttl&ttl=-5s", "duration"},
	{"#v=1&protocol=ttl&ttl=99999999999999999999s", "duration"},
	{"#v=1&protocol=ttl&ttl=1e9s", "duration"},
	{"#v=1&protocol=ttl&for=Infinity", "duration"},
	{"#v=1&protocol=ttl&step=-1", "number"},
	{"#v=1&protocol=ttl&step=999999999999", "number"},
	{"#v=1&protocol=ttl&clients=1000000", "number"},
	{"#v=1&protocol=ttl&faults=rm%20-rf", "faults"},
	{"#v=1&protocol=ttl&faults=pause%3D1%2C" + strings.Repeat("pause,", 50), "faults"},
	{"#v=1&protocol=ttl-fencing&guard=none", "guard"},
	{"#v=1&protocol=redlock&jumps=9&jump=1s", "jumps"},
	{"#v=1&protocol=ttl&lesson=../../etc/passwd", "lesson"},
	{"#v=1&protocol=ttl&properties=no-such", "properties"},
	{"#v=1&protocol=ttl&unknown=%00%01%E2%80%AE", "unknown"},
	{"#" + strings.Repeat("a", 150_000), "longer"},
	{"#v=1&protocol=ttl&" + strings.Repeat("x=1&", 900), "twice"},
}

func TestInvalidLinksAreReported(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	for _, link := range invalidLinks {
		b.eval(fmt.Sprintf("location.hash = %q", link.fragment))
		b.says("#ignored", link.says)
		if shown := b.text("#verdict, .pane"); shown != "" {
			t.Errorf("%.80s has a result: %s", link.fragment, shown)
		}
		b.click("#ignored button")
		b.until(`!$("#ignored, #failures:not([hidden]), #failure") && $(".row")`)
	}
}
