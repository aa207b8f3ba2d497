package options

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

// A partFormat writes random parts. Each has a name of its own, and a lease that is long, short or absent.
type partFormat struct {
	name, product string
	file          func(n int) string
	head, between string
	part          func(r *rand.Rand, n int, lease string) string
}

func pick[T any](r *rand.Rand, all ...T) T { return all[r.IntN(len(all))] }

// unlessEmpty formats a lease, or returns "" for none.
func unlessEmpty(pattern, lease string) string {
	if lease == "" {
		return ""
	}
	return fmt.Sprintf(pattern, lease)
}

func randomResource(r *rand.Rand, n int, lease string) string {
	prefix := pick(r, "", "", "stats-")
	flags := "--" + prefix + "leader-elect" + unlessEmpty(" --"+prefix+"leader-elect-lease-duration=%s", lease)
	variable := strings.ToUpper(strings.ReplaceAll(prefix, "-", "_"))
	env := "{name: " + variable + "LEADER_ELECT, value: 'true'}" + unlessEmpty(", {name: "+variable+"LEASE_DURATION, value: %s}", lease)
	list := strings.ReplaceAll(flags, " ", ", ")
	body := pick(r, "args: ["+list+"]", "command: [run, "+list+"]", "command: [sh, -c, 'run "+flags+"']", "env: ["+env+"]", "")

	metadata := fmt.Sprintf("metadata: {name: app%d, namespace: ns%d}\n", r.IntN(2), r.IntN(n+1)) // two may have one name
	if body == "" {
		return "apiVersion: v1\nkind: ConfigMap\n" + metadata + "data:\n  c.yaml: |\n    leaderElection: {leaderElect: true" + unlessEmpty(", leaseDuration: %s", lease) + "}\n"
	}
	return "apiVersion: apps/v1\nkind: Deployment\n" + metadata + "spec: {template: {spec: {" + pick(r, "containers", "initContainers") + ": [{name: m, image: i, " + body + "}]}}}\n"
}

func randomService(r *rand.Rand, n int, lease string) string {
	return fmt.Sprintf("  app%d: {image: i%d, %s}\n", n, n, pick(r,
		"command: [run, --leader-elect"+unlessEmpty(", --lease-duration=%s", lease)+"]",
		"command: run --leader-elect"+unlessEmpty(" --lease-duration %s", lease),
		"environment: [LEADER_ELECT=true"+unlessEmpty(", LEASE_DURATION=%s", lease)+"]",
		"environment: {APP_LEADER_ELECT: true"+unlessEmpty(", APP_LEASE_DURATION: '${T:-%s}'", lease)+"}",
	))
}

func randomSection(r *rand.Rand, n int, lease string) string {
	name := fmt.Sprint("app", r.IntN(n+1)) // two profiles or bases may have the same key
	return name + pick(r,
		": {leaderElection: {enabled: true"+unlessEmpty(", leaseDuration: %s", lease)+"}}\n",
		".leader-election.enabled: true\n"+unlessEmpty(name+".leader-election.lease-duration: %s\n", lease),
	)
}

func randomVariables(r *rand.Rand, n int, lease string) string {
	prefix := pick(r, "APP", "LOCK_OF", "X_Y") + strings.Repeat("Z", n)
	return pick(r, "", "export ") + prefix + "_LEADER_ELECT=true\n" + unlessEmpty(prefix+"_LEASE_DURATION=%s\n", lease)
}

func randomFunction(r *rand.Rand, n int, lease string) string {
	lease = strings.Replace(lease, "s", " * time.Second", 1)
	return fmt.Sprintf("func f%d() {\n\t%s\n}\n", n, pick(r,
		"start(Options{LeaderElection: true"+unlessEmpty(", LeaseDuration: %s", lease)+"})",
		"o.LeaderElection = true"+unlessEmpty("\n\to.LeaseDuration = %s", lease),
		unlessEmpty(fmt.Sprint("lease", n, " := %s\n\t"), lease)+"o := Options{\n\t\tLeaderElection: true,\n"+unlessEmpty(fmt.Sprint("\t\tLeaseDuration: &lease", n, ", // %s\n"), lease)+"\t}",
	))
}

func randomCall(r *rand.Rand, n int, lease string) string {
	seconds := strings.TrimSuffix(lease, "s")
	return fmt.Sprintf("def f%d():\n    %s\n", n, pick(r,
		"r.lock('a'"+unlessEmpty(", timeout=%s", seconds)+")",
		"r.lock('a'"+unlessEmpty(", %s", seconds)+")",
		"job_lock('a', timeout="+pick(r, seconds, seconds, "f()")+")",
	))
}

func numberedFile(pattern string) func(int) string {
	return func(n int) string { return fmt.Sprintf(pattern, n) }
}

var partFormats = []partFormat{
	{"Kubernetes", "k8s-lease", numberedFile("%d.yaml"), "", "---\n", randomResource},
	{"Compose", "k8s-lease", numberedFile("compose%d.yaml"), "services:\n", "", randomService},
	{"Spring bases", "k8s-lease", numberedFile("%d/application.yml"), "", "", randomSection},
	{"Spring profiles", "k8s-lease", numberedFile("application-p%d.yml"), "", "", randomSection},
	{"env", "k8s-lease", numberedFile("%d.env"), "", "", randomVariables},
	{"Go", "k8s-lease", numberedFile("f%d.go"), "", "", randomFunction},
	{"Python", "redis-py", numberedFile("f%d.py"), pythonClient, "", randomCall},
}

// passes reports whether some parts are SAFE, in one file or in a file each.
func (f partFormat) passes(parts []string, inOneFile bool) bool {
	if inOneFile {
		parts = []string{strings.Join(parts, f.between)}
	}
	s := scenario{product: f.product, files: map[string]string{}}
	for i, part := range parts {
		s = s.and(f.file(i), f.head+part)
	}
	verdict, _ := s.verdict(strings.Fields(s.args))
	return verdict == "SAFE"
}

// No part and no file may make a failing one pass, and parts that pass alone must pass together. None of
// these parts overrides another for certain.
func TestPartsPassTogetherExactlyIfEachPassesAlone(t *testing.T) {
	for _, f := range partFormats {
		t.Run(f.name, func(t *testing.T) {
			r := rand.New(rand.NewPCG(20, 1))
			outcomes := map[bool]int{}
			for range 150 {
				var parts []string
				eachPasses := true
				for n := range 2 + r.IntN(2) {
					parts = append(parts, f.part(r, n, pick(r, "", "20s", "90s", "90s", "90s", "120s")))
					eachPasses = f.passes(parts[n:], true) && eachPasses
				}
				inOneFile := r.IntN(2) == 0 && !strings.HasPrefix(f.name, "Spring") // there, one key would be one part
				if together := f.passes(parts, inOneFile); together != eachPasses {
					t.Fatalf("alone %v, together %v, in one file %v:\n%s", eachPasses, together, inOneFile, strings.Join(parts, "\n"))
				}
				outcomes[eachPasses]++
			}
			if outcomes[true] < 15 || outcomes[false] < 15 {
				t.Errorf("too few samples of one outcome: %v", outcomes)
			}
		})
	}
}
