package explore

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// steps tells the events up to last, with some more mixed in. Times count from the
// first call.
func (r *run) steps(last *event, more []*event) []Step {
	relied := spans(r.events)
	events := slices.Concat(r.events[:slices.Index(r.events, last)+1], more)
	for _, s := range relied {
		if s.to < s.end.at && s.to < last.at {
			events = append(events, &event{at: s.to, client: s.from.client, kind: expired, text: s.from.client + "'s validity ends"})
		}
	}
	slices.SortStableFunc(events, func(a, b *event) int { return cmp.Compare(a.at, b.at) })
	events = events[slices.IndexFunc(events, func(e *event) bool { return e.kind == toldAcquire }):]
	origin := events[0].at

	var steps []Step
	counts := map[int]int{}   // by step
	first := map[string]int{} // the step that stands for repetitions, until something else happens
	lastRenewal := map[string]*event{}
	for _, e := range events {
		if e.kind == renewed {
			lastRenewal[e.client] = e
		}
	}
	for _, e := range events {
		if e.exchange != nil && e.exchange.handshake || e.kind == renewed && e != lastRenewal[e.client] {
			continue
		}
		step := r.step(e, origin)
		for _, s := range relied {
			if s.from.at <= e.at && e.at < s.to {
				step.Relying = append(step.Relying, s.from.client)
			}
		}
		if x := e.exchange; x != nil && !x.faulted {
			key := e.client + x.shape + "\n" + outline(x.response)
			if i, seen := first[key]; seen {
				counts[i]++
				continue
			}
			first[key] = len(steps)
		} else if x != nil || slices.Contains([]eventKind{acquired, toldRelease, healed, arrived, resumed}, e.kind) {
			clear(first)
		}
		steps = append(steps, step)
	}
	for i, n := range counts {
		steps[i].Text += fmt.Sprintf(" (%d times)", n+1)
	}
	return steps
}

var (
	number = regexp.MustCompile(`\d\d+`)
	verb   = regexp.MustCompile(`^[A-Za-z]{3,8}\b`)
)

// outline is equal for responses that differ only in counters and times.
func outline(response []byte) string {
	if isBinary(response) {
		return fmt.Sprint(len(response))
	}
	return number.ReplaceAllString(string(response), "N")
}

func (r *run) step(e *event, origin time.Duration) Step {
	s := Step{At: e.at - origin, Client: e.client, Label: string(e.kind), Text: e.text}
	hide := r.hide(r.client(e.client).lock)
	switch x := e.exchange; e.kind {
	case delivered:
		request, late := readable(x.request, hide, 100), ""
		if x.faulted && r.schedule.fault == delayRequest {
			late = "late "
		}
		s.Place, s.Text = AtServer, fmt.Sprintf("%s gets %s's %s%s", r.Server, e.client, late, request)
		s.Label = cmp.Or(verb.FindString(request), s.Label)
		if x.response != nil {
			s.Text += " -> " + readable(x.response, hide, 40)
		}
	case pushed:
		s.Unasked = true
		s.Place, s.Text = AtServer, fmt.Sprintf("%s sends %s %s", r.Server, e.client, readable(x.response, hide, 40))
	case expired:
		s.Unasked = true
	case wrote:
		s.Place = AtStorage
	case acquired, renewed:
		if e.token != nil {
			s.Text += fmt.Sprintf(" with token %d", *e.token)
		}
		if e.until <= e.at {
			s.Text += ", but its validity has ended"
		} else if e.until != never {
			s.Text += ", valid until " + seconds(e.until-origin)
		}
	}
	if e == r.network.began {
		s.Fault = r.schedule.Fault()
	}
	return s
}

var secretName = regexp.MustCompile(`(?i)PASS|_PWD|SECRET|TOKEN`)

// hide shortens a lock's random name, and masks the secrets in the command's environment.
func (t *tester) hide(lock string) *strings.Replacer {
	pairs := []string{lock, "<lock>"}
	for _, variable := range t.Env {
		if name, value, _ := strings.Cut(variable, "="); secretName.MatchString(name) && len(value) >= 4 {
			pairs = append(pairs, value, "<secret>")
		}
	}
	return strings.NewReplacer(pairs...)
}
