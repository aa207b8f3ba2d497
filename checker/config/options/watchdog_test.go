package options

import (
	"strings"
	"testing"
)

const redlockDurations = `--! duration TTL 8s "lease" role lease
--! duration MARGIN TTL/100 + 2ms "margin"
--! duration RENEW TTL/3 "interval"
`

// renewed is a check with --renew of a file in which a client has some settings. The default threshold
// renews a lease of 10s after 9398ms.
func renewed(settings, calls, want string) scenario {
	text := "import Redlock from \"redlock\";\nconst lock = new Redlock(nodes, {" + settings + "});\n" + calls
	s := one("node-redlock", "a.js", text, want).with("--renew=9398ms")
	s.files[modelFile] = redlockDurations
	return s
}

const (
	usingCall      = `lock.using(["a"], 10000, work);` + "\n"
	usingOnce      = `lock.using(["b"], 10000, {retryCount: 0}, work);` + "\n"
	agreedRenew    = "--renew ttl-margin-500ms --renew-from request"
	renewedFlags   = agreedRenew + " --ttl 10000ms"
	givenFlags     = "--renew 9398ms --renew-from request --ttl 10000ms"
	noAlternatives = " | alternatives: none."
)

func withRetries(flag string) string { return agreedRenew + " --" + flag + " --ttl 10000ms" }

func TestRetriesOfARenewedLock(t *testing.T) {
	checkAll(t,
		renewed("", usingCall, renewedFlags+noAlternatives),
		renewed("retryCount: -1", usingCall, withRetries("retries unlimited")+" | a.js:2: retryCount -1, so the check has --retries unlimited"+noAlternatives),
		renewed("retryCount: 3", usingCall, withRetries("retry-time 900ms")+noAlternatives),
		renewed("retryCount: -2", usingCall, withRetries("retry-time 0s")),
		renewed("retryCount: 99_999_999_999", usingCall, withRetries("retries unlimited")),
		renewed("retryDelay: 1_000, retryJitter: 0", usingCall, withRetries("retry-time 10s")),
		renewed("retryCount: 0, retryDelay: config.delay", usingCall, withRetries("retry-time 0s")+noAlternatives),
		renewed("retryCount: 3", `lock.acquire(["a"], 10000);`, "--renew 9398ms --retry-time 900ms --ttl 10000ms"),
		renewed("retryCount: 3", usingCall, agreedRenew+" --retry-time '3*(300ms + 2*travel)' --travel 1ms --ttl 10000ms").with("--travel=1ms"),

		// The worst of the selected locks counts.
		renewed("retryCount: -1", usingOnce, withRetries("retry-time 0s")),
		renewed("retryCount: -1", usingCall+usingOnce, withRetries("retries unlimited")),
		renewed("", usingCall+usingOnce, renewedFlags),
		renewed("retryCount: 0", usingCall+"const other = new Redlock(nodes);", renewedFlags),

		// Flags win, and a check without renewals has no use for the retries.
		renewed("retryCount: -1", usingCall, withRetries("retry-time 1s")).with("--retry-time=1s"),
		renewed("retryCount: 3", usingCall, withRetries("retries unlimited")).with("--retries=unlimited"),
		renewed("retryCount: -1", usingCall, "--renew 9398ms --renewal off --ttl 10000ms").with("--renewal=off"),
		nodeRedlock("import Redlock from \"redlock\";\nnew Redlock(nodes, {retryCount: -1}).using(keys, 9000, work)", "--ttl 9000ms"+noAlternatives),
	)
}

func TestEachWayToTurnOnRenewalsReadsTheRetries(t *testing.T) {
	for flag, want := range map[string]string{
		"--renewal=checked":    "--renew-from request --renewal checked",
		"--renew-from=request": "--renew-from request",
	} {
		s := renewed("retryCount: -1, automaticExtensionThreshold: 9000", usingCall, want+" --retries unlimited --ttl 10000ms")
		s.args = "a.js " + flag
		s.check(t)
	}
}

func TestASelectedLockKeepsItsClientsRetries(t *testing.T) {
	for selector, want := range map[string]string{"L3": "retries unlimited", "L4": "retry-time 0s"} {
		s := renewed("retryCount: -1", usingCall+usingOnce, withRetries(want))
		s.args = strings.Replace(s.args, "a.js", "a.js#"+selector, 1)
		s.check(t)
	}
}

