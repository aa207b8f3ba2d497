package cli

import (
	"errors"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
)

// An outputFlag is a flag that does not exist, but whose meaning is clear: --junit report.xml.
type outputFlag struct{ format, file string }

// outputHint suggests the command that writes a file, if an unknown flag is a format followed by
// that file. Otherwise it returns "".
func (a *app) outputHint(cmd *cobra.Command, name string) string {
	format := formatNamed(name)
	command, formats := cmd.Name(), formatsOf(cmd)
	if command == "check" && !slices.Contains(formats, format) {
		command, formats = "graph", graphFormats
	}
	rest, outputs := a.splitOutputFlags(cmd, formats)
	i := slices.IndexFunc(outputs, func(o outputFlag) bool { return o.format == format })
	at := slices.Index(rest, cmd.Name())
	if i < 0 || at < 0 {
		return ""
	}

	rest[at] = command
	var flags []string
	if command != "graph" && cmd.Flag("report") != nil {
		for _, o := range outputs {
			flags = append(flags, "--report", o.format+"="+o.file)
		}
	} else { // these commands write one file
		outputs = outputs[i : i+1]
		rest, flags = withoutOutput(rest), outputs[0].flags()
	}
	endOfFlags := slices.Index(append(rest, "--"), "--")
	return a.tryOutputs(slices.Insert(rest, endOfFlags, flags...), outputs)
}

// fileAfterJSON refuses `check ttl --json result.json`, in which the file would count as a second protocol.
func (a *app) fileAfterJSON(targets []string) error {
	i := slices.Index(a.args, "--json")
	if len(targets) != 2 || i < 0 || i+1 == len(a.args) {
		return nil
	}
	output := outputFlag{"json", a.args[i+1]}
	if formatOfFile(output.file, []string{output.format}) == "" {
		return nil
	}
	hint := a.tryOutputs(slices.Replace(slices.Clone(a.args), i, i+2, output.flags()...), []outputFlag{output})
	if hint == "" {
		return nil
	}
	return errors.New("--json takes no file; " + hint)
}

func formatNamed(flag string) string { return strings.Replace(flag, "markdown", "md", 1) }

// flags returns the shortest flags that write the file.
func (o outputFlag) flags() []string {
	if formatOfFile(o.file, []string{o.format}) != "" {
		return []string{"-o", o.file}
	}
	return []string{"--format", o.format, "-o", o.file}
}

// splitOutputFlags separates the unknown flags that give a file for one of the formats from the other arguments.
func (a *app) splitOutputFlags(cmd *cobra.Command, formats []string) (rest []string, outputs []outputFlag) {
	for i := 0; i < len(a.args); i++ {
		flag, file, attached := strings.Cut(a.args[i], "=")
		if !attached && i+1 < len(a.args) {
			file = a.args[i+1]
		}
		name, isLong := strings.CutPrefix(flag, "--")
		format := formatNamed(name)
		isUnknownFlag := isLong && cmd.Flag(name) == nil
		if !isUnknownFlag || !slices.Contains(formats, format) || !isOutput(file, format) {
			rest = append(rest, a.args[i])
			continue
		}
		outputs = append(outputs, outputFlag{format, file})
		if !attached {
			i++
		}
	}
	return rest, outputs
}

// isOutput reports whether the word after a format names a file to write. In `compare --junit locks.yaml`
// it is the input, which the hint must not overwrite.
func isOutput(word, format string) bool {
	if word == "" || strings.HasPrefix(word, "-") || hasExtension(word, ".murphi", ".m", ".go", ".yaml", ".yml") {
		return false
	}
	for _, name := range splitNames([]string{word}) {
		if _, err := plan.Library(name); err == nil {
			return false
		}
	}
	_, err := os.Lstat(word)
	return err != nil || formatOfFile(word, []string{format}) != "" || isOtherFile(word)
}

// withoutOutput removes --format and --output, with their values.
func withoutOutput(args []string) (rest []string) {
	for i := 0; i < len(args); i++ {
		flag, _, attached := strings.Cut(args[i], "=")
		if !slices.Contains([]string{"--format", "--output", "-o"}, flag) {
			rest = append(rest, args[i])
		} else if !attached {
			i++
		}
	}
	return rest
}

// tryOutputs parses a command before it suggests that. If its arguments rule out a format, it says
// so instead. It returns "" if the command has another error.
func (a *app) tryOutputs(args []string, outputs []outputFlag) string {
	root, err := a.rootFor(args)
	if err != nil {
		return ""
	}
	eachOnce(root)
	cmd, flags, err := root.Find(args)
	if err != nil || cmd.ParseFlags(flags) != nil || cmd.ValidateArgs(cmd.Flags().Args()) != nil {
		return ""
	}

	for _, o := range outputs {
		if _, err := os.Lstat(o.file); err == nil && cmd.Flags().NArg() == 0 { // it may be the suite, which can have any name
			return ""
		}
		if err := a.formatError(cmd, o.format, cmd.Flags().Args()); err != nil {
			return err.Error()
		}
	}

	words := []string{root.Name()}
	for _, arg := range args {
		words = append(words, phrase.Shell(arg))
	}
	return didYouMean("`" + strings.Join(words, " ") + "`")
}

func didYouMean(flags ...string) string { return "did you mean " + phrase.Or(flags) + "?" }
