package cli

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/cmd/internal/recipe"
	"lockcheck/out/code"
	"lockcheck/specs"
)

// codeOptions are the flags of code.
type codeOptions struct {
	requestFlags
	output   string
	force    bool
	part     string
	language string
}

func (a *app) codeCommand() *cobra.Command {
	o := &codeOptions{part: "all"}
	cmd := &cobra.Command{
		Use:   "code PROTOCOL",
		Short: "Print a repair as code, or generate a Go lock client",
		Long: "With --part recipe, code prints a short program that protects a job that reads\n" +
			"and then writes. It is in the product's language, and opens with its\n" +
			"conditions. --part version-check prints the recipe that works under any lock.\n" +
			"So does --guard compare-version, and --part recipe unless the lock has its own\n" +
			"in that language.\n" +
			"\n" +
			"Otherwise it generates Go for a protocol: a lock client for Redis, ZooKeeper,\n" +
			"etcd or Consul, the storage guard, and the durations as constants. It rejects\n" +
			"configurations that are known to be wrong. Without --output it prints notes and\n" +
			"then each file under its name.\n" +
			"\n" +
			"Parameters and durations are flags: see `lockcheck code PROTOCOL --help`. code\n" +
			"runs no check; flags such as --faults go into the check command that the\n" +
			"generated files quote.",
		Example: "  lockcheck code redisson --part recipe\n" +
			"  lockcheck code redlock --part version-check --language python\n" +
			"  lockcheck code ttl-fencing --ttl 10s --renewal checked -o lock\n" +
			"  lockcheck code etcd --guard in-store",
		Args: oneProtocol,
		RunE: func(cmd *cobra.Command, args []string) error { return a.runCode(cmd, o, args[0]) },
	}
	o.addRequestFlags(cmd, request.Model)
	cmd.Flags().StringVarP(&o.output, "output", "o", "", "write the files into the directory `DIR`")
	cmd.Flags().BoolVar(&o.force, "force", false, "overwrite existing files")
	parts := []string{"all", "guard", "scripts", "recipe", specs.VersionCheck}
	cmd.Flags().Var(choiceValue{&o.part, parts}, "part", "recipe: a repair for the product's own client; version-check: a repair for any lock; guard: only the SQL; scripts: only the Lua for Redis")
	fixedValues(cmd, "part", parts...)
	cmd.Flags().Var(choiceValue{&o.language, code.RecipeLanguages()}, "language", "the language of a recipe (default: the product's)")
	fixedValues(cmd, "language", code.RecipeLanguages()...)
	_ = cmd.MarkFlagDirname("output")
	return cmd
}

