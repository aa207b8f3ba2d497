package configfile

import (
	"cmp"
	"strings"
)

var (
	section  = pattern(`^\[+([^\]]*)\]+$`)
	property = pattern(`^(?:(?:export|ENV|ARG)\s+)?"?(%?\w[^\s=:"]*)"?\s*([=:]|\s)\s*(.*?)[,;]?$`)
	opening  = pattern(`^(\S.*?)[\s=:]*[{:]$`)
	comment  = pattern(`^([#!;]|//|-- ).*|\s#($|[^{].*)|\s//.*`)
	remark   = pattern(`\s;.*|#[^{].*`)
	// Only a comment that begins its line: elsewhere /* is likely part of a path.
	blockComment = pattern(`(?m)^[ \t]*/\*+\s(?s:.*?)\*/`)
	// separator divides a properties file into documents, as Spring reads it.
	separator = pattern(`^[#!]---\s*$`)
)

// block is a key whose settings are indented below it, as in HOCON or a YAML template.
type block struct {
	place
	indent int
}

// lines reads the formats with one KEY=VALUE on a line: properties, .env, INI and .conf.
// It also reads the command lines of a script.
func (p *parser) lines(text string, file place) {
	if strings.Contains(text, "*/") {
		text = blockComment().ReplaceAllStringFunc(text, lineEnds)
	}
	outer := file
	file = p.begin(outer, nil)
	open, lines := []block{{file, -1}}, strings.Split(text, "\n")
	quote := "" // that an earlier value has left open
	for i := 0; i < len(lines); {
		var joined strings.Builder
		var args []word
		first, indent := i+1, len(lines[i])-len(strings.TrimLeft(lines[i], " \t"))
		if separator().MatchString(lines[i]) {
			file = p.begin(outer, nil)
			open = []block{{file, -1}}
		}
		for continued := true; continued && i < len(lines); i++ {
			var line string
			line, continued = strings.CutSuffix(comment().ReplaceAllString(strings.TrimSpace(lines[i]), ""), `\`)
			joined.WriteString(line)
			args = append(args, words(line, i+1)...)
		}
		line := strings.TrimSpace(joined.String())
		for line != "" && open[len(open)-1].indent >= indent {
			open = open[:len(open)-1]
		}
		at, code := open[len(open)-1].place, strings.TrimSpace(remark().ReplaceAllString(line, ""))
		isInValue := quote != ""
		if isInValue {
			at.cut = true
		}
		if isInValue && strings.Contains(line, quote) {
			quote = ""
		}

		if match := section().FindStringSubmatch(code); match != nil {
			open = []block{{file.below(match[1]), -1}}
		} else if match := opening().FindStringSubmatch(code); match != nil {
			inner := at
			inner.cut = at.cut || strings.ContainsAny(match[1], " \t")
			inner = inner.below(strings.Trim(match[1], `"`))
			inner.cut = at.cut
			open = append(open, block{inner, indent})
		} else if match := property().FindStringSubmatch(code); match != nil {
			key := at.below(match[1])
			p.add(key, first, match[3], Literal)
			if !isInValue {
				quote = openQuote(line, match[3])
			}
			if strings.ContainsAny(match[2], "=:") || strings.HasPrefix(match[3], "{") {
				at, args = key.inside(), afterKey(args, match[2])
			}
			if strings.HasPrefix(line, "ENV ") && match[2] == "=" { // may set several
				at = open[len(open)-1].place
			}
		}
		p.arguments(args, at)
	}
}

// openQuote returns the quote with which the value on a line begins, unless it also ends there.
func openQuote(line, value string) string {
	for _, quote := range []string{`"`, "'"} {
		if strings.HasPrefix(value, quote) && strings.Count(line, quote)%2 == 1 {
			return quote
		}
	}
	return ""
}

// afterKey returns the words of a line's value, which may be arguments: OPTS=-Dttl=5s.
func afterKey(args []word, separator string) []word {
	for i, arg := range args {
		if _, rest, found := strings.Cut(arg.text, separator); found {
			// Without its user, the rest of user:password@host would not be known for an address.
			if isPassword := separator == ":" && strings.Contains(rest, "@") && !strings.HasPrefix(rest, "//"); !isPassword {
				args[i].text = rest
			}
			return args[i:]
		}
	}
	return args
}

type word struct {
	text   string
	line   int
	inList bool
	route  Route // of such an item
}

var templated = pattern(`\{\{.*?\}\}|<%.*?%>`)

func words(text string, line int) []word {
	if strings.Contains(text, "{{") || strings.Contains(text, "<%") {
		text = templated().ReplaceAllLiteralString(text, "{{}}")
	}
	var all []word
	for field := range strings.FieldsSeq(text) {
		all = append(all, word{text: field, line: line})
	}
	return all
}

// arguments reads --key=value, --key value, -Dkey=value, KEY=value and key = value.
// A flag without a value is true.
func (p *parser) arguments(args []word, at place) {
	at.cut = true
	p.commands++
	for i, arg := range args {
		if i > 0 && endsCommand().MatchString(args[i-1].text) {
			p.commands++
		}
		key, value, assigned := strings.Cut(strings.Trim(arg.text, `"';,[]`), "=")
		if nested := strings.TrimLeft(value, `"'`); strings.HasPrefix(nested, "-") && strings.Contains(nested, "=") {
			key, value, _ = strings.Cut(nested, "=") // JAVA_OPTS=-Dttl=5s
		}
		switch {
		case key == "":
			continue
		case assigned:
		case i+2 < len(args) && args[i+1].text == "=":
			value = args[i+2].text
		case !strings.HasPrefix(key, "-"):
			continue
		case i+1 < len(args) && !strings.HasPrefix(strings.TrimLeft(args[i+1].text, `"'`), "-"):
			value, arg.route = args[i+1].text, args[i+1].route
		default:
			value = "true"
		}
		below := at.below(withoutEarlierValue(strings.TrimLeft(strings.TrimPrefix(key, "-D"), "-")))
		below.route = cmp.Or(arg.route, at.route)
		if below.address != at.address {
			below.address.inList = arg.inList
		}
		s := p.add(below, arg.line, strings.TrimRight(value, ";,]"), Literal)
		if strings.HasPrefix(key, "-") {
			s.Command = p.commands
		}
	}
}

// endsCommand matches the word after which a shell or a wrapper starts another program.
var endsCommand = pattern(`^--$|[;&|]["']?$`)

// withoutEarlierValue returns the key of an argument without the end of the value before it. Spaces, as in
// "Host = db;timeout=5", leave that value in one word with the key.
func withoutEarlierValue(key string) string { return key[max(0, strings.LastIndexAny(key, ";,&?|")):] }
