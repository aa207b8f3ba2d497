package configfile

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"lockcheck/specs"
)

// A LockCall is a call in code that acquires a lock, or another use of such a method; see [LeaseUnread].
// Its Setting has only a place, and the key is the name of the method.
type LockCall struct {
	Setting
	Spec *specs.Call
	// Holder is the function, class or job that it stands in, or "".
	Holder string
	// LockKey is the key that it locks, with {NAME} for a constant and * for what is computed, or "".
	LockKey string
	State   LeaseState
	Misuse  Misuse
	Client  *specs.Client // that does not accept its options, if that is the Misuse
	// Arguments holds those of the call that are not known to be harmless, and Acquisitions those of the
	// methods that acquire its result. Calls whose results go to one variable share the latter.
	Arguments, Acquisitions []*Argument
	// Ambiguous says that the file does not rule out [specs.Call.OtherReading].
	Ambiguous bool
	// BesideLock marks a [specs.Call.LastResort] in a file that has another lock call.
	BesideLock bool

	// Lease is set in the state [LeaseGiven]. It is none of the document's settings.
	Lease    *Setting
	Argument specs.LeaseArgument // that has the lease, or else the usual one
	// Written is a digest of that argument, which tells two computed leases apart.
	Written string
	// Twin is the key of the setting that stands for the same argument, or nil. It is also set for
	// an argument that says that there is no lease.
	Twin *Key

	SetAt     int // in the state [LeaseSetLater], the line that may set an expiry
	ExpiredAt int // in that state, the line of a [specs.Call.ExpiredBy] that may have the lock's key, or 0
	RenewedAt int // the first line on which the file renews it, or 0
	// Renewals holds the calls that renew it with another lease.
	Renewals []*LockCall
	Adds     bool // it is such a call, and adds its lease to the time that is left

	token int  // of its name
	lease span // the argument, if Lease is set
	key   span // likewise for the lock's key; empty if the call has none
}

// LeaseState says what a file shows of the lease of a [LockCall].
type LeaseState int

const (
	LeaseGiven    LeaseState = iota // an argument has it, perhaps as an expression
	LeaseAbsent                     // surely nothing sets it, so [specs.Call.Missing] applies
	LeaseHidden                     // it may be among arguments that the call does not write out
	LeaseSetLater                   // the call has none, but later code may set one
	LeaseUnsure                     // the call has none, but may go to a wrapper with a default
	LeaseUnread                     // the file uses the method without a plain call, or changes the lock afterwards
)

// A knownCall is an entry of the catalogue, with its patterns.
type knownCall struct {
	*specs.Call
	owner, others func() *regexp.Regexp   // they match nothing if the entry has none
	clientOwners  []func() *regexp.Regexp // of its Clients
}

// knownCalls returns the catalogue's calls by name.
var knownCalls = indexOf(callsWithPatterns, func(known *knownCall) []string { return known.Names })

func callsWithPatterns() (all []*knownCall) {
	const nothing = `[^\s\S]`
	for _, call := range specs.Calls() {
		known := &knownCall{Call: call, owner: pattern(cmp.Or(call.Owner, nothing)), others: pattern(cmp.Or(call.Others, nothing))}
		for _, client := range call.Clients {
			known.clientOwners = append(known.clientOwners, pattern(client.Owner))
		}
		all = append(all, known)
	}
	return all
}

// indexOf returns a list of the catalogue by each name of its items, which it indexes on first use.
func indexOf[T any](list func() []T, namesOf func(T) []string) func() map[string][]T {
	return sync.OnceValue(func() map[string][]T {
		byName := map[string][]T{}
		for _, item := range list() {
			for _, name := range namesOf(item) {
				byName[name] = append(byName[name], item)
			}
		}
		return byName
	})
}

func entryOf(spec *specs.Call) *knownCall {
	entries := knownCalls()[spec.Names[0]]
	return entries[slices.IndexFunc(entries, func(known *knownCall) bool { return known.Call == spec })]
}

func (known *knownCall) appliesTo(l *language) bool {
	isGuess := l.mayBe(java) && slices.Contains(known.Languages, java.name) || l.mayBe(javascript) && slices.Contains(known.Languages, javascript.name)
	return known.Languages == nil || isGuess || slices.Contains(known.Languages, l.name)
}

// A lockFinder collects the lock calls of a file. It computes its fields on first use, since most
// files have no such call.
type lockFinder struct {
	*source
	imports   imports
	tracer    func() *tracer
	lowerText func() string

	chained   map[int]bool // the methods that belong to one lock, as in lock().expireAfter(5)
	receivers map[receiver]bool
	// optionNames holds the tokens that name a known argument of a lock call.
	optionNames map[int]bool
	// memberArguments holds, by token, the result of argumentsOfMember.
	memberArguments map[int][]*Argument
	// strayAcquisitions holds, by entry, the result of evidentAcquisitions.
	strayAcquisitions map[*knownCall][]*Argument

	variables, products map[lockVariable]*lockUses // that hold the results of lock calls, and of creators
	// ownBrackets holds those of the calls whose lease is known, each with that argument, and those of
	// their results' methods. The other arguments in them are no leases.
	ownBrackets  map[int]span
	idleBrackets map[int]bool // of the calls whose lock is never acquired
}

