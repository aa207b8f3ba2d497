package matrix

import (
	"testing"

	"lockcheck/checker/report"
	"lockcheck/checker/request"
)

func choose(t *testing.T, req request.Request, offersSettings bool, locks ...string) *Table {
	t.Helper()
	table, b := runTable(t, Request{Protocols: locks, Request: req})
	if err := table.AddChoice(t.Context(), b, offersSettings); err != nil {
		t.Fatal(err)
	}
	return table
}

func TestOnlyALockThatFailsByItsDurationsGetsSettings(t *testing.T) {
	job := params{"job-time": "25s"}
	for _, c := range []struct {
		name   string
		req    request.Request
		offers bool
		want   string // the lease, or "" for no offer
	}{
		{"the pause is too long", request.Request{Pause: "8s", Params: job}, true, "40000"},
		{"the pause fails with a harmless fault too", request.Request{Pause: "8s", Faults: "renewal-stops", Params: job}, true, "40000"},
		{"it passes, if without headroom", request.Request{Pause: "4s", Params: job}, true, ""},
		{"a fault without a size breaks it", request.Request{Pause: "8s", Faults: "reap", Params: job}, true, ""},
		{"nobody wants settings", request.Request{Pause: "8s", Params: job}, false, ""},
	} {
		got := ""
		if offer := choose(t, c.req, c.offers, "redis").Choice.Locks[0].Offer; offer != nil {
			got = offer.Obstacle
			if offer.Settings != nil && isSafe(offer.Check) {
				got = offer.Settings[0].After
			}
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestChoiceAddsOnlyLimitsToTheCells(t *testing.T) {
	table := choose(t, request.Request{Pause: "25s"}, false, "redis", "redisson")
	if own, shown := table.Rows[0].Cells[0], table.Choice.Locks[0].Cells[0]; own.Verdict != "incomplete" || shown.Verdict != "incomplete" {
		t.Errorf("the table's cell is %s, and that of the choice %s", own.Verdict, shown.Verdict)
	}
	if own, shown := table.Rows[1].Cells[0], table.Choice.Locks[1].Cells[0]; own.Check.Report.Margin != nil || shown.Check.Report.Margin.Below != "19.9s" {
		t.Errorf("the table's margin is %+v, and that of the choice %+v", own.Check.Report.Margin, shown.Check.Report.Margin)
	}
}

func TestSettingsWithoutASafeCheckAreNotOffered(t *testing.T) {
	offer := &report.Offer{Settings: []report.OptionChange{{Name: "ttl", After: "40s"}}}
	if got := confirmed(offer, &report.Compared{Skipped: "interrupted"}); got.Settings != nil || got.Impossible {
		t.Errorf("got %+v", got)
	}
}
