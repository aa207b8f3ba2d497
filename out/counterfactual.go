package out

import (
	"fmt"
	"strings"
)

// text says in a sentence where the schedule goes another way; "" if it does not.
func counterfactualText(c *Counterfactual) string {
	if c == nil || c.Divergence() == len(c.Steps) {
		return ""
	}
	i := c.Divergence()
	now := "this step is impossible: " + c.Steps[i].Reason
	if c.Steps[i].Step != nil {
		now = strings.TrimRight(c.Steps[i].Step.Say, ". ")
	}
	return fmt.Sprintf("with %s the same schedule parts at step %d: %s", c.Flags, i+1, now)
}

// heading says what the second row shows.
func counterfactualHeading(c *Counterfactual) string {
	text := "The same schedule with " + c.Flags
	if c.Title != "" {
		text += ": " + c.Title
	}
	return text
}
