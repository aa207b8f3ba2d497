package diagnose_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// A deployment is a product with the texts of its files, as pairs of a name and a text.
type deployment struct {
	product string
	files   []string
	request request.Request
}

func (d deployment) plan() (*plan.Target, request.Request, *plan.Plan, error) {
	req := d.request
	for pair := range slices.Chunk(d.files, 2) {
		req.ConfigFiles = append(req.ConfigFiles, request.ConfigFile{Name: pair[0], Text: []byte(pair[1])})
	}
	target, err := plan.Library(d.product)
	if err != nil {
		return nil, req, nil, err
	}
	p, err := verdict.Plan(target, req)
	return target, req, p, err
}

// checked runs the check. Its report is nil if the files make it invalid.
func (d deployment) checked(t *testing.T) advice.Checked {
	t.Helper()
	target, req, p, err := d.plan()
	c := advice.Checked{Name: d.product, Target: target, Request: req}
	if err == nil {
		if c.Report, err = plantest.Try(t.Context(), p); err != nil {
			t.Fatal(err)
		}
	}
	return c
}

func passes(c advice.Checked) bool { return c.Report != nil && c.Report.Result.Verdict == checker.Safe }

// edited does what a reader of the edits would: replace a text, or copy the line of a
// neighbour. An option that has no line goes into the request.
func (d deployment) edited(t *testing.T, edits []report.Edit) deployment {
	t.Helper()
	params := map[string]string{}
	for name, value := range d.request.Params {
		params[name] = value
	}
	before := d.files
	d.files, d.request.Params = slices.Clone(d.files), params
	for _, e := range slices.Backward(edits) {
		i := slices.Index(d.files, e.At.File) + 1
		if e.From == report.FromRequest || e.At.File == "" {
			params[e.Name] = e.To
			continue
		} else if i == 0 {
			continue
		}
		lines := strings.Split(d.files[i], "\n")
		line := []rune(lines[e.At.Line-1])
		head, tail := string(line[:e.At.Column-1]), string(line[e.At.Column-1:])
		if e.From == report.FromFile {
			if !e.Verbatim || !strings.HasPrefix(tail, e.Text) {
				t.Fatalf("%+v cannot be applied to %q", e, string(line))
			}
			lines[e.At.Line-1] = head + e.To + tail[len(e.Text):]
		} else {
			original := strings.Split(before[i], "\n")[e.At.Line-1]
			end := original[len(strings.TrimRight(original, `",`)):]
			lines[e.At.Line-1] += "\x00" + strings.Replace(head, e.Beside, e.Name, 1) + e.To + end
		}
		d.files[i] = strings.Join(lines, "\n")
	}
	for i := range d.files {
		d.files[i] = strings.ReplaceAll(d.files[i], "\x00", "\n")
	}
	return d
}

// summary gives each problem and edit in a few words.
func summary(d *report.Diagnosis) string {
	var all []string
	for _, p := range d.Problems {
		all = append(all, strings.Join(strings.Fields(fmt.Sprintf("%s %s:%d %s %s", p.Kind, p.Setting.At.File, p.Setting.At.Line, p.Setting.Name, p.Limit)), " "))
	}
	for _, e := range d.Edits {
		all = append(all, fmt.Sprintf("%s:%d %s=%s", e.At.File, e.At.Line, e.Name, e.To))
	}
	if d.Obstacle != "" {
		all = append(all, d.Obstacle)
	}
	return strings.Join(all, "; ")
}

func election(lease, deadline, retry string) string {
	return "leaseDuration: " + lease + "\nrenewDeadline: " + deadline + "\nretryPeriod: " + retry + "\n"
}

