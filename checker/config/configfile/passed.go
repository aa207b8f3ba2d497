package configfile

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockcheck/specs"
)

// The catalogue lists every argument of a lock call; see [specs.Arguments]. This file holds a call
// to that list, and collects the arguments that are not known to be harmless.

// An Argument is one of a [LockCall], or of the method that acquires its lock, that is neither its lease nor harmless.
type Argument struct {
	// Setting has its place, and its value if the Effect has an Option. The key is its name, or
	// "argument 3" if it has none that is surely no secret.
	*Setting
	Kind   ArgumentKind
	Effect specs.Effect    // of a [KnownArgument] or [ConstantArgument]
	Type   specs.ValueType // of a [MistypedLease]
	Twin   *Key            // of the document's setting for the same text, or nil

	setsExpiry bool // it is one of [specs.Call.SetBy]
}

// An ArgumentKind says why an [Argument] is not harmless.
type ArgumentKind int

const (
	KnownArgument    ArgumentKind = iota // it has an effect, or sets the expiry in another way
	ConstantArgument                     // it is a constant, although [specs.Effect.MustDiffer]
	UnknownArgument                      // the library has none of that name or position
	HiddenArgument                       // it stands for others that the file does not show, or for another lease
	MistypedLease                        // the library does not read a lease of that type as meant
)

// An argumentReader examines the arguments of one call.
type argumentReader struct {
	*lockFinder
	known *knownCall
	call  *LockCall // that holds their places
	site  callSite
	lease *leaseArgument // that was read; nil in a method, whose arguments have none

	names []string // of the known arguments, except those that are null or false
	found []*Argument
}

// argumentsOf returns the [LockCall.Arguments] of a call. lease is empty if none was read.
func (f *lockFinder) argumentsOf(site callSite, known *knownCall, call *LockCall, lease leaseArgument) []*Argument {
	r := &argumentReader{lockFinder: f, known: known, call: call, site: site, lease: &lease}
	if known.Key.After != "" {
		r.readCommand()
	} else {
		r.readParameters(known.ParametersFor(len(site.args.direct)), known.Options)
	}
	r.checkType()
	return slices.DeleteFunc(r.found, func(a *Argument) bool {
		return slices.ContainsFunc(a.Effect.Unless, func(name string) bool { return slices.Contains(r.names, name) })
	})
}

// argumentsOfMember returns those of the lock object's method at i, if that acquires the lock. A
// field with the name of a parameter, as in "lock.sleep = 5", counts as one. Their addresses are below
// that of the lock's call, so that no selector leaves them out of it.
func (f *lockFinder) argumentsOfMember(i int, known *knownCall, call *LockCall) []*Argument {
	if earlier, isRead := f.memberArguments[i]; isRead { // several locks may reach one call
		return earlier
	}
	r := &argumentReader{lockFinder: f, known: known, call: call, site: callSite{name: i, open: i + 1}}
	name := f.at(i).text
	parameters, acquires := known.AcquiredBy[name]
	switch {
	case acquires && f.at(i+1).is("("):
		r.site.args = f.argumentsAt(i + 1)
		r.readParameters(parameters, nil)
	case f.at(i+1).is("=") && slices.Contains(known.Parameters, name) && !slices.Contains(known.SetBy, name):
		r.readKnown(argument{name, span{i + 2, f.end(i+2, true)}})
	}
	f.memberArguments[i] = r.found
	return r.found
}

func (r *argumentReader) readParameters(parameters, options []string) {
	positions := parameters
	if end := slices.Index(parameters, specs.ByNameOnly); end >= 0 {
		positions = parameters[:end]
	}
	keywords := slices.Concat(parameters, options)

	var rest []argument
	for i, arg := range r.site.args.direct {
		spread, isSpread := r.spreadValue(arg.value)
		isBlock := r.language == ruby && r.at(arg.value.start).is("&")
		switch {
		case isBlock:
		case arg.name != "":
			r.readNamed(arg, keywords)
		case r.lease != nil && r.known.OptionsFrom > 0 && i >= len(positions):
			rest = append(rest, arg)
		case isSpread:
			r.readKeywords(spread, keywords)
		case i < len(positions):
			r.readKnown(argument{positions[i], arg.value})
		default:
			r.add(UnknownArgument, "argument "+strconv.Itoa(i+1), arg.value)
		}
	}
	r.readOptions(rest)
}

