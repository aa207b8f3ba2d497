package describe

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

func byProminence(effects []report.FaultEffect) []report.FaultEffect {
	rank := func(e report.FaultEffect) int {
		return cmp.Or(words.FaultOf("", e.Kind).Rank, math.MaxInt)
	}
	return slices.SortedStableFunc(slices.Values(effects), func(a, b report.FaultEffect) int { return rank(a) - rank(b) })
}

// breaking returns the faults that break the lock. It omits a suspended VM if it counts as a pause does.
func breaking(effects []report.FaultEffect) []report.FaultEffect {
	pause := report.EffectOf(effects, "pause")
	return slices.DeleteFunc(byProminence(report.WithOutcome(effects, report.Breaks)), func(e report.FaultEffect) bool {
		return e.Kind == "freeze" && pause.Outcome == report.Breaks && e.From == pause.From
	})
}

// harmOf says what some faults that break the lock can do, after "can".
func harmOf(r *report.Report, effects []report.FaultEffect) string {
	var harms []string
	data := true
	for _, e := range effects {
		property := cmp.Or(e.Property, r.Exposure.Property)
		harms, data = appendNew(harms, wording(r, property).Harm), data && words.LosesData(property)
	}
	if len(harms) > 1 && data {
		return "lose data"
	}
	return cmp.Or(phrase.Or(harms), wording(r, r.Exposure.Property).Harm)
}

// faultNames names faults. Those with a size come first, and those that need the check's own
// faults last, so that neither qualifier seems to apply to its neighbours.
func faultNames(r *report.Report, effects []report.FaultEffect) []string {
	var sized, plain, combined []string
	effects = slices.Clone(effects)
	for len(effects) > 0 {
		e := effects[0]
		effects = effects[1:]
		name := faultOf(r, e.Kind).Name
		switch {
		case e.From != "":
			same := []string{name}
			effects = slices.DeleteFunc(effects, func(other report.FaultEffect) bool {
				if other.From == e.From && other.Combined == e.Combined {
					same = append(same, faultOf(r, other.Kind).Noun)
					return true
				}
				return false
			})
			name = phrase.Or(same) + " of " + e.From + " or more"
			if own := ownFaults(r, e.Kind); e.Combined {
				name += " on top of " + own
			} else if own != "" {
				name += " (or shorter, with " + own + ")"
			}
			sized = append(sized, name)
		case e.Combined:
			combined = append(combined, name)
		default:
			plain = append(plain, name)
		}
	}
	if combined != nil {
		plain = append(plain, cmp.Or(ownFaults(r, ""), "your faults")+" together with "+phrase.Or(combined))
	}
	return append(sized, plain...)
}

// ownFaults names the faults of the check itself, apart from one kind, or returns "".
func ownFaults(r *report.Report, except string) string {
	own := slices.DeleteFunc(slices.Clone(r.Config.Faults), func(f report.Fault) bool {
		return f.Kind == except || report.EffectOf(r.Exposure.Faults, f.Kind).Outcome != ""
	})
	switch {
	case len(own) == 0:
		return ""
	case len(own) == 1 && slices.Contains([]string{"pause", "delay", "partition", "crash"}, own[0].Kind):
		return "your " + own[0].Kind
	}
	return "your faults"
}

// Except continues the [Answer] of a SAFE with the worst harm that it must not be taken to cover,
// and counts the other risks. It returns "" if no fault or job is known to break the lock.
func Except(r *report.Report) (clause string, more int) {
	e := r.Exposure
	if e == nil || r.Result.Verdict != checker.Safe || len(breaking(e.Faults)) == 0 && (e.Reading == nil || e.Reading.Outcome != report.Breaks) {
		return "", 0
	}
	_, risks := Exposed(r, 0)
	return "outside this check, " + risks[0].Text, len(risks) - 1
}

func shortNames(r *report.Report, effects []report.FaultEffect) (names []string) {
	for _, f := range effects {
		switch w := faultOf(r, f.Kind); {
		case f.From == "":
			names = append(names, w.Short)
		case f.Kind == "delay":
			names = append(names, "a long delay")
		default:
			names = append(names, "a long "+w.Noun)
		}
	}
	return names
}

// A Risk is a harm that a SAFE does not cover, as a clause, with the flags that show it.
type Risk struct{ Text, Flags string }

