package configfile

import (
	"regexp"
	"slices"
	"strings"
)

// Many libraries have a method called lock or set. This file finds out whose a call is, as far as one
// file shows it. It replaces the receiver by its type or value until it reaches an import or an unknown name.

// A tracer finds the origins of names.
type tracer struct {
	*source
	imports imports
	origins map[string]*nameOrigins
	steps   int // that the current question may still take
}

// An origin is a place that gives a name a type, a value or both. Each is the index of its first
// token, or 0. A parameter without a type has neither.
type origin struct{ declaredType, value int }

// nameOrigins holds the origins of one name.
type nameOrigins struct {
	asVariable map[*Key][]origin // by the label of the function or class that has them
	asField    []origin
}

// A chain is the names in an expression such as self.pool.client().lock.
type chain struct {
	names []string
	first int // the token of names[0]
}

const (
	maxChain = 12 // names
	// maxSteps bounds the work for one call, also if variables refer to each other.
	maxSteps = 32
)

// index stands in a chain for an index in Python, as in Django's caches["default"].
const index = "[]"

// isPlain reports whether the chain has only names, so that the same text means the same object.
func (ch chain) isPlain() bool { return ch.names[0] != "" && !slices.Contains(ch.names, index) }

// chainTo returns the chain that ends in the name at i. If it begins with an expression that is no
// name, such as a list, its first name is empty.
func (c *source) chainTo(i int) chain {
	ch := chain{[]string{c.at(i).text}, i}
	for c.at(ch.first-1).is(".", "::", `\`) {
		j := ch.first - 2
		for c.at(j).is("?", "!") && j > ch.first-5 { // a?.b and a!!.b
			j--
		}
		if c.at(j).is("]") && c.opensIndex(c.parents[j]) {
			ch.names = slices.Insert(ch.names, 0, index)
			j = c.parents[j] - 1
		}
		if c.at(j).is(")") && c.parents[j] >= 0 {
			open := c.parents[j]
			j = open - 1
			if isGroup := !c.at(j).isName() || c.at(j).is("return", "await"); isGroup {
				inner := c.chainFrom(open + 1)
				return chain{slices.Concat(inner.names, ch.names), inner.first}
			}
		}
		isAbsolute := c.at(ch.first-1).is(`\`) && (c.at(ch.first-1).spaced || !c.at(j).isName())
		if isAbsolute { // PHP's \Cache
			break
		}
		if !c.at(j).isName() || len(ch.names) >= maxChain {
			return chain{slices.Insert(ch.names, 0, ""), ch.first}
		}
		ch = chain{slices.Insert(ch.names, 0, c.at(j).text), j}
	}
	return ch
}

// opensIndex reports whether the token at i is the bracket of an [index] that directly follows a name.
func (c *source) opensIndex(i int) bool {
	return c.language == python && c.at(i).is("[") && !c.at(i).spaced && c.at(i-1).isName()
}

// chainFrom returns the chain with which the expression or type at i begins.
func (c *source) chainFrom(i int) chain {
	for skipped := 0; skipped < maxChain && c.at(i).is("new", "await", "&", "*", `\`, "?"); skipped++ {
		i++
	}
	ch := chain{first: i}
	for c.at(i).isName() && len(ch.names) < maxChain {
		ch.names = append(ch.names, c.at(i).text)
		i++
		if c.opensIndex(i) {
			ch.names = append(ch.names, index)
			i = c.closers[i] + 1
		}
		if c.at(i).is("(") {
			i = c.closers[i] + 1
		}
		if !c.at(i).is(".", `\`) {
			break
		}
		i++
	}
	if ch.names == nil {
		ch.names = []string{""}
	}
	return ch
}

// matches reports whether the file shows that a chain's path matches a pattern, whichever value
// its variables have. See [specs.Call.Owner].
func (t *tracer) matches(ch chain, re *regexp.Regexp) bool {
	t.steps = maxSteps
	return t.follow(ch, re)
}

func (t *tracer) follow(ch chain, re *regexp.Regexp) bool {
	t.steps--
	if t.steps < 0 {
		return false
	}
	origins, rest := t.originsOf(ch)
	if origins == nil {
		return re.MatchString(t.path(ch))
	}

	leadsThere := func(start int) bool {
		if start == 0 {
			return false
		}
		next := t.chainFrom(start)
		next.names = append(next.names, rest...)
		return t.follow(next, re)
	}
	for _, o := range origins {
		if !leadsThere(o.declaredType) && !leadsThere(o.value) {
			return false
		}
	}
	return true
}

func (t *tracer) path(ch chain) string {
	if module, imported := t.imports.paths[ch.names[0]]; imported {
		return strings.Join(slices.Concat([]string{"import " + module}, ch.names[1:]), ".")
	}
	return strings.Join(ch.names, ".")
}

// originsOf returns the origins of the variable or field that a chain begins with, and the names after it.
func (t *tracer) originsOf(ch chain) (origins []origin, rest []string) {
	root := ch.names[0]
	_, imported := t.imports.paths[root]
	mayHaveField := t.names.isOwn(root) || t.language == golang && !imported // Go's receivers have any name
	if mayHaveField && len(ch.names) > 2 {
		if origins := t.originsNamed(ch.names[1]).asField; origins != nil {
			return origins, ch.names[2:]
		}
	}
	if ch.first >= len(t.labels) || len(ch.names) == 1 || t.isTypeName(ch.first) {
		return nil, nil
	}

	variables := t.originsNamed(root).asVariable
	for scope := t.labels[ch.first]; ; scope = scope.Parent {
		if origins := variables[scope]; origins != nil {
			return origins, ch.names[1:]
		}
		if scope == nil {
			return nil, nil
		}
	}
}

// isTypeName reports whether the token at i begins a type of Go. A parameter or field may have
// the name of that type's package.
func (t *tracer) isTypeName(i int) bool {
	if t.at(i - 1).is("*") {
		i--
	}
	return t.language == golang && t.at(i-1).isName() && t.at(i-1).line == t.at(i).line && !t.at(i-1).is(statementWords...)
}

// statementWords are the keywords that may precede a name without being its type.
var statementWords = strings.Fields("and assert async await case const defer del else go if in instanceof is let new not of or " +
	"private protected public range readonly return static throw val var while with yield")

func (t *tracer) originsNamed(name string) *nameOrigins {
	if known := t.origins[name]; known != nil {
		return known
	}
	all := &nameOrigins{asVariable: map[*Key][]origin{}}
	t.origins[name] = all
	for _, i := range t.tokensByName()[name] {
		if t.at(i+1).is(".", "(") || t.imports.tokens[i] {
			continue
		}
		if t.at(i - 1).is("global") { // the function may give the module's variable any value
			all.asVariable[t.file.address] = append(all.asVariable[t.file.address], origin{})
		}
		o, binds := t.originAt(i)
		if !binds {
			continue
		}
		if t.isField(i, o) {
			all.asField = append(all.asField, o)
		}
		if !t.at(i - 1).is(".") {
			scope := t.scopeOf(i, o)
			all.asVariable[scope] = append(all.asVariable[scope], o)
		}
	}
	return all
}

// isField reports whether an origin of the name at i may be that of a field of the file's own classes.
func (t *tracer) isField(i int, o origin) bool {
	switch {
	case t.language == golang: // a field keeps its type
		return o.declaredType != 0 && t.at(t.parents[i]-1).is("struct")
	case t.at(i - 1).is("."):
		return t.names.isOwn(t.at(i - 2).text)
	}
	return o.declaredType != 0 || t.isClassLevel(i) // a constructor's parameter may declare one too
}

// isClassLevel reports whether the token at i stands directly in a class.
func (t *tracer) isClassLevel(i int) bool {
	label := t.labels[i]
	return label != nil && label.Name == t.at(i).text && label.Parent != nil && t.names.types[label.Parent.Name]
}

// scopeOf returns the label of the function or class in which the name at i is bound.
func (t *tracer) scopeOf(i int, o origin) *Key {
	label := t.labels[i]
	// An assignment labels its line with the name before the equals sign.
	hasOwnLabel := label != nil && o.value != 0 && label.Name == t.at(o.value-2).text
	if hasOwnLabel {
		return label.Parent
	}
	return label
}

// originAt reports whether the name at i is bound there, and to what.
func (t *tracer) originAt(i int) (o origin, binds bool) {
	if t.isAnnotation(i) {
		return origin{}, false
	}
	o.declaredType = t.typeAt(i)

	previous, next, open := t.at(i-1), t.at(i+1), t.parents[i]
	inBrackets := t.at(open).is("(")
	isKeyword := inBrackets && t.language == python
	switch {
	case inBrackets && t.declaresFunction(open):
		return o, previous.is("(", ",") || o.declaredType != 0 // a default is only one of its values
	case next.is("=", ":=") && !isKeyword:
		o.value = i + 2
	case o.declaredType != 0:
		o.value = t.afterType(i)
	default:
		return o, t.rebinds(i)
	}
	isSetLater := o.declaredType == 0 && t.at(o.value).is(nullWords...)
	return o, !isSetLater
}

// isAnnotation reports whether the name at i is a type or value that follows another name, as in "r: Redis".
func (t *tracer) isAnnotation(i int) bool {
	if t.at(i - 1).is("as") {
		return t.language != python
	}
	followsCondition := t.at(i-2).is("else", "try") || t.at(i-3).is("if", "elif", "not") // as in "if test: r = Fake()"
	return t.at(i-1).is(":") && t.at(i-1).line == t.at(i).line && !followsCondition
}

// typeAt returns the first token of the type that is declared for the name at i, or 0.
func (t *tracer) typeAt(i int) int {
	previous, name, next := t.at(i-1), t.at(i), t.at(i+1)
	continuesLine := t.at(i+2).line == name.line
	followsName := previous.isName() && previous.line == name.line
	followsType := followsName && !previous.is(statementWords...) && t.language != python
	switch {
	case t.language == golang: // r *redis.Client
		if continuesLine && (next.isName() || next.is("*")) {
			return i + 1
		}
	case followsType && next.is("=", ";", ",", ")", ":"): // RLock lock
		return t.chainTo(i - 1).first
	case next.is(":") && continuesLine && (followsName || !t.opensObject(t.parents[i])): // r: Redis
		return i + 2
	}
	return 0
}

var nullWords = []string{"None", "null", "NULL", "nil", "undefined"}
