package batch

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// ConfigEdits returns the changes to the checks of one suite file with which they read the places that
// are new, or that are ignored and have changed to a value that fails. The batch cannot run afterwards.
func (b *Batch) ConfigEdits(ctx context.Context, gate suite.Gate) (edits []suite.ConfigEdit) {
	for _, group := range b.pinGroups(gate) {
		found, differences := group.today(ctx, suite.Read)
		isLeftIgnored := func(place report.Occurrence) bool {
			return slices.ContainsFunc(differences, func(d report.Difference) bool { return d.Name == group.idOf(place).String() && !d.CanBeRead() })
		}
		for _, c := range group.changes(slices.DeleteFunc(found, isLeftIgnored)) {
			for _, p := range c.placements {
				if edit, isNeeded := group.editOf(p); isNeeded {
					edits = group.withEdit(edits, edit, p)
				}
			}
		}
	}
	return edits
}

// withEdit adds an edit once, although the checks of a matrix share their entry. A check that has changed
// keeps its new files for the next edit.
func (g *pinGroup) withEdit(edits []suite.ConfigEdit, edit suite.ConfigEdit, p placement) []suite.ConfigEdit {
	for i, earlier := range edits {
		switch {
		case earlier.Line != edit.Line || earlier.CopyFor != edit.CopyFor:
		case slices.Equal(earlier.Files, edit.Files):
			return edits
		case !p.isCopy:
			edits[i].Files = appendNew(earlier.Files, edit.Files[len(edit.Files)-1])
			return edits
		}
	}
	return append(edits, edit)
}

// today returns the places and their differences as a run of the gate finds them, or nil after an error.
// Unless the user's choice confirms them, the suspects count as new.
func (g *pinGroup) today(ctx context.Context, choice string) ([]report.Occurrence, []report.Difference) {
	if !g.gate.Pinned {
		return nil, nil
	}
	g.skip = gitIgnored(ctx, g.gate.File, nil)
	found, err := g.applyPins(ctx, "")
	if err != nil {
		return nil, nil
	}
	found = slices.DeleteFunc(found, g.predatesPlace)
	g.unconfirmed = g.suspects(ctx, found)
	if choice != suite.Ignored {
		g.unpin(g.unconfirmed)
	}
	return found, g.differences(ctx, found)
}

// Repin returns the pins that fit one file of the suite today. choice is [suite.Read] or
// [suite.Ignored] for the new places, and may be empty if there are none. One change can add both
// kinds of place, so a warning names each that gets the other pin. A file without pins gets
// lockcheck's guess. Only the choice [suite.Ignored] pins a place that is in doubt. A warning names each
// doubt, and each accepted change that fails or cannot be checked. The batch cannot run afterwards.
func (b *Batch) Repin(ctx context.Context, gate suite.Gate, choice string) (pins []suite.Pin, warnings []string, err error) {
	review := pinReview{choice: choice}
	for _, group := range b.pinGroups(gate) {
		own, err := group.repin(ctx, &review)
		if err != nil {
			return nil, nil, err
		}
		pins = append(pins, own...)
	}

	// The user says that the program reads a new place, but no check can read any of them.
	if review.firstUnread != nil && !review.readsNewPlace {
		return nil, nil, fmt.Errorf("%w, or give --update-pins=ignored", review.firstUnread)
	}
	return pins, review.warnings, nil
}

func (g *pinGroup) repin(ctx context.Context, review *pinReview) (pins []suite.Pin, err error) {
	_, differences := g.today(ctx, review.choice)
	if review.choice == suite.Read { // an ignored value that now fails counts as new
		g.gate.Pins = slices.DeleteFunc(slices.Clone(g.gate.Pins), func(pin suite.Pin) bool {
			isItsChange := func(d report.Difference) bool { return d.Name == idOfPin(pin).String() && d.CanBeRead() }
			return pin.Protocol == g.protocol && slices.ContainsFunc(differences, isItsChange)
		})
	}
	found, err := g.placesToPin(ctx, review.choice)
	if err != nil {
		return nil, err
	}

	stored, doubts := g.stored(), g.doubts()
	if !g.gate.Pinned {
		g.unconfirmed = g.suspects(ctx, found)
	}
	if !g.gate.Pinned || review.choice == suite.Ignored {
		doubts = withSuspects(doubts, g.unconfirmed)
	}
	review.noteDoubts(doubts, g.gate)
	for _, place := range found {
		id := g.idOf(place)
		settlesDoubt := slices.ContainsFunc(doubts, func(d report.Doubt) bool { return d.IsSettledBy(place) })
		if settlesDoubt && review.choice == suite.Ignored {
			place.Read = false
		}
		inDoubt := !place.Read && (settlesDoubt || slices.ContainsFunc(doubts, func(d report.Doubt) bool { return d.IsAbout(place) }))
		awaitsAnswer := inDoubt && review.choice != suite.Ignored
		isSettledDoubt := place.IsDoubt && !inDoubt
		if isNew(place, stored[id]) && (awaitsAnswer || isSettledDoubt) {
			differences = withoutPlace(differences, id)
			continue
		}
		userDecides := g.gate.Pinned && !place.Template
		if userDecides {
			if err := review.check(g, place, stored[id]); err != nil {
				return nil, err
			}
		}
		if place.Read {
			differences = withoutPlace(differences, id)
		}
		value := suite.Value{Text: pinOf(place, place.Read)}
		pins = append(pins, suite.Pin{Protocol: g.protocol, File: id.file, Key: id.key, Value: value, LockKey: place.LockKey})
	}
	review.noteAccepted(differences)
	return pins, nil
}

