package runner

import (
	"context"
	"flag"
	"strings"

	"github.com/apache/beam/sdks/v2/go/container/tools"
	"github.com/apache/beam/sdks/v2/go/pkg/beam"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/core/runtime/harness"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/util/grpcx"
)

// IsWorker reports whether a runner (--id) or Beam's boot loader (--worker)
// started this process.
func IsWorker(args []string) bool {
	return len(args) > 0 && (strings.HasPrefix(args[0], "--id=") || args[0] == "--worker=true")
}

// Work processes bundles until the runner disconnects. Needing no boot loader,
// it leaves no child process behind when it is killed.
func Work(args []string) error {
	provision := flag.String("provision_endpoint", "", "the runner's provisioning service")
	if err := flag.CommandLine.Parse(args); err != nil {
		return err
	}
	beam.Init() // does not return under the boot loader

	id := strings.Trim(flag.Lookup("id").Value.String(), "'") // prism adds quotes
	ctx := grpcx.WriteWorkerID(context.Background(), id)
	info, err := tools.ProvisionInfo(ctx, strings.Trim(*provision, "'"))
	if err != nil {
		return err
	}
	return harness.MainWithOptions(ctx, info.GetLoggingEndpoint().GetUrl(), info.GetControlEndpoint().GetUrl(),
		harness.Options{RunnerCapabilities: info.GetRunnerCapabilities()})
}
