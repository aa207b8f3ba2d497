package configfile

import "slices"

// A Creation is a call in code that creates an object or a lock, such as new Worker(...).
// Its Setting has only a place, and the key is the name of the class or method.
type Creation struct {
	Setting
	Arguments []string // the variables that it passes or spreads
	// HidesOptions says that it has several arguments, and that the file does not show all of the last one.
	HidesOptions bool
}

// addCreations collects the creations, and the variables that hold an object literal.
func (c *source) addCreations() {
	c.creations, c.objects = map[int]*Creation{}, map[int]*assignment{}
	for i, t := range c.tokens {
		if name, ok := c.created(i); ok {
			creation := &Creation{Setting: Setting{
				Key: c.file.key.below(name), Address: c.labels[i].below(name), Part: c.file.part, Line: c.file.line(t.line), Kind: Call,
			}}
			if items := c.items(i); len(items) > 1 {
				creation.HidesOptions = !c.contentOf(items[len(items)-1], 0).isShown
			}
			c.creations[i], c.Creations = creation, append(c.Creations, creation)
		} else if t.isName() && c.at(i+1).is(",", ")", "}") {
			if creation := c.creations[c.callAround(c.parents[i])]; creation != nil {
				creation.Arguments = append(creation.Arguments, t.text)
			}
		}
	}
	for _, a := range c.assignments {
		if c.opensObject(a.value.start) && c.at(a.value.start-1).is("=") && c.objects[a.value.start] == nil { // in "o: T = {}", T seems assigned too
			c.objects[a.value.start] = a
		}
	}
}

// created returns the name of the class or method, if the token at i opens the arguments of a creation.
func (c *source) created(i int) (string, bool) {
	if !c.at(i).is("(") {
		return "", false
	}
	last := i - 1
	for j := last; c.at(i-1).is(">") && j > i-maxExpression && !c.at(j).is("new", "("); j-- {
		if c.at(j).is("<") { // new Worker<Mail>(...)
			last = j - 1
		}
	}
	name, first := c.at(last), last
	for c.at(first-1).is(".") && c.at(first-2).isName() && first > last-maxCodeKeys {
		first -= 2
	}
	switch before := c.at(first - 1); {
	case !name.isName() || before.is("class", "def", "function", "@"):
		return "", false
	case before.is("new"), c.language == python && isUpperCase(name.text[:1]):
		return c.join(first, last+1), true // threading.Lock is not Lock
	}
	// An entry for all languages, such as Java's lock(), has a name that is too common.
	createsLock := func(known *knownCall) bool {
		return known.Leases[0].Listed && known.Languages != nil && known.appliesTo(c.language)
	}
	return name.text, slices.ContainsFunc(knownCalls()[name.text], createsLock)
}

// opensObject tells the bracket of an object literal from that of a block.
func (c *source) opensObject(i int) bool {
	return c.at(i).is("{") && c.at(i-1).is("(", ",", ":", "=")
}

// outermostObject returns the first bracket of nested object literals, or -1 if the bracket opens none.
func (c *source) outermostObject(bracket int) int {
	outermost := -1
	for ; c.opensObject(bracket); bracket = c.parents[bracket] {
		outermost = bracket
	}
	return outermost
}

// callAround returns a bracket, or the one around it if it opens an object literal.
func (c *source) callAround(bracket int) int {
	if object := c.outermostObject(bracket); object >= 0 {
		return c.parents[object]
	}
	return bracket
}

// receivers returns the creation that has an assignment among its arguments, and the
// variable whose object literal holds it.
func (c *source) receivers(a *assignment) (_ *Creation, object string) {
	if c.at(a.token + 1).is("(") { // an argument by position, or a setter
		return c.creations[a.token+1], ""
	}
	if variable := c.objects[c.outermostObject(a.in.index)]; variable != nil {
		object = variable.key.Name
	}
	return c.creations[c.callAround(a.in.index)], object
}