func TestDiagnose(t *testing.T) {
	type files = []string
	pause, outage := request.Request{Pause: "20s"}, request.Request{Outage: "30s"}
	both := request.Request{Pause: "5s", Outage: "30s"}
	for name, test := range map[string]struct {
		deployment
		level effort.Level // most diagnoses of k8s take a second
		want  string
	}{
		"an outage depends on the deadline": {deployment{"k8s", files{"v.yaml", election("85s", "20s", "10s")}, both}, effort.Extended,
			"outage v.yaml:2 renewDeadline 10s; v.yaml:2 renewDeadline=45s"},
		"without a required pause, the safe one is kept": {deployment{"k8s", files{"v.yaml", election("70s", "10s", "2s")}, outage}, effort.Exhaustive,
			"outage v.yaml:2 renewDeadline 8s; v.yaml:1 leaseDuration=350s; v.yaml:2 renewDeadline=50s; v.yaml:3 retryPeriod=10s"},
		"every place of an option": {deployment{"k8s", files{"v.yaml", "leaseDuration: 15s\nargs: [--leader-elect-lease-duration=15s]\n"}, pause}, effort.Exhaustive,
			"pause v.yaml:1 leaseDuration 13s; v.yaml:1 leaseDuration=40s; v.yaml:2 leader-elect-lease-duration=40s"},
		"only the layer in effect": {deployment{"k8s", files{"v.yaml", election("60s", "10s", "2s"), "prod.yaml", "leaseDuration: 15s\n"}, pause}, effort.Exhaustive,
			"pause prod.yaml:1 leaseDuration 13s; prod.yaml:1 leaseDuration=40s"},
		"the base stays valid by itself": {deployment{"k8s", files{"v.yaml", election("15s", "10s", "2s"), "prod.yaml", "leaseDuration: 60s\n"}, both}, effort.Extended,
			"outage v.yaml:2 renewDeadline 8s; v.yaml:1 leaseDuration=60s; v.yaml:2 renewDeadline=40s"},
		"a default is added in the file's style": {deployment{"k8s", files{".env", "LEADER_RETRY_PERIOD_MS=2000\n"}, pause}, effort.Exhaustive,
			"pause .env:1 LEADER_LEASE_DURATION_MS 13s; .env:1 LEADER_LEASE_DURATION_MS=40000"},
		"a switch": {deployment{"k8s", files{"v.yaml", "leaseDuration: 15s\nreleaseOnCancel: True\n"}, request.Request{Faults: "partition", Timed: true}}, effort.Extended,
			"faults v.yaml:2 releaseOnCancel; v.yaml:2 releaseOnCancel=False"},
		"a switch that makes the check invalid": {deployment{"bullmq", files{"w.json", `{"skipLockRenewal": true}`}, request.Request{Outage: "2s"}}, effort.Exhaustive,
			"invalid w.json:1 skipLockRenewal; w.json:1 skipLockRenewal=false"},
		"a rejected value": {deployment{"k8s", files{"v.yaml", election("30s", "50s", "10s")}, pause}, effort.Extended,
			"rejected v.yaml:1 leaseDuration; v.yaml:1 leaseDuration=85s"},
		"two rejected values": {deployment{"k8s", files{"v.yaml", election("5s", "10s", "20s")}, request.Request{Pause: "2s"}}, effort.Exhaustive,
			"rejected v.yaml:1 leaseDuration; v.yaml:1 leaseDuration=15s; v.yaml:3 retryPeriod=2s"},
		"no single value is valid": {deployment{"k8s", files{"v.yaml", election("1s", "2s", "3s")}, request.Request{Pause: "2s"}}, effort.Standard,
			"rejected v.yaml:1 leaseDuration; v.yaml:1 leaseDuration=15s; v.yaml:2 renewDeadline=10s; v.yaml:3 retryPeriod=2s"},
		"the server's limit": {deployment{"zookeeper", files{"zoo.cfg", "tickTime=1000\n", "app.properties", "zk.sessionTimeoutMs=30000\n"}, pause}, effort.Exhaustive,
			"pause zoo.cfg:1 tickTime 11.234s; zoo.cfg:1 maxSessionTimeout=40000; app.properties:1 sessionTimeoutMs=40000"},
		"the work of the files is no knob": {deployment{"sqs", files{"s.yml", "provider:\n  timeout: 60\nQueue:\n  VisibilityTimeout: 30\n"}, request.Request{Pause: "1s"}}, effort.Quick,
			"work s.yml:4 VisibilityTimeout 30s; s.yml:4 VisibilityTimeout=75"},
		"work that outlasts the lease, untimed": {deployment{"redis", files{"a.yaml", "lock:\n  EX: 30\n"}, request.Request{Faults: "none", Params: map[string]string{"work": "1m"}}}, effort.Exhaustive,
			"work a.yaml:2 EX 30s; a.yaml:2 EX=75"},
		"a flag overrides the file": {deployment{"redisson", files{"r.yaml", "lockWatchdogTimeout: 90000\npingConnectionInterval: 1000\n"}, request.Request{Pause: "45s", Params: map[string]string{"ttl": "20s"}}}, effort.Exhaustive,
			"pause :0 ttl 13.334s; :0 ttl=85s"},
		"beyond the product's maximum": {deployment{"azure", files{"b.yaml", "lease_duration: 30\n"}, request.Request{Pause: "100s"}}, effort.Extended,
			"pause b.yaml:1 lease_duration 15s; no x-ms-lease-duration of up to 1m is enough"},
		"requirements that contradict": {deployment{"k8s", files{"v.yaml", election("85s", "50s", "10s")}, request.Request{Pause: "40s", MaxFailover: "30s"}}, effort.Extended,
			"max-failover v.yaml:1 leaseDuration 2m9s; with the fastest that are safe and meet the other requirements, a takeover can need 56.4s"},
		"no line is at fault": {deployment{"k8s", files{"v.yaml", election("15s", "10s", "2s")}, request.Request{Faults: "reap", Timed: true}}, effort.Extended,
			"faults :0; a longer lease does not help"},
		"a syntax error": {deployment{"k8s", files{"v.yaml", "a: 1\nleaseDuration: 15s: 2\n"}, pause}, effort.Quick, "invalid v.yaml:2"},
	} {
		t.Run(name, func(t *testing.T) {
			effort.SkipBelow(t, test.level)
			d := advice.Diagnose(t.Context(), test.checked(t))[0]
			if got := summary(d); got != test.want {
				t.Errorf("got  %s\nwant %s", got, test.want)
			}
			if d.Edits != nil && !passes(test.edited(t, d.Edits).checked(t)) {
				t.Errorf("%s does not pass", summary(d))
			}
		})
	}
}

