package report

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report/words"
)

// A Condition is something that must be true of the user's system, or a SAFE says nothing about it.
type Condition struct {
	// Kind is that of the caveat which states it. It is empty for one that is no caveat, and so
	// cannot fail a gate.
	Kind CaveatKind `json:"kind,omitempty"`
	// Text states it as briefly as possible, usually as a clause.
	Text string `json:"text"`
	// Advice says in sentences what to do if it is false, or why it is needed. It may be empty.
	Advice string `json:"advice,omitempty"`
	// Sentences state it where no label says that it is a condition.
	Sentences string `json:"-"`
	// Gist is the clause that a brief result has in place of Text. It is empty if Text is as short.
	Gist string `json:"-"`
	// About is set if the same condition has several wordings, or a result may state it elsewhere.
	About Topic `json:"-"`
	// Defaults is set if Text lists those. It is a pointer so that conditions are comparable.
	Defaults *Defaults `json:"-"`
	// IsClause says that Text can follow "if".
	IsClause bool `json:"-"`
	// ExemptsFault says that it is why some fault cannot affect the lock.
	ExemptsFault bool `json:"-"`
	// BoundsWork says that it stands for the job's time, so that a timed check of slow work lacks it.
	BoundsWork bool `json:"-"`
	// NamesVersion says that it is about the version of a server.
	NamesVersion bool `json:"-"`
	// IsWarning says that it comes from a caveat that [Caveat.IsWarning].
	IsWarning bool `json:"-"`
}

// A ConditionID is equal for conditions that say the same, so that a result states only one of them.
type ConditionID struct {
	topic  Topic
	clause string
}

// ID identifies a condition by its topic if that has several wordings, and otherwise by the clause that declares it.
func (c Condition) ID() ConditionID {
	if c.About == AboutStoreInTakeover {
		return ConditionID{topic: c.About}
	}
	return ConditionID{clause: c.Text}
}

// IsAmong reports whether a list has the condition, in any wording.
func (c Condition) IsAmong(list []Condition) bool {
	return slices.ContainsFunc(list, func(other Condition) bool { return other.ID() == c.ID() })
}

// Assumed returns a condition that is no caveat. clause completes "SAFE assumes that".
func Assumed(clause, advice string) Condition {
	return Assumption("", clause, advice).AsCondition()
}

// String returns the text with its advice.
func (c Condition) String() string {
	if c.Advice == "" {
		return c.Text
	}
	return c.Text + ". " + c.Advice
}

// IsCondition reports whether a kind of caveat states a [Condition], and not a gap in the check.
func (k CaveatKind) IsCondition() bool {
	return k == CaveatAssumed || k == CaveatPrecondition || k == CaveatRestricted || k == CaveatConfig || k == CaveatCode
}

// AsCondition returns a caveat whose kind [CaveatKind.IsCondition] as a condition.
func (c Caveat) AsCondition() Condition {
	text := strings.TrimSuffix(cmp.Or(c.Condition, c.Brief, c.Text), ".")
	return Condition{
		Kind: c.Kind, Text: text, Advice: c.More, Sentences: c.Text, Gist: c.Gist, About: c.About, Defaults: c.Defaults,
		IsClause: c.Condition != "", BoundsWork: c.About == AboutWorkInLease, IsWarning: c.IsWarning(),
	}
}

// Restates reports whether a caveat only repeats the restriction in a list.
func (l CaveatList) Restates(c Caveat) bool {
	return c.About == AboutRestriction && len(l.Of(CaveatRestricted)) > 0
}

// Conditions returns all that a SAFE rests on, each once. For an UNSAFE that loses no data, or that has a
// safe limit, they are the conditions of that. Every format takes them from here.
func (r *Report) Conditions() []Condition { return r.ConditionsWith(r.CaveatList) }

// Conditions is [Report.Conditions] with the caveats of a suite's check or a table's cell. It returns nil
// unless the check has a result that is SAFE, or one that keeps its data safe.
func (c *Compared) Conditions() []Condition {
	if c.Report == nil || !c.Report.claimsSafety() {
		return nil
	}
	return c.Report.ConditionsWith(c.Caveats)
}

// HasSafeLimit reports whether a result says up to which length its fault is safe.
func (r *Report) HasSafeLimit() bool {
	m := r.Margin
	if m == nil || m.Unclear || m.Limit != "" {
		return false
	}
	addsUp := m.Budget == nil && m.Adds
	return m.LastSafe != "" && m.Below != "0s" && !addsUp
}

// claimsSafety reports whether a result is SAFE, has a safe limit, or has only harms that leave the data safe.
func (r *Report) claimsSafety() bool {
	if r.HasSafeLimit() {
		return true
	}
	if r.Result.Verdict != checker.Unsafe {
		return r.Result.Verdict == checker.Safe
	}
	aboutData := slices.DeleteFunc(slices.Clone(r.Result.Properties), func(p checker.PropertyResult) bool { return !words.LosesData(p.Name) })
	isOpen := func(p checker.PropertyResult) bool { return p.Decision != checker.Holds }
	return len(aboutData) > 0 && !slices.ContainsFunc(aboutData, isOpen)
}

// ConditionsWith is [Report.Conditions] with other caveats, whatever the verdict.
func (r *Report) ConditionsWith(caveats CaveatList) (all []Condition) {
	add := func(condition Condition) {
		if !condition.IsAmong(all) {
			all = append(all, condition)
		}
	}
	for _, caveat := range caveats {
		if caveat.Kind.IsCondition() && !caveats.Restates(caveat) {
			add(caveat.AsCondition())
		}
	}
	for _, condition := range r.OtherConditions {
		add(condition)
	}
	if r.GoModel { // nothing else states its bounds
		for _, clause := range r.Assumptions {
			add(Assumed(clause, ""))
		}
	}
	return all
}
