package recommend

import (
	"cmp"
	"maps"
	"math/big"
	"slices"
	"strconv"
	"time"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verdict/limits"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// A choice holds a value for each knob that the lock has. A count of n is held as n seconds,
// so that the search takes the same steps for it. If options are varied together, lease is their step.
type choice struct {
	lease    time.Duration
	deadline time.Duration // after which a holder that cannot renew gives up
	pace     time.Duration // the interval between renewals, or a wait that delays a takeover
}

// below reports whether one of the values is less than in another choice. A recommendation that
// shortens any duration is shown as a trade.
func (c choice) below(other choice) bool {
	return c.lease < other.lease || c.deadline < other.deadline || c.pace < other.pace
}

// A knob is an option that the search varies. It has no Flag if only the loops use it.
type knob struct {
	specs.Option
	floor time.Duration // the least value to recommend
	note  string        // what a change needs or costs; see [report.OptionChange]
}

// knobs holds the options of one lock, and turns choices into settings.
type knobs struct {
	lock    *plan.Plan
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
	// together replaces the other knobs in a search for a takeover that no lease bounds, and is otherwise nil.
	together []proportion

	trials map[choice]trial
}

// newKnobs finds the options that a recommendation may change for a lock, and their present values.
func newKnobs(check *plan.Plan) *knobs {
	k := &knobs{lock: check, tuning: availability.TuningOf(check.Entry.Name), trials: map[choice]trial{}}
	if product, err := availability.ProductOf(&check.Config); err == nil {
		k.product = product
		k.enabled = product.Needs(availability.Kinds(&check.Request))
	} else if takeover, err := availability.TakeoverOf(&check.Config); err == nil {
		k.takeover = takeover
	}

	k.lease = k.knob(check.FlagOf("lease"))
	k.deadline = k.knob(k.tuning.Deadline)
	k.pace = k.knob(cmp.Or(k.tuning.Interval, k.tuning.Wait))
	if option, capped := limits.LeaseCap(check); capped {
		k.cap = &knob{Option: option, note: "set it on the servers"}
	}

	k.present = choice{lease: k.inEffect(k.lease), deadline: k.inEffect(k.deadline), pace: k.inEffect(k.pace)}
	if !check.Given(k.tuning.Cautious.Unless) {
		k.cautious = k.tuning.Cautious.Deadline
	}
	return k
}

// knob returns the knob for a flag or a loop's option, or nil if the lock has no such thing.
func (k *knobs) knob(name string) *knob {
	var option specs.Option
	_, isFlag := k.lock.DurationOf(name)
	switch {
	case isFlag:
		option = subject.OptionFor(&k.lock.Config, name)
	case k.product != nil && k.product.Option(name) != "":
		option, _ = options.Of(k.lock.Model, k.lock.Entry).Find(name)
	default:
		return nil
	}

	floor := max(k.tuning.Floors[name], time.Second)
	if option.Count {
		floor = 0
	}
	return &knob{Option: option, floor: floor, note: k.tuning.Notes[name]}
}

// inEffect returns the present value of a knob, which may be nil, after the product has adjusted
// it. A server may cap a session timeout, for example.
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
		return parseDuration(k.loopModels().Option(n.Name) + "s")
	}
	return parseDuration(k.loopModels().Option(n.Name))
}

// loopModels returns the product that has the options which only the loops or the takeover use.
func (k *knobs) loopModels() *availability.Product {
	return cmp.Or(k.product, k.takeover)
}

// text writes a value as the product takes it.
func (n *knob) text(d time.Duration) string {
	unit := parseDuration("1" + n.Unit)
	if n.Count {
		unit = time.Second
	}
	if unit > 0 {
		return strconv.FormatFloat(float64(d)/float64(unit), 'f', -1, 64)
	}
	if d%time.Second == 0 && d < 10*time.Minute { // 150s is easier to compare with 100s than 2m30s is
		return strconv.Itoa(int(d/time.Second)) + "s"
	}
	return durationText(d)
}

// each yields the knobs that a choice sets, with their values. A new lease that exceeds the
// server's cap sets the cap too.
func (k *knobs) each(c choice, yield func(*knob, time.Duration)) {
	if k.together != nil {
		k.eachTogether(c.lease, yield)
		return
	}
	yield(k.lease, c.lease)
	exceedsCap := k.cap != nil && c.lease > k.valueOf(k.cap)
	if exceedsCap && c != k.present {
		yield(k.cap, c.lease)
	}
	if k.deadline != nil {
		yield(k.deadline, c.deadline)
	}
	if k.pace != nil {
		yield(k.pace, c.pace)
	}
}

// changes lists the options to show for a choice: the lease, and those that change. A product
// with an interval between renewals shows all, because its durations only work together.
func (k *knobs) changes(c choice) (all []report.OptionChange) {
	showsAll := k.tuning.Interval != ""
	k.each(c, func(option *knob, value time.Duration) {
		if c == k.present { // show the value as it is written, not as the product adjusts it
			value = k.valueOf(option)
		}
		change := k.change(option, value)
		if showsAll || option == k.lease || change.Changed() {
			all = append(all, change)
		}
	})

	for _, name := range slices.Sorted(maps.Keys(k.enabled)) {
		all = append(all, k.change(k.knob(name), parseDuration(k.enabled[name])))
	}
	return all
}

