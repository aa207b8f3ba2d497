package matrix

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verify"
	"lockcheck/model/murphi"
)

// names reports whether a list of faults has a kind.
func names(list, kind string) bool {
	return slices.ContainsFunc(strings.Split(strings.ToLower(list), ","), func(item string) bool {
		name, _, _ := strings.Cut(item, "=")
		return strings.TrimSpace(name) == kind
	})
}

// addSingleFaults gives Pause and Delay their rows.
func (t *Table) addSingleFaults() {
	for _, f := range []struct{ kind, length string }{{"pause", t.req.Pause}, {"delay", t.req.Delay}} {
		if f.length == "" {
			continue
		}
		t.req.Timed = true
		items := strings.FieldsFunc(t.req.Faults, func(r rune) bool { return r == ',' })
		if i := slices.IndexFunc(items, func(item string) bool { return strings.EqualFold(strings.TrimSpace(item), f.kind) }); i >= 0 {
			items[i] = f.kind + "=1" // what the check allows
		} else if !names(t.req.Faults, f.kind) {
			items = append(items, f.kind+"=1")
		}
		t.req.Faults = strings.Join(items, ",")
		t.Notes = append(t.Notes, fmt.Sprintf("Timed: a %s lasts at most %s.", f.kind, f.length))
	}
}

// lengthIn returns length if a cell's faults include the kind, and otherwise "".
func lengthIn(faults string, target *column, kind, length string) string {
	if names(faults, kind) || (faults == "all" || faults == "default") && slices.Contains(target.FaultKinds(), kind) {
		return length
	}
	return ""
}

// resolveSettings finds the requested parameters that apply to each protocol, and
// notes the others. A setting that applies to none is an error.
func (t *Table) resolveSettings() error {
	for _, flag := range slices.Sorted(maps.Keys(t.req.Params)) {
		value, duration := t.req.Params[flag], false
		err := t.apply(setting{flag, value}, func(target *column) error {
			sets, isOption := target.Option(flag)
			if isOption {
				req, err := target.Resolve(verify.Request{Params: map[string]string{flag: value}})
				if err != nil {
					return invalidValue{err}
				}
				if req.Params[flag] != value || !isDuration(target, flag) { // translated below, or by the plan
					target.params[flag], duration = value, duration || sets != ""
					return nil
				}
			}
			if problem, hint := murphi.CheckParam(target.Peek(), flag, value); problem != "" {
				err := errors.New(strings.TrimSpace(problem + "\n" + hint))
				if isOption {
					return invalidValue{err}
				}
				if p, ok := target.param(flag); ok && p.Values == nil { // a word may belong to another lock's design
					target.refusal = fmt.Errorf("%s: %w", target.Name, err)
					return nil
				}
				if hidesRequirement(target, flag) {
					return invalidValue{fmt.Errorf("--%s is a requirement for it, but a parameter of another model; compare them separately", flag)}
				}
				return err
			}
			if target.Entry != nil {
				if fixed, ok := target.Entry.Fixed(flag); ok && fixed != value {
					return fmt.Errorf("%s means --%s %s", target.Name, flag, fixed)
				}
			}
			target.params[flag], duration = value, duration || isDuration(target, flag)
			return nil
		})
		if err != nil {
			return err
		}
		if duration {
			t.durations = append(t.durations, flag)
		}
	}
	if err := t.resolveOptions(); err != nil {
		return err
	}
	if !t.req.Fencing {
		return nil
	}
	return t.apply(fencing, func(target *column) error {
		p, err := target.Plan(verify.Request{Params: target.params, Fencing: true})
		if err == nil {
			target.params = p.Request.Params
		}
		return err
	})
}

// refusesLease says why a protocol cannot take the table's --ttl, or returns nil. Its cells would
// otherwise answer for another lease. A library lock that has no lease is not affected.
func (t *Table) refusesLease(target *column) error {
	value, given := t.req.Params["ttl"]
	lease, found := target.Option("ttl")
	switch {
	case !given || target.params["ttl"] != "":
		return nil
	case !found && target.Entry == nil && target.hasDurations():
		return fmt.Errorf("%s cannot take --ttl %s: none of its durations has the role lease", target.Name, value)
	case !found:
		return nil
	}
	_, err := target.Plan(verify.Request{Params: target.params})
	if err == nil {
		return nil
	}
	without := maps.Clone(target.params)
	delete(without, lease)
	if _, other := target.Plan(verify.Request{Params: without}); other != nil {
		return nil // planning the row reports it
	}
	if cause, ok := errors.AsType[*murphi.DurationError](err); ok {
		err = cause
	}
	return fmt.Errorf("%s cannot take --ttl %s: %s", target.Name, value, phrase.OneLine(err.Error()))
}