// A notation in whole minutes cannot write the values between a pause and a failover time, and
// one constant cannot give two options different values.
func TestDiagnoseWithoutNotation(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	all := []deployment{
		{"k8s", []string{"m.go", "var c = Config{\nLeaseDuration: 2 * time.Minute,\n}\n"}, request.Request{Pause: "55s", MaxFailover: "100s"}},
		{"k8s", []string{"m.go", "const T = 20 * time.Second\nvar c = Config{LeaseDuration: T, RenewDeadline: T}\n"}, request.Request{Pause: "5s"}},
	}
	for _, d := range effort.LargeRows(t, all[1:], all) {
		got := advice.Diagnose(t.Context(), d.checked(t))[0]
		if len(got.Edits) != 1 || got.Edits[0].Verbatim || !strings.HasSuffix(got.Edits[0].Name, "uration") {
			t.Fatalf("%s: %+v", d.files, got)
		}
		d.request.Params = map[string]string{"lease-duration": got.Edits[0].To}
		if !passes(d.checked(t)) {
			t.Errorf("%s: %s does not pass", d.files, summary(got))
		}
	}
}

// A change to the constant would multiply the other two durations once more.
func TestDiagnoseProductsLikeLiterals(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	d := deployment{"k8s", []string{"m.go", "const beat = 2 * time.Second\nvar c = Config{\nLeaseDuration: 8 * beat,\nRenewDeadline: 5 * beat,\nRetryPeriod: beat,\n}\n"}, request.Request{Pause: "40s", Outage: "20s"}}
	_, got, _ := strings.Cut(summary(advice.Diagnose(t.Context(), d.checked(t))[0]), "8s; ")
	if want := "m.go:3 LeaseDuration=50 * beat; m.go:4 RenewDeadline=20 * beat; m.go:5 RetryPeriod=8 * time.Second"; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if !effort.Includes(t, effort.Exhaustive) {
		return
	}
	d.files = []string{"v.yaml", election("16s", "10s", "2s")}
	if got := summary(advice.Diagnose(t.Context(), d.checked(t))[0]); !strings.HasSuffix(got, "leaseDuration=100s; v.yaml:2 renewDeadline=40s; v.yaml:3 retryPeriod=8s") {
		t.Errorf("with literals: %s", got)
	}
}

