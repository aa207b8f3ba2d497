package subject

import (
	"lockcheck/model/murphi/syntax"
)

// Selection returns the first `selects` annotation of a type-checked model whose constant is true, or
// nil. It chooses the properties of a request that names none.
func Selection(m *syntax.Model) *syntax.SelectsAnn {
	for _, d := range m.Consts {
		if d.Selects != nil && d.Val != 0 {
			return d.Selects
		}
	}
	return nil
}

// Refusal returns the reason why a type-checked model rejects its parameters with a `refuses`
// annotation, or "".
func Refusal(m *syntax.Model) string {
	for _, d := range m.Consts {
		if d.Refuses != "" && d.Val != 0 {
			return d.Refuses
		}
	}
	return ""
}
