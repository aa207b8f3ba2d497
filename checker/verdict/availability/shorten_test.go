package availability

import (
	"fmt"
	"testing"

	"lockcheck/checker/report"
)

func shorteningsText(a *report.Availability) (all []string) {
	for _, s := range a.Shortenings {
		all = append(all, fmt.Sprint(s.Option, s.After, s.To))
	}
	return all
}

func TestWhatShortensADeclaredWait(t *testing.T) {
	lowering := func(within string) string {
		return "options: {sleep: 4s, count: 9}, shorten: [{lower: [sleep, count, absent], price: load}], waits: [{after: [kill], within: '" + within + "'}]"
	}
	const setting = "shorten: [{after: [exit, kill], option: release, to: 5s, price: risk}], "
	for _, c := range []struct{ name, takeover, words, want string }{
		{"the lease", byLease, "", "[ttl[kill machine]]"},
		{"any gain counts for it", lowering("1h + TTL"), "", "[ttl[kill]]"},
		{"even the last millisecond", lowering("TTL - 29.999s"), "", "[ttl[kill]]"},
		{"a floor hides it", lowering("max(TTL, 300s)"), "", "[]"},
		{"a cap hides a small step", lowering("min(TTL, 10s)"), "", "[ttl[kill]]"},
		{"the store refuses a large step", byLease, "ttl=1.5s", "[ttl[kill machine]]"},
		{"it refuses any step", byLease, "ttl=1s", "[]"},
		{"a lower value leaves no figure", lowering("1030h - TTL*3600"), "", "[]"},

		{"an option saves a tenth", lowering("30s + SLEEP"), "", "[a lower sleep[kill]]"},
		{"it saves less", lowering("30s + SLEEP"), ".sleep=3s", "[]"},
		{"two options", lowering("COUNT*SLEEP"), "", "[a lower sleep and count[kill]]"},
		{"neither becomes zero", lowering("COUNT*SLEEP*1000"), ".count=1 .sleep=1ms", "[]"},

		{"an option to set", setting + "waits: [{within: 5.001s}]", "", "[release[exit kill]5s]"},
		{"the wait is as short already", setting + "waits: [{within: 6s}, {after: [exit], within: 5s}]", "", "[release[kill]5s]"},
		{"the wait is endless", setting + "waits: [{never: true}]", "", "[release[exit kill]5s]"},
		{"its effect has no figure", "shorten: [{after: [kill], option: check}], waits: [{within: 0s, plus: query}]", "", "[check[kill]]"},
	} {
		expect(t, c.name, shorteningsText(takeoverFigures(t, declaring(t, c.takeover, c.words))), c.want)
	}
}
