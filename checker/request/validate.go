package request

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"

	"lockcheck/checker"
)

// Validate rejects invalid limits and combinations, whatever the model.
func Validate(r *Request) error {
	invalid := func(flag, message string) error { return &RequestError{Flag: flag, Err: errors.New(message)} }
	switch {
	case min(r.MaxStates, r.Workers, r.Memory, int64(r.Timeout)) < 0 || r.MaxDepth != nil && *r.MaxDepth < 0:
		return invalid("", "a limit must not be negative")
	case r.Next < 0 || r.Next > checker.MostNext:
		return invalid("next", fmt.Sprintf("--next must be from 0 to %d", checker.MostNext))
	case r.Timed && r.Deadlock != nil && *r.Deadlock != checker.DeadlockOff:
		return invalid("deadlock", fmt.Sprintf("--deadlock %s: deadlock detection needs --timing any", r.Deadlock))
	case r.Timed && (r.RunDir != "" || r.Resume):
		return invalid("run-dir", "--run-dir and --resume are for --timing any: a timed search stays in memory")
	case r.Timed && (r.AllShortest || r.Next > 0):
		return invalid("all-shortest", "--all-shortest and --next are for --timing any: a timed trace has infinitely many timings")
	case r.HasRequirements() && (r.Cover != "" || r.Prove || r.RunDir != "" || r.AllShortest || r.Next > 0):
		return RefuseRequirements(r, "--cover, --prove, --run-dir, --all-shortest or --next")
	case r.Resume && r.RunDir == "":
		return invalid("resume", "--resume needs --run-dir, the directory of the search")
	}
	return cmp.Or(validateProof(r), validateFair(r), validateAnyClients(r))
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

func validateFair(r *Request) error {
	if !r.Fair {
		return nil
	}
	return firstConflict("--fair",
		conflict{r.Timed, "timing", " bounded"},
		conflict{r.Prove, "prove", ""},
		conflict{r.Cover != "", "cover", ""},
		conflict{r.AllShortest, "all-shortest", ""},
		conflict{r.Next > 0, "next", ""},
	)
}

// validateAnyClients rejects the settings that only the search of one size can honour.
func validateAnyClients(r *Request) error {
	if r.AnyClients == "" {
		return nil
	}
	if MostClients(r) < 1 {
		return Invalid("clients", r.AnyClients, errors.New("--clients must be a positive number, or any"))
	}
	return firstConflict("--clients "+r.AnyClients+" needs a proof, which",
		conflict{r.Prove, "prove", ""},
		conflict{r.Fair, "fair", ""},
		conflict{r.NoRanks, "ranks", " off"},
		conflict{r.Cover != "", "cover", ""},
		conflict{r.RunDir != "", "run-dir", ""},
		conflict{r.AllShortest, "all-shortest", ""},
		conflict{r.Next > 0, "next", ""},
		conflict{r.Outage != "", "outage", ""},
		conflict{r.MaxFailover != "", "max-failover", ""},
	)
}

// MostClients returns how many clients a counterexample to AnyClients may have.
func MostClients(r *Request) int {
	if r.AnyClients == Any {
		return math.MaxInt
	}
	most, _ := strconv.Atoi(r.AnyClients)
	return most
}

// RefuseRequirements returns an error if the request has an Outage or a MaxFailover, which the
// named analysis would ignore.
func RefuseRequirements(r *Request, analysis string) error {
	if !r.HasRequirements() {
		return nil
	}
	return &RequestError{Flag: "outage", Err: errors.New("--outage and --max-failover cannot be combined with " + analysis)}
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
