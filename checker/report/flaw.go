package report

// A Flaw is one finding of an UNSAFE check: a harm, with a run that shows it.
type Flaw struct {
	// Report is of the check that has the run. Its Violation is the harm, and its Command shows that.
	Report *Report
	// Repair stops the run of the first flaw, and leaves this one. It is nil for a run of the user's own check.
	Repair *Fix
	Claim  Claim
	// Size holds the flags of its check, such as "--clients 2", if that is smaller than the request.
	Size string
}

// Flaws returns the findings of a report, beginning with its own [Report.Violation]. It returns nil if
// there is none. Only the first has a bearing on the verdict.
func (r *Report) Flaws() []Flaw {
	violation := r.Violation()
	if violation == nil {
		return nil
	}
	first := Flaw{Report: r, Claim: Claim{Command: r.Command, Property: violation.Name, Violated: true}}
	return append([]Flaw{first}, r.FurtherFlaws...)
}

// FurtherFlaw returns the finding after the first that violates a property, or nil.
func (r *Report) FurtherFlaw(property string) *Flaw {
	for i, flaw := range r.FurtherFlaws {
		if flaw.Claim.Property == property {
			return &r.FurtherFlaws[i]
		}
	}
	return nil
}
