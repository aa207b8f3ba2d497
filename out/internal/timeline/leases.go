package timeline

import (
	"slices"
	"strings"
	"time"

	"lockcheck/checker/report"
	"lockcheck/out/internal/scene"
)

// addLeases adds the lease of each client and, below it, the renewals.
func (f *finder) addLeases() {
	for lane, p := range f.Parties {
		if p.Kind != scene.Client {
			continue
		}
		timers := f.leasesOf(p.Name)
		renewed := make([]bool, len(timers))
		for i, t := range timers {
			renewed[i] = i+1 < len(timers) && f.renews(p.Name, t, timers[i+1])
			f.addLease(lane, t, renewed[i])
		}
		for i, t := range timers {
			f.addRenewal(lane, t, renewed[i])
		}
	}
}

// addHarmlessJump shows how much of the first lease a clock jump could take. No run has a step for a
// jump that ends no lease.
func (f *finder) addHarmlessJump() {
	jump, err := time.ParseDuration(f.report.HarmlessJump)
	first := slices.IndexFunc(f.bars, func(b Bar) bool { return b.Kind == Lease })
	if err != nil || first < 0 {
		return
	}
	lease := f.bars[first]
	due := nanos(lease.Due * float64(time.Second)).rounded()
	b := Bar{Kind: Fault, Lane: lease.Lane, Track: "clock jump", From: noStep, To: noStep, start: max(lease.start, due-nanos(jump)), end: due}
	f.add(b, "a jump cuts off at most the lease's last "+b.length().String(), "cuts off at most "+b.length().String())
}

// leasesOf returns the timers of a client's leases, one at a time. Several clients may each
// time the same lease; the one whose timer fires counts.
func (f *finder) leasesOf(client string) (all []report.Timer) {
	for _, t := range f.timers {
		if t.Kind != report.LeaseTimer || f.ownerOf(t) != client {
			continue
		}
		if n := len(all); n == 0 || all[n-1].To > 0 && all[n-1].To <= t.From {
			all = append(all, t)
		} else if t.Fired && !all[n-1].Fired {
			all[n-1] = t
		}
	}
	return all
}

// ownerOf returns the client whose lease a timer measures. The lock's only timer, or that
// of a waiting client, measures that of the latest holder.
func (f *finder) ownerOf(t report.Timer) string {
	for _, arg := range t.Args {
		lane := f.Lane(arg)
		isClient := lane >= 0 && f.Parties[lane].Kind == scene.Client
		if isClient && (arg != t.Actor || f.claims(arg, t.From)) {
			return arg
		}
	}
	for step := t.From; step >= 0; step-- {
		for _, table := range [][]map[string]bool{f.Belief.Holds, f.Belief.Believes} {
			if i := slices.IndexFunc(f.Belief.Clients, func(c string) bool { return table[step][c] }); i >= 0 {
				return f.Belief.Clients[i]
			}
		}
	}
	if t.From > 0 { // the model does not say who holds the lock, so take whoever started the timer
		return f.Steps[t.From-1].Actor
	}
	return ""
}

// claims reports whether a client holds the lock after a step or, if the model does not
// say that, believes so.
func (f *finder) claims(client string, step int) bool {
	if f.Belief.Known.Holds {
		return f.Belief.Holds[step][client]
	}
	return f.Belief.Believes[step][client]
}

// renews reports whether the next timer of a client continues the same lease.
func (f *finder) renews(client string, t, next report.Timer) bool {
	if t.Fired || t.To == 0 || f.Steps[t.To-1].Fault != "" {
		return false
	}
	for step := t.To; step <= next.From && !t.Restarted; step++ {
		if !f.claims(client, step) {
			return false
		}
	}
	return true
}

// leaseName returns the user's word for a timer that ends the lock.
func (f *finder) leaseName(t report.Timer) string {
	isSession := slices.ContainsFunc(t.Settings, func(s report.TimerSetting) bool { return strings.HasPrefix(s.Flag, "session") })
	declaresLease := slices.ContainsFunc(f.report.Config.Durations, func(d report.Duration) bool { return d.Role == report.LeaseRole })
	switch {
	case isSession:
		return "session"
	case f.report.Library && !declaresLease: // a user's model may have a lease without the role
		return "timeout"
	}
	return "lease"
}

func (f *finder) addLease(lane int, t report.Timer, renewed bool) {
	name := f.leaseName(t)
	b, whole := f.ofTimer(Lease, lane, name, t), nanosOf(t.Earliest)
	b.Due, b.expires = (b.start + whole).seconds(), t.Fired
	text := name + " of " + whole.String()

	// The bar's length alone would read as that of the lease.
	length := b.length().String()
	share := length + " of " + whole.String()
	if b.length() > whole {
		share = whole.String() + " + " + (b.length() - whole).String()
	}
	switch {
	case renewed:
		f.addLabelled(b, text+", extended after "+length, "extended after "+length, share)
	case b.length() < whole:
		f.addLabelled(b, text+", ended after "+length, share)
	case b.length() > whole:
		f.addLabelled(b, text+", not yet over after "+length, share)
	default:
		f.add(b, text+formula(t, whole), text)
	}
}

// addRenewal adds the wait for the renewal that ends a lease's timer, or that should have.
func (f *finder) addRenewal(lane int, t report.Timer, renewed bool) {
	const track = "renewals"
	b := f.between(Renewal, lane, track, t.From, t.To)
	if t.Renewal == nil || b.length() <= nanosOf(t.Renewal)+1 {
		if renewed {
			f.add(b, "renewed after "+b.length().String())
		}
		return
	}
	late := b
	b.To, b.end = noStep, b.start+nanosOf(t.Renewal)
	late.Kind = Overdue
	late.From, late.start = noStep, b.end
	f.add(b, "due after "+b.length().String())
	if length := late.length().String(); renewed {
		f.add(late, "renewed "+length+" late", length+" late")
	} else {
		f.add(late, "overdue for "+length+": no renewal arrives", "overdue for "+length)
	}
}
