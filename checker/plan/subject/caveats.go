package subject

import (
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// NoEffect is the caveat for a setting, such as "--ttl 10s", that changed nothing.
// where continues the sentence.
func NoEffect(setting, where string) report.Caveat {
	return report.Caveat{Kind: report.CaveatIgnored, Text: setting + " has no effect " + where + "."}
}

// faultWords are the words for a fault kind that do not contain its name.
var faultWords = map[string][]string{"loss": {"lost", "loses"}, "freeze": {"frozen"}, "clock-jump": {"clock jump"}}

// Concerns returns the fault kinds, or "fencing", that a model's `leaves-out` text is about. If
// the annotation does not list them after `concerns`, they are those that the text mentions.
func Concerns(m *syntax.Model, text string) (kinds []string) {
	if declared := m.Head.ConcernsOf(text); declared != nil {
		return declared
	}

	mentions := func(word string) bool { return strings.Contains(" "+strings.ToLower(text), " "+word) }
	for _, kind := range slices.Concat(murphi.FaultKinds, m.FaultKinds(), []string{"fencing"}) {
		if mentions(kind) || slices.ContainsFunc(faultWords[kind], mentions) {
			kinds = append(kinds, kind)
		}
	}
	return kinds
}
