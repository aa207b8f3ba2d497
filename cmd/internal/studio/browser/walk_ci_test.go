//go:build ci

package browser

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

var walkSeed = flag.Uint64("walk-seed", 1, "the `seed` of the random steps through the controls")

// chosenLock is the catalogue's entry for the lock on screen.
const chosenLock = `(window.catalog ??= await (await fetch("catalog.json")).json()).protocols.find((p) => p.name === $("#protocol").value)`

// settled is true once the verdict and the runs belong to the settings. A SAFE lock without a schedule has no run.
const settled = `($(".error") || $("#verdict:not(.stale) .verdict:not(.checking)") && !$(".stale, .placeholder, [aria-busy=true]") &&
	!$$(".scope").some((e) => e.textContent.includes("being checked")) &&
	($(".pane:not(.other), #unplayable") || !` + chosenLock + `.scripted))`

// visibleSettings reads the arguments of `lockcheck check` from the screen. It uses the catalogue
// only for the names of flags, and neither the page's state nor its link.
const visibleSettings = `(async () => {
	const lock = ` + chosenLock + `;
	const chosen = (name) => $("[name=" + name + "]:checked")?.value;
	const stop = chosen("stop") ?? "none";
	const jumps = $("#jump-text") && (chosen("jumps") ?? 1);
	const queuePause = $("[name=stop]:checked")?.parentElement.textContent.match(/Pauses for (\S+) (\S+)/)?.slice(1).join("");
	const flags = {
		[lock.lease]: $("#ttl-text")?.value,
		[stop === "delay" ? "max-delay" : "max-pause"]: $("#for-text")?.value ?? queuePause,
		"max-jump": $("#jump-text")?.value,
		"job-time": $("#job-text")?.value,
		guard: chosen("guard"), nodes: chosen("nodes"), token: chosen("token"),
		clients: $("#clients-checked")?.textContent.match(/\d/)[0],
		timing: chosen("timing") ?? (queuePause ? "bounded" : "any"),
		faults: [stop !== "none" && stop + "=1", jumps && "clock-jump=" + jumps].filter(Boolean).join() || "none",
	};
	const properties = [];
	for (const [flag, ...words] of $$("#extras code").map((e) => e.textContent.slice(2).split(" "))) {
		if (flag === "property") properties.push("--property=" + words[0]);
		else flags[flag] = words.join(" ");
	}
	const checked = flags.faults === "default" ? lock.enabledFaults : flags.faults;
	if (stop !== "none" && !checked.includes(stop)) delete flags[stop === "delay" ? "max-delay" : "max-pause"]; // it is only the schedule's
	const applies = ([flag, text]) => text && (flags.timing === "bounded" || !lock.durations.some((d) => d.flag === flag && !d.impliesFeature));
	return [lock.name, ...Object.entries(flags).filter(applies).map(([flag, text]) => "--" + flag + "=" + text), ...properties];
})()`

// outcome is the part of a result in JSON that the tests compare.
type outcome struct {
	Verdict string
	Config  struct {
		Params, Faults map[string]any
		Timing         struct {
			Mode      string
			Durations map[string]string
		}
	}
	Run        *spokenRun
	Properties []struct{ Trace *spokenRun }
}

type spokenRun struct{ Steps []struct{ Say string } }

// checkResult asks the command line.
func checkResult(t *testing.T, args []string) (r outcome) {
	t.Helper()
	command := exec.Command(program, slices.Concat([]string{"check", "--format", "json", "--max-states", "1000000"}, args)...)
	output, err := command.Output()
	if exit, failed := errors.AsType[*exec.ExitError](err); failed && exit.ExitCode() == 2 {
		t.Fatalf("check %s: %s", args, exit.Stderr)
	}
	if invalid := json.Unmarshal(output, &r); invalid != nil {
		t.Fatalf("check %s: %v", args, errors.Join(err, invalid))
	}
	return r
}

// hasRun reports whether a result has a run of that length, whose steps begin the rows on screen.
func (r outcome) hasRun(length int, rows []string) bool {
	traces := []*spokenRun{r.Run}
	for _, p := range r.Properties {
		traces = append(traces, p.Trace)
	}
	return slices.ContainsFunc(traces, func(run *spokenRun) bool {
		if run == nil || len(run.Steps) != length {
			return false
		}
		for i, row := range rows {
			if !strings.Contains(strings.ToLower(row), strings.ToLower(run.Steps[i].Say)) {
				return false
			}
		}
		return true
	})
}

// agreesWithTheCommandLine compares the screen with the check of its visible settings, and with a shared file.
func (b *tab) agreesWithTheCommandLine(t *testing.T) {
	t.Helper()
	args := value[[]string](b, visibleSettings)
	want := checkResult(t, args)
	if shown := strings.ToLower(b.text("#verdict .verdict")); shown != want.Verdict {
		t.Fatalf("the page says %s, but check %s is %s", shown, args, want.Verdict)
	}

	b.click("#share")
	_, text, _ := strings.Cut(b.downloaded(`[data-format="json"]`), "\n")
	b.click("#share")
	var shared outcome
	if err := json.Unmarshal([]byte(text), &shared); err != nil {
		t.Fatal(err)
	}

	// A hidden setting is a bug even where it leaves the verdict alone.
	if shared.Verdict != want.Verdict || !reflect.DeepEqual(shared.Config, want.Config) {
		t.Fatalf("the file is %s for\n%v\nbut check %s is %s for\n%v", shared.Verdict, shared.Config, args, want.Verdict, want.Config)
	}
	length := value[int](b, `Number($(".controls input")?.max ?? 0)`)
	rows := value[[]string](b, `$$(".pane:not(.other) .row .say").map((e) => e.textContent)`)
	if length > 0 && !shared.hasRun(length, rows) {
		t.Fatalf("%s: the file lacks the run of %d steps on screen: %q", args, length, rows)
	}
}

