package cli_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/out"
	"lockcheck/specs"
)

// privateTerms are words of the model checker that a brief result may use only inside a flag.
var privateTerms = regexp.MustCompile(`(?i)\b(reap|freeze|stale-leader|renewal-stops|clock-jump|lesser|immune|guard|travel|per hold|modelled as|states|zones?|invariant|liveness|symmetry|ranks|bounded)\b|=1\b`)

var flagsAndCommands = regexp.MustCompile("lockcheck code [a-z0-9-]+|--[a-z-]+([ =][a-z0-9,=-]+)?|`[^`]*`")

// notSafeInAPause are the entries that have no pause, or that a short one breaks.
var notSafeInAPause = []string{
	"cron-lock", "etcd-mixed-revisions", "etcd-shared-session", "k8s-lease-early-release", "mongodb-no-index",
	"pg-advisory-pooled", "redlock-blind-release", "ttl-snowflake", "zkqueue-herd", "zkqueue-sequence-token",
}

// The brief SAFE of an entry that is UNSAFE by default is the one for a short pause.
func TestBriefSafeIsPlain(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	entries = slices.DeleteFunc(slices.Clone(entries), func(e specs.Entry) bool { return slices.Contains(notSafeInAPause, e.Name) })
	for _, e := range sampleEntries(t, 16, entries, "redisson", "k8s-lease-fencing", "sqs") {
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			target, _ := plan.Library(e.Name)
			req := request.Request{Limits: request.Limits{Quick: true}}
			if e.Verdict != "safe" {
				req.Pause = "1s"
			}
			p, err := verdict.Plan(target, req)
			if err != nil {
				t.Fatal(err)
			}
			final, err := verdict.Check(t.Context(), p, verdict.Question{WithoutJobTime: true})
			if err != nil {
				t.Fatal(err)
			}
			r := final.Report()
			if r.Result.Verdict != checker.Safe {
				t.Fatalf("it is %v, so there is no SAFE to measure", r.Result.Verdict)
			}
			var text strings.Builder
			if err := advice.Complete(t.Context(), p, r, advice.Details{Repairs: true}); err != nil || out.Text(&text, r, out.TextOptions{Brief: true}) != nil {
				t.Fatal(err)
			}
			plain := flagsAndCommands.ReplaceAllString(strings.Join(strings.Fields(text.String()), " "), "")
			undefined := privateTerms.FindAllString(plain, -1)
			for _, q := range murphi.Properties(p.Model, p.Settings) {
				if _, ok := words.PropertyOf(e.Spec, q.Name); !ok {
					t.Errorf("package words does not describe %s", q.Name)
				}
				if strings.Contains(plain, q.Name) {
					undefined = append(undefined, q.Name)
				}
			}
			if undefined != nil {
				t.Errorf("it has the terms %q:\n%s", undefined, &text)
			}
			if e.Base != "" && len(report.WithOutcome(r.Exposure.Faults, report.NotDecided)) > 2 {
				t.Errorf("too much is undecided for a product:\n%s", &text)
			}
		})
	}
}

func TestBriefSafeCountsTheWarningsThatItOmits(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	brief, long := clitest.Run(t, "check", "ttl", "--job-time", "1s", "--pause", "1s", "--brief").Out, clitest.Run(t, "check", "ttl", "--job-time", "1s", "--pause", "1s").Out
	named := strings.Count(briefRisks.FindString(brief), "\n") - 1
	omitted := strings.Count(long, "can overwrite data") - named
	if !strings.Contains(brief, fmt.Sprintf("\n  %d more faults ", omitted)) || strings.Contains(long, "more faults") {
		t.Errorf("want a row for %d faults, in the brief result only:\n%s\n%s", omitted, brief, long)
	}
}

func TestEveryStandardFaultIsDescribed(t *testing.T) {
	if !slices.EqualFunc(words.Faults(""), murphi.FaultKinds, func(f words.Fault, kind string) bool { return f.Kind == kind }) {
		t.Error("the language and package words list different faults")
	}
	for _, kind := range murphi.FaultKinds {
		if f := words.FaultOf("", kind); f.What == "" || !strings.HasSuffix(words.Hint(kind), " "+kind) {
			t.Errorf("%s: %+v", kind, f)
		}
	}
}

// The summary of threshold states every limit and every fault that breaks the lock, in plain words.
func TestBriefTolerancesArePlainAndComplete(t *testing.T) {
	for _, name := range effort.FewerRows(t, []string{"redis"}, []string{"redis", "patroni", "pg-advisory", "sqs", "etcd-go"}) {
		target, _ := plan.Library(name)
		p, err := verdict.Plan(target, request.Request{Timed: true})
		if err != nil {
			t.Fatal(err)
		}
		found, err := advice.Tolerances(t.Context(), p)
		var text strings.Builder
		if err != nil || out.TolerancesText(&text, found, out.TextOptions{Brief: true}) != nil {
			t.Fatal(err)
		}
		plain := flagsAndCommands.ReplaceAllString(strings.Join(strings.Fields(text.String()), " "), "")
		safe, unsafe, hasList := strings.Cut(plain, "Also not safe:")
		if !hasList { // the headline names no fault
			safe, unsafe, _ = strings.Cut(plain, "these can do harm:")
		}
		headline := regexp.MustCompile(`NOT safe from .*`).FindString(text.String())
		for _, l := range found.Limits {
			list := safe
			if l.Fault == "drift" { // the other figures assume equal clock rates
				list = unsafe
			}
			if l.LastSafe != "" && !strings.Contains(list, l.FirstUnsafe) {
				t.Errorf("%s: the limit %+v is missing:\n%s", name, l, &text)
			}
		}
		for _, kind := range slices.Concat(found.Fatal, found.NeedLongerLease) {
			sized := slices.ContainsFunc(found.Limits, func(l report.FaultLimit) bool { return l.Fault == kind })
			fault := words.FaultOf(found.Request.Backend, kind)
			if !sized && !strings.Contains(unsafe, fault.Name) && !strings.Contains(headline, fault.Short) {
				t.Errorf("%s: %s is missing:\n%s", name, kind, &text)
			}
		}
		if terms := privateTerms.FindAllString(plain, -1); terms != nil {
			t.Errorf("%s has the terms %q:\n%s", name, terms, &text)
		}
	}
}

// With default flags, the budget decides the fix and every warning of the core locks and the products.
func TestDefaultAnswerIsWhole(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	core := []string{"ttl", "ttl-fencing", "redlock", "zkqueue", "zkqueue-fencing"}
	var products []string
	for _, e := range entries {
		if e.Base != "" || e.Options() != nil && !slices.Contains(core, e.Name) {
			products = append(products, e.Name)
		}
	}
	outcome := func(name string) string {
		if name == "consul-go" || name == "liquibase" {
			return name
		}
		entry, _ := specs.Find(name)
		return entry.Verdict
	}
	names := append(core, effort.EveryNth(t, 8, products, outcome)...)
	fix := regexp.MustCompile(`(?m)^Fix `)
	for _, name := range effort.FewerRows(t, []string{"zkqueue-fencing", "consul-go"}, names) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := clitest.Shared(t, "check", name, "--brief")
			if strings.Contains(got.Out, "\nUndecided") || fix.MatchString(got.Out) != (got.Exit == cli.ExitUnsafe && name != "liquibase") { // no setting frees its lock
				t.Errorf("want nothing undecided, and a fix for an UNSAFE:\n%s", got.Out)
			}
		})
	}
}
