package advice_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
)

// parseCommand returns the plan for the arguments of a printed command, with further options.
func parseCommand(t *testing.T, command string, options ...verify.Option) *plan.Plan {
	t.Helper()
	words := strings.Fields(strings.ReplaceAll(command, "'", ""))
	flags := func(r *request.Request) {
		for pair := range slices.Chunk(words[1:], 2) {
			name := strings.TrimPrefix(pair[0], "--")
			if i := slices.IndexFunc(request.Settings, func(s *request.Setting) bool { return s.Flag == name }); i < 0 {
				verify.Param(name, pair[1])(r)
			} else if err := request.Settings[i].Set(r, pair[1]); err != nil {
				t.Fatalf("%s: %v", command, err)
			}
		}
	}
	return plantest.PlanWith(words[0], append([]verify.Option{flags}, options...)...)
}

func tolerancesOf(t *testing.T, command string) *report.Tolerances {
	t.Helper()
	found, err := advice.Tolerances(t.Context(), parseCommand(t, command, verify.Timed()))
	if err != nil || found.Limit != nil {
		t.Fatalf("threshold %s: %v %v", command, err, found.Limit)
	}
	return found
}

func isSafe(t *testing.T, command string) bool {
	t.Helper()
	r, err := plantest.Check(t.Context(), parseCommand(t, command))
	if err != nil || r.Result.Verdict == checker.Incomplete {
		t.Fatalf("check %s: %v %+v", command, err, r)
	}
	return r.Result.Verdict == checker.Safe
}

func TestRecommendations(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	type row struct{ request, want string }
	for _, c := range effort.NamedRows(t, []row{
		{"k8s --outage 60s", "leader-elect-lease-duration 15s>150s, leader-elect-renew-deadline 10s>100s, leader-elect-retry-period 2s>20s"},
		{"k8s --pause 20s", "leader-elect-lease-duration 15s>40s"},
		{"k8s --max-failover 30s", "keep"},
		{"k8s --pause 2s --outage 6s", "keep"},
		{"k8s --max-failover 20s", "trade leader-elect-retry-period 2s>1s"},
		{"k8s --outage 60s --max-failover 120s", "leader-elect-lease-duration 15s>100s, leader-elect-renew-deadline 10s>75s"},
		{"k8s --outage 60s --max-failover 60s", "conflict"},
		{"k8s --leaseDuration 64s --renewDeadline 62s --retryPeriod 1s --outage 30s", "leader-elect-lease-duration 64s>80s"},
		{"k8s --outage 30s --ReleaseOnCancel true", "caution leader-elect-lease-duration 15s>75s, leader-elect-renew-deadline 10s>50s, leader-elect-retry-period 2s>10s"},
		{"patroni --pause 5s --outage 15s", "ttl 30>140, retry_timeout 10>21"},
		{"patroni", "ttl 30>65"},
		{"patroni --ttl 20 --loop_wait 1 --retry_timeout 3 --pause 100ms", "ttl 20>50, retry_timeout 3>7"},
		{"patroni --ttl 20 --loop_wait 1 --retry_timeout 3 --pause 100ms --etcd-addresses 3", "keep"},
		{"patroni --ttl 20 --loop_wait 1 --retry_timeout 3 --pause 100ms --etcd-addresses 7", "ttl 20>40"},
		{"patroni --ttl 90 --loop_wait 2 --retry_timeout 10 --max-failover 30s", "conflict"},
		{"patroni --ttl 30 --loop_wait 20 --retry_timeout 20 --outage 5s", "ttl 30>90, retry_timeout 20>14, loop_wait 20>1"},
		{"patroni --ttl 90 --retry_timeout 1 --pause 1s --etcd-addresses 3", "keep"},
		{"patroni --use_proxies true --pause 1s", "keep"},
		{"patroni --dcs kubernetes --pause 1s", "nothing"},
		{"redisson --max-failover 10s", "trade lockWatchdogTimeout 30000>8000"},
		{"redisson --pause 45s", "lockWatchdogTimeout 30000>85000"},
		{"redisson --leaseTime 10s --work 20s", "leaseTime 10s>25s"},
		{"bullmq --max-failover 40s", "trade stalledInterval 30000>10000"},
		{"consul-go --max-failover 30s", "trade SessionTTL 15s>10s, LockDelay 15s>4s"},
		{"consul-go --outage 3s", "MonitorRetries 0>2"},
		{"consul-go --pause 10s", "nothing health-check"},
		{"curator --outage 60s", "sessionTimeoutMs 40000>115000, maxSessionTimeout 40000>115000"},
		{"etcd-go --outage 20s --outage-kind all", "ttl 60>70, DialKeepAliveTime 0s>10s, DialKeepAliveTimeout 20s>5s"},
		{"dynamodb --pause 2s --outage 3s", "leaseDuration 20>25, safeTimeWithoutHeartbeat 19.999s>20s"},
		{"dynamodb --outage 22h", "nothing socketTimeout"},
		{"dynamodb --outage 1s --outage-kind lost-response", "nothing"},
		{"shedlock-jdbc --lockAtMostFor 1m --work 10m", "lockAtMostFor 60000>780000"},
		{"symfony --ttl 300s --work 20m", "ttl 300>1500"},
		{"azure-blob-lease --pause 28s", "nothing"},
		{"terraform --pause 1h", "none"},
	}, func(c row) string { return c.request }, "k8s --outage 60s", "k8s --outage 60s --max-failover 120s", "k8s --max-failover 30s", "patroni --pause 5s --outage 15s", "dynamodb --outage 22h") {
		r := tolerancesOf(t, c.request).Recommendation
		if got := summary(r); got != c.want {
			t.Errorf("threshold %s: got %q, want %q", c.request, got, c.want)
		} else if r != nil && r.Command != "" && !isSafe(t, r.Command) {
			t.Errorf("threshold %s: check %s is not SAFE", c.request, r.Command)
		}
	}
}

