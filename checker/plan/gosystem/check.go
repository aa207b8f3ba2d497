package gosystem

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/model"
	"lockcheck/model/murphi/syntax"
)

// Check calls search, which must run the engine on its argument, and reports its result. It
// returns an error instead if one of the user's functions panics or is not deterministic.
func (s *System) Check(search func(model.System) (*checker.Result, error)) (*report.Report, error) {
	sample := s.sample()
	if err := s.revisit(sample); err != nil {
		return nil, err
	}

	res, searchErr := search(s.packed())
	// A step beyond the sample may have changed a variable outside the state.
	if err := s.revisit(sample); err != nil {
		return nil, err
	}
	if _, inconsistent := errors.AsType[*checker.InternalError](searchErr); inconsistent {
		return nil, s.errorf("a function of the model may not be deterministic: %w", searchErr)
	}
	if searchErr != nil {
		return nil, searchErr
	}

	// The only run-time error is a panic, which has become an error above.
	res.Properties = slices.DeleteFunc(res.Properties, func(p checker.PropertyResult) bool { return p.Name == report.RunTimeError })
	res.Properties = withAssertionFirst(res.Properties)
	for _, p := range res.Properties {
		if p.Trace == nil {
			continue
		}
		if err := s.replay(p); err != nil {
			return nil, err
		}
	}

	return &report.Report{
		Model:       report.Model{Name: s.Name, File: s.File, SHA256: s.checksum()},
		Config:      s.config,
		Assumptions: s.bounds(),
		Meanings:    s.meanings(res),
		Skipped:     s.skipped,
		Result:      res,
		GoModel:     true,
	}, nil
}

// checksum covers the start states and the sentences, because functions cannot be compared.
func (s *System) checksum() string {
	var sentences []string
	for _, st := range s.steps {
		sentences = append(sentences, strconv.Quote(st.Name))
	}
	outline := fmt.Appendf(nil, "%s %s", s.startText, sentences)
	return fmt.Sprintf("%x", sha256.Sum256(outline))
}

// bounds returns the bounds that the model states. A model that states none still has some.
func (s *System) bounds() []string {
	if len(s.assumptions) > 0 {
		return slices.Clone(s.assumptions)
	}

	var parties []string
	for _, st := range s.steps {
		if !slices.Contains(parties, st.party) {
			parties = append(parties, st.party)
		}
	}
	return []string{"no party but " + phrase.And(parties) + ", and the bounds in the model's guards"}
}

// meanings describes the properties that are named like one of the library's, and the goals.
func (s *System) meanings(res *checker.Result) map[string]report.Meaning {
	meanings := map[string]report.Meaning{}
	for _, c := range s.conditions {
		standard, isStandard := words.PropertyOf("", c.Name)
		switch {
		case isStandard && c.isProperty():
			meanings[c.Name] = report.Meaning{Says: standard.Holds, Broken: standard.Fails}
		case c.kind == syntax.Liveness:
			meanings[c.Name] = report.Meaning{
				Says:   fmt.Sprintf("the goal %q always stays within reach", c.Name),
				Broken: fmt.Sprintf("a run can get stuck, with the goal %q out of reach", c.Name),
			}
		}
	}

	for _, p := range res.Properties {
		if s.config.Fair && s.goalIndex(p.Name) >= 0 {
			meanings[p.Name] = fairMeaning(p, meanings[p.Name].Broken)
		}
	}
	return meanings
}

// fairMeaning describes a goal under fairness. stuck says that it is out of reach.
func fairMeaning(goal checker.PropertyResult, stuck string) report.Meaning {
	meaning := report.Meaning{Says: fmt.Sprintf("every fair run reaches the goal %q", goal.Name), Broken: stuck}
	switch {
	case goal.Trace == nil: // under other faults, it may fail in either way
		meaning.Broken = words.MissesGoal(goal.Name)
	case goal.Trace.Loop != nil:
		meaning.Broken = fmt.Sprintf("a run can loop forever without reaching the goal %q", goal.Name)
	}
	return meaning
}
