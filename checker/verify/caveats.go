package verify

import (
	"slices"

	"lockcheck/checker/internal/caveat"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
)

// caveatCheck describes the plan to package caveat. A varied duration is not assumed.
func (p *Plan) caveatCheck(varied ...string) caveat.Check {
	return caveat.Check{
		Model: p.Model, Settings: p.Settings, Entry: p.Target.entry(), Properties: p.Properties, Immune: p.inapplicable,
		Timed: p.Request.Timed, Fair: p.fairness != nil, Strict: p.Request.Strict,
		Defaults: func() []murphi.DurationSetting {
			return slices.DeleteFunc(p.usedDurations(), func(d murphi.DurationSetting) bool {
				boundsFault := d.Flag == p.Target.boundFlag("pause") || d.Flag == p.Target.boundFlag("delay")
				return p.given(d.Flag) || slices.Contains(varied, d.Flag) || boundsFault && p.newMargin(d) == nil
			})
		},
		Ignored: p.ignored,
	}
}

// ignored returns a caveat for each setting of the request that has no effect.
func (p *Plan) ignored() report.CaveatList {
	all := slices.Concat(p.Request.Caveats, p.clamped())
	for _, s := range p.flagSettings() {
		switch setting := "--" + s.flag + " " + phrase.Quote(s.value); {
		case s.value == "":
		case s.timed && !p.Request.Timed:
			all = append(all, caveat.NoEffect(setting, "without --pause, --delay or --timing bounded"))
		case !s.matters(p.scenario(s.timed)):
			all = append(all, caveat.NoEffect(setting, "with these parameters and faults"))
		}
	}
	if c, err := findClients(p.Model); p.Request.Prove && err == nil && p.given(c.flag()) {
		all = append(all, caveat.NoEffect("--"+c.flag(), "on a proof"))
	}
	return all
}

// TableCaveats returns the caveats of a cell in a table that asks more than the cell's
// check: fault kinds that the model lacks, and settings that do not apply to it.
func TableCaveats(faults, settings []string) (all report.CaveatList) {
	if len(faults) > 0 {
		all = append(all, caveat.NotModelled(faults))
	}
	for _, setting := range settings {
		all = append(all, caveat.NoEffect(setting, "on this protocol"))
	}
	return all
}