// A callSite is a call whose name is in the catalogue.
type callSite struct {
	name, open int // tokens
	args       argumentList
}

func (c *source) addLockCalls() {
	f := &lockFinder{
		source: c, imports: c.findImports(),
		lowerText: sync.OnceValue(func() string { return strings.ToLower(c.text) }),
		chained:   map[int]bool{}, receivers: map[receiver]bool{},
		optionNames: map[int]bool{}, memberArguments: map[int][]*Argument{}, strayAcquisitions: map[*knownCall][]*Argument{},
		variables: map[lockVariable]*lockUses{}, products: map[lockVariable]*lockUses{},
		ownBrackets: map[int]span{}, idleBrackets: map[int]bool{},
	}
	f.tracer = sync.OnceValue(func() *tracer { return &tracer{source: c, imports: f.imports, origins: map[string]*nameOrigins{}} })

	var uncalled, creators []int
	for i := range c.tokens {
		if t := c.tokens[i]; t.isName() && lockCreators()[t.text] != nil {
			creators = append(creators, i)
		}
		if f.entriesAt(i) == nil {
			continue
		}
		if open := f.argumentsAfter(i); open >= 0 {
			f.examine(i, open)
		} else {
			uncalled = append(uncalled, i)
		}
	}

	isPlainLock := func(call *LockCall) bool { return !call.Spec.LastResort }
	hasPlainLock := slices.ContainsFunc(c.Locks, isPlainLock)
	for _, i := range uncalled {
		f.examineUncalled(i)
	}
	for _, i := range creators {
		f.examineCreator(i)
	}
	for _, call := range c.Locks {
		call.BesideLock = hasPlainLock && !isPlainLock(call)
	}
	slices.SortStableFunc(c.Locks, func(a, b *LockCall) int { return a.token - b.token })

	f.noteLaterCalls()
	f.addUncoveredUses()
	if c.Locks != nil {
		c.flow = f
	}
}

// entriesAt returns the catalogue's calls that have the name at i, or the one that it is imported for.
func (f *lockFinder) entriesAt(i int) []*knownCall {
	t := f.at(i)
	if !t.isName() {
		return nil
	}
	if original := f.imports.original(t.text); original != t.text && !f.at(i-1).is(".") {
		return knownCalls()[original]
	}
	return knownCalls()[t.text]
}

// argumentsAfter returns the bracket of the call whose name is at i, or -1.
func (c *source) argumentsAfter(i int) int {
	if c.at(i + 1).is("(") {
		return i + 1
	}
	for j := i + 1; c.at(i+1).is("<") && j < i+maxExpression; j++ { // using<Order>(...)
		if c.at(j).is(">") && c.at(j+1).is("(") {
			return j + 1
		}
	}
	return -1
}

// examine adds the call whose name is at i, if it fits an entry.
func (f *lockFinder) examine(i, open int) {
	if f.at(i-1).is("def", "func", "function", "fun", "class") {
		return
	}

	site := callSite{name: i, open: open, args: f.argumentsAt(open)}
	var exceeded *knownCall // the library's own call, with more arguments than that takes
	for _, known := range f.entriesAt(i) {
		if known.Session || !known.appliesTo(f.language) || !f.hasShape(site, known) {
			continue
		}
		if known.MaxArguments > 0 && len(site.args.direct) > known.MaxArguments {
			if exceeded == nil && f.isLibrarys(site, known) {
				exceeded = known
			}
			continue
		}
		if call := f.read(site, known); call != nil {
			f.receivers[f.receiverOf(i, known)] = true
			f.addIfAcquired(site, known, call)
			return
		}
	}

	if exceeded != nil { // its positions are unknown, and so is its lease
		call := f.newCall(site, exceeded)
		call.State = LeaseHidden
		surplus := &argumentReader{lockFinder: f, known: exceeded, call: call}
		call.Arguments = []*Argument{surplus.add(HiddenArgument, "arguments", site.args.direct[exceeded.MaxArguments].value)}
		f.Locks = append(f.Locks, call)
	}
}

// isLibrarys reports whether the file shows that a call goes to the library of an entry.
func (f *lockFinder) isLibrarys(site callSite, known *knownCall) bool {
	return f.isMentioned(known) && f.tracer().matches(f.chainTo(site.name), known.owner())
}

// hasShape reports whether a call has the receiver and at least the arguments that an entry requires.
func (f *lockFinder) hasShape(site callSite, known *knownCall) bool {
	hasReceiver := f.at(site.name - 1).is(".")
	isOnItself := hasReceiver && f.names.isOwn(f.at(site.name-2).text) && !f.at(site.name-3).is(".")
	// A method that the file does not declare is inherited, perhaps from the library.
	isOwnMethod := isOnItself && f.declaresFunctionNamed(f.at(site.name).text)
	if !known.Function && (!hasReceiver || isOwnMethod) {
		return false
	}

	tooFew := len(site.args.direct) < known.MinArguments && !site.args.spread
	return !tooFew && f.hasRequiredWords(site.args, known)
}

