package report

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker/report/phrase"
)

// Source is the place in a deployed file or in source code that gives an option its value.
// If the value comes from a constant or a variable, it is the place that defines that.
type Source struct {
	File string // without its #PATH
	// Line and Column, in characters from 1, are where Text begins. Column is 0 if the file
	// does not hold that very text, for example because of an escape.
	Line, Column int
	Key          string // as the file writes it: "lease-duration"
	Path         string // the key with all that enclose it
	Job          string // the scheduled job or function that it belongs to, if any
	RenewedAt    string // for a lease, FILE:LINE of the code that renews its lock, if any

	Option string // the product's name for it: "leader-elect-lease-duration"
	// Text is the value as it is written, without quotes: "PT45S" or "45 * 1000". It and
	// the fields below are empty if the value is not valid, since it may be a secret.
	Text     string
	Unit     string            // of a bare number: "ms"
	Value    string            // in Go's syntax if it is a duration: "45s"
	Flags    map[string]string // of the model, that the value sets
	Notation Notation
}

// PartsOrigin begins the line of [Report.Origins] that names the parts of the files which were checked.
const PartsOrigin = "checks "

// FiguresOrigin begins the line of [Report.Origins] that says which of several values the figures are for.
const FiguresOrigin = "the figures are for "

// OverrunOrigin begins the line of [Report.Origins] that says why the check lets the work outlast the lease.
const OverrunOrigin = "the work can outlast "

// AvailabilityOrigin follows an option that only --outage and --max-failover use, in its origin.
const AvailabilityOrigin = " counts only for availability, such as the takeover; "

// HasOtherValues reports whether the verdict also covers values that the figures do not.
func (r *Report) HasOtherValues() bool {
	return slices.ContainsFunc(r.Origins, func(line string) bool { return strings.HasPrefix(line, FiguresOrigin) })
}

// CheckedParts returns the words for those parts, or "" if no file was read, and the other Origins.
func (r *Report) CheckedParts() (parts string, others []string) {
	i := slices.IndexFunc(r.Origins, func(line string) bool { return strings.HasPrefix(line, PartsOrigin) })
	if i < 0 {
		return "", r.Origins
	}
	return strings.TrimPrefix(r.Origins[i], PartsOrigin), slices.Concat(r.Origins[:i], r.Origins[i+1:])
}

// Notation is the way in which a file writes a duration.
type Notation struct {
	Form          Form
	Step          time.Duration // it can write the multiples of this
	Before, After string        // the text around the number
}

// Form is a kind of notation. The zero value cannot write anything.
type Form string

// The forms.
const (
	CountForm Form = "count" // a number of steps: 45000, 45 * 1000 or Duration.ofSeconds(45)
	UnitForm  Form = "unit"  // a number with one unit, which is After if that fits: 45s
	ISOForm   Form = "iso"   // PT45S
	ClockForm Form = "clock" // 00:00:45
)

// Write returns the text that, in place of [Source.Text], gives the option the value d.
// It returns false unless d is a positive multiple of Step.
func (n Notation) Write(d time.Duration) (string, bool) {
	if n.Step <= 0 || d <= 0 || d%n.Step != 0 {
		return "", false
	}

	switch n.Form {
	case CountForm:
		return n.Before + strconv.FormatInt(int64(d/n.Step), 10) + n.After, true
	case UnitForm:
		return formatWithUnit(d, n.After)
	case ISOForm:
		return formatISO(d), true
	case ClockForm:
		return formatClock(d), true
	}
	return "", false
}

const day = 24 * time.Hour

// formatWithUnit writes d as a whole number of the preferred unit, or else of seconds or
// milliseconds. It uses a single unit, because Spring and PostgreSQL do not accept 1m30s.
func formatWithUnit(d time.Duration, preferred string) (string, bool) {
	units := map[string]time.Duration{
		"d": day, "h": time.Hour, "m": time.Minute, "min": time.Minute, "s": time.Second, "ms": time.Millisecond,
	}
	for _, name := range []string{preferred, "s", "ms"} {
		unit, known := units[name]
		if known && d%unit == 0 {
			return strconv.FormatInt(int64(d/unit), 10) + name, true
		}
	}
	return "", false
}

// formatISO writes a positive duration in ISO 8601, without the parts that are zero: PT1H30S.
func formatISO(d time.Duration) string {
	text := "PT"
	if hours := d / time.Hour; hours > 0 {
		text += fmt.Sprintf("%dH", hours)
	}
	if minutes := d % time.Hour / time.Minute; minutes > 0 {
		text += fmt.Sprintf("%dM", minutes)
	}
	if rest := d % time.Minute; rest > 0 {
		text += strconv.FormatFloat(rest.Seconds(), 'f', -1, 64) + "S"
	}
	return text
}

// formatClock writes d as [DAYS.]HH:MM:SS[.MILLISECONDS], like a TimeSpan of .NET.
func formatClock(d time.Duration) string {
	text := fmt.Sprintf("%02d:%02d:%02d", d%day/time.Hour, d%time.Hour/time.Minute, d%time.Minute/time.Second)
	if days := d / day; days > 0 {
		text = fmt.Sprintf("%d.%s", days, text)
	}
	if milliseconds := d % time.Second / time.Millisecond; milliseconds > 0 {
		text += fmt.Sprintf(".%03d", milliseconds)
	}
	return text
}

