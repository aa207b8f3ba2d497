package resolve

import (
	"cmp"
	"fmt"
	"slices"

	"lockcheck/checker/plan/internal/source"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// Someone who gives --renew 10s has a lock that renews, and a SAFE for one that does not would mislead
// them. So a model can declare that a setting implies the feature that it describes.

// An Implication is a setting of a request, and the feature that it describes.
type Implication struct {
	Flag    string
	Feature syntax.ParamValue
}

// Origin is the entry of [request.Request.Origins] for the setting with this value.
func (x Implication) Origin(value string) string {
	return fmt.Sprintf("--%s %s turns on --%s %s", x.Flag, value, x.Feature.Flag, x.Feature.Value)
}

// WithFeatures returns a resolved request with the features that its settings turn on, and lists those.
func WithFeatures(lock *source.Lock, req request.Request) (changed request.Request, applied []Implication) {
	if len(req.Params) == 0 {
		return req, nil
	}
	normalize(&req, lock.Model)

	staysOff := map[string]string{}
	for _, x := range implications(lock, &req) {
		off, isOpen := OpenFeature(lock, &req, x.Feature)
		fromFile := slices.ContainsFunc(req.Sources, func(s report.Source) bool { return s.Flags[x.Flag] != "" })
		switch {
		case !isOpen:
		case fromFile || req.Literal:
			// A printed command gives the setting as a flag, and must still repeat this check.
			staysOff[x.Feature.Flag] = off
		default:
			req.Params[x.Feature.Flag] = x.Feature.Value
			req.Origins = append(slices.Clip(req.Origins), x.Origin(req.Params[x.Flag]))
			applied = append(applied, x)
		}
	}
	req.Params = subject.Merged(staysOff, req.Params)
	return req, applied
}

// implications returns the request's durations, and its choices other than the default, that imply a
// feature. A setting that the product does not have implies nothing. Nor does a duration of zero, which
// commonly means disabled.
func implications(lock *source.Lock, req *request.Request) (all []Implication) {
	entry := lock.Facts()
	add := func(flag, neutral string, feature syntax.ParamValue) {
		value, given := req.Params[flag]
		if given && value != neutral && feature.Flag != "" && !slices.Contains(entry.Omit, flag) {
			all = append(all, Implication{flag, feature})
		}
	}
	for _, d := range murphi.Durations(lock.Model) {
		value, err := d.Parse(req.Params[d.Flag])
		isZero := err == nil && value.Sign() == 0
		if !isZero {
			add(d.Flag, syntax.Never, d.Ann.Implies)
		}
	}
	for _, p := range murphi.Params(lock.Model) {
		add(p.Flag, cmp.Or(entry.Params[p.Flag], p.Default), p.Const.Param.Implies)
	}
	return all
}

// OpenFeature reports whether a feature is off only by default, so that no flag, variant or library entry
// has chosen its value. The first value of its parameter means off.
func OpenFeature(lock *source.Lock, req *request.Request, feature syntax.ParamValue) (off string, isOpen bool) {
	chosen := subject.Merged(lock.Facts().ParamsWith(req.Params), req.Params)
	chosen = subject.Merged(subject.VariantParams(lock.Model, req.Variant), chosen)
	if _, isChosen := chosen[feature.Flag]; isChosen {
		return "", false
	}
	for _, p := range murphi.Params(lock.Model) {
		offersValue := slices.Contains(p.Values, subject.Respell(feature.Value, p.Values))
		if p.Flag == feature.Flag && offersValue {
			return p.Default, p.Default == p.Values[0]
		}
	}
	return "", false
}
