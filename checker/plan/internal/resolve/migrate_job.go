package resolve

import (
	"slices"

	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// unmarkedRules returns the rules of the model's own file if only its parts say which steps follow
// the job, as in a copy of ttl.murphi from lockcheck 0.6.0. Otherwise it returns nil.
func unmarkedRules(m *syntax.Model) []*syntax.Rule {
	isInPart := func(r *syntax.Rule) bool { return r.Start.File != m.Sources[0].Name }
	afterJob := roles.Rules(m, "after-job")
	isOwn := func(r *syntax.Rule) bool { return !isInPart(r) }
	if afterJob == nil || slices.ContainsFunc(afterJob, isOwn) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(m.Rules), isInPart)
}
