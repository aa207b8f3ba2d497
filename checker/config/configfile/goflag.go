package configfile

import "unicode"

// A Go flag is two settings: its variable, and its name in a string. The program gets the value
// only through the variable, so if nothing reads that, neither of them sets anything.

// unreadFlagBinding returns the binding of a setting that is a flag of Go whose variable nothing in the
// file reads. It reports false for any other setting, and if other code may get the flag's value.
func (c *source) unreadFlagBinding(a *assignment) (Binding, bool) {
	variable, name := c.flagOf(a)
	if variable == 0 {
		return 0, false
	}
	text := c.at(variable).text
	_, isDeclared := c.names.definitions[text]
	isExported := unicode.IsUpper(rune(text[0]))
	if !isDeclared || isExported || text == "_" || c.names.read[text] || c.isReadByName(name) {
		return 0, false
	}
	// The other files of a package often read the flags of a file that only defines them.
	if c.declaresFunctionNamed("main") {
		return Unreachable, true
	}
	return Unused, true
}

// flagOf returns the tokens of the variable and the name of the flag that an assignment is part
// of, or 0. A field is no variable, since its struct may be read as a whole.
func (c *source) flagOf(a *assignment) (variable, name int) {
	if c.language != golang {
		return 0, 0
	}
	open := c.parents[a.token]
	if c.at(a.token+1).is("=", ":=") { // ttl := flag.Duration("ttl", ...)
		open = c.calledAt(a.value)
	}
	callee := c.at(open - 1).text
	switch {
	case open < 0:
	case flagDefinition().MatchString(callee) && c.at(open+1).is("&") && c.at(open+3).is(","):
		return open + 2, open + 4
	case flagConstructor().MatchString(callee) && c.at(open+1).isString():
		assigned := c.chainTo(open-1).first - 2
		if c.at(assigned+1).is("=", ":=") && c.at(assigned).isName() && !c.at(assigned-1).is(".") {
			return assigned, open + 1
		}
	}
	return 0, 0
}

var flagConstructor = pattern(`^(?:Duration|Bool|Int|Int64|String)P?$`)

// isReadByName reports whether the file may look a flag up by the name at i, as Viper does.
func (c *source) isReadByName(i int) bool {
	isRepeated := c.at(i).isString() && len(c.tokensByName()[c.at(i).text]) > 1
	return isRepeated || c.hasName("BindPFlags", "VisitAll")
}
