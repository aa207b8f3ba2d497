package describe_test

import (
	"testing"

	"lockcheck/checker/request"
	"lockcheck/checker/verify/plantest"
)

func TestIncompleteOffersFewerClientsWithAllFaults(t *testing.T) {
	const model = plantest.Header + `const CLIENTS: 3;  --! param clients 1..4 "number of clients"
var x: array [1..CLIENTS] of 0..99;
startstate begin clear x; end;
ruleset c: 1..CLIENTS do
  rule "Pause"  --! fault pause
    begin x[c] := (x[c] + 1) % 100; end;
  rule "Crash"  --! fault crash
    begin x[c] := 0; end;
end;
`
	for clients, want := range map[string][2]string{
		"":  {"test.murphi --clients 2", "test.murphi --faults pause"},
		"2": {"", "test.murphi --clients 2 --faults pause"},
		"4": {"", "test.murphi --clients 3"},
	} {
		got := plantest.CheckWith(t, model, func(r *request.Request) {
			r.MaxStates = 10
			if clients != "" {
				r.Params = map[string]string{"clients": clients}
			}
		}).Alternatives
		if [2]string{got.FewerClients, got.Smaller} != want {
			t.Errorf("--clients %q: got %+v, want %q", clients, got, want)
		}
	}
}
