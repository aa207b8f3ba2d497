package specs

import (
	_ "embed" // for calls.yaml
	"slices"
	"sync"
)

// A Call is a method, constructor or annotation with which a program acquires a product's lock.
type Call struct {
	Entries   []string `yaml:"entries"`   // the products
	Source    string   `yaml:"source"`    // the library's code that shows these facts
	Languages []string `yaml:"languages"` // empty for all
	Names     []string `yaml:"names"`
	Function  bool     `yaml:"function"` // it needs no receiver

	MinArguments int `yaml:"min-arguments"`
	MaxArguments int `yaml:"max-arguments"` // 0 for any number
	// Requires lists the words that the call must have, as strings or as options that may be true.
	Requires []string `yaml:"requires"`

	// Owner is a regular expression for the paths of the calls that are surely the library's, and
	// Others one for those that surely are not. In a path, each variable is replaced by its type
	// or its value, and each imported name by "import " and its module: "import redis.Redis.lock".
	// An index in Python is the name "[]".
	Owner  string `yaml:"owner"`
	Others string `yaml:"others"`
	// NeedsOwner marks a name so common that only Owner or the Sign makes it this call, and only in
	// a file with one of the Words.
	NeedsOwner bool `yaml:"needs-owner"`
	// Words are in lower case. If there are any, a call that matches neither pattern counts only if
	// its file has one of them, or if it has the Sign.
	Words []string      `yaml:"words"`
	Sign  *ArgumentSign `yaml:"sign"`

	Key KeyArgument `yaml:"key"` // a result shows it beside the lease

	Arguments `yaml:",inline"`

	// Leases lists the ways to give the lease. The first that a call uses counts.
	Leases  []LeaseArgument `yaml:"leases"`
	Missing MissingLease    `yaml:"missing"`
	// IgnoresLease says that the library takes a lease and does not use it, so that the default applies.
	IgnoresLease bool `yaml:"ignores-lease"`
	// ToSetLease completes "To set a lease,", for a call that only seems to have one.
	ToSetLease string `yaml:"to-set-lease"`
	// DefaultOption is the option with which another file can set the lease of a call that has none.
	DefaultOption string `yaml:"default-option"`
	// OptionsFrom is the position, from 1, from which on any argument may hold the lease, or 0.
	OptionsFrom int `yaml:"options-from"`
	// SetBy lists the options, methods and fields that can give the lock an expiry in another way.
	SetBy []string `yaml:"set-by"`
	// ExpiredBy lists those of them that are a second command, which a crash can prevent.
	ExpiredBy []string `yaml:"expired-by"`
	// ConfiguredInList says that other code can still set the lease, unless the call is an item of a list.
	ConfiguredInList bool `yaml:"configured-in-list"`

	Renews    Renewal  `yaml:"renews"`
	RenewedBy []string `yaml:"renewed-by"` // the methods with which a program renews the lock itself
	Note      string   `yaml:"note"`       // shown with its lease

	// RenewalLease says where those methods take a new lease. It is nil if they keep the old one.
	RenewalLease *RenewalLease `yaml:"renewal-lease"`

	// OtherReading is what a lease that is given by position means if the call does not match Owner.
	OtherReading *OtherReading `yaml:"other-reading"`

	// Clients lists the call's libraries, if each accepts only one form of its options.
	Clients []Client `yaml:"clients"`

	// NotAcquiredBy is for a call that only creates a lock object. It lists the methods and fields
	// that inspect or release that object.
	NotAcquiredBy []string `yaml:"not-acquired-by"`

	// ReleasedWithObject is set if that object's destructor releases the lock.
	ReleasedWithObject *AutoRelease `yaml:"released-with-object"`

	// CreatedBy is for a method of a lock object. It lists the methods that return such an object, whose
	// own methods that do not acquire it are then in NotAcquiredBy.
	CreatedBy []string `yaml:"created-by"`

	// LastResort marks a call that may also be a marker or a rate limit.
	LastResort bool `yaml:"last-resort"`
	// Session marks a call that is no lock, but sets a value for many.
	Session bool `yaml:"session"`
}

// An AutoRelease describes a lock that ends with the last reference to its object.
type AutoRelease struct {
	UnlessFalse LeaseArgument `yaml:"unless-false"` // the argument that turns it off
	Doubt       *Uncovered    `yaml:"doubt"`        // about a call whose object is gone before the work begins
}

