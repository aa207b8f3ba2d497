package batch

import (
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
)

// A place is where the name of a lock's option occurs in a config file. lockcheck can only guess
// whether the user's program reads it, so a suite records the answer as a pin: "read", or "ignored"
// with today's value. The gate fails if a place is new or gone, or if an ignored value changes.

// A pinGroup is the checks of one protocol in one file of a suite, which share their pins.
type pinGroup struct {
	*Batch
	gate     suite.Gate // that file, with its pins
	protocol string
	members  []int // indexes of the checks

	skip        func(name string) bool // the files that the search for places leaves out
	caveats     report.CaveatList      // of the last such search
	read        map[pinID]bool         // see setRead
	unconfirmed []suspect              // of the last update
}

// A pinID names a place by its file, relative to the suite, and its key.
type pinID struct{ file, key string }

func (id pinID) String() string { return phrase.Quote(id.file) + ": " + id.key }

// outsideChecks ends the pin of a place that no check selects. If one later does, the place counts
// as new. Otherwise that check would silently ignore the very values that it was added for.
const outsideChecks = " (in no check)"

// pinGroups groups the checks of one suite file that read config files, by protocol.
func (b *Batch) pinGroups(gate suite.Gate) (groups []*pinGroup) {
	byProtocol := map[string]*pinGroup{}
	for i, check := range b.checks {
		if check.At.File != gate.File || check.Request.ConfigFiles == nil {
			continue
		}
		group := byProtocol[check.Protocol.Text]
		if group == nil {
			group = &pinGroup{Batch: b, gate: gate, protocol: check.Protocol.Text}
			byProtocol[group.protocol] = group
			groups = append(groups, group)
		}
		group.members = append(group.members, i)
	}
	return groups
}

// idOf returns the name under which the suite pins a place.
func (g *pinGroup) idOf(place report.Occurrence) pinID {
	return pinID{g.relativePath(place.File), place.Key}
}

// relativePath returns the path of a file from the suite's folder.
func (g *pinGroup) relativePath(file string) string {
	return fromSuite(report.Place{File: g.gate.File}, file)
}

// stored returns the text of each pin that the suite has for the group's protocol.
func (g *pinGroup) stored() map[pinID]string {
	pins := map[pinID]string{}
	for _, pin := range g.gate.Pins {
		if pin.Protocol == g.protocol {
			pins[pinID{pin.File, pin.Key}] = pin.Text
		}
	}
	return pins
}

// setRead tells the group's checks which places the program reads, so that they do not guess.
func (g *pinGroup) setRead(read map[pinID]bool) {
	g.read = read
	for _, i := range g.members {
		g.checks[i].Request.ConfigFiles = g.withPins(g.checks[i].Request.ConfigFiles, read)
	}
}

// withPins returns a copy of some files in which each says which of its places are read.
func (g *pinGroup) withPins(files []request.ConfigFile, read map[pinID]bool) []request.ConfigFile {
	files = slices.Clone(files)
	for n, file := range files {
		name := g.relativePath(plan.SplitConfig(file).Name)
		files[n].Pins = map[string]bool{}
		for id, isRead := range read {
			if id.file == name {
				files[n].Pins[id.key] = isRead
			} else { // it may load that file
				files[n].Pins[options.PinOfOtherFile(path.Join(path.Dir(g.gate.File), id.file), id.key)] = isRead
			}
		}
	}
	return files
}

// findPlaces searches the checks' files and the suite's folder for the protocol's options. It sets g.caveats.
func (g *pinGroup) findPlaces(ctx context.Context) ([]report.Occurrence, error) {
	target, err := g.planner.target(&g.checks[g.members[0]])
	if err != nil {
		return nil, err
	}

	var requests []request.Request
	for _, i := range g.members {
		requests = append(requests, g.checks[i].Request)
	}
	found, caveats, err := verify.SearchOptions(ctx, target, path.Dir(g.gate.File), g.gate.Exclude, g.skip, requests...)
	g.caveats = caveats
	return found, err
}

// doubts returns those that keep one of the checks from being SAFE.
func (g *pinGroup) doubts() (all []report.Doubt) {
	for _, i := range g.members {
		if target, err := g.planner.target(&g.checks[i]); err == nil {
			all = append(all, verify.Doubts(target, g.checks[i].Request)...)
		}
	}
	return all
}

// readError returns the first error in reading the checks' models and config files, or nil.
func (g *pinGroup) readError() error {
	for _, i := range g.members {
		check := &g.checks[i]
		target, err := g.planner.target(check)
		if err == nil {
			_, err = verdict.Resolve(target, check.Request)
		}
		if err != nil {
			return suite.ErrorList{locate(check, err)}
		}
	}
	return nil
}

// pinOf returns the text of the pin for a place. The pin of an ignored place includes its value,
// since no check would notice a change to that.
func pinOf(place report.Occurrence, read bool) string {
	switch {
	case read:
		return suite.Read
	case place.Selected || place.Template:
		return strings.TrimSpace(suite.Ignored + " " + place.Value)
	}
	return suite.Ignored + " " + place.Value + outsideChecks
}

// isNew reports whether the user has yet to say if a place is read. pin is its stored pin, or "".
func isNew(place report.Occurrence, pin string) bool {
	newlySelected := place.Selected && strings.HasSuffix(pin, outsideChecks)
	return pin == "" || newlySelected
}

