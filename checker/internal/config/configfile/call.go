package configfile

import "strings"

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
	javaLock       = pattern(`^(?:lock|tryLock)(?:Interruptibly|AndGetToken)?(?:Async)?$`)
	timeUnit       = pattern(`(?i:unit)|^[A-Z]+$`)
	keyword        = pattern(`^(?:\*|\w+[=:])`)
)

// secondArguments names the second argument of the calls that acquire a lock or a session.
var secondArguments = map[*language]map[string]string{
	python: {"lock": "timeout", "KazooClient": "timeout"},
	php:    {"lock": "seconds", "createLock": "ttl", "createLockFromKey": "ttl"},
	ruby:   {"lock": "ttl"},
}

// positional returns the name and value of an option that a call gives only by position.
func (c *source) positional(callee string, args []span) (name string, value span) {
	switch {
	case len(args) < 2 || keyword().MatchString(c.join(args[1].start, args[1].end)):
	case secondArguments[c.language][callee] != "":
		return secondArguments[c.language][callee], args[1]
	case callee == "newClient" && len(args) > 3, callee == "ZooKeeper" && len(args) > 2:
		return "sessionTimeoutMs", args[1]
	case callee == "RedisLockRegistry" && len(args) > 2:
		return "expireAfter", args[2]
	case javaLock().MatchString(callee):
		if callee[0] == 't' {
			args = args[1:] // the time to wait
		}
		if len(args) > 1 && c.isTimeUnit(c.join(args[1].start, args[1].end)) {
			return "leaseTime", span{args[0].start, args[1].end}
		}
	}
	return "", span{}
}

// isTimeUnit reports whether an argument looks like a unit, or is declared as a TimeUnit.
func (c *source) isTimeUnit(argument string) bool {
	if c.units == nil {
		c.units = map[string]bool{}
		for i, t := range c.tokens {
			if t.is("TimeUnit") && i > 1 && c.tokens[i-1].is(":") { // Kotlin and Scala
				c.units[c.tokens[i-2].text] = true
			} else if t.isName() && i > 0 && c.tokens[i-1].is("TimeUnit") {
				c.units[t.text] = true
			}
		}
	}
	return c.units[argument] || timeUnit().MatchString(argument)
}
