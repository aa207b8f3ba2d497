//go:build ci

package browser

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// pick chooses a radio button.
func (b *tab) pick(name, option string) {
	b.Helper()
	b.click(fmt.Sprintf("[name=%q][value=%q]", name, option))
}

func TestRaceChangesNothingInSilence(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click("#more > summary")
	b.click("#group-Faults summary")
	b.click(`.faults [name="failover"]`)
	b.pick("stop", "delay")
	b.says("#extras", "--faults delay=1,failover")
	b.click("#extras button")

	b.write("#for-text", "1m30s")
	b.chooseLock("node-redlock")
	b.chooseLock("ttl")
	b.says(".command", "ttl --job-time 0s --max-delay 1m30s --ttl 10s --faults delay=1 --timing bounded")
	b.until(`!$("#extras")`)

	// This lock is about another fault, so it brings its own check.
	b.chooseLock("ttl-failover")
	b.says("#changed", "Timing: these durations → any. Other faults: none → failover.")
	b.says("#extras", "--faults default (failover)")
}

func TestAnErrorStandsBesideNoOtherLocksRun(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.exists(".row.bad")
	b.eval(`location.hash = "#v=1&protocol=k8s-lease&renew-deadline=20s&faults=pause=1&stop=pause&for=5s&tab=race"`)
	b.says(".verdict-bar .error", "“Renew deadline” (20s)")
	if shown := b.text(".pane, .verdict.unsafe"); shown != "" {
		t.Errorf("beside the error: %s", shown)
	}
}

func TestOldLinksShowTheirExtraSettings(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	for _, c := range [][2]string{
		{"protocol=zkqueue&session-timeout=9s&faults=crash=1&stop=none&timing=any&tab=queue", "--session-timeout 9s --faults crash=1"},
		{"protocol=etcd&faults=none&stop=none&tab=queue", "--timing bounded"},
		{"protocol=redlock&drift=1%25&faults=pause=1&stop=pause&for=15s&tab=redlock", "--drift 1% --max-pause 15s --faults pause=1"},
		{"protocol=ttl-fencing&faults=duplicate&stop=pause&for=15s&properties=applied-in-order&timing=any&tab=race", "--faults duplicate --property applied-in-order"},
	} {
		b.load("#v=1&" + c[0])
		b.says("#extras", c[1])
		b.until(settled)
		b.agreesWithTheCommandLine(t)
		b.click("#extras button")
		b.until(`!$("#extras")`)
	}
}

func TestRedlockSurvivesAShortJump(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click(`[data-tab="redlock"]`)
	b.write("#jump-text", "1s")
	b.says("#changed", "Timing: any → these durations")
	for _, jumps := range []string{"2", "1"} {
		b.pick("jumps", jumps)
		b.verdict("safe")
		b.until(`$$(".node").length === 5 && $('.pane[data-outcome="good"]')`)
	}
	b.says("#story", "expires nothing")
	b.agreesWithTheCommandLine(t)
	b.shoot("redlock-short-jump")
}

func TestTheJobTimeHasAVisibleValue(t *testing.T) {
	for _, c := range []struct{ link, assumed, other string }{
		{"protocol=ttl&ttl=10s&faults=pause=1&stop=pause&for=5s&tab=race", "0s", "shedlock-jdbc"},
		{"protocol=redlock&ttl=10s&nodes=3&faults=clock-jump=1&stop=none&jump=2s&tab=redlock", "5s", "redsync"},
	} {
		b := open(t, inProgram(), "#v=1&"+c.link, usual)
		b.verdict("safe")
		b.until(fmt.Sprintf(`$("#job-text").value === %q`, c.assumed))
		b.write("#job-text", "9s")
		b.verdict("unsafe")
		b.until(settled)
		b.agreesWithTheCommandLine(t)

		b.chooseLock(c.other)
		b.until(`$("#job-text").value === "9s" && !$("#extras")?.textContent.includes("job-time")`)
		b.write("#job-text", " ")
		b.says("#job-text-error", "Enter a duration")
	}
}