// change describes setting an option to a value, in the product's own name and unit.
func (k *knobs) change(option *knob, to time.Duration) report.OptionChange {
	written := k.valueOf(option)
	inEffect := k.inEffect(option)
	change := report.OptionChange{Name: option.Name, Flag: option.Flag, Unit: option.Unit, Before: option.text(written), After: option.text(to)}
	if !option.Count {
		change.Duration = to
	}
	if inEffect != written {
		change.InEffect = option.text(inEffect)
	}

	raisedForCaution := option == k.deadline && to == k.cautious && inEffect < to
	if raisedForCaution {
		change.Note = k.tuning.Cautious.Why
	} else if change.Changed() {
		change.Note = option.note
	}
	return change
}

// varied names the options that the search may change for the requirements.
func (k *knobs) varied() []string {
	asked := &k.lock.Request
	names := []string{k.lease.Name}
	if k.deadline != nil && asked.HasRequirements() {
		names = append(names, k.deadline.Name)
	}

	shortensForFailover := asked.MaxFailover != ""
	scalesForOutage := asked.Outage != "" && k.tuning.Interval != ""
	if k.pace != nil && (shortensForFailover || scalesForOutage) {
		names = append(names, k.pace.Name)
	}
	return names
}

// fixed names the options that the required outage and failover depend on, but that the search
// leaves alone.
func (k *knobs) fixed() (names []string) {
	loops := k.loopModels()
	var used []string
	if k.lock.Request.Outage != "" {
		used = append(used, k.product.Uses(true)...)
	}
	if k.lock.Request.MaxFailover != "" {
		used = append(used, loops.Uses(false)...)
	}

	for _, option := range k.lock.Entry.Options() {
		if !slices.Contains(used, cmp.Or(option.Flag, option.Name)) {
			continue
		}
		searched := option.Flag == k.lease.Flag || slices.Contains(k.varied(), option.Name) || k.enabled[option.Name] != ""
		if searched {
			continue
		}
		turnedOff := option.Loop && parseDuration(loops.Option(option.Name)) == 0
		if !turnedOff {
			names = append(names, option.Name)
		}
	}
	return names
}

// A trial is a choice as the models take it. It is zero if the product would refuse or adjust it.
type trial struct {
	values            map[string]*big.Rat // by flag
	product, takeover *availability.Product
}

// trial is [knobs.newTrial] with a cache.
func (k *knobs) trial(c choice) trial {
	t, known := k.trials[c]
	if !known {
		t = k.newTrial(c)
		k.trials[c] = t
	}
	return t
}

// valid reports whether the product accepts a choice as it is.
func (k *knobs) valid(c choice) bool { return k.trial(c).values != nil }

// newTrial applies a choice to the lock's model and to the models of its loops. It returns the
// zero trial if one of them refuses the choice, or if the choice is not fit to recommend.
func (k *knobs) newTrial(c choice) trial {
	t := trial{values: map[string]*big.Rat{}}
	loopOptions := subject.Merged(k.enabled, nil)
	k.each(c, func(option *knob, value time.Duration) {
		switch {
		case option.Flag != "":
			t.values[option.Flag] = big.NewRat(int64(value), 1)
		case option.Count:
			loopOptions[option.Name] = option.text(value)
		default:
			loopOptions[option.Name] = durationText(value)
		}
	})

	settings, err := k.lock.Settings.WithDurations(k.lock.Model, t.values)
	if err != nil {
		return trial{}
	}
	switch {
	case k.product != nil:
		t.product, err = k.product.With(settings, loopOptions)
	case k.takeover != nil:
		t.takeover, err = k.takeover.With(settings, loopOptions)
	}
	if err != nil {
		return trial{}
	}
	if c == k.present { // the user's own settings are evaluated as they are
		return t
	}

	// A new lease must span at least two renewals, so that one slow renewal does not end it.
	renewals := time.Duration(max(k.tuning.Renewals, 2))
	leaseTooShort := t.product != nil && c.lease < renewals*t.product.Renewal()
	if leaseTooShort || k.adjusted(settings) {
		return trial{}
	}
	return t
}

// adjusted reports whether the product would clamp a value of new settings in a way that it does
// not clamp the present ones.
func (k *knobs) adjusted(settings murphi.Settings) bool {
	isNew := func(note string) bool { return !slices.Contains(k.lock.Settings.DurationNotes(k.lock.Model), note) }
	return slices.ContainsFunc(settings.DurationNotes(k.lock.Model), isNew)
}

func durationText(d time.Duration) string { return murphi.TimeSpan.Text(big.NewRat(int64(d), 1)) }

// parseDuration reads a duration that is known to be valid. It returns 0 for "".
func parseDuration(text string) time.Duration {
	d, _ := time.ParseDuration(text)
	return d
}
