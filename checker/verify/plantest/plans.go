package plantest

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
)

// Plan plans a check with flags that are written as words: "timed faults=pause=1 clients=3".
func Plan(target *plan.Target, words string) *plan.Plan {
	req := request.Request{Params: map[string]string{}}
	for word := range strings.FieldsSeq(words) {
		flag, value, _ := strings.Cut(word, "=")
		setFlag(&req, flag, value)
	}
	return Must(verdict.Plan(target, req))
}

// PlanWith plans a check with options. model is the name of a library protocol, or the text of a model.
func PlanWith(model string, options ...verify.Option) *plan.Plan {
	target := plan.FromText("test.murphi", model)
	if !strings.Contains(model, ";") {
		target = Must(plan.Library(model))
	}
	return Must(verdict.Plan(target, verify.NewRequest(options...)))
}

// Check returns the report of a plan's verdict.
func Check(ctx context.Context, p *plan.Plan) (*report.Report, error) {
	final, err := verdict.Check(ctx, p, verdict.Question{})
	return final.Report(), err
}

// Verdict is [Check] for a test that reads only the result.
func Verdict(ctx context.Context, p *plan.Plan) (*report.Report, error) {
	final, err := verdict.Check(ctx, p, verdict.Question{OnlyVerdict: true})
	return final.Report(), err
}

// Try returns the report of a plan's own searches, which have no gaps and do not look behind its defaults.
func Try(ctx context.Context, p *plan.Plan) (*report.Report, error) {
	return try(ctx, p, verdict.WorstHarm)
}

// TryOnly is [Try] for a test that reads only the result.
func TryOnly(ctx context.Context, p *plan.Plan) (*report.Report, error) {
	return try(ctx, p, verdict.FirstHarm)
}

func try(ctx context.Context, p *plan.Plan, extent verdict.Extent) (*report.Report, error) {
	trial, err := verdict.Try(ctx, p, p.Request.Limits, extent)
	if err != nil {
		return nil, err
	}
	return trial.Describe(ctx), nil
}

// CheckWith returns the verdict of [PlanWith].
func CheckWith(t *testing.T, model string, options ...verify.Option) *report.Report {
	return Must(Check(t.Context(), PlanWith(model, options...)))
}

// Flags returns the option for flags as a user types them, each with a value: "--faults crash --ttl 5s".
func Flags(flags string) verify.Option {
	return func(req *request.Request) {
		for pair := range slices.Chunk(strings.Fields(flags), 2) {
			setFlag(req, strings.TrimPrefix(pair[0], "--"), pair[1])
		}
	}
}

// setFlag applies a flag to a request. One that it does not know is a parameter or duration of the model.
func setFlag(req *request.Request, flag, value string) {
	texts := map[string]*string{
		"faults": &req.Faults, "pause": &req.Pause, "delay": &req.Delay, "clock-jump": &req.ClockJump,
		"outage": &req.Outage, "outage-kind": &req.OutageKind, "max-failover": &req.MaxFailover,
	}
	switches := map[string]*bool{"timed": &req.Timed, "fair": &req.Fair, "prove": &req.Prove, "no-fencing": &req.NoFencing}

	switch {
	case texts[flag] != nil:
		*texts[flag] = value
	case switches[flag] != nil:
		*switches[flag] = true
	case flag == "property":
		req.Properties = append(req.Properties, value)
	case flag == "max-states":
		req.MaxStates = Must(strconv.ParseInt(value, 10, 64))
	default:
		verify.Param(flag, value)(req)
	}
}

// Outcome returns the verdict with its gaps, or with the default that hid its violation.
func Outcome(res *checker.Result) string {
	switch {
	case res.HasGap():
		return fmt.Sprintf("%s: %s", res.Gaps[0].Kind, report.GapText(res.Gaps))
	case res.Varied != nil:
		return "unsafe with " + res.Varied.Flags
	}
	return res.Verdict.String() + "."
}

// Engine is a [plan.Engine] for a test whose searches are too few for a [Script].
type Engine func(*plan.Plan, plan.Settings) (*checker.Result, error)

// Run implements [plan.Engine].
func (e Engine) Run(_ context.Context, p *plan.Plan, s plan.Settings) (*checker.Result, error) {
	return e(p, s)
}

// Says wants each text among the verdict, caveats and notes of a [Plan], or with a leading "!" wants it absent.
func Says(t *testing.T, target *plan.Target, words string, wanted ...string) {
	t.Helper()
	r := Must(Check(t.Context(), Plan(target, words)))
	got := fmt.Sprintf("(%v) mark(%s) %q %q %q", r.Result.Verdict, r.Qualifier, r.CaveatList, r.Notes, r.Assumptions)
	got = strings.ReplaceAll(got, `\"`, `"`)
	for _, want := range wanted {
		if text, absent := strings.CutPrefix(want, "!"); strings.Contains(got, text) == absent {
			t.Errorf("%s: want %q in %s", words, want, got)
		}
	}
}
