package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/plan"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/request"
	"lockcheck/cmd/internal/listing"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// unknownFlag says in one line what the user may have meant, or else where the flags are listed.
func (a *app) unknownFlag(cmd *cobra.Command, name string) error {
	if cmd.Name() == "init" && slices.Contains([]string{"lang", "language"}, name) {
		return fmt.Errorf("init has no flag --%s; the extension chooses the language: %s", name, initModelCommands(a.targetName))
	}

	// The flag may well belong to the model that could not be loaded.
	if a.target != nil && a.target.Err() != nil {
		return a.target.Err()
	}
	if a.targetErr != nil {
		return a.targetErr
	}

	text := fmt.Sprintf("%s has no flag --%s", cmd.Name(), name)
	if of := cmd.Annotations[paramOf]; of != "" {
		text = fmt.Sprintf("%s has no parameter --%s, and %s has no such flag", of, name, cmd.Name())
	}
	if hint := cmp.Or(a.outputHint(cmd, name), a.flagHint(cmd, name)); hint != "" {
		text += "; " + hint
	}
	return errors.New(text)
}

// flagHint returns the likeliest way to get what an unknown flag asks for, as a clause, or "".
func (a *app) flagHint(cmd *cobra.Command, name string) string {
	var flags []string
	hasParams := false
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			flags = append(flags, f.Name)
			hasParams = hasParams || f.Annotations[paramOf] != nil
		}
	})

	// A fault's name wins over a similar flag. For example, --max-failover limits a wait and
	// injects no failover, so its SAFE would seem to answer a question that it does not.
	faults := a.faultKinds(cmd)
	if kind := faultNamed(name, faults); kind != "" {
		return cmp.Or(a.sizedFaultHint(cmd, name, kind), faultHint(kind))
	}

	if slices.Contains(takeoverWords, name) && slices.Contains(flags, "max-failover") {
		return didYouMean("--max-failover")
	}
	if hint := a.serverSettingHint(name); hint != "" && faults != nil {
		return hint
	}
	if longer := paramStartingWith(cmd, name); longer != "" {
		return didYouMean("--" + longer)
	}

	value := formatNamed(name)
	if flag := flagWithValue(cmd, value); flag != "" {
		return didYouMean("--" + flag + " " + value)
	}
	if strings.HasPrefix(name, "fail") && cmd.Flag("expect") != nil && words.Hint(name) == "" {
		return "to fail on a violation, give --expect safe"
	}
	if slices.Contains(flags, "max-"+name) {
		return didYouMean("--max-" + name)
	}
	if lease := a.leaseFlag(name); lease != "" {
		return "its lease is --" + lease
	}
	if name == "commit" && cmd.Annotations[paramOf] != "" {
		return "unlocking before the commit affects every lock alike: see `lockcheck check pg-advisory --commit after-unlock`"
	}
	if faults != nil && negatesFault(name) {
		return "to leave a fault out, list only the others with --faults, or give --faults none"
	}

	if negated, ok := strings.CutPrefix(name, "no-"); ok && slices.Contains(flags, negated) { // the similar flag is its opposite
		if cmd.Flag(negated).NoOptDefVal == "true" {
			return didYouMean("--" + negated + "=false")
		}
		return "--" + negated + " takes a value"
	}

	// --clock-drift means the model's --drift, but --lock-timeout is not the search's --timeout.
	_, rest, _ := strings.Cut(name, "-")
	endsInParam := slices.Contains(flags, rest) && cmd.Flag(rest).Annotations[paramOf] != nil
	if endsInParam && !isTypo(name, flags) {
		return didYouMean("--" + rest)
	}
	if slices.Contains(renewalWords, name) && a.target != nil {
		if hint := renewalHint(cmd, a.target); hint != "" {
			return hint
		}
	}
	if name == "latency" && slices.Contains(flags, "travel") { // of every message, whereas --delay is one late message
		return didYouMean("--travel")
	}
	if hint := listing.FaultHint(name); hint != "" && faults != nil && !isTypo(name, flags) {
		fault, _ := words.FaultMeant(name)
		return cmp.Or(a.sizedFaultHint(cmd, name, fault.Kind), hint)
	}

	settable := a.settableFlags(cmd)
	if meant := listing.FlagsMeaning(name, settable); meant != nil {
		return didYouMean(meant...)
	}
	if similar := syntax.Suggest(name, flags); similar != "" {
		return didYouMean("--" + similar)
	}
	if longer := listing.FlagsBeginning(name, settable); longer != nil {
		return didYouMean(longer...)
	}
	if cmd.Name() == "compare" && !hasParams {
		return "a suite sets parameters with its keys params and durations"
	}
	if related := listing.FlagsMentioning(name, settable); related != nil {
		return "related flags: " + strings.Join(related, ", ")
	}

	switch {
	case cmd.Annotations[paramOf] == wholeTable:
		return "see `lockcheck show NAME`"
	case hasParams:
		return "see `lockcheck " + cmd.Name() + " " + phrase.Shell(cmd.Annotations[paramOf]) + " --help`" + a.ownModelHint(name)
	}
	return ""
}

