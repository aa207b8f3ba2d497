package batch

import (
	"path/filepath"
	"slices"
	"strings"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

// A value that no check reads needs a check that has its file, and that can read it beside its other
// values. This file finds those. A gate's trial and --update-pins=read both use them, so the two agree.

// A placement is a check that would read some places.
type placement struct {
	member int                  // the check that it is, or is a copy of
	files  []request.ConfigFile // with their selectors split off, and without pins
	isCopy bool
}

// A placer finds the placements of one file's places.
type placer struct {
	*pinGroup
	file string
	read map[pinID]bool // says that those places are read
}

// placements returns the checks that would read some places of one file, or else the first reason why none can.
func (p *placer) placements(places []report.Occurrence) (all []placement, firstErr error) {
	holders := slices.DeleteFunc(slices.Clone(p.members), func(i int) bool { return !slices.ContainsFunc(p.filesOf(i), p.isFile) })
	add := func(found []placement, err error) {
		for _, one := range found {
			if !slices.ContainsFunc(all, func(earlier placement) bool { return p.checkAlike(earlier, one) }) {
				all = append(all, one)
			}
		}
		if firstErr == nil {
			firstErr = err
		}
	}

	if len(holders) == 0 {
		for _, i := range p.members {
			add(p.adding(i, places[0].InLayer))
		}
		return all, firstErr
	}
	for _, i := range holders {
		if slices.ContainsFunc(places, func(place report.Occurrence) bool { return place.Selected }) {
			add(p.ifReadable(placement{member: i, files: p.filesOf(i)}))
		}
		for _, place := range places[:min(len(places), maxTrials)] {
			if !place.Selected {
				add(p.selecting(i, place))
			}
		}
	}
	return all, firstErr
}

func (g *pinGroup) filesOf(member int) (files []request.ConfigFile) {
	for _, file := range g.checks[member].Request.ConfigFiles {
		file = plan.SplitConfig(file)
		files = append(files, request.ConfigFile{Name: file.Name, Selector: file.Selector})
	}
	return files
}

func (p *placer) isFile(f request.ConfigFile) bool {
	return p.relativePath(f.Name) == p.relativePath(p.file)
}

// checkAlike reports whether b is a copy that asks the same of the same files as a.
func (g *pinGroup) checkAlike(a, b placement) bool {
	keyOf := func(p placement) string {
		check := &g.checks[p.member]
		req := check.Request
		req.ConfigFiles = p.files
		return request.Key(&req, request.Resources) + check.Expect.Text
	}
	return b.isCopy && keyOf(a) == keyOf(b)
}

// requestOf returns the request of a placement, in which read says which places count.
func (g *pinGroup) requestOf(p placement, read map[pinID]bool) request.Request {
	req := g.checks[p.member].Request
	req.ConfigFiles = g.withPins(p.files, read)
	return req
}

func (g *pinGroup) tryToRead(req request.Request) error {
	target, err := g.planner.target(&g.checks[g.members[0]])
	if err == nil {
		_, err = target.Read(req)
	}
	return err
}

// ifReadable returns a list with a placement, or why its files are refused.
func (p *placer) ifReadable(one placement) ([]placement, error) {
	if err := p.tryToRead(p.requestOf(one, p.read)); err != nil {
		return nil, err
	}
	return []placement{one}, nil
}

// adding returns the placements for a file that no check has. Source code joins a check. An overlay gets
// a copy, because it would hide the values that it overrides, which another environment may still use.
func (p *placer) adding(member int, isLayer bool) ([]placement, error) {
	own, added := p.filesOf(member), request.ConfigFile{Name: p.file}
	joined := placement{member: member, files: append(slices.Clip(own), added)}
	if isLayer {
		isOtherEnvironment := func(f request.ConfigFile) bool { return p.isSibling(f, own) }
		joined = placement{member, append(slices.DeleteFunc(slices.Clone(own), isOtherEnvironment), added), true}
	}
	if isLayer && slices.ContainsFunc(own, func(f request.ConfigFile) bool { return options.IsVariant(f.Name, p.file) }) {
		joined.files = slices.Insert(slices.Clone(own), 0, added) // it is their base
	}
	if p.tryToRead(p.requestOf(joined, p.read)) == nil {
		return []placement{joined}, nil
	}
	return p.ifReadable(placement{member, []request.ConfigFile{added}, true})
}

// isSibling reports whether f and the placer's file are variants of one of some files, as values-prod.yaml
// and values-test.yaml are of values.yaml.
func (p *placer) isSibling(f request.ConfigFile, files []request.ConfigFile) bool {
	isBase := func(base request.ConfigFile) bool {
		return options.IsVariant(f.Name, base.Name) && options.IsVariant(p.file, base.Name)
	}
	return !options.IsVariant(p.file, f.Name) && slices.ContainsFunc(files, isBase)
}

// selecting returns a copy of a check that selects a place which its selectors leave out.
func (p *placer) selecting(member int, place report.Occurrence) ([]placement, error) {
	own := p.filesOf(member)
	err := p.whyUnread(place)
	for _, selector := range place.Selectors {
		var files []request.ConfigFile
		for _, file := range own {
			if strings.HasPrefix(file.Selector, options.Exclusion) && !p.isFile(file) {
				files = append(files, file)
				continue
			}
			sharesSelector := func(f request.ConfigFile) bool { return p.isFile(f) && f.Selector == file.Selector }
			if p.isFile(file) || file.Selector != "" && slices.ContainsFunc(own, sharesSelector) {
				file.Selector = selector
			}
			files = append(files, file)
		}
		isSame := func(a, b request.ConfigFile) bool { return a.String() == b.String() }
		copied := placement{member, slices.CompactFunc(files, isSame), true}
		if err = p.tryToRead(p.requestOf(copied, p.read)); err == nil {
			return []placement{copied}, nil
		}
	}
	return nil, err
}

// editOf returns the change to the suite that a placement needs. It reports false if that needs none.
func (g *pinGroup) editOf(p placement) (_ suite.ConfigEdit, isNeeded bool) {
	edit := suite.ConfigEdit{Line: g.checks[p.member].At.Line}
	old := arguments(g.filesOf(p.member))
	for _, file := range p.files {
		isNew := !slices.Contains(old, file.String())
		file.Name = g.relativePath(file.Name)
		edit.Files = append(edit.Files, file.String())
		if p.isCopy && (isNew || edit.CopyFor == "") {
			edit.CopyFor = filepath.Base(file.String())
		}
	}
	return edit, !slices.Equal(old, arguments(p.files))
}

// arguments returns config files as the user writes them: FILE or FILE#PATH.
func arguments(files []request.ConfigFile) (names []string) {
	for _, f := range files {
		names = append(names, f.String())
	}
	return names
}