func TestRetriesThatMayBeLonger(t *testing.T) {
	const doubt = " may let the retries use up more of the lock's validity | --retry-time | alternatives: --renew 9398ms --renew-from request --retries unlimited"
	checkAll(t,
		renewed("retryCount: config.retries", usingCall, "?a.js:2: retryCount"+doubt),
		renewed("retryCount: process.env.RETRIES ?? 3", usingCall, "?a.js:2: retryCount"+doubt),
		renewed("retryJitter", usingCall, "?a.js:2: retryJitter"+doubt),
		renewed("", usingCall+"const settings = {retryCount: -1};", "?a.js:4: retryCount"+doubt),
		renewed("", usingCall+"fetchPage({retryCount: 3, httpRetryCount: 99});\nlet retryCount = count();", renewedFlags+noAlternatives),
		renewed("", usingOnce+"const settings = {retryCount: -1};", withRetries("retry-time 0s")+noAlternatives),
		renewed("", usingCall, withRetries("retries unlimited")).and("b.yaml", "redlock:\n  retryCount: -1\n"),
		renewed("", usingCall, withRetries("retry-time 600ms")).and("b.yaml", "redlock: {retryCount: -1}").and("c.yaml", "redlock: {retryCount: 2}"),
	)
}

func TestOptionsOfAClientThatTheFileDoesNotShow(t *testing.T) {
	const (
		doubt   = "?a.js:2: options of Redlock that the file does not show may let the retries"
		written = "retryCount: 3, retryDelay: 200, retryJitter: 100, automaticExtensionThreshold: 500"
	)
	checkAll(t,
		renewed("...settings", usingCall, doubt),
		renewed(written+", ...settings", usingCall, doubt),
		renewed("...settings, "+written, usingCall, withRetries("retry-time 900ms")+noAlternatives),
		renewed("...settings", usingCall+"const settings = {};", renewedFlags+noAlternatives),
		renewed("...settings", usingCall, withRetries("retry-time 900ms")+noAlternatives).and("b.yaml", "redlock: {"+written+"}"),
		renewed("...settings", usingCall, "?a.js:2: options of Redlock that the file does not show may renew").with("--retry-time=1s"),
	)
}

func TestOnlyAValueIsASettingOfTheWatchdog(t *testing.T) {
	for _, value := range []string{"{max: 3}", "null", ""} {
		renewed("", usingCall, renewedFlags+noAlternatives).and("b.yaml", "redlock:\n  retryCount: "+value+"\n").check(t)
	}
	renewed("", usingCall+"redlockStats.retryCount();", renewedFlags+noAlternatives).check(t)
}

func TestThresholdAgainstTheCheckedInterval(t *testing.T) {
	const name = "automaticExtensionThreshold"
	const later = ", the lock is renewed later than checked, every "
	longer := strings.Replace(usingCall, "10000", "60000", 1)
	checkAll(t,
		renewed(name+": 500", usingCall, renewedFlags+" | a.js:2: "+name+" 500 agrees with --renew"+noAlternatives),
		renewed(name+": 100", usingCall, "?a.js:2: with "+name+" 100"+later+"9.798s | --renew 9.798s | alternatives: --renew ttl-margin-100ms --renew-from request"),
		renewed(name+": 5000", usingCall, givenFlags+" | renewed earlier than checked, every 4.898s"+noAlternatives),
		renewed(name+": 20000", usingCall, givenFlags+" | !than checked"),
		renewed(name+": 500", usingCall, "--margin 1s "+givenFlags+" | earlier than checked, every 8.5s").with("--margin=1s"),
		renewed(name+": 500", usingCall, "?a.js:2: with "+name+" 500"+later+"ttl-margin-500ms").with("--margin=max-wait"),
		renewed("", longer, "?a.js:3: with the default "+name+" 500"+later+"58.898s | add the file that sets it"),
		renewed(name+": lease / 2", usingCall, "?a.js:2: "+name+" has a value that lockcheck cannot read | alternatives: --renew ttl-margin-0s"),
		renewed(name+": 100", `lock.acquire(["a"], 10000);`, "--renew 9398ms --ttl 10000ms"+noAlternatives),
	)
}

func TestThresholdInAFileWithoutCalls(t *testing.T) {
	for text, want := range map[string]string{
		"redlock: {duration: 60000}":                                   "--renew 9398ms --ttl 1m" + noAlternatives,
		"redlock: {duration: 10000, automaticExtensionThreshold: 100}": "?a.yaml:1: with automaticExtensionThreshold 100",
	} {
		s := one("node-redlock", "a.yaml", text, want).with("--renew=9398ms")
		s.files[modelFile] = redlockDurations
		s.check(t)
	}
}

func TestASleepBetweenAttemptsNeedsTheTimeOfAll(t *testing.T) {
	vocabulary := renewed("", "", "").vocabulary()
	for _, c := range []struct {
		params  map[string]string
		refused bool
	}{
		{map[string]string{"retry-delay": "2s"}, false},
		{map[string]string{"retry-delay": "2s", "renew": "1s"}, true},
		{map[string]string{"retry-delay": "2s", "renew": "1s", "retry-time": "20s"}, false},
	} {
		if _, err := vocabulary.Translate(c.params); (err != nil) != c.refused {
			t.Errorf("%v: got the error %v", c.params, err)
		}
	}
}
