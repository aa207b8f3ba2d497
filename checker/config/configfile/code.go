package configfile

import (
	"cmp"
	"strings"
	"sync"
)

// source finds the values that stand beside a name in Go, Java, Python, JavaScript and
// languages like them. It needs only tokens and brackets, so a fragment will do.
type source struct {
	*parser
	language *language
	text     string
	tokens   []token
	file     place

	closers     []int // for the index of an opening bracket, that of its end
	parents     []int // for each token, the index of the bracket around it, or -1
	labels      []*Key
	assignments []*assignment // in file order
	byToken     map[int]*assignment
	byKey       map[*Key]*assignment
	valueKeys   map[int]*Key // the keys of the assignments, by the first token of their value
	names       names

	creations map[int]*Creation   // by the index of their bracket
	objects   map[int]*assignment // of object literals to variables, likewise
	jobNames  map[int]string      // see jobs

	tokensByName func() map[string][]int // see indexNames
	facts        map[string]bool         // see fileHas
}

// span is a range of tokens.
type span struct{ start, end int }

// An assignment gives a key the value of an expression. It is evaluated once all are
// known, since a constant may be declared after its use.
type assignment struct {
	key   *Key
	token int  // the name
	value span // empty if it is computed in some other way
	kind  Kind
	in    bracket
	// optional drops the assignment unless its value is known.
	optional bool
	spread   int // see [Setting.Spread]
}

// bracket is an open one.
type bracket struct {
	text         string
	index        int
	scope, outer *Key // the parent of the names in it, and of a method called on its result
}

// maxExpression is the number of tokens beyond which an expression is surely no literal.
const maxExpression = 40

// code adds the settings in source code. The key of each is its name, below the call or
// object literal that holds it.
func (p *parser) code(text string, l *language, at place) error {
	if at.key == nil {
		p.Code, p.language = true, l
	}
	if !l.isSupported() && at.key != nil {
		return errLanguage
	} else if !l.isSupported() {
		p.Foreign = l.name
		p.language = foreign
		l = foreign
	}
	c := &source{
		parser: p, language: l, text: text, tokens: tokenize(text, l), file: p.begin(at, nil), facts: map[string]bool{},
		byToken: map[int]*assignment{}, byKey: map[*Key]*assignment{}, valueKeys: map[int]*Key{},
	}
	c.tokensByName = sync.OnceValue(c.indexNames)
	if c.scan() {
		c.labels, c.names = c.label(), c.declarations()
		c.addCreations()
		c.jobNames = c.jobs()
		c.markSpreads()
		c.addAssignments()
		if at.key == nil {
			c.noteReplacingImports()
			c.addLockCalls()
		}
	}
	return nil
}

// scan collects the assignments. It returns false if the code is nested too deeply.
func (c *source) scan() bool {
	block := c.file.key.below("") // a variable is not a top-level key
	open := []bracket{{scope: block, index: -1}}
	c.closers = make([]int, len(c.tokens))
	c.parents = make([]int, len(c.tokens))
	var name *Key
	for i, t := range c.tokens {
		previous, in := c.at(i-1), open[len(open)-1]
		c.parents[i] = in.index
		switch {
		case t.isName() && previous.is(".") && name != nil:
			name = name.below(t.text)
			c.setting(i, name, in)
		case t.isName() || t.isString():
			name = in.scope.below(t.unquoted())
			c.setting(i, name, in)
		case t.is("(", "[", "{"):
			b := bracket{t.text, i, in.scope, in.scope}
			followsName := previous.isName() && !t.spaced
			isValue := previous.is("=", ":", ":=")
			if name != nil && (followsName || isValue) {
				b.scope, b.outer = name, name.Parent
			} else if t.is("{") && !previous.is("(", ",", "[") {
				b.scope = block
			}
			c.closers[i] = len(c.tokens)
			if open = append(open, b); len(open) > maxDepth {
				c.budget = -1
				return false
			}
		case t.is(")", "]", "}") && len(open) > 1:
			c.closers[in.index] = i
			if open = open[:len(open)-1]; !previous.isString() || !t.is("]") {
				name = in.outer
			}
		}
	}
	return true
}

func (c *source) at(i int) token {
	if i < 0 || i >= len(c.tokens) {
		return token{}
	}
	return c.tokens[i]
}