// stepThroughControls changes one control that is on screen, and says how.
func (b *tab) stepThroughControls(random *rand.Rand) string {
	b.Helper()
	pick := func(all []string) string { return all[random.IntN(len(all))] }
	const faults = ".faults :is([name=crash], [name=failover])" // others make searches that take long
	const selectors = `[...new Set($$("main :is(#protocol, .choice input, #ttl-text, #for-text, #jump-text, #job-text, #extras button, [data-preset]), ` + faults + `")
		.map((e) => e.id ? "#" + e.id : e.type === "radio" ? "[name=" + e.name + "]:not(:checked)"
			: e.type === "checkbox" ? "` + faults + `" : e.dataset.preset ? "[data-preset]" : "#extras button"))]`
	control := pick(append(value[[]string](b, selectors), "#protocol")) // most state is carried over between locks
	switch {
	case control == "#protocol":
		lock := pick(b.options("#protocol"))
		b.chooseLock(lock)
		return lock
	case strings.HasSuffix(control, "-text"):
		duration := pick([]string{"1s", "12s", "20s", "1m30s"})
		b.write(control, duration)
		return control + " " + duration
	}
	i := random.IntN(value[int](b, fmt.Sprintf("$$(%q).length", control)))
	return value[string](b, fmt.Sprintf(`((e) => (e.click(), [e.name, e.value, e.textContent].join(" ")))($$(%q)[%d])`, control, i))
}

// chooseLock waits until the page has switched, which may take a request.
func (b *tab) chooseLock(name string) {
	b.Helper()
	b.choose("#protocol", name)
	b.until(fmt.Sprintf(`new URLSearchParams(location.hash).get("protocol") === %q`, name))
}

// options returns the values of a list.
func (b *tab) options(selector string) []string {
	b.Helper()
	b.exists(selector)
	return value[[]string](b, fmt.Sprintf(`[...$(%q).options].map((o) => o.value)`, selector))
}

func TestRandomStepsCheckAndShareWhatIsOnScreen(t *testing.T) {
	for i, name := range []string{"race", "queue", "redlock"} {
		t.Run(name, func(t *testing.T) {
			random := rand.New(rand.NewPCG(*walkSeed, uint64(i)))
			b := open(t, inProgram(), "", usual)
			b.click(`[data-tab="` + name + `"]`)
			if name == "race" {
				b.click("#more > summary")
				b.click("#group-Faults summary")
			}
			for range effort.Size(4, 6, 15, 60) {
				b.until(settled)
				t.Log(b.stepThroughControls(random))
				b.until(settled)

				// Only a typed duration or a ticked fault may be invalid, and the page then shows no verdict for it.
				if problem := b.text(".error"); problem != "" {
					t.Log(problem)
					b.until(`!$("#verdict:not(.stale) :is(.safe, .unsafe)")`)
					continue
				}
				b.agreesWithTheCommandLine(t)
			}
		})
	}
}

// The fenced side follows the counterexample of the other, so its run can change after its own verdict is known.
func TestTheRunsAreBusyUntilBothSidesAreChecked(t *testing.T) {
	b := open(t, inProgram(), "", usual)
	b.click("#more > summary")
	b.click(`[name=guard][value=reject-lower]`)
	b.click(`[name=timing][value=any]`)
	b.until(settled)
	b.holdRequests(`url === "api/check" && !body.includes("reject-lower")`)
	b.chooseLock("redislock")
	b.until(`$("#verdict:not(.stale) .verdict.safe") && $(".pane.selected") && !$(".stale, .placeholder")`)
	b.exists(".panes[aria-busy=true]")

	b.eval("release()")
	b.until(settled)
	b.agreesWithTheCommandLine(t)
}

func TestACounterexampleIsBusyWhileAScheduleMayReplaceIt(t *testing.T) {
	for _, name := range []string{"queue", "redlock"} {
		t.Run(name, func(t *testing.T) {
			b := open(t, inProgram(), "", usual)
			b.until(settled)
			b.holdRequests(`url === "api/run"`)
			b.click(`[data-tab="` + name + `"]`)
			if name == "queue" {
				b.click("[name=stop][value=pause]")
			}
			b.verdict("unsafe")
			b.exists(".pair[aria-busy=true] .pane")

			b.eval("release()")
			b.until(settled)
		})
	}
}

// holdRequests keeps back the requests whose url and body meet a condition, until the page calls release.
func (b *tab) holdRequests(condition string) {
	b.Helper()
	b.eval(`{
		const send = fetch;
		const released = new Promise((resolve) => { window.release = resolve; });
		window.fetch = async (url, options) => {
			const body = options?.body;
			if (` + condition + `) await released;
			return send(url, options);
		};
	}`)
}
