package verify

import (
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/report"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Someone who gives --renew 10s has a lock that renews, and a SAFE for one that does not would mislead
// them. So a model can declare that a setting implies the feature that it describes.

// An implication is a setting of a request, and the feature that it describes.
type implication struct {
	flag    string
	feature syntax.ParamValue
}

// withFeatures returns a resolved request with the features that its settings turn on, and the flags of
// those settings.
func (t *Target) withFeatures(req Request) (changed Request, causes []string) {
	if len(req.Params) == 0 {
		return req, nil
	}
	normalize(&req, t.Peek())

	staysOff := map[string]string{}
	for _, x := range t.implications(&req) {
		off, isOpen := t.openFeature(&req, x.feature)
		fromFile := slices.ContainsFunc(req.Sources, func(s report.Source) bool { return s.Flags[x.flag] != "" })
		switch {
		case !isOpen:
		case fromFile || req.Literal:
			// A printed command gives the setting as a flag, and must still repeat this check.
			staysOff[x.feature.Flag] = off
		default:
			req.Params[x.feature.Flag] = x.feature.Value
			origin := fmt.Sprintf("--%s %s turns on --%s %s", x.flag, req.Params[x.flag], x.feature.Flag, x.feature.Value)
			req.Origins = append(slices.Clip(req.Origins), origin)
			causes = append(causes, x.flag)
		}
	}
	req.Params = subject.Merged(staysOff, req.Params)
	return req, causes
}

// implications returns the request's durations, and its choices other than the default, that imply a
// feature. A setting that the product does not have implies nothing.
func (t *Target) implications(req *Request) (all []implication) {
	entry := t.entry()
	add := func(flag, neutral string, feature syntax.ParamValue) {
		value, given := req.Params[flag]
		if given && value != neutral && feature.Flag != "" && !slices.Contains(entry.Omit, flag) {
			all = append(all, implication{flag, feature})
		}
	}
	for _, d := range t.Peek().Head.Durations {
		add(d.Flag(), syntax.Never, d.Implies)
	}
	for _, p := range murphi.Params(t.Peek()) {
		add(p.Flag, cmp.Or(entry.Params[p.Flag], p.Default), p.Const.Param.Implies)
	}
	return all
}

// openFeature reports whether a feature is off only by default, so that no flag, variant or library entry
// has chosen its value. The first value of its parameter means off.
func (t *Target) openFeature(req *Request, feature syntax.ParamValue) (off string, isOpen bool) {
	chosen := subject.Merged(t.entry().ParamsWith(req.Params), req.Params)
	chosen = subject.Merged(variantParams(t.Peek(), req.Variant), chosen)
	if _, isChosen := chosen[feature.Flag]; isChosen {
		return "", false
	}
	for _, p := range murphi.Params(t.Peek()) {
		offersValue := slices.Contains(p.Values, respell(feature.Value, p.Values))
		if p.Flag == feature.Flag && offersValue {
			return p.Default, p.Default == p.Values[0]
		}
	}
	return "", false
}
