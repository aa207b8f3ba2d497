package caveat

import (
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker/report/words"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// constant returns the value of the constant that has a role, or 0.
func constant(m *syntax.Model, role string) int {
	for _, d := range m.Consts {
		if d.Role == role {
			return int(d.Val)
		}
	}
	return 0
}

// nodes returns the size of the model's cluster, or 0.
func (c check) nodes() int {
	n, _ := strconv.Atoi(c.Settings.Params[c.FlagOf("nodes")])
	return n
}

// clients returns [report.Report.Clients]. Without a parameter, they are the members of the
// scalarset whose steps acquire the lock, or else of the only one that has steps.
func (c check) clients() int {
	if c.Asked.Prove || !c.Model.Annotated() {
		return 0
	} else if n, err := strconv.Atoi(c.Settings.Params[c.FlagOf("clients")]); err == nil {
		return n
	} else if !slices.ContainsFunc(c.Properties, words.LosesData) {
		return 0 // it need not be about a race: a model of renewals has one holder
	}
	for _, rules := range [][]*syntax.Rule{roles.Rules(c.Model, "acquire"), c.Model.Rules} {
		var actors []*murphi.Type
		for _, r := range rules {
			if len(r.Params) > 0 && r.Params[0].Type.Kind == murphi.Scalarset {
				actors = append(actors, r.Params[0].Type)
			}
		}
		if actors = slices.Compact(actors); len(actors) == 1 {
			return int(actors[0].Size)
		}
	}
	return 0
}

// tokenBound says where the model's tokens end, or returns "" if they do not.
func (c check) tokenBound() string {
	bound := constant(c.Model, "token-bound")
	switch {
	case bound == 0:
		return ""
	case c.nodes() == 0:
		return fmt.Sprintf("tokens up to %d", bound)
	}
	return fmt.Sprintf("%s and tokens up to %d", countNodes(c.nodes()), bound)
}

// quorumNote says how many nodes may be down while clients can still acquire the lock.
func (c check) quorumNote() []string {
	needed, nodes := constant(c.Model, "quorum"), c.nodes()
	if needed == 0 || needed > nodes {
		return nil
	}
	down := "none"
	if nodes > needed {
		down = strconv.Itoa(nodes - needed)
	}
	return []string{fmt.Sprintf("A client needs %d of %s, so %s may be down.", needed, countNodes(nodes), down)}
}

func countNodes(n int) string {
	if n == 1 {
		return "1 node"
	}
	return strconv.Itoa(n) + " nodes"
}
