package plan_test

import (
	"maps"
	"strings"
	"testing"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/specs"
)

func TestConfigSetsAUsersModel(t *testing.T) {
	model := plan.FromText("mine.murphi", "--! duration DRIFT 0% \"rate error\"\n"+specs.HeartbeatStarter)
	resolve := func(text string, params map[string]string) (request.Request, error) {
		return verdict.Resolve(model, request.Request{Params: params, ConfigFiles: []request.ConfigFile{{Name: "app.yaml", Text: []byte(text)}}})
	}
	got, err := resolve("lock: {ttl: 1m, drift: 2%, guard: Fencing, clients: 3}\npool: {clients: 50}\n", map[string]string{"clients": "1"})
	want := map[string]string{"ttl": "1m", "drift": "2%", "guard": "fencing", "clients": "1"}
	if err != nil || !maps.Equal(got.Params, want) {
		t.Errorf("got %v, %v; want %v", got.Params, err, want)
	}
	if _, err := resolve("lock: {guard: strict}", nil); err == nil || !strings.Contains(err.Error(), "app.yaml:1: guard: want fencing or none") {
		t.Errorf("an unknown value: %v", err)
	}
}

// A file may call a duration something else, and its default must not be checked in silence.
func TestConfigWithOtherNames(t *testing.T) {
	model := plan.FromText("mine.murphi", specs.HeartbeatStarter)
	for text, want := range map[string]string{
		"lock: {lease: 7s, heartbeat: 2s}":                      "ttl=7s",
		"lock: {lease_secs: 7}":                                 "ttl=7s",
		"{lock: {ttl: 7s}, dhcp: {lease: 1h}}":                  "ttl=7s",
		"lock: {ttl: 7s, heartbeat: 2s, skew: 1s, backoff: 3s}": "ttl=7s",
		"lock: {ttl: 7s, port: 6379}":                           "ttl=7s",
		"lock: {ttl: 7s, lease: 9s}":                            "ttl=7s",
		"lock: {lifespan: 7s, heartbeat: 2s}":                   "lifespan is not a setting of the model, but may be meant as ttl",
		"lock: {hold_ms: 7000, heartbeat: 2s}":                  "may be meant as ttl",
		"lock: {ttl: 7s, extend_every: 2s}":                     "may be meant as heartbeat",
		"lock: {ttl: 7s, heartbeat: 2s, slack: 3s}":             "assumes that it does not set skew",
	} {
		req, err := verdict.Resolve(model, request.Request{ConfigFiles: []request.ConfigFile{{Name: "app.yaml", Text: []byte(text)}}})
		got := "ttl=" + req.Params["ttl"]
		if err != nil {
			got = err.Error()
		} else if assumed := req.Caveats.Of("assumed"); len(assumed) > 0 {
			got = assumed[0].Text
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}
