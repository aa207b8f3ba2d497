package subject

import (
	"sync"
	"time"

	"lockcheck/checker/report"
)

// This file holds the margin and the round values of every suggested setting.

// WithHeadroom returns the length that advice must survive if d is required, rounded up to whole
// milliseconds. Settings for a pause of 10s must survive 12s, because a model is approximate.
func WithHeadroom(d time.Duration) time.Duration {
	longer := d / 100 * (100 + report.HeadroomPercent)
	return (longer + time.Millisecond - 1).Truncate(time.Millisecond)
}

// A stretch is a range of evenly spaced durations. It starts where the previous one ends.
type stretch struct{ step, end time.Duration }

// series lists the durations of consecutive stretches, in ascending order.
func series(stretches ...stretch) (all []time.Duration) {
	d := time.Duration(0)
	for _, s := range stretches {
		for d < s.end {
			d += s.step
			all = append(all, d)
		}
	}
	return all
}

const day = 24 * time.Hour

// RoundValues are the durations that are suggested, in ascending order, unless a failover time needs FineValues.
var (
	RoundValues = sync.OnceValue(func() []time.Duration {
		return series(stretch{time.Second, 20 * time.Second}, stretch{5 * time.Second, 2 * time.Minute}, stretch{10 * time.Second, 5 * time.Minute},
			stretch{30 * time.Second, 10 * time.Minute}, stretch{time.Minute, time.Hour}, stretch{10 * time.Minute, 6 * time.Hour}, stretch{time.Hour, 30 * day})
	})
	FineValues = sync.OnceValue(func() []time.Duration {
		return series(stretch{time.Second, time.Hour}, stretch{time.Minute, day}, stretch{time.Hour, 30 * day})
	})
)
