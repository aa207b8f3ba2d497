package describe

import (
	"slices"
	"testing"

	"lockcheck/checker/report"
)

func TestMarginHoldsWithTheRequiredFaults(t *testing.T) {
	figures := []report.FigureChange{
		{Figure: "pause", Before: "10s", After: "15s"},
		{Figure: "delay", Before: "10s", After: "15s"},
		{Figure: "drift", Before: "50%", After: "75%"},
	}
	worse := []report.FigureChange{{Figure: "drift", Before: "50%", After: "25%", Worse: true}}
	for _, c := range []struct {
		r    report.Recommendation
		want []string
	}{
		{report.Recommendation{Work: "20s", Figures: figures}, []string{"safe pause or delay: under 15s (now 10s)", "safe drift: under 75% (now 50%)"}},
		{report.Recommendation{Pause: "8s", Figures: figures}, []string{"safe pause: under 15s (now 10s)"}},
		{report.Recommendation{Delay: "8s", Figures: figures}, []string{"safe delay: under 15s (now 10s)"}},
		{report.Recommendation{Pause: "8s", Delay: "1s", Figures: figures}, nil},
		{report.Recommendation{Pause: "8s", Figures: worse}, []string{"safe drift, with no other fault: under 25% (now 50%; worse)"}},
	} {
		if got := figureChanges(&c.r, "work"); !slices.Equal(got, c.want) {
			t.Errorf("got  %q\nwant %q", got, c.want)
		}
	}
}
