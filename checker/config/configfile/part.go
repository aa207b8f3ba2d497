package configfile

import (
	"cmp"
	"go/build/constraint"
	"maps"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Part is one document of a file, or the keys of one profile in it.
type Part struct {
	Number                int    // of the document in the file, from 1
	Kind, Namespace, Name string // of a Kubernetes resource
	// Prefixed says that the profile is a prefix of the keys, as in Quarkus. Its values
	// then win wherever they stand in the file.
	Prefixed bool

	// Activations holds the profiles that the part turns on.
	Activations []Activation

	conditions map[string]string // by key, the profiles for which the part applies
	root       *Key              // that holds an embedded document
}

// An Activation is an entry of spring.profiles.include, or of a group of profiles.
type Activation struct {
	Group    string   // the profile that turns them on, or "" if they are always on
	Profiles []string // nil for a placeholder
	Line     int
}

// begin returns the place of a document's root. An embedded document stays part of the
// resource that holds it.
func (p *parser) begin(at place, root *yaml.Node) place {
	part := *at.part
	part.root = at.key
	part.conditions = nil
	part.Activations = nil
	if at.depth == 0 {
		p.Parts++
		part.Number = p.Parts
		if root != nil && field(root, "apiVersion").Value != "" {
			metadata := field(root, "metadata")
			part.Kind = withoutSecrets(field(root, "kind").Value)
			part.Namespace = withoutSecrets(field(metadata, "namespace").Value)
			part.Name = withoutSecrets(field(metadata, "name").Value)
		}
	}
	at.part = &part
	return at
}

// SameResource reports whether two parts describe one thing. A patch may leave out the
// namespace, and a name that a template fills in is unknown.
func (p *Part) SameResource(q *Part) bool {
	return p.Kind == q.Kind && p.Name == q.Name && (p == q || !placeholder().MatchString(p.Name)) &&
		(p.Namespace == q.Namespace || p.Namespace == "" || q.Namespace == "")
}

var (
	springProfile  = pattern(`(?i)^spring\.(?:profiles|config\.activate\.on-?(?:profile|cloud-?platform))$`)
	activation     = pattern(`(?i)^spring\.profiles\.(?:include|(default)|group\.([^[]+))(?:\[\d+\])?$`)
	quarkusProfile = pattern(`^%([\w,-]+)(?:\.(.+))?$`)
	profileName    = pattern(`[^\s!&|,()]+`)
)

// maxCondition is the length of the longest expression over profiles.
const maxCondition = 500

// maxActivations is the number of entries of a part's groups and includes that are read.
const maxActivations = 200

// noteProfile records a value if its key restricts the document to some profiles, or turns some on.
func (at place) noteProfile(value string, line int) {
	n := at.key.level() - at.part.root.level()
	if n < 2 || n > 4 || value == "" {
		return
	}
	key := strings.Join(at.key.Path(n), ".")
	value = withoutSecrets(value)
	if match := activation().FindStringSubmatch(key); match != nil && len(at.part.Activations) <= maxActivations {
		a := Activation{Group: match[1] + match[2], Line: at.line(line)}
		if len(at.part.Activations) == maxActivations {
			a.Group = "" // the rest is unknown
		} else if len(value) <= maxCondition && !placeholder().MatchString(value) {
			a.Profiles = profileName().FindAllString(value, -1)
		}
		at.part.Activations = append(at.part.Activations, a)
	}
	if springProfile().MatchString(key) && len(at.part.conditions[key]) < maxCondition {
		if at.part.conditions == nil {
			at.part.conditions = map[string]string{}
		}
		at.part.conditions[key] = strings.TrimPrefix(at.part.conditions[key]+","+value[:min(len(value), maxCondition)], ",")
	}
}

func (p *Part) forProfile(names string) *Part {
	q := *p
	q.Prefixed = true
	q.Activations = nil
	q.conditions = map[string]string{"%": names[:min(len(names), maxCondition)]}
	return &q
}

// Conditional reports whether the part applies only to some profiles.
func (p *Part) Conditional() bool { return p.conditions != nil }

// Condition returns the profiles and cloud platforms for which the part applies, as the file writes them.
func (p *Part) Condition() string {
	return strings.Join(slices.Sorted(maps.Values(p.conditions)), " and ")
}

// Profiles returns the profiles in the part's condition, and the groups that it defines, sorted.
func (p *Part) Profiles() []string {
	names := p.conditionNames(false)
	for _, a := range p.Activations {
		if a.Group != "" {
			names = append(names, a.Group)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Platforms returns the cloud platforms in the part's condition, sorted.
func (p *Part) Platforms() []string { return p.conditionNames(true) }

func (p *Part) conditionNames(platforms bool) (names []string) {
	for key, condition := range p.conditions {
		if strings.HasSuffix(strings.ToLower(key), "platform") == platforms {
			names = append(names, profileName().FindAllString(condition, -1)...)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

var springOperators = strings.NewReplacer("&", "&&", "|", "||", ",", "||")

// Applies reports whether the part's condition, such as "prod & !eu", holds for the active
// profiles. A malformed condition holds if it names one of them.
func (p *Part) Applies(active []string) bool {
	for _, condition := range p.conditions {
		// Go's build constraints have the same operators, but fewer characters in a name.
		named := false
		text := profileName().ReplaceAllStringFunc(condition, func(name string) string {
			named = cmp.Or(named, slices.Contains(active, name))
			return strconv.FormatBool(slices.Contains(active, name))
		})
		expr, err := constraint.Parse("//go:build " + springOperators.Replace(text))
		holds := named
		if err == nil {
			holds = expr.Eval(func(tag string) bool { return tag == "true" })
		}
		if !holds {
			return false
		}
	}
	return true
}
