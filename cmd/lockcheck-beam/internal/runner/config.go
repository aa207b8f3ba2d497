package runner

import (
	"flag"
	"fmt"
	"slices"
	"strings"

	"github.com/apache/beam/sdks/v2/go/pkg/beam/options/jobopts"
	"github.com/spf13/pflag"
)

const defaultEndpoint = "localhost:8099"

// Config selects a runner. Beam keeps its own flags in global variables.
type Config struct {
	name    string
	options []string
	verbose bool
}

// AddFlags declares the flags of c and those of Beam's portable runners.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&c.name, "runner", "prism", "`NAME` of the Beam runner: prism (embedded), flink, spark or portable")
	f.StringVar(jobopts.Endpoint, "endpoint", "", "`HOST:PORT` of the runner's job server (default "+defaultEndpoint+")")
	f.IntVar(jobopts.Parallelism, "parallelism", -1, "use `N` task slots; -1 leaves it to the runner")
	f.StringArrayVar(&c.options, "runner-option", nil, "pass the pipeline option `NAME=VALUE` to the runner (repeatable)")
	f.BoolVar(&c.verbose, "beam-log", false, "print Beam's log")
	for _, name := range []string{"environment_type", "environment_config", "worker_binary", "job_name", "experiments", "retain_docker_containers"} {
		f.AddGoFlag(flag.Lookup(name))
		f.Lookup(name).Usage = "passed to Beam"
	}
}

// Validate rejects invalid flag values.
func (c *Config) Validate() error {
	if !slices.Contains([]string{"prism", "flink", "spark", "portable"}, c.name) {
		return fmt.Errorf("--runner %q: want prism, flink, spark or portable", c.name)
	}
	if kind := *jobopts.EnvironmentType; !slices.Contains([]string{"", "PROCESS", "LOOPBACK", "EXTERNAL", "DOCKER"}, strings.ToUpper(kind)) {
		return fmt.Errorf("--environment_type %q: want PROCESS, LOOPBACK, EXTERNAL or DOCKER", kind)
	}
	for _, option := range c.options {
		if strings.Index(option, "=") < 1 {
			return fmt.Errorf("--runner-option %q: want NAME=VALUE", option)
		}
	}
	return nil
}

func (c *Config) embedded() bool { return c.name == "prism" && *jobopts.Endpoint == "" }
