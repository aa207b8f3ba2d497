package options

import (
	"fmt"
	"strings"
	"testing"
)

// A recommended edit must not change a definition on which something else may depend.
func TestUses(t *testing.T) {
	const k8s = "k8s-lease"
	yaml := func(text, want string) scenario { return one(k8s, "a.yml", text, want) }
	js := func(text, want string) scenario { return one("bullmq", "a.js", text, want) }
	for _, s := range []scenario{ // want has the shared definition, the place of the use, and the reference there
		yaml("leaseDuration: 9s", ""),
		yaml("leaseDuration: [", ""),
		yaml("leaseDuration: ${t.all}\nt: {all: soon}", ""),
		yaml("leaseDuration: ${t.all}\nt: {all: 9s}", "t.all 1:16 ${t.all}"),
		yaml("leaseDuration: ${T}\nb: 1", "T 1:16 ${T}").and("b.env", "T=9s"),
		yaml("leaseDuration: ${LEASE_DURATION}", "").and("b.env", "LEASE_DURATION=9s"),
		yaml("leaseDuration: ${LEASE_DURATION}\nsleep: ${LEASE_DURATION}", "LEASE_DURATION 1:0 homonymic").and("b.env", "LEASE_DURATION=9s"),
		yaml("{leaseDuration: '${LEASE_DURATION}', retryPeriod: '${LEASE_DURATION}'}", "LEASE_DURATION 1:0 homonymic | LEASE_DURATION 1:0").and("b.env", "LEASE_DURATION=9s"),

		js("f({lockDuration: 9000})", ""),
		js("const T = 9000\nf({lockDuration: T})", "T 2:18 T"),
		js("const T = 9000; f({lockDuration: T})", "T 1:0"),
		js("const T = 9000\nf({lockDuration: T, b: T})", "T 2:0"),
		js("class A { static T = 9000 }\nf({lockDuration: A.T})", "T 2:0"),
		js("const TICK = 1000\nf({lockDuration: 8 * TICK})", "2:0"),
		js("const LOCK_DURATION = 9000\nf({lockDuration: LOCK_DURATION})", "2:0"),
		js("const LOCK_DURATION = 9000\nf({lockDuration: LOCK_DURATION})\nsleep(LOCK_DURATION)", "LOCK_DURATION 2:0 homonymic"),
		js("const LOCK_DURATION = 9000\nf({lockDuration: LOCK_DURATION, lockRenewTime: LOCK_DURATION})", "LOCK_DURATION 2:0 homonymic | LOCK_DURATION 2:0"),
		js("const LOCK_DURATION = 9000, T = 100\nf({lockDuration: LOCK_DURATION,\nlockRenewTime: T})", "2:0 | T 3:16 T"),
		one(k8s, "a.go", "leaseDuration := flag.Duration(\"d\", time.Minute, \"\")\nc := C{LeaseDuration: *leaseDuration}\nf(leaseDuration)", "2:0"),

		yaml("t: &t 9s\nleaseDuration: *t", "&t 2:16 *t"),
		yaml("leaseDuration: &t 9s\nsleep: *t", "&t 1:0 anchors"),
		yaml("leaseDuration: &t 9s", ""),
		yaml("a: &a {b: 1}\nleaseDuration: 9s", ""),
		yaml("a: &a {leaseDuration: 9s}\nb: *a", ""),
		yaml("leaseDuration: &t 9s\nretryPeriod: *t", "&t 1:0 anchors | &t 2:14 *t"),
		yaml("t: &t 9s\nenv:\n- {name: LEASE_DURATION, value: *t}", "&t 3:33 *t"),
		yaml("t: &t 9s\nenv:\n- {name: OTHER, value: *t}\n- {name: LEASE_DURATION, value: *t}", "&t 4:33 *t"),
		yaml("t: &t 9s\nleaseDuration: *t\nweb:\n  leaseDuration: *t", "&t 2:16 *t | &t 4:18 *t"),
		one(k8s, "a.yml#b", "a: &a {leaseDuration: 9s}\nb: *a", "&a 2:4"),
		one(k8s, "a.yml#b", "a: &a {leaseDuration: 9s}\nb: {c: 1, <<: *a}", "&a 2:11"),
		one(k8s, "a.yml#b", "a: &a |\n  run \\\n  --lease-duration=9s\nb: *a", "&a 4:4"),
		one("symfony", "a.php", "<?php class A { const T = 9; }\n$f->createLock('a', A::T);", "T 2:0"),
		yaml("leaseDuration: ${LEASE_DURATION}\nretryPeriod: ${T}", "T 2:14 ${T}").and("b.env", "LEASE_DURATION=9s\nT=1s"),
		yaml("t: &t 9s\nleaseDuration: *t\nretryPeriod: 1s", "&t 2:16 *t"),
		yaml("t: &t 9s\nleaseDuration: {default: *t}", "&t 2:26 *t"),
		yaml("t: &t 9s\nargs:\n- --lease-duration\n- *t", "&t 4:3 *t"),
		yaml("leaseDuration: &t 9s\nargs: [*t]", "&t 1:0 anchors"),
		yaml("a.yml: |\n  t: &t 9s\n  leaseDuration: *t", ""),
		one(k8s, "a.yml#c", "a: &a 9s\nb: &b {leaseDuration: *a}\nc: *b", "&a 3:4"),
		one(k8s, "a.yml#c", "a: &a {leaseDuration: 9s}\nb: &b {<<: *a}\nc: *b", "&a 3:4"),
	} {
		settings, files := s.request(strings.Fields(s.args))
		var uses []string
		for _, u := range settings.Uses(files) {
			text := fmt.Sprintf("%s %d:%d %s", u.Shared, u.At.Line, u.At.Column, u.Text)
			if u.Anchors {
				text += "anchors"
			}
			if u.Homonymic && u.Shared != "" {
				text += "homonymic"
			}
			uses = append(uses, strings.TrimSpace(text))
		}
		if got := strings.Join(uses, " | "); got != s.want {
			t.Errorf("%s of %q: got %q, want %q", s.args, s.files, got, s.want)
		}
	}
}