// SourceError is an error about the settings in files, such as a value that the product rejects.
type SourceError struct {
	// Sources holds at least one place. The first is the likeliest one to need a change.
	Sources []Source
	Err     error // its text begins with that place, and names none of the ways out below

	// Choices holds the ways to select one of several locks. Each lists all files, as FILE or FILE#PATH.
	Choices [][]string
	// Option is the one whose flag would take the place of the files' value, if any.
	Option string
	// OptionNeeds lists the files with the selector that keeps that flag from replacing other locks' values.
	OptionNeeds []string
	// MoreOptions are those whose flags are needed as well, because the files leave them open too.
	MoreOptions []string
}

// Error returns the text of Err, followed by the flags that would resolve it.
func (e *SourceError) Error() string {
	text := e.Err.Error() + e.Selections(ConfigFlags)
	flags := []string{strings.TrimSpace(ConfigFlags(e.OptionNeeds) + " --" + e.Option)}
	for _, option := range e.MoreOptions {
		flags = append(flags, "--"+option)
	}
	if len(flags) > 1 {
		text += ", or give the values with " + phrase.And(flags)
	} else if e.Option != "" {
		text += ", or give the value with " + flags[0]
	}
	return text
}

// Selections returns the clause that offers the Choices in the words of a front end, or "".
func (e *SourceError) Selections(spell func(files []string) string) string {
	var choices []string
	for _, files := range e.Choices {
		choices = append(choices, spell(files))
	}
	if choices == nil {
		return ""
	}
	return "; select one with " + strings.Join(choices, " or ")
}

func (e *SourceError) Unwrap() error { return e.Err }

// ConfigFlags returns the flags that give some files.
func ConfigFlags(files []string) string {
	var flags []string
	for _, file := range files {
		flags = append(flags, "--config "+phrase.Shell(file))
	}
	return strings.Join(flags, " ")
}

// CallPlace is part of the [Occurrence.Key] of a lease that only its lock call identifies.
const CallPlace = ", in a lock call"

// The ends of the [Occurrence.Key] of other kinds of place.
const (
	DoubtPlace     = ", in doubt"
	KustomizePlace = ", for Kustomize" // it decides whether a patch applies
)

// SchemaKind is the kind of resource that describes the fields of others, and sets none.
const SchemaKind = "CustomResourceDefinition"

// The versions of a suite's pins that added a kind of place.
const (
	PinsLeases    = 2 // the leases of lock calls
	PinsAllLocks  = 3 // locks without a lease, and those of source files that no check reads
	PinsArguments = 4 // options among a call's arguments, the keys of locks, and the entries of kustomizations
	PinsTried     = 5 // the places of loaded files; also, each ignored value has passed a trial, or the user has confirmed it
)

// A Doubt is the line of a gap about config files, and the places that it is about. A place without a
// line stands for a whole file.
type Doubt struct {
	Text   string
	Places []Place
	// Ignores has the File and Key of each pin that must be ignored to settle it, even one that is read.
	Ignores []Occurrence
}

// IsSettledBy reports whether an occurrence is one of the doubt's Ignores.
func (d Doubt) IsSettledBy(o Occurrence) bool {
	return slices.ContainsFunc(d.Ignores, func(pin Occurrence) bool { return pin.File == o.File && pin.Key == o.Key })
}

// IsAbout reports whether an occurrence is at one of the doubt's places.
func (d Doubt) IsAbout(o Occurrence) bool {
	isAt := func(p Place) bool { return p.File == o.File && (p.Line == o.Line || p.Line == 0) }
	return !o.LeavesOut && slices.ContainsFunc(d.Places, isAt)
}

// An Occurrence is a place where the name of an option occurs, which a gate pins.
type Occurrence struct {
	File string
	// Key is the path of keys, with the resource before it and the enclosing conditions after it.
	Key  string
	Line int
	// Value changes when the place's value does. It is a digest unless it is a plain one, and never covers a secret.
	Value string
	// HadValue reports whether the value in a pin before [PinsTried] stands for today's. It may be nil.
	HadValue func(stored string) bool
	HasValue bool // a check could try it
	// Constant is the option's name if the place is a constant that its file uses, so that the rest of its name means nothing.
	Constant string
	// Group is equal for selected places whose keys differ only in the option's name. It may be empty.
	Group string

	Selected bool // a check has its file, and no selector leaves it out
	Read     bool // its value reaches a check, unless a later file overrides it
	Template bool // a template fills it in or tests it, so no check can read it
	// IsDoubt says that it stands for a doubt, which its pin settles. It needs no pin otherwise.
	IsDoubt bool
	// LeavesOut says that its pin leaves out a part or a profile. Another doubt on its line must not do that.
	LeavesOut bool
	// InLockCall marks a place that moves with a lock call, and IsLock the one that stands for the call or its lease.
	InLockCall, IsLock bool
	LockKey            string // of that call, as a result shows it, or ""
	// InLayer says that its file is no source code or script, so that it may override another one.
	InLayer  bool
	IsLoaded bool // no check names its file, but another file loads that
	// Selectors holds the PATHs of FILE#PATH with which a check may select it, the best first.
	Selectors []string
	Since     int // the first version of pins that has its kind, such as [PinsLeases]; 0 for all
}
