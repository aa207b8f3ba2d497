package verify

import (
	"cmp"
	"fmt"

	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/advice"
	"lockcheck/checker/verify/internal/caveat"
)

// command repeats the request as the user made it. What has changed in p.Request since is
// the front end's doing, or follows from the request.
func (p *Plan) command() string { return p.commandFor(p.meaning.Typed) }

// commandFor returns the command-line arguments that apply req to the plan's target.
func (p *Plan) commandFor(req request.Request) string {
	return req.Command(cmp.Or(p.Target.Argument, p.Target.Name))
}

// Key holds everything that a reproducible result of [Plan.Check] depends on,
// other than the build of lockcheck.
func (p *Plan) Key() string {
	key := p.key(request.Result) + fmt.Sprint(advice.Suspects(p.config()))

	// Further searches use the durations even if the plan's own search does not.
	if p.Request.HasRequirements() || p.givesDurations() {
		key += fmt.Sprintf(" %q %q %t", p.Target.Name, p.config().Values(), p.meaning.Implied)
	}
	if p.Request.Trusts != request.TrustRequest { // whether there is a gap depends on what the user typed
		key += fmt.Sprint(" ", p.Request.MustKeepData, caveat.QuestionKey(p.config()))
	}
	if defaults := p.defaultsToTry(); defaults != 0 { // their searches vary the durations
		key += fmt.Sprintf(" %d %q %q %t", defaults, p.Target.Name, p.config().Values(), p.config().Given(p.Target.FlagOf("lease")))
	}
	for _, source := range p.Model.Sources { // results name the files
		key += fmt.Sprintf(" %q", source.Name)
	}
	return key
}

// key identifies a search, for a cache or a checkpoint. It holds the configured model, and those
// settings of the request whose scope is least or wider.
func (p *Plan) key(least request.Scope) string {
	key := fmt.Appendf(nil, "%s %s %q %q %s", p.checksum(), p.Deadlock, p.Properties, p.Settings.Params, p.Settings.Faults)
	if p.Request.Timed {
		key = append(key, p.delays()...)
	}
	return string(key) + request.Key(&p.Request, least)
}

// delays identifies the timing of a search. The durations do not, because products clamp equal ones differently.
func (p *Plan) delays() string {
	var text []byte
	for _, rule := range p.Model.Rules {
		if rule.Ann.Delay != nil {
			d := p.Settings.Delay(rule)
			text = fmt.Appendf(text, " %v..%v", d.Earliest, d.Latest)
		}
	}
	return string(text)
}
