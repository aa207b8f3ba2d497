package configfile

import (
	"slices"
	"strings"
)

// source finds the values that stand beside a name in Go, Java, Python, JavaScript and
// languages like them. It needs only tokens and brackets, so a fragment will do.
type source struct {
	*parser
	syntax *syntax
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
func (p *parser) code(text string, s *syntax, at place) {
	p.Code = p.Code || at.key == nil
	c, block := source{p, s, tokenize(text, s), at}, at.key.below("") // a variable is not a top-level key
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
			if open = append(open, b); len(open) > maxDepth {
				p.budget = -1
				return
			}
		case previous.is("{", ",", "(") && (in.text == "{" && c.join(i, i+3) == "..." || c.syntax == python && c.join(i, i+2) == "**"):
			c.include(t.line) // a spread may hold any option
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
	case t.isName() && in.text == "{" && previous.is("{", ",") && next.is(",", "}") && c.syntax != python:
		c.assign(key, t.line, t.text, Literal) // JavaScript's {ttl} is {ttl: ttl}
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
		c.quoted(t, in.scope)
	}
}

// quoted reads a string that consists of settings, such as a URL or SET wait_timeout = 600.
// Any other string, such as a message or an embedded file, only mentions them.
func (c source) quoted(t token, scope *Key) {
	matches := assignment().FindAllStringSubmatchIndex(t.text, -1)
	if matches == nil {
		return
	}
	at, ends := c.file, indexLines(t.text)
	prose := at.prose || !onlySettings().MatchString(t.unquoted())
	for _, m := range matches {
		at.key, at.prose = scope.below(t.text[m[2]:m[3]]), prose || t.text[m[4]] == ':'
		c.add(at, t.line+ends.line(m[0])-1, t.text[m[6]:m[7]], Literal)
	}
}

var (
	typeName     = pattern(`^(?:number|string|boolean|int|float|str|bool|Int|Long|Duration|timedelta|Optional\[.*)(?:\|\w+)*$`)
	setter       = pattern(`^(?:put|set|setproperty|setenv)$`)
	getter       = pattern(`^(?:get|env|duration|int|bool|string|setdefault)`)
	assignment   = pattern(`([A-Za-z][\w.-]*)\\?"? ?([=:]) ?\\?['"]?((?:PT)?\d[\w.]*)`)
	onlySettings = pattern(`^\s*(?:(?:\S+ ?= ?\S+|-\S+|(?i:set|session|global|local))\s*)+$`)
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
	name, value := c.positional(t.text, args)
	switch {
	case len(args) == 0:
		c.assign(key, t.line, "true", Call)
	case name != "":
		c.assign(key.below(name), t.line, value, Literal)
	case len(args) > 2 && strings.HasPrefix(args[0], "&") && flagDefinition().MatchString(t.text):
		// Go's DurationVar(&ttl, "name", default, usage); DurationVarP has a short name too.
		value = args[2]
		if strings.HasSuffix(t.text, "P") {
			value = args[len(args)-1]
		}
		c.assign(c.file.key.below("").below(args[0][1:]), t.line, value, Fallback)
	case !strings.HasPrefix(strings.ToLower(t.text), "get"):
		c.assign(key, t.line, strings.Join(args, ","), Literal)
	}
}

var (
	flagDefinition = pattern(`^(?:Duration|Bool|Int|Int64|String)VarP?$`)
	javaLock       = pattern(`^(?:lock|tryLock)(?:Interruptibly|AndGetToken)?(?:Async)?$`)
	timeUnit       = pattern(`(?i:unit)|^[A-Z]+$`)
	keyword        = pattern(`^(?:\*|\w+=)`)
)

// positional returns the name and value of an option that a call gives only by position.
func (c source) positional(callee string, args []string) (name, value string) {
	switch {
	case len(args) < 2 || keyword().MatchString(args[1]):
	case c.syntax == python && slices.Contains([]string{"lock", "KazooClient"}, callee):
		return "timeout", args[1]
	case callee == "newClient" && len(args) > 3, callee == "ZooKeeper" && len(args) > 2:
		return "sessionTimeoutMs", args[1]
	case callee == "RedisLockRegistry" && len(args) > 2:
		return "expireAfter", args[2]
	case javaLock().MatchString(callee):
		if callee[0] == 't' {
			args = args[1:] // the time to wait
		}
		if len(args) > 1 && timeUnit().MatchString(args[1]) {
			return "leaseTime", args[0] + "," + args[1]
		}
	}
	return "", ""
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
