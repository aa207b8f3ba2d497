package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verdict/describe"
	"lockcheck/checker/visited/disk"
	"lockcheck/model/murphi/syntax"
	"lockcheck/out"
)

// requestFlags binds flags to a [request.Request]. A model's own parameters become
// flags in addParameters.
type requestFlags struct {
	request.Request
	seeksCounterexample bool // the command shows only that, so it accepts a model with broken tokens
	printsResult        bool // standard output gets the text of a result, which names the unused flags
}

// addRequestFlags declares the settings of a command that checks one protocol.
func (r *requestFlags) addRequestFlags(cmd *cobra.Command, command request.Commands) {
	cmd.Annotations = map[string]string{takesParameters: "yes"}
	cmd.PreRunE = func(cmd *cobra.Command, _ []string) error { return r.applyImplied(cmd) }
	cmd.ValidArgsFunction = completeTargets
	bindSettings(cmd, command, &r.Request)
	cmd.Flag("faults").DefValue = "default"
	fixedValues(cmd, "faults", "default", "none", "all")
	if cmd.Flag("timing") == nil { // its checks are always timed
		r.Timed = true
		cmd.Flags().VarPF(choiceValue{new("bounded"), []string{"bounded"}}, "timing", "", "").Hidden = true
	}
}

// bindSettings declares a flag for each setting that a command has.
func bindSettings(cmd *cobra.Command, command request.Commands, r *request.Request) {
	cmd.Flags().SortFlags = false
	for _, s := range request.Of(command) {
		f := cmd.Flags().VarPF(settingValue{s, r}, s.Flag, "", s.Help)
		f.Annotations = map[string][]string{sectionOf: {string(cmp.Or(s.Section, request.Question))}}
		if s.Kind() == request.Switch {
			f.NoOptDefVal = "true"
		} else if s.Words != nil {
			fixedValues(cmd, s.Flag, s.Words...)
		}
	}
}

// settingValue is a setting of a request as a flag.
type settingValue struct {
	*request.Setting
	request *request.Request
}

func (v settingValue) Set(text string) error { return v.Setting.Set(v.request, text) }

func (v settingValue) String() string {
	values := v.Values(v.request)
	if values == nil && len(v.Words) == 2 { // a bool
		return v.Words[0]
	}
	return strings.Join(values, ",")
}

// Type uses pflag's names for the kinds that it and cobra treat specially.
func (v settingValue) Type() string {
	return map[request.Kind]string{request.Switch: "bool", request.List: "stringArray", request.Word: strings.Join(v.Words, "|")}[v.Kind()]
}

// applyImplied sets what follows from flags that were, or were not, given.
func (r *requestFlags) applyImplied(cmd *cobra.Command) error {
	hasClocks := slices.Contains([]string{"check", "graph", "explain", "threshold", "map", "code"}, cmd.Name())
	r.Untimed = r.Untimed || !hasClocks
	if !request.HasSizedFault(&r.Request) {
		return nil
	}
	if !hasClocks {
		return fmt.Errorf("--pause, --delay and --clock-jump need a timed check, which %s does not make; use --faults", cmd.Name())
	}
	if !r.Timed && cmd.Flags().Changed("timing") || r.Fair || r.Prove {
		return errors.New("--pause, --delay and --clock-jump make a timed check; omit --timing any, --fair and --prove")
	}
	r.Timed = true
	return nil
}

// plan applies the flags to the named protocol or file. Unless quiet, it prints
// warnings and has the plan report its progress.
func (a *app) plan(cmd *cobra.Command, name string, r *requestFlags, quiet bool) (*plan.Plan, error) {
	t, err := a.resolve(name)
	if err != nil {
		return nil, err
	}
	if r.Faults == "" && cmd.Flags().Changed("faults") {
		return nil, errors.New("--faults is empty; write none, or a list such as pause,crash")
	}
	if r.seeksCounterexample {
		t.AllowBrokenTokens()
	}
	r.Params = givenParams(cmd.Flags())
	r.TypedTimeout = r.Timeout
	r.ShortAdvice = !writesJSON(cmd)
	p, err := verdict.Plan(t, r.Request)
	if err != nil {
		return nil, invariantError(t, r.Invariants, err)
	}
	if !takesAnyClients(cmd) {
		if err := p.RequireExactClients(cmd.Name()); err != nil {
			return nil, err
		}
	}
	if r.Memory > 0 && a.restoreHeap == nil {
		a.restoreHeap = disk.LimitHeap(r.Memory)
	}
	if quiet {
		return p, nil
	}
	if r.printsResult {
		return p, a.showWarningsAndProgress(p.FlagWarningsBesideResult(), p)
	}
	return p, a.showWarningsAndProgress(p.FlagWarnings(), p)
}

// invariantError replaces the errors in an --invariant that is the name of a property.
func invariantError(t *plan.Target, invariants []string, err error) error {
	if errors.As(err, new(*request.ModelError)) && t.Err() == nil {
		syntax.InspectRules(t.Peek().Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
			if r.Kind == syntax.Property && slices.Contains(invariants, r.Name) {
				err = fmt.Errorf("--invariant takes an expression; to check a property by its name, write --property %s", phrase.Shell(r.Name))
			}
		})
	}
	return err
}

// takesAnyClients reports whether a command about one lock can answer for any number of clients.
func takesAnyClients(cmd *cobra.Command) bool {
	return slices.Contains([]string{"check", "graph", "init"}, cmd.Name())
}

// showWarningsAndProgress prints the warnings about one or more plans of the same request, and
// makes their searches report progress.
func (a *app) showWarningsAndProgress(flagWarnings []string, plans ...*plan.Plan) error {
	for _, warning := range flagWarnings {
		a.warn(warning)
	}

	for _, p := range plans {
		p.Request.Progress = a.progress.show
		if p.Warnings == nil {
			continue
		}
		if err := p.Warnings.Render(a.env.Err); err != nil {
			return err
		}
	}
	return nil
}

// specError prints the trace that leads to a model error and returns the error
// with its context. Other errors pass through.
func (a *app) specError(p *plan.Plan, err error) error {
	var spec *checker.SpecError
	if !errors.As(err, &spec) {
		return err
	}
	if spec.Trace != nil {
		if err := out.Steps(a.env.Err, describe.Request(p), spec.Trace); err != nil {
			return err
		}
	}
	what := p.Target.Name + ": " + strings.TrimSpace(spec.Error())
	at := spec.Place()
	inUsersFile := p.Target.Entry == nil && at.Line > 0 && at.File == p.Target.File
	if inUsersFile {
		renamed := *spec
		renamed.Failure.At.Start.File = p.Target.Name // the file as the user wrote it
		renamed.Failure.Lowered.Start.File = p.Target.Name
		what = strings.TrimSpace(renamed.Error())
	}
	if remedy := report.ModelRemedy(spec); remedy != "" {
		what += "\n" + remedy
	}
	if unfinished := plan.UnfinishedSearch(err); unfinished != "" {
		what += "\n" + unfinished
	}
	return fmt.Errorf("%s\nthis is an error in the model, so its properties are undecided", what)
}
