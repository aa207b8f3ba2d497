package availability

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan/subject"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

var errInvalid = errors.New("the product refuses it")

var parsed = map[string]*syntax.Model{} // by file

// configured configures an entry with its defaults and some flags or options.
func configured(t *testing.T, name string, given map[string]string) (*Product, error) {
	t.Helper()
	e, ok := specs.Find(name)
	if !ok {
		t.Fatalf("there is no entry %s", name)
	}
	c := &subject.Config{Name: name, Entry: e, Defaults: map[string]string{}}
	if parsed[e.Spec] == nil {
		parsed[e.Spec], _ = murphi.Load(specs.Files(), e.Spec)
	}
	c.Model = parsed[e.Spec].Clone()
	for _, info := range murphi.Params(c.Model) {
		c.Defaults[info.Flag] = info.Default
	}
	translated, invalid := options.Of(c.Model, e).Translate(given)
	if invalid != nil {
		t.Fatalf("%s: %v", name, invalid)
	}
	c.Request.LoopOptions = translated.LoopOptions
	params := subject.Merged(subject.Merged(e.Params, e.Durations), translated.Flags())
	if refused := options.ApplyLimits(c.Model, e.Limits, params); refused != nil {
		return nil, errInvalid
	}
	var diags syntax.Diagnostics
	if c.Settings, diags = murphi.Configure(c.Model, murphi.Config{Params: params, Bounded: true}); diags.HasErrors() {
		return nil, fmt.Errorf("%w: %v", errInvalid, diags)
	}
	return ProductOf(c)
}

func TestEveryEntryAndModelIsUsed(t *testing.T) {
	unused, _ := fs.Glob(specs.Loops(), "loop/*.murphi")
	for _, g := range groups() {
		for _, name := range g.Entries {
			p, err := configured(t, name, nil)
			if err != nil || g.Source == "" {
				t.Fatalf("%s: %v; it needs a source too", name, err)
			}
			unused = slices.DeleteFunc(unused, func(file string) bool { return file == p.outage.file || file == p.failover.file })
			for _, c := range g.Causes {
				if _, err := p.length(c.From + " + 0s"); c.From != "" && err != nil {
					t.Errorf("%s: %v", name, err)
				}
			}
			for option := range subject.Merged(g.Options, g.Only) {
				if o, _ := options.Of(p.config.Model, p.config.Entry).Find(option); !o.Loop && p.config.Entry.Options() != nil {
					t.Errorf("%s has no loop option %s", name, option)
				}
			}
		}
	}
	for _, file := range slices.DeleteFunc(unused, func(file string) bool { return file == declaredModel || file == steppedModel }) {
		t.Errorf("no entry uses %s", path.Base(file))
	}
}

// cannotMatter says why a setting has no effect on a loop. Anything else must reach a model, or
// make the result "not modelled".
var cannotMatter = map[string]string{
	"clients":                               "one waiter is the slowest case",
	"guard token workload":                  "they concern storage",
	"reads writes shows registers":          "they concern storage",
	"max-pause max-delay max-jump max-skew": "they bound other faults",
	"work shutdown buffer":                  "renewals do not wait for the work",
	"travel drift":                          "the result has a caveat for each",
	"release release-check ReleaseOnCancel": "a dead holder releases nothing, and a live one only after it has given up",
	"leader-elect timeUnit":                 "their only value confirms the model",
	"own-lease grace":                       "they are Chubby's; Consul's client has neither",
	"member-list use_proxies":               "Patroni asks for the list only after it has given up, or a member has answered",
	"etcd-round":                            "more members get shorter turns, so three are the worst case; fewer are not modelled",
	"kazoo:reconnect":                       "it is the Java client's",
}

func excuse(entry, name string) string {
	for names, why := range cannotMatter {
		if words := strings.Fields(names); slices.Contains(words, name) || slices.Contains(words, entry+":"+name) {
			return why
		}
	}
	return ""
}

// switchedOn holds settings without which others have no effect.
var switchedOn = map[string]map[string]string{
	"DialKeepAliveTimeout": {"DialKeepAliveTime": "10s"},
	"MonitorRetryTime":     {"MonitorRetries": "3"},
	"min-session-timeout":  {"max-session-timeout": "60s"},
	"minSessionTimeout":    {"max-session-timeout": "60s"},
	"safety-margin":        {"watchdog": "on"},
	"safety_margin":        {"watchdog": "on"},
}

// otherValues returns, for each flag and option of a product, values to try.
func otherValues(p *Product) map[string][]string {
	values := map[string][]string{}
	for _, info := range murphi.Params(p.config.Model) {
		all := slices.Clone(info.Values)
		if all == nil {
			all = []string{"1", "2"}
		}
		values[info.Flag] = slices.DeleteFunc(all, func(v string) bool { return v == p.settings.Params[info.Flag] })
	}
	for _, d := range p.settings.Durations {
		ns, _ := d.Value.Float64()
		switch length := time.Duration(ns).Round(time.Millisecond); {
		case d.Dimension == murphi.Percentage:
			values[d.Flag] = []string{"5%"}
		case length == 0:
			values[d.Flag] = []string{"1s", "45s"}
		default:
			values[d.Flag] = []string{(length * 4 / 5).String(), (length * 5 / 4).String()}
		}
	}
	for _, o := range p.config.Entry.Options() {
		switch {
		case o.Counts != nil:
			values[o.Name] = []string{"1"}
		case o.Flag != "":
			values[o.Name] = values[o.Flag]
		case o.Count:
			values[o.Name] = []string{"7"}
		case o.Loop && o.Values["true"] == nil:
			values[o.Name] = []string{"17s"}
		default:
			values[o.Name] = slices.Sorted(maps.Keys(o.Values))
		}
	}
	return values
}

func TestEverySettingReachesALoopOrCannotMatter(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	loops := func(p *Product) string {
		return fmt.Sprint(p.outage.durations, p.outage.params, p.failover.durations, p.failover.params)
	}
	for _, g := range groups() {
		for _, entry := range effort.FewerRows(t, g.Entries[:1], g.Entries) {
			defaults, _ := configured(t, entry, nil)
			for name, values := range otherValues(defaults) {
				base := defaults
				if switchedOn[name] != nil {
					base, _ = configured(t, entry, switchedOn[name])
				}
				reaches, refused, ignored := false, false, []string(nil)
				for _, value := range values {
					switch p, err := configured(t, entry, subject.Merged(switchedOn[name], map[string]string{name: value})); {
					case errors.Is(err, errInvalid):
					case err != nil:
						refused = true
					case loops(p) != loops(base):
						reaches = true
					default:
						ignored = append(ignored, value)
					}
				}
				_, isParam := defaults.settings.Params[name]
				switch why := excuse(entry, name); {
				case why != "" && reaches:
					t.Errorf("%s --%s reaches a loop, although %s", entry, name, why)
				case why == "" && (!reaches && !refused || isParam && ignored != nil):
					t.Errorf("%s --%s %v neither reaches a loop nor is refused", entry, name, ignored)
				}
			}
		}
	}
}
