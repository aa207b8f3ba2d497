package explore

import "slices"

// untriedRequests lists the requests that some client sent, and that no fault hit. The same
// request in another call comes from other code, like a release that cleans up an attempt.
func untriedRequests(trials []*trial) []Request {
	var runs []*run
	for _, tr := range trials {
		runs = append(runs, tr.history...)
	}
	words := detailedLexicon(runs...)
	covered := faultedRequests(trials, words)

	var untried []Request
	for _, r := range runs {
		for _, x := range r.operations(words) {
			key := sentShape{x.phase.call(), x.shape}
			if covered[key] || trailsEarlierCall(key, covered) {
				continue
			}
			covered[key] = true
			request := Request{Call: string(key.phase), Text: r.newWording().standalone(x)}
			if !slices.Contains(untried, request) {
				untried = append(untried, request)
			}
		}
	}
	return untried
}

// trailsEarlierCall reports whether a request during a release is known from an earlier call,
// like a background renewal, or the last request of a call that returned at a quorum.
func trailsEarlierCall(request sentShape, known map[sentShape]bool) bool {
	knownIn := func(p phase) bool { return known[sentShape{p, request.shape}] }
	return request.phase == releasing && slices.ContainsFunc([]phase{acquiring, holding, renewing}, knownIn)
}

// faultedRequests returns those that a fault hit in a conclusive run, by call and shape.
func faultedRequests(trials []*trial, words *lexicon) map[sentShape]bool {
	faulted := map[sentShape]bool{}
	for _, tr := range trials {
		for _, x := range tr.run.operations(words) {
			if x.faulted && tr.problem == "" {
				faulted[sentShape{x.phase.call(), x.shape}] = true
			}
		}
	}
	return faulted
}

// operations returns the requests of all clients, without handshakes, pings and keep-alives.
func (r *run) operations(words *lexicon) []*exchange {
	var all []*exchange
	for _, c := range r.clients {
		all = append(all, words.reclassify(c)...)
	}
	return slices.DeleteFunc(all, func(x *exchange) bool { return x.handshake || x.periodic() })
}

// lacksSecondFault reports whether a run's second fault had nothing to hit, as when A gives
// up the lock before its next renewal.
func (r *run) lacksSecondFault() bool {
	if r.schedule.then == refuse {
		return !r.network.wasRefused
	}
	return r.schedule.then != "" && r.network.second == nil
}
