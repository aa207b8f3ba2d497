package verify

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/request"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/verdict"
	"lockcheck/checker/verify/internal/verdict/proof"
	"lockcheck/model/murphi"
)

// A request for any number of clients, or for more than its model allows, is planned with the default
// number. This file makes its plans. Package verdict decides it, and any_clients_report.go describes it.

// clientsFlag returns the parameter that sets the number of clients, or "".
func (t *Target) clientsFlag() string {
	if flag := t.FlagOf("clients"); flag != "" {
		return flag
	}
	if flag := proof.ClientsFlag(t.Peek()); flag != t.FlagOf("nodes") {
		return flag
	}
	return ""
}

// NeedsProof reports whether a parameter asks for more clients than a search of the model can have:
// "any", or a number above its range. A model without such a parameter takes "clients" in this sense.
func (t *Target) NeedsProof(flag, value string) bool {
	own := t.clientsFlag()
	setsClients := flag == "clients" || own != "" && flag == own
	if !setsClients {
		return false
	}
	if problem, _ := murphi.CheckParam(t.Peek(), flag, value); problem == "" {
		return false
	}
	if strings.EqualFold(strings.TrimSpace(value), request.Any) {
		return true
	}
	asked, err := strconv.Atoi(strings.TrimSpace(value))
	_, most := proof.Range(t.Peek(), own)
	return err == nil && most > 0 && asked > most
}

// AsksForProof reports whether a request has a number of clients for which [Target.NeedsProof].
func (t *Target) AsksForProof(req *Request) bool {
	lifted := *req
	t.liftClients(&lifted)
	return lifted.AnyClients != ""
}

// CheckParam is [murphi.CheckParam], but its problem with a number of clients also names "any".
func (t *Target) CheckParam(flag, value string) (problem, hint string) {
	problem, hint = murphi.CheckParam(t.Peek(), flag, value)
	if problem != "" && t.NeedsProof(flag, request.Any) {
		problem += "; --" + flag + " any asks for a proof"
	}
	return problem, hint
}

// mentionAnyClients gives an error about the number of clients the text of [Target.CheckParam].
func (t *Target) mentionAnyClients(e *RequestError) *RequestError {
	problem, hint := t.CheckParam(e.Flag, e.Value)
	if problem == "" || !t.NeedsProof(e.Flag, request.Any) {
		return e
	}
	return &RequestError{e.Flag, e.Value, errors.New(strings.TrimSpace(t.Name + ": " + problem + "\n" + hint))}
}

// liftClients moves a number of clients that needs a proof from the parameters to AnyClients.
func (t *Target) liftClients(req *Request) {
	if len(req.Params) == 0 || t.Err() != nil {
		return
	}
	for _, flag := range []string{"clients", t.clientsFlag()} {
		value := req.Params[flag]
		// Only a parameter's range keeps the counterexample of --prove within the number that was asked.
		mayExceed := req.Prove && t.clientsFlag() == "" && value != request.Any
		if mayExceed || !t.NeedsProof(flag, value) {
			continue
		}
		req.Params = maps.Clone(req.Params)
		delete(req.Params, flag)
		if !req.Prove { // which is about any number already
			req.AnyClients = strings.ToLower(strings.TrimSpace(value))
		}
	}
}

