package subject

import (
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/specs"
)

// A Suspect is a flag of the request that may have introduced a violation.
type Suspect struct {
	Name string // "release"
	Flag string // with its value: "--release two-step"
	Undo map[string]string
}

// SuspectsOf returns the choices that the request changes. Sizes, declared repairs
// and flags that drop an assumption are not among them: undoing those would hide
// a violation instead of fixing it.
func SuspectsOf(config *Config) (all []Suspect) {
	for _, param := range murphi.Params(config.Model) {
		flag := param.Flag
		value := config.Settings.Params[flag]
		standard := config.DefaultOf(flag)
		isSize := param.Values == nil
		if isSize || value == standard || config.IsRepair(flag, value) {
			continue
		}

		// For example, --hold overruns drops the assumption that the work ends within the lease.
		dropsAssumption := config.Entry.Assumes.Unless[flag] == value && !config.IsRepair(flag, standard)
		if !dropsAssumption && !isPlainWatchdog(config, flag, value) {
			all = append(all, Suspect{Name: flag, Flag: "--" + flag + " " + value, Undo: map[string]string{flag: standard}})
		}
	}
	return all
}

// SuspectFlags returns the flags, with their values, that [verdict.Attribute] may blame. They decide which
// violation a result shows, so they are part of its cache key.
func SuspectFlags(p *Config) (flags []string) {
	for _, s := range SuspectsOf(p) {
		flags = append(flags, s.Flag)
	}
	return flags
}

// isPlainWatchdog reports whether a value turns on renewals that no repair would do otherwise.
// Without them, the check would pass only by assuming a short job.
func isPlainWatchdog(config *Config, flag, value string) bool {
	instead, _ := config.Entry.Assumes.InsteadFor(map[string]string{flag: value})
	setsFlag := func(r specs.Repair) bool { return r.Params[flag] != "" }
	return instead != "" && !slices.ContainsFunc(config.Repairs(), setsFlag)
}
