package cli

import (
	"errors"
	"slices"

	"github.com/spf13/cobra"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan"
	"lockcheck/model/textfile"
)

// readConfigFiles protects the files of --config and reads them. That happens once for
// all protocols, because a pipe cannot be read twice.
func (a *app) readConfigFiles(cmd *cobra.Command, args []string) error {
	flag := cmd.Flags().Lookup("config")
	if flag == nil {
		return nil
	}
	v, ok := flag.Value.(settingValue)
	if !ok { // a model's own parameter
		return nil
	}

	stdinTaken := slices.Contains(args, "-") || cmd.Name() == "step"
	texts := map[string][]byte{} // a file may come with several selectors
	for i := range v.request.ConfigFiles {
		f := &v.request.ConfigFiles[i]
		*f = plan.SplitConfig(*f)
		name := f.Name
		if name == "-" {
			f.Name = "stdin"
		}
		if texts[name] != nil {
			f.Text = texts[name]
			continue
		}

		text, err := a.readConfig(name, stdinTaken)
		if err != nil {
			return err
		}
		f.Text = append([]byte{}, text...) // never nil, even if the file is empty
		texts[name] = f.Text
	}
	return nil
}

// readConfig protects and reads one file of --config. "-" is standard input, unless the command needs that.
func (a *app) readConfig(name string, stdinTaken bool) ([]byte, error) {
	if name == "-" {
		if stdinTaken {
			return nil, errors.New("--config -: this command already reads standard input; name a file")
		}
		a.guard.protectStdin(a.env.In)
		return textfile.Read(a.env.In, "stdin", options.MaxFileSize)
	}

	if err := a.guard.protect(name); err != nil {
		return nil, err
	}
	return textfile.ReadFile(name, options.MaxFileSize)
}
