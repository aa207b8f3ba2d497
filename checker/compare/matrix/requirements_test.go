package matrix

import (
	"testing"

	"lockcheck/checker/request"
)

func TestRequirementsAreOneCheckForEachProduct(t *testing.T) {
	if _, _, err := Requirements(Request{}); !matches(errorText(err), "need the products") {
		t.Errorf("without products, got the error %v", err)
	}

	const gap = "--writes 2 is not modelled"
	for _, c := range []struct {
		req       request.Request
		listed    bool
		uncovered string
	}{
		{request.Request{}, false, ""}, // the job does not matter to availability
		{request.Request{Timed: true}, false, gap},
		{request.Request{Pause: "1s"}, false, gap},
		{request.Request{Faults: "all"}, false, gap},
		{request.Request{Faults: "crash"}, true, gap},
	} {
		c.req.MaxFailover = "1m"
		c.req.Params = params{"writes": "2"}
		s, _, err := Requirements(Request{Protocols: []string{"redisson", "k8s"}, Request: c.req})
		if err != nil || len(s.Checks) != 2 {
			t.Fatalf("got %v and the error %v", s, err)
		}
		if got := s.Checks[1]; got.Expect.Text != "safe" || got.ListedFaults != c.listed || got.Uncovered != c.uncovered || s.Checks[0].Uncovered != "" {
			t.Errorf("%+v: got --expect %s, listed faults %t and %q", c, got.Expect.Text, got.ListedFaults, got.Uncovered)
		}
	}
}
