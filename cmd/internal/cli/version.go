package cli

import (
	"fmt"
	"runtime"

	"lockcheck/checker/verify"

	"github.com/spf13/cobra"
)

func (a *app) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use:     "version",
		Short:   "Print the version",
		Example: "  lockcheck version",
		Args:    noArguments,
		RunE:    func(*cobra.Command, []string) error { return a.runVersion() },
	}
}

func (a *app) runVersion() error {
	_, err := fmt.Fprintf(a.env.Out, "%s, %s %s/%s\n", verify.Tool, runtime.Version(), runtime.GOOS, runtime.GOARCH)
	return err
}
