package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
)

// Help lists commands in the order in which root adds them.
func init() {
	cobra.EnableCommandSorting = false
	cobra.AddTemplateFunc("flagSections", flagSections)
}

// flagSections lists a command's flags under headings, those that most users need first.
func flagSections(cmd *cobra.Command) string {
	const own, others = "The protocol's own settings", "Flags"
	sections := map[string]*pflag.FlagSet{}
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		title := others
		if f.Annotations[paramOf] != nil {
			title = own
		} else if section := f.Annotations[sectionOf]; section != nil && cmd.Annotations[takesParameters] != "" {
			title = section[0]
		}
		if sections[title] == nil {
			sections[title] = &pflag.FlagSet{}
		}
		sections[title].AddFlag(f)
	})
	var b strings.Builder
	for _, title := range []string{string(request.Question), own, others, string(request.Modelling), string(request.Limit)} {
		switch flags := sections[title]; {
		case flags != nil:
			fmt.Fprintf(&b, "%s:\n%s\n", title, flags.FlagUsagesWrapped(80))
		case title == own && cmd.Annotations[takesParameters] != "":
			fmt.Fprintf(&b, "%s, such as --ttl 30s or --clients 3, are flags too:\n  lockcheck %s PROTOCOL --help\n\n", own, cmd.Name())
		}
	}
	return b.String()
}

// addGroup adds commands under a heading of the help.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, c := range commands {
		c.GroupID = title
	}
	root.AddCommand(commands...)
}

// setUpHelp fits the help to 80 columns, appends the exit statuses, and makes
// an unknown help topic or shell an error.
func setUpHelp(root *cobra.Command) {
	root.AddCommand(&cobra.Command{Use: "faults", Short: "The fault kinds, and how to select them", Long: faultsHelp()})
	template := strings.Replace(root.UsageTemplate(), "Flags:\n{{.LocalFlags.FlagUsages ", "{{flagSections . ", 1)
	root.SetUsageTemplate(strings.ReplaceAll(template, "Flags.FlagUsages ", "Flags.FlagUsagesWrapped 80 ") + exitHelp())
	root.InitDefaultCompletionCmd()
	root.InitDefaultHelpCmd()
	for _, c := range root.Commands() {
		switch c.Name() {
		case "completion":
			c.Args = cobra.ArbitraryArgs
			c.RunE = func(cmd *cobra.Command, args []string) error {
				if len(args) > 0 {
					return phrase.Unknown("shell", args[0], commandNames(cmd))
				}
				return cmd.Help()
			}
		case "help":
			c.Run = nil
			c.RunE = func(_ *cobra.Command, args []string) error {
				topic, _, err := root.Find(args)
				if len(args) > 0 && (err != nil || topic == root) {
					return unknownCommand(root, args)
				}
				return topic.Help()
			}
		}
	}
}

func commandNames(parent *cobra.Command) []string {
	var names []string
	for _, c := range parent.Commands() {
		if c.IsAvailableCommand() || c.IsAdditionalHelpTopicCommand() {
			names = append(names, c.Name())
		}
	}
	return names
}

// unknownCommand rejects arguments of the root command, with a suggestion.
func unknownCommand(root *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if command := commandSynonyms[args[0]]; command != "" {
		return fmt.Errorf("unknown command %q; did you mean %q?", args[0], command)
	}
	if _, err := plan.Open(args[0]); err == nil {
		return fmt.Errorf("%q is not a command; did you mean `lockcheck check %s`?", args[0], strings.Join(args, " "))
	}
	return phrase.Unknown("command", args[0], commandNames(root))
}

var commandSynonyms = map[string]string{
	"render": "graph", "draw": "graph", "dot": "graph", "plot": "graph",
	"verify": "check", "run": "check", "table": "compare", "matrix": "compare", "diff": "compare", "search": "list",
}

// exitHelp returns the template for the exit statuses below each help text.
func exitHelp() string {
	var table strings.Builder
	for _, e := range ExitTable {
		fmt.Fprintf(&table, "  %-4d %s\n", e.Status, e.Means)
	}
	return `{{if or (not .HasParent) (eq .Name "check") (eq .Name "explain")}}
Exit status:
` + table.String() + `{{else}}
Exit status: {{if or (eq .Name "threshold") (eq .Name "map")}}0 done, 3 a limit came first or the model has a run-time error,
{{else if eq .Name "simulate"}}1 a run violates a property, 3 none does (which proves nothing),
{{else if eq .Name "prove"}}0 proved, 1 a counterexample exists, 3 undecided,
{{else if eq .Name "replay"}}0 the trace violates nothing, 1 it ends in a violation,
{{else if eq .Name "compare"}}0 all as expected, 1 a result differs, 3 undecided or untested,
{{else}}0 done, {{end}}2 invalid arguments or input, 70 a bug in lockcheck.
{{end}}`
}
