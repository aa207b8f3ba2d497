package describe

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/prose"
)

// CheckedDurations lists the durations of a timed check for a picture, which is shared without its
// command. It returns "" for any other check. lasted has the length of each kind of fault in the run
// that is drawn, where that is known.
func CheckedDurations(r *report.Report, lasted map[string]time.Duration) string {
	if r.Config.Timing != "bounded" || r.Result == nil {
		return ""
	}
	durations := nonEmpty(slices.Concat([]string{checkedLease(r), checkedJob(r)}, faultSizes(r, lasted), otherDurations(r))...)
	if len(durations) == 0 {
		return ""
	}

	label := "Durations checked: "
	if len(r.Config.Adjustments) > 0 { // the product replaces some of them, and so does the check
		label = "Durations set: "
	}
	sentences := []string{label + strings.Join(durations, "; ") + "."}
	for _, adjustment := range r.Config.Adjustments {
		sentences = append(sentences, "Note: "+strings.TrimSuffix(adjustment, ".")+".")
	}
	return prose.OneLine(joined(sentences...))
}

// ForTitle returns a report whose [Subject] leaves the durations to [CheckedDurations], unless the title has
// the size of the fault too. Without that, "redlock with --ttl 8s is UNSAFE" would blame the lease.
func ForTitle(r *report.Report) *report.Report {
	if r.Config.Timing != "bounded" || r.Result == nil || titleHasSizes(r) {
		return r
	}
	plain := *r
	plain.Config.Changed.Durations = nil
	return &plain
}

func titleHasSizes(r *report.Report) bool {
	return r.Result.Verdict == checker.Safe || onlyAvailability(r)
}

// usedDuration returns the duration that a check uses in a role, or the zero value.
func usedDuration(r *report.Report, role string) report.Duration {
	for _, d := range r.Config.Durations {
		if d.Role == role && !d.Unused {
			return d
		}
	}
	return report.Duration{}
}

func checkedLease(r *report.Report) string {
	lease, renewal := usedDuration(r, report.LeaseRole), usedDuration(r, report.RenewalRole)
	if lease.Flag == "" {
		return ""
	}
	return leasePhrase(&report.Renewal{
		Lease:   cmp.Or(lease.Short, lease.Value),
		Every:   strings.Replace(cmp.Or(renewal.Short, renewal.Value), "about ", "≈", 1), // as on the axis
		Session: strings.HasPrefix(lease.Flag, "session"),
	})
}

func checkedJob(r *report.Report) string {
	switch {
	case onlyAvailability(r): // that model has no job
		return ""
	case r.Job == nil && r.Library:
		return "a job of any length"
	case r.Job == nil: // a user's model may bound its job in a way of its own
		return ""
	}
	return jobLength(r.Job)
}

func jobLength(job *report.Job) string {
	if job.Time == "0s" {
		return "a job of 0s"
	}
	return "a job of up to " + job.Time
}

// faultSizes names the faults that have a size, and the requirements. Each size is a bound, unless a
// counterexample has exactly that fault.
func faultSizes(r *report.Report, lasted map[string]time.Duration) (sizes []string) {
	for i, name := range checkedFaults(r) {
		fault := r.Config.Faults[i]
		if fault.Length == "" {
			continue
		}
		bound, err := time.ParseDuration(fault.Length)
		isSingle := fault.Budget != nil && *fault.Budget == 1
		lastsToBound := err == nil && lasted[fault.Kind] == bound
		if r.Result.Verdict == checker.Unsafe && isSingle && lastsToBound {
			name = strings.Replace(name, "up to ", "", 1)
		}
		sizes = append(sizes, name)
	}
	for _, q := range r.Requirements {
		sizes = append(sizes, requirementName(q))
	}
	return sizes
}

// otherDurations names the remaining durations that the user gave, by their flags, unless the title does.
// If the model does not say which is its lease, the defaults follow, since the lease may be among them.
func otherDurations(r *report.Report) (flags []string) {
	hasLease := checkedLease(r) != ""
	named := []string{usedDuration(r, report.LeaseRole).Flag}
	if hasLease {
		named = append(named, usedDuration(r, report.RenewalRole).Flag)
	}
	if r.Job != nil {
		named = append(named, r.Job.Flag)
	}

	for _, given := range r.Config.Changed.Durations {
		isUnused := slices.ContainsFunc(r.Config.Durations, func(d report.Duration) bool { return d.Flag == given.Flag && d.Unused })
		if !titleHasSizes(r) && !isUnused && !slices.Contains(named, given.Flag) {
			flags = append(flags, "--"+given.Flag+" "+given.Value)
		}
	}
	if hasLease {
		return flags
	}

	for _, d := range r.Config.Durations {
		matters := !d.Unused && !d.Idle && d.Value != "0s" && d.Value != "0%"
		isNamed := slices.Contains(named, d.Flag) || strings.HasPrefix(d.Flag, "max-") // those size a fault
		if d.Default && matters && !isNamed {
			flags = append(flags, "--"+d.Flag+" "+cmp.Or(d.Short, d.Value))
		}
	}
	return flags
}
