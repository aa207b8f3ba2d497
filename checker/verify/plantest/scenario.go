package plantest

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
)

// A Scenario is a real plan of a tiny lock, whose searches play a [Script].
type Scenario struct {
	// What the check gets, which a test may change.
	Plan     *plan.Plan
	Settings plan.Settings
	Extent   verdict.Extent

	Received map[string]plan.Settings // by the last search of each name
	Goals    [][]string               // of each proof

	t            *testing.T
	script       Script
	searches     []string
	needsVerdict bool     // otherwise it is only tried, and has no gaps
	tries        []string // the defaults whose searches are in the script, or "all"

	// The searches with the numbers from cutFrom to cutTo end at the limit cutBy. The first has number 1.
	cutFrom, cutTo int
	cutBy          string
}

// NewScenario plans the check that some words describe, such as "any-clients max-states=700". The methods
// setModel, setRequest and adjust list them. Without any, the check is untimed, has two clients and a crash,
// needs no durations, and asks for no verdict. Its model refuses the searches behind
// the defaults that it does not try.
func NewScenario(t *testing.T, words string, script Script) *Scenario {
	t.Helper()
	s := &Scenario{Extent: verdict.WorstHarm, Received: map[string]plan.Settings{}, t: t, script: maps.Clone(script)}
	lock := &scriptedLock{AsksIfTimed: true, clients: 2, script: script}
	req := request.Request{Faults: "crash", Params: map[string]string{}}

	unknown := map[string]bool{}
	for word := range strings.FieldsSeq(words) {
		name, value, _ := strings.Cut(word, "=")
		changesModel := lock.setModel(name, value)
		changesRequest := setRequest(&req, name, value)
		unknown[word] = !changesModel && !changesRequest
	}

	target := plan.FromText("lock.murphi", lock.text())
	target.Engine = Engine(s.run)
	var err error
	if s.Plan, err = target.Plan(req); err != nil {
		t.Fatalf("%s: %v", words, err)
	}

	for word := range strings.FieldsSeq(words) {
		name, value, _ := strings.Cut(word, "=")
		if adjusts := s.adjust(name, value); !adjusts && unknown[word] {
			t.Fatalf("unknown word %q", word)
		}
	}
	return s
}

// Reach returns the result of the scenario's check.
func (s *Scenario) Reach() (*checker.Result, error) {
	if !s.needsVerdict {
		trial, err := verdict.Try(s.Context(), s.Plan, s.Settings.Limits, s.Extent)
		return trial.Result, err
	}
	s.Plan.Request.Limits = s.Settings.Limits
	question := verdict.Question{OnlyVerdict: s.Extent == verdict.FirstHarm, WithoutJobTime: !s.isTried("job-time")}
	final, err := verdict.Check(s.Context(), s.Plan, question)
	if err != nil {
		return nil, err
	}
	return final.Report().Result, nil
}

func (s *Scenario) isTried(name string) bool {
	return slices.Contains(s.tries, name) || slices.Contains(s.tries, "all")
}

// refuses reports whether a search is behind a default that the scenario does not try.
func (s *Scenario) refuses(search string, settings plan.Settings) bool {
	switch isBehindDefault := settings.MaxZonesOfState > 0; {
	case !isBehindDefault:
		return false
	case strings.Contains(search, "stuck"):
		return !s.isTried("properties") || strings.Contains(search, "third client") && !s.isTried("clients")
	case strings.HasPrefix(search, "reads") && !s.Plan.Reads():
		return !s.isTried("workload")
	}
	return !s.isTried("clients")
}

// Searches lists those that have run, with their limits on states: "own, timed@20000".
func (s *Scenario) Searches() string { return strings.Join(s.searches, ", ") }

// setRequest applies a word to a request, and reports whether it is one for that.
func setRequest(req *request.Request, name, value string) bool {
	switch name {
	case "timed", "max-states", "property", "leak", "clients", "guard", "workload", "work":
		setFlag(req, name, value)
	case "given-durations":
		req.Params["ttl"] = "5s"
	case "covered-durations": // the check's own search has the runs of all durations
		req.Faults = "pause"
	case "two-faults":
		req.Faults = "pause,crash"
	case "any-clients":
		req.Params["clients"] = request.Any
	case "must-hold":
		req.MustHold = []string{value}
	case "keeps-data":
		req.MustKeepData = true
	case "doubted":
		req.Gaps = []checker.Gap{{Kind: checker.GapConfig}}
	default:
		return false
	}
	return true
}

// adjust applies a word to the arguments of the verdict, and reports whether it is one for those.
func (s *Scenario) adjust(name, value string) bool {
	req, settings := &s.Plan.Request, &s.Settings
	number, _ := strconv.ParseInt(value, 10, 64)
	switch name {
	case "verdict":
		s.needsVerdict = true
	case "tries": // the search behind a default
		s.tries = append(s.tries, value)
		s.needsVerdict = true
	case "first-harm":
		s.Extent = verdict.FirstHarm
	case "quick":
		settings.Quick = true
	case "headline":
		settings.Headline = true
	case "gates-liveness":
		settings.GatesLiveness = true
	case "cell":
		request.SetCell(req, true)
		settings.Headline, settings.InTable = true, true
	case "max-states":
		settings.MaxStates = number
	case "table-states":
		settings.TableStates = number
	case "harm-states":
		settings.HarmStates = number
	case "failure-states":
		settings.FailureStates = number
	case "most-clients":
		req.AnyClients = value
	case "all-shortest":
		req.AllShortest = true
	case "next":
		req.Next = 1
	case "prove":
		req.Prove = true
	case "fair":
		req.Fair = true
	case "cover":
		req.Cover = "a cover"
	case "library":
		s.Plan.Library = true
	case "no-properties":
		s.Plan.Properties = nil
	default:
		return false
	}
	return true
}
