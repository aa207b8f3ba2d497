package matrix

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/model/murphi"
)

// listsFault reports whether a value of --faults, such as "pause=1,loss", names a kind.
func listsFault(faults, kind string) bool {
	for item := range strings.SplitSeq(strings.ToLower(faults), ",") {
		name, _, _ := strings.Cut(item, "=")
		if strings.TrimSpace(name) == kind {
			return true
		}
	}
	return false
}

// leavesKindsToModel reports whether a value of --faults is a keyword whose kinds depend on the model.
func leavesKindsToModel(faults string) bool { return faults == "all" || faults == "default" }

// resolveSettings gives each column the requested parameters that apply to it, and
// notes the others. A setting that applies to no column is an error.
func (t *Table) resolveSettings() error {
	for _, flag := range slices.Sorted(maps.Keys(t.req.Params)) {
		if err := t.applyParam(setting{flag, t.req.Params[flag]}); err != nil {
			return err
		}
	}
	if err := t.resolveOptions(); err != nil {
		return err
	}
	if t.req.Fencing {
		return t.apply(fencing, (*column).enableFencing)
	}
	return nil
}

// noteOtherFlags states the flags that every column takes as they are, and that can change a verdict.
// The matrix has a field for those of --property.
func (t *Table) noteOtherFlags() {
	var given []setting
	for _, file := range t.req.ConfigFiles {
		given = append(given, setting{"config", strings.TrimSuffix(file.Name+"#"+file.Selector, "#")})
	}
	impliedBySize := request.HasSizedFault(&t.req.Request) && !t.hasSeveralRows()
	if t.req.Timed && !impliedBySize {
		given = append(given, timed)
	}
	if t.req.Untimed {
		given = append(given, setting{"timing", "any"})
	}

	for _, s := range given {
		t.noteSetting(s.String(), report.TableSetting{Text: s.String(), InChoice: s == timed})
	}
}

// applyParam offers a parameter to every column, and records whether any takes it as a duration.
func (t *Table) applyParam(s setting) error {
	if t.needsProof(s) {
		return t.applyAnyClients(s)
	}
	usedAsDuration := false
	err := t.apply(s, func(target *column) error {
		isDuration, err := target.setParam(s.flag, s.value)
		usedAsDuration = usedAsDuration || isDuration
		return err
	})
	if err != nil {
		return err
	}

	if usedAsDuration {
		t.durations = append(t.durations, s.flag)
	}
	return nil
}

// setParam gives the column a parameter, a duration or one of its product's options. See
// [Table.apply] for the meaning of an error.
func (c *column) setParam(flag, value string) (isDuration bool, err error) {
	if err := subject.Refuses(c.Facts(), flag, value); err != nil && !c.takesAsRequirement(flag) {
		return false, refusedSetting{err}
	}

	durationFlag, isOption := c.Option(flag)
	if isOption {
		resolved, err := verdict.Resolve(c.Target, request.Request{Params: map[string]string{flag: value}})
		if err != nil {
			return false, invalidValue{err}
		}

		if len(resolved.LoopOptions) > 0 {
			c.loopFlags = append(c.loopFlags, flag)
		}

		// The model cannot validate an option such as --leaseTime. resolveOptions or the plan translates it.
		needsTranslation := resolved.Params[flag] != value || !c.hasDuration(flag)
		if needsTranslation {
			c.params[flag] = value
			return durationFlag != "", nil
		}
	}

	problem, hint := c.CheckParam(flag, value)
	if problem != "" {
		cause := errors.New(strings.TrimSpace(problem + "\n" + hint))
		if isOption {
			return false, invalidValue{cause}
		}
		return false, c.rejectParam(flag, cause)
	}

	if c.Entry != nil {
		fixedValue, isFixed := c.Entry.Fixed(flag)
		if isFixed && fixedValue != value {
			return false, fmt.Errorf("%s means --%s %s", c.Name, flag, fixedValue)
		}
	}
	c.params[flag] = value
	return c.hasDuration(flag), nil
}

// rejectParam handles a flag or value that the column's model does not accept, and returns the error
// for [Table.apply]. The column usually skips it, since it may belong to another lock's design.
func (c *column) rejectParam(flag string, cause error) error {
	// A number out of range, such as too many clients, must not fall back to the default.
	// The column is refused when its row is added.
	param, hasParam := c.param(flag)
	isNumber := hasParam && param.Values == nil
	if isNumber {
		c.refusal = fmt.Errorf("%s: %w", c.Name, cause)
		return nil
	}

	if c.takesAsRequirement(flag) { // skipping it would pass a requirement that was never checked
		return invalidValue{fmt.Errorf("--%s is a requirement for it, but a parameter of another model; compare them separately", flag)}
	}
	return cause
}

