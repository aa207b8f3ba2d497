package source

import (
	"strings"

	"lockcheck/model/murphi/syntax"
)

// lastingRoles gives the roles that the library's lasting faults lacked up to 0.11.0, by their released
// sentences, in which {} is the client. Without its role, such a fault would count as one lost message.
var lastingRoles = map[string]string{
	"the keep-alives of {} are held up":                  "all-keep-alives",
	"the keep-alives of {} are lost":                     "all-keep-alives",
	"{}'s keep-alives are delayed":                       "all-keep-alives",
	"{}'s keep-alives are lost":                          "all-keep-alives",
	"{}'s heartbeat is lost":                             "all-keep-alives",
	"{}'s heartbeats are lost until its session expires": "all-keep-alives",
	"the renewal of {} is lost":                          "all-renewals",
	"{}'s renewal is lost":                               "all-renewals",
}

// addLastingRoles migrates a copy of a released spec or part. A model that the user wrote may mean one
// message by the same words, so it is left alone.
func addLastingRoles(m *syntax.Model) {
	copiesSpec := len(m.Head.Family) > 0 && len(m.Head.Source) > 0
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		isCopy := copiesSpec || strings.Contains("/"+r.Start.File, "/part/")
		if !isCopy || r.Ann.Fault == nil || r.Ann.Say == nil {
			return
		}
		var sentence strings.Builder
		for _, piece := range r.Ann.Say.Pieces {
			sentence.WriteString(piece.Text)
			if piece.Expr != nil {
				sentence.WriteString("{}")
			}
		}
		if role := lastingRoles[sentence.String()]; role != "" && !r.HasRole(role) {
			r.Ann.Roles = append(r.Ann.Roles, role)
		}
	})
}
