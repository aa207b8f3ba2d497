package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/report/phrase"
)

// flagError rewords what the flag parser complains about.
func (a *app) flagError(cmd *cobra.Command, err error) error {
	var value *pflag.InvalidValueError
	var missing *pflag.ValueRequiredError
	var none *pflag.NotExistError
	switch {
	case errors.Is(err, pflag.ErrHelp):
		return err
	case !cmd.HasParent() && cmd.Flags().NArg() > 0: // the flag belongs to a command that does not exist
		return unknownCommand(cmd, cmd.Flags().Args())
	case errors.As(err, &value):
		reason := value.Unwrap()
		if value.GetFlag().Value.Type() == "bool" {
			reason = errors.New("want true or false")
		}
		return fmt.Errorf("--%s %s: %w", value.GetFlag().Name, phrase.Quote(value.GetValue()), reason)
	case errors.As(err, &missing):
		if choices := strings.Split(missing.GetFlag().Value.Type(), "|"); len(choices) > 1 {
			return fmt.Errorf("--%s needs a value\npossible: %s", missing.GetSpecifiedName(), strings.Join(choices, ", "))
		}
		return fmt.Errorf("--%s needs a value", missing.GetSpecifiedName())
	case errors.As(err, &none):
		name := none.GetSpecifiedName()
		if short := none.GetSpecifiedShortnames(); short != "" {
			if short[0] >= '0' && short[0] <= '9' {
				return fmt.Errorf("unexpected argument -%s; a negative value is written --flag=-%s", short, short)
			}
			if short == "o" && cmd.Flag("report") != nil {
				return fmt.Errorf("%s has no flag -o; use --report FORMAT=FILE", cmd.Name())
			}
			return fmt.Errorf("%s has no flag -%s; flags are written with two hyphens", cmd.Name(), short)
		}
		return a.unknownFlag(cmd, name)
	}
	return err
}
