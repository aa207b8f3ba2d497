package cli

import (
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockcheck/checker/verify"
	"lockcheck/model/textfile"
)

const configUsage = "read the product's options from a deployed or source `FILE` (repeatable; - is stdin)"

// maxConfig is the size of the largest file that package verify accepts.
const maxConfig = 4 << 20

// configValue collects the files of --config. It rejects an empty name, which an unset
// variable in a CI script would give.
type configValue struct{ files *[]verify.ConfigFile }

func (v configValue) String() string { return strings.Join(v.GetSlice(), ",") }
func (v configValue) Type() string   { return "FILE" }

func (v configValue) Set(name string) error { return v.Append(name) }

func (v configValue) Append(name string) error {
	if name == "" {
		return errors.New("want the name of a file")
	}
	if !slices.Contains(v.GetSlice(), name) {
		*v.files = append(*v.files, verify.ConfigFile{Name: name})
	}
	return nil
}

func (v configValue) Replace(names []string) (err error) {
	*v.files = nil
	for _, name := range names {
		err = errors.Join(err, v.Append(name))
	}
	return err
}

func (v configValue) GetSlice() (names []string) {
	for _, f := range *v.files {
		names = append(names, f.Name)
	}
	return names
}

// readConfigFiles protects the files of --config and reads them. That happens once for
// all protocols, because a pipe cannot be read twice.
func (a *app) readConfigFiles(cmd *cobra.Command, args []string) error {
	flag := cmd.Flags().Lookup("config")
	if flag == nil {
		return nil
	}
	v, ok := flag.Value.(configValue)
	if !ok { // a model's own parameter
		return nil
	}
	for i := range *v.files {
		f := &(*v.files)[i]
		var text []byte
		var err error
		switch {
		case f.Name != "-":
			if err = a.guard.protect(f.Name); err == nil {
				text, err = textfile.ReadFile(f.Name, maxConfig)
			}
		case slices.Contains(args, "-") || cmd.Name() == "step":
			err = errors.New("--config -: this command already reads standard input; name a file")
		default:
			a.guard.protectStdin(a.env.In)
			f.Name = "stdin"
			text, err = textfile.Read(a.env.In, f.Name, maxConfig)
		}
		if err != nil {
			return err
		}
		f.Text = append([]byte{}, text...) // never nil, even if the file is empty
	}
	return nil
}
