package explore

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/wire"
)

// steps tells the events up to last, with some more mixed in, and returns the scripts
// that they name. Times count from the first call.
func (r *run) steps(last *event, more []*event) ([]Step, []Script) {
	relied, words := spans(r.events), r.newWording()
	events := slices.Concat(r.events[:slices.Index(r.events, last)+1], more)
	for _, s := range relied {
		if s.to < s.end.at && s.to < last.at {
			events = append(events, &event{at: s.to, client: s.from.client, kind: expired, text: s.from.client + "'s validity ends"})
		}
	}
	slices.SortStableFunc(events, func(a, b *event) int { return cmp.Compare(a.at, b.at) })
	events = events[slices.IndexFunc(events, func(e *event) bool { return e.kind == toldAcquire }):]
	origin := events[0].at

	shown, counts := foldRepetitions(withoutRoutineEvents(events), r.clients[0].lock)
	tell := func(group []*event) Step {
		step := r.step(group, origin, words)
		for _, s := range relied {
			if s.from.at <= group[0].at && group[0].at < s.to {
				step.Relying = append(step.Relying, s.from.client)
			}
		}
		byCount := func(a, b *event) int { return counts[a] - counts[b] }
		least := counts[slices.MinFunc(group, byCount)]
		most := counts[slices.MaxFunc(group, byCount)]
		if least < most {
			step.Text += fmt.Sprintf(" (%d to %d times)", least, most)
		} else if most > 1 {
			step.Text += fmt.Sprintf(" (%d times)", most)
		}
		return step
	}
	var steps []Step
	for _, group := range groupRequests(shown) {
		step := tell(group)
		for i := 0; i < len(group) && len(group) > 1; i++ {
			step.Parts = append(step.Parts, tell(group[i:i+1]))
		}
		steps = append(steps, step)
	}
	return steps, words.scripts
}

// withoutRoutineEvents omits the handshakes and pings that no fault has touched, and all but
// each client's last renewal.
func withoutRoutineEvents(events []*event) []*event {
	lastRenewal := map[string]*event{}
	for _, e := range events {
		if e.kind == renewed {
			lastRenewal[e.client] = e
		}
	}
	return slices.DeleteFunc(slices.Clone(events), func(e *event) bool {
		if e.kind == renewed {
			return e != lastRenewal[e.client]
		}
		if e.exchange == nil || e.kind == held {
			return false
		}
		routinePing := e.exchange.kind == wire.Ping && !e.exchange.faulted
		return e.exchange.handshake || routinePing
	})
}

// foldRepetitions keeps only the first of a client's equal exchanges, such as a waiter's
// attempts, until something else happens. They may differ in numbers and random values, but
// not in their keys or their HTTP status. counts says how many events each stands for.
func foldRepetitions(events []*event, lock string) (shown []*event, counts map[*event]int) {
	counts = map[*event]int{}
	first := map[string]*event{}
	turningPoints := []eventKind{acquired, toldRelease, healed, arrived, resumed}
	for _, e := range events {
		x := e.exchange
		if x != nil && !x.faulted {
			key := fmt.Sprint(e.client, e.kind, x.node, x.shape, "\n", x.namedKeys(lock), "\n", x.httpStatus(), "\n", outline(x.response))
			if first[key] != nil {
				counts[first[key]]++
				continue
			}
			first[key] = e
		} else if x != nil || slices.Contains(turningPoints, e.kind) {
			clear(first)
		}
		shown = append(shown, e)
		counts[e] = 1
	}
	return shown, counts
}

var statusLine = regexp.MustCompile(`^HTTP/1\.\d \d+`)

// httpStatus is equal for responses with the same status, whether or not they were decoded.
func (x *exchange) httpStatus() string {
	return fmt.Sprint(x.status, string(statusLine.Find(x.response)))
}

var keyName = regexp.MustCompile(`[\w:/.{}#@-]+`)

// namedKeys returns the keys of an exchange. Unless the decoder knows them, they are the names
// that contain the lock's.
func (x *exchange) namedKeys(lock string) []string {
	if len(x.keys) > 0 {
		return x.keys
	}
	text := x.request
	if text == nil {
		text = x.response
	}
	return slices.DeleteFunc(keyName.FindAllString(string(text), -1), func(name string) bool { return !strings.Contains(name, lock) })
}

// groupRequests joins a client's identical requests to different servers. A request moves
// only past those to other servers, so the order at each server stays as it was.
func groupRequests(events []*event) [][]*event {
	var groups [][]*event
next:
	for _, e := range events {
		for i := len(groups) - 1; i >= 0 && e.exchange != nil; i-- {
			x, head := e.exchange, groups[i][0]
			if slices.ContainsFunc(groups[i], func(other *event) bool { return other.exchange == nil || other.exchange.node == x.node }) {
				break
			}
			sameKindAndClient := e.kind == head.kind && e.client == head.client
			if e.kind != pushed && sameKindAndClient && bytes.Equal(x.request, head.exchange.request) {
				groups[i] = append(groups[i], e)
				continue next
			}
		}
		groups = append(groups, []*event{e})
	}
	return groups
}

var (
	number = regexp.MustCompile(`\d\d+|revision \d`)
	verb   = regexp.MustCompile(`^[A-Za-z]{3,14}\b`)
)

// outline is equal for responses that differ only in counters and times.
func outline(response []byte) string {
	if isBinary(response) {
		return fmt.Sprint(len(response))
	}
	return number.ReplaceAllString(string(response), "N")
}

// step tells an event, or a group of requests.
func (r *run) step(group []*event, origin time.Duration, words *wording) Step {
	e := group[0]
	s := Step{At: e.at - origin, Client: e.client, Label: string(e.kind), Text: e.text, Fault: e.fault.kind()}
	if e.about != nil {
		s.Text = strings.Replace(s.Text, requestMark, words.request(e.about, shortText), 1)
	}
	if e.fault.hitsServer() || e.fault == reap {
		s.Place, s.Unasked = AtServer, true
		_, s.Node = r.schedule.serverFault()
	}

	x := e.exchange
	switch e.kind {
	case held:
		request := "new connection" // its handshake may contain a password
		if !x.handshake {
			request = words.request(x, longText)
		}
		s.Unasked = true
		s.Text = fmt.Sprintf("the partition holds %s's %s", e.client, request)
		if len(r.Upstreams) > 1 {
			s.Text += " to " + r.serverNames(nodesOf(group))
		}
	case delivered:
		request := words.request(x, longText)
		gets := "gets"
		if len(group) > 1 {
			gets = "get"
		}
		late := ""
		allFaulted := !slices.ContainsFunc(group, func(e *event) bool { return !e.exchange.faulted })
		if r.schedule.fault == delayRequest && allFaulted {
			late = "late "
		}
		s.Place, s.Node = AtServer, x.node
		s.Text = fmt.Sprintf("%s %s %s's %s%s%s", r.serverNames(nodesOf(group)), gets, e.client, late, request, words.responses(group))
		s.Label = cmp.Or(verb.FindString(request), s.Label)
	case pushed:
		s.Unasked = true
		s.Place, s.Node = AtServer, x.node
		s.Text = fmt.Sprintf("%s sends %s %s", r.ServerName(x.node), e.client, words.readable(x.response, mediumText))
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
	return s
}

func nodesOf(requests []*event) (nodes nodeSet) {
	for _, e := range requests {
		nodes |= 1 << e.exchange.node
	}
	return nodes
}
