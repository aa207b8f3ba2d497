package configfile

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"strings"
)

// Expression is the text in code that a value comes from. For a value that comes from a
// constant, it is the text of that constant.
type Expression struct {
	Name string // of the constant, or ""
	Text string
	Line int
	// Offset is that of Text in the file, unless the code is embedded in another document.
	Offset int
	// Before and After surround the number in Text that changes the value in proportion,
	// and Count is that number. It is nil if the value is no number.
	Before, After string
	Count         *big.Rat
	// Uses holds the keys of the constants and variables in the value.
	Uses []*Key
}

// A value is the result of an expression.
type value struct {
	text   string   // as written, unless it was multiplied
	number *big.Rat // nil for a string or boolean
	unit   string
	kind   Kind // Literal or Fallback
	uses   []*Key
	// isString says that the program gets a string, at least if a variable replaces the default.
	isString bool

	// The token to edit to change the value, and the constant that holds it, if any.
	token    int
	count    *big.Rat // the token's number; 1 for a unit such as time.Minute
	constant *definition
}

func (v value) String() string {
	if v.number == nil || v.text != "" && v.unit == "" {
		return v.text
	}
	digits, _ := v.number.FloatPrec()
	text := v.number.FloatString(digits)
	if text == "-1" || text == "0" { // special values, in any unit
		return text
	}
	return text + v.unit
}

const unitName = `(?i:(nano|micro|milli|second|minute|hour|day)(?:second)?s?)`

var units = map[string]string{"nano": "ns", "micro": "us", "milli": "ms", "second": "s", "minute": "m", "hour": "h", "day": "d"}

var (
	// numeral may end in a unit, as in Kotlin, Scala and Ruby: 30.seconds.
	numeral = pattern(`^(\d[\d_]*(?:\.\d+)?(?:[eE]\d)?)(?:[LlFfDd]|\.` + unitName + `)?$`)
	octal   = pattern(`^0[\d_]*[1-9][\d_]*\d$`)
	// wrapper matches what only changes the type of its argument.
	wrapper = pattern(`^(?:|\w*v1\.Duration|ptr\.To|new|aws\.\w+|pointer\.\w+|Duration\.parse|time\.Duration|int(?:32|64)?|float|Number)$`)
	// The spellings of a duration in Go, Java, Python, .NET and the AWS CDK.
	goUnit       = pattern(`^time\.` + unitName + `$`)
	unitArgument = pattern(`^(?:(?:\w+\.)*(?:Time|Chrono)Unit\.)?` + unitName + `$`)
	constructor  = pattern(`^(?:\w+\.)*(?:Duration\.(?:of)?|TimeSpan\.From|timedelta\()` + unitName + `$`)
	toMillis     = pattern(`^(?:\w+\.)*(SECONDS|MINUTES|HOURS)\.toMillis$`)
	millis       = map[string]int64{"SECONDS": 1000, "MINUTES": 60_000, "HOURS": 3_600_000}
	// withDefault matches a call that reads a flag, variable or property.
	withDefault = pattern(`(?:^|\.)(?:(?:Duration|Bool|Int|Int64|String)P?|(?i:get)\w*|env|fetch)$`)
)

// maxConstants is the length of the longest chain of constants.
const maxConstants = 20

// evaluate returns the value of a literal, of a constant, or of a product of these. Any
// other expression counts as computed.
func (c *source) evaluate(s span, depth int) (value, bool) {
	if c.at(s.end-1).is(",") && s.end > s.start {
		s.end--
	}
	if s.end <= s.start || s.end-s.start >= maxExpression-1 || depth > maxConstants {
		return value{}, false
	}
	if parts := c.split(s, ","); len(parts) > 1 { // 9, SECONDS
		match := unitArgument().FindStringSubmatch(c.join(parts[1].start, s.end))
		if match == nil {
			return value{}, false
		}
		return c.inUnit(parts[0], match[1], depth)
	}
	if fallback, ok := c.afterVariable(s); ok {
		v, ok := c.evaluate(fallback, depth)
		v.kind = Fallback
		isConverted := c.at(s.start).is("+", "Number", "parseInt", "parseFloat", "int", "float")
		v.isString = v.isString || !isConverted
		return v, ok
	}
	if factors := c.split(s, "*"); len(factors) > 1 {
		return c.product(factors, depth)
	}
	first := c.at(s.start)
	switch {
	case first.is("&", "*"):
		return c.evaluate(span{s.start + 1, s.end}, depth)
	case first.is("-") && s.end-s.start == 2:
		v, ok := c.literal(s.start + 1)
		if ok = ok && v.number != nil; ok {
			v.text = "-" + v.text
			v.number = new(big.Rat).Neg(v.number)
			v.count = nil
		}
		return v, ok
	case c.at(s.end-1).is(")", "}"):
		return c.applied(s, depth)
	}
	if v, ok := c.literal(s.start); ok && s.end-s.start == 1 {
		return v, true
	}
	if s.end-s.start == 3 && first.is("TimeUnit") && isUpperCase(c.at(s.end-1).text) {
		return value{text: c.at(s.end - 1).text, token: s.end - 1}, true
	}
	if first.is("time") {
		if match := goUnit().FindStringSubmatch(c.join(s.start, s.end)); match != nil {
			return value{number: big.NewRat(1, 1), unit: units[strings.ToLower(match[1])], token: s.start, count: big.NewRat(1, 1)}, true
		}
	}
	return c.named(s, depth)
}

