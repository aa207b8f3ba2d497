package configfile

import (
	"maps"
	"strings"
)

// names holds what a file declares. It knows no scopes, so a name stands for a value only
// if the whole file binds it once.
type names struct {
	definitions map[string]*definition // nil for a name that is bound in another way too
	// objects is like definitions, but keeps a name whose address is passed on; see contentOfVariable.
	objects    map[string]*definition
	types      map[string]bool
	read       map[string]bool // the names that the file refers to, outside its messages
	parameters map[string]bool
	module     bool // the file imports something, so it is no fragment
}

// A definition is the one assignment of a name.
type definition struct {
	*assignment
	constant bool // otherwise other code may change it
	flag     bool // it is the target of a Go flag

	evaluated, known bool
	result           value
	content          *content // see contentOfVariable
}

func isUpperCase(name string) bool { return name == strings.ToUpper(name) }

func (c *source) declarations() names {
	n := names{
		definitions: map[string]*definition{}, types: map[string]bool{}, parameters: map[string]bool{},
		read: map[string]bool{},
	}
	for i, t := range c.tokens {
		if t.isName() && c.at(i-1).is("class", "object", "interface", "module", "enum", "struct") {
			n.types[t.text] = true
		}
		n.module = n.module || t.is("import", "require")
	}
	for _, a := range c.assignments {
		if d := c.definition(a, n); d != nil {
			name := c.at(a.token).unquoted()
			if _, again := n.definitions[name]; again || a.value == (span{}) {
				d = nil
			}
			n.definitions[name] = d
		}
	}
	n.objects = maps.Clone(n.definitions)
	parametersEnd := 0
	for i, t := range c.tokens {
		if t.is("(") && i >= parametersEnd && c.opensParameters(i) {
			parametersEnd = c.closers[i]
		}
		d, declared := n.definitions[t.text]
		isDefinition := d != nil && d.token == i
		if !declared || isDefinition || !t.isName() {
			continue
		}
		if c.reads(i) && !c.isLogged(i) {
			n.read[t.text] = true
		}

		mayBeParameter := i < parametersEnd && !isUpperCase(t.text) && !c.at(i-1).is("=", ".")
		if c.isParameter(i) {
			n.parameters[t.text] = true
		}
		isRebound := n.parameters[t.text] || mayBeParameter || c.rebinds(i)
		if isRebound {
			n.definitions[t.text] = nil
		}
		if isRebound && !c.isAddressPassed(i) {
			n.objects[t.text] = nil
		}
	}
	return n
}

// reads is false where a name is only declared, or discarded as in Go's "_ = ttl".
func (c *source) reads(i int) bool {
	declares := c.at(i-1).is("var") || c.language == golang && c.precedesType(i)
	return !declares && (!c.at(i-1).is("=") || !c.at(i-2).is("_"))
}

var logFunction = pattern(`^(?:log|print|debug|info|warn|warning|error)(?:f|ln|s|w)?$`)

// isLogged reports whether the token at i is an argument of a message.
func (c *source) isLogged(i int) bool {
	bracket := c.parents[i]
	return c.at(bracket).is("(") && logFunction().MatchString(strings.ToLower(c.at(bracket-1).text))
}

// precedesType reports whether the name at i is declared, as a and b are in Go's "a, b time.Duration".
func (c *source) precedesType(i int) bool {
	last := i
	for last < i+maxExpression && c.at(last+1).is(",") && c.at(last+2).isName() {
		last += 2
	}
	return c.at(last+1).is("time", "int", "int64", "bool", "string") && c.at(last+1).line == c.at(last).line
}

