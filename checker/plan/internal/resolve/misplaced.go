package resolve

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"lockcheck/model/murphi/syntax"
)

// MisplacedDuration returns an error that names the right flag or command, if the value of a flag is a
// duration that belongs to another flag, or a list of durations. Otherwise it returns nil.
func MisplacedDuration(m *syntax.Model, flag, value string) error {
	values := strings.Split(value, ",")
	if slices.ContainsFunc(values, isNoDuration) {
		return nil
	}

	isFlag := func(d *syntax.DurationAnn) bool { return d.Flag() == flag }
	if slices.ContainsFunc(m.Head.Durations, isFlag) {
		if len(values) == 1 {
			return nil
		}
		return fmt.Errorf("--%s takes one duration, not a list; `lockcheck threshold --vary %[1]s` finds the values that are safe, and `lockcheck map` draws them", flag)
	}

	for _, d := range m.Head.Durations {
		if d.Help == "length of the "+flag {
			return fmt.Errorf("--%s takes no duration; for the %s, use --%s %s", flag, d.Help, d.Flag(), values[0])
		}
	}
	return nil
}

func isNoDuration(text string) bool {
	_, err := time.ParseDuration(text)
	return err != nil
}
