package cli

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
	"lockcheck/checker/verify"
	"lockcheck/cmd/internal/listing"
	"lockcheck/model/murphi/syntax"
	"lockcheck/specs"
)

// errKilled is the second Ctrl-C.
var errKilled = errors.New("interrupted")

// flagError rewords what the flag parser complains about.
func (a *app) flagError(cmd *cobra.Command, err error) error {
	var value *pflag.InvalidValueError
	var missing *pflag.ValueRequiredError
	var none *pflag.NotExistError
	switch {
	case errors.Is(err, pflag.ErrHelp):
		return err
	case !cmd.HasParent() && cmd.Flags().NArg() > 0: // the flag belongs to a command that does not exist
		return unknownCommand(cmd, cmd.Flags().Args())
	case errors.As(err, &value):
		reason := value.Unwrap()
		if value.GetFlag().Value.Type() == "bool" {
			reason = errors.New("want true or false")
		}
		return fmt.Errorf("--%s %s: %w", value.GetFlag().Name, phrase.Quote(value.GetValue()), reason)
	case errors.As(err, &missing):
		return fmt.Errorf("--%s needs a value", missing.GetSpecifiedName())
	case errors.As(err, &none):
		name := none.GetSpecifiedName()
		if short := none.GetSpecifiedShortnames(); short != "" {
			if short[0] >= '0' && short[0] <= '9' {
				return fmt.Errorf("unexpected argument -%s; a negative value is written --flag=-%s", short, short)
			}
			if short == "o" && cmd.Flag("report") != nil {
				return fmt.Errorf("%s has no flag -o; use --report FORMAT=FILE", cmd.Name())
			}
			return fmt.Errorf("%s has no flag -%s; flags are written with two hyphens", cmd.Name(), short)
		}
		return a.unknownFlag(cmd, name)
	}
	return err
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

// unknownFlag says in one line what the user may have meant, or else where the flags are listed.
func (a *app) unknownFlag(cmd *cobra.Command, name string) error {
	// The flag may well belong to the model that could not be loaded.
	if a.target != nil && a.target.Err() != nil {
		return a.target.Err()
	}
	if a.targetErr != nil {
		return a.targetErr
	}
	var flags []string
	params := false
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden {
			flags, params = append(flags, f.Name), params || f.Annotations[paramOf] != nil
		}
	})
	text := fmt.Sprintf("%s has no flag --%s", cmd.Name(), name)
	if of := cmd.Annotations[paramOf]; of != "" {
		text = fmt.Sprintf("%s has no parameter --%s, and %s has no such flag", of, name, cmd.Name())
	}
	if flag := flagWithValue(cmd, name); flag != "" {
		return fmt.Errorf("%s; did you mean --%s %s?", text, flag, name)
	} else if strings.HasPrefix(name, "fail") && cmd.Flag("expect") != nil && words.Hint(name) == "" {
		return errors.New(text + "; to fail on a violation, give --expect safe")
	} else if slices.Contains(flags, "max-"+name) {
		text += fmt.Sprintf("; did you mean --max-%s?", name)
	} else if lease := a.leaseFlag(name); lease != "" {
		return fmt.Errorf("%s; its lease is --%s", text, lease)
	} else if name == "commit" && cmd.Annotations[paramOf] != "" {
		return errors.New(text + "; unlocking before the commit affects every lock alike: see `lockcheck check pg-advisory --commit after-unlock`")
	} else if negatesFault(name) && cmd.Flag("faults") != nil {
		return errors.New(text + "; to leave a fault out, list only the others with --faults, or give --faults none")
	} else if _, rest, _ := strings.Cut(name, "-"); slices.Contains(flags, rest) && cmd.Flag(rest).Annotations[paramOf] != nil && !isTypo(name, flags) {
		// --clock-drift means the model's --drift, but --lock-timeout is not the search's --timeout.
		text += fmt.Sprintf("; did you mean --%s?", rest)
	} else if hint := listing.FaultHint(name); hint != "" && cmd.Flag("faults") != nil && !isTypo(name, flags) {
		return errors.New(text + "; " + hint)
	} else if meant := listing.FlagsMeaning(name, a.settableFlags(cmd)); meant != nil {
		text += "; did you mean " + phrase.Or(meant) + "?"
	} else if s := syntax.Suggest(name, flags); s != "" {
		text += fmt.Sprintf("; did you mean --%s?", s)
	} else if cmd.Name() == "compare" && !params {
		text += "; a suite sets parameters with its keys params and durations"
	} else if related := listing.FlagsMentioning(name, a.settableFlags(cmd)); related != nil {
		text += "; related flags: " + strings.Join(related, ", ")
	} else if cmd.Annotations[paramOf] == wholeTable {
		text += "; see `lockcheck show NAME`"
	} else if params {
		text += "; see `lockcheck " + cmd.Name() + " " + phrase.Shell(cmd.Annotations[paramOf]) + " --help`"
	}
	return errors.New(text)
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

// invariantError replaces the errors in an --invariant that is the name of a property.
func invariantError(t *verify.Target, invariants []string, err error) error {
	if errors.As(err, new(*verify.ModelError)) && t.Err() == nil {
		syntax.InspectRules(t.Peek().Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
			if r.Kind == syntax.Property && slices.Contains(invariants, r.Name) {
				err = fmt.Errorf("--invariant takes an expression; to check a property by its name, write --property %s", phrase.Shell(r.Name))
			}
		})
	}
	return err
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