// isParameter reports whether the name at i certainly declares a parameter. A constant may
// stand in the same brackets as a default or an argument.
func (c *source) isParameter(i int) bool {
	previous, next := c.at(i-1), c.at(i+1)
	for j := i - 1; c.language == python && j >= i-maxExpression && (c.at(j).isName() || c.at(j).is(",")); j-- {
		if c.at(j).is("lambda") {
			return true
		}
	}
	opensArrowFunction := next.is("=>") && c.language != scala
	opensJavaLambda := next.is("->") && c.language == java && !previous.is("case")
	if opensArrowFunction || opensJavaLambda {
		return true
	}
	bracket := c.parents[i]
	inObjectArgument := c.at(bracket).is("{") && c.at(bracket-1).is("(", ",")
	if c.language == javascript && inObjectArgument && !next.is(":") {
		bracket = c.parents[bracket] // ({ttl}) => ...
	}
	if !c.at(bracket).is("(") {
		return false
	}
	if previous.isName() { // its type or a modifier
		return next.is(",", ")", ":", "=") && !previous.is("in", "of", "is", "new", "await", "not", "and", "or", "if", "else", "typeof", "instanceof") && c.opensParameters(bracket)
	}
	return previous.is("(", ",", "{", "*") && (!previous.is("*") || c.at(i-2).is("(", ",")) && c.declaresFunction(bracket)
}

// declaresFunction is like opensParameters, but false for a call that a block follows.
func (c *source) declaresFunction(bracket int) bool {
	keywords := []string{"def", "func", "fun", "function", "fn"}
	name := c.at(bracket - 1)
	before := c.at(bracket - 2)
	after := c.at(c.closers[bracket] + 1)
	switch {
	case name.is(keywords...), before.is(keywords...), after.is("=>", "->"):
		return true
	case c.language == golang: // a method
		return before.is(")") && before.line == name.line && name.isName()
	}
	return c.language == javascript && !before.is("?", ".") && c.opensParameters(bracket) && !name.is("for")
}

// binding says how the file uses the name that an assignment declares.
func (c *source) binding(a *assignment) Binding {
	if binding, isUnread := c.unreadFlagBinding(a); isUnread {
		return binding
	}
	d, t := c.definition(a, c.names), c.at(a.token)
	switch {
	case d == nil || t.isString() || c.at(a.token-1).is("."):
		return Undeclared
	case c.names.parameters[t.text] && (d.constant || a.in.index < 0 && c.language != java):
		return Shadowed
	case c.names.read[t.text]:
		return Used
	case c.language == javascript && c.at(a.token-1).is("const", "let") && !c.at(a.token-2).is("export") && c.names.module:
		return Unreachable
	}
	return Unused
}

// definition returns nil if an assignment binds no name, as with a named argument.
func (c *source) definition(a *assignment, n names) *definition {
	i := a.token
	t, before := c.at(i), c.at(a.in.index-1)
	switch {
	case t.isString():
		if c.language == php && before.is("define") {
			return &definition{assignment: a, constant: true}
		}
		return nil
	case a.kind == Fallback:
		return &definition{assignment: a, flag: true}
	case a.kind == Call, a.value != span{} && !c.at(a.value.start-1).is("=", ":="):
		return nil
	case a.in.text == "(" && !before.is("const", "var"), c.at(i-1).is(".") && !n.isOwn(c.at(i-2).text):
		return nil
	}
	d := &definition{assignment: a, constant: isUpperCase(t.text) || c.at(i+1).is(":=") || a.in.text == "(" && before.is("const")}
	for j := i - 1; j >= i-maxModifiers && c.at(j).line == t.line && !c.at(j).is(";", "{", ")"); j-- {
		d.constant = d.constant || c.at(j).is("const", "final", "val", "readonly")
	}
	return d
}

// maxModifiers is the number of tokens before a name that may declare it constant.
const maxModifiers = 8

// isOwn reports whether a qualifier refers to this file, as self does in self.TTL.
func (n names) isOwn(qualifier string) bool {
	return n.types[qualifier] || token{text: qualifier}.is("this", "self", "cls", "static")
}

// opensParameters reports whether the bracket at i may open the parameters of a function.
func (c *source) opensParameters(i int) bool {
	for j := i - 1; j >= i-maxExpression && c.at(j).line == c.at(i).line && !c.at(j).is("{", "=", ";", ":"); j-- {
		if c.at(j).is("def", "func", "fun", "function", "fn", "class", "for", "foreach") {
			return true
		}
	}
	next := c.at(c.closers[i] + 1)
	return next.is("{", "=>", "->", "throws", ":") && !c.language.tuples && !c.at(i-1).is("if", "while", "switch", "when")
}

