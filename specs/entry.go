package specs

import (
	"cmp"
	"maps"
	"slices"
	"time"
)

// Entry is something that can be checked by name. A protocol is a spec with
// some parameters fixed. A product is a protocol with one library's defaults.
type Entry struct {
	Name    string   `yaml:"name"`
	Aliases []string `yaml:"aliases"` // other names that [Find] accepts
	// Base names the protocol that models a product, and is empty for a
	// protocol. A product inherits the fields that it does not set.
	Base     string   `yaml:"base"`
	Spec     string   `yaml:"spec"`     // file in [Files]
	Title    string   `yaml:"title"`    // overrides the spec's title
	Family   string   `yaml:"family"`   // kind of lock
	Backend  string   `yaml:"backend"`  // system that stores the lock; `list` groups by it
	Products []string `yaml:"products"` // systems that work this way, in prose
	Keywords []string `yaml:"keywords"` // API names and symptoms that `list WORD` finds
	Notes    []string `yaml:"notes"`    // where the product differs from the model
	Omit     []string `yaml:"omit"`     // flags that the product has no setting for; `show` hides them

	// ModifiedTitle replaces Title in a check that changes a product's parameters. It is needed
	// only if Title states one of them.
	ModifiedTitle string `yaml:"modified-title"`

	// CannotChange lists flags whose repairs a product does not inherit, because its
	// users cannot make them.
	CannotChange []string `yaml:"cannot-change"`

	// Limits lists the values that the product clamps or refuses. A product has those of
	// its base too.
	Limits []Limit `yaml:"limits"`
	// FixedIntervals lists, by flag, the durations that a product has no setting for. Its protocol has.
	FixedIntervals map[string]FixedInterval `yaml:"fixed"`
	// Refuses says, as a clause, why a question that other locks answer makes no sense for this one, or
	// is not modelled. A key is a flag, or a flag, a space and a value. That for "outage" counts only if
	// the client's loops have no model. It is inherited like NotApplicable.
	Refuses map[string]string `yaml:"refuses"`
	// Takeover says how long the lock is blocked after its holder stops. A protocol inherits it
	// from the first entry in its file, and a product from its base.
	Takeover Takeover `yaml:"takeover"`

	// Versions names the releases that the entry describes: "client-go 0.34 to 0.36".
	Versions string `yaml:"versions"`
	// RunAgainst names the release whose behaviour was compared with the model's.
	RunAgainst string `yaml:"run-against"`

	Params    map[string]string `yaml:"params"`    // by flag; see [Entry.Fixed]
	Durations map[string]string `yaml:"durations"` // defaults, by flag: "30s" or "ttl/2"
	// Sources cites, by flag, the file that a value was read from, as
	// "OWNER/REPO PATH". A value without a source is an example.
	Sources map[string]string `yaml:"sources"`
	Faults  string            `yaml:"faults"` // in --faults syntax; empty: the spec's default
	// Properties are checked by default; empty: the spec's defaults.
	Properties []string `yaml:"properties"`

	// Pretested lets a check skip its searches for a third client and a stuck lock. The test of package
	// checker/verdict/pretested makes them instead, and fails if they find a harm. It is not inherited.
	Pretested bool `yaml:"pretested"`

	// DefaultsWith lists defaults that depend on other parameters. The first entry of a file
	// states them for all.
	DefaultsWith []ConditionalDefault `yaml:"defaults-with"`

	// NotApplicable lists, by kind, the faults that cannot affect the real lock.
	// A protocol inherits those of the first entry in its file, and a product
	// those of its base. A null value removes an inherited kind.
	NotApplicable map[string]Exemption `yaml:"not-applicable"`
	// NotModelled lists the fault kinds that the spec has rules for, but that
	// cannot occur with this entry's parameters although the real lock has them.
	NotModelled []string `yaml:"not-modelled"`
	// Restriction says in a few words how the parameters weaken the faults: "no
	// pause after the extension". It is shown beside every SAFE verdict, unless
	// the check has the parameters of Assumes.Unless.
	Restriction string `yaml:"restriction"`
	// Restricts lists the fault kinds that Restriction concerns; empty: all.
	Restricts []string `yaml:"restricts"`
	// RestrictedBy lists the flags that impose such a restriction. The first entry
	// of a file states them for all.
	RestrictedBy []Restriction `yaml:"restricted-by"`
	// Caveats are shown beside a SAFE verdict; see [Entry.CaveatsFor]. A product has
	// those of its base too.
	Caveats []Caveat `yaml:"caveats"`
	// SharedCaveats are added to the Caveats of every entry in a file. Its first entry states them.
	SharedCaveats []Caveat `yaml:"shared-caveats"`

	// Conditions are assumptions of the spec that an operator or the application can make false. They
	// have no Kind, because each is a precondition. The first entry of a
	// file states them for all, and a product can add its own.
	Conditions []Caveat `yaml:"conditions"`

	Verdict string     `yaml:"verdict"` // under the default faults: safe or unsafe
	Assumes Assumption `yaml:"assumes"`
	Remark  string     `yaml:"remark"` // shown as a note with every verdict
	// RemarkSuggests lists the faults that Remark tells the user to try. A check that has them all omits it.
	RemarkSuggests []string `yaml:"remark-suggests"`
	// RemarkWhen limits Remark to checks with these parameters, as in [Caveat.When].
	RemarkWhen map[string]string `yaml:"remark-when"`
	// Prevention says, by fault kind, how a deployment avoids that fault, or which setting only seems to.
	// It is shown as a note if the counterexample has the fault, and is inherited like NotApplicable.
	Prevention map[string]string `yaml:"prevention"`
	// Contrasts say what some faults need in order to lose data. A product has those of its base too.
	Contrasts []Contrast `yaml:"contrasts"`
	// Token says how the product's users get a fencing token, as sentences. It is shown where fencing helps.
	Token   string   `yaml:"token"`
	Repairs []Repair `yaml:"repairs"` // candidates; each is checked before it is suggested
	// UndoTitles words the repairs that set a flag back to its default, by that flag and value:
	// "--release compare". The first entry of a file states them for all.
	UndoTitles map[string]string `yaml:"undo-titles"`
	// SameJob says that the next holder repeats the job of the last, as in a queue. No check of the
	// writes stops a second effect, so the advice is to make the job idempotent.
	SameJob bool `yaml:"same-job"`
	// NoToken says that the real lock has no fencing token. The spec's tokens are designs to study,
	// which --fencing checks but advice never offers. The first entry of a file states it for all.
	NoToken bool `yaml:"no-token"`
	// Recipe says what `lockcheck code NAME --part recipe` prints: the recipe of the entry
	// that it names, which uses the same lock, or else [VersionCheck]. It is empty if no
	// recipe suits the lock. A protocol inherits it from the first entry in its file, and a
	// product from its base.
	Recipe string `yaml:"recipe"`
	// Language is the default of `code --language`: the product's own language, or the
	// nearest that has recipes. Empty means Go. It is inherited like Recipe.
	Language string `yaml:"language"`
	// Replacement is inherited like Recipe.
	Replacement Replacement `yaml:"replacement"`
	// Remedies says, by property, what a product's user does about a violation that no repair stops.
	Remedies map[string]string `yaml:"remedies"`
	// Weakened lists changes that each make a safe protocol unsafe. Every safe
	// protocol has at least one.
	Weakened []Weakening `yaml:"weakened"`
}

