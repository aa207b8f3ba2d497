package request

import (
	"errors"
	"testing"
)

func TestValidateNamesTheFlagThatItRejects(t *testing.T) {
	const accepted = "accepted"
	for i, c := range []struct {
		req  Request
		flag string
	}{
		{Request{}, accepted},
		{Request{Limits: Limits{MaxStates: -1}}, ""},
		{Request{Limits: Limits{Resume: true}}, "resume"},
		{Request{Limits: Limits{Resume: true, RunDir: "run"}}, accepted},
		{Request{Timed: true, Limits: Limits{RunDir: "run"}}, "run-dir"},
		{Request{Timed: true, Prove: true}, "timing"},
		{Request{Fair: true, Prove: true}, "prove"},
		{Request{AnyClients: Any}, accepted},
		{Request{AnyClients: Any, Fair: true}, "fair"},
		{Request{AnyClients: "0"}, "clients"},
	} {
		got := accepted
		if rejected, isRejected := errors.AsType[*RequestError](Validate(&c.req)); isRejected {
			got = rejected.Flag
		}
		if got != c.flag {
			t.Errorf("row %d: got %q, want %q", i, got, c.flag)
		}
	}
}