// enableFencing adds the parameters that --fencing stands for in the column's model.
func (c *column) enableFencing() error {
	plan, err := verdict.Plan(c.Target, request.Request{Params: c.params, Fencing: true})
	if err != nil {
		return err
	}
	flag := c.FlagOf("guard")
	if guard, added := plan.Request.Params[flag]; added {
		c.params[flag] = guard
	}
	c.addsFencing = plan.Request.GuardByFencing
	return nil
}

// refusesLease says why a protocol cannot take the table's --ttl, or returns nil. Its cells would
// otherwise answer for another lease. A library lock that has no lease is not affected.
func (t *Table) refusesLease(target *column) error {
	value, given := t.req.Params["ttl"]
	takenDirectly := target.params["ttl"] != ""
	if !given || takenDirectly {
		return nil
	}

	leaseFlag, hasLease := target.Option("ttl")
	if !hasLease {
		mayHaveUnmarkedLease := target.Entry == nil && target.hasDurations()
		if mayHaveUnmarkedLease {
			return fmt.Errorf("%s cannot take --ttl %s: none of its durations has the role lease", target.Name, value)
		}
		return nil
	}

	// --ttl has become the model's own flag. It is to blame if the plan fails only with that flag.
	_, leaseErr := verdict.Plan(target.Target, request.Request{Params: target.params})
	if leaseErr == nil {
		return nil
	}
	withoutLease := maps.Clone(target.params)
	delete(withoutLease, leaseFlag)
	if _, err := verdict.Plan(target.Target, request.Request{Params: withoutLease}); err != nil {
		return nil // planning the row reports this error
	}

	if cause, ok := errors.AsType[*murphi.DurationError](leaseErr); ok {
		leaseErr = cause
	}
	return fmt.Errorf("%s cannot take --ttl %s: %s", target.Name, value, phrase.OneLine(leaseErr.Error()))
}

// takesAsRequirement reports whether a flag is a requirement on availability that the column
// supports. Such a flag arrives as a parameter if another model declares one of the same name.
func (c *column) takesAsRequirement(flag string) bool {
	if flag != "outage" && flag != "max-failover" {
		return false
	}
	_, err := verdict.Plan(c.Target, request.Request{Outage: "1s"})
	return err == nil
}

// resolveOptions turns each product's own options and the config files into parameters of its
// model, and notes where the values came from.
func (t *Table) resolveOptions() error {
	for _, target := range t.columns {
		if target.goModel != nil {
			continue
		}
		resolved, err := target.Read(request.Request{
			Params:      target.params,
			ConfigFiles: t.req.ConfigFiles,
			MaxFailover: t.req.MaxFailover,
			Limits:      request.Limits{Timeout: t.req.TypedTimeout},
		})
		if err != nil {
			return fmt.Errorf("%s: %w", target.Name, err)
		}

		target.resolved = resolved
		target.params = resolved.Params
		maps.Copy(target.params, resolved.LoopOptions) // a cell's request takes only the params
		for _, origin := range resolved.Origins {
			t.noteOrigin(target.Name, target.Name, origin)
		}
	}

	if t.req.ConfigFiles != nil {
		t.durations = append(t.durations, "config")
	}
	return nil
}

// noteDurations explains what the user's durations did in an untimed table. A SAFE cell is checked
// again with them, so a note names the cells that they made UNSAFE. If there is none, a note warns
// that the UNSAFE cells ignore them: with --ttl 1h, the pause may last longer than an hour.
func (t *Table) noteDurations() {
	if t.req.Timed {
		return
	}

	var anyUnsafe, anyOverturned bool
	for _, r := range t.rows {
		var overturned []*cell
		for _, c := range r.faultCells() {
			if c.Verdict != words.Unsafe {
				continue
			}
			anyUnsafe = true
			if c.hasTimedResult() && !t.declaredTimed(r.column) {
				overturned = append(overturned, c)
			}
		}
		if overturned != nil {
			anyOverturned = true
			t.Notes = append(t.Notes, overturnedNote(r, overturned))
		}
	}

	durationsIgnored := len(t.durations) > 0 && !anyOverturned
	if anyUnsafe && durationsIgnored {
		flags := "--" + strings.Join(t.durations, ", --")
		t.Notes = append(t.Notes, "An unsafe cell here ignores the durations of "+flags+"; add --pause, --delay or --timing bounded.")
	}
}