// validateAnyClients rejects the settings that only the search of one size can honour.
func validateAnyClients(r *Request) error {
	if r.AnyClients == "" {
		return nil
	}
	if mostClients(r) < 1 {
		return &RequestError{"clients", r.AnyClients, errors.New("--clients must be a positive number, or any")}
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

// mostClients returns how many clients a counterexample to AnyClients may have.
func mostClients(r *Request) int {
	if r.AnyClients == request.Any {
		return math.MaxInt
	}
	most, _ := strconv.Atoi(r.AnyClients)
	return most
}

// RequireExactClients returns an error if the request needs a proof. It is for an analysis, named by
// user, that would otherwise answer for the default number of clients.
func (p *Plan) RequireExactClients(user string) error {
	asked := p.Request.AnyClients
	if asked == "" {
		return nil
	}
	allowed := "the model's own number of clients"
	if flag := p.Target.clientsFlag(); flag != "" {
		least, most := proof.Range(p.Target.Peek(), flag)
		allowed = fmt.Sprintf("--%s from %d to %d", flag, least, most)
	}
	return &RequestError{"clients", asked, fmt.Errorf("%s: %s needs %s; lockcheck check takes --clients %s", p.Target.Name, user, allowed, asked)}
}

// clients returns the number of clients in the plan's model, or 0 if it is unknown.
func (p *Plan) clients() int {
	if p.Target.clientsFlag() == "" && proof.VariesClients(p.Model, "") {
		_, fixed := proof.Range(p.Target.Peek(), "")
		return fixed
	}
	n, _ := strconv.Atoi(p.Settings.Params[p.Target.clientsFlag()])
	return n
}

// withClients returns the plan of p's request for exactly n clients.
func (p *Plan) withClients(n int) (*Plan, error) {
	if n == p.clients() {
		exact := *p
		exact.Request.AnyClients, exact.asked.AnyClients = "", ""
		return &exact, nil
	}

	req := p.Request
	req.AnyClients = ""
	change := subject.Change{Task: "--clients " + strconv.Itoa(n)}
	if flag := p.Target.clientsFlag(); flag != "" {
		change.Params = map[string]string{flag: strconv.Itoa(n)}
		p.overrideParams(&req, change.Params)
	}

	var exact *Plan
	var err error
	if sized := p.Target.sizedFor(n); sized != p.Target {
		exact, err = sized.newPlan(req, change)
	} else {
		exact, err = p.with(change)
	}
	if err != nil {
		return nil, err
	}

	// Unlike a check for advice, it stands in for the user's own.
	exact.Request.MustHold = p.Request.MustHold
	exact.used, exact.features = p.used, p.features
	exact.asked.Limits = p.asked.Limits
	return exact, nil
}

// sizedFor returns t if it can have n clients, and otherwise a resized copy. A parameter's range is
// exceeded only as far as a verdict needs it.
func (t *Target) sizedFor(n int) *Target {
	flag := t.clientsFlag()
	_, most := proof.Range(t.Peek(), flag)
	needsWiderRange := n > most && n <= verdict.LivenessClients
	if flag != "" && !needsWiderRange {
		return t.namingAtLeast(n)
	}

	resized := t.withModel(t.Peek().Clone())
	resized.resized = true
	resized.err = proof.Resize(resized.parsed, n)
	return resized
}

// namingAtLeast returns t, unless its model has names for fewer than n clients. Then it returns a copy
// without those names, which only decorate a trace.
func (t *Target) namingAtLeast(n int) *Target {
	if t.Err() != nil || !proof.LacksNames(t.Peek(), n) {
		return t
	}
	unnamed := t.withModel(t.Peek().Clone())
	unnamed.allowsBrokenTokens.Store(t.allowsBrokenTokens.Load())
	proof.DropNames(unnamed.parsed)
	return unnamed
}

// requestedClients returns the number that a request gives the parameter for the clients, or 0.
func (t *Target) requestedClients(req *Request) int {
	if len(req.Params) == 0 || t.Err() != nil {
		return 0
	}
	n, _ := strconv.Atoi(strings.TrimSpace(req.Params[t.clientsFlag()]))
	return n
}

// answersAnyClients reports whether res, which may be nil, is the result of a request with AnyClients.
func answersAnyClients(res *checker.Result) bool {
	return res != nil && res.Proof != nil && res.Proof.Asked != ""
}

// exactPlan returns the plan whose search gave the traces and counts of a result. That is p, unless it has AnyClients.
func (p *Plan) exactPlan(res *checker.Result) *Plan {
	if p.Request.AnyClients == "" || !answersAnyClients(res) {
		return p
	}
	if res.Verdict == checker.Unsafe {
		if exact, err := p.withClients(res.Proof.Clients); err == nil { // only a corrupt cache fails, and its traces too
			return exact
		}
	}
	exact, _ := p.withClients(p.clients())
	return exact
}