func summary(r *report.Recommendation) string {
	switch {
	case r == nil:
		return "none"
	case r.Options == "":
		return strings.TrimSpace("nothing " + r.Remedy.Option)
	case r.Conflict:
		return "conflict"
	case r.Keep:
		return "keep"
	}
	var changes []string
	for _, o := range r.Settings {
		if o.Changed() {
			changes = append(changes, o.Name+" "+o.Before+">"+o.After)
		}
	}
	text := strings.Join(changes, ", ")
	if r.Trade {
		text = "trade " + text
	}
	if r.Caution != "" {
		text = "caution " + text
	}
	return text
}

func TestRecommendationConfirmsPropertyAsChecked(t *testing.T) {
	r := tolerancesOf(t, "k8s --outage 1s --property mutual-exclusion").Recommendation
	if want := "--faults none --timing bounded --property mutual-exclusion"; !strings.HasSuffix(r.Command, want) {
		t.Errorf("got %q, want it to end with %q", r.Command, want)
	}
}

// The caution about ReleaseOnCancel says that no durations help.
func TestReleaseOnCancelIsUnsafeInAPartitionWithAnyLease(t *testing.T) {
	if isSafe(t, "k8s --leaseDuration 1h --ReleaseOnCancel true --faults partition=1 --timing bounded") {
		t.Error("it is SAFE")
	}
}

// A draw is a random request for a recommendation.
type draw struct {
	product                    string
	present                    map[string]string // by the product's own names
	pause, outage, maxFailover time.Duration
	kind                       string
}

func drawRequest(r *rand.Rand, product string) draw {
	between := func(least, most int) int { // in seconds, as often from 1 to 10 as from 10 to 100
		return int(math.Round(float64(least) * math.Pow(float64(most)/float64(least), r.Float64())))
	}
	s := func(n int) string { return strconv.Itoa(n) + "s" }
	d := draw{product: product}
	switch product {
	case "k8s":
		retry := between(1, 20)
		deadline := retry*6/5 + between(1, 60)
		d.present = map[string]string{"leader-elect-retry-period": s(retry), "leader-elect-renew-deadline": s(deadline), "leader-elect-lease-duration": s(deadline + between(1, 90))}
	case "patroni":
		d.present = map[string]string{"loop_wait": s(between(1, 20)), "retry_timeout": s(between(3, 20)), "ttl": s(between(20, 150)), "watchdog": []string{"off", "off", "on"}[r.IntN(3)]}
		if r.IntN(2) == 0 {
			d.present["etcd-addresses"] = strconv.Itoa(between(3, 14))
		}
	case "dynamodb":
		heartbeat := between(1, 10)
		d.present = map[string]string{"heartbeatPeriod": s(heartbeat), "leaseDuration": s(2*heartbeat + between(1, 60))}
	case "consul-go":
		d.present = map[string]string{"SessionTTL": s(between(10, 60)), "LockDelay": s(between(1, 30)), "health-check": []string{"off", "serf"}[r.IntN(2)]}
	case "bullmq":
		d.present = map[string]string{"lockDuration": s(between(5, 120)), "stalledInterval": s(between(1, 60))}
	default:
		option := map[string]string{"redisson": "lockWatchdogTimeout", "curator": "sessionTimeoutMs", "kazoo": "session_timeout", "redis-py": "lock_timeout"}[product]
		if option == "" {
			option = "ttl"
		}
		d.present = map[string]string{option: s(between(5, 90))}
	}
	hasLoops := product != "symfony" && product != "redis-py"
	if !hasLoops { // nothing renews the lease, so a recommendation needs the job's time
		d.present["job-time"] = "0s"
	}
	for d.pause+d.outage+d.maxFailover == 0 {
		if r.IntN(2) == 0 {
			d.pause = time.Duration(between(1, 60)) * time.Second
		}
		if hasLoops && r.IntN(3) > 0 {
			d.outage, d.kind = time.Duration(between(1, 60))*time.Second, []string{"", "", "", "silent", "all"}[r.IntN(5)]
		}
		if hasLoops && r.IntN(3) == 0 {
			d.maxFailover = time.Duration(between(10, 300)) * time.Second
		}
	}
	return d
}

