package verify

import (
	"context"
	"fmt"
	"slices"

	"lockcheck/checker"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/verdict/proof"
)

// Prove decides the safety properties for any number of clients, as "lockcheck
// prove" does. SAFE is a proof, and UNSAFE has a concrete counterexample.
func Prove() Option {
	return func(r *Request) { r.Prove = true }
}

// validateProof rejects the settings that a proof cannot honour.
func validateProof(r *Request) error {
	if !r.Prove {
		return nil
	}
	return firstConflict("a proof",
		conflict{r.Timed, "timing", " bounded"},
		conflict{r.NoRanks, "ranks", " off"},
		conflict{r.Deadlock != nil && *r.Deadlock != checker.DeadlockOff, "deadlock", ""},
		conflict{r.Cover != "", "cover", ""},
		conflict{r.Strict, "strict", ""},
		conflict{r.MaxDepth != nil, "max-depth", ""},
		conflict{r.RunDir != "", "run-dir", ""},
		conflict{slices.Contains(r.Properties, "no-deadlock"), "property", " no-deadlock"},
	)
}

// conflict is a flag that a kind of check does not support, if it is given.
type conflict struct {
	given       bool
	flag, value string
}

func firstConflict(with string, conflicts ...conflict) error {
	for _, c := range conflicts {
		if c.given {
			return &RequestError{Flag: c.flag, Err: fmt.Errorf("%s cannot be combined with --%s%s", with, c.flag, c.value)}
		}
	}
	return nil
}

// TracePlan returns the plan on whose model the traces of res run. That is p,
// unless res refutes a proof and so has its own number of clients.
func (p *Plan) TracePlan(res *checker.Result) (*Plan, error) {
	if answersAnyClients(res) {
		return p.exactPlan(res), nil
	}
	if res.Proof == nil || res.Verdict != checker.Unsafe {
		return p, nil
	}
	q, err := proof.WithClients(p.subject(), res.Proof.Clients, false)
	if err != nil {
		return nil, err
	}
	return planOf(q), nil
}

// ProofObstacle names the construct that rules out the requested proof, without
// searching. [Plan.Check] can then still find a counterexample. It returns "" if
// there is no such construct, or no proof is requested.
func (p *Plan) ProofObstacle() string {
	if !p.Request.Prove {
		return ""
	}
	return proof.Obstacle(p.subject())
}

func (p *Plan) proofOptions(l Limits) proof.Options {
	opt := p.search(within(l)).options()
	return proof.Options{
		MaxStates: l.MaxStates, Memory: opt.Memory, Workers: opt.Workers,
		Search: func(ctx context.Context, c subject.Check, maxStates int64) (*checker.Result, error) {
			if l.MaxStates = maxStates; planOf(c).Compile() != nil {
				return nil, nil
			}
			return planOf(c).search(within(l)).runUntimed(ctx)
		},
	}
}