func withoutPlace(differences []report.Difference, id pinID) []report.Difference {
	return slices.DeleteFunc(differences, func(d report.Difference) bool { return d.Name == id.String() })
}

func appendNew(list []string, text string) []string {
	if slices.Contains(list, text) {
		return list
	}
	return append(list, text)
}

// placesToPin returns today's places, each marked as read or not by the stored pins and the user's
// choice. In a suite without pins, the marks are guesses.
func (g *pinGroup) placesToPin(ctx context.Context, choice string) (found []report.Occurrence, err error) {
	g.skip = gitIgnored(ctx, g.gate.File, nil)
	if g.gate.Pinned {
		found, err = g.applyPins(ctx, choice)
	} else {
		found, err = g.findPlaces(ctx)
	}
	if err != nil {
		return nil, cmp.Or(g.readError(), err) // the former has a position in the suite
	}

	// The values that are read for the first time must be valid.
	readsNewValues := !g.gate.Pinned || choice == suite.Read
	if readsNewValues {
		return found, g.readError()
	}
	return found, nil
}

// A pinReview collects the places whose new pins depart from the user's choice.
type pinReview struct {
	choice        string // the value of --update-pins
	warnings      []string
	readsNewPlace bool  // a check reads a new place, as the user chose
	firstUnread   error // about the first new place that no check reads, although the user chose that
}

// noteDoubts names the doubts that the update leaves open, or accepts.
func (r *pinReview) noteDoubts(doubts []report.Doubt, gate suite.Gate) {
	for _, d := range doubts {
		warning := d.Text + ". If that does not apply, say so with lockcheck compare " + phrase.Shell(gate.File) + " --update-pins=ignored"
		if r.choice == suite.Ignored {
			warning = "the gate now ignores this doubt: " + d.Text
		}
		r.warnings = appendNew(r.warnings, warning)
	}
}

// noteAccepted names the changes that the update accepts unread, although they fail or may.
func (r *pinReview) noteAccepted(differences []report.Difference) {
	for _, d := range differences {
		switch {
		case d.Trial.Fails():
			r.warnings = append(r.warnings, fmt.Sprintf("the gate now ignores %s, although %s", d.Name, d.Trial))
		case d.Trial == nil && d.Want != suite.Read && !strings.HasSuffix(d.Want, outsideChecks):
			const warning = "the gate accepts the change to %s unchecked; if it is in a template or for Kustomize, compare the rendered output"
			r.warnings = append(r.warnings, fmt.Sprintf(warning, d.Name))
		}
	}
}

// check compares a place with its stored pin and the user's choice. It returns an error if the
// update would stop reading a place, or decide a new one, without the user saying so.
func (r *pinReview) check(group *pinGroup, place report.Occurrence, stored string) error {
	noLongerRead := stored == suite.Read && !place.Read
	if noLongerRead && r.choice != suite.Ignored {
		return fmt.Errorf("%w, or give --update-pins=ignored", group.whyUnread(place))
	}
	if !isNew(place, stored) || group.predatesPlace(place) {
		return nil
	}

	id := group.idOf(place)
	switch {
	case r.choice == "":
		return fmt.Errorf("%s is new; say whether your program reads it, with --update-pins=read or --update-pins=ignored", id)
	case r.choice == suite.Read && place.Read:
		r.readsNewPlace = true
	case r.choice == suite.Read:
		why := group.whyUnread(place)
		r.firstUnread = cmp.Or(r.firstUnread, why)
		r.warnings = append(r.warnings, fmt.Sprintf("%v if your program reads it; for now it is pinned as ignored", why))
	case place.Read: // although the user chose "ignored"
		const warning = "%s is pinned as read, like the options beside it; if your program ignores it, change its pin to %q"
		r.warnings = append(r.warnings, fmt.Sprintf(warning, id, pinOf(place, false)))
	}
	return nil
}

// whyUnread says why no check reads a place, and what to do about it.
func (g *pinGroup) whyUnread(place report.Occurrence) error {
	id := g.idOf(place)
	if place.Selected {
		return fmt.Errorf("%s cannot be read as an option of this lock; correct it", id)
	}
	return fmt.Errorf("%s is in no check; add its file or its part to the config of a check in %s", id, phrase.Quote(g.gate.File))
}