// setting collects the value, if any, that follows the name at i.
func (c *source) setting(i int, key *Key, in bracket) {
	previous, t, next := c.at(i-1), c.at(i), c.at(i+1)
	a := assignment{key: key, token: i, in: in}
	switch {
	case next.updates(), next.is("=", ":=") && c.inTuple(i, in):
	case next.is("=", ":="):
		a.value = c.expression(i+2, in)
	case t.isString() && next.is("]") && c.at(i+2).is("="):
		a.value = c.expression(i+3, in)
	case t.isName() && !previous.is(":") && c.afterType(i) > 0:
		a.value = c.expression(c.afterType(i), in)
	case next.is(":") && c.beginsEntry(i, in):
		a.value = c.expression(i+2, in)
		if typeName().MatchString(c.join(a.value.start, a.value.end)) {
			return
		}
	case t.isName() && in.text == "{" && previous.is("{", ",") && next.is(",", "}") && !c.language.hasSplat():
		a.value = span{i, i + 1} // JavaScript's {ttl} is {ttl: ttl}
	case t.isName() && next.is("(") && !previous.is("def", "func", "function", "fun", "void"):
		c.call(a)
		return
	case t.isString() && next.is(",") && in.text == "(" && !strings.ContainsAny(t.text, " %{"):
		// A property or flag with its name: put("ttl", 5) or getenv("TTL", 5).
		a.value = c.expression(i+2, in)
		if callee := strings.ToLower(in.scope.Name); !setter().MatchString(callee) {
			if !getter().MatchString(callee) {
				return
			}
			a.kind, a.optional = Fallback, true
			if shortFlag().MatchString(in.scope.Name) && c.at(a.value.end).is(",") {
				a.value = c.expression(a.value.end+1, in)
			}
		}
	case t.isString():
		c.quoted(t, in)
		return
	default:
		return
	}
	c.assign(a)
}

func (c *source) assign(a assignment) {
	c.assignments = append(c.assignments, &a)
	c.byToken[a.token], c.byKey[a.key] = &a, &a
	// The first argument of a call also counts as the value of a setter with the call's name.
	// An inner assignment comes later, and is the one that names the argument.
	c.valueKeys[a.value.start] = a.key
}

// inTuple reports whether the name at i is the last of several, as in "a, ttl = 1, 5".
func (c *source) inTuple(i int, in bracket) bool {
	return c.language.tuples && c.at(i-1).is(",") && (in.text != "(" || c.language == golang)
}

// beginsEntry reports whether a name before a colon is a key or a named argument.
func (c *source) beginsEntry(i int, in bracket) bool {
	previous := c.at(i - 1)
	if c.language == ruby { // its calls need no brackets
		colon := c.at(i + 1)
		return !previous.is("?", ".") && (!colon.spaced || c.text[colon.start] == '=')
	}
	return in.text != "" && (previous.is("{", ",", "(") || previous.is("[") && c.language == php || previous.line < c.at(i).line)
}

// quoted reads a string that consists of settings, such as a URL or SET wait_timeout = 600.
// Any other string, such as a message or an embedded file, only mentions them.
func (c *source) quoted(t token, in bracket) {
	matches := inString().FindAllStringSubmatchIndex(t.text, -1)
	if matches == nil {
		return
	}
	at, ends := c.file, indexLines(t.text)
	prose := at.prose || !onlySettings().MatchString(t.unquoted())
	at.cut = true
	for _, m := range matches {
		name := t.text[m[2]:m[3]]
		at.key, at.address = in.scope, c.file.address
		at.prose = prose || t.text[m[4]] == ':'
		c.add(at.below(name), t.line+ends.line(m[0])-1, t.text[m[6]:m[7]], Literal).Receiver = inStrings
	}
}

var (
	typeName     = pattern(`^(?:number|string|boolean|int|float|str|bool|Int|Long|Duration|timedelta|Optional\[.*)(?:\|\w+)*$`)
	setter       = pattern(`^(?:put|set|setproperty|setenv|define)$`)
	getter       = pattern(`^(?:get|env|duration|int|bool|string|setdefault)`)
	inString     = pattern(`([A-Za-z][\w.-]*)\\?"? ?([=:]) ?\\?['"]?((?:PT)?\d[\w.]*)`)
	onlySettings = pattern(`^\s*(?:(?:\S+ ?= ?\S+|-\S+|(?i:set|session|global|local))\s*)+$`)
)

// afterType returns the index of the value in "ttl: int = 5" or "var ttl int = 5", or 0.
func (c *source) afterType(i int) int {
	j, line := i+1, c.at(i).line
	isDeclaration := c.at(i-1).is("var", "const") || c.at(j).is("time", "int", "int64")
	typeComesFirst := c.language == csharp || c.language == php
	if c.at(j).is(":") {
		j++
	} else if !isDeclaration || typeComesFirst {
		return 0
	}

	mayBeGeneric := c.language == javascript && c.at(i-1).is("const", "let") // as in Partial<Options>
	for ; j < i+10 && c.at(j).line == line; j++ {
		t := c.at(j)
		if t.is("=") {
			return j + 1
		}
		isOfType := t.isName() || t.is(".", "[", "]", "|") || mayBeGeneric && t.is("<", ">")
		if !isOfType {
			break
		}
	}
	return 0
}

