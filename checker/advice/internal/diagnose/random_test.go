package diagnose_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/advice"
	"lockcheck/checker/request"
	"lockcheck/model/effort"
)

// A notation writes one option of a file, given its value in seconds.
type notation struct {
	file, head, tail string
	line             func(key string, seconds int) string
}

func format(layout string, unit int) func(string, int) string {
	return func(key string, seconds int) string { return fmt.Sprintf(layout, key, seconds*unit) }
}

func clock(key string, seconds int) string {
	return fmt.Sprintf(`  "%s": "00:%02d:%02d",`, key, seconds/60, seconds%60)
}

// randomProducts holds the options of each product, the lease first, and the ways to write them.
var randomProducts = []struct {
	name      string
	options   []string
	loops     bool
	notations []notation
}{
	{"k8s", []string{"leaseDuration", "renewDeadline", "retryPeriod"}, true, []notation{
		{"values.yaml", "élection:\r\n", "", format("  %s: \"%ds\"", 1)},
		{"values.yaml", "", "", format("%sSeconds: %d", 1)},
		{"main.go", "var c = Config{\n", "}", format("\t%s: %d * time.Second,", 1)},
	}},
	{"k8s", []string{"leader-elect-lease-duration", "leader-elect-renew-deadline", "leader-elect-retry-period"}, true, []notation{
		{"pod.yaml", "args:\n", "", format("- --%s=%ds", 1)},
	}},
	{"bullmq", []string{"lockDuration", "lockRenewTime"}, true, []notation{
		{"worker.ts", "new Worker('mail', send, {\n", "});", format("  %s: %d * 1000,", 1)},
		{"worker.json", "{\n", `"concurrency": 1}`, format(`  "%s": %d,`, 1000)},
	}},
	{"patroni", []string{"ttl", "retry_timeout", "loop_wait"}, true, []notation{{"patroni.yml", "bootstrap:\n  dcs:\n", "", format("    %s: %d", 1)}}},
	{"redisson", []string{"lockWatchdogTimeout"}, true, []notation{{"app.properties", "", "", format("redisson.%s=%d", 1000)}}},
	{"dynamodb", []string{"leaseDuration", "heartbeatPeriod"}, true, []notation{{"lock.toml", "[dynamo]\n", "", format("%s = %d", 1)}}},
	{"etcd-go", []string{"TTL"}, true, []notation{{".env", "", "", format("ETCD_%s=%d", 1)}}},
	{"curator", []string{"sessionTimeoutMs"}, true, []notation{{"app.yml", "curator:\n", "", format("  %s: %d", 1000)}}},
	{"shedlock-jdbc", []string{"lockAtMostFor", "lockAtLeastFor"}, false, []notation{
		{"Job.java", "class Job {\n@SchedulerLock(\n", "name = \"report\")\nvoid run() {}\n}", format("  %s = \"PT%dS\",", 1)},
	}},
	{"mongodb", []string{"DistributedLockLifetime"}, false, []notation{{"appsettings.json", "{\n", `"Level": 1}`, clock}}},
	{"proper-lockfile", []string{"stale", "update"}, false, []notation{{"lock.js", "lockfile.lock(path, {\n", "});", format("  %s: %d,", 1000)}}},
	{"sqs", []string{"visibility_timeout_seconds"}, false, []notation{{"main.tf", "resource \"aws_sqs_queue\" \"jobs\" {\n", "}", format("  %s = %d", 1)}}},
}

func randomDeployment(r *rand.Rand, product int) (d deployment, stretched request.Request) {
	p := randomProducts[product]
	n := p.notations[r.IntN(len(p.notations))]
	text, seconds := n.head, 10+r.IntN(50)
	first := r.IntN(len(p.options))
	for i, option := range p.options {
		if i == first || r.IntN(4) > 0 {
			text += n.line(option, seconds) + "\n"
		}
		seconds = max(1, seconds*(2+r.IntN(5))/10)
		if r.IntN(6) == 0 { // which the product may reject
			seconds *= 5
		}
	}
	d = deployment{product: p.name, files: []string{n.file, text + n.tail + "\n"}}
	if strings.HasSuffix(n.file, "ml") && r.IntN(2) == 0 && p.options[0] != "leader-elect-lease-duration" {
		d.files = append(d.files, "prod-"+n.file, n.head+n.line(p.options[0], 10+r.IntN(50))+"\n")
	}
	require := func(most int) (string, string) {
		length := time.Duration(5+r.IntN(most)) * time.Second
		return length.String(), (length * 6 / 5).String()
	}
	if !p.loops { // a lease that is not renewed gets no recommendation without it
		d.request.Params = map[string]string{"job-time": "1s"}
		stretched.Params = d.request.Params
	}
	kind := r.IntN(4)
	if !p.loops || kind < 3 {
		d.request.Pause, stretched.Pause = require(60)
	}
	if p.loops && kind >= 2 {
		d.request.Outage, stretched.Outage = require(25)
	}
	if p.loops && kind == 1 {
		d.request.MaxFailover, _ = require(200)
		stretched.MaxFailover = d.request.MaxFailover
	}
	return d, stretched
}

// Whatever the product, the notation and the requirements, the edits make the files pass with
// headroom. Only a failover time, or an outage that the product cannot survive, may leave none.
func TestDiagnosedEditsPass(t *testing.T) {
	for seed := range effort.Size(1, 2, 2, 20*len(randomProducts)) { // the cheapest products come first
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			product := len(randomProducts) - 1 - seed%len(randomProducts) // the cheapest first
			r := rand.New(rand.NewPCG(uint64(seed), 51))
			d, stretched := randomDeployment(r, product)
			c := d.checked(t)
			for passes(c) {
				d, stretched = randomDeployment(r, product)
				c = d.checked(t)
			}
			got := advice.Diagnose(t.Context(), c)[0]
			t.Logf("%s %q: %s", c.Request.Command(d.product), d.files, summary(got))
			if got.Edits == nil {
				if got.Hint == "" && !strings.HasPrefix(got.Obstacle, "with the fastest") || d.request.Outage+d.request.MaxFailover == "" {
					t.Error("no edits")
				}
				return
			}
			d.request = stretched
			if fixed := d.edited(t, got.Edits); !passes(fixed.checked(t)) {
				t.Errorf("the check fails with %q", fixed.files)
			}
		})
	}
}