func (f *lockFinder) hasRequiredWords(list argumentList, known *knownCall) bool {
	if len(known.Requires) == 0 {
		return true
	}
	args := f.flatten(list.direct, 0)
	return !slices.ContainsFunc(known.Requires, func(word string) bool { return !f.hasWord(args, word) })
}

// read returns the lock call, or nil if the call is another library's.
func (f *lockFinder) read(site callSite, known *knownCall) *LockCall {
	lease, hasLease := f.findLease(site, known)
	// A listed argument is read in any file, so it needs no further sign.
	isListed := hasLease && lease.Listed && known.Languages != nil
	isPlausible := isListed || f.isMentioned(known) || f.hasSign(site, known)
	if known.NeedsOwner {
		// Such a lease must be a Duration, so a unit in its place shows Java's own tryLock(5, SECONDS).
		isUnit := hasLease && lease.Unit == "" && f.isOnlyUnit(lease.value)
		if isUnit || !f.isMentioned(known) {
			return nil
		}
		isPlausible = f.hasSign(site, known)
	} else if !isPlausible {
		return nil
	}

	callee := f.chainTo(site.name)
	isOwner := f.tracer().matches(callee, known.owner())
	if !isOwner && (!isPlausible || !f.suitsLibrary(site, known, lease, hasLease) || f.tracer().matches(callee, known.others())) {
		return nil
	}
	if !hasLease && known.Missing == "" && !site.args.spread {
		return nil
	}

	call := f.newCall(site, known)
	call.key, call.LockKey = f.keyOf(site, known)
	call.Misuse, call.Client = f.misuseOf(site, known)
	call.Arguments = f.argumentsOf(site, known, call, lease)
	if hasLease {
		call.Argument, call.Twin = lease.LeaseArgument, f.valueKeys[lease.value.start]
	}
	if hasLease && !f.meansNone(lease, known) {
		call.Lease, call.lease = f.leaseSetting(site, call, lease), lease.value
		call.Written = Digest(WithoutStrings(f.join(lease.value.start, lease.value.end)))
		_, isNamed := f.valueNamed(site.args.direct, lease.Name, false)
		call.Ambiguous = known.OtherReading != nil && !isOwner && !isNamed
	} else {
		// A lease would be taken for the library's, and so is an argument that asks for its default.
		asksForDefault := hasLease && known.Missing == specs.LibraryDefault
		call.State = f.stateWithoutLease(site, known, call, isOwner || asksForDefault)
	}
	if call.State == LeaseSetLater {
		call.SetAt = call.Line
	}
	return call
}

func (f *lockFinder) isMentioned(known *knownCall) bool {
	return known.Words == nil || f.fileHas("word "+strings.Join(known.Words, " "), func() bool {
		return slices.ContainsFunc(known.Words, func(word string) bool { return strings.Contains(f.lowerText(), word) })
	})
}

func (f *lockFinder) hasSign(site callSite, known *knownCall) bool {
	if known.Sign == nil {
		return false
	}
	arg, found := site.args.at(known.Sign.Position)
	return found && f.at(arg.start).is(known.Sign.Begins)
}

// suitsLibrary is false for arguments that the library would not take, such as a callback for a lease.
func (f *lockFinder) suitsLibrary(site callSite, known *knownCall, lease leaseArgument, hasLease bool) bool {
	if known.Leases[0].UnitFollows {
		unit, hasArguments := site.args.at(-1)
		if hasLease {
			unit, _ = site.args.at(lease.Position + 1)
		}
		return !hasArguments || f.isTimeUnit(f.join(unit.start, unit.end))
	}
	if !hasLease {
		return true
	}
	return !f.isFunctionLiteral(lease.value) && !f.at(lease.value.start).is("{", "[")
}

func (f *lockFinder) newCall(site callSite, known *knownCall) *LockCall {
	name, job := f.at(site.name), f.jobNames[site.open]
	at := f.file
	at.address = f.labels[site.name]
	at = at.item(job).item(name.text)
	call := &LockCall{Spec: known.Call, Holder: job, Argument: known.Leases[0], token: site.name, Setting: Setting{
		Key: f.file.key.below("").below(name.text), Address: at.address, Part: at.part, Job: job, Line: name.line, Kind: Call,
		Creation: f.creations[site.open],
	}}
	if job == "" {
		call.Holder = f.holderOf(site.name)
	}
	return call
}

// holderOf returns the name of the function or class around the token at i.
func (c *source) holderOf(i int) string {
	label := c.labels[i]
	for j := i + 1; j > i-maxExpression && label != nil && c.at(j-1).line == c.at(i).line; j-- {
		if c.at(j).is("=", ":=") && c.at(j-1).is(label.Name) { // the line's label is what it assigns
			label = label.Parent
			break
		}
	}
	if label == nil {
		return ""
	}
	return label.Name
}

func containsFold(names []string, name string) bool {
	return slices.ContainsFunc(names, func(known string) bool { return strings.EqualFold(known, name) })
}