func TestRaceOffersOnlyControlsThatDoSomething(t *testing.T) {
	const offered = `$$("#ttl-text, #job-text").map((e) => e.id + "=" + e.value).join(" ")`
	b := open(t, inProgram(), "", usual)
	b.click(`[data-preset="safe"]`)
	b.write("#for-text", "3s")
	for _, c := range [][2]string{
		{"ttl", "ttl-text=10s job-text=1s"},
		{"terraform", "job-text=1s"},
		{"zookeeper", "ttl-text=10s"},
		{"redisson", "ttl-text=10s job-text=1s"},
	} {
		b.chooseLock(c[0])
		b.until(settled)
		b.verdict("safe")
		if got := value[string](b, offered); got != c[1] {
			t.Errorf("%s offers %q, want %q", c[0], got, c[1])
		}
		if verdict := b.text("#verdict"); strings.Contains(verdict, "--") {
			t.Errorf("%s names a flag: %s", c[0], verdict)
		}
	}
	b.click("#more > summary")
	b.click("#group-Protocol summary")
	b.choose("#p-renewal", "off") // as Redisson's verdict advises
	b.until(settled + ` && !$("#verdict").textContent.includes("watchdog")`)
}

func TestALeaseOnScreenExpires(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.chooseLock("object-store")
	b.verdict("unsafe")
	b.pick("timing", "any")
	b.verdict("unsafe")

	b.load("#v=1&protocol=object-store&faults=pause=1&stop=pause&for=90s&tab=race")
	b.until(`$("#ttl-text")?.value === "60s"`)
	b.verdict("unsafe")
	b.click("#more > summary")
	b.click("#group-Protocol summary")
	b.until(`$("#p-takeover")?.value === "expired"`)
}

func TestAShortPauseThatLosesTheLockHasAReason(t *testing.T) {
	b := open(t, inProgram(), "#v=1&protocol=zookeeper&session-timeout=10s&faults=pause=1&stop=pause&for=8s&tab=race", usual)
	b.verdict("unsafe")
	b.says(".selected .reason", "it begins just before a renewal")
	b.until(settled)
	b.shoot("zookeeper-8s")
}

func TestRedlocksIntroductionFitsItsSettings(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click(`[data-tab="redlock"]`)
	b.says(".intro", "if a clock jumps")
	b.pick("jumps", "0")
	b.until(`!$(".intro").textContent.includes("jump")`)
}

func TestAQueueKeepsNothingOfTheLastLock(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click(`[data-tab="queue"]`)
	b.pick("clients", "2")
	b.chooseLock("etcd-fencing")
	b.exists(`[name="guard"][value="reject-lower"]:checked`)
	b.chooseLock("kazoo")
	b.pick("stop", "pause")
	b.chooseLock("zkqueue")
	b.says(".toolbar", "Pauses for 60 s")
	b.exists(`[name="guard"][value="none"]:checked`)
	b.verdict("unsafe")

	b.pick("stop", "none")
	b.chooseLock("zkqueue-orphan")
	b.says("#extras", "--faults loss")
	b.verdict("unsafe")
	b.exists(".entry.orphan")
	b.shoot("queue-orphan")
}

func TestACrashedHolderShowsNoFullSession(t *testing.T) {
	b := open(t, inProgram(), "#v=1&protocol=zkqueue&clients=2&faults=crash=1&stop=crash&timing=any&tab=queue", usual)
	b.exists(".entry.orphan")
	b.exists(".entry.alive .bar-left")
	if value[bool](b, `$(".entry.orphan .bar-left") !== null`) {
		t.Error("the session that is about to expire has a bar, although the run does not time it")
	}
}

