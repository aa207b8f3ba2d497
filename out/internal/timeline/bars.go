package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
)

// Kind says what a bar measures.
type Kind string

// The kinds, in the order of their rows.
const (
	Lease   Kind = "lease"   // from a grant or a renewal to the next renewal, the release or the expiry
	Renewal Kind = "renewal" // the wait for a renewal
	Overdue Kind = "overdue" // from when a renewal was due
	Fault   Kind = "fault"
	Timer   Kind = "timer" // a deadline, a wait or the work
)

// Bar is an interval of time at one party. Times are in seconds, and steps count from 1.
type Bar struct {
	Kind  Kind   `json:"kind"`
	Lane  int    `json:"lane"`
	Track string `json:"track"` // the name of its row: "lease", "pause", "deadline"
	// From and To are the steps at its ends. An end that is no step is -1.
	From  int     `json:"from"`
	To    int     `json:"to"`
	Start float64 `json:"start"`
	End   float64 `json:"end"`           // after the last step, if its length is known
	Due   float64 `json:"due,omitempty"` // when a lease expires unless it is renewed or released
	// Labels describe it, the most telling first and the shortest last. Each includes the length or a count.
	Labels []string `json:"labels"`

	start, end nanos
	expires    bool // a lease does, in step To
}

const noStep = -1

// maxBars is the most that a row shows one by one.
const maxBars = 3

// finder collects the bars of a scene.
type finder struct {
	*scene.Scene
	report *report.Report
	timers []report.Timer
	bars   []Bar
}

// Bars returns the intervals of a whole scene that take time, by lane and row. It returns
// nil if no time passes, or the report has no timers.
func Bars(r *report.Report, s *scene.Scene) []Bar {
	if r.Timers == nil || s.Offset > 0 {
		return nil
	}
	f := &finder{Scene: s, report: r, timers: r.Timers(s.Trace)}
	if f.timers == nil {
		return nil
	}
	for i, t := range f.timers {
		// A model may stop all its timers at the violation, but a lease or an outage goes on.
		endsAtViolation := s.Outcome == scene.Violation && t.To == len(s.Steps)
		if endsAtViolation && !t.Fired && !t.Restarted {
			f.timers[i].To = 0
		}
	}
	f.addLeases()
	f.addFaults()
	f.addHarmlessJump()
	f.addOthers()
	all := []Bar{}
	for _, row := range rowsOf(f.bars) {
		all = append(all, condensed(row)...)
	}
	for i := range all {
		all[i].Start, all[i].End = all[i].start.seconds(), all[i].end.seconds()
	}
	return all
}

// at returns the time of a step.
func at(s *scene.Scene, step int) nanos {
	if step == 0 {
		return 0
	}
	return nanosOf(s.Trace.Times[step-1])
}

// between returns a bar from one step to another, or with to = 0 to the last.
func (f *finder) between(kind Kind, lane int, track string, from, to int) Bar {
	to = cmp.Or(to, len(f.Steps))
	return Bar{Kind: kind, Lane: lane, Track: track, From: from, To: to, start: at(f.Scene, from), end: at(f.Scene, to)}
}

// ofTimer returns the bar of a timer. One that has run for a while, and cannot end before
// the trace does, continues to its end.
func (f *finder) ofTimer(kind Kind, lane int, track string, t report.Timer) Bar {
	b := f.between(kind, lane, track, t.From, t.To)
	if due := b.start + nanosOf(t.Earliest); t.To == 0 && b.length() > 0 && due > b.end {
		b.To, b.end = noStep, due
	}
	return b
}

func (b Bar) length() nanos { return b.end - b.start }

// add is [finder.addLabelled] with the length as the last label.
func (f *finder) add(b Bar, labels ...string) {
	f.addLabelled(b, append(labels, b.length().String())...)
}

// addLabelled keeps a bar if it takes time.
func (f *finder) addLabelled(b Bar, labels ...string) {
	if b.Lane >= 0 && b.length() > 0 {
		b.Labels = slices.Compact(slices.DeleteFunc(labels, func(label string) bool { return label == "" }))
		f.bars = append(f.bars, b)
	}
}

// lasting names the standard faults that go on until something ends them. Those that stop
// a client are the scene's pauses.
var lasting = map[string]string{"delay": "delayed", "partition": "partitioned", "renewal-stops": "no renewals"}

func (f *finder) addFaults() {
	for _, step := range f.Steps {
		if step.Fault == "" {
			continue
		}
		b, state := f.between(Fault, step.Lane, step.Fault, step.Index, 0), lasting[step.Fault]
		t, timed := f.timerOfFault(step.Index)
		if i := slices.IndexFunc(f.Pauses, func(p scene.Interval) bool { return p.From == step.Index }); i >= 0 {
			b, state = f.between(Fault, step.Lane, step.Fault, step.Index, f.Pauses[i].To), f.Pauses[i].Note
		} else if timed {
			b = f.ofTimer(Fault, step.Lane, step.Fault, t)
		} else if state == "" {
			continue
		}
		text := state + " for " + b.length().String()
		if state == "" {
			if len(t.Settings) > 0 && f.report.OwnFaults[step.Fault] != "" { // several kinds can share a length, as outages do
				b.Track = t.Settings[0].Flag
			}
			text = b.Track + " of " + b.length().String()
		}
		detail := ": " + cmp.Or(f.report.OwnFaults[step.Fault], words.FaultOf(f.report.Backend, step.Fault).What)
		if timed && t.Latest != nil && nanosOf(t.Latest) > b.length() {
			detail = "; it may last " + nanosOf(t.Latest).String()
		}
		f.add(b, strings.TrimSuffix(text+detail, ": "), text)
	}
}

