package report

// A Claim is the check that establishes a warning, a limit or a promise, and its outcome.
// The zero value claims nothing.
type Claim struct {
	Command  string // the arguments of "lockcheck check"
	Property string // empty if the claim is about the verdict
	Violated bool   // otherwise the property holds, or the verdict is SAFE
}

// LimitClaims are the claims for the last safe value of a duration, and for the first unsafe one.
type LimitClaims [2]Claim
