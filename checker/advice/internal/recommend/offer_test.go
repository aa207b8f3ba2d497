package recommend_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/advice"
	"lockcheck/checker/advice/internal/recommend"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/verdict/availability"
	"lockcheck/checker/verify/plantest"
)

func offerSummary(o *report.Offer) string {
	words := settings(&report.Recommendation{Settings: o.Settings})
	for word, isSet := range map[string]bool{"tight": o.LacksHeadroom, "impossible": o.Impossible} {
		if isSet {
			words = append(words, word)
		}
	}
	return strings.Join(strings.Fields(fmt.Sprint(strings.Join(words, " "), " ", o.Obstacle, " ", o.Advice)), " ")
}

// With a fifth of headroom, a pause P in a partition needs a lease above 7s + 1.2 P.
func TestOfferEqualsTheClosedForm(t *testing.T) {
	plain := lease(allButPauseAndPartition, noDrift...)
	const late = "impossible no lease allows a takeover within "
	for words, want := range map[string]string{
		"pause=5s":                          "10s>14s",
		"pause=5s max-failover=14s":         "10s>14s",
		"pause=5s max-failover=13s":         "10s>13s tight",
		"pause=5s max-failover=12s":         "10s>12s tight These settings are unsafe in a partition.",
		"pause=5s max-failover=11s":         late + "11s and meets the rest",
		"work=100ms max-failover=500ms":     late + "500ms",
		"pause=1h":                          "impossible no ttl of up to 1h is enough",
		"pause=1s ttl=60s max-failover=30s": "60s>25s",
		"pause=5s max-states=1":             "the search for settings did not finish",
	} {
		plantest.Equal(t, words, offerSummary(plantest.Must(advice.Offer(t.Context(), plantest.Plan(plain, "timed "+words), nil))), want)
	}
}

func TestOfferForAProduct(t *testing.T) {
	for _, c := range []struct{ product, words, want string }{
		{"redis", "pause=40s", "the lease must outlast your job too; give its length with --job-time"},
		{"redis", "guard=reject-lower job-time=4m max-failover=24s", "30000>20000 The job outlasts this lease, so it can lose the lock at every run."},
		{"redis", "guard=reject-lower job-time=20s max-failover=24s", "30000>20000"},
		{"redis", "guard=reject-lower job-time=0s max-failover=500ms", "impossible no lease allows a takeover within 500ms"},
		{"k8s", "outage=20s", "15s>60s 10s>40s 2s>8s"},
		{"k8s", "outage=20s max-failover=50s", "15s>35s 10s>27s 2s>2s"},
		{"k8s", "max-failover=20s", "15s>15s 10s>10s 2s>1s"},
		{"k8s", "pause=20s", "15s>40s 10s>10s 2s>2s"},
		{"k8s", "outage=5s outage-kind=silent", "15s>120s 10s>80s 2s>16s 0s>5s*"},
		{"k8s", "release=before-stop pause=1s outage=1s", "impossible no leader-elect-lease-duration of up to 24h is enough"},
		{"dynamodb-lock", "max-failover=10s", "20>6 19.999s>4s* 5>1"},
		{"consul-go", "pause=60s", "impossible no lease makes the pause safe … for the settings that it needs. A --LockDelay that outlasts both the pause and your job may help, and was not tried."},
		{"consul-go", "pause=8s max-failover=30s", "impossible no lease makes the pause safe … That is not enough, because then no lease allows a takeover " +
			"within 30s and meets the rest. A --LockDelay that outlasts both the pause and your job may help, and was not tried."},
		{"consul-go", "outage=5s outage-kind=silent", "impossible no durations keep the lock through the outage if calls are never answered … has no option against that."},
		{"consul-go", "max-failover=40s", "15s>11s 15s>9s*"},
		{"patroni", "failsafe_mode=true pause=1s", "the model does not cover --failsafe_mode true"},
		{"patroni", "retry_timeout=4 pause=1s", "30>45 4>7* 10>10"},
		{"patroni", "outage=12s max-failover=20s", "impossible no lease allows a takeover within 20s and meets the rest With failsafe_mode … a longer ttl."},
		{"pg-advisory", "job-time=4m max-failover=60s", "7200>8 75>4 9>3 924000>16000 0>4000 These settings are unsafe in a partition."},
		{"pg-advisory", "guard=same-session tcp_keepalives_count=2 max-failover=12s", "7200>2 75>1 924000>4000 0>1000 The price is that a short partition costs the lock."},
		{"pg-advisory", "max-failover=11s", "no lease bounds the takeover To shorten it: client_connection_check_interval; a lower tcp_keepalives_idle and tcp_user_timeout."},
		{"pg-advisory", "pause=1s", "the model has no lease to change"},
	} {
		t.Run(c.product+" "+c.words, func(t *testing.T) {
			check := plantest.Plan(plantest.Library(c.product), "timed "+c.words)
			got := offerSummary(plantest.Must(recommend.QuickOffer(t.Context(), check, figuresOf(t, check))))
			start, end, isShortened := strings.Cut(c.want, " … ")
			if got != c.want && !(isShortened && strings.HasPrefix(got, start) && strings.HasSuffix(got, end)) {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

// figuresOf returns the outages and the takeover time of a check's present settings.
func figuresOf(t *testing.T, check *plan.Plan) *report.Availability {
	t.Helper()
	var found report.Tolerances
	if err := availability.AddFigures(t.Context(), check, &found); err != nil {
		t.Fatal(err)
	}
	return found.Availability
}

func TestOptionsThatBoundATakeoverTogether(t *testing.T) {
	const tuned = "tcp_keepalives_idle=10 tcp_keepalives_interval=5 tcp_keepalives_count=3 tcp_user_timeout=20000 client_connection_check_interval=5000 "
	for words, want := range map[string]string{
		"max-failover=60s":                         "[7200>8 75>4 9>3 924000>16000 0>4000] true [2h44m59s>45s]",
		tuned + "max-failover=55s":                 "[10>8 5>4 20000>16000 5000>4000] true [56s>45s]",
		tuned + "max-failover=56s":                 "[] false []",
		"max-failover=5s":                          "[] false []",
		"max-failover=60s faults=crash=1 delay=1s": "[] false []", // a write can outlive its session
	} {
		r := recommendation(t, plantest.Product("pg-advisory", "partition"), words)
		var takeovers []string
		for _, f := range r.Figures {
			if f.Figure == "failover" {
				takeovers = append(takeovers, f.Before+">"+f.After)
			}
		}
		plantest.Equal(t, words, fmt.Sprint(settings(r), r.Trade && r.Command != "", takeovers), want)
	}
}

func TestConflictNamesRenewalsUnlessAConcessionEndsIt(t *testing.T) {
	for words, want := range map[string]bool{"max-failover=1m": true, "max-failover=250s": false} {
		r := recommendation(t, plantest.Product("row-lease"), "job-time=4m "+words)
		if !r.Conflict || strings.Contains(r.Remedy.Advice, "--renew") != want || r.AssumedLease != "30s" {
			t.Errorf("%s: got %s, with the remedy %v", words, summary(r), r.Remedy)
		}
	}
}

func TestConcessionListsTheFaultsThatItCosts(t *testing.T) {
	r := recommendation(t, plantest.Product("k8s-lease", "loss", "partition"), "pause=3s max-failover=10s")
	if r.Concession == nil {
		t.Fatal(summary(r))
	}
	plantest.Equal(t, "no longer survived", fmt.Sprint(r.Concession.NoLongerSurvived), "[loss partition]")
}