// VersionCheck is the [Entry.Recipe] that works under any lock, because its write compares
// the record's version.
const VersionCheck = "version-check"

// Replacement is another lock, for the faults that no repair of this one stops.
type Replacement struct {
	Faults []string `yaml:"faults"` // the kinds that it cures, or none for all; the entry's Recipe is never offered against them
	Title  string   `yaml:"title"`  // an imperative clause, with its condition
	Recipe string   `yaml:"recipe"` // as in [Entry.Recipe]; empty if Title is advice that needs no code
}

// Exemption says why a kind of fault cannot affect a lock.
type Exemption struct {
	Reason string `yaml:"reason"` // a clause: "etcd's leases use a monotonic clock"
	Source string `yaml:"source"` // as in [Entry.Sources], or a document
	// Assumes is the part of Reason that is a condition, such as a server's version, as a clause. More
	// has the rest, as sentences.
	Assumes string `yaml:"assumes"`
	More    string `yaml:"more"`
	// NamesVersion says that Assumes is about a server's version, which a table's headline leaves to a note.
	NamesVersion bool `yaml:"names-version"`
	// Unless holds parameters with which the reason is false. It is needed only if
	// no rule for the fault fires with them; otherwise the search shows it.
	Unless map[string]string `yaml:"unless"`
}