func (c *source) addAssignments() {
	for _, a := range c.assignments {
		at := c.file
		at.key, at.job = a.key, c.jobNames[a.in.index]
		at.address = c.labels[a.token]
		at = at.item(at.job)
		for _, key := range a.key.last(min(maxCodeKeys, a.key.level()-c.file.key.level())) {
			key.cut = key.cut || c.file.cut
			at.cut = key.cut
			if !at.address.endsWith(key.Name) { // the label of "ttl = 5" is its key too
				at = at.item(key.Name)
			}
		}
		at.address = cmp.Or(at.address, a.key) // all its names may be empty
		if s := c.addValue(at, a); s != nil {
			s.Spread, s.Receiver = a.spread, c.receiverOf(a)
		}
	}
}

// The [Setting.Receiver] of the settings that a program gets from its flags or environment, and of those in
// its strings, such as SET wait_timeout = 600.
const (
	FromOutside = "(outside)"
	inStrings   = "(strings)"
)

// receiverOf returns the [Setting.Receiver] of an assignment.
func (c *source) receiverOf(a *assignment) string {
	name, bracket := a.token, a.in.index
	switch {
	case a.kind == Fallback && c.at(name).isString():
		return FromOutside
	case c.at(name).isString() && c.at(name-1).is("(", "["): // put("ttl", 5) and options["ttl"] = 5
		name, bracket = bracket-1, c.parents[bracket]
	}

	chain, scope := c.chainTo(name), c.labels[a.token]
	isInBlock := bracket < 0 || c.at(bracket).is("{") && !c.opensObject(bracket) && a.in.scope.Name != c.at(bracket-1).text
	isStatement := isInBlock && !c.at(chain.first-1).is("=", ":=", "return")
	if !isStatement && a.kind != Fallback {
		return ""
	}
	if scope != nil && scope.Name == a.key.Name { // the label of "ttl = 5" is its key
		scope = scope.Parent
	}
	return scope.String() + " " + a.key.Parent.String()
}

// addValue evaluates an assignment. It returns the new setting, which is valid until the next call, or nil.
func (c *source) addValue(at place, a *assignment) *Setting {
	line := c.at(a.token).line
	if a.kind == Call {
		return c.add(at, line, "true", Call)
	}
	if v, ok := c.evaluate(a.value, 0); ok {
		s := c.add(at, line, v.String(), max(a.kind, v.kind))
		s.Expression, s.Binding = c.written(v, a), c.binding(a)
		s.Creation, s.Object = c.receivers(a)
		return s
	}
	if c.at(a.value.start).is("{") && a.value != (span{}) {
		return c.add(at, line, "", Collection)
	}
	if a.optional {
		return nil
	}
	s := c.add(at, line, "", Computed)
	s.Creation = c.creations[c.callAround(a.in.index)]
	s.IsLiteral = a.value != (span{}) && c.at(c.afterTypeName(c.bare(a.value))).is("{")
	if match := reference().FindStringSubmatch(c.join(a.value.start, a.value.end)); match != nil {
		s.Variable = match[1]
	}
	return s
}

var reference = pattern(`^(?:[&*]|this\.|self\.)?([A-Za-z_]\w*)$`)

// maxCodeKeys is the number of names, from the end of a key, that its address has.
const maxCodeKeys = 4

// jobs returns the name of each of ShedLock's jobs, by the index of the annotation's bracket.
func (c *source) jobs() map[int]string {
	jobs := map[int]string{}
	for _, a := range c.assignments {
		if a.key.Name == "name" && c.at(a.in.index-1).is("SchedulerLock") {
			v, _ := c.evaluate(a.value, 0)
			jobs[a.in.index] = withoutSecrets(cmp.Or(v.String(), c.at(a.value.end-1).unquoted()))
		}
	}
	return jobs
}

var operators = []string{"*", "+", "-", "/", ".", "?", "|", "&", "or"}

func (c *source) expression(start int, in bracket) span {
	continued := c.language == python && in.text != "" // a line end means nothing in its brackets
	return span{start, c.end(start, !continued)}
}

// end returns the index after an expression. A statement also ends with its line, unless
// an operator continues it.
func (c *source) end(start int, statement bool) int {
	depth, i := 0, start
	for ; i < len(c.tokens) && i < start+maxExpression; i++ {
		t, previous := c.at(i), c.at(i-1)
		continues := t.is(operators...) || previous.is(operators...)
		switch {
		case depth == 0 && t.is(",", ";", ")", "]", "}"), depth == 0 && statement && i > start && t.line > previous.line && !continues,
			depth == 0 && t.is("do") && c.language == ruby:
			return i
		case t.is("(", "[", "{"):
			depth++
		case t.is(")", "]", "}"):
			depth--
		}
	}
	return i
}

func (c *source) join(start, end int) string {
	var text strings.Builder
	for i := start; i < end; i++ {
		if t := c.at(i).text; len(t) <= maxKeyLength {
			text.WriteString(t)
		} else {
			text.WriteString("()")
		}
	}
	return text.String()
}
