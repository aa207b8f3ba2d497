package batch

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/suite"
)

// A pinGroup is the checks of one protocol in one file of a suite, which share their pins.
type pinGroup struct {
	*Batch
	gate     suite.Gate
	protocol string
	members  []int // of the checks
}

// A pinID names a place by its file, relative to the suite, and its key.
type pinID struct{ file, key string }

func (id pinID) String() string { return phrase.Quote(id.file) + ": " + id.key }

// outsideChecks ends the pin of a place that no check selects. If one later does, the place counts
// as new. Otherwise that check would silently ignore the very values that it was added for.
const outsideChecks = " (in no check)"

func (b *Batch) pinGroups(gate suite.Gate) (groups []*pinGroup) {
	for i, c := range b.checks {
		if c.At.File != gate.File || c.Request.ConfigFiles == nil {
			continue
		}
		n := slices.IndexFunc(groups, func(g *pinGroup) bool { return g.protocol == c.Protocol.Text })
		if n < 0 {
			n, groups = len(groups), append(groups, &pinGroup{Batch: b, gate: gate, protocol: c.Protocol.Text})
		}
		groups[n].members = append(groups[n].members, i)
	}
	return groups
}

func (g *pinGroup) idOf(file, key string) pinID {
	return pinID{fromSuite(report.Place{File: g.gate.File}, file), key}
}

// stored returns the pins in the suite.
func (g *pinGroup) stored() map[pinID]suite.Value {
	all := map[pinID]suite.Value{}
	for _, p := range g.gate.Pins {
		if p.Protocol == g.protocol {
			all[pinID{p.File, p.Key}] = p.Value
		}
	}
	return all
}

// pin tells the checks which places are read. With nil, they guess.
func (g *pinGroup) pin(read map[pinID]bool) {
	for _, i := range g.members {
		files := slices.Clone(g.checks[i].Request.ConfigFiles)
		for n := 0; n < len(files) && read != nil; n++ {
			files[n].Pins = map[string]bool{}
			file := g.idOf(verify.SplitConfig(files[n]).Name, "").file
			for id, isRead := range read {
				if id.file == file {
					files[n].Pins[id.key] = isRead
				}
			}
		}
		g.checks[i].Request.ConfigFiles = files
	}
}

func (g *pinGroup) occurrences() ([]report.Occurrence, error) {
	t, err := g.planner.target(&g.checks[g.members[0]])
	if err != nil {
		return nil, err
	}
	var reqs []verify.Request
	for _, i := range g.members {
		reqs = append(reqs, g.checks[i].Request)
	}
	return t.Occurrences(path.Dir(g.gate.File), g.gate.Exclude, reqs...)
}

// readable returns the first error in reading the checks' files.
func (g *pinGroup) readable() error {
	for _, i := range g.members {
		t, err := g.planner.target(&g.checks[i])
		if err == nil {
			_, err = t.Resolve(g.checks[i].Request)
		}
		if err != nil {
			return suite.ErrorList{locate(&g.checks[i], err)}
		}
	}
	return nil
}

// pinOf returns the pin that fits a place.
func pinOf(o report.Occurrence, read bool) string {
	switch {
	case read:
		return suite.Read
	case o.Selected || o.Template:
		return strings.TrimSpace(suite.Ignored + " " + o.Value)
	}
	return suite.Ignored + " " + o.Value + outsideChecks
}

// isNew reports whether the user has yet to say if a place is read.
func isNew(o report.Occurrence, pin string) bool {
	return pin == "" || o.Selected && strings.HasSuffix(pin, outsideChecks)
}

// survey returns today's places, and leaves the checks reading those that are pinned as read.
// The new ones are read if readNew says so.
func (g *pinGroup) survey(readNew bool) ([]report.Occurrence, error) {
	stored, read := g.stored(), map[pinID]bool{}
	for id, pin := range stored {
		read[id] = pin.Text == suite.Read
	}
	g.pin(read)
	found, err := g.occurrences()
	before := maps.Clone(read)
	for _, o := range found {
		if id := g.idOf(o.File, o.Key); isNew(o, stored[id].Text) {
			read[id] = readNew && !o.Template
		}
	}
	if err != nil || maps.Equal(before, read) {
		return found, err
	}
	g.pin(read)
	return g.occurrences()
}

