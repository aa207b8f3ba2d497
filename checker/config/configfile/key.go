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

	written string // the name with a secret that Name conceals, or ""
	pinned  string // see Segment
	joined  bool   // a dot divides it from its parent
	inList  bool   // see Segment
	single  bool   // see IsSingleEntry
}

// IsSingleEntry reports whether k is an item of a list such as [{a: 1}, {b: 2}], which stands for one mapping.
func (k *Key) IsSingleEntry() bool { return k != nil && k.single }

// A Segment is a key as the file writes it, which may have dots.
type Segment struct {
	Name string
	// Pinned is the name in a pin, if that differs because the key is an address or is concealed.
	Pinned string
	InList bool // it stands for an item of a list
}

// Segments returns the whole path without splitting it at dots.
func (k *Key) Segments() (path []Segment) {
	for ; k != nil; k = k.Parent {
		s := Segment{k.Name, k.pinned, k.inList}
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

// WrittenPath is like Path, with what the names conceal. It may hold a secret, and must never be printed.
func (k *Key) WrittenPath(n int) []string {
	path := k.Path(n)
	for i := range slices.Backward(path) {
		path[i] = cmp.Or(k.written, k.Name)
		k = k.Parent
	}
	return path
}

// IsConcealed reports whether Name leaves out what may be a secret.
func (k *Key) IsConcealed() bool { return k.written != "" }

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
	pinned, joined := pinnedName(name), false
	name = withoutCredentials(name)
	for part := range strings.SplitSeq(name[max(0, len(name)-maxKeyLength):], ".") {
		if k.level() == maxKeys {
			k = k.Parent
		}
		k, joined = &Key{Parent: k, Name: part, depth: k.level() + 1, joined: joined}, true
	}
	k.pinned = pinned
	return k
}

func (k *Key) level() int {
	if k == nil {
		return 0
	}
	return k.depth
}

func (k *Key) root() *Key {
	for k.Parent != nil {
		k = k.Parent
	}
	return k
}

func (k *Key) endsWith(name string) bool {
	name = withoutCredentials(name)
	return strings.Join(k.Path(1+strings.Count(name, ".")), ".") == name
}

// place is a position in the tree of keys. Its first fields become those of a [Setting].
type place struct {
	key, address, whole *Key
	part                *Part
	job                 string

	offset  int  // lines before the embedded document
	inline  bool // the embedded document is a quoted string on line offset
	prose   bool // the text is meant for people
	aliased bool // an alias or a merge key led here
	xml     bool
	command bool // the settings are the words of a command line
	depth   int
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
		at.key = at.key.below(name)
		at.address = at.key
	} else {
		at.key, at.address = at.key.below(name), at.address.below(name)
	}
	return at
}

// item extends only the address.
func (at place) item(name string) place {
	if name != "" {
		at.address = at.address.below(name)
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
