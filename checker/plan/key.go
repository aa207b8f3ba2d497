package plan

import (
	"fmt"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
)

// searchKey identifies a search, for a cache or a checkpoint. It holds the configured model, and those
// settings of the request whose scope is least or wider.
func (p *Plan) searchKey(least request.Scope) string {
	key := fmt.Appendf(nil, "%s %s %q %q %s", p.ModelChecksum(), p.Deadlock, p.Properties, p.Settings.Params, p.Settings.Faults)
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

// Key holds everything that a search of the plan depends on, also with its durations.
func (p *Plan) Key() string {
	key := p.searchKey(request.Result) + fmt.Sprint(subject.SuspectFlags(&p.Config))
	// Further searches use the durations even if the plan's own search does not.
	if p.Request.HasRequirements() || p.GivesDurations() {
		key += fmt.Sprintf(" %q %q %t", p.Target.Name, p.Values(), p.Implied)
	}
	for _, source := range p.Model.Sources { // results name the files
		key += fmt.Sprintf(" %q", source.Name)
	}
	return key
}
