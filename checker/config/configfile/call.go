package configfile

import (
	"slices"
	"strings"
)

// callArguments returns the first four arguments of the call whose bracket is at open. It
// returns false for a declaration of parameters.
func (c *source) callArguments(open int) (args []span, ok bool) {
	for j := open + 1; len(args) < 4 && !c.at(j).is(")", ""); j++ {
		if c.at(j).isName() && c.at(j+1).isName() && !c.at(j).is("new", "await") {
			return nil, false
		}
		end := c.end(j, false)
		if args, j = append(args, span{j, end}), end; !c.at(j).is(",") {
			break
		}
	}
	return args, true
}

// call reads a setter, such as withLeaseDuration(10, SECONDS).
func (c *source) call(a assignment) {
	args, ok := c.callArguments(a.token + 1)
	if !ok {
		return
	}
	callee := c.at(a.token).text
	name, value := c.positional(callee, args)
	switch {
	case len(args) == 0:
		a.kind = Call
	case name != "":
		a.key, a.value = a.key.below(name), value
	case len(args) > 2 && c.at(args[0].start).is("&") && flagDefinition().MatchString(callee):
		// Go's DurationVar(&ttl, "name", default, usage).
		target := c.join(args[0].start+1, args[0].end)
		a.key = c.file.key.below("").below(target)
		a.token = args[0].end - 1
		a.value = args[2]
		a.kind = Fallback
		if shortFlag().MatchString(callee) {
			a.value = args[len(args)-1]
		}
		if c.join(a.value.start, a.value.end) == target { // the default is set elsewhere
			return
		}
	case strings.HasPrefix(strings.ToLower(callee), "get"):
		return
	default:
		a.value = span{args[0].start, args[len(args)-1].end}
	}
	c.assign(a)
}

var (
	flagDefinition = pattern(`^(?:Duration|Bool|Int|Int64|String)VarP?$`)
	shortFlag      = pattern(`^(?:Duration|Bool|Int|Int64|String)(?:Var)?P$`) // has a short name before the default
	timeUnit       = pattern(`(?i:unit)|^[A-Z]+$`)
	keyword        = pattern(`^(?:\*|\w+[=:])`)
)

// positional returns the name and value of an option that a call gives only by position.
// See [specs.LeaseArgument.Listed].
func (c *source) positional(callee string, args []span) (name string, value span) {
	for _, known := range knownCalls()[callee] {
		lease := known.Leases[0]
		last := lease.Position
		if lease.UnitFollows {
			last++
		}
		if !lease.Listed || !known.appliesTo(c.language) || len(args) < max(last, known.MinArguments) {
			continue
		}

		isKeyword := func(arg span) bool { return keyword().MatchString(c.join(arg.start, arg.end)) }
		lacksUnit := lease.UnitFollows && !c.isTimeUnit(c.join(args[last-1].start, args[last-1].end))
		if slices.ContainsFunc(args[1:last], isKeyword) || lacksUnit {
			break
		}
		return lease.Name, span{args[lease.Position-1].start, args[last-1].end}
	}
	return "", span{}
}

// isTimeUnit reports whether an argument looks like a unit, or is declared as a TimeUnit.
func (c *source) isTimeUnit(argument string) bool {
	return c.declaresUnit(argument) || timeUnit().MatchString(argument)
}

var endsInUnit = pattern(`(?i)unit(?:\(\))?$`)

// isOnlyUnit is like isTimeUnit, for an argument that may be a duration, such as TTL.
func (c *source) isOnlyUnit(s span) bool {
	argument := c.join(s.start, s.end)
	return c.declaresUnit(argument) || unitArgument().MatchString(argument) || endsInUnit().MatchString(argument)
}

// declaresUnit reports whether the file gives a name the type TimeUnit.
func (c *source) declaresUnit(name string) bool {
	hasType := func(i int) bool {
		typeFollows := c.at(i+1).is(":") && c.at(i+2).is("TimeUnit") // Kotlin and Scala
		return typeFollows || c.at(i-1).is("TimeUnit")
	}
	return c.hasUse(name, "as a unit", hasType)
}

// declaresFunctionNamed reports whether the file declares a function or method of that name.
func (c *source) declaresFunctionNamed(name string) bool {
	declares := func(i int) bool { return c.at(i+1).is("(") && !c.at(i-1).is(".") && c.opensParameters(i+1) }
	return c.hasUse(name, "in a declaration", declares)
}