// Exempt reports whether a kind of fault cannot affect the lock, with params
// overriding the entry's own.
func (e Entry) Exempt(kind string, params map[string]string) bool {
	x := e.NotApplicable[kind]
	return Assumption{That: x.Reason, Unless: x.Unless}.Applies(overlay(e.Params, params))
}

// RemarkFor returns the remark for a check with these parameters, or "".
func (e Entry) RemarkFor(params map[string]string) string {
	if !hasAll(params, e.RemarkWhen) {
		return ""
	}
	return e.Remark
}

// ConditionalDefault changes defaults for some parameters, such as those that make a search large.
type ConditionalDefault struct {
	When   map[string]string `yaml:"when"` // as in [Caveat.When]
	Params map[string]string `yaml:"params"`
}

// ParamsWith returns the entry's parameters for a check that gives some of its own.
func (e Entry) ParamsWith(given map[string]string) map[string]string {
	params := e.Params
	for _, d := range e.DefaultsWith {
		if hasAll(given, d.When) {
			params = overlay(d.Params, params)
		}
	}
	return params
}

// Restriction says how some parameters weaken the faults.
type Restriction struct {
	Params  map[string]string `yaml:"params"`
	Text    string            `yaml:"text"`
	Untimed bool              `yaml:"untimed"` // a timed check uses durations instead
	Faults  []string          `yaml:"faults"`  // the kinds that it concerns; empty: all
}

// Basis says what the entry rests on: a run of the product, its source, or
// neither.
func (e Entry) Basis() string {
	switch {
	case e.RunAgainst != "":
		return "run against " + e.RunAgainst
	case e.Versions != "" || len(e.Sources) > 0:
		return "read from source"
	}
	return "example"
}

// Assumption is the main assumption behind a SAFE verdict.
type Assumption struct {
	That   string            `yaml:"that"`   // completes "SAFE assumes that ..."
	Unless map[string]string `yaml:"unless"` // parameters that drop the assumption, if any do
	// Untimed marks an assumption about timing, which a timed check replaces by durations.
	Untimed bool `yaml:"untimed"`
	// IsRestriction marks one that says the same as the entry's Restriction, so that a result has only one of them.
	IsRestriction bool `yaml:"is-restriction"`
	// NamesToken is as in [Caveat].
	NamesToken bool `yaml:"names-token"`
	// Instead has what is assumed in its place with some parameters. Only When and Assumes are set.
	Instead []Caveat `yaml:"instead"`
}

// InsteadFor returns the clause that replaces That in a check with these parameters, if one does.
// An empty clause says that nothing is assumed.
func (a Assumption) InsteadFor(params map[string]string) (clause string, isReplaced bool) {
	for _, instead := range a.Instead {
		if hasAll(params, instead.When) {
			return instead.Assumes, true
		}
	}
	return "", false
}

// Applies reports whether a check with these parameters makes the assumption.
func (a Assumption) Applies(params map[string]string) bool {
	for flag, value := range a.Unless {
		if params[flag] != value {
			return true
		}
	}
	return a.That != "" && len(a.Unless) == 0
}

// Weakening removes or weakens a check, either through parameters or by
// replacing text in the spec.
type Weakening struct {
	Title      string            `yaml:"title"`
	Params     map[string]string `yaml:"params"` // override the protocol's
	Replace    string            `yaml:"replace"`
	With       string            `yaml:"with"`
	Faults     string            `yaml:"faults"`     // empty: the protocol's
	Properties []string          `yaml:"properties"` // empty: the protocol's
	Violated   []string          `yaml:"violated"`
}

// Repair is a change of parameters that might make a protocol safe.
type Repair struct {
	Params map[string]string `yaml:"params"`
	Title  string            `yaml:"title"`
	// NotFor lists the faults that it stops in the model only because the model simplifies
	// them. It is never suggested against those.
	NotFor []string `yaml:"not-for"`
	// OnlyFor lists the faults that it is meant for. If it has any, it is tried only in a check
	// with one of them, and there before the other repairs.
	OnlyFor []string `yaml:"only-for"`
	// When limits it to checks whose parameters have these values.
	When map[string]string `yaml:"when"`
}

