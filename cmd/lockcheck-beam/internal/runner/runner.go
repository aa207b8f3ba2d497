// Package runner submits pipelines to a Beam job server, embedded or remote, and
// serves as its worker. It replaces beam.Run, which cannot cancel a job and
// uploads the executable for each one.
package runner

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log"
	"log/slog"
	"net"
	"os"
	"strings"
	"time"

	"github.com/apache/beam/sdks/v2/go/pkg/beam"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/core/runtime/graphx"
	jobpb "github.com/apache/beam/sdks/v2/go/pkg/beam/model/jobmanagement_v1"
	pipepb "github.com/apache/beam/sdks/v2/go/pkg/beam/model/pipeline_v1"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/options/jobopts"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/runners/prism"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/runners/universal/extworker"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/runners/universal/runnerlib"
	"github.com/apache/beam/sdks/v2/go/pkg/beam/util/grpcx"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/structpb"
)

const dialTimeout, cancelTimeout = 20 * time.Second, 5 * time.Second

// A Runner is a connection to a job server. It lasts until the process exits.
type Runner struct {
	client      jobpb.JobServiceClient
	environment string // the configuration of the workers' environment
	stage       string // the executable to upload, if any
}

// Connect starts the embedded runner or connects to a remote one.
func Connect(ctx context.Context, c Config, warn func(string)) (*Runner, error) {
	beam.Init()
	if !c.verbose {
		silence()
	}
	r := &Runner{}
	var err error
	if c.embedded() {
		if r.client, err = prism.CreateJobServer(ctx, prism.Options{}); err != nil {
			return nil, err
		}
		if err := confineListeners(); err != nil {
			warn("prism accepts jobs from other machines unless a firewall blocks them: " + err.Error())
		}
		*jobopts.EnvironmentType = cmp.Or(*jobopts.EnvironmentType, "LOOPBACK")
	} else if r.client, err = dial(ctx, cmp.Or(*jobopts.Endpoint, defaultEndpoint)); err != nil {
		return nil, err
	}
	r.client = withOptions{r.client, c.options}
	return r, r.chooseWorkers(context.WithoutCancel(ctx))
}

// silence discards Beam's log, some of which goes straight to os.Stderr.
// lockcheck's own messages use the original file.
func silence() {
	slog.SetDefault(slog.New(slog.DiscardHandler))
	if null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0); err == nil {
		os.Stderr = null
		log.SetOutput(null)
	}
}

func dial(ctx context.Context, endpoint string) (jobpb.JobServiceClient, error) {
	// gRPC would retry a refused connection until the timeout, and hide the cause.
	probe, err := (&net.Dialer{Timeout: dialTimeout}).DialContext(ctx, "tcp", endpoint)
	if err != nil {
		return nil, fmt.Errorf("cannot reach the job server at %s (--endpoint): %w", endpoint, cmp.Or(errors.Unwrap(err), err))
	}
	_ = probe.Close()
	conn, err := grpcx.Dial(ctx, endpoint, dialTimeout)
	if err != nil {
		return nil, fmt.Errorf("%s (--endpoint) does not respond like a Beam job server", endpoint)
	}
	return jobpb.NewJobServiceClient(conn), nil
}

// chooseWorkers defaults to processes started from this executable's path.
func (r *Runner) chooseWorkers(ctx context.Context) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	*jobopts.EnvironmentType = strings.ToUpper(cmp.Or(*jobopts.EnvironmentType, "PROCESS"))
	switch *jobopts.EnvironmentType {
	case "LOOPBACK":
		pool, err := extworker.StartLoopback(ctx, 0)
		if err != nil {
			return err
		}
		r.environment = pool.EnvironmentConfig(ctx)
	case "PROCESS":
		config, err := json.Marshal(map[string]string{"command": self})
		if err != nil {
			return err
		}
		r.environment, r.stage = cmp.Or(*jobopts.EnvironmentConfig, string(config)), *jobopts.WorkerBinary
	default:
		r.environment, r.stage = jobopts.GetEnvironmentConfig(ctx), cmp.Or(*jobopts.WorkerBinary, self)
	}
	return nil
}

// Run runs a pipeline to its end. If ctx ends first, it cancels the job.
func (r *Runner) Run(ctx context.Context, name string, p *beam.Pipeline) error {
	pipeline, err := r.marshal(ctx, p)
	if err != nil {
		return err
	}
	id, artifacts, token, err := runnerlib.Prepare(ctx, r.client, pipeline, &runnerlib.JobOptions{
		Name: cmp.Or(*jobopts.JobName, "lockcheck") + "-" + name, Experiments: jobopts.GetExperiments(),
		Parallelism: *jobopts.Parallelism, RetainDocker: *jobopts.RetainDockerContainers,
	})
	if err != nil {
		return err
	}
	if token, err = runnerlib.Stage(ctx, id, artifacts, r.stage, token); err != nil {
		return err
	}
	if id, err = runnerlib.Submit(ctx, r.client, id, token); err != nil {
		return err
	}
	err = runnerlib.WaitForCompletion(ctx, r.client, id)
	if ctx.Err() != nil {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cancelTimeout)
		defer cancel()
		_, _ = r.client.Cancel(ctx, &jobpb.CancelJobRequest{JobId: id}) // the server may be gone
	}
	return err
}

func (r *Runner) marshal(ctx context.Context, p *beam.Pipeline) (*pipepb.Pipeline, error) {
	edges, _, err := p.Build()
	if err != nil {
		return nil, err
	}
	env, err := graphx.CreateEnvironment(ctx, jobopts.GetEnvironmentUrn(ctx), func(context.Context) string { return r.environment })
	if err != nil {
		return nil, err
	}
	if r.stage == "" {
		env.Dependencies = nil
	}
	pipeline, err := graphx.Marshal(edges, &graphx.Options{Environment: env})
	if err == nil && r.stage != "" {
		err = runnerlib.UpdateGoEnvironmentWorker(r.stage, pipeline)
	}
	return pipeline, err
}

// withOptions adds pipeline options for which the Go SDK has no flag.
type withOptions struct {
	jobpb.JobServiceClient
	options []string // NAME=VALUE
}

func (c withOptions) Prepare(ctx context.Context, req *jobpb.PrepareJobRequest, opts ...grpc.CallOption) (*jobpb.PrepareJobResponse, error) {
	for _, option := range c.options {
		name, value, _ := strings.Cut(option, "=")
		req.PipelineOptions.Fields["beam:option:"+name+":v1"] = structpb.NewStringValue(value)
	}
	return c.JobServiceClient.Prepare(ctx, req, opts...)
}
