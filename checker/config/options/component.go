package options

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/specs"
)

// A component is the program or job that a setting seems to belong to.
type component struct {
	resource string
	path     string          // the words of its keys, each followed by a space
	holder   *configfile.Key // in code, the call or literal
}

// A site says where a setting stands.
type site struct {
	component
	section string // the mapping or list that holds it
	prefix  string // the words of its own key that are not the product's

	external  bool // it is an argument or an environment variable
	container bool // it is in a Kubernetes container
	global    bool // every component inherits it
	template  bool // it applies only where it is merged
}

var (
	carriers      = strings.Fields("args arguments command entrypoint env envs environment flags opts vars")
	globalNames   = strings.Fields("common default defaults global globals shared")
	mainNames     = strings.Fields("controller manager operator")
	templateNames = strings.Fields("anchor anchors base definitions template templates x")
)

func isCarrier(name string) bool {
	return slices.ContainsFunc(splitWords(name), func(word string) bool { return slices.Contains(carriers, word) })
}

// ownWords returns the words of names that say whose settings they hold.
func (r *reader) ownWords(o specs.Option, names ...string) string {
	var text strings.Builder
	for _, word := range splitWords(strings.Join(names, " ")) {
		if !slices.Contains(structural, word) && !slices.Contains(r.vocabulary, word) && !concernsLock(o, word) {
			text.WriteString(word + " ")
		}
	}
	return text.String()
}

func (r *reader) site(c candidate) site {
	if _, known := r.sites[c.Address]; !known || c.in.Code {
		r.sites[c.Address] = r.newSite(c)
	}
	return r.sites[c.Address]
}

func (r *reader) newSite(c candidate) site {
	s := site{global: c.job == jobDefault}
	switch {
	case c.Job != "" && c.option.PerJob != nil:
		s.path = c.Job + " "
		return s
	case c.in.Code:
		s.resource, s.holder = c.in.name, c.Key.Parent
		return s
	case c.in.JSONPatch && c.Part.Kind == "": // its operations add to a resource
		s.external = true
		return s
	case c.in.Script:
		s.resource = c.in.name
	case c.Part.Kind != "":
		s.resource = r.resourceName(c.Part)
	}
	names := c.Address.Names()
	names = names[:max(0, len(names)-c.keys)]
	if c.keys == 1 && c.Address.Parent.IsSingleEntry() {
		names = names[:max(0, len(names)-1)]
	}
	s.section, s.prefix = Fold(strings.Join(names, " ")), r.ownWords(*c.option, c.extra)
	s.external = c.Argument || isVariableName(c.Key.Name) || len(names) > 0 && isCarrier(names[len(names)-1])
	if !s.external && c.in.keepsDots() && len(c.Address.Segments()) < len(c.Address.Names()) {
		s.section += "."
	}
	if len(names) > 0 && c.Part.Kind == "" {
		first := cmp.Or(append(splitWords(names[0]), "")...)
		s.template = names[0][0] == '_' || slices.Contains(templateNames, first) && names[0] != "x"
		s.global = s.global || !s.template && slices.Contains(globalNames, first)
	}
	if i := slices.Index(names, "containers"); i >= 0 && i+1 < len(names) {
		s.container, s.path = c.Part.Kind != "", r.ownWords(*c.option, names[:i]...)+names[i+1]+" "
		return s
	}
	if len(names) > 1 && names[0] == "services" {
		s.path = names[1] + " "
		return s
	}
	if i := slices.IndexFunc(names, func(name string) bool { return isCarrier(name) || isVariableName(name) }); i >= 0 && s.external {
		names = names[:i]
	}
	s.path = r.ownWords(*c.option, names...)
	return s
}

// resourceName is the same for a resource and for a patch that leaves out its namespace.
func (r *reader) resourceName(part *configfile.Part) string {
	id := part.Kind + "/" + part.Name
	if first := r.namespaces[id]; first != "" && part.Namespace != "" && part.Namespace != first {
		return id + "/" + part.Namespace
	}
	r.namespaces[id] = cmp.Or(r.namespaces[id], part.Namespace)
	return id
}

func isVariableName(name string) bool {
	return name == strings.ToUpper(name) && name != strings.ToLower(name)
}

// passesTo reports whether the settings at s also apply to the component at t. A container
// may read any ConfigMap. A chart passes its arguments to the components below them, and its
// top-level settings to its main program.
func (s site) passesTo(t site) bool {
	return s.global || !s.template && (t.container && !s.container || s.component == component{} && t.external && t.isMainProgram() ||
		s.external && (s.resource == t.resource || s.resource == "") && strings.HasPrefix(t.path, s.path))
}

// isMainProgram reports whether a component has a name that charts give to their main program.
func (s site) isMainProgram() bool {
	return s.resource == "" && s.path != "" &&
		!slices.ContainsFunc(strings.Fields(s.path), func(word string) bool { return !slices.Contains(mainNames, word) })
}

// isOtherServicesVariable reports whether c only passes a variable on to a Compose service,
// and all options are set in other services.
func (v *view) isOtherServicesVariable(c candidate) bool {
	return c.Kind == configfile.Placeholder && c.Variable == c.Key.Name && c.service() != "" && len(v.kept) > 0 &&
		!slices.ContainsFunc(v.kept, func(d candidate) bool { return d.service() == "" || d.service() == c.service() })
}

// service returns the Compose service that holds a setting, or "".
func (c candidate) service() string {
	if names := c.Address.Names(); c.in.isCompose() && len(names) > 2 && names[0] == "services" {
		return names[1]
	}
	return ""
}

// staysTogether reports whether a product takes the option in one place with its other such
// options. A server's limit does not, nor a feature that a special value turns off.
func staysTogether(o *specs.Option) bool {
	return o.Flag != "" && o.Values == nil && o.Beside == nil && o.PerJob == nil
}

// apart reports whether d configures another component than c.
func (r *reader) apart(c, d candidate) bool {
	if c.in.Code || d.in.Code || !staysTogether(c.option) || !staysTogether(d.option) {
		return false
	}
	s, t := r.site(c), r.site(d)
	return s.component != t.component && !s.passesTo(t) && !t.passesTo(s)
}

// completes reports whether d is in a section that the argument or variable c only adds to.
func (r *reader) completes(c, d candidate) bool {
	s, t := r.site(c), r.site(d)
	return s.component == t.component && s.external && !t.external
}