// toolWords make up the flags that say how a program runs or what it prints, such as --log-level.
var toolWords = []string{
	"verbose", "verbosity", "debug", "log", "silent", "progress", "output", "out", "print", "show", "pretty", "summary",
	"details", "report", "format", "trace", "version", "dry", "threads", "parallel", "xml", "yaml", "tap",
	"color", "run", "level", "file", "no",
}

// isAboutTheTool reports whether a flag cannot be a setting of a lock, because it is about the program's output or run.
func isAboutTheTool(name string) bool {
	outputFormats := slices.Concat(namesOf(formats), namesOf(selectionFormats), graphFormats)
	isOtherWord := func(word string) bool {
		return !slices.Contains(toolWords, word) && !slices.Contains(outputFormats, word)
	}
	return !slices.ContainsFunc(strings.Split(formatNamed(name), "-"), isOtherWord)
}

// ownModelHint says how to model what a lock of the library has no parameter for. It is "" for a user's model.
func (a *app) ownModelHint(flag string) string {
	if a.target == nil || a.target.Entry == nil || isAboutTheTool(flag) {
		return ""
	}
	return ", or add it to a copy: `lockcheck init --model mine.murphi --from " + a.target.Entry.Name + "`"
}

// serverSettingHint returns what the catalogue says of a command or setting of the lock's server that a
// flag names, such as Redis's WAIT, and how to check the fault that it is for. Otherwise it returns "".
func (a *app) serverSettingHint(flag string) string {
	if a.target == nil || a.target.Entry == nil {
		return ""
	}
	// A command is in capitals and a setting has a hyphen, which tells both from ordinary words.
	isNamed := func(word string) bool {
		word = strings.Trim(word, ",.:")
		return word == strings.ToUpper(flag) || word == flag && strings.Contains(flag, "-")
	}
	for _, kind := range murphi.FaultKinds {
		if note := a.target.Entry.Prevention[kind]; slices.ContainsFunc(strings.Fields(note), isNamed) {
			return note + " To check that fault, use --faults " + kind
		}
	}
	return ""
}

// takeoverWords are guesses at the flag for the longest takeover, which results call by that name.
var takeoverWords = []string{"takeover", "max-takeover", "takeover-time"}

// renewalWords describe a lock that renews. As a fault, they would stop a renewal that it may not have.
var renewalWords = []string{"watchdog", "heartbeat", "keepalive", "keep-alive"}

// renewalHint names the flag that makes a lock renew, or the one for its interval if it does already.
func renewalHint(cmd *cobra.Command, t *plan.Target) string {
	if err := subject.Refuses(t.Facts(), request.RenewFlag, ""); err != nil {
		return err.Error()
	}
	for _, d := range t.Peek().Head.Durations {
		if d.Flag() != t.FlagOf("renew") {
			continue
		}
		if feature := cmd.Flag(d.Implies.Flag); feature != nil && feature.DefValue != d.Implies.Value {
			return didYouMean("--" + d.Implies.Flag + " " + d.Implies.Value)
		}
		if fact := t.Facts().FixedInterval(d.Flag(), nil); fact != "" {
			return "it renews already: " + fact
		}
		return "it renews already, and --renew sets the interval"
	}
	return ""
}

// faultKinds returns the standard faults and the model's own, or nil if the command takes none.
func (a *app) faultKinds(cmd *cobra.Command) []string {
	if cmd.Flag("faults") == nil {
		return nil
	}
	if a.target == nil {
		return murphi.FaultKinds
	}
	return slices.Concat(murphi.FaultKinds, a.target.FaultKinds())
}

