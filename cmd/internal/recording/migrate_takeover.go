package recording

import "regexp"

// Releases 0.17.0 and 0.18.0 recorded a missed takeover with the variables of their observer, and with its
// copies of the model's rules.

var (
	copySuffix = regexp.MustCompile(`, copy [0-9]+$`)
	// An unnamed rule has its position as a title, which the copies have moved.
	unnamedRule = regexp.MustCompile(`^(rule [0-9]+|an unnamed rule)$`)
)

// isOldTakeover reports whether r is such a recording.
func (r *Recording) isOldTakeover() bool {
	_, hasVictim := r.start.State["takeover_victim"]
	return hasVictim && r.property == "fails-over"
}

// migrateTakeover makes the steps of such a recording name the model's own rules. A step without a name is
// found by its effect.
func (r *Recording) migrateTakeover() {
	if !r.isOldTakeover() {
		return
	}
	for i, step := range r.steps {
		rule := copySuffix.ReplaceAllString(step.Rule, "")
		if unnamedRule.MatchString(rule) {
			rule = ""
		}
		r.steps[i].Rule = rule
	}
}
