package cli

import (
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/cmd/internal/listing"
	"lockcheck/specs"
)

func (a *app) listCommand() *cobra.Command {
	format, all := "text", false
	cmd := &cobra.Command{
		Use:   "list [WORD]",
		Short: "List the products and protocols that can be checked by name",
		Long: "list prints the built-in library, grouped by the system that stores the lock,\n" +
			"with each entry's default verdict. WORD selects the entries, real bugs and flags\n" +
			"that mention it: a store, a product, an API name or a symptom. It also finds a\n" +
			"flag's values by their descriptions, and prefers whole words. A word such as\n" +
			"Sentinel, GC or NTP also leads to its fault. On a terminal, list without WORD or\n" +
			"--all prints only the names of the products and main protocols.",
		Example:           "  lockcheck list\n  lockcheck list redis\n  lockcheck list stuck\n  lockcheck list --format md",
		Args:              cobra.ArbitraryArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(_ *cobra.Command, args []string) error {
			word := strings.Join(args, " ")
			entries, err := listing.Search(word)
			switch {
			case err != nil:
				return err
			case word != "" && format == "text":
				return a.listMatches(word, entries)
			case len(entries) == 0:
				return noMatch(word)
			case format == "md":
				return listing.Markdown(a.env.Out, entries)
			case format == "json":
				return listing.JSON(a.env.Out, entries)
			case a.env.OutTerminal && !all && len(args) == 0:
				return listing.Overview(a.env.Out, entries)
			}
			return listing.Text(a.env.Out, entries)
		},
	}
	cmd.Flags().Var(choiceValue{&format, []string{"text", "md", "json"}}, "format", "output format")
	cmd.Flags().BoolVar(&all, "all", false, "list every variant with its verdict (the default in a pipe)")
	fixedValues(cmd, "format", "text", "md", "json")
	return cmd
}

// listMatches prints what a query finds. It is an error if that is nothing.
func (a *app) listMatches(query string, entries []specs.Entry) error {
	text, err := listing.Matches(query, entries, a.env.OutTerminal)
	if err != nil {
		return err
	}
	if text == "" {
		return noMatch(query)
	}
	_, err = io.WriteString(a.env.Out, text)
	return err
}

func noMatch(query string) error {
	return fmt.Errorf("no product or protocol mentions %q%s\n"+
		"Model your own lock with `lockcheck init --model mine.murphi` or `mine.go`, or\ntest its code with `lockcheck live`",
		query, suggestWord(strings.ToLower(query), specs.KnownNames()))
}
