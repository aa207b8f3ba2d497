package cli

import (
	"fmt"
	"runtime"

	"github.com/spf13/cobra"

	"lockcheck/checker/plan"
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
	_, err := fmt.Fprintf(a.env.Out, "%s, %s %s/%s\n", plan.Tool, runtime.Version(), runtime.GOOS, runtime.GOARCH)
	return err
}
