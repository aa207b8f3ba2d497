package verify

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/verify/internal/advice/limits"
	"lockcheck/checker/verify/internal/subject"
	"lockcheck/checker/verify/internal/subject/relevance"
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

// origin is the entry of [Request.Origins] for the setting with this value.
func (x implication) origin(value string) string {
	return fmt.Sprintf("--%s %s turns on --%s %s", x.flag, value, x.feature.Flag, x.feature.Value)
}

// withFeatures returns a resolved request with the features that its settings turn on, and lists those.
func (t *Target) withFeatures(req Request) (changed Request, applied []implication) {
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
			req.Origins = append(slices.Clip(req.Origins), x.origin(req.Params[x.flag]))
			applied = append(applied, x)
		}
	}
	req.Params = subject.Merged(staysOff, req.Params)
	return req, applied
}

// noteUse records an implied feature. It keeps the warnings about ignored flags to those that the user
// gave: a setting is in use if its feature is.
func (p *Plan) noteUse(x implication) {
	if relevance.Uses(p.config(), x.feature.Flag) {
		p.used = append(p.used, x.flag)
	}
	p.used = append(p.used, x.feature.Flag)
	p.features = append(p.features, report.ChangedSetting{Flag: x.feature.Flag, Value: x.feature.Value})
}

// varying returns p with the features of some durations that a threshold or a map varies, so that
// each value gets the verdict that a check of it would. A name may be followed by "=" and a range.
func (p *Plan) varying(names ...string) (*Plan, error) {
	req := p.current()
	for _, name := range names {
		name, _, _ = strings.Cut(name, "=")
		d, exists := limits.DurationNamed(p.subject(), name)
		if !exists || req.Literal || slices.Contains(p.Target.entry().Omit, d.Flag) {
			continue
		}
		feature := d.Ann.Implies
		if _, isOpen := p.Target.openFeature(&req, feature); isOpen {
			req.Params = subject.Merged(req.Params, map[string]string{feature.Flag: feature.Value})
			req.Origins = append(slices.Clip(req.Origins), fmt.Sprintf("varying --%s turns on --%s %s", d.Flag, feature.Flag, feature.Value))
		}
	}
	if len(req.Params) == len(p.asked.Params) {
		return p, nil
	}
	return p.replan(req, sameFaults)
}

// implications returns the request's durations, and its choices other than the default, that imply a
// feature. A setting that the product does not have implies nothing. Nor does a duration of zero, which
// commonly means disabled.
func (t *Target) implications(req *Request) (all []implication) {
	entry := t.entry()
	add := func(flag, neutral string, feature syntax.ParamValue) {
		value, given := req.Params[flag]
		if given && value != neutral && feature.Flag != "" && !slices.Contains(entry.Omit, flag) {
			all = append(all, implication{flag, feature})
		}
	}
	for _, d := range murphi.Durations(t.Peek()) {
		value, err := d.Parse(req.Params[d.Flag])
		isZero := err == nil && value.Sign() == 0
		if !isZero {
			add(d.Flag, syntax.Never, d.Ann.Implies)
		}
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
