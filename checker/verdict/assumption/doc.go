// Package assumption tests two things that a SAFE takes for granted: that the work finishes within the
// lease, and that a clock jump which never fires is only too small. Both the gaps of a verdict and the
// caveats of its report need the answers.
//
// A gap is a reason why complete searches do not answer the request.
package assumption
