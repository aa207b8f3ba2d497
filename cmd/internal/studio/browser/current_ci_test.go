//go:build ci

package browser

import "testing"

// markedAtOnce is true if all results on screen are marked as out of date, with no delay.
const markedAtOnce = `$$("#verdict:has(.safe, .unsafe), .pane, #code:has(pre)").every((e) => e.matches(".stale") &&
	e.querySelector(".out-of-date")?.checkVisibility({ opacityProperty: true }) && e.querySelector(".out-of-date").getAnimations().length === 0)`

func TestAResultIsOutOfDateOnceAControlChanges(t *testing.T) {
	const zookeeper = "protocol=zookeeper&session-timeout=10s&faults=pause=1&stop=pause&for=3s&tab="
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	for _, c := range []struct {
		name, link string
		change     func()
	}{
		{"another lock", zookeeper + "race", func() { b.choose("#protocol", "shedlock-jdbc") }},
		{"an invalid text", zookeeper + "race", func() { b.write("#for-text", "soon") }},
		{"another lock's code", zookeeper + "code", func() { b.choose("#protocol", "shedlock-jdbc") }},
		{"another language", zookeeper + "code", func() { b.pick("language", "python") }},
		{"the queue's holder", "protocol=zkqueue&clients=2&faults=none&stop=none&timing=any&tab=queue", func() { b.pick("stop", "crash") }},
		{"Redlock's lease", "protocol=redlock&nodes=3&faults=none&stop=none&tab=redlock", func() { b.write("#ttl-text", "12s") }},
	} {
		b.load("#v=1&" + c.link)
		b.until(`$("pre.code") || $("#verdict:not(.stale) .safe") && $(".pane") && !$(".stale, .placeholder, [aria-busy=true]")`)
		b.holdRequests("true")
		c.change()
		if !value[bool](b, "new Promise(requestAnimationFrame).then(() => "+markedAtOnce+")") {
			t.Errorf("%s: a result looks current: %s", c.name, b.text("#verdict, .pane h2, #code-heading"))
		}
	}
}

func TestNoPaneKeepsAStepOfAnEarlierRun(t *testing.T) {
	const beforeHandOvers = `$$(".woken").filter((e) => e.textContent.includes("The next step wakes")).length === 2`
	b := open(t, inProgram(), "#v=1&protocol=zkqueue&clients=3&faults=none&stop=none&timing=any&tab=queue", usual)
	b.until(beforeHandOvers)
	b.click(`.pair > :last-child [data-go="next"]`)
	b.says(".pair > :last-child .woken", "Woken by this step")
	b.pick("stop", "crash")
	b.until(settled + " && " + beforeHandOvers)

	// Nor does a step stay that is selected while the run is out of date.
	b.holdRequests("true")
	b.pick("stop", "none")
	b.exists(".pane.stale")
	b.press("k", "k")
	b.eval("release()")
	b.until(settled + " && " + beforeHandOvers)
}

func TestAnExampleResetsTheSlidersScale(t *testing.T) {
	const scales = `$("#ttl").max + " " + $("#for").max`
	b := open(t, inProgram(), "", usual)
	b.write("#for-text", "1h")
	b.until(scales + ` === "3600 3600"`)
	b.eval(`$("#for").value = 20; $("#for").dispatchEvent(new Event("input"))`)
	b.until(`$("#for-text").value === "20s" && $("#for").max === "3600"`) // or the thumb would jump during a drag
	b.click(`[data-preset="race"]`)
	b.until(scales + ` === "30 30"`)
}