// overturnedNote names the cells of a row that only durations make UNSAFE, and the lease if the user did not choose it.
func overturnedNote(r *row, cells []*cell) string {
	durations := "your durations"
	if lease := cells[0].result.Report.ExampleLease; lease != "" {
		durations += " and our example lease of " + lease
	}
	var faults []string
	for _, c := range cells {
		faults = append(faults, c.Faults)
	}
	return r.Name() + " is UNSAFE with " + durations + ", under --faults " + phrase.Or(faults) + "."
}

// A setting is a flag of the request. A switch has no value.
type setting struct{ flag, value string }

// String returns the setting as it is written on a command line.
func (s setting) String() string {
	if s == fencing {
		return "--" + s.flag
	}
	return "--" + s.flag + " " + phrase.Shell(s.value)
}

var (
	fencing = setting{flag: "fencing"}
	timed   = setting{"timing", "bounded"}
)

// texts returns the String of each item.
func texts[T fmt.Stringer](list []T) (all []string) {
	for _, item := range list {
		all = append(all, item.String())
	}
	return all
}

// invalidValue is a malformed value of a duration or option that a protocol has.
// To skip it would check that protocol's default instead.
type invalidValue struct{ error }

// refusedSetting is the catalogue's reason why a lock skips a setting that others take.
type refusedSetting struct{ error }

// apply offers a setting to each column by calling set, and adds a note on where it applies. An
// error from set means that the column skips the setting. The table fails only if the error is an
// [invalidValue], or if every column skips the setting.
func (t *Table) apply(s setting, set func(*column) error) error {
	var skippedBy []string
	var firstReason error
	for _, target := range t.columns {
		err := set(target)
		if err == nil {
			continue
		}
		if errors.As(err, new(invalidValue)) {
			return fmt.Errorf("%s: %w", target.Name, err)
		}

		if t.Selected && errors.As(err, new(refusedSetting)) {
			t.Notes = append(t.Notes, err.Error()+".")
		}
		target.skipped = append(target.skipped, s)
		firstReason = cmp.Or(firstReason, err)
		name := target.Name
		if s.flag == "ttl" && target.isTimedLibraryLock() {
			name += " (no lease)"
		}
		skippedBy = append(skippedBy, name)
	}

	// The note on how such an option was read names its lock.
	hasOwnNote := slices.ContainsFunc(t.columns, func(c *column) bool { return slices.Contains(c.loopFlags, s.flag) })
	switch len(skippedBy) {
	case len(t.columns):
		return fmt.Errorf("%s applies to none of the protocols: %w", s, firstReason)
	case 0:
		t.noteSetting(s.String(), report.TableSetting{Text: s.String(), InChoice: hasOwnNote || s.flag == request.JobTimeFlag || s.flag == "ttl"})
	default:
		t.noteSetting(s.String()+", which does not apply to "+strings.Join(skippedBy, ", "),
			report.TableSetting{Text: s.String() + " except for " + phrase.And(skippedBy), Partly: true, InChoice: hasOwnNote})
	}
	return nil
}

// noteSetting states what the table was checked with: alone in a note for programs, and as an item of
// one list for people.
func (t *Table) noteSetting(alone string, item report.TableSetting) {
	note := "Checked with " + alone + "."
	t.Notes = append(t.Notes, note)
	t.listSetting(note, item)
}

// listSetting makes a note an item of the list for people.
func (t *Table) listSetting(note string, item report.TableSetting) {
	if t.CheckedWith == nil {
		t.CheckedWith = map[string]report.TableSetting{}
	}
	t.CheckedWith[note] = item
}

// isTimedLibraryLock reports whether the column is a library model with durations. Only there does a
// missing role prove that the lease or the job has no bound. A user's model may just omit the role.
func (c *column) isTimedLibraryLock() bool { return c.Entry != nil && c.hasDurations() }

// hasDuration reports whether the column's model declares a duration with this flag.
func (c *column) hasDuration(flag string) bool {
	return slices.ContainsFunc(murphi.Durations(c.Peek()), func(d murphi.DurationInfo) bool { return d.Flag == flag })
}

func (c *column) hasDurations() bool { return len(murphi.Durations(c.Peek())) > 0 }

// param looks up a parameter of the column's model by its flag.
func (c *column) param(flag string) (murphi.ParamInfo, bool) {
	for _, p := range murphi.Params(c.Peek()) {
		if p.Flag == flag {
			return p, true
		}
	}
	return murphi.ParamInfo{}, false
}

// workFlag returns the duration that bounds the work, or "". The time to shut down is not work
// that a lease has to cover.
func (c *column) workFlag() string {
	if flag := c.FlagOf("work"); flag != "shutdown" {
		return flag
	}
	return ""
}
