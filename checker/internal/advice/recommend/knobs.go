package recommend

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
	"strconv"
	"time"

	"lockcheck/checker/internal/advice/availability"
	"lockcheck/checker/internal/advice/limits"
	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/internal/config/options"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// A choice holds a value for each knob that the lock has. A count of n is held as n seconds,
// so that the search takes the same steps for it.
type choice struct{ lease, deadline, pace time.Duration }

// below reports whether one of the values is less than in another choice.
func (c choice) below(other choice) bool {
	return c.lease < other.lease || c.deadline < other.deadline || c.pace < other.pace
}

// A knob is an option that the search varies. It has no Flag if only the loops use it.
type knob struct {
	specs.Option
	floor time.Duration
	note  string
}

// knobs holds the options of one lock, and turns choices into settings.
type knobs struct {
	lock    subject.Check
	tuning  availability.Tuning
	product *availability.Product // nil if the loops are not modelled
	// takeover replaces a product that is nil, for the failover. It is nil if that is unknown.
	takeover *availability.Product

	lease    *knob
	deadline *knob  // see [availability.Tuning]; may be nil
	pace     *knob  // its Interval or Wait; may be nil
	cap      *knob  // the server's limit on the lease, which has to rise with it; may be nil
	present  choice // as the product adjusts it
	// cautious is the least deadline to recommend, because of something that the check does not say.
	cautious time.Duration
	// enabled holds the options that the requested kinds of outage need turned on.
	enabled map[string]string

	trials map[choice]trial
}

func newKnobs(c subject.Check) *knobs {
	k := &knobs{lock: c, tuning: availability.TuningOf(c.Entry.Name), trials: map[choice]trial{}}
	if p, err := availability.ProductOf(c.Config); err == nil {
		k.product, k.enabled = p, p.Needs(availability.Kinds(&c.Asked))
	} else if p, err := availability.TakeoverOf(c.Config); err == nil {
		k.takeover = p
	}
	k.lease, k.deadline, k.pace = k.knob(c.FlagOf("lease")), k.knob(k.tuning.Deadline), k.knob(cmp.Or(k.tuning.Interval, k.tuning.Wait))
	if o, capped := limits.LeaseCap(c); capped {
		k.cap = &knob{Option: o, note: "set it on the servers"}
	}
	k.present = choice{k.inEffect(k.lease), k.inEffect(k.deadline), k.inEffect(k.pace)}
	if !c.Given(k.tuning.Cautious.Unless) {
		k.cautious = k.tuning.Cautious.Deadline
	}
	return k
}

// knob returns the knob for a flag or a loop's option, or nil if the lock has no such thing.
func (k *knobs) knob(name string) *knob {
	n := &knob{floor: max(k.tuning.Floors[name], time.Second), note: k.tuning.Notes[name]}
	if _, isFlag := k.lock.DurationOf(name); isFlag {
		n.Option = limits.OptionFor(k.lock, name)
	} else if k.product != nil && k.product.Option(name) != "" {
		n.Option, _ = options.Of(k.lock.Model, k.lock.Entry).Find(name)
	} else {
		return nil
	}
	if n.Count {
		n.floor = 0
	}
	return n
}

// inEffect is like valueOf, for the value that the product makes of it.
func (k *knobs) inEffect(n *knob) time.Duration {
	if n != nil && k.product != nil {
		if d, adjusts := k.product.InEffect(n.Flag); adjusts {
			return d
		}
	}
	return k.valueOf(n)
}

// valueOf returns the present value of a knob, which may be nil.
func (k *knobs) valueOf(n *knob) time.Duration {
	switch {
	case n == nil:
		return 0
	case n.Flag != "":
		d, _ := k.lock.DurationOf(n.Flag)
		ns, _ := d.Value.Float64()
		return time.Duration(ns)
	case n.Count:
		return parse(k.product.Option(n.Name) + "s")
	}
	return parse(k.product.Option(n.Name))
}

// text writes a value as the product takes it.
func (n *knob) text(d time.Duration) string {
	unit := parse("1" + n.Unit)
	if n.Count {
		unit = time.Second
	}
	if unit > 0 {
		return strconv.FormatFloat(float64(d)/float64(unit), 'f', -1, 64)
	}
	if d%time.Second == 0 && d < 10*time.Minute { // 150s is easier to compare with 100s than 2m30s is
		return strconv.Itoa(int(d/time.Second)) + "s"
	}
	return text(d)
}

// each yields the knobs that a choice sets, with their values.
func (k *knobs) each(c choice, yield func(*knob, time.Duration)) {
	yield(k.lease, c.lease)
	if k.cap != nil && c.lease > k.valueOf(k.cap) && c != k.present {
		yield(k.cap, c.lease)
	}
	if k.deadline != nil {
		yield(k.deadline, c.deadline)
	}
	if k.pace != nil {
		yield(k.pace, c.pace)
	}
}