// differences compares some places with the pins.
func (g *pinGroup) differences(found []report.Occurrence) (all []report.Difference) {
	stored := g.stored()
	add := func(id pinID, at report.Place, got string) {
		all = append(all, report.Difference{Severity: report.Error, From: "suite", Kind: "pin", Name: id.String(), Want: stored[id].Text, Got: got, At: at})
	}
	for _, o := range found {
		id, at := g.idOf(o.File, o.Key), report.Place{File: o.File, Line: o.Line, Column: 1}
		if pin := stored[id].Text; isNew(o, pin) {
			add(id, at, report.PinNew)
		} else if fits := pinOf(o, pin == suite.Read && o.Read); fits != pin {
			add(id, at, fits)
		}
		delete(stored, id)
	}
	for _, p := range g.gate.Pins {
		if id := (pinID{p.File, p.Key}); p.Protocol == g.protocol && stored[id].Text != "" {
			add(id, p.At, report.PinGone)
		}
	}
	return all
}

// comparePins gives each protocol's first check the differences from its pins.
func (b *Batch) comparePins() (errs suite.ErrorList) {
	for _, gate := range slices.DeleteFunc(slices.Clone(b.gates), func(gate suite.Gate) bool { return !gate.Pinned }) {
		for _, g := range b.pinGroups(gate) {
			found, err := g.survey(false)
			if err == nil {
				b.Comparison.Checks[g.members[0]].Differences = g.differences(found)
			} else if g.readable() == nil { // otherwise the check reports the error
				errs = append(errs, errorAt(b.checks[g.members[0]].At, err.Error()+"; list the folders that are not deployed under exclude"))
			}
		}
	}
	return errs
}

// Unpinned returns the files of the suite that check config files without pins.
func (b *Batch) Unpinned() (files []string) {
	for _, gate := range b.gates {
		if !gate.Pinned && b.pinGroups(gate) != nil {
			files = append(files, gate.File)
		}
	}
	return files
}

// Repin returns the pins that fit one file of the suite today. choice is [suite.Read] or
// [suite.Ignored] for the new places, and may be empty if there are none. A file without pins gets
// those that the reader proposes. The batch cannot run afterwards.
func (b *Batch) Repin(gate suite.Gate, choice string) (pins []suite.Pin, err error) {
	for _, g := range b.pinGroups(gate) {
		var found []report.Occurrence
		if gate.Pinned {
			found, err = g.survey(choice == suite.Read)
		} else {
			found, err = g.occurrences()
		}
		if err != nil || !gate.Pinned || choice == suite.Read {
			if err = cmp.Or(g.readable(), err); err != nil {
				return nil, err
			}
		}
		stored := g.stored()
		for _, o := range found {
			id := g.idOf(o.File, o.Key)
			pin := stored[id].Text
			wantsRead := pin == suite.Read && choice != suite.Ignored || isNew(o, pin) && choice == suite.Read
			switch {
			case !gate.Pinned || o.Template:
			case isNew(o, pin) && choice == "":
				return nil, fmt.Errorf("%s is new; say whether your program reads it, with --update-pins=read or --update-pins=ignored", id)
			case wantsRead && !o.Read && o.Selected:
				return nil, fmt.Errorf("%s cannot be read as an option of this lock; correct it, or give --update-pins=ignored", id)
			case wantsRead && !o.Read:
				return nil, fmt.Errorf("%s is in no check; add its file or its part to the config of a check in %s, or give --update-pins=ignored", id, phrase.Quote(gate.File))
			}
			pins = append(pins, suite.Pin{Protocol: g.protocol, File: id.file, Key: id.key, Value: suite.Value{Text: pinOf(o, o.Read)}})
		}
	}
	return pins, nil
}
