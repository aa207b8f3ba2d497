package releasecheck

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/model/murphi"
	"lockcheck/specs"
)

const maxSettings = 5

type setting struct{ flag, value string }

type request struct {
	lock     string
	settings []setting
}

func (r request) value(flag string) string {
	for _, s := range r.settings {
		if s.flag == flag {
			return s.value
		}
	}
	return ""
}

func (r request) with(flag, value string) request {
	r.settings = slices.DeleteFunc(slices.Clone(r.settings), func(s setting) bool { return s.flag == flag })
	r.settings = append(r.settings, setting{flag, value})
	return r
}

func (r request) flags() string {
	var words []string
	for _, s := range r.settings {
		words = append(words, "--"+s.flag+"="+s.value)
	}
	return strings.Join(words, " ")
}

func (r request) String() string { return r.lock + " " + r.flags() }

func pick[T any](random *rand.Rand, values ...T) T { return values[random.IntN(len(values))] }

// coreRequests returns an untimed and a timed request for each lock that no sample may miss. Fencing
// has no limit on a pause, so the fenced locks are timed by when two clients act as holder.
func coreRequests() (all []request) {
	for _, lock := range []string{"ttl", "redlock --nodes 3", "zkqueue", "etcd"} {
		all = append(all, parseRequest(lock+" --faults pause"), parseRequest(lock+" --ttl 12s --job-time 1s --pause 1s"))
	}
	for _, lock := range []string{"ttl-fencing", "zkqueue-fencing"} {
		all = append(all, parseRequest(lock+" --faults pause"), parseRequest(lock+" --ttl 12s --job-time 1s --pause 1s --property mutual-exclusion"))
	}
	return all
}

// drawEntry prefers the core locks, since most stored files are about them.
func drawEntry(random *rand.Rand) specs.Entry {
	name := pick(random, specs.KnownNames()...)
	if random.IntN(2) == 0 {
		name = pick(random, "ttl", "redis", "redis", "ttl-fencing", "redlock", "zkqueue")
	}
	entry, _ := specs.Find(name)
	return entry
}

// drawRequest takes its flags from the released spec, so that it notices one that today's has lost.
// The request may be invalid.
func drawRequest(random *rand.Rand, entry specs.Entry, released fs.FS) request {
	spec := plan.FromFS(released, entry.Spec).Peek()
	r := request{lock: entry.Name}
	sometimes := func(percent int, flag string, values ...string) {
		if random.IntN(100) < percent && len(r.settings) < maxSettings {
			r = r.with(flag, pick(random, values...))
		}
	}

	// Durations matter only in proportion to the lease.
	lease := pick(random, 12*time.Second, 24*time.Second, 36*time.Second)
	shares := []string{(lease / 4).String(), (lease / 3).String(), (lease / 2).String()}
	if entry.Spec == "redlock.murphi" { // five nodes exceed the limit on states
		r = r.with("nodes", "3")
	}
	if random.IntN(2) == 0 {
		r = r.with("ttl", lease.String())
		sometimes(100, pick(random, "pause", "pause", "delay"), shares...)
		sometimes(70, "job-time", shares...)
	} else {
		sometimes(85, "faults", append(spec.FaultKinds(), "none", "pause=1")...)
	}
	sometimes(40, "workload", "rmw")
	sometimes(10, "writes", "2")
	sometimes(25, "fencing", "true")

	params, durations := murphi.Params(spec), murphi.Durations(spec)
	for range min(2, len(params)) {
		p := pick(random, params...)
		if p.Flag == "clients" { // one client cannot race, so it is SAFE whatever has changed
			p.Values = []string{"2", "3"}
		} else if p.Values == nil {
			p.Values = []string{fmt.Sprint(p.Lo), fmt.Sprint(min(p.Lo+2, p.Hi))}
		}
		sometimes(40, p.Flag, p.Values...)
	}
	if len(durations) > 0 {
		d := pick(random, durations...)
		if d.Dimension == murphi.Percentage {
			shares = []string{"1%"}
		}
		sometimes(30, d.Flag, shares...)
	}
	return r
}