// changes lists the options of a choice. It leaves out one that has nothing to do with the
// requirements, and is unchanged.
func (k *knobs) changes(c choice) (all []report.OptionChange) {
	k.each(c, func(n *knob, d time.Duration) {
		if c == k.present { // the values as they are written will do
			d = k.valueOf(n)
		}
		if change := k.change(n, d); change.Changed() || n == k.lease || k.tuning.Interval != "" {
			all = append(all, change)
		}
	})
	for _, name := range slices.Sorted(maps.Keys(k.enabled)) {
		all = append(all, k.change(k.knob(name), parse(k.enabled[name])))
	}
	return all
}

func (k *knobs) change(n *knob, to time.Duration) report.OptionChange {
	c := report.OptionChange{Name: n.Name, Flag: n.Flag, Unit: n.Unit, Before: n.text(k.valueOf(n)), After: n.text(to)}
	if !n.Count {
		c.Duration = to
	}
	if d := k.inEffect(n); d != k.valueOf(n) {
		c.InEffect = n.text(d)
	}
	if n == k.deadline && to == k.cautious && k.inEffect(n) < to {
		c.Note = k.tuning.Cautious.Why
	} else if c.Changed() {
		c.Note = n.note
	}
	return c
}

// varied names the options that the search may change for the requirements.
func (k *knobs) varied() []string {
	names := []string{k.lease.Name}
	if k.deadline != nil && k.lock.Asked.HasRequirements() {
		names = append(names, k.deadline.Name)
	}
	if k.pace != nil && (k.lock.Asked.MaxFailover != "" || k.lock.Asked.Outage != "" && k.tuning.Interval != "") {
		names = append(names, k.pace.Name)
	}
	return names
}

// fixed names the product's other options that the required outage and failover depend on.
func (k *knobs) fixed() (names []string) {
	var used []string
	if k.lock.Asked.Outage != "" {
		used = append(used, k.product.Uses(true)...)
	}
	if k.lock.Asked.MaxFailover != "" {
		used = append(used, cmp.Or(k.product, k.takeover).Uses(false)...)
	}
	for _, o := range k.lock.Entry.Options() {
		if !slices.Contains(used, cmp.Or(o.Flag, o.Name)) || o.Flag == k.lease.Flag {
			continue
		}
		if isOff := o.Loop && parse(cmp.Or(k.product, k.takeover).Option(o.Name)) == 0; !isOff && !slices.Contains(k.varied(), o.Name) && k.enabled[o.Name] == "" {
			names = append(names, o.Name)
		}
	}
	return names
}

// A trial is a choice as the models take it. It is zero if the product would refuse or adjust it.
type trial struct {
	values            map[string]*big.Rat // by flag
	product, takeover *availability.Product
}

func (k *knobs) trial(c choice) trial {
	t, known := k.trials[c]
	if !known {
		t = k.newTrial(c)
		k.trials[c] = t
	}
	return t
}

func (k *knobs) valid(c choice) bool { return k.trial(c).values != nil }

func (k *knobs) newTrial(c choice) trial {
	t, loopOptions := trial{values: map[string]*big.Rat{}}, subject.Merged(k.enabled, nil)
	k.each(c, func(n *knob, d time.Duration) {
		switch {
		case n.Flag != "":
			t.values[n.Flag] = big.NewRat(int64(d), 1)
		case n.Count:
			loopOptions[n.Name] = n.text(d)
		default:
			loopOptions[n.Name] = text(d)
		}
	})
	settings, err := k.lock.Settings.WithDurations(k.lock.Model, t.values)
	if err != nil {
		return trial{}
	}
	if k.product != nil {
		if t.product, err = k.product.With(settings, loopOptions); err != nil {
			return trial{}
		}
	}
	if k.takeover != nil {
		if t.takeover, err = k.takeover.With(settings, nil); err != nil {
			return trial{}
		}
	}
	if c != k.present && (k.adjusted(settings) || t.product != nil && c.lease < time.Duration(max(k.tuning.Renewals, 2))*t.product.Renewal()) {
		return trial{}
	}
	return t
}

// adjusted reports whether the product changes a value of some settings that it now takes as given.
func (k *knobs) adjusted(settings murphi.Settings) bool {
	return slices.ContainsFunc(settings.DurationNotes(k.lock.Model), func(note string) bool {
		return !slices.Contains(k.lock.Settings.DurationNotes(k.lock.Model), note)
	})
}

func text(d time.Duration) string { return murphi.TimeSpan.Text(big.NewRat(int64(d), 1)) }

// parse reads a duration that is known to be valid. It returns 0 for "".
func parse(text string) time.Duration {
	d, _ := time.ParseDuration(text)
	return d
}