// Fixed returns the value of a parameter that a flag may not contradict. A
// protocol's parameters are fixed, except those that drop its assumption. A
// product's are only defaults.
func (e Entry) Fixed(flag string) (value string, fixed bool) {
	if e.Base != "" || e.Assumes.Unless[flag] != "" {
		return "", false
	}
	value, fixed = e.Params[flag]
	return value, fixed
}

// Value is a parameter or duration that an entry sets.
type Value struct {
	Flag, Value string
	Source      string // empty if none is cited
}

// Values returns the entry's plain durations, the durations derived from them,
// and its parameters, each sorted by flag. It leaves out those in Omit.
func (e Entry) Values() []Value {
	var plain, rest []Value
	for _, set := range []map[string]string{e.Durations, e.Params} {
		for _, flag := range slices.Sorted(maps.Keys(set)) {
			if slices.Contains(e.Omit, flag) {
				continue
			}
			v := Value{flag, set[flag], e.Sources[flag]}
			if _, err := time.ParseDuration(e.Durations[flag]); err == nil {
				plain = append(plain, v)
			} else {
				rest = append(rest, v)
			}
		}
	}
	return append(plain, rest...)
}

// inherit completes a product from its protocol. Sources are not inherited:
// another product's default is only an example for this one.
func (e Entry) inherit(base Entry) Entry {
	e.Spec, e.Family = base.Spec, base.Family
	e.Backend = cmp.Or(e.Backend, base.Backend)
	if e.Remark == "" {
		e.Remark = base.Remark
		e.RemarkSuggests = base.RemarkSuggests
		e.RemarkWhen = base.RemarkWhen
	}
	e.Faults = cmp.Or(e.Faults, base.Faults)
	e.Params = overlay(base.Params, e.Params)
	e.Durations = overlay(base.Durations, e.Durations)
	for _, r := range base.Repairs {
		if !slices.ContainsFunc(e.CannotChange, func(flag string) bool { return r.Params[flag] != "" }) {
			e.Repairs = append(e.Repairs, r)
		}
	}
	e.shareWithFamily(base)
	e.Limits = slices.Concat(base.Limits, e.Limits)
	isMet := func(c Caveat) bool { return slices.Contains(c.NotFor, e.Name) }
	e.Caveats = slices.DeleteFunc(slices.Concat(base.Caveats, e.Caveats), isMet)
	e.Conditions = slices.DeleteFunc(e.Conditions, isMet)
	e.Contrasts = slices.Concat(base.Contrasts, e.Contrasts)
	if e.Restriction == "" {
		e.Restriction, e.Restricts = base.Restriction, base.Restricts
	}
	if e.NotModelled == nil {
		e.NotModelled = base.NotModelled
	}
	if e.Properties == nil {
		e.Properties = base.Properties
	}
	if e.Assumes.That == "" {
		e.Assumes = base.Assumes
	}
	return e
}

// shareWithFamily copies the fields that hold for all entries of a spec.
func (e *Entry) shareWithFamily(from Entry) {
	e.NotApplicable = overlay(from.NotApplicable, e.NotApplicable)
	e.RestrictedBy, e.DefaultsWith, e.NoToken = from.RestrictedBy, from.DefaultsWith, from.NoToken
	e.UndoTitles = from.UndoTitles
	e.Conditions = slices.Concat(from.Conditions, e.Conditions)
	e.Prevention = overlay(from.Prevention, e.Prevention)
	e.Refuses = overlay(from.Refuses, e.Refuses)
	e.Takeover.inherit(from.Takeover)
	e.Recipe = cmp.Or(e.Recipe, from.Recipe)
	e.Language = cmp.Or(e.Language, from.Language)
	if e.Replacement.Title == "" {
		e.Replacement = from.Replacement
	}
}

func overlay[V any](under, over map[string]V) map[string]V {
	merged := map[string]V{}
	maps.Copy(merged, under)
	maps.Copy(merged, over)
	return merged
}