// An ArgumentSign is the start of an argument that is typical of a library.
type ArgumentSign struct {
	Position int    `yaml:"position"` // as in [LeaseArgument]
	Begins   string `yaml:"begins"`
}

// A KeyArgument says where a [Call] takes the lock's key, or where its CreatedBy do. It is empty if none does.
type KeyArgument struct {
	Name     string `yaml:"name"`     // of the parameter
	Position int    `yaml:"position"` // as in [LeaseArgument]
	After    string `yaml:"after"`    // the command's word that it follows instead
}

// A RenewalLease is the argument with which a renewal sets the time that is left.
type RenewalLease struct {
	LeaseArgument `yaml:",inline"`
	// AddsUnless names the next argument, without which the time is added to what is left.
	AddsUnless string `yaml:"adds-unless"`
}

// An OtherReading describes a library whose call looks the same, but does not use the lease.
type OtherReading struct {
	If      string       `yaml:"if"`      // a clause that says when the call is that library's
	Missing MissingLease `yaml:"missing"` // what the lock then gets
	Remedy  string       `yaml:"remedy"`  // the edit that leaves one reading
}

// A Client is a library that reads a call's options in only one form.
type Client struct {
	Library string      `yaml:"library"`
	Owner   string      `yaml:"owner"` // as in [Call], for this library alone
	Form    OptionsForm `yaml:"form"`
	Example string      `yaml:"example"` // of that form
	Types   []ValueType `yaml:"types"`   // replaces [LeaseArgument.Types] in a call of that form

	// Since is the first version of which that is true, or "" for all.
	Since   string   `yaml:"since"`
	ShownBy string   `yaml:"shown-by"` // a method that earlier versions lack
	Unless  []string `yaml:"unless"`   // the names that ask for their behaviour
}

// An OptionsForm is a way to write the options of a command.
type OptionsForm string

// The forms.
const (
	Words       OptionsForm = "words"        // "NX", "EX", 30
	UpperObject OptionsForm = "upper-object" // {NX: true, EX: 30}
	LowerObject OptionsForm = "lower-object" // {nx: true, ex: 30}
)

// A LeaseArgument says where a [Call] takes its lease.
type LeaseArgument struct {
	Option string `yaml:"option"` // the product's option that it sets
	// Name is that of the parameter. A call may write it as a keyword, as the key of an object,
	// as a string before the value, or as a function around it.
	Name string `yaml:"name"`
	// Position counts from 1, or from the end if it is negative. It is 0 if the lease needs its name.
	Position int  `yaml:"position"`
	Setter   bool `yaml:"setter"` // Name is a method of the call's result

	Unit        string `yaml:"unit"`         // of a bare number
	UnitFollows bool   `yaml:"unit-follows"` // the next argument is the unit
	Truncates   bool   `yaml:"truncates"`    // the library rounds a duration down to Unit
	ZeroIsNone  bool   `yaml:"zero-is-none"` // 0 and null mean the same as no lease
	// Types lists those that the library reads as meant. It is empty if a compiler checks the type.
	Types []ValueType `yaml:"types"`

	// Listed makes the argument a setting called Name for every product, whatever the receiver
	// is. Releases up to 0.13.0 read these, so suites have pins under that name.
	Listed bool `yaml:"listed"`
}

// MissingLease says what a [Call] without a lease means. It is empty if the library requires one.
type MissingLease string

// The meanings of a missing lease.
const (
	NeverExpires   MissingLease = "never"     // the lock stays until it is released
	LibraryDefault MissingLease = "default"   // the product's default applies, unless DefaultOption is set
	SetElsewhere   MissingLease = "elsewhere" // the application must set DefaultOption
)

// Renewal says when the library renews the lock of a [Call]. It is empty if it never does.
type Renewal string

// The kinds of renewal.
const (
	RenewsWithoutLease Renewal = "without-lease" // as the product's model does, unless the lease's option turns that off
	RenewsAlways       Renewal = "always"        // which the product's model leaves out
)

//go:embed calls.yaml
var callsText string

var allCalls = sync.OnceValue(func() (all []*Call) {
	if err := strict(callsText).Decode(&all); err != nil {
		panic(yamlError("calls.yaml", err)) // embedded, so any test finds this
	}
	return all
})

// Calls returns the calls of all products. The caller must not modify them.
func Calls() []*Call { return allCalls() }

// IsOf reports whether the call is one of the product with that name.
func (c *Call) IsOf(entry string) bool { return slices.Contains(c.Entries, entry) }