// readKeywords reads the keywords that a spread passes. Arguments that it passes by position stay hidden.
func (r *argumentReader) readKeywords(spread span, keywords []string) {
	object := r.contentOf(spread, 0)
	if !object.isShown && object.members == nil {
		object = r.zeroValueContent(spread)
	}
	for _, member := range object.members {
		if member.name == "" {
			object.isShown = false
		} else {
			r.readNamed(member, keywords)
		}
	}
	if !object.isShown {
		r.add(HiddenArgument, "arguments", spread)
	}
}

// readCommand reads what follows the value in a command such as SET key value NX.
func (r *argumentReader) readCommand() {
	const commandKeyAndValue = 3
	words := r.withoutLists(r.site.args.direct)
	start := slices.IndexFunc(words, func(arg argument) bool { return r.isWord(arg.value, r.known.Key.After) })
	r.readOptions(words[min(start+commandKeyAndValue, len(words)):])
}

// withoutLists replaces each list, but no object, by its items.
func (r *argumentReader) withoutLists(args []argument) (flat []argument) {
	for _, arg := range args {
		value := arg.value
		if spread, isSpread := r.spreadValue(value); isSpread {
			value = spread
		}
		list := r.contentOf(value, 0)
		isList := arg.name == "" && len(list.members) > 0 && list.members[0].name == ""
		if !isList {
			flat = append(flat, argument{arg.name, value})
			continue
		}
		flat = append(flat, list.members...)
		if !list.isShown {
			r.add(HiddenArgument, "arguments", value)
		}
	}
	return flat
}

// readOptions reads words, option functions, and objects of options.
func (r *argumentReader) readOptions(args []argument) {
	args = r.withoutLists(args)
	for i := 0; i < len(args); i++ {
		arg := args[i]
		first, open := r.at(arg.value.start), r.calledAt(arg.value)
		isWord := first.isString() && arg.value.end-arg.value.start == 1
		isOptionFunction := open >= 0 && (r.at(open-1).is(r.known.Options...) || r.isOfLibrary(arg.value))
		switch {
		case arg.name != "":
			r.readNamed(arg, r.known.Options)
		case isWord && !containsFold(r.known.Options, first.content):
			r.add(UnknownArgument, "a word", arg.value)
		case isWord:
			takesValue := r.isLease(first.content) || containsFold(r.known.SetBy, first.content)
			if takesValue && i+1 < len(args) {
				i++
			}
			r.readNamed(argument{first.content, args[i].value}, r.known.Options)
		case isOptionFunction:
			r.readNamed(argument{r.at(open - 1).text, span{open + 1, arg.value.end - 1}}, r.known.Options)
		case !r.isCallback(arg.value):
			r.readKeywords(arg.value, r.known.Options)
		}
	}
}

// isOfLibrary reports whether an expression calls a function of the library's package, as redsync.WithTries(1) does.
func (r *argumentReader) isOfLibrary(s span) bool {
	return slices.Contains(r.known.Words, r.imports.original(r.at(s.start).text)) && r.calledAt(s) == s.start+3
}

func (c *source) isFunctionLiteral(s span) bool {
	return len(c.split(s, "=>")) > 1 || c.at(s.start).is("async", "function")
}

// isCallback reports whether an expression is a function, or names one that the file declares.
func (c *source) isCallback(s span) bool {
	isDeclared := c.hasUse(c.at(s.start).text, "as a function", func(i int) bool { return c.at(i - 1).is("function") })
	return c.isFunctionLiteral(s) || s.end-s.start == 1 && isDeclared
}

func (r *argumentReader) isLease(name string) bool {
	return slices.ContainsFunc(r.known.Leases, func(lease specs.LeaseArgument) bool { return strings.EqualFold(lease.Name, name) })
}

func (r *argumentReader) readNamed(arg argument, known []string) {
	if containsFold(known, arg.name) {
		r.readKnown(arg)
		return
	}
	name := "an option"
	if identifier().MatchString(arg.name) {
		name = arg.name
	}
	r.add(UnknownArgument, name, arg.value)
}

var identifier = pattern(`^[A-Za-z_]\w{0,60}$`)

