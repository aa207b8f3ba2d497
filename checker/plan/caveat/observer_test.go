package caveat

import (
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
)

// observerStubs stands for the observer, whose procedures are known by name.
const observerStubs = `function has_left(c: client): boolean; begin return held; end;
function runs(c: client): boolean; begin return !held; end;
function waits(c: client): boolean; begin return held; end;
procedure note_request(c: client); begin end;
procedure note_grant(c: client); begin note_request(c); end;
procedure note_leave(c: client); begin end;
procedure note_leave_early(c: client); begin note_leave(c); end;
procedure note_accept(); begin assert true "no cover"; cover "a later write" held; end;
procedure grant(d: client); begin note_grant(d); end;
procedure grant_safely(d: client); begin if !has_left(d) then note_grant(d); end; end;`

// step returns a rule for the clients c and other.
func step(name, guard, body string) trait {
	return adds("ruleset c: client; other: client do rule \"" + name + "\" " + guard + " ==> begin " + body + " end; end;")
}

var observerTraits = traits{
	"observer":     adds(observerStubs),
	"another-runs": replaces("function runs(c: client)", "function runs()"),
	"calls-it":     step("Wait", "runs()", ""),
	"only-accept":  adds("procedure note_accept(); begin end;"),
	"only-request": adds("procedure note_request(c: client); begin end;"),
	"asks":         step("Ask", "true", "note_request(c);"),
	"leaves":       step("Leave", "true", "note_leave(c);"),
	"leaves-early": step("Leave", "true", "note_leave_early(c);"),

	"grants":         step("Grant", "true", "note_grant(c);"),
	"if-it-runs":     step("Grant", "runs(c)", "note_grant(c);"),
	"if-it-waits":    step("Grant", "waits(c)", "note_grant(c);"),
	"if-it-stays":    step("Grant", "true", "if !has_left(c) then note_grant(c); end;"),
	"to-another":     step("Grant", "runs(c)", "note_grant(other);"),
	"to-both":        step("Grant", "runs(c)", "grant(c); grant(other); grant(c);"),
	"to-both-inline": step("Grant", "runs(c)", "note_grant(other); note_grant(c);"),
	"through-a-call": step("Grant", "runs(c)", "grant(c);"),
	"callee-tests":   step("Grant", "true", "grant_safely(c);"),

	"role-optional": replaces(`rule "Acquire"`, "rule \"Acquire\"  --! role optional\n"),
	"both-optional": replaces(`rule "Acquire"`, "rule \"Acquire\"  --! optional role optional\n"),
	"no-result":     sets(func(f fake) { f.res.Verdict = checker.Incomplete }),
	"failed-step": sets(func(f fake) {
		f.res.Properties = append(f.res.Properties, checker.PropertyResult{Name: report.RunTimeError, Kind: "run-time", Decision: checker.Violated})
	}),
}

// hangsSaying returns the kinds of some caveats about hangs, for figures if the check has no result.
func hangsSaying(text string) func(fake) string {
	return func(f fake) string {
		if f.res.Verdict == checker.Incomplete {
			return kindsSaying(text, f.hiddenHangs(nil))
		}
		return kindsSaying(text, f.hiddenHangs(f.res))
	}
}

func TestGrantToAClientThatMayHaveLeftEarlyIsUntested(t *testing.T) {
	kinds := hangsSaying("to a client that has left")
	table[string]{observerTraits, "observer recovers leaves-early", kinds, map[string]string{
		"grants":         "untested",
		"if-it-runs":     "",
		"if-it-waits":    "untested",
		"if-it-stays":    "",
		"to-another":     "untested",
		"to-both":        "untested",
		"to-both-inline": "untested",
		"through-a-call": "",
		"callee-tests":   "",

		"grants no-result":               "untested",
		"grants violates:no-stale-write": "untested",
		"grants violates:recoverable":    "",
		"grants skips:recoverable":       "",
		"grants failed-step":             "",
	}}.run(t)
	table[string]{observerTraits, "observer recovers grants", kinds, map[string]string{
		"leaves":                             "",
		"another-runs calls-it leaves-early": "untested",
	}}.run(t)
}

func TestWaiterThatIsNeverWokenNeedsAClientThatLeaves(t *testing.T) {
	table[string]{observerTraits, "recovers", hangsSaying("no client ever leaves"), map[string]string{
		"observer asks":                   "untested",
		"observer asks leaves":            "",
		"observer asks leaves-early":      "",
		"observer asks skips:recoverable": "",
		"observer grants":                 "", // it acquires in one step
		"only-request asks":               "",
	}}.run(t)
}

func TestRoleOptionalIsNotTheAnnotation(t *testing.T) {
	table[string]{observerTraits, "", hangsSaying("`role optional` changes no verdict"), map[string]string{
		"observer":                       "",
		"observer role-optional":         "untested",
		"observer both-optional":         "",
		"observer role-optional library": "",
		"only-accept role-optional":      "",
	}}.run(t)
}

func TestObserverExpectsALaterWriteOnlyIfStaleWritesAreChecked(t *testing.T) {
	table[string]{observerTraits, "", func(f fake) string { return joined(f.coversOfAcceptedWrites()) }, map[string]string{
		"":                              "",
		"observer":                      "a later write",
		"observer skips:no-stale-write": "",
	}}.run(t)
}

func TestInvariantIsVacuousIfNoRunReportsWhatItJudges(t *testing.T) {
	missing := func(cover string) trait {
		return sets(func(f fake) { f.res.Covers = append(f.res.Covers, checker.CoverResult{Name: cover}) })
	}
	own := traits{
		"judged": adds(`procedure note(); begin end;
			rule begin note(); end;
			invariant "no-lost-update" held | !held;  --! when-called note
			invariant "no-wrong-refusal" held | !held;  --! when-called note`),
		"accepts":       adds("procedure note_accept(); begin end; rule begin if held then note_accept(); end; end;"),
		"no-write":      missing(writeReported),
		"no-read":       missing(readReported),
		"blind-writes":  missing(writeFollowsRead),
		"one-blind":     missing(allWrittenAfterRead),
		"one-unwritten": missing(allWritten),
	}
	const unaccepted = "Vacuous: no run reaches `note_accept`, so no-lost-update cannot fail. Call it wherever storage accepts a write."
	const rejected = "Vacuous: storage accepts no write, so no-lost-update cannot fail. " +
		"Correct what keeps every write from reaching the call of `note_accept`."
	const blind = "Vacuous: no accepted write depends on a read, so no-lost-update cannot fail. " +
		"Call `note_read` for the same resource, before the write takes its `stamp_of`."
	const oneBlind = "Vacuous: no accepted write depends on one resource's read, so no-lost-update cannot fail. " +
		"Call `note_read` before the write takes its `stamp_of`."
	table[string]{own, "judged", func(f fake) string { return joined(f.unjudged(f.res).Texts()) }, map[string]string{
		"":                                  "",
		"no-write":                          unaccepted,
		"no-write accepts":                  rejected,
		"no-write violates:no-lost-update":  "",
		"no-write skips:no-lost-update":     "",
		"blind-writes":                      blind,
		"blind-writes no-read":              "",
		"blind-writes no-read workload=rmw": blind,
		"one-blind":                         oneBlind,
		"one-blind one-unwritten":           "",
	}}.run(t)

	why := func(f fake) string { return f.applied(t).Vacuous }
	table[string]{own, "judged library", why, map[string]string{"": "", "no-write": report.Unjudged}}.run(t)
}