// afterVariable returns the default in "process.env.TTL || 5", and likewise after ?? or "or".
func (c *source) afterVariable(s span) (span, bool) {
	for _, operator := range []string{"|", "?", "or"} {
		parts := c.split(s, operator)
		last := parts[len(parts)-1]
		isWord := operator == "or" && len(parts) == 2
		isDoubled := len(parts) == 3 && parts[1].start == parts[1].end
		readsEnvironment := func(t token) bool { return t.is("env", "ENV", "environ", "getenv") }
		if (isWord || isDoubled) && slices.ContainsFunc(c.tokens[s.start:parts[0].end], readsEnvironment) {
			return last, true
		}
	}
	return s, false
}

// split divides a span at an operator between two operands, outside brackets.
func (c *source) split(s span, operator string) (parts []span) {
	start := s.start
	for i := s.start; i < s.end; i++ {
		if t := c.at(i); t.is("(", "[", "{") {
			i = c.closers[i]
		} else if t.is(operator) && i > s.start {
			parts, start = append(parts, span{start, i}), i+1
		}
	}
	return append(parts, span{start, s.end})
}

func (c *source) literal(i int) (value, bool) {
	t := c.at(i)
	switch {
	case t.isString():
		// Kotlin writes a placeholder with a backslash.
		return value{text: strings.ReplaceAll(t.content, `\$`, "$"), token: i, isString: true}, len(t.content) <= maxKeyLength
	case strings.EqualFold(t.text, "true"), strings.EqualFold(t.text, "false"):
		return value{text: t.text, token: i}, true
	case t.isName() || len(t.text) > maxKeyLength:
		return value{}, false
	}
	match := numeral().FindStringSubmatch(t.text)
	if match == nil {
		return value{}, false
	}
	v := value{text: match[1], unit: units[strings.ToLower(match[2])], token: i}
	if octal().MatchString(v.text) { // its meaning is open, so it must not be multiplied
		return v, v.unit == ""
	}
	v.number, _ = new(big.Rat).SetString(strings.ReplaceAll(v.text, "_", ""))
	if v.number == nil {
		return value{}, false
	}
	if strings.ContainsAny(v.text, "eE") {
		v.text = ""
	}
	v.count = v.number
	return v, true
}

func (c *source) named(s span, depth int) (value, bool) {
	d := c.lookUp(s)
	if d == nil {
		return value{}, false
	}
	if !d.evaluated {
		d.evaluated = true // ends a cycle
		d.result, d.known = c.evaluate(d.value, depth+1)
	}
	v := d.result
	v.constant, v.uses = cmp.Or(v.constant, d), append(slices.Clip(v.uses), d.key)
	if !d.constant {
		v.kind = Fallback
	}
	return v, d.known && len(v.uses) <= maxConstants
}

func (c *source) inUnit(s span, unit string, depth int) (value, bool) {
	v, ok := c.evaluate(s, depth)
	ok = ok && v.number != nil && v.unit == ""
	v.unit = units[strings.ToLower(unit)]
	return v, ok
}

