package caveat

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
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

// clients returns how many clients compete for the lock, or 0 if that is unknown or, as in a
// proof, any number.
func (c check) clients() int {
	if c.Request.Prove || !c.Model.Annotated() {
		return 0
	}
	if n, err := strconv.Atoi(c.Settings.Params[c.FlagOf("clients")]); err == nil {
		return n
	}
	if !slices.ContainsFunc(c.Properties, words.LosesData) {
		return 0 // it need not be about a race: a model of renewals has one holder
	}
	// Without a parameter, the clients are whoever acquires the lock, or else whoever takes steps.
	return cmp.Or(countActors(roles.Rules(c.Model, "acquire")), countActors(c.Model.Rules))
}

// countActors returns the size of the scalarset that some rules take as their first parameter, or
// 0 unless there is exactly one such type.
func countActors(rules []*syntax.Rule) int {
	var types []*syntax.Type
	for _, rule := range rules {
		if len(rule.Params) > 0 && rule.Params[0].Type.Kind == syntax.Scalarset {
			types = append(types, rule.Params[0].Type)
		}
	}
	types = slices.Compact(types)
	if len(types) != 1 {
		return 0
	}
	return int(types[0].Size)
}

// tokenBound names the highest token of a model that bounds them, or returns "". A SAFE is then
// restricted to the runs that need no higher one.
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
	needed := constant(c.Model, "quorum")
	nodes := c.nodes()
	if needed == 0 || needed > nodes {
		return nil
	}
	down := "none"
	if nodes > needed {
		down = strconv.Itoa(nodes - needed)
	}
	return []string{fmt.Sprintf("A client needs %d of %s, so %s may be down.", needed, countNodes(nodes), down)}
}

// concernsQuorum reports whether the request sets the size of the cluster, or a node can be out of reach.
func concernsQuorum(r *report.Report) bool {
	resized := slices.ContainsFunc(r.Config.Changed.Params, func(s report.ChangedSetting) bool {
		return s.Flag == "nodes" || s.Flag == "quorum"
	})
	return resized || r.Involves("restart") || r.Involves("partition")
}

func countNodes(n int) string {
	if n == 1 {
		return "1 node"
	}
	return strconv.Itoa(n) + " nodes"
}
