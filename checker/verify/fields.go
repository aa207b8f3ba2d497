package verify

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"

	"lockcheck/checker/internal/advice"
	"lockcheck/checker/report/phrase"
)

// scope is how much of a check a field of the request can change.
type scope int

const (
	resources  scope = iota // only the cost, or whether the search finishes
	settings                // the keys hold what it resolves to, so that spellings share a key
	resultOnly              // the result, but not the states that a checkpoint holds
	stateSpace
)

// fields describes every field of [Request], in command-line order. A boolean's
// flag is printed as it stands; a field without a flag is not printed.
var fields = []struct {
	name, flag string
	scope      scope
}{
	{"Variant", "--variant", settings},
	{"Config", "--config", settings}, {"ConfigFiles", "--config", settings}, {"Origins", "", settings}, {"Caveats", "", settings},
	{"Params", "--", settings},
	{"Fencing", "--fencing", settings},
	{"Pause", "--pause", settings},
	{"Delay", "--delay", settings},
	{"LoopOptions", "--", resultOnly},
	{"Outage", "--outage", resultOnly},
	{"MaxFailover", "--max-failover", resultOnly},
	{"Faults", "--faults", settings},
	{"Timed", "--timing bounded", stateSpace},
	{"Properties", "--property", resultOnly},
	{"Invariants", "--invariant", stateSpace},
	{"Cover", "", stateSpace},
	{"Deadlock", "--deadlock", settings},
	{"NoSymmetry", "--symmetry off", stateSpace},
	{"NoRanks", "--ranks off", stateSpace},
	{"MaxStates", "--max-states", resultOnly},
	{"MaxDepth", "--max-depth", resultOnly},
	{"First", "--first", resultOnly},
	{"Fair", "--fair", resultOnly},
	{"Prove", "--prove", stateSpace},
	{"Strict", "--strict", resultOnly},
	{"Quick", "", resultOnly}, {"Selected", "", resultOnly}, {"Headline", "", resultOnly}, {"SliceAfter", "", resultOnly},
	{"AllShortest", "", resultOnly}, {"Next", "", resultOnly},
	{"Timeout", "", resources}, {"Workers", "", resources}, {"Memory", "", resources}, {"InMemory", "", resources},
	{"RunDir", "", resources}, {"Resume", "", resources}, {"CacheStats", "", resources}, {"Progress", "", resources},
}

// Command returns the arguments of "lockcheck check" that make this request about
// a protocol or file. It leaves out resources, such as workers and the timeout.
func (r Request) Command(target string) string {
	if r.singleFaults() != nil { // leave out what is implied
		r.Timed = false
	} else if r.Faults == "default" {
		r.Faults = ""
	}
	words := []string{phrase.Shell(target)}
	for _, f := range fields {
		v := reflect.ValueOf(&r).Elem().FieldByName(f.name)
		if f.flag == "" || v.IsZero() {
			continue
		}
		switch value := reflect.Indirect(v).Interface().(type) {
		case bool:
			words = append(words, f.flag)
		case map[string]string:
			if len(value) > 0 {
				words = append(words, phrase.Flags(value))
			}
		case []ConfigFile:
			for _, file := range value {
				words = append(words, f.flag, phrase.Shell(file.Name))
			}
		case []string:
			for _, item := range value {
				words = append(words, f.flag, phrase.Shell(item))
			}
		default:
			words = append(words, f.flag, phrase.Shell(fmt.Sprint(value)))
		}
	}
	return strings.Join(words, " ")
}

// command repeats the request as it was planned. Limits that were changed since
// are the front end's, not the user's.
func (p *Plan) command() string {
	req := p.Request
	req.Limits = p.requested
	return req.Command(cmp.Or(p.Target.Argument, p.Target.Name))
}

// Key holds everything that a reproducible result of [Plan.Check] depends on,
// other than the build of lockcheck.
func (p *Plan) Key() string {
	key := p.key(resultOnly) + fmt.Sprint(advice.Suspects(p.config()))
	if p.Request.HasRequirements() { // the loops use the durations even if safety does not
		key += fmt.Sprintf(" %q %q", p.Target.Name, p.config().Values())
	}
	for _, s := range p.Model.Sources { // results name them
		key += fmt.Sprintf(" %q", s.Name)
	}
	return key
}

// key holds the model, its settings and the fields of at least the given scope.
func (p *Plan) key(least scope) string {
	key := fmt.Appendf(nil, "%s %s %q %q %s", p.checksum(), p.Deadlock, p.Properties, p.Settings.Params, p.Settings.Faults)
	if p.Request.Timed {
		for _, d := range p.Settings.Durations {
			key = fmt.Appendf(key, " %s=%s", d.Flag, d.Value)
		}
	}
	for _, f := range fields {
		if v := reflect.ValueOf(&p.Request).Elem().FieldByName(f.name); f.scope >= least && !v.IsZero() {
			key = fmt.Appendf(key, " %s=%#v", f.name, reflect.Indirect(v))
		}
	}
	return string(key)
}
