package caveat

import (
	"fmt"
	"testing"

	"lockcheck/checker/report"
)

var scopeTraits = traits{
	"titled":    sets(func(f fake) { f.Entry.Name, f.Entry.Title = "entry", "The entry" }),
	"product":   sets(func(f fake) { f.Entry.Base = "outline" }),
	"values":    sets(func(f fake) { f.Entry.Durations = map[string]string{"ttl": "10s", "work": "ttl/3"} }),
	"variant":   sets(func(f fake) { f.Variant = map[string]string{"ttl": "10s"} }),
	"third":     replaces("WORK 0s", "WORK TTL/3"),
	"fixed":     sets(func(f fake) { f.Entry.Params = map[string]string{"guard": "none"} }),
	"fenced":    replaces("GUARD: none", "GUARD: fencing"),
	"unfenced":  sets(func(f fake) { f.Request.NoFencing = true }),
	"by-switch": sets(func(f fake) { f.Request.GuardByFencing = true }),
	"no-guard":  replaces(`--! param guard "what storage checks"`, ""),
	"ordinal":   adds("type token_t: 0..7;  --! ordinal\nvar token: token_t;"),
	"ranks":     sets(func(f fake) { f.Ranks = true }),
	"bounded":   adds("const TOP: 3;  --! role token-bound"),
	"jumps":     replaces("[TTL, TTL]", "[TTL - MAX_JUMP, TTL]"),
	"jump-size": adds(`--! duration MAX_JUMP 3s "the largest jump"`),
	"rounds":    adds(`--! expects TTL >= 5s "the lease is at least 5s"`),
	"updated":   adds("--! duration UPDATE 3s \"an interval\"\nrule  --! delay [UPDATE, UPDATE]\n held ==> begin end;"),
	"renew-1st": replaces("--! duration TTL", "--! duration HEARTBEAT 4s \"an interval\"\n--! duration TTL"),
	"beats":     replaces("[0, WORK]", "[0, HEARTBEAT]"),
}

func TestJobIsDescribedOnlyIfItsTimeIsBounded(t *testing.T) {
	jobOf := func(f fake) report.Job {
		if described := job(f.Config); described != nil {
			return *described
		}
		return report.Job{}
	}
	table[report.Job]{scopeTraits, "", jobOf, map[string]report.Job{
		"work=1s":                     {},
		"timed no-work":               {},
		"timed":                       {Time: "0s", Steps: 1, Flag: "work", Step: "0s"},
		"timed library":               {Time: "0s", Steps: 1, Flag: "work", Step: "0s", IsDefault: true},
		"timed library work=9s":       {Time: "9s", Steps: 1, Flag: "work", Step: "9s"},
		"timed work=5s two-steps":     {Time: "10s", Steps: 2, Flag: "work", Step: "5s", Outlasts: "10s"},
		"timed job-time two-steps":    {Time: "1s", Steps: 1, Flag: "job-time", Step: "1s"},
		"timed work=10s renewed":      {Time: "10s", Steps: 1, Flag: "work", Step: "10s"},
		"timed work=10s no-lease":     {Time: "10s", Steps: 1, Flag: "work", Step: "10s"},
		"timed work=2s ttl=1s rounds": {Time: "2s", Steps: 1, Flag: "work", Step: "2s"},
	}}.run(t)
}

func TestTitleFitsTheParameters(t *testing.T) {
	table[string]{scopeTraits, "", func(f fake) string { return modelInfo(f.Config).Title }, map[string]string{
		"titled":                               "An outline",
		"library":                              "An outline",
		"library titled":                       "The entry",
		"library titled clients=3":             "The entry",
		"library titled guard=fencing":         "An outline",
		"library titled product":               "The entry",
		"library titled product guard=fencing": "The entry, modified",
	}}.run(t)
}