func TestEveryChoiceOfTheQueueGetsAVerdict(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click(`[data-tab="queue"]`)
	for _, lock := range effort.FewerRows(t, []string{"zkqueue"}, []string{"zkqueue", "etcd"}) {
		b.chooseLock(lock)
		for _, clients := range effort.FewerRows(t, []string{"4"}, []string{"2", "3", "4"}) {
			b.pick("clients", clients)
			for _, c := range []struct{ holder, guard, verdict, step string }{
				{"none", "none", "safe", ""}, {"none", "reject-lower", "safe", ""},
				{"crash", "reject-lower", "safe", "A crashes"}, {"crash", "none", "safe", "A crashes"},
				{"pause", "none", "unsafe", ""}, {"pause", "reject-lower", "safe", "A pauses"},
			} {
				b.pick("stop", c.holder)
				b.pick("guard", c.guard)
				b.until(settled)
				b.verdict(c.verdict)
				checked := clients
				if clients == "4" && c.holder == "pause" && c.verdict == "safe" {
					checked = "3"
					b.says(".scope", "Every schedule of 3 clients")
				}
				b.says("#clients-checked", "Checked with "+checked+" clients")
				b.until(fmt.Sprintf(`$$(".queue").length === (%t ? 2 : 1)`, lock == "zkqueue"))
				b.shoot(fmt.Sprintf("queue-%s-%s-%s-%s", lock, clients, c.holder, c.guard))
				if c.step != "" {
					b.until(fmt.Sprintf(`$(".queue-box").textContent.includes(%q) || ($('[data-go="previous"]').click(), false)`, c.step))
				}
			}
		}
	}
}

func TestTheQueueIsCheckedWithFewerClientsIfItMust(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=lessons", usual)
	// With a crash, this limit suffices for three clients but not for four.
	b.onLoad(`{ const send = fetch; window.fetch = (url, options) => send(url, url === "api/check" ? { ...options, body: options.body.replace("{", '{"maxStates":1500,') } : options); }`)
	b.load("#v=1&protocol=zkqueue&faults=crash=1&stop=crash&timing=any&tab=queue")
	b.says("#clients-checked", "Checked with 3 clients; 4 are too many")
	b.verdict("safe")
}

func TestCodeOpensOnTheLockOfTheLastTab(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click(`[data-tab="redlock"]`)
	b.click(`[data-tab="code"]`)
	b.until(`$("#protocol").value === "redlock"`)
	b.says("#extras", "--ttl 10s")
	b.says("#code-heading", "Neither fencing nor a version check")
	b.shoot("code-redlock")

	b.pick("language", "python")
	b.load(value[string](b, "location.hash"))
	b.says("#code-heading", "A version check")
	b.says("[role=tab]", "accounts.py")

	b.chooseLock("redisson")
	b.pick("language", "java")
	b.says("#code-heading", "Fencing")
	b.pick("language", "go")
	b.click("[role=tab]:nth-child(2)")
	b.pick("fence", "false")
	b.says("#code-heading", "Neither fencing nor a version check")

	b.chooseLock("terraform")
	b.says("#code-heading", "There is no code for terraform")
	b.until(`!$("[name=language], pre.code")`)
	b.shoot("code-none")
}

func TestCodeMarksItsLanguagesAndKeepsItsChoices(t *testing.T) {
	const chosen = `$("#protocol").value + " " + $("[name=language]:checked")?.value`
	b := open(t, inProgram(), "", usual)
	b.click(`[data-tab="code"]`)
	b.says(".languages label", "Go | Java (generic) | JavaScript (generic) | Python (generic)")
	b.shoot("code-ttl")
	b.chooseLock("zookeeper")
	b.until(chosen + ` === "zookeeper java"`)

	b.pick("language", "go")
	b.pick("fence", "false")
	b.click("[role=tab]:nth-child(2)")
	b.until(`location.hash.includes("file=")`)
	file := b.text("[role=tab]:nth-child(2)")
	b.load(value[string](b, "location.hash"))
	b.says("[role=tab][aria-selected=true]", file)
	b.exists(`[name="fence"][value="false"]:checked`)

	b.chooseLock("kazoo")
	b.pick("language", "python")
	b.click(`[data-tab="race"]`)
	b.click(`[data-tab="code"]`)
	b.until(chosen + ` === "kazoo python"`)

	b.click(`[data-tab="race"]`)
	b.chooseLock("redisson")
	b.click(`[data-tab="code"]`)
	b.until(chosen + ` === "redisson python"`)
}
