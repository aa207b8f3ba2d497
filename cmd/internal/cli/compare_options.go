package cli

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"lockcheck/checker/compare/baseline"
	"lockcheck/checker/compare/batch"
	"lockcheck/checker/compare/matrix"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// compareOptions are the flags of compare.
type compareOptions struct {
	matrix matrix.Request
	table  *report.Matrix // the result, for init

	baseline string
	update   bool
	replaced *baseline.Baseline // by the update, or nil
	initial  bool               // init writes the baseline, and has asked for --force if the file exists
	strict   bool
	ifExists bool
	pins     string // what --update-pins does with new places, or ""

	jobs, workers, memory int64
	cache                 *batch.Cache // nil unless it is open
	timeout               time.Duration
	noCache               bool

	format  string
	output  string
	reports []string
	quiet   bool
	appearance
	hidesDetails bool // see [batch.Options]
}

const coreTable = "lockcheck compare ttl ttl-fencing redlock zkqueue zkqueue-fencing"

var expectChoices = []string{"safe", "unsafe", report.NoDataLoss, report.AnyResult}

const expectHelp = "table: exit 1 unless every cell has this `RESULT`: safe, unsafe or no-data-loss; any only reports"

// isGate reports whether the user has said what a table's cells must be.
func (o *compareOptions) isGate() bool {
	hasExpectation := o.matrix.Expect != "" && o.matrix.Expect != report.AnyResult
	return hasExpectation || o.baseline != ""
}

// offersSettings reports whether a lock that fails gets the settings with which it passes. Those are for
// someone who chooses a lock, and a job in CI should not pay for them.
func (o *compareOptions) offersSettings() bool {
	return o.matrix.Expect == "" && o.baseline == "" && !o.quiet
}

// validateForSuite rejects flags that do not apply to a suite, or that conflict.
func (o *compareOptions) validateForSuite() error {
	useKey := func(flag, key string) error {
		return fmt.Errorf("--%s does not apply to a suite; use its key %s", flag, key)
	}
	for _, s := range request.Of(request.Table) {
		if s.Values(&o.matrix.Request) != nil {
			key, _, _ := strings.Cut(s.Key, ".")
			return useKey(s.Flag, key)
		}
	}
	switch {
	case o.matrix.Expect != "":
		return useKey("expect", "expect")
	case o.matrix.Full:
		return useKey("full", "params")
	}
	return o.validateBaseline()
}

func (o *compareOptions) validateBaseline() error {
	switch {
	case o.update && o.baseline == "":
		return errors.New("--update-baseline needs --baseline, the file to write")
	case o.update && o.strict:
		return errors.New("--strict-counts cannot be combined with --update-baseline")
	case o.update && o.baseline == "-":
		return errors.New("--update-baseline needs a file, not standard input")
	}
	return nil
}