func (r *argumentReader) readKnown(arg argument) {
	if r.isNull(arg.value) {
		return
	}
	isFalse := r.hasValue(arg.value, "false")
	if !isFalse {
		r.names = append(r.names, arg.name)
	}
	for _, i := range []int{arg.value.start - 2, arg.value.start} { // as in "name: value", "name(value)" or "{name}"
		r.optionNames[i] = r.optionNames[i] || r.at(i).is(arg.name)
	}

	effect := r.known.EffectOf(arg.name)
	isDoubt := effect.Doubt != nil && !r.hasValue(arg.value, effect.Doubt.Defaults...)
	switch {
	case r.lease != nil && r.isLease(arg.name):
		isRead := arg.value.start == r.lease.value.start || r.lease.Setter
		if !isRead {
			r.add(HiddenArgument, arg.name, arg.value)
		}
	case effect.HoldsOptions:
		r.readOptions([]argument{{value: arg.value}})
	case effect.Option != "" && isFalse: // no wait at all, or another client's order, as in acquire(False)
	case effect.Option != "" && arg.value.start < arg.value.end:
		a := r.add(KnownArgument, arg.name, arg.value)
		a.Effect = effect
		a.Setting = r.leaseSetting(r.site, r.call, leaseArgument{specs.LeaseArgument{Name: arg.name, Unit: effect.Unit}, arg.value})
	case isDoubt && effect.MustDiffer && r.isConstant(arg):
		r.add(ConstantArgument, arg.name, arg.value).Effect = effect
	case isDoubt:
		r.add(KnownArgument, arg.name, arg.value).Effect = effect
	case containsFold(r.known.SetBy, arg.name):
		r.add(KnownArgument, arg.name, arg.value)
	}
}

// hasValue reports whether an expression surely has one of some values, each a literal or a call such as NoRetry().
func (c *source) hasValue(s span, values ...string) bool {
	if v, isKnown := c.evaluate(s, 0); isKnown {
		return v.kind == Literal && (containsFold(values, v.String()) || !v.isString && IsNumberAmong(v.String(), values))
	}
	if IsNumberAmong(c.numberText(s), values) {
		return true
	}
	open := c.calledAt(s)
	return open >= 0 && c.chainTo(open-1).first == s.start && slices.Contains(values, c.join(open-1, s.end))
}

// numberText returns the text of an expression or its constant, if that is short enough to be one number.
func (c *source) numberText(s span) string {
	const maxTokens = 4 // as in .1e-1
	if d := c.lookUp(s); d != nil && d.constant {
		s = d.value
	}
	if s.start >= s.end || s.end-s.start > maxTokens || s.end > len(c.tokens) {
		return ""
	}
	return c.text[c.at(s.start).start:c.at(s.end-1).end]
}

var fraction = pattern(`^(?:\d*\.\d+|\d+(?:\.\d*)?[eE]-\d+|\.\d+[eE]-\d+)$`)

// IsNumberAmong reports whether a text is a fraction that equals one of some values, as .01, 0.010 and 1e-2 equal 0.01.
func IsNumberAmong(text string, values []string) bool {
	number, err := strconv.ParseFloat(text, 64)
	return err == nil && fraction().MatchString(text) && slices.Contains(values, strconv.FormatFloat(number, 'f', -1, 64))
}

// isConstant reports whether an option has a literal value, which no other code replaces.
func (r *argumentReader) isConstant(arg argument) bool {
	v, isKnown := r.evaluate(arg.value, 0)
	isReplaced := r.hasUse(arg.name, "as an assigned field", func(i int) bool {
		return r.at(i-1).is(".") && (r.at(i+1).is("=", ",") || r.at(i+1).updates())
	})
	return isKnown && v.kind == Literal && !isReplaced
}

// checkType adds the lease if the library does not take its type.
func (r *argumentReader) checkType() {
	types := r.lease.Types
	for _, client := range r.known.Clients {
		if client.Types != nil && r.hasForm(r.site, r.known, client.Form) {
			types = client.Types
		}
	}
	if written := r.typeOf(*r.lease); types != nil && written != "" && !slices.Contains(types, written) {
		r.add(MistypedLease, r.lease.Name, r.lease.value).Type = written
	}
}

func (r *argumentReader) add(kind ArgumentKind, name string, value span) *Argument {
	a := &Argument{Kind: kind, Twin: r.valueKeys[value.start], setsExpiry: containsFold(r.known.SetBy, name)}
	a.Setting = &Setting{
		Key: r.call.Key.below(name), Address: r.call.Address.below(name), Part: r.call.Part, Job: r.call.Job,
		Line: cmp.Or(r.at(value.start).line, r.call.Line), Kind: Computed,
	}
	r.found = append(r.found, a)
	return a
}