// applyPins makes the checks read the places that are pinned as read, and returns today's places.
// choice decides the new places, as for [Batch.Repin]. If it is empty, they are not read.
func (g *pinGroup) applyPins(ctx context.Context, choice string) ([]report.Occurrence, error) {
	read := g.storedAsRead()
	g.setRead(read)
	found, err := g.findPlaces(ctx)
	if err != nil {
		return nil, err
	}
	g.migratePins(found)
	g.followMoves(found)

	// That search guessed at the new places, so it must be repeated once they are decided.
	decided := g.decideNewPlaces(found, g.storedAsRead(), choice)
	if maps.Equal(decided, read) {
		return found, nil
	}
	g.setRead(decided)
	return g.findPlaces(ctx)
}

// storedAsRead says of each stored pin whether its place is read.
func (g *pinGroup) storedAsRead() map[pinID]bool {
	read := map[pinID]bool{}
	for id, pin := range g.stored() {
		read[id] = pin == suite.Read
	}
	return read
}

// decideNewPlaces returns a copy of read that also says whether each new place is read.
func (g *pinGroup) decideNewPlaces(found []report.Occurrence, read map[pinID]bool, choice string) map[pinID]bool {
	readGroups := map[string]bool{}
	for _, place := range found {
		if place.Group != "" && read[g.idOf(place)] {
			readGroups[place.Group] = true
		}
	}

	stored := g.stored()
	decided := maps.Clone(read)
	for _, place := range found {
		id := g.idOf(place)
		if !isNew(place, stored[id]) {
			continue
		}
		switch {
		case place.IsDoubt: // Repin decides those that matter
		case g.predatesPlace(place): // the user's choice is about a change, so the checks guess, as without pins
		case place.Template: // it has no value to read
			decided[id] = false
		case choice == suite.Ignored:
			// A program that reads election.leaseDuration most likely reads election.retryPeriod too.
			decided[id] = readGroups[place.Group]
		default:
			decided[id] = choice == suite.Read
		}
	}
	return decided
}

// differences compares today's places with the stored pins, and returns those that are new, changed or gone.
// Each that has a value gets a [report.PinTrial].
func (g *pinGroup) differences(ctx context.Context, found []report.Occurrence) (all []report.Difference) {
	unmatched := g.stored()
	trials := g.tryChanges(ctx, found, maxTrials)
	add := func(id pinID, at report.Place, got string) {
		all = append(all, report.Difference{
			Severity: report.Error, From: "suite", Kind: "pin",
			Name: id.String(), Want: unmatched[id], Got: got, At: at, Trial: trials[id],
		})
	}

	for _, place := range found {
		id := g.idOf(place)
		at := report.Place{File: place.File, Line: place.Line, Column: 1}
		if got := changeOf(place, unmatched[id]); got != "" {
			add(id, at, got)
		}
		delete(unmatched, id)
	}

	for _, pin := range g.gate.Pins { // in the suite's order
		id := idOfPin(pin)
		isCured := strings.HasSuffix(pin.Key, report.DoubtPlace) // the gate is only surer without it
		isGone := pin.Protocol == g.protocol && unmatched[id] != ""
		if isGone && !isCured && !isObsolete(pin) {
			add(id, pin.At, report.PinGone)
		}
	}
	return all
}

// changeOf returns [report.PinNew], the pin that fits a place in place of the stored one, or "" if that fits.
func changeOf(place report.Occurrence, stored string) string {
	current := pinOf(place, stored == suite.Read && place.Read)
	switch {
	case place.IsDoubt && stored == "": // the check is not SAFE if it matters
	case isNew(place, stored):
		return report.PinNew
	case current != stored:
		return current
	}
	return ""
}

// comparePins applies the suite's pins, and compares them with today's files. Only the first check
// of each group gets the differences, so that each is reported once.
func (b *Batch) comparePins(ctx context.Context) (errs suite.ErrorList) {
	for _, gate := range b.gates {
		if !gate.Pinned {
			continue
		}
		for _, group := range b.pinGroups(gate) {
			first := group.members[0]
			group.skip = gitIgnored(ctx, gate.File, gate.Pins)
			found, err := group.applyPins(ctx, "")
			if ctx.Err() != nil {
				return nil // no check will run, so none can pass
			}
			if err != nil {
				if group.readError() == nil { // otherwise the check itself reports the error
					errs = append(errs, errorAt(b.checks[first].At, err.Error()+"; list the folders that are not deployed under exclude"))
				}
				continue
			}

			b.checks[first].Caveats = group.caveats
			for _, place := range found {
				if group.predatesPlace(place) {
					b.pinWarnings = appendNew(b.pinWarnings, missingPinWarning(place, gate))
				}
			}
			b.Comparison.Checks[first].Differences = group.differences(ctx, slices.DeleteFunc(slices.Clone(found), group.predatesPlace))
			group.doubtSuspects(group.suspects(ctx, found))
		}
	}
	return errs
}

// Unpinned returns the files of the suite that check config files without pins. Their gates would
// miss a new overlay or a renamed key.
func (b *Batch) Unpinned() (files []string) {
	for _, gate := range b.gates {
		if !gate.Pinned && b.pinGroups(gate) != nil {
			files = append(files, gate.File)
		}
	}
	return files
}
