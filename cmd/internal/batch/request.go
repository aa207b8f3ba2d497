package batch

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/suite"
)

// targetName returns a check's library name, or the path of its model, which a
// suite gives relative to itself.
func targetName(c *suite.Check) (name string, isFile bool) {
	name = c.Protocol.Text
	if !strings.ContainsAny(name, `./\`) {
		return name, false
	}
	if !filepath.IsAbs(name) {
		name = path.Join(path.Dir(c.Protocol.At.File), name)
	}
	if !strings.ContainsAny(name, "./") { // Join dropped what tells ./ttl from ttl
		name = "./" + name
	}
	return name, true
}

func configPath(c *suite.Check) string {
	if c.Config.Text == "" || filepath.IsAbs(c.Config.Text) {
		return c.Config.Text
	}
	return path.Join(path.Dir(c.Config.At.File), c.Config.Text)
}

// request translates a check, whose syntax package suite has validated.
func request(c *suite.Check) verify.Request {
	req := verify.Request{
		Variant: c.Variant.Text, Faults: c.Faults.Text, Params: byName(slices.Concat(c.Params, c.Durations)),
		Prove: c.Prove, Fair: c.Fair, Timed: c.Timing.Text == "bounded", NoRanks: c.Ranks.Text == "off", NoSymmetry: c.Symmetry.Text == "off",
		Config: configPath(c), Pause: c.Pause.Text, Delay: c.Delay.Text, Fencing: c.Fencing,
		Outage: c.Outage.Text, MaxFailover: c.MaxFailover.Text,
		Limits: verify.Limits{First: c.Limits.First, Strict: c.Strict, MaxStates: c.Limits.States, MaxDepth: c.Limits.Depth, Timeout: c.Limits.Timeout},
	}
	req.Headline, req.Quick = c.Limits.Headline, c.Limits.Headline && len(c.Properties) == 0
	req.SliceAfter = c.Limits.SliceAfter
	if d, err := checker.ParseDeadlock(c.Deadlock.Text); err == nil {
		req.Deadlock = &d
	}
	for _, p := range c.Properties {
		req.Properties = append(req.Properties, p.Text)
	}
	return req
}

func byName(settings []suite.Setting) map[string]string {
	values := map[string]string{}
	for _, s := range settings {
		values[s.Name] = s.Text
	}
	return values
}

// flags lists the settings of a check by their names on the command line.
func flags(c *suite.Check) []suite.Setting {
	type list = []suite.Setting
	all := slices.Concat(
		list{{Name: "variant", Value: c.Variant}}, c.Params,
		list{{Name: "faults", Value: c.Faults}, {Name: "timing", Value: c.Timing}}, c.Durations,
		list{{Name: "config", Value: c.Config}, {Name: "pause", Value: c.Pause}, {Name: "delay", Value: c.Delay}},
		list{{Name: "outage", Value: c.Outage}, {Name: "max-failover", Value: c.MaxFailover}},
	)
	for _, p := range c.Properties {
		all = append(all, suite.Setting{Name: "property", Value: p})
	}
	all = append(all, list{{Name: "deadlock", Value: c.Deadlock}, {Name: "ranks", Value: c.Ranks}, {Name: "symmetry", Value: c.Symmetry}}...)
	return slices.DeleteFunc(all, func(s suite.Setting) bool { return s.Text == "" })
}

// command returns the arguments of "lockcheck check" that repeat a check.
func command(c *suite.Check) string {
	name, _ := targetName(c)
	text := request(c).Command(name)
	if c.Limits.Timeout > 0 { // a suite may expect the INCOMPLETE that it causes
		text += " --timeout " + c.Limits.Timeout.String()
	}
	return text
}
