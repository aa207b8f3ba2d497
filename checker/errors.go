package checker

import (
	"errors"
	"fmt"
	"strings"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// InternalError is a mistake of lockcheck itself: a panic in its own code, or
// a trace that does not replay. It is never a property of the model.
type InternalError struct {
	Model  string
	Rule   string   // of the last step from State that was found, or ""
	State  []uint64 // the packed state at work, or nil
	Reason string
	Stack  []byte // of the panic, or nil
}

func (e *InternalError) Error() string {
	var b strings.Builder
	b.WriteString("internal error")
	if e.Model != "" {
		fmt.Fprintf(&b, " in model %s", e.Model)
	}
	if e.Rule != "" {
		fmt.Fprintf(&b, ", in or after rule %s", e.Rule)
	}
	if e.State != nil {
		fmt.Fprintf(&b, ", state %x", e.State)
	}
	fmt.Fprintf(&b, ": %s", e.Reason)
	return b.String()
}

// SpecError is a mistake of the model that makes its check meaningless, found
// while it ran: an ordinal minted below a live value, or a start state that
// breaks an assume. Trace leads to it.
type SpecError struct {
	Failure murphi.Failure
	Trace   *Trace
	// StopsTime says that a rule of a timed model repeats forever without a delay.
	StopsTime bool
}

// Place returns where the mistake is. For a counter that goes back, that is where it was lowered.
func (e *SpecError) Place() syntax.Pos {
	if e.Failure.Counter != "" {
		return e.Failure.Lowered.Start
	}
	return e.Failure.At.Start
}

func (e *SpecError) Error() string {
	at := e.Place()
	reason := e.Failure.Detail
	switch {
	case reason != "":
	case e.Failure.Kind == murphi.AssumeFailedAtStart:
		reason = "a start state violates this assume"
	default:
		reason = "a new ordinal is lower than one still in use"
	}
	if at.Line == 0 {
		return reason
	}
	return fmt.Sprintf("%s:%d:%d: %s", at.File, at.Line, at.Col, reason)
}

// Bug returns err if it is a bug in lockcheck, and otherwise nil. Whatever else is wrong with
// a changed check only leaves advice undecided; the verdict stands.
func Bug(err error) error {
	if errors.As(err, new(*InternalError)) {
		return err
	}
	return nil
}
