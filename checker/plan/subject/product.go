package subject

import (
	"fmt"

	"lockcheck/specs"
)

// Refuses returns an error with the catalogue's reason why a lock has no answer for a flag with this
// value, or nil.
func Refuses(lock specs.Entry, flag, value string) error {
	setting, reason := lock.Refusal(flag, value)
	if reason == "" {
		return nil
	}
	return fmt.Errorf("%s does not take %s: %s", lock.Name, setting, reason)
}

// FixedInterval returns the clause that says how the check's product fixes a duration, or "".
func (c *Config) FixedInterval(flag string) (fact string) {
	return c.Entry.FixedInterval(flag, c.Settings.Params)
}
