//go:build ci

package browser

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/model/effort"
)

// awkwardLocks refuse the first screen's lease, fix a guard or a fault, have a lease that is optional or
// unused, or lack durations, a job time or code.
var awkwardLocks = []string{
	"consul-check-session", "consul-lock-index", "k8s-lease", "ttl-fencing-failover", "etcd-recheck", "lease", "terraform",
	"object-store", "shedlock-jdbc", "zkqueue-orphan", "redlock-late-set",
}

// eachLock picks the locks of a tab's list, each after the settings that are on screen now.
func (b *tab) eachLock(t *testing.T, visit func(lock string)) {
	t.Helper()
	b.holdRequests(`url === "api/check" && body.includes('"explain":true')`) // the advice costs more than the verdict
	locks := b.options("#protocol")
	opening := value[string](b, "location.href")
	first := value[string](b, `$("#protocol").value`)
	if !effort.Includes(t, effort.Extended) {
		locks = slices.DeleteFunc(locks, func(lock string) bool { return !slices.Contains(awkwardLocks, lock) })
	}
	for _, lock := range locks {
		b.eval(fmt.Sprintf(`history.replaceState(null, "", %q); dispatchEvent(new PopStateEvent("popstate"))`, opening))
		b.until(fmt.Sprintf(`$("#protocol").value === %q`, first))
		b.chooseLock(lock)
		visit(lock)
	}
}

// verdictOfCheck runs `lockcheck check` with nothing but these arguments.
func verdictOfCheck(t *testing.T, args ...string) string {
	t.Helper()
	command := exec.Command(program, slices.Concat([]string{"check", "--quiet"}, args)...)
	output, err := command.CombinedOutput()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		t.Fatal(err)
	}
	verdict, isKnown := map[int]string{0: "SAFE", 1: "UNSAFE", 3: "INCOMPLETE"}[command.ProcessState.ExitCode()]
	if !isKnown {
		t.Fatalf("check %s: %v: %s", args, err, output)
	}
	return verdict
}

// hasTheVerdictOfCheck also fails on a verdict that asks for a setting, or that ignores one which has a control.
func (b *tab) hasTheVerdictOfCheck(t *testing.T) {
	t.Helper()
	b.until(settled)
	if problem := b.text(".error"); problem != "" {
		t.Errorf("%s: %s", value[string](b, "location.hash"), problem)
		return
	}

	args := value[[]string](b, visibleSettings)
	shown, want := b.text("#verdict .verdict"), verdictOfCheck(t, args...)
	mayGetStuck := strings.Contains(b.text("#headline"), "gets stuck") // no setting decides that
	if shown != want || shown == "INCOMPLETE" && !mayGetStuck {
		t.Errorf("check %s is %s, and the page says: %s", args, want, b.text("#verdict"))
	}
	ignored := value[string](b, `$$("#advice dt").find((e) => e.textContent === "Ignored")?.nextElementSibling.textContent ?? ""`)
	isUnused := strings.Contains(ignored, "has no effect here") || strings.Contains(ignored, "has no effect on this model")
	if isUnused {
		t.Errorf("check %s: %s", args, ignored)
	}
}

// aroundTheLease types a length below the lease into a field, and then one above it.
func (b *tab) aroundTheLease(t *testing.T, field string) {
	t.Helper()
	if !value[bool](b, fmt.Sprintf("$(%q) !== null", field)) {
		return
	}
	lease, err := time.ParseDuration(value[string](b, `$("#ttl-text")?.value ?? "10s"`))
	if err != nil {
		t.Fatal(err)
	}
	for _, length := range []time.Duration{lease / 5, 2 * lease} {
		b.write(field, length.String())
		b.hasTheVerdictOfCheck(t)
	}
}

func TestEveryLockOfEveryListHasTheVerdictOfCheck(t *testing.T) {
	t.Run("race", func(t *testing.T) {
		b := open(t, inProgram(), "", usual)
		b.eachLock(t, func(string) {
			b.hasTheVerdictOfCheck(t)
			b.until(`$(".error") || !$(".placeholder, .pane + :empty, .panes > :empty + .pane")`) // the run beside it may fail too
			if value[bool](b, `$("[name=stop][value=pause]")?.checked === false`) {
				b.pick("stop", "pause")
				b.until(settled)
			}
			b.aroundTheLease(t, "#for-text")
		})
	})
	t.Run("queue", func(t *testing.T) {
		b := open(t, inProgram(), "", usual)
		b.click(`[data-tab="queue"]`)
		b.eachLock(t, func(string) {
			b.hasTheVerdictOfCheck(t)
			b.exists(".queue")
			b.pick("clients", "2")
			b.pick("stop", "pause") // it always outlasts the session
			b.hasTheVerdictOfCheck(t)
		})
	})
	t.Run("redlock", func(t *testing.T) {
		b := open(t, inProgram(), "", usual)
		b.click(`[data-tab="redlock"]`)
		b.eachLock(t, func(string) {
			b.hasTheVerdictOfCheck(t)
			b.exists(".node")
			b.pick("nodes", "3")
			b.aroundTheLease(t, "#jump-text")
		})
	})
	t.Run("playground", func(t *testing.T) {
		b := open(t, inProgram(), playground, usual)
		b.linkHas("protocol")
		models := value[[]string](b, `$$("#models button").map((e) => e.dataset.model)`)
		for _, model := range effort.FewerRows(t, []string{"textbook-ttl"}, models) {
			before := value[string](b, "location.hash")
			b.startFrom(model)
			b.until(fmt.Sprintf(`location.hash !== %q && location.hash.includes("src=") && !location.hash.includes("checked=")`, before))
			b.click("#check")
			b.exists("#verdict:not(.stale) .verdict:not(.checking)")
			b.until(`location.hash.includes("checked=")`)

			file := filepath.Join(t.TempDir(), "playground.murphi")
			if err := os.WriteFile(file, []byte(b.savedModel()), 0o600); err != nil {
				t.Fatal(err)
			}
			if shown, want := b.text("#verdict .verdict"), verdictOfCheck(t, file); shown != want {
				t.Errorf("%s: the page says %s, and check %s", model, shown, want)
			}
		}
	})
}

func TestEveryLockOpensOnItsOwnCode(t *testing.T) {
	b := open(t, inProgram(), "#v=1&tab=code", usual)
	b.eachLock(t, func(lock string) {
		b.until(`$(".error") || $("#code:not(.stale) #code-heading") && Boolean($("pre.code")) !== $("#code-heading").textContent.includes("no code")`)
		if problem, recipe := b.text(".error"), b.text("#recipe"); problem != "" || strings.Contains(recipe, "has no recipe in") {
			t.Errorf("%s opens on %q: %s", lock, recipe, problem)
		}
	})
}