// paramStartingWith returns the only parameter of the model whose first words are a name, or "".
func paramStartingWith(cmd *cobra.Command, name string) string {
	var longer []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden && f.Annotations[paramOf] != nil && strings.HasPrefix(f.Name, name+"-") {
			longer = append(longer, f.Name)
		}
	})
	if len(longer) != 1 {
		return ""
	}
	return longer[0]
}

// faultNamed returns the kind of fault that a flag names, or "". The name may be the kind's last
// word, as --jump is. A long one may have a typo, which in a short one gives another word.
func faultNamed(flag string, kinds []string) string {
	if slices.Contains(kinds, flag) {
		return flag
	}
	for _, kind := range kinds {
		isReserved := words.FaultOf("", kind).Reserved // "late" means a delay, not session-late
		if !isReserved && strings.HasSuffix(kind, "-"+flag) {
			return kind
		}
	}

	const longName = 7
	if kind := syntax.Suggest(flag, kinds); len(kind) >= longName {
		return kind
	}
	return ""
}

// faultHint says how to inject a standard fault or a model's own.
func faultHint(kind string) string {
	if slices.Contains(murphi.FaultKinds, kind) {
		return words.Hint(kind)
	}
	return "for that fault, use --faults " + kind
}

// sizedFaultHint suggests a flag such as --clock-jump, if an unknown flag for that kind of fault has a
// duration, which --faults would drop. Otherwise it returns "".
func (a *app) sizedFaultHint(cmd *cobra.Command, name, kind string) string {
	if flag := cmd.Flag(kind); flag == nil || flag.Annotations[paramOf] != nil {
		return ""
	}
	for i, arg := range a.args {
		size, attached := strings.CutPrefix(arg, "--"+name+"=")
		if arg == "--"+name && i+1 < len(a.args) {
			size = a.args[i+1]
		} else if !attached {
			continue
		}
		if _, err := time.ParseDuration(size); err == nil {
			return didYouMean("--" + kind + " " + size)
		}
	}
	return ""
}

// flagWithValue returns the flag that a value was most likely meant for, or "".
func flagWithValue(cmd *cobra.Command, value string) string {
	for _, flag := range []string{"format", "part", "what"} {
		if f := cmd.Flag(flag); f != nil && slices.Contains(f.Annotations[listedValues], value) {
			return flag
		}
	}
	return ""
}

// settableFlags returns the flags that a hint may suggest. It leaves out those that the lock's name
// fixes, as ttl-fencing fixes --guard, and those that its product lacks.
func (a *app) settableFlags(cmd *cobra.Command) (flags []listing.Flag) {
	var entry specs.Entry // stays empty for a user's model and for a table
	oneLock := a.target != nil && cmd.Annotations[paramOf] != wholeTable
	if oneLock && a.target.Entry != nil {
		entry = *a.target.Entry
	}

	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		_, fixed := entry.Fixed(f.Name)
		fixed = fixed || entry.FixedInterval(f.Name, nil) != ""
		if f.Hidden || fixed || slices.Contains(entry.Omit, f.Name) {
			return
		}
		flags = append(flags, listing.Flag{Name: f.Name, Values: f.Annotations[listedValues], Help: f.Usage})
	})
	return flags
}

// negatesFault reports whether a flag tries to turn a fault off, as --no-pause does.
func negatesFault(flag string) bool {
	first, rest, _ := strings.Cut(flag, "-")
	return slices.Contains([]string{"no", "without", "disable", "skip"}, first) && (rest == "faults" || words.Hint(rest) != "")
}

// leaseFlag returns the protocol's flag for the lease if name is another product's, or else "".
func (a *app) leaseFlag(name string) string {
	if a.target == nil || !slices.Contains([]string{"ttl", "lease", "lease-time", "lease-duration", "session-timeout"}, name) {
		return ""
	}
	return a.target.FlagOf("lease")
}

// isTypo reports whether a flag of several words is close to a known one, as --max-puase is.
func isTypo(name string, flags []string) bool {
	return strings.Contains(name, "-") && syntax.Suggest(name, flags) != ""
}