// applied evaluates a call, a conversion or a bracket.
func (c *source) applied(s span, depth int) (value, bool) {
	open := s.start
	for open < s.end && !c.at(open).is("(", "{") {
		open++
	}
	if open == s.end || c.closers[open] != s.end-1 {
		return value{}, false
	}
	head, inner := c.join(s.start, open), span{open + 1, s.end - 1}
	if c.at(open).is("{") && !strings.HasSuffix(head, "v1.Duration") {
		return value{}, false
	}
	if name := c.at(inner.start); name.is("Duration") && c.at(inner.start+1).is(":") {
		inner.start += 2
	} else if strings.HasSuffix(head, "timedelta") && c.at(inner.start+1).is("=") {
		head, inner.start = head+"("+name.text, inner.start+2
	}
	if match := constructor().FindStringSubmatch(head); match != nil {
		return c.inUnit(inner, match[1], depth)
	}
	if match := toMillis().FindStringSubmatch(head); match != nil {
		v, ok := c.inUnit(inner, "milli", depth)
		if ok {
			v.text = ""
			v.unit = ""
			v.number = new(big.Rat).Mul(v.number, big.NewRat(millis[match[1]], 1))
		}
		return v, ok
	}
	if wrapper().MatchString(head) {
		v, ok := c.evaluate(inner, depth)
		v.isString = v.isString && head == ""
		return v, ok && (v.number == nil || v.number.IsInt() || head == "" || head == "float") // a conversion may round
	}
	if args := c.split(inner, ","); len(args) > 1 && c.at(inner.start).isString() && withDefault().MatchString(head) {
		if shortFlag().MatchString(c.at(open-1).text) && len(args) > 2 {
			args = args[1:]
		}
		v, ok := c.evaluate(args[1], depth)
		if a := c.byToken[inner.start]; a != nil {
			v.uses = append(slices.Clip(v.uses), a.key)
		}
		v.kind = Fallback
		return v, ok
	}
	return value{}, false
}

func (c *source) product(factors []span, depth int) (value, bool) {
	p := value{number: big.NewRat(1, 1)}
	for _, s := range factors {
		f, ok := c.evaluate(s, depth)
		isNumber := ok && f.number != nil && f.count != nil
		isSecondUnit := f.unit != "" && p.unit != ""
		if !isNumber || isSecondUnit {
			return value{}, false
		}
		if p.count == nil || c.editRank(f) < c.editRank(p) {
			p.token = f.token
			p.count = f.count
			p.constant = f.constant
		}
		p.number.Mul(p.number, f.number)
		p.unit = cmp.Or(p.unit, f.unit)
		p.kind = max(p.kind, f.kind)
		p.uses = append(p.uses, f.uses...)
	}
	// Beyond this, Java's int overflows. In milliseconds it is 24 days.
	return p, p.number.Cmp(big.NewRat(math.MaxInt32, 1)) <= 0 && p.number.Denom().BitLen() < 64
}

// editRank is lowest for the factor that a person would change: 5 in 1000 * 60 * 5.
func (c *source) editRank(v value) int {
	rank := 0
	if c.at(v.token).is("time") {
		rank = 6
	} else if n := v.count.RatString(); n == "1000" || n == "60000" {
		rank = 4
	} else if n == "60" || n == "3600" {
		rank = 2
	}
	if v.constant != nil {
		rank++
	}
	return rank
}

// written returns the text that the value of an assignment comes from.
func (c *source) written(v value, a *assignment) *Expression {
	e, t := &Expression{Uses: v.uses, Count: v.count}, c.at(v.token)
	if v.constant != nil {
		a = v.constant.assignment
		e.Name = c.at(a.token).unquoted()
	}
	if v.count == nil {
		e.Text = v.text
		e.Line = c.file.line(t.line)
		e.Offset = t.start + strings.Index(t.text, v.text)
		return e
	}
	s := a.value
	if v.kind == Fallback { // leave out the name and usage of a flag
		s = c.argumentAround(s, v.token)
	}
	first, last := c.at(s.start), c.at(s.end-1)
	e.Text, e.Before = c.text[first.start:last.end], c.text[first.start:t.start]
	e.Line, e.Offset = c.file.line(first.line), first.start
	if t.is("time") {
		e.After = " * " + c.text[t.start:last.end]
	} else {
		e.After = c.text[t.start+len(numeral().FindStringSubmatch(t.text)[1]) : last.end]
	}
	return e
}

// argumentAround narrows a span that has strings, which may be secret, to the argument
// that holds token i.
func (c *source) argumentAround(s span, i int) span {
	if !slices.ContainsFunc(c.tokens[s.start:s.end], token.isString) {
		return s
	}
	for j := i; j > s.start; j-- {
		if c.at(j - 1).is(",") {
			if arg := (span{j, c.end(j, false)}); arg.end > i {
				return arg
			}
		}
	}
	return span{i, i + 1}
}