func (r Risk) String() string {
	if r.Flags == "" {
		return r.Text
	}
	return r.Text + " (" + r.Flags + ")"
}

// Exposed says what the jobs and the faults do that a SAFE left out, the worst harm first. To save
// rows, up to fold of the faults that lose data share one.
func Exposed(r *report.Report, fold int) (heading string, risks []Risk) {
	e := r.Exposure
	if e == nil || r.Result.Verdict != checker.Safe {
		return "", nil
	}
	if e.Reading != nil && e.Reading.Outcome == report.Breaks {
		risks = append(risks, Risk{"a job that reads first can lose an update", "--workload rmw"})
	}
	broken, open := breaking(e.Faults), report.WithOutcome(e.Faults, report.NotDecided)
	row := func(f report.FaultEffect) {
		name := faultOf(r, f.Kind).Short
		if f.From != "" {
			name += " of " + f.From
		}
		if f.Combined {
			name += ", with " + cmp.Or(ownFaults(r, f.Kind), "your faults") + ","
		}
		risks = append(risks, Risk{name + " can " + wording(r, cmp.Or(f.Property, e.Property)).Harm, f.Flags})
	}
	folded := foldable(broken)
	if folded = folded[max(len(folded)-fold, 0):]; len(folded) == 1 {
		folded = nil
	}
	var kinds, sizes []string
	for _, f := range broken {
		if report.EffectOf(folded, f.Kind).Outcome == "" {
			row(f)
		} else if rest, listed := strings.CutPrefix(f.Flags, "--faults "); listed {
			kinds, sizes = append(kinds, f.Kind), append(sizes, strings.Fields(rest)[1:]...)
		} else {
			sizes = append(sizes, f.Flags)
		}
	}
	if kinds != nil {
		flags := append([]string{"--faults", strings.Join(kinds, ",")}, sizes...)
		risks = append(risks, Risk{fmt.Sprint(len(folded), " more faults can ", harmOf(r, folded)), strings.Join(flags, " ")})
	}
	for _, f := range report.WithOutcome(e.Faults, report.Minor) {
		row(f)
	}
	if len(open) > 0 {
		risks = append(risks, Risk{Text: "not decided: " + phrase.And(shortNames(r, open)) + "; `lockcheck explain` searches longer"})
	}
	switch {
	case len(broken)+len(open) > 0 || len(e.Faults) == len(report.WithOutcome(e.Faults, report.NotModelled)):
	case r.CaveatList.HidesRuns():
		heading = "The model may miss a violation, so resolve its warning first."
	case writesBlindly(r) && e.Reading != nil && e.Reading.Outcome == report.Harmless: // it was tried under the check's faults only
		heading = "No other single fault can " + harmOf(r, nil) + " if " + blindJob + "."
	default:
		heading = "No other single fault in the model can " + harmOf(r, nil) + "."
	}
	if risks != nil {
		heading = strings.TrimSpace(heading + " But outside this check:")
	}
	return heading, risks
}

// foldable returns the faults whose flags can be joined, the first to fold last. Those with a size
// keep their rows longest, because the size is news. A pause and the most likely fault always do.
func foldable(broken []report.FaultEffect) []report.FaultEffect {
	var sized, plain []report.FaultEffect
	for i, f := range broken {
		switch {
		case i == 0 || f.Kind == "pause" || f.Combined || f.Flags == "":
		case f.From != "":
			sized = append(sized, f)
		default:
			plain = append(plain, f)
		}
	}
	return append(sized, plain...)
}

// Unmodelled names the faults about which a SAFE can say nothing, or returns "".
func Unmodelled(r *report.Report) string {
	if r.Exposure == nil || r.Result.Verdict != checker.Safe {
		return ""
	}
	absent := report.WithOutcome(r.Exposure.Faults, report.NotModelled)
	ofStore := slices.DeleteFunc(words.Faults(""), func(f words.Fault) bool { return !f.OfStore })
	others := slices.DeleteFunc(slices.Clone(absent), func(e report.FaultEffect) bool { return words.FaultOf("", e.Kind).OfStore })
	names := shortNames(r, absent)
	if len(absent)-len(others) == len(ofStore) {
		names = append(shortNames(r, others), "failures of "+words.Store(r.Backend))
	}
	if names == nil {
		return ""
	}
	return "the model lacks " + phrase.And(names)
}
