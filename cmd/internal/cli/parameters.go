package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/request"
	"lockcheck/checker/verify"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// paramOf marks flags that are parameters of a spec, and the command that has
// them, with the spec's name.
const paramOf = "lockcheck-parameter-of"

// wholeTable stands for the name of the spec where a command has the parameters of several.
const wholeTable = "the table"

// takesParameters marks commands whose first argument is a protocol with
// parameters.
const takesParameters = "lockcheck-takes-parameters"

// widestKind bounds the column of the values in help; longer lists of values
// are part of the explanation.
const widestKind = 20

// paramValue is a parameter of a spec on the command line; its value is
// checked against the spec later, with everything else that the spec knows.
type paramValue struct {
	value *string
	kind  string
}

func (v paramValue) String() string { return *v.value }
func (v paramValue) Type() string   { return v.kind }

func (v paramValue) Set(s string) error {
	if strings.HasPrefix(s, "--") { // the parser has taken the next flag for the value
		return errors.New("the flag needs a value: " + v.kind)
	}
	*v.value = s
	return nil
}

// reservedFlags are the flags that a model's parameters may not be named after.
// The list is frozen: a parameter hides any newer flag of the same name, so
// that adding a flag never breaks a stored model.
var reservedFlags = strings.Fields(`all-shortest color cover deadlock faults first force format from full
	help max-depth max-states memory next output property quiet ranks report resume run-dir runs seed
	start stats step steps strict symmetry timeout timing to variant vary what without workers x y`)

// addParameters declares the parameters and durations of the model that args
// name as flags of the command that they name. A model that cannot be loaded is
// reported later, when the command runs.
func (a *app) addParameters(root *cobra.Command, args []string) error {
	completing := isCompletionRequest(args)
	if completing {
		args = args[1:]
	}
	cmd, rest, err := root.Find(args)
	if err == nil && cmd.Name() == "compare" {
		a.addTableParameters(cmd, rest)
	}
	if err != nil || cmd.Annotations[takesParameters] == "" {
		return nil
	}
	name := append(positionals(cmd.Flags(), rest), "")[0]
	if name == "" || name == "-" && (completing || cmd.Name() == "init") {
		return nil
	}
	if cmd.Name() == "init" && namesTable(positionals(cmd.Flags(), rest)) {
		a.addTableParameters(cmd, rest)
		return nil
	}
	t, err := a.resolve(name)
	if err != nil {
		return nil
	}
	cmd.Annotations[paramOf] = t.Name
	var errs []error
	declare := func(flag, value, kind, help string, at murphi.Pos) {
		f := &pflag.Flag{Name: flag, Usage: help, Value: paramValue{&value, kind}, DefValue: value, Annotations: map[string][]string{paramOf: {name}}}
		switch old := cmd.Flags().Lookup(flag); {
		case old == nil && flag != "help":
			cmd.Flags().AddFlag(f)
		case slices.Contains(reservedFlags, flag) && (flag != "output" || cmd.Name() != "check"): // newer in check
			errs = append(errs, fmt.Errorf("%s%s:%d:%d: --%s is a flag of lockcheck %s; rename the parameter", t.Dir, at.File, at.Line, at.Col, flag, cmd.Name()))
		default:
			*old = *f
		}
	}
	for _, p := range murphi.Params(t.Peek()) {
		kind, help := fmt.Sprintf("%d..%d", p.Lo, p.Hi), p.Help
		if p.Values != nil {
			if kind = strings.Join(p.Values, "|"); len(kind) > widestKind {
				kind, help = "VALUE", help+": "+strings.Join(p.Values, ", ")
			}
		}
		if takesAnyClients(cmd) && t.NeedsProof(p.Flag, request.Any) {
			kind = "N|any"
		}
		if t.Entry != nil {
			p.Default = cmp.Or(t.Entry.Params[p.Flag], p.Default)
		}
		declare(p.Flag, p.Default, kind, withFeature(help, t, p.Flag, p.Const.Param.Implies), p.Const.Param.Start)
		fixedValues(cmd, p.Flag, p.Values...)
	}
	for _, d := range murphi.Durations(t.Peek()) {
		kind := "DURATION"
		if d.Dimension == murphi.Percentage {
			kind = "RATE"
		}
		declare(d.Flag, t.Default(d), kind, withFeature(d.Ann.Help, t, d.Flag, d.Ann.Implies), d.Ann.Start)
	}
	for _, shared := range [][2]string{{"ttl", "the lease, unless --" + t.FlagOf("lease") + " is given"}, {"job-time", "longest time from acquiring the lock to the last write"}} {
		if _, found := t.Option(shared[0]); found && cmd.Flags().Lookup(shared[0]) == nil {
			declare(shared[0], "", "DURATION", shared[1], murphi.Pos{})
		}
	}
	if takesAnyClients(cmd) && cmd.Flags().Lookup("clients") == nil { // a proof needs no parameter
		declare("clients", "", request.Any, "", murphi.Pos{})
		cmd.Flag("clients").Hidden = true
	}
	addOptionFlags(cmd.Flags(), t, rest)
	return errors.Join(errs...)
}

// withFeature adds to the help of a setting the feature that it turns on, unless the library entry decides that.
func withFeature(help string, t *verify.Target, flag string, feature syntax.ParamValue) string {
	decided := t.Entry != nil && (t.Entry.Params[feature.Flag] != "" || slices.Contains(t.Entry.Omit, flag))
	if feature.Flag == "" || decided {
		return help
	}
	return help + "; turns on --" + feature.Flag + " " + feature.Value
}

// positionals returns the words that are neither a flag nor a flag's
// value. A flag that is not known is a parameter of a spec, and those take
// values.
func positionals(flags *pflag.FlagSet, args []string) (words []string) {
	for i := 0; i < len(args); i++ {
		arg := args[i]
		switch {
		case arg == "--":
			return append(words, args[i+1:]...)
		case len(arg) < 2 || arg[0] != '-':
			words = append(words, arg)
		case strings.Contains(arg, "="):
		case strings.HasPrefix(arg, "--"):
			flagFollows := i+1 < len(args) && strings.HasPrefix(args[i+1], "--")
			if f := flags.Lookup(arg[2:]); (f == nil && arg != "--help" && !flagFollows) || (f != nil && f.NoOptDefVal == "") {
				i++
			}
		case len(arg) == 2:
			if f := flags.ShorthandLookup(arg[1:]); f != nil && f.NoOptDefVal == "" {
				i++
			}
		}
	}
	return words
}

// givenParams returns the parameters that stand on the command line.
func givenParams(flags *pflag.FlagSet) map[string]string {
	given := map[string]string{}
	flags.Visit(func(f *pflag.Flag) {
		if f.Annotations[paramOf] != nil {
			given[f.Name] = f.Value.String()
		}
	})
	return given
}
