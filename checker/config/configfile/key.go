package configfile

import (
	"cmp"
	"slices"
	"strings"
)

// Key is a name with the keys that enclose it. Dotted names are split into several.
type Key struct {
	Parent *Key // nil at the top level
	Name   string
	depth  int // 1 at the top level

	cut    bool // see IsCut
	joined bool // a dot divides it from its parent
	inList bool // see Segment
	single bool // see IsSingleEntry
	repeat int  // see Repeats
}

// Repeats tells apart the mappings that have one address, such as TOML's [[a]] or HCL's blocks. For each of
// the first few of [Key.Names], it returns the number of earlier mappings with that name.
func (k *Key) Repeats(names int) (counts []int) {
	for _, key := range k.last(maxKeys) {
		if key.Name != "" && len(counts) < names {
			counts = append(counts, key.repeat)
		}
	}
	return counts
}

// IsSingleEntry reports whether k is an item of a list such as [{a: 1}, {b: 2}], which stands for one mapping.
func (k *Key) IsSingleEntry() bool { return k != nil && k.single }

// A Segment is a key as the file writes it, which may have dots.
type Segment struct {
	Name   string
	IsCut  bool // see [Key.IsCut]
	InList bool // it stands for an item of a list
}

// Segments returns the whole path without splitting it at dots.
func (k *Key) Segments() (path []Segment) {
	for ; k != nil; k = k.Parent {
		s := Segment{k.Name, k.cut, k.inList}
		for k.joined && k.Parent != nil {
			k = k.Parent
			s.Name = k.Name + "." + s.Name
		}
		path = append(path, s)
	}
	slices.Reverse(path)
	return path
}

// maxKeys bounds the length of a path, and so the time to walk it.
const maxKeys = 2 * maxDepth

// Path returns the names of at most n keys, ending with this one.
func (k *Key) Path(n int) []string {
	var path []string
	for ; k != nil && len(path) < n; k = k.Parent {
		path = append(path, k.Name)
	}
	slices.Reverse(path)
	return path
}

// last returns at most n keys, ending with this one.
func (k *Key) last(n int) []*Key {
	if k == nil || n <= 0 {
		return nil
	}
	return append(k.Parent.last(n-1), k)
}

// IsCut reports whether the key was cut out of a value, as an argument is. Its name may then be part of a
// password, and only serves to recognize it. It must be neither printed nor stored.
func (k *Key) IsCut() bool { return k.cut }

var withoutSeparators = strings.NewReplacer("-", "", "_", "", ".", "")

// Fold returns a name without its case style.
func Fold(name string) string { return strings.ToLower(withoutSeparators.Replace(name)) }

// Names returns the whole path without its empty names.
func (k *Key) Names() []string {
	return slices.DeleteFunc(k.Path(maxKeys), func(name string) bool { return name == "" })
}

func (k *Key) String() string { return strings.Join(k.Names(), ".") }

// Within reports whether k is the very key outer, or below it.
func (k *Key) Within(outer *Key) bool {
	for k != nil && k != outer {
		k = k.Parent
	}
	return k == outer
}

func (k *Key) below(name string) *Key {
	holdsValue, joined := strings.ContainsAny(name, "=?&@;|"), false
	name = withoutAddress(name)
	for part := range strings.SplitSeq(name[max(0, len(name)-maxKeyLength):], ".") {
		if k.level() == maxKeys {
			k = k.Parent
		}
		k, joined = &Key{Parent: k, Name: part, depth: k.level() + 1, joined: joined, cut: holdsValue}, true
	}
	return k
}

func (k *Key) level() int {
	if k == nil {
		return 0
	}
	return k.depth
}

func (k *Key) endsWith(name string) bool {
	name = withoutAddress(name)
	return strings.Join(k.Path(1+strings.Count(name, ".")), ".") == name
}

// place is a position in the tree of keys. Its first fields become those of a [Setting].
type place struct {
	key, address, whole *Key
	part                *Part
	job                 string
	route               Route

	offset int  // lines before the embedded document
	inline bool // the embedded document is a quoted string on line offset
	prose  bool // the text is meant for people
	xml    bool
	cut    bool // the keys are cut out of a value
	depth  int
}

func (at place) line(n int) int {
	if at.inline {
		return at.offset
	}
	return at.offset + n
}

func (at place) below(name string) place {
	if at.key == at.part.root && strings.HasPrefix(name, "%") {
		if match := quarkusProfile().FindStringSubmatch(name); match != nil {
			at.part, name = at.part.forProfile(match[1]), match[2]
			if name == "" {
				return at
			}
		}
	}
	if at.address == at.key { // most files have no lists, and then the paths are one
		at.key = at.extend(at.key, name)
		at.address = at.key
	} else {
		at.key, at.address = at.extend(at.key, name), at.extend(at.address, name)
	}
	return at
}

// extend returns a key below another. If the place is inside a value, the new keys are cut out of that.
func (at place) extend(outer *Key, name string) *Key {
	inner := outer.below(name)
	for k := inner; at.cut && k.level() > outer.level(); k = k.Parent {
		k.cut = true
	}
	return inner
}

// item extends only the address.
func (at place) item(name string) place {
	if name != "" {
		at.address = at.extend(at.address, name)
	}
	return at
}

// inside enters a value that is replaced as a whole.
func (at place) inside() place {
	at.whole = cmp.Or(at.whole, at.address)
	return at
}

// isService reports whether a mapping defines a service of Compose.
func (at place) isService() bool {
	return at.address != nil && at.address.depth == 2 && at.address.Parent.Name == "services"
}

// isFunction reports whether a mapping defines a function of the Serverless Framework,
// CloudFormation or Terraform.
func (at place) isFunction() bool {
	if at.address == nil {
		return false
	}
	if at.key != nil && strings.HasPrefix(at.key.Name, "AWS::") {
		return strings.HasSuffix(at.key.Name, "::Function")
	}
	parent := at.address.Parent
	return parent != nil && (parent.Name == "functions" && parent.depth == 1 || parent.Name == "aws_lambda_function")
}
