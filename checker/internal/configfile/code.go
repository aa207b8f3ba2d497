package configfile

import "strings"

// source finds the values that stand beside a name in Go, Java, Python, JavaScript and
// languages like them. It needs only tokens and brackets, so a fragment will do.
type source struct {
	*parser
	tokens []token
	file   place
}

// bracket is an open one.
type bracket struct {
	text         string
	scope, outer *Key // the parent of the names in it, and of a method called on its result
}

// maxExpression is the number of tokens beyond which an expression is surely no literal.
const maxExpression = 40

// code adds the settings in source code. The key of each is its name, below the call or
// object literal that holds it.
func (p *parser) code(text string, s syntax, at place) {
	p.Code = p.Code || at.key == nil
	c, block := source{p, tokenize(text, s), at}, at.key.below("") // a variable is not a top-level key
	open := []bracket{{scope: block}}
	var name *Key
	for i, t := range c.tokens {
		previous, in := c.at(i-1), open[len(open)-1]
		switch {
		case t.isName() && previous.is(".") && name != nil:
			name = name.below(t.text)
			c.setting(i, name, in)
		case t.isName() || t.isString():
			name = in.scope.below(t.unquoted())
			c.setting(i, name, in)
		case t.is("(", "[", "{"):
			b := bracket{t.text, in.scope, in.scope}
			if name != nil && (previous.isName() && !t.spaced || previous.is("=", ":", ":=")) {
				b.scope, b.outer = name, name.Parent
			} else if t.is("{") && !previous.is("(", ",", "[") {
				b.scope = block
			}
			open = append(open, b)
		case t.is(")", "]", "}") && len(open) > 1:
			if open = open[:len(open)-1]; !previous.isString() || !t.is("]") {
				name = in.outer
			}
		}
	}
}

func (c source) at(i int) token {
	if i < 0 || i >= len(c.tokens) {
		return token{}
	}
	return c.tokens[i]
}

// setting adds the value, if any, that follows the name at i.
func (c source) setting(i int, key *Key, in bracket) {
	previous, t, next := c.at(i-1), c.at(i), c.at(i+1)
	switch {
	case next.is("=", ":="):
		c.assign(key, t.line, c.expression(i+2), Literal)
	case next.is("+=", "-=", "*=", "/=", "||=", "??="):
		c.assign(key, t.line, "()", Literal)
	case t.isString() && next.is("]") && c.at(i+2).is("="):
		c.assign(key, t.line, c.expression(i+3), Literal)
	case t.isName() && !previous.is(":") && c.afterType(i) > 0:
		c.assign(key, t.line, c.expression(c.afterType(i)), Literal)
	case next.is(":") && in.text != "" && (previous.is("{", ",", "(") || previous.line < t.line):
		if value := c.expression(i + 2); !typeName().MatchString(value) {
			c.assign(key, t.line, value, Literal)
		}
	case t.isName() && next.is("(") && !previous.is("def", "func", "function", "fun", "void"):
		c.call(i, key)
	case t.isString() && next.is(",") && in.text == "(" && !strings.ContainsAny(t.text, " %{"):
		// A property or flag with its name: put("ttl", 5) or getenv("TTL", 5).
		if callee := strings.ToLower(in.scope.Name); setter().MatchString(callee) {
			c.assign(key, t.line, c.expression(i+2), Literal)
		} else if _, ok := literal(c.expression(i + 2)); ok && getter().MatchString(callee) {
			c.assign(key, t.line, c.expression(i+2), Fallback)
		}
	case t.isString():
		for _, match := range assignment().FindAllStringSubmatch(t.text, -1) {
			c.add(place{key: in.scope.below(match[1]), offset: c.file.offset, inline: c.file.inline}, t.line, match[2], Literal)
		}
	}
}

var (
	typeName   = pattern(`^(?:number|string|boolean|int|float|str|bool|Int|Long|Duration|timedelta|Optional\[.*)(?:\|\w+)*$`)
	setter     = pattern(`^(?:put|set|setproperty|setenv)$`)
	getter     = pattern(`^(?:get|env|duration|int|bool|string|setdefault)`)
	assignment = pattern(`([A-Za-z][\w.-]*) ?= ?'?(\d[\w.]*)`) // in a string: SET wait_timeout = 600
)

// afterType returns the index of the value in "ttl: int = 5" or "var ttl int = 5", or 0.
func (c source) afterType(i int) int {
	j, line := i+1, c.at(i).line
	if c.at(j).is(":") {
		j++
	} else if !c.at(i-1).is("var", "const") && !c.at(j).is("time", "int", "int64") {
		return 0
	}
	for ; j < i+10 && c.at(j).line == line; j++ {
		if t := c.at(j); t.is("=") {
			return j + 1
		} else if !t.isName() && !t.is(".", "[", "]", "|") {
			break
		}
	}
	return 0
}

// call reads a setter, such as withLeaseDuration(10, SECONDS).
func (c source) call(i int, key *Key) {
	var args []string
	for j := i + 2; len(args) < 4 && !c.at(j).is(")", ""); j++ {
		if c.at(j).isName() && c.at(j+1).isName() && !c.at(j).is("new", "await") {
			return // a declaration of parameters
		}
		end := c.end(j, false)
		if args, j = append(args, c.join(j, end)), end; !c.at(j).is(",") {
			break
		}
	}
	t := c.at(i)
	switch {
	case len(args) == 0:
		c.assign(key, t.line, "true", Call)
	case len(args) == 2 && t.is("lock", "lockInterruptibly"), len(args) == 3 && t.is("tryLock"):
		// In Java's lock interfaces the lease has no name, only a position before the unit.
		if last := args[len(args)-1]; strings.Contains(last, "Unit") || last == strings.ToUpper(last) {
			c.assign(key.below("leaseTime"), t.line, strings.Join(args[len(args)-2:], ","), Literal)
		}
	case !strings.HasPrefix(strings.ToLower(t.text), "get"):
		c.assign(key, t.line, strings.Join(args, ","), Literal)
	}
}

func (c source) assign(key *Key, line int, expr string, kind Kind) {
	at := c.file
	at.key = key
	if value, ok := literal(expr); ok {
		c.add(at, line, value, kind)
	} else if strings.HasPrefix(expr, "{") {
		c.add(at, line, "", Collection)
	} else {
		c.add(at, line, "", Computed)
		if match := reference().FindStringSubmatch(expr); match != nil {
			c.Settings[len(c.Settings)-1].Variable = match[1]
		}
	}
}

var operators = []string{"*", "+", "-", "/", ".", "?", "|", "&", "or"}

func (c source) expression(start int) string { return c.join(start, c.end(start, true)) }

// end returns the index after an expression. A statement also ends with its line, unless
// an operator continues it.
func (c source) end(start int, statement bool) int {
	depth, i := 0, start
	for ; i < len(c.tokens) && i < start+maxExpression; i++ {
		t, previous := c.at(i), c.at(i-1)
		continues := t.is(operators...) || previous.is(operators...)
		switch {
		case depth == 0 && t.is(",", ";", ")", "]", "}"), depth == 0 && statement && i > start && t.line > previous.line && !continues:
			return i
		case t.is("(", "[", "{"):
			depth++
		case t.is(")", "]", "}"):
			depth--
		}
	}
	return i
}

func (c source) join(start, end int) string {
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
