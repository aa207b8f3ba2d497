package exposure_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/advice/internal/exposure"
	"lockcheck/checker/report"
	"lockcheck/checker/verify/plantest"
)

func TestEffectAloneStandsUnlessTheCombinationShowsMore(t *testing.T) {
	effect := func(words string) report.FaultEffect {
		outcome, detail, _ := strings.Cut(words, " ")
		if outcome == string(report.Breaks) {
			return report.FaultEffect{Outcome: report.Breaks, From: detail}
		}
		return report.FaultEffect{Outcome: report.Outcome(outcome), Property: detail, Trial: &report.Trial{Violated: strings.Fields(detail)}}
	}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for _, c := range []struct {
		words           string
		ctx             context.Context
		alone, together string
		want            string
	}{
		{"", t.Context(), "harmless", "breaks", "breaks combined"},
		{"", t.Context(), "breaks 8s", "breaks 3s", "breaks from 3s combined"},
		{"", t.Context(), "breaks 8s", "breaks 8s", "breaks from 8s"},
		{"", t.Context(), "harmless", "undecided", "harmless"},
		{"", ended, "harmless", "undecided", "undecided"},
		{"", ended, "breaks 8s", "undecided", "breaks from 8s"},
		{"", ended, "harmless", "harmless", "harmless"},
		{"", t.Context(), "lesser a", "lesser b", "lesser a"},
		{"", t.Context(), "not-modelled", "harmless", "harmless"},
		{"timed", t.Context(), "not-modelled", "harmless", "not-modelled"},
		{"timed", t.Context(), "harmless", "lesser b", "lesser b"},
		{"timed", t.Context(), "lesser a", "harmless", "lesser a"},
		{"timed", t.Context(), "undecided", "lesser b", "undecided"},
	} {
		p := plantest.Plan(plantest.Model("lease"), c.words)
		got := exposure.Combine(c.ctx, p, effect(c.alone), effect(c.together))
		plantest.Equal(t, fmt.Sprint(c.words, " ", c.alone, ", then ", c.together, ", ", c.ctx.Err()), describe(got), c.want)
	}
}

func TestWhichSearchesDecideAFaultBesideOthers(t *testing.T) {
	for words, want := range map[string]string{
		"faults=none":                "--faults crash",
		"faults=pause":               "--faults crash; --faults pause,crash",
		"faults=pause guard=fencing": "--guard fencing --faults pause,crash",
		"faults=crash=1":             "--faults crash; --faults crash=1",
	} {
		s := play(plantest.Text(toy), words, nil)
		plantest.Must(exposure.Survey(t.Context(), s.Plan, exposure.Query{Kinds: []string{"crash"}, Beside: true}))
		plantest.Equal(t, words, s.searched(), want)
	}
}

func TestOnlyADecidedEffectHasAClaim(t *testing.T) {
	for outcome, want := range map[string]report.Claim{
		"":                    {Command: "m.murphi --faults crash", Property: plantest.LostData},
		plantest.GrantedTwice: {Command: "m.murphi --faults crash", Property: plantest.GrantedTwice, Violated: true},
		"undecided":           {},
	} {
		s := play(plantest.Text(toy), "", script{"--faults crash": outcome})
		e := plantest.Must(exposure.Survey(t.Context(), s.Plan, exposure.Query{Kinds: []string{"crash"}}))
		plantest.Equal(t, outcome, e.Faults[0].Claim, fmt.Sprint(want))
	}
}

// A pause of 4s breaks the lease, unless its expiry needs a certain number of nodes.
func TestSizeThatBreaksFewNodesIsTriedOnMore(t *testing.T) {
	const nodes = "const NODES: 3;  --! param nodes 1..5 \"number of nodes\"\ntype client:"
	const expire = "holds(c) ==> begin undefine"
	for _, c := range []struct {
		words, expires, want string
	}{
		{"nodes=5", "true", "breaks one-holder from 4s"},
		{"nodes=5", "NODES = 3", "undecided"},
		{"nodes=5", "NODES = 5", "undecided"},
		{"nodes=3", "true", "undecided"},
	} {
		target := plantest.Model("lease", "type client:", nodes, expire, c.expires+" & "+expire)
		got := exposure.BreaksAsWithFewNodes(t.Context(), plantest.Plan(target, c.words+" pause=1s"), "pause", "max-pause")
		plantest.Equal(t, c.words+", "+c.expires, describe(got), c.want)
	}
}

func TestFaultThatBreaksALockAtAnySizeNamesNoSize(t *testing.T) {
	p := plantest.Plan(plantest.Model("lease"), "timed faults=none work=20s")
	e := plantest.Must(exposure.Survey(t.Context(), p, exposure.Query{Kinds: []string{"pause"}}))
	plantest.Equal(t, "the effect", fmt.Sprint(e.Faults[0].Outcome, e.Faults[0].From), "breaks")
}

func TestOnlyAGuardedTimedCheckIsAlsoSearchedWithoutItsDurations(t *testing.T) {
	const timed, untimed = "--max-pause 1s --faults crash=1 --timing bounded", "--faults crash"
	for _, c := range []struct{ lock, words, want string }{
		{"ttl", "pause=1s", "undecided after 1"},
		{"ttl-fencing", "pause=1s", "harmless after 2"},
		{"ttl-fencing", "faults=pause", "undecided after 1"},
	} {
		s := play(library(c.lock), c.words, script{timed: "undecided", untimed: "undecided"})
		e := plantest.Must(exposure.Survey(t.Context(), s.Plan, exposure.Query{Kinds: []string{"crash"}}))
		plantest.Equal(t, s.searched(), fmt.Sprint(e.Faults[0].Outcome, " after ", len(s.searches)), c.want)
	}
}