func (a *app) runCode(cmd *cobra.Command, o *codeOptions, name string) error {
	t, err := a.resolve(name)
	if err != nil {
		return err
	}
	if t.Entry == nil {
		return fmt.Errorf("code supports only library protocols, not %s", phrase.Quote(name))
	}
	if err := o.followVersionGuard(cmd); err != nil {
		return err
	}
	p, err := a.plan(cmd, name, &o.requestFlags, true) // the code may use a flag that a check ignores
	if err != nil {
		return err
	}
	if o.part == "recipe" || o.part == specs.VersionCheck {
		return a.writeRecipe(o, p)
	}
	if o.language != "" && o.language != "go" {
		return fmt.Errorf("--language %s needs --part recipe or --part version-check; a generated client is in Go", o.language)
	}
	q := code.Ask(p.Model, p.Settings)
	q.Name, q.Product, q.Backend = t.Name, t.Entry.Base != "", t.Entry.Backend
	q.Check = "lockcheck check " + o.Command(name)
	files, notes, err := code.Render(q)
	if err == nil {
		files, err = code.Part(files, o.part)
	}
	if o.part != "all" {
		notes = nil // they are about the Go code, and would not be valid SQL or Lua
	}
	if err != nil && recipe.OwnSuits(p) {
		return fmt.Errorf("%s: %w; --part recipe prints its recipe", name, err)
	}
	if choice, found := recipe.ForLock(p, ""); found && errors.Is(err, code.ErrNoClient) && choice.Name == specs.VersionCheck {
		return fmt.Errorf("%s: %w; --part recipe prints a version check for it", name, err)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	if o.output == "" {
		var b strings.Builder
		writeNotes(&b, notes)
		for _, f := range files {
			b.WriteString("-- " + f.Name + " --\n" + f.Text)
		}
		_, err := io.WriteString(a.env.Out, b.String())
		return err
	}
	if err := a.writeDirectory(o.output, files, o.force); err != nil {
		return err
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s has %s\n\n", phrase.Quote(o.output), fileNames(files))
	writeNotes(&b, notes)
	_, err = io.WriteString(a.env.Out, strings.TrimRight(b.String(), "\n")+"\n")
	return err
}

// followVersionGuard lets --guard compare-version alone print the version check. That guard has no
// other code than its recipe, and suits only a job that reads.
func (o *codeOptions) followVersionGuard(cmd *cobra.Command) error {
	given := givenParams(cmd.Flags())
	if given["guard"] != specs.RecipeParams(specs.VersionCheck)["guard"] {
		return nil
	}

	if o.part == "all" {
		o.part = "recipe"
	}
	if given["workload"] != "" || cmd.Flags().Lookup("workload") == nil {
		return nil
	}
	return cmd.Flags().Set("workload", "rmw")
}

// writeRecipe keeps standard output to the recipe alone, so that it compiles when redirected.
func (a *app) writeRecipe(o *codeOptions, p *plan.Plan) error {
	choice, found := recipe.ForLock(p, o.language)
	if o.part == specs.VersionCheck {
		choice = recipe.VersionCheck(p, o.language)
	} else if !found {
		return fmt.Errorf("%s: no recipe suits this lock; `lockcheck check %[1]s` names its repair", p.Target.Entry.Name)
	}
	if choice.Warning != "" {
		a.warn(choice.Warning)
	}

	file := choice.File
	if o.output == "" {
		_, err := io.WriteString(a.env.Out, file.Text)
		return err
	}
	if err := a.writeDirectory(o.output, []code.File{file}, o.force); err != nil {
		return err
	}
	_, err := fmt.Fprintf(a.env.Out, "%s has %s\n", phrase.Quote(o.output), file.Name)
	return err
}

// writeNotes writes each note as a paragraph.
func writeNotes(b *strings.Builder, notes []string) {
	for _, n := range notes {
		b.WriteString(code.Wrap(n) + "\n\n")
	}
}

func fileNames(files []code.File) string {
	var names []string
	for _, f := range files {
		names = append(names, f.Name)
	}
	last := len(names) - 1
	if last == 0 {
		return names[0]
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// writeDirectory writes files into a directory, which it makes if need be. It
// finds out first whether it can, and leaves nothing behind if it cannot.
func (a *app) writeDirectory(dir string, files []code.File, force bool) (err error) {
	if info, err := os.Stat(dir); err == nil && !info.IsDir() {
		return fmt.Errorf("%s is not a directory", phrase.Quote(dir))
	}
	var made []string // innermost first
	for d := filepath.Clean(dir); d != filepath.Dir(d); d = filepath.Dir(d) {
		if _, err := os.Lstat(d); errors.Is(err, fs.ErrNotExist) {
			made = append(made, d)
		}
	}
	var open []*pending
	undo := func() {
		for _, p := range open {
			p.Discard()
		}
		for _, d := range made {
			_ = os.Remove(d) // which succeeds only if nothing is in it
		}
	}
	_, release := a.interruptible(stopping, undo)
	defer release()
	defer func() {
		if err != nil {
			undo()
		}
	}()
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return fmt.Errorf("cannot create the directory %s: %w", phrase.Quote(dir), reason(err))
	}
	for _, f := range files {
		path := filepath.Join(dir, f.Name)
		if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) && !force {
			return fmt.Errorf("%s already exists; --force overwrites it", phrase.Quote(path))
		}
		p, err := a.guard.create(path)
		if err != nil {
			return err
		}
		open = append(open, p)
		if _, err := io.WriteString(p, f.Text); err != nil {
			return err
		}
	}
	for _, p := range open {
		if err := p.Commit(); err != nil {
			return err
		}
	}
	return nil
}
