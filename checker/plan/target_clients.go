package plan

import (
	"errors"
	"maps"
	"strconv"
	"strings"

	"lockcheck/checker/plan/internal/resolve"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
)

// ClientsFlag returns the parameter that sets the number of clients, or "".
func (t *Target) ClientsFlag() string {
	if flag := t.FlagOf("clients"); flag != "" {
		return flag
	}
	if flag := subject.ClientsFlag(t.Peek()); flag != t.FlagOf("nodes") {
		return flag
	}
	return ""
}

// NeedsProof reports whether a parameter asks for more clients than a search of the model can have:
// "any", or a number above its range. A model without such a parameter takes "clients" in this sense.
func (t *Target) NeedsProof(flag, value string) bool {
	own := t.ClientsFlag()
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
	_, most := subject.ClientRange(t.Peek(), own)
	return err == nil && most > 0 && asked > most
}

// AsksForProof reports whether a request has a number of clients for which [Target.NeedsProof].
func (t *Target) AsksForProof(req *request.Request) bool {
	lifted := *req
	t.liftClients(&lifted)
	return lifted.AnyClients != ""
}

// CheckParam is [murphi.CheckParam], but its problem with a number of clients also names "any", and
// that with a misplaced duration the right flag.
func (t *Target) CheckParam(flag, value string) (problem, hint string) {
	if err := resolve.MisplacedDuration(t.Peek(), flag, value); err != nil {
		return err.Error(), ""
	}
	problem, hint = murphi.CheckParam(t.Peek(), flag, value)
	if problem != "" && t.NeedsProof(flag, request.Any) {
		problem += "; --" + flag + " any asks for a proof"
	}
	return problem, hint
}

// mentionAnyClients gives an error about the number of clients the text of [Target.CheckParam].
func (t *Target) mentionAnyClients(e *request.RequestError) *request.RequestError {
	problem, hint := t.CheckParam(e.Flag, e.Value)
	if problem == "" || !t.NeedsProof(e.Flag, request.Any) {
		return e
	}
	return request.Invalid(e.Flag, e.Value, errors.New(strings.TrimSpace(t.Name+": "+problem+"\n"+hint)))
}

// liftClients moves a number of clients that needs a proof from the parameters to AnyClients.
// Such a request is planned with the default number, and package verdict then tries the proof.
func (t *Target) liftClients(req *request.Request) {
	if len(req.Params) == 0 || t.Err() != nil {
		return
	}
	for _, flag := range []string{"clients", t.ClientsFlag()} {
		value := req.Params[flag]
		// Only a parameter's range keeps the counterexample of --prove within the number that was asked.
		mayExceed := req.Prove && t.ClientsFlag() == "" && value != request.Any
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

// requestedClients returns the number that a request gives the parameter for the clients, or 0.
func (t *Target) requestedClients(req *request.Request) int {
	if len(req.Params) == 0 || t.Err() != nil {
		return 0
	}
	n, _ := strconv.Atoi(strings.TrimSpace(req.Params[t.ClientsFlag()]))
	return n
}