func TestDiagnoseSuitsTheStricterCheck(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	files := []string{"s.yml", "VisibilityTimeout: 30\n"}
	job := map[string]string{"job-time": "1s"}
	mild, strict := deployment{"sqs", files, request.Request{Pause: "40s", Params: job}}, deployment{"sqs", files, request.Request{Pause: "100s", Params: job}}
	if d := advice.Diagnose(t.Context(), mild.checked(t), strict.checked(t))[0]; !passes(strict.edited(t, d.Edits).checked(t)) {
		t.Errorf("the stricter check fails with %s", summary(d))
	}
}

func TestDiagnoseChecksThatShareFiles(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	base := []string{"v.yaml", election("15s", "10s", "2s")}
	withOverlay := append(slices.Clone(base), "prod.yaml", "leaseDuration: 30s\n")
	for name, all := range map[string][]deployment{
		"an overlay that passes inherits the deadline": {{"k8s", base, request.Request{Outage: "30s"}}, {"k8s", withOverlay, request.Request{Pause: "20s"}}},
		"two failures on one line":                     {{"k8s", base, request.Request{Pause: "20s"}}, {"k8s", base, request.Request{Pause: "60s"}}},
	} {
		if name != "two failures on one line" && !effort.Includes(t, effort.Exhaustive) {
			continue
		}
		for i, d := range advice.Diagnose(t.Context(), all[0].checked(t), all[1].checked(t)) {
			if d == nil && i > 0 {
				continue
			}
			for j, other := range all {
				if !passes(other.edited(t, d.Edits).checked(t)) {
					t.Errorf("%s: check %d fails with the edits for check %d: %s", name, j, i, summary(d))
				}
			}
		}
	}
	slow, fast := deployment{"k8s", base, request.Request{Pause: "60s"}}.checked(t), deployment{"k8s", base, request.Request{MaxFailover: "30s"}}.checked(t)
	fast.Name = "takeover"
	if d := advice.Diagnose(t.Context(), slow, fast)[0]; d.Edits != nil || !strings.Contains(d.Obstacle, "fail the check takeover") {
		t.Errorf("checks that contradict each other: %s", summary(d))
	}
}

func TestDiagnoseRespectsFailOnAndTime(t *testing.T) {
	c := deployment{"sqs", []string{"s.yml", "VisibilityTimeout: 30\n"}, request.Request{Pause: "40s", Params: map[string]string{"job-time": "0s"}}}.checked(t)
	over, cancel := context.WithDeadline(t.Context(), time.Time{})
	defer cancel()
	if d := advice.Diagnose(over, c)[0]; d.Edits != nil || d.Obstacle != "the time was up" {
		t.Errorf("after the timeout: %s", summary(d))
	}
	c.FailOn = []report.CaveatKind{report.CaveatAssumed}
	if d := advice.Diagnose(t.Context(), c)[0]; d.Edits != nil || !strings.Contains(d.Obstacle, "fail-on") {
		t.Errorf("with fail-on: %s", summary(d))
	}
}

func TestRejectionBesideADefaultAsksForTheOtherValues(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for text, want := range map[string][]string{
		"retryPeriod: 20s":                     {"lease-duration", "renew-deadline"},
		"retryPeriod: 20s\nrenewDeadline: 10s": nil,
	} {
		d := deployment{"k8s", []string{"a.yaml", text}, request.Request{Pause: "1s"}}
		if got := advice.Diagnose(t.Context(), d.checked(t))[0].Unset; !slices.Equal(got, want) {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
