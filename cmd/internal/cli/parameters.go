package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

// widestKind bounds the column of the values in help; longer lists of values
// are part of the explanation.
const widestKind = 20

// reservedFlags are the flags that a model's parameters may not be named after.
// The list is frozen: a parameter hides any newer flag of the same name, so
// that adding a flag never breaks a stored model.
var reservedFlags = strings.Fields(`all-shortest color cover deadlock faults first force format from full
	help max-depth max-states memory next output property quiet ranks report resume run-dir runs seed
	start stats step steps strict symmetry timeout timing to variant vary what without workers x y`)

// addModelParameters declares the parameters and durations of a model as flags of
// a command. A model that cannot be loaded is reported later, when the command runs.
func (a *app) addModelParameters(cmd *cobra.Command, name string, args []string) error {
	t, err := a.resolve(name)
	if err != nil {
		return nil
	}
	cmd.Annotations[paramOf] = t.Name
	var errs []error
	declare := func(flag, value, kind, help string, at syntax.Pos) {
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
		declare(d.Flag, t.Default(d), kind, withProductsFact(withFeature(d.Ann.Help, t, d.Flag, d.Ann.Implies), t, d.Flag), d.Ann.Start)
	}
	for _, shared := range [][2]string{{"ttl", "the lease, unless --" + t.FlagOf("lease") + " is given"}, {"renew", "the time between renewals, unless --" + t.FlagOf("renew") + " is given"}, {"job-time", "longest time from acquiring the lock to the last write"}} {
		if _, found := t.Option(shared[0]); found && cmd.Flags().Lookup(shared[0]) == nil {
			declare(shared[0], "", "DURATION", shared[1], syntax.Pos{})
		}
	}
	if takesAnyClients(cmd) && cmd.Flags().Lookup("clients") == nil { // a proof needs no parameter
		declare("clients", "", request.Any, "", syntax.Pos{})
		cmd.Flag("clients").Hidden = true
	}
	addOptionFlags(cmd.Flags(), t, args)
	return errors.Join(errs...)
}

// withProductsFact adds to the help of a duration that the product fixes it, or does not have it.
func withProductsFact(help string, t *plan.Target, flag string) string {
	if t.Entry == nil {
		return help
	}
	if fact := cmp.Or(t.Entry.FixedInterval(flag, nil), t.Entry.Refuses[flag]); fact != "" {
		return help + "; " + fact
	}
	return help
}

// withFeature adds to the help of a setting the feature that it turns on, unless the library entry decides that.
func withFeature(help string, t *plan.Target, flag string, feature syntax.ParamValue) string {
	decided := t.Entry != nil && (t.Entry.Params[feature.Flag] != "" || slices.Contains(t.Entry.Omit, flag))
	if feature.Flag == "" || decided {
		return help
	}
	return help + "; turns on --" + feature.Flag + " " + feature.Value
}
