package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/cobra/doc"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
)

// manOptions are the flags of man.
type manOptions struct{ dir string }

func (a *app) manCommand() *cobra.Command {
	o := &manOptions{}
	cmd := &cobra.Command{
		Use:     "man [COMMAND]",
		Short:   "Print a manual page, or write all of them",
		Example: "  lockcheck man check | man -l -\n  lockcheck man --dir ~/.local/share/man/man1",
		RunE:    func(cmd *cobra.Command, args []string) error { return a.runMan(cmd.Root(), o, args) },
	}
	cmd.Flags().StringVar(&o.dir, "dir", "", "write the pages of all commands into `DIRECTORY`")
	return cmd
}

func (a *app) runMan(root *cobra.Command, o *manOptions, args []string) error {
	root.DisableAutoGenTag = true
	// cobra dates the pages by SOURCE_DATE_EPOCH, or else today.
	header := &doc.GenManHeader{Title: "LOCKCHECK", Section: "1", Source: plan.Tool}
	if o.dir != "" {
		if len(args) > 0 {
			return fmt.Errorf("man --dir writes all pages; omit %q", args[0])
		}
		if info, err := os.Stat(o.dir); err != nil || !info.IsDir() {
			return fmt.Errorf("cannot write manual pages to %s: not a directory", o.dir)
		}
		return a.writeManPages(root, *header, o.dir)
	}
	page, rest, err := root.Find(args)
	if err != nil || len(rest) > 0 {
		return phrase.Unknown("command", args[0], commandNames(root))
	}
	return doc.GenMan(page, header, a.env.Out)
}

// writeManPages writes the pages of a command and its subcommands. [doc.GenManTree] would truncate
// each file first.
func (a *app) writeManPages(cmd *cobra.Command, header doc.GenManHeader, dir string) error {
	for _, sub := range cmd.Commands() {
		if !sub.IsAvailableCommand() {
			continue
		}
		if err := a.writeManPages(sub, header, dir); err != nil {
			return err
		}
	}
	name := strings.ReplaceAll(cmd.CommandPath(), " ", "-") + "." + header.Section
	return a.guard.writeFile(filepath.Join(dir, name), func(w io.Writer) error { return doc.GenMan(cmd, &header, w) })
}
