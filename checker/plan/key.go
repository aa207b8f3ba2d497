package plan

import (
	"fmt"
	"math/big"
	"strconv"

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
			text = appendDelay(append(text, ' '), d.Earliest)
			text = appendDelay(append(text, ".."...), d.Latest)
		}
	}
	return string(text)
}

// appendDelay appends a bound, which is nil if there is none. Every search needs its key, and fmt is slow.
func appendDelay(text []byte, bound *big.Rat) []byte {
	switch {
	case bound == nil:
		return text
	case bound.IsInt() && bound.Num().IsInt64():
		return strconv.AppendInt(text, bound.Num().Int64(), 10)
	}
	return append(text, bound.String()...)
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