// command returns the request with some options replaced, and the pause and outage stretched by a percentage.
func (d draw) command(options []report.OptionChange, percent time.Duration) string {
	words := []string{d.product}
	for name, value := range d.present {
		if !slices.ContainsFunc(options, func(o report.OptionChange) bool { return o.Name == name }) {
			words = append(words, "--"+name+" "+value)
		}
	}
	for _, o := range options {
		words = append(words, "--"+o.Name+" "+o.After)
	}
	for flag, value := range map[string]time.Duration{"pause": d.pause * percent / 100, "outage": d.outage * percent / 100, "max-failover": d.maxFailover} {
		if value > 0 {
			words = append(words, fmt.Sprintf("--%s %v", flag, value))
		}
	}
	if d.kind != "" {
		words = append(words, "--outage-kind "+d.kind)
	}
	slices.Sort(words[1:])
	return strings.Join(words, " ")
}

// The recommendation's own account of the figures is not used: check and a second threshold
// see only the options that it prints.
func TestRecommendationsKeepTheMargins(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	products := strings.Fields("k8s patroni dynamodb etcd-go etcdctl curator kazoo consul-go redisson bullmq symfony redis-py")
	oneOfEachKind := strings.Fields("k8s patroni dynamodb etcd-go kazoo consul-go redisson bullmq symfony")
	for _, product := range effort.LargeRows(t, oneOfEachKind, products) {
		t.Run(product, func(t *testing.T) {
			t.Parallel()
			r := rand.New(rand.NewPCG(49, uint64(slices.Index(products, product))))
			for range effort.Size(1, 1, 1, 40) {
				checkRecommendation(t, drawRequest(r, product))
			}
		})
	}
}

func checkRecommendation(t *testing.T, d draw) {
	asked := d.command(nil, 100)
	before := tolerancesOf(t, asked)
	r := before.Recommendation
	t.Logf("threshold %s: %s", asked, summary(r))
	fail := func(format string, args ...any) {
		t.Errorf("threshold %s recommends %s: %s", asked, r.Options, fmt.Sprintf(format, args...))
	}
	if r.Options == "" || r.Conflict {
		if len(r.Varied) == 0 || r.Command != "" || meetsAll(t, d, nil) {
			fail("it says %q after varying %v, but the present settings will do", summary(r), r.Varied)
		}
		return
	}
	if r.Keep != meetsAll(t, d, nil) {
		fail("keep is %t", r.Keep)
	}
	if !isSafe(t, r.Command) || !meetsAll(t, d, r.Settings) {
		fail("check does not accept them")
	}
	if r.Keep {
		return
	}
	after := tolerancesOf(t, d.command(r.Settings, 100))
	if !after.Recommendation.Keep {
		fail("with them, it recommends %s", after.Recommendation.Options)
	}
	worse := worseFigures(t, before, after)
	for _, f := range r.Figures {
		if name := figureName(f.Figure, f.Partition, f.Kind); f.Figure != "failover" && f.Worse != slices.Contains(worse, name) {
			fail("it reports %+v, but these are worse: %v", f, worse)
		}
	}
	for _, is := range after.Settings {
		// The product's own adjustment is written out, which is no shorter than what runs now.
		adjusted := slices.ContainsFunc(r.Settings, func(o report.OptionChange) bool {
			return o.Flag == is.Flag && o.InEffect != "" && size(t, is.Value) >= size(t, o.InEffect+o.Unit)
		})
		for _, was := range before.Settings {
			if was.Flag == is.Flag && !adjusted && was.Flag != "member-list" && was.Flag != "etcd-round" && size(t, is.Value) < size(t, was.Value) {
				worse = append(worse, is.Flag)
			}
		}
	}
	if worse != nil && !r.Trade || r.Trade && d.maxFailover == 0 {
		fail("trade is %t, and these get worse or shorter: %v", r.Trade, worse)
	}
}

