package report

import "testing"

func TestZerosFormOneClause(t *testing.T) {
	drift := Default{Flag: "drift", Value: "0%", Text: "clock drift", IsZero: true}
	travel := Default{Flag: "travel", Value: "0s", Text: "latency", IsZero: true}
	lease := Default{Flag: "ttl", Value: "30s", Text: "a lease of 30s", IsLease: true}
	unnamed := Default{Flag: "lag", Value: "0s", IsZero: true}
	for want, all := range map[string]Defaults{
		"":                       nil,
		"a lease of 30s (--ttl)": {lease},
		"a lease of 30s (--ttl); --lag 0s; no clock drift (--drift) or latency (--travel)": {drift, lease, unnamed, travel},
	} {
		if got := all.String(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestConditionsOfOneTopicAreStatedOnce(t *testing.T) {
	staysUp := Assumed("the store stays up", "")
	staysUp.About = AboutStoreInTakeover
	r := &Report{
		CaveatList:      CaveatList{{Kind: CaveatPrecondition, Text: "An election prolongs it.", About: AboutStoreInTakeover}},
		OtherConditions: []Condition{staysUp, Assumed("a client waits", ""), Assumed("a client waits", "Start one.")},
	}
	if got := r.Conditions(); len(got) != 2 || got[0].Text != "An election prolongs it" || got[1].Text != "a client waits" {
		t.Errorf("got %v", got)
	}
}
