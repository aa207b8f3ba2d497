package describe

import (
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// This file describes the version check, and its place beside a lock's own repair.

const (
	versionText   = "add a version column, and write only if it is unchanged since the read"
	versionLimits = "Limits: one record, a job that can be retried, no other side effects."
)

// OrLabel introduces the repair that comes second.
const OrLabel = "Or"

func versionCode(e *report.Exposure) []string {
	if e.Version == nil {
		return nil
	}
	return []string{"lockcheck code " + e.Recipe + " --part version-check"}
}

// versionFirst gives the version check, and then what protects the writes that it cannot.
func versionFirst(r *report.Report, verify bool) Facts {
	e := r.Exposure
	facts := Facts{}.With("Fix", prose.Capitalize(versionText), versionLimits)
	if verify {
		facts = facts.With(VerifyLabel, "lockcheck check "+e.Version.Command)
	}
	return facts.With(CodeLabel, versionCode(e)...).With(OrLabel, blindWrites(r)).With(CodeLabel, lockCode(r)...)
}

// fixesBlindWrites reports whether the lock's own repair protects the writes that depend on no read.
func fixesBlindWrites(e *report.Exposure) bool {
	return e.Fix != nil && (e.Fix.Fencing || addsSequence(e.Fix) || !e.NoToken && !e.Fenced)
}

// blindWrites says how to fence the writes that depend on no read.
func blindWrites(r *report.Report) string {
	const opening = "For writes that depend on no read"
	e := r.Exposure
	if fixesBlindWrites(e) {
		blind := *e.Fix
		if blind.Reading != nil && blind.Reading.Flags != "" {
			blind.Flags = strings.Replace(blind.Flags, " "+blind.Reading.Flags, "", 1)
		}
		blind.Reading = nil
		text := opening + ", " + prose.Uncapitalize(fixText(&blind, true))
		if left := breaking(e.Fix.Faults); len(left) > 0 {
			text += " That fails after " + phrase.Or(shortNames(r, left)) + "."
		}
		return text
	}
	stale, _ := words.PropertyOf(r.Model.File, "no-stale-write")
	if stale.Remedy == "" {
		return ""
	}
	return opening + ", " + prose.Uncapitalize(stale.Remedy)
}

// versionSecond gives the version check after a lock's own repair.
func versionSecond(e *report.Exposure) Facts {
	if e.Version == nil {
		return nil
	}
	return Facts{}.With(OrLabel, prose.Capitalize(versionText), versionLimits).With(CodeLabel, versionCode(e)...)
}

// ShortRepair names the best repair in a few words, for a table. It returns "" if there is none.
func ShortRepair(e *report.Exposure) string {
	switch fix := e.Best(); {
	case fix == nil && e.Replacement != nil:
		return prose.Uncapitalize(e.Replacement.Title)
	case fix == nil:
		return ""
	case e.VersionFirst:
		return "a version check in storage, for a job on one record"
	case fix.Fencing && fix.After == "":
		return "fencing tokens (" + fix.Flags + ")"
	case fix.After != "":
		return prose.Uncapitalize(instruction(fix.After)) + ", and " + prose.Uncapitalize(instruction(fix.Title)) + " (" + fix.Flags + ")"
	default:
		return prose.Uncapitalize(instruction(fix.Title)) + " (" + fix.Flags + ")"
	}
}
