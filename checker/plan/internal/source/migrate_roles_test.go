package source

import (
	"io/fs"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

func TestReleasedCopiesKeepTheirLastingFaults(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	lasting := []string{"HoldUpKeepAlives", "LoseKeepAlives", "LoseSession", "LoseHeartbeat", "LoseRenewal"}
	for release, library := range specs.Releases() {
		files, _ := fs.Glob(library, "*.murphi")
		found := 0
		for _, file := range files {
			syntax.InspectRules(Load(Origin{Name: file, Fsys: library, File: file}).Model.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
				hasRole := r.HasRole("all-renewals") || r.HasRole("all-keep-alives")
				losesOneRenewal := strings.HasSuffix(r.Start.File, "redlock-validity-steps.murphi")
				if hasRole != (slices.Contains(lasting, r.Name) && !losesOneRenewal) {
					t.Errorf("%s of %s: %s has the roles %v", file, release, r.Name, r.Ann.Roles)
				}
				if hasRole {
					found++
				}
			})
		}
		if found == 0 {
			t.Errorf("%s has no lasting fault", release)
		}
	}
}
