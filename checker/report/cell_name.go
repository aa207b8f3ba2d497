package report

import (
	"slices"
	"strings"
)

// A CellID names a cell of a table by its [MatrixRow.Name] and its [MatrixCell.Faults].
type CellID struct{ Protocol, Faults string }

// These parts of a check's name belong to the file format of a baseline.
const faultsFlag, jobSeparator = " --faults ", " with "

// otherJobs are the checks that vary something other than the faults.
var otherJobs = []string{SlowWork, ReadingWork, Overlap}

// CheckName returns the name under which a baseline stores one of the row's cells.
func (r *MatrixRow) CheckName(faults string) string {
	if slices.Contains(otherJobs, faults) {
		return r.Name() + jobSeparator + faults
	}
	return r.Name() + faultsFlag + faults
}

// SplitCheckName parses a [MatrixRow.CheckName] from a baseline.
func SplitCheckName(name string) (protocol, faults string) {
	for _, job := range otherJobs {
		if protocol, ok := strings.CutSuffix(name, jobSeparator+job); ok {
			return protocol, job
		}
	}
	i := strings.LastIndex(name, faultsFlag)
	if i < 0 {
		return name, ""
	}
	return name[:i], name[i+len(faultsFlag):]
}
