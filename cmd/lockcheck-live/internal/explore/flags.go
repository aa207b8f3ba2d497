package explore

import (
	"maps"
	"slices"
	"strings"
	"unicode"
)

// A takeover may send a waiter's usual script or statement with another flag, as in force=1.
// Shapes omit numbers, so this file tells such a flag from a counter or a time.

// flags returns the arguments of a request that may be booleans.
func flags(request []byte) string {
	if isBinary(request) {
		return ""
	}
	isSeparator := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(`,;=()[]{}'"`, r) }
	var found []string
	for field := range strings.FieldsFuncSeq(string(request), isSeparator) {
		if slices.Contains([]string{"0", "1", "t", "f"}, field) {
			found = append(found, field)
		}
	}
	return strings.Join(found, " ")
}

// learnFlags records the flags that stay the same while a client waits for a live holder.
// One such waiter is enough, because load can make another take over.
func (l *lexicon) learnFlags(runs []*run) {
	usual := map[string]string{}
	for _, r := range runs {
		switch {
		case r.aborted(): // it may lack a client
		case r.schedule == Schedule{workload: plain}:
			maps.Copy(usual, l.constantFlags(r.client("B")))
		case r.schedule == Schedule{workload: contended}:
			maps.Copy(usual, l.constantFlags(r.client("A")))
		}
	}
	l.usualFlags = usual
}

// constantFlags returns, by shape, the flags of the requests that a waiter repeated and never varied.
func (l *lexicon) constantFlags(waiter *client) map[string]string {
	sent := map[string][]string{}
	repeated := map[string]bool{}
	for _, x := range l.reclassify(waiter) {
		if !x.handshake && x.phase.call() == acquiring {
			sent[x.shape] = append(sent[x.shape], flags(x.request))
			repeated[x.shape] = repeated[x.shape] || x.repeat
		}
	}
	constant := map[string]string{}
	for shape, all := range sent {
		if repeated[shape] && len(slices.Compact(all)) == 1 {
			constant[shape] = all[0]
		}
	}
	return constant
}