func TestProductListsTheValuesThatTheRequestKeeps(t *testing.T) {
	values := func(f fake) string {
		var texts []string
		for _, value := range product(f.Config).Values {
			texts = append(texts, value.Flag+" "+value.Value)
		}
		return joined(texts)
	}
	table[string]{scopeTraits, "product values third", values, map[string]string{
		"":        "ttl 10s; work about 3.333s",
		"ttl=9s":  "work 3s",
		"variant": "work about 3.333s",
	}}.run(t)
}

func TestFencingIsOfferedUnlessTheGuardIsChosen(t *testing.T) {
	table[string]{scopeTraits, "", func(f fake) string { return config(f.Config).Fencing.Value }, map[string]string{
		"":                        "fencing",
		"no-guard":                "",
		"fixed":                   "",
		"guard=none":              "",
		"unfenced":                "",
		"fenced":                  "",
		"guard=fencing by-switch": "fencing",
	}}.run(t)
}

func TestClientsAcquireForeverOnlyWithEndlessTokens(t *testing.T) {
	table[bool]{scopeTraits, "", func(f fake) bool { return config(f.Config).Unbounded }, map[string]bool{
		"ordinal ranks":         true,
		"ordinal":               false,
		"ranks":                 false,
		"ordinal ranks bounded": false,
	}}.run(t)
}

func TestLengthOfAFaultIsNotListedAgainAsAChange(t *testing.T) {
	changes := func(f fake) string {
		c := config(f.Config)
		var texts []string
		for _, fault := range c.Faults {
			texts = append(texts, fault.Kind+" of "+fault.Length)
		}
		for _, changed := range append(c.Changed.Params, c.Changed.Durations...) {
			texts = append(texts, changed.Flag+" "+changed.Value)
		}
		return joined(texts)
	}
	table[string]{scopeTraits, "", changes, map[string]string{
		"guard=none clients=3":                    "clients 3",
		"timed faults=pause max-pause=5s ttl=9s":  "pause of 5s; ttl 9s",
		"faults=pause max-pause=5s":               "pause of ; max-pause 5s",
		"timed faults=clock-jump jump-size jumps": "clock-jump of 3s",
		"timed faults=clock-jump jump-size":       "clock-jump of ",
	}}.run(t)
}

func TestDurationsHaveTheirRolesAndUses(t *testing.T) {
	var got []string
	for _, d := range config(newFake(t, nil, "timed renewed work=1s").Config).Durations {
		if !d.Unused {
			got = append(got, fmt.Sprintf("%s %q %t", d.Flag, d.Role, d.Default))
		}
	}
	want := fmt.Sprintf(`ttl %q true; work "" false; max-pause "" true; max-delay "" true; renew %q true`, report.LeaseRole, report.RenewalRole)
	if joined(got) != want {
		t.Errorf("got %q", got)
	}
}

func TestIntervalOfRenewalsIsKnownByItsName(t *testing.T) {
	renewal := func(f fake) string {
		if r := Renewal(f.Config); r != nil {
			return r.Lease + " every " + r.Every
		}
		return ""
	}
	table[string]{scopeTraits, "", renewal, map[string]string{
		"":                "10s every ",
		"no-lease":        "",
		"rounds ttl=1s":   "",
		"renewed":         "10s every 2s",
		"renew-1st beats": "10s every 4s",
		"renew-1st":       "10s every ",
		"updated":         "10s every ",
		"updated library": "10s every 3s",
	}}.run(t)
}

func TestFreezeIsOverApproximatedOnlyIfItStallsAClient(t *testing.T) {
	own := traits{
		"stalls":      replaces("fault crash", "fault freeze role stall"),
		"freezes":     replaces("fault crash", "fault freeze"),
		"pause-stall": replaces("fault pause", "fault pause role stall"),
	}
	table[bool]{own, "timed faults=freeze", func(f fake) bool { return mentions(modelAssumptions(f.Config), "after a freeze") }, map[string]bool{
		"stalls":              true,
		"freezes pause-stall": false,
	}}.run(t)
}
