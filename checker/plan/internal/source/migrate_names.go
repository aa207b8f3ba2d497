package source

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// releasedFiles are the SHA-256 sums of the library files of 0.1.0 that relied on
// names where today's have annotations. That release could include a part only
// from the model's own folder, so users keep copies of them.
var releasedFiles = []string{
	"7f1868c49c99355063e9646c3972869610dacd038303c18810ab19228677b405", // part/history.murphi
	"bfef98ba4d8a2de7004d84c902894297af26477c3472ba014733821529deb173", // part/properties.murphi
	"7a904d8c3455cdc74bf83f025c4635c3265e30d07f908b03a24fcdc1db4bf0ec", // part/queue.murphi
	"1a2c3ba1d5b386d3e883158e3a3d806a6ea0db2cda844f2a950433cf258bc133", // part/queue-moves.murphi
	"a6c1a64ebe96b707c08c3459e3664fbb9bc4a9a53358e8d900dabb5de343638d", // redlock.murphi
}

// releasedSources returns the files of m that are unchanged copies of those. They
// keep their meaning. An edited file is the user's, where names decide nothing.
func releasedSources(m *syntax.Model) map[string]bool {
	released := map[string]bool{}
	for _, s := range m.Sources {
		released[s.Name] = slices.Contains(releasedFiles, fmt.Sprintf("%x", sha256.Sum256([]byte(s.Text))))
	}
	return released
}

// annotateReleasedFiles adds the descriptions and the role that such copies lack.
func annotateReleasedFiles(m *syntax.Model) {
	released := releasedSources(m)
	for _, item := range m.Items {
		if !released[item.Place().Start.File] {
			continue
		}
		switch item := item.(type) {
		case *syntax.Rule:
			for i, q := range sharedProperties() {
				if q.name == item.Name {
					item.Ann.Severity, item.Ann.Means, item.Ann.Violation = i+1, q.means, q.violation
				}
			}
		case *syntax.VarDecl:
			if item.Name == "entry" {
				item.Role = "queue"
			}
		}
	}
}

// ApplyReleasedConditions decides when the properties of such copies apply. A
// `when` annotation could not, since they precede the parameters it would name.
func (l *Lock) ApplyReleasedConditions(declared []murphi.PropertyInfo, settings murphi.Settings) {
	var faults []string
	for _, f := range settings.Faults {
		faults = append(faults, f.Kind)
	}
	for i := range declared {
		if q := &declared[i]; l.released[q.Rule.Start.File] {
			q.Default = isDefault(q.Name, settings.Params, faults)
			q.Needs, q.Vacuous = isVacuous(q.Name, settings.Params)
		}
	}
}