// faultLengths returns how long the last fault of each kind lasts.
func faultLengths(bars []Bar) map[string]time.Duration {
	lengths := map[string]time.Duration{}
	for _, b := range bars {
		if b.Kind == Fault {
			lengths[b.Track] = time.Duration(b.length())
		}
	}
	return lengths
}

// timerOfFault returns the timer that ends the fault of a step, or one that could.
func (f *finder) timerOfFault(step int) (found report.Timer, ok bool) {
	for _, t := range f.timers {
		startsHere := t.Kind == report.FaultTimer && t.From == step
		better := !ok || (t.Fired && !found.Fired)
		if startsHere && better {
			found, ok = t, true
		}
	}
	return found, ok
}

const jobTrack = "job"

// trackNames replaces the flags that would mean nothing to the reader of a picture.
var trackNames = map[string]string{
	"work": jobTrack, "max-hold": jobTrack, "job-time": jobTrack, "max-failover": "takeover", "locked": "lock-delay",
}

// addOthers adds the timers that fired after a wait, and those that must still fire.
func (f *finder) addOthers() {
	for _, t := range f.timers {
		mustStillFire := t.To == 0 && t.Enabled && t.Latest != nil
		if t.Kind != report.OtherTimer || !(t.Fired || mustStillFire) {
			continue
		}
		lane := max(f.Lane(scene.ServiceLane), 0)
		if t.Fired {
			lane = f.Steps[t.To-1].Lane
		} else if t.Actor != "" {
			lane = f.Lane(t.Actor)
		}
		b := f.ofTimer(Timer, lane, "timer", t)
		if t.Latest != nil && b.length() > nanosOf(t.Latest)+1 { // a fault held it up, and has its own bar
			continue
		}

		var help, until string
		length := b.length().String()
		if s, ok := f.settingOf(t); ok { // the steps of a backoff, wait1 to wait12, share a row
			b.Track = cmp.Or(trackNames[s.Flag], strings.TrimRight(s.Flag, "0123456789"), s.Flag)
			help = length + ": " + s.Help
		}
		if t.Fired {
			until = length + " until " + f.Caption(&f.Steps[t.To-1])
		}
		if b.Track == jobTrack { // the setting is only a bound, which the header has
			f.add(b, until, "works for "+length)
			continue
		}
		if !t.Fired && help == "" { // nothing says what it waits for
			continue
		}
		f.add(b, help, until, length+formula(t, b.length()))
	}
}

// settingOf returns the duration that is a bound of a timer by itself, and so describes it.
// That of the lease describes only the lease.
func (f *finder) settingOf(t report.Timer) (report.TimerSetting, bool) {
	for _, s := range t.Settings {
		if slices.ContainsFunc(f.timers, func(l report.Timer) bool { return l.Kind == report.LeaseTimer && slices.Contains(l.Settings, s) }) {
			continue
		}
		if isLength(s, nanosOf(t.Earliest)) || t.Latest != nil && isLength(s, nanosOf(t.Latest)) {
			return s, true
		}
	}
	return report.TimerSetting{}, false
}

// isLength reports whether a setting has a value. A model may add 1ms to exclude the bound itself.
func isLength(s report.TimerSetting, length nanos) bool {
	d, err := time.ParseDuration(cmp.Or(s.Rounded, s.Value))
	return err == nil && (d-time.Duration(length)).Abs() <= time.Millisecond
}

// formula returns the settings from which a length comes, unless it is one of them.
func formula(t report.Timer, length nanos) string {
	var parts []string
	for _, s := range t.Settings {
		if isLength(s, length) {
			return ""
		}
		parts = append(parts, s.Flag+" "+s.Value)
	}
	if parts == nil {
		return ""
	}
	return " (" + strings.Join(parts, ", ") + ")"
}

// rowsOf groups bars by lane and track, in the order of their kinds and times.
func rowsOf(bars []Bar) (rows [][]Bar) {
	for _, b := range bars {
		i := slices.IndexFunc(rows, func(row []Bar) bool {
			return row[0].Lane == b.Lane && row[0].Track == b.Track && row[len(row)-1].end <= b.start
		})
		if i < 0 {
			i = len(rows)
			rows = append(rows, nil)
		}
		rows[i] = append(rows[i], b)
	}
	slices.SortStableFunc(rows, func(a, b []Bar) int { return a[0].Lane - b[0].Lane })
	return rows
}

// condensed joins the bars of a long row, except those that end it: they are closest to the outcome.
func condensed(row []Bar) []Bar {
	kept := 1
	if last := row[len(row)-1]; last.Kind == Overdue {
		kept = 2
	} else if last.Kind == Fault || last.Kind == Renewal {
		kept = 0
	}
	if len(row) <= maxBars || len(row)-kept < 2 {
		return row
	}
	joined, b := row[:len(row)-kept], row[0]
	var total nanos
	count := 0
	for _, part := range joined {
		b.To, b.end = part.To, part.end
		b.Due = part.Due
		total += part.length()
		if part.Kind != Overdue {
			count++
		}
	}
	short := fmt.Sprintf("%d×", count)
	switch times := prose.Plural(count, "time"); b.Kind {
	case Lease:
		b.Labels = []string{fmt.Sprintf("extended %s in %s", times, b.length()), "extended " + times, short}
	case Renewal:
		b.Labels = []string{fmt.Sprintf("%s in %s", prose.Plural(count, "renewal"), b.length()), prose.Plural(count, "renewal"), short}
	default:
		b.Labels = []string{fmt.Sprintf("%s, %s in all", times, total), short + " " + total.String()}
	}
	return append([]Bar{b}, row[len(joined):]...)
}
