package murphi

import (
	"slices"

	"lockcheck/model/murphi/internal/analysis"
	"lockcheck/model/murphi/internal/diag"
	"lockcheck/model/murphi/internal/typecheck"
	"lockcheck/model/murphi/syntax"
)

// CheckOptions are the choices of a check that change what a model means.
type CheckOptions struct {
	// Consts overrides constants by name: a number, or the index of an enum
	// member (false is 0). An unknown name is an error.
	Consts map[string]int64
	// Symmetry says that the caller will treat scalarset values as
	// interchangeable: only then a plain model in which one of these types
	// is not gets a warning. [Type.Asymmetric] is filled in any case.
	Symmetry bool
}

// Check resolves the names and types of m in place and then runs the static
// analyses that make symmetry, ordinal ranks and history variables sound. It
// returns errors and warnings in source order. A model with errors must not be run.
func Check(m *syntax.Model, opt CheckOptions) syntax.Diagnostics {
	r := &diag.Reporter{}
	info := typecheck.Check(m, typecheck.Options{Consts: opt.Consts, FaultKinds: knownFaultKinds(m)}, r)
	if !r.Failed() { // a parameter with a type error has no values, so each use of it would be an error too
		checkPresets(m, r)
		checkImplications(m, r)
	}
	if !r.Failed() {
		analysis.Run(m, info, opt.Symmetry, r)
	}
	r.Diagnostics.Sort()
	return r.Diagnostics.Truncate()
}

// checkPresets checks the parameter values of variants, repairs and restrictions.
func checkPresets(m *syntax.Model, r *diag.Reporter) {
	infos, durations := Params(m), Durations(m)
	for _, d := range m.Head.Unset {
		durations = append(durations, DurationInfo{d.Flag(), d, TimeSpan})
	}
	check := func(at syntax.Node, what string, params []syntax.ParamValue) {
		given := map[string]bool{}
		for _, pv := range params {
			if given[pv.Flag] {
				r.Errorf(at, "annotation", "", "%s chooses %s twice", what, pv.Flag)
			}
			given[pv.Flag] = true
			if problem, hint := checkParam(infos, durations, pv.Flag, pv.Value); problem != "" {
				r.Errorf(at, "annotation", hint, "%s: %s", what, problem)
			}
		}
	}
	seen := map[string]bool{}
	for _, v := range m.Head.Variants {
		if seen[v.Name] {
			r.Errorf(v, "annotation", "", "there is already a variant %s", v.Name)
		}
		seen[v.Name] = true
		check(v, "variant "+v.Name, v.Params)
	}
	for _, repair := range m.Head.Repairs {
		check(repair, "repair", repair.Params)
	}
	for _, x := range m.Head.Exemptions {
		check(x, "not-applicable", x.Unless)
	}
	for _, proviso := range m.Head.Provisos {
		check(proviso, "assumption", proviso.Params)
	}
	for _, restriction := range m.Head.Restrictions {
		check(restriction, "restriction", restriction.Params)
	}
}

// checkImplications checks the features that the model's settings imply. It skips the library's parts,
// whose flag may be hidden by one of the user's.
func checkImplications(m *syntax.Model, r *diag.Reporter) {
	params := Params(m)
	check := func(at syntax.Node, feature syntax.ParamValue) {
		inLibrary := slices.ContainsFunc(m.Sources, func(s *syntax.Source) bool { return s.Library && s.Name == at.Place().Start.File })
		if feature.Flag == "" || inLibrary {
			return
		}
		isNumber := slices.ContainsFunc(params, func(p ParamInfo) bool { return p.Flag == feature.Flag && p.Values == nil })
		if isNumber {
			r.Errorf(at, "annotation", "", "implies: %s is a number, and a feature is a boolean or an enum", feature.Flag)
		} else if problem, hint := checkParam(params, nil, feature.Flag, feature.Value); problem != "" {
			r.Errorf(at, "annotation", hint, "implies: %s", problem)
		}
	}
	for _, d := range slices.Concat(m.Head.Durations, m.Head.Unset) {
		check(d, d.Implies)
	}
	for _, p := range params {
		check(p.Const.Param, p.Const.Param.Implies)
	}
}
