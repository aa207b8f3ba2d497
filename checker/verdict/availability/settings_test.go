package availability

import (
	"slices"
	"testing"

	"lockcheck/checker/config/options"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
)

func TestSettingThatNoLoopModelsGivesNoFigure(t *testing.T) {
	const unreadable = "not modelled without the value of "
	for _, c := range []struct{ name, words, outage, takeover string }{
		{"k8s", "clients=3 retry-period=1s", "", ""},
		{"k8s", "retry-period=999ms", "--retry-period below 1s", "--retry-period below 1s"},
		{"k8s", "clock=wall", "not modelled with --clock", "not modelled with --clock"},
		{"k8s", ".rest.Config.Timeout=1001h", "above 1000h", "above 1000h"},
		{"k8s", ".rest.Config.Timeout=soon", "--rest.Config.Timeout", "--rest.Config.Timeout"},
		{"k8s", ".rest.Config.Timeout=" + options.Unknown, unreadable, unreadable},
		{"consul-go", "health-check=off .LockTryOnce=false", "", ""},
		{"consul-go", ".LockTryOnce=true", "--LockTryOnce", "--LockTryOnce"},
		{"redisson", ".retryAttempts=9", "--retryAttempts", ""},
		{"redisson", "renewal=off", "never renews", ""},
		{"mongodb", "", "not modelled for mongodb", ""},
		{"redis-py", ".sleep=" + options.Unknown, "never renews", unreadable + "sleep"},
	} {
		lock := catalogued(t, c.name, c.words)
		_, err := ProductOf(lock)
		expectError(t, "outage of "+c.name+" "+c.words, err, c.outage)
		_, err = TakeoverOf(lock)
		expectError(t, "takeover of "+c.name+" "+c.words, err, c.takeover)
	}
}

func TestSettingsSelectTheCaseOfALoop(t *testing.T) {
	plain := noError(ProductOf(catalogued(t, "k8s", "lease-duration=15.9s")))
	expect(t, "outage", []any{plain.outage.durations, plain.outage.params, plain.outage.assumes}, "[map[deadline:10s lease:15s renew:2s retry:2s] map[] ]")
	expect(t, "failover", plain.failover.durations, "map[lease:15s poll:4.4s renew:2s]")
	expect(t, "the outage uses", plain.Uses(true), "[lease-duration renew-deadline rest.Config.Timeout retry-period]")
	expect(t, "the failover uses", plain.Uses(false), "[lease-duration retry-period]")

	timeout := noError(ProductOf(catalogued(t, "k8s", ".rest.Config.Timeout=3s")))
	expect(t, "with a timeout", []any{timeout.outage.durations["timeout"], timeout.outage.params}, "[3s map[times-out:true]]")
}

func TestParameterOfAnyCaseIsModelled(t *testing.T) {
	expect(t, "under when", groupOf("consul").dependsOn("health-check"), "true")
	expect(t, "under unless", groupOf("curator").dependsOn("suspended"), "true")
	expect(t, "of another product", groupOf("curator").dependsOn("health-check"), "false")
	expect(t, "the first group", TuningOf("k8s-lease").Deadline, "renew-deadline")
	expect(t, "no group", TuningOf("redlock").Deadline, "")
}

func TestFiguresUseTheValuesThatAProductAdjusts(t *testing.T) {
	for _, c := range []struct{ name, words, stop, want string }{
		{"proper-lockfile", "stale=1.5s update=500ms", "kill", "3.005s"}, // at least 2s, and dated 1.005s ahead
		{"laravel", "ttl=2.9s", "kill", "2.25s"},                         // whole seconds, and a retry
		{"mysql", "", "machine", "8h"},                                   // its limits are no ranges
	} {
		w, _ := noError(TakeoverOf(catalogued(t, c.name, c.words))).wait(report.Stop(c.stop), report.Wait{})
		expect(t, c.name, w.Longest, c.want)
	}

	// Patroni lowers loop_wait until loop_wait + 2*retry_timeout fits the ttl.
	patroni := noError(ProductOf(catalogued(t, "patroni", "ttl=25s")))
	loopWait, adjusts := patroni.InEffect("loop-wait")
	expect(t, "loop_wait", []any{loopWait, adjusts, patroni.Renewal()}, "[5s true 5s]")
	_, adjusts = patroni.InEffect("shutdown")
	expect(t, "shutdown", adjusts, "false")
}

// usedBy returns the flags that a lock's requirements mark as used.
func usedBy(t *testing.T, lock *subject.Config) []string {
	t.Helper()
	p := faked(lock)
	expectError(t, lock.Name, Admit(p), "")
	return p.Used
}

func TestRequirementUsesOnlyTheFlagsOfItsOwnLoop(t *testing.T) {
	for words, want := range map[string]string{"": "[]", "outage=1s": "[renew-deadline]", "max-failover=1s": "[]"} {
		uses := usedBy(t, catalogued(t, "k8s", words))
		expect(t, words, slices.DeleteFunc(uses, func(flag string) bool { return flag != "renew-deadline" }), want)
	}
	lock := declaring(t, "options: {sleep: 1s, other: 1s}, retry: SLEEP, waits: [{within: TTL}, {when: {nodes: 1}, never: true}]", "max-failover=1s")
	expect(t, "declared", slices.Compact(slices.Sorted(slices.Values(usedBy(t, lock)))), "[nodes sleep ttl]")
}

// A longer interval alone could miss a renewal that falls into the outage at the real one.
func TestOutageCoversAFixedIntervalAndALongerOne(t *testing.T) {
	for _, c := range []struct{ name, words, want string }{
		{"redisson", "renew=12s", "[10s 12s]"},
		{"consul-go", "renew=9s", "[7.5s 9s]"},
		{"kazoo", "session-timeout=9s renew=4s", "[3s 4s]"},
		{"consul", "renew=9s", "[9s 9s]"},
	} {
		durations := noError(ProductOf(catalogued(t, c.name, c.words))).outage.durations
		expect(t, c.name, []string{durations["renew-min"], durations["renew"]}, c.want)
	}
}

func TestRequirementWithoutAnAnswerHasTheCataloguesReason(t *testing.T) {
	for _, c := range []struct{ name, words, want string }{
		{"mongodb", "outage=1s", "it depends on how the driver"},
		{"mongodb", "max-failover=1m", ""},
		{"redisson", "outage=1s", ""},
		{"redisson", "outage=1s .retryAttempts=9", "--retryAttempts"},
		{"node-redlock", "max-failover=1m nodes=4", "the votes can tie"},
		{"node-redlock", "max-failover=1m nodes=3", ""},
	} {
		_, _, err := validate(catalogued(t, c.name, c.words))
		expectError(t, c.name+" "+c.words, err, c.want)
	}
}
