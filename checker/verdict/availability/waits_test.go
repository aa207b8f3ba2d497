package availability

import (
	"testing"
)

func TestDeclaredWaits(t *testing.T) {
	for _, c := range []struct {
		name, takeover, words string
		waits, longest        string
		ownRetry              bool
	}{
		{"the last that applies counts", byLease, "", "[exit] 0s; [kill machine] 30s", "30s", false},
		{"nothing is declared", "", "", "[exit kill machine] unknown", "", false},
		{"a stop is left out", "waits: [{after: [exit, kill], within: TTL}]", "", "[exit kill] 30s; [machine] unknown", "", true},
		{"no expiry", "waits: [{never: true}]", "", "[exit kill machine] never", "", false},
		{"an unknown part", "retry: 0s, waits: [{within: TTL, plus: query}]", "", "[exit kill machine] 30s + query", "", false},
		{"the longest duration", "retry: 0s, waits: [{within: 1000h}]", "", "[exit kill machine] 1000h", "1000h", false},
		{"beyond that", "retry: 1ms, waits: [{within: 1000h}]", "", "[exit kill machine] unknown", "", false},

		{"the library retries", "retry: 2s, waits: [{within: TTL}]", "", "[exit kill machine] 32s", "32s", false},
		{"the application retries", "waits: [{within: TTL}]", "", "[exit kill machine] 30s", "30s", true},
		{"it polls", "retry: 2s, polls: {nodes: 1}, waits: [{within: TTL}]", "nodes=1", "[exit kill machine] 30s", "30s", true},
		{"it could poll", "retry: 2s, polls: {nodes: 1}, waits: [{within: TTL}]", "", "[exit kill machine] 32s", "32s", false},

		{"when", "waits: [{within: 1s}, {when: {nodes: 5}, within: 2s}, {when: {nodes: 3}, within: 3s}]", "", "[exit kill machine] 2s", "2s", true},
		{"unless", "waits: [{within: 1s}, {unless: {nodes: 3}, within: 2s}, {unless: {nodes: 5}, within: 3s}]", "", "[exit kill machine] 2s", "2s", true},
		{"an option", "options: {count: 9}, waits: [{within: COUNT*1s}]", ".count=3", "[exit kill machine] 3s", "3s", true},
		{"0 selects its default", "options: {count: 9}, waits: [{within: COUNT*1s}]", ".count=0", "[exit kill machine] 9s", "9s", true},
		{"a fraction rounds up", "waits: [{within: 1s/3}]", "", "[exit kill machine] 334ms", "334ms", true},
		{"by any amount", "waits: [{within: 1s + 1ns}]", "", "[exit kill machine] 1.001s", "1.001s", true},
	} {
		a := takeoverFigures(t, declaring(t, c.takeover, c.words))
		expect(t, c.name, waitsText(a), c.waits)
		if a.Longest != c.longest || a.OwnRetry != c.ownRetry || a.Claim.Command != "" {
			t.Errorf("%s: got %+v", c.name, a)
		}
	}
}

func TestAnnotationsDeclareWaits(t *testing.T) {
	c := annotated(t, "--! takeover inf \"no expiry\"\n--! takeover TTL + 1s \"a sweep\" after kill", "")
	expect(t, "waits", waitsText(takeoverFigures(t, c)), "[exit machine] never; [kill] 31s")
}

// The second bound has an unknown part in PostgreSQL, so it must not replace one that suffices.
func TestSecondBoundCountsOnlyIfItIsShorterAndNeeded(t *testing.T) {
	for _, c := range []struct{ first, second, words, want string }{
		{"within: TTL", "29s", "", "29s + query"},
		{"within: TTL", "30s", "", "30s"},
		{"within: TTL", "29s", "max-failover=29.999s", "29s + query"},
		{"within: TTL", "29s", "max-failover=30s", "30s"},
		{"within: TTL", "1001h", "", "30s"},
		{"never: true", "1m", "", "1m + query"},
	} {
		takeover := "waits: [{" + c.first + "}, {if-shorter: true, plus: query, within: " + c.second + "}]"
		expect(t, takeover+c.words, waitsText(takeoverFigures(t, declaring(t, takeover, c.words))), "[exit kill machine] "+c.want)
	}
}

func TestDeclarationsDecideARequirement(t *testing.T) {
	const partly = "waits: [{within: TTL}, {after: [kill], unknown: a pooler decides}]"
	for _, c := range []struct {
		takeover, within string
		met              bool
		err              string
	}{
		{byLease, "30s", true, "<nil>"},
		{byLease, "29.999s", false, "<nil>"},
		{"waits: [{never: true}]", "24h", false, "<nil>"},
		{partly, "29.999s", false, "<nil>"},
		{partly, "30s", false, "the takeover time is unknown: a pooler decides"},
		{"waits: [{within: TTL, plus: a query}]", "1h", false, "the takeover time is unknown: it includes a query"},
		{partly + ", shorten: [{lower: [ttl]}, {after: [exit], option: a}, {after: [kill], option: b}]", "30s", false, "the takeover time is unknown: a pooler decides; set b"},
	} {
		met, err := noError(TakeoverOf(declaring(t, c.takeover, ""))).meets(durationOrZero(c.within))
		if met != c.met {
			t.Errorf("%s within %s: got %t", c.takeover, c.within, met)
		}
		expect(t, c.takeover, err, c.err)
	}
}

func TestOnlyAnEntryAddsAssumptionsToADeclaredWait(t *testing.T) {
	assumptions := func(annotation string) []string { return takeoverFigures(t, annotated(t, annotation, "")).Assumptions }
	expect(t, "finite", assumptions(`--! takeover TTL "it expires"`), "[]")
	expect(t, "endless", assumptions(`--! takeover inf "it stays"`), "[]")
	expect(t, "the library's", takeoverFigures(t, declaring(t, byLease, "")).Assumptions, "[]")
	expect(t, "with its own assumption", takeoverFigures(t, declaring(t, byLease+", assumes: it polls", "")).Assumptions, "[it polls]")
}

func TestRequestCanWithholdTheTakeoverTime(t *testing.T) {
	c := declaring(t, byLease, "")
	c.Request.NoTakeoverTime = "the code has its own delay"
	expect(t, "figure", takeoverFigures(t, c).FailoverText(), "the failover time is unknown: the code has its own delay")
}