// rebinds reports whether the name at i gets a value other than by a plain assignment.
func (c *source) rebinds(i int) bool {
	previous, next := c.at(i-1), c.at(i+1)
	isIncremented := previous.is("++", "--") || next.is("++", "--")
	isBound := previous.is("for", "as", "lambda", "import", "ref", "out") || next.is("=>", "->")
	isBlockParameter := c.language == ruby && (previous.is("|") || next.is("|"))
	if isIncremented || isBound || isBlockParameter || c.isUnpacked(i) {
		return true
	}
	if c.isAddressPassed(i) { // the callee may write to it
		return true
	}
	j := i + 1
	for j < i+maxExpression && c.at(j).is(",") && c.at(j+1).isName() {
		j += 2
	}
	if c.language.tuples {
		return j > i+1 && c.at(j).is("=", ":=") && (c.language == golang || previous.line < c.at(i).line)
	}
	return previous.is("{", "[", ",") && c.at(j).is("}", "]") && c.at(j+1).is("=") // const {ttl} = options
}

func (c *source) isAddressPassed(i int) bool { return c.at(i-1).is("&") && c.at(i-2).is("(", ",") }

// isUnpacked reports whether the name at i is one of several that a Python loop binds, as in
// "for name, ttl in jobs".
func (c *source) isUnpacked(i int) bool {
	for j := i - 1; c.language == python && j >= i-maxExpression && !c.at(j).is("in"); j-- {
		if c.at(j).is("for") {
			return true
		}
		if !c.at(j).isName() && !c.at(j).is(",", "(", ")", "*") {
			break
		}
	}
	return false
}

// lookUp returns the definition of the name that ends a span, such as TTL or Limits.TTL.
func (c *source) lookUp(s span) *definition { return c.lookUpIn(c.names.definitions, s) }

func (c *source) lookUpIn(definitions map[string]*definition, s span) *definition {
	name := c.at(s.end - 1)
	for i := s.start; i < s.end; i++ {
		fits := c.at(i).isName()
		if (i-s.start)%2 == 1 { // names and dots alternate
			fits = c.at(i).is(".")
		}
		if !fits {
			return nil
		}
	}
	d := definitions[name.text]
	switch qualified := s.end-s.start > 1; {
	case d == nil || d.flag:
		return d
	case qualified:
		if !c.names.isOwn(c.at(s.end - 3).text) {
			return nil
		}
	case d.in.text == "{" && !isUpperCase(name.text) && (s.start < d.in.index || s.start > c.closers[d.in.index]):
		return nil // local to another block
	}
	return d
}

// label returns, for each token, the names of the functions, classes and variables that
// enclose it. It goes by indentation, which all the languages share.
func (c *source) label() []*Key {
	type level struct {
		indent int
		key    *Key
	}
	labels, open := make([]*Key, len(c.tokens)), []level{{-1, c.file.address}}
	for i, t := range c.tokens {
		if t.line > c.at(i-1).line && !t.is("{", ")") {
			indent := t.start - strings.LastIndexByte(c.text[:t.start], '\n') - 1
			for open[len(open)-1].indent >= indent {
				open = open[:len(open)-1]
			}
			if name := c.declared(i); name != "" {
				open = append(open, level{indent, open[len(open)-1].key.below(name)})
			}
		}
		labels[i] = open[len(open)-1].key
	}
	return labels
}

// declared returns the name that the line from token i on declares or assigns, or "".
func (c *source) declared(i int) string {
	for j := i; j < i+maxExpression && c.at(j).line == c.at(i).line; j++ {
		previous, t, next := c.at(j-1), c.at(j), c.at(j+1)
		switch {
		case t.is("(") && previous.is("func"):
			j = c.closers[j] // the receiver of a method
		case t.is("(", "{", "="):
			return ""
		case !t.isName() || t.is("func", "function", "self"):
		case previous.is("def", "class", "object", "module", "const", "let", "val", "var") && next.is("(", ":", "{", "<"), next.is("=", ":="),
			previous.is("def", "class", "object", "module"), next.is("(") && c.opensParameters(j+1) && !t.is("for", "foreach", "catch", "try"):
			return t.text
		}
	}
	return ""
}