// hidesRequirement reports whether a model's own flag takes the place of a requirement that
// another target could fail.
func hidesRequirement(target *column, flag string) bool {
	if flag != "outage" && flag != "max-failover" {
		return false
	}
	_, err := target.Plan(verify.Request{Outage: "1s"})
	return err == nil
}

// resolveOptions translates the products' own options, and reads the config file for each.
func (t *Table) resolveOptions() error {
	for _, target := range t.columns {
		req, err := target.Resolve(verify.Request{Params: target.params, ConfigFiles: t.req.ConfigFiles, Limits: verify.Limits{Timeout: t.req.ReadTimeout}})
		if err != nil {
			return fmt.Errorf("%s: %w", target.Name, err)
		}
		target.params, target.resolved = req.Params, req
		maps.Copy(req.Params, req.LoopOptions)
		for _, line := range req.Origins {
			t.Notes = append(t.Notes, target.Name+": "+line+".")
		}
	}
	if t.req.ConfigFiles != nil {
		t.durations = append(t.durations, "config")
	}
	return nil
}

// noteDurations names the cells of an untimed table whose SAFE the durations have overturned. If
// there are none, it names the durations that its UNSAFE cells ignore.
func (t *Table) noteDurations() {
	if t.req.Timed {
		return
	}
	idle, unsafe := t.durations, false
	for _, r := range t.rows {
		for _, c := range r.cells[:len(r.Cells)] {
			unsafe = unsafe || c.Verdict == "unsafe"
			if c.Verdict == "unsafe" && c.result.Report.Result.Zones > 0 && !t.declaredTimed(r.column) {
				idle, t.Notes = nil, append(t.Notes, c.result.Name+" is UNSAFE with your durations.")
			}
		}
	}
	if unsafe && len(idle) > 0 {
		t.Notes = append(t.Notes, "An UNSAFE here ignores the durations of --"+strings.Join(idle, ", --")+"; add --pause, --delay or --timing bounded.")
	}
}

// A setting is a flag of the request. A switch has no value.
type setting struct{ flag, value string }

func (s setting) String() string {
	if s == fencing {
		return "--" + s.flag
	}
	return "--" + s.flag + " " + phrase.Shell(s.value)
}

var fencing = setting{flag: "fencing"}

func texts[T fmt.Stringer](list []T) (all []string) {
	for _, item := range list {
		all = append(all, item.String())
	}
	return all
}

// invalidValue is a malformed value of a duration or option that a protocol has.
// To skip it would check that protocol's default instead.
type invalidValue struct{ error }

// apply calls set for each protocol, and notes where it fails.
func (t *Table) apply(s setting, set func(*column) error) error {
	var except []string
	var errs []error
	for _, target := range t.columns {
		if err := set(target); errors.As(err, new(invalidValue)) {
			return fmt.Errorf("%s: %w", target.Name, err)
		} else if err != nil {
			name := target.Name
			if s.flag == "ttl" && target.Entry != nil && target.hasDurations() {
				name += " (no lease)"
			}
			except, errs = append(except, name), append(errs, err)
			target.skipped = append(target.skipped, s)
		}
	}
	switch len(except) {
	case len(t.columns):
		return fmt.Errorf("%s applies to none of the protocols: %w", s, errs[0])
	case 0:
		t.Notes = append(t.Notes, "Checked with "+s.String()+".")
	default:
		t.Notes = append(t.Notes, "Checked with "+s.String()+", which does not apply to "+strings.Join(except, ", ")+".")
	}
	return nil
}

func isDuration(t *column, flag string) bool {
	return slices.ContainsFunc(murphi.Durations(t.Peek()), func(d murphi.DurationInfo) bool { return d.Flag == flag })
}

func (c *column) hasDurations() bool { return len(murphi.Durations(c.Peek())) > 0 }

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