// meetsAll reports whether check accepts some options with the headroom.
func meetsAll(t *testing.T, d draw, options []report.OptionChange) bool {
	const percent = 100 + report.HeadroomPercent
	if !isSafe(t, d.command(options, percent)) {
		return false
	}
	if !slices.Contains([]string{"k8s", "patroni", "dynamodb"}, d.product) {
		return true
	}
	if d.product == "patroni" && d.present["etcd-addresses"] == "" { // it has to allow for seven
		timeout := d.present["retry_timeout"]
		if i := slices.IndexFunc(options, func(o report.OptionChange) bool { return o.Name == "retry_timeout" }); i >= 0 {
			timeout = options[i].After + "s"
		}
		if size(t, timeout) < size(t, "7s") {
			return false
		}
	}
	d.outage, d.maxFailover, d.kind = 0, 0, ""
	const partition = " --faults partition=1 --timing bounded"
	withPause := d.command(options, percent) + partition
	// A drift of 1/11 makes the holder 20% slower than the lease.
	d.pause = 0
	return isSafe(t, withPause) && isSafe(t, d.command(options, percent)+partition+" --drift 9.091%")
}

func figureName(figure string, partition bool, kind report.OutageKind) string {
	return fmt.Sprint(figure, " ", partition, " ", kind)
}

// size reads a figure, of which "" means that there is no limit.
func size(t *testing.T, figure string) float64 {
	t.Helper()
	if figure == "" {
		return math.Inf(1)
	} else if percent, err := strconv.ParseFloat(strings.TrimSuffix(figure, "%"), 64); err == nil {
		return percent
	}
	d, err := time.ParseDuration(strings.TrimPrefix(figure, "about "))
	if err != nil {
		t.Fatal(err)
	}
	return d.Seconds()
}

func worseFigures(t *testing.T, before, after *report.Tolerances) (worse []string) {
	// A figure during a partition is left out if it equals the one without.
	figure := func(found *report.Tolerances, fault string, partition bool) (value float64) {
		if found.Unsafe || partition && !slices.Contains(found.Survived, "partition") {
			return 0
		}
		value = math.Inf(1)
		for _, l := range found.Limits {
			if (l.Fault == fault || fault == "freeze" && l.Fault == "pause") && (partition || !l.Partition) {
				value = min(value, size(t, l.FirstUnsafe))
			}
		}
		return value
	}
	for _, l := range slices.Concat(before.Limits, after.Limits) {
		if figure(after, l.Fault, l.Partition) < figure(before, l.Fault, l.Partition) {
			worse = append(worse, figureName(l.Fault, l.Partition, ""))
		}
	}
	if was, is := before.WorkLimit, after.WorkLimit; was != nil && is != nil && size(t, is.FirstUnsafe) < size(t, was.FirstUnsafe) {
		worse = append(worse, figureName("work", false, ""))
	}
	for _, kind := range before.Survived {
		if !slices.Contains(after.Survived, kind) {
			worse = append(worse, kind)
		}
	}
	for _, kind := range report.OutageKinds() {
		if size(t, after.Availability.Outage(kind).FirstUnsafe) < size(t, before.Availability.Outage(kind).FirstUnsafe) {
			worse = append(worse, figureName("outage", false, kind))
		}
	}
	return worse
}

// A printed command must give the same result, also for options that set no flag of the model.
func TestPrintedCommandsKeepOptions(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	for _, command := range []string{
		"consul-go --MonitorRetries 3 --MonitorRetryTime 1s --LockDelay 0 --outage 2s --outage-kind fail",
		"etcd-go --DialKeepAliveTime 10s --DialKeepAliveTimeout 3s --outage 2s --outage-kind all",
		"kazoo --tickTime 10000 --max-failover 20s",
		"bullmq --stalledInterval 5000 --socketTimeout 15000 --max-failover 40s",
		"patroni --failsafe_mode true --pause 1s",
		"patroni --dcs consul --faults partition=1 --timing bounded",
		"patroni --use_proxies true --watchdog.mode required --safety_margin -1 --outage 6s",
	} {
		p := parseCommand(t, command)
		r, err := plantest.Check(t.Context(), p)
		if err != nil {
			t.Fatal(err)
		}
		again, err := plantest.Check(t.Context(), parseCommand(t, r.Command))
		if err != nil {
			t.Fatal(err)
		}
		if verdict.Key(p) != verdict.Key(parseCommand(t, r.Command)) || !slices.Equal(r.CaveatList.Of(report.CaveatUntested), again.CaveatList.Of(report.CaveatUntested)) {
			t.Errorf("check %s prints the command %s, which is another check", command, r.Command)
		}
	}
}
