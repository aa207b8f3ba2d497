package verify

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/model/effort"
)

// adviceSeeds gives each product one request. The tag exhaustive raises it.
var adviceSeeds = 10

// The advice comes from shared models, cached answers and bisection. Each limit and each
// "harmless" must survive a check that is planned from scratch, as a user would type it.
func TestAdviceIsConfirmedByDirectChecks(t *testing.T) {
	names := []string{"redis", "redisson", "k8s", "chubby-quiesce", "etcd-go", "curator", "consul-go", "postgres", "symfony", "dynamodb"}
	for seed := range effort.Pick(2, adviceSeeds) {
		random := rand.New(rand.NewPCG(58, uint64(seed)))
		pick := func(values ...string) string { return values[random.IntN(len(values))] }
		target := must(Library(names[seed%len(names)]))
		req := Request{Pause: pick("", "1s", "4s", "45s"), Fencing: random.IntN(3) == 0, Faults: "none", Params: map[string]string{}}
		if lease := pick("", "", "90s", "25h"); lease != "" && req.Pause != "" {
			req.Params[target.FlagOf("lease")] = lease
		}
		if _, err := target.Plan(req); err != nil { // the product has no token, or rejects that lease
			req.Fencing, req.Params = false, nil
		}
		t.Run(req.Command(target.Name), func(t *testing.T) { confirmAdvice(t, target, req) })
	}
}

func confirmAdvice(t *testing.T, target *Target, req Request) {
	p := must(target.Plan(req))
	r := must(p.Check(t.Context()))
	if err := p.Complete(t.Context(), r, Details{Repairs: true}); err != nil {
		t.Fatal(err)
	}
	claims := 0
	// expect checks the lock under some faults, with one duration replaced if value is set.
	expect := func(breaks bool, base *Plan, faults, flag, value string) {
		t.Helper()
		direct := Request{Timed: p.Request.Timed, Faults: faults, Params: base.config().Values()}
		for _, d := range base.Settings.Durations {
			if delete(direct.Params, d.Flag); base.config().Given(d.Flag) {
				direct.Params[d.Flag] = d.Text
			}
		}
		if value != "" {
			direct.Params[flag] = value
		}
		if flag != base.config().BoundFlag("pause") && p.Request.Pause != "" {
			direct.Params[base.config().BoundFlag("pause")] = p.Request.Pause
		}
		direct.Params = onlyChanged(base, direct.Params)
		direct.Properties = words.Severe(must(target.Plan(direct)).Properties)
		got := must(must(target.Plan(direct)).Search(t.Context())).Result.Verdict
		if claims++; got != map[bool]checker.Verdict{true: checker.Unsafe, false: checker.Safe}[breaks] {
			t.Errorf("the advice contradicts lockcheck check %s, which is %s", direct.Command(target.Name), got)
		}
	}
	if m := r.Margin; m != nil && m.LastSafe != "" {
		expect(false, p, "pause=1", m.Flag, m.LastSafe)
		if m.FirstUnsafe != "" {
			expect(true, p, "pause=1", m.Flag, m.FirstUnsafe)
		} else { // no limit was found, so a much longer pause must be safe too
			expect(false, p, "pause=1", m.Flag, "200h")
		}
	}
	if w := r.Work; w != nil && w.LastSafe != "" && !w.Undecided {
		expect(false, p, "pause=1", w.Flag, w.LastSafe)
	}
	effects := func(base *Plan, all []report.FaultEffect) {
		for _, e := range all {
			faults, size := e.Kind, base.config().BoundFlag(e.Kind)
			if p.Request.Timed {
				faults += "=1"
			}
			if e.Kind == "clock-jump" {
				size = cmp.Or(target.FlagOf("max-jump"), target.FlagOf("max-skew"))
			}
			if e.Spares() && p.Request.Timed && e.Kind == "delay" && base == p { // it was tried beside the pause too
				expect(false, base, faults+",pause=1", size, "200h")
			}
			switch {
			case e.Spares() && size != "" && p.Request.Timed:
				expect(false, base, faults, size, e.Trial.UpTo)
				expect(false, base, faults, size, "200h")
			case e.Spares():
				expect(false, base, faults, "", "")
			case e.Outcome == report.Breaks && !e.Combined:
				expect(true, base, faults, size, e.From)
			}
		}
	}
	effects(p, r.Exposure.Faults)
	if fix := r.Exposure.Fix; fix != nil && fix.Token != "" {
		req.Fencing = true
		effects(must(target.Plan(req)), fix.Faults)
	}
	if claims == 0 {
		t.Error("the result claims nothing")
	}
}

// onlyChanged drops the parameters that have their default, which a product may not accept.
func onlyChanged(p *Plan, params map[string]string) map[string]string {
	maps.DeleteFunc(params, func(flag, value string) bool { return value == p.config().DefaultOf(flag) })
	return params
}
