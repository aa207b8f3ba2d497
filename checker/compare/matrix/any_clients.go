package matrix

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/bfs/property"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// With --clients any, each cell's own check attempts a proof. This file says what the table makes of those.

// needsProof reports whether a setting asks for more clients than some column can search. A column without
// the parameter counts only if all lack it; beside --clients 3 for the others, it has a gap.
func (t *Table) needsProof(s setting) bool {
	hasParam := func(c *column) bool {
		_, found := c.param(s.flag)
		return found
	}
	allLackIt := !slices.ContainsFunc(t.columns, hasParam)
	return slices.ContainsFunc(t.columns, func(c *column) bool { return (allLackIt || hasParam(c)) && c.NeedsProof(s.flag, s.value) })
}

// applyAnyClients is [Table.applyParam] for such a setting. A column whose range has the number searches it.
func (t *Table) applyAnyClients(s setting) error {
	t.req.InTable = true
	t.req.TableStates = t.req.MaxStates
	t.req.GatesLiveness = t.req.gatesLiveness()
	return t.apply(s, func(c *column) error {
		if c.NeedsProof(s.flag, s.value) {
			c.params[s.flag] = s.value
			return nil
		}
		_, err := c.setParam(s.flag, s.value)
		return err
	})
}

// markInapplicable shows n/a in an unproved cell whose fault cannot happen. Such a cell repeats the one
// without faults, and keeps its verdict. So it stays INCOMPLETE if that one is missing, or a gate names it.
func (t *Table) markInapplicable(r *row) {
	isUnproved := func(c *cell) bool { return c.Verdict == checker.Incomplete.String() }
	showsLackOfProof := slices.ContainsFunc(r.cells, func(c *cell) bool { return c.Faults == "none" && isUnproved(c) })
	if !showsLackOfProof || t.req.isGate() {
		return
	}
	for _, c := range r.cells {
		if isUnproved(c) && c.result.Qualifier().Mark == report.NotApplicable {
			c.Qualifier = c.result.Qualifier()
		}
	}
}

// noteProofs says what the table's proofs leave out or rest on.
func (t *Table) noteProofs() {
	var proved, restated []string
	for _, r := range t.rows {
		t.noteFurtherClients(r)
		for _, c := range r.cells {
			if c.proof().Views == 0 {
				continue
			}
			if c.Verdict == words.Safe {
				proved = append(proved, r.Name())
			}
			if c.proof().Model != "" {
				restated = append(restated, r.Name())
			}
		}
	}
	if proved != nil {
		t.Notes = append(t.Notes, t.whatIsProved(proved))
	}
	if restated != nil {
		t.Notes = append(t.Notes, "The proofs for "+phrase.And(slices.Compact(restated))+" rest on a restated model, which is tested, not proved.")
	}
}

// whatIsProved returns the note on the SAFE cells that have a proof, given the name of each one's row.
func (t *Table) whatIsProved(proved []string) string {
	note := "SAFE is proved for any number of clients"
	isSearched := func(c *cell) bool { return c.Verdict == words.Safe && c.proof().Views == 0 }
	if slices.ContainsFunc(t.rows, func(r *row) bool { return slices.ContainsFunc(r.cells, isSearched) }) {
		note = strings.Join(slices.Compact(proved), ", ") + ": " + note
	}
	return note + t.livenessSizes() + "."
}

// livenessSizes continues the note on proofs with the numbers of clients for which the SAFE cells cannot get stuck.
func (t *Table) livenessSizes() string {
	const usual = 3
	isLiveness := func(p checker.PropertyResult) bool { return p.Kind == property.Liveness || p.Kind == property.Deadlock }
	cellsBySize := map[int][]string{}
	for _, r := range t.rows {
		faults := map[int][]string{} // by number of clients
		for _, c := range r.cells {
			if c.Verdict == words.Safe && c.proof().Views > 0 && slices.ContainsFunc(c.result.Report.Result.Properties, isLiveness) {
				size := min(c.proof().LivenessClients, usual)
				faults[size] = append(faults[size], c.Faults)
			}
		}
		for size, kinds := range faults {
			cellsBySize[size] = append(cellsBySize[size], r.Name()+" under --faults "+phrase.Or(kinds))
		}
	}

	var clauses []string
	for _, size := range slices.Backward(slices.Sorted(maps.Keys(cellsBySize))) {
		clause := fmt.Sprintf("with %d clients", size)
		switch size {
		case 0:
			clause = "with the model's own clients"
		case 1:
			clause = "with 1 client"
		}
		if size < usual {
			clause += " for " + strings.Join(cellsBySize[size], "; ")
		}
		clauses = append(clauses, clause)
	}
	if clauses == nil {
		return ""
	}
	return ", but whether a lock can get stuck was checked only " + strings.Join(clauses, ", and ")
}

// noteFurtherClients names the cells of a row whose violation takes more clients than the default.
func (t *Table) noteFurtherClients(r *row) {
	faults := map[int][]string{} // by number of clients
	for _, c := range r.cells {
		if proof := c.proof(); c.Verdict == words.Unsafe && proof.Clients > proof.Default {
			faults[proof.Clients] = append(faults[proof.Clients], c.Faults)
		}
	}
	for _, clients := range slices.Sorted(maps.Keys(faults)) {
		t.Notes = append(t.Notes, fmt.Sprintf("The counterexample for %s has %d clients under --faults %s.", r.Name(), clients, phrase.Or(faults[clients])))
	}
}

// proof returns the cell's attempt at a proof, or the zero value.
func (c *cell) proof() checker.Proof {
	if c.result.Report == nil || c.result.Report.Result.Proof == nil {
		return checker.Proof{}
	}
	return *c.result.Report.Result.Proof
}

// gatingTheRest says what to do about a gate that is open for lack of a proof, or returns "".
func (t *Table) gatingTheRest() string {
	isUnproved := func(c *cell) bool {
		if c.result.Report == nil {
			return false
		}
		res := c.result.Report.Result
		return res.AwaitsProof() && !res.CutShort() && c.result.Open() && !c.result.Failed()
	}
	var locks []string
	for _, r := range t.rows {
		if slices.ContainsFunc(r.cells, isUnproved) {
			locks = append(locks, r.Name())
		}
	}
	if locks == nil {
		return ""
	}
	return "A cell without a proof cannot pass. Gate " + phrase.And(locks) + " without --clients. " +
		"To gate the proved cells for any number, name only their locks and --faults in another command."
}
