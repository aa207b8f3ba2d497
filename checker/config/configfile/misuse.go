package configfile

import (
	"regexp"
	"slices"
	"strings"

	"lockcheck/specs"
)

// A call can have a lease and still be no lock. This file finds the arguments that show that.

// A Misuse is a mistake in the form of a [LockCall]'s options, with which a second client acquires at once.
type Misuse int

const (
	NoMisuse            Misuse = iota
	IgnoredOptions             // it writes its options in a form that the library ignores
	MaybeIgnoredOptions        // the same, but the file does not show which version or library it calls
)

func (f *lockFinder) misuseOf(site callSite, known *knownCall) (Misuse, *specs.Client) {
	for i := range known.Clients {
		client, owner := &known.Clients[i], known.clientOwners[i]()
		if f.hasForm(site, known, client.Form) {
			continue
		}
		isLibrary := f.tracer().matches(f.chainTo(site.name), owner)
		switch {
		case isLibrary && (client.Since == "" || f.showsStrictVersion(client, owner)):
			return IgnoredOptions, client
		case isLibrary, f.importsOnly(owner, known):
			return MaybeIgnoredOptions, client
		}
	}
	return NoMisuse, nil
}

// hasForm reports whether a call writes all its options as words, or else in one object and in the form's case.
func (f *lockFinder) hasForm(site callSite, known *knownCall, form specs.OptionsForm) bool {
	names := slices.Clone(known.Requires)
	for _, lease := range known.Leases {
		names = append(names, lease.Name)
	}
	isMiscased := func(arg argument) bool {
		if form == specs.LowerObject {
			return containsFold(names, arg.name) && arg.name != strings.ToLower(arg.name)
		}
		return containsFold(names, arg.name) && !isUpperCase(arg.name)
	}
	isOption := func(arg argument) bool {
		return containsFold(names, arg.name) || slices.ContainsFunc(names, func(name string) bool { return f.isWord(arg.value, name) })
	}

	hasObject := false
	for _, arg := range optionsOf(site, known) {
		options := f.flatten([]argument{arg}, 0)
		if !slices.ContainsFunc(options, isOption) {
			continue
		}
		open, _ := f.collection(arg.value)
		isObject := f.at(open).is("{")
		if hasObject || isObject == (form == specs.Words) || slices.ContainsFunc(options, isMiscased) {
			return false
		}
		hasObject = isObject
	}
	return true
}

// showsStrictVersion reports whether the file calls the method that a client's earlier versions lack,
// and does not ask for their behaviour.
func (f *lockFinder) showsStrictVersion(client *specs.Client, owner *regexp.Regexp) bool {
	isLibraryCall := func(i int) bool {
		return f.at(i-1).is(".") && f.at(i+1).is("(") && f.tracer().matches(f.chainTo(i), owner)
	}
	return !f.hasName(client.Unless...) && f.hasUse(client.ShownBy, "of "+client.Library, isLibraryCall)
}

// importsOnly reports whether, of all the libraries of a call, the file imports only one.
func (f *lockFinder) importsOnly(library *regexp.Regexp, known *knownCall) bool {
	return f.fileHas("only "+library.String(), func() (found bool) {
		for _, module := range f.imports.paths {
			path := "import " + module
			isLibrary := library.MatchString(path)
			if !isLibrary && known.owner().MatchString(path) {
				return false
			}
			found = found || isLibrary
		}
		return found
	})
}

// hasUse reports whether one of a name's tokens passes a test, which the phrase tells from other tests.
func (c *source) hasUse(name, phrase string, test func(token int) bool) bool {
	return c.fileHas(name+" "+phrase, func() bool { return slices.ContainsFunc(c.tokensByName()[name], test) })
}

// fileHas searches the file for a fact only once, however many calls ask.
func (c *source) fileHas(fact string, search func() bool) bool {
	if _, searched := c.facts[fact]; !searched {
		c.facts[fact] = search()
	}
	return c.facts[fact]
}
