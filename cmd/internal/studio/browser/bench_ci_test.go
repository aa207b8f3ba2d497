//go:build ci

package browser

import (
	"slices"
	"testing"
	"time"
)

// BenchmarkFirstScreen reports the medians of the times from navigation to the first
// diagram and the first verdict, and of the CPU time of the longest main-thread task.
func BenchmarkFirstScreen(bench *testing.B) {
	b := open(bench, inProgram(), "#v=1&tab=lessons", usual)
	b.onLoad(`window.first = {}; new MutationObserver(() => {
		if ($(".row")) first["ms/diagram"] ??= performance.now();
		if ($(".verdict")) first["ms/verdict"] ??= performance.now();
	}).observe(document, { childList: true, subtree: true })`)
	samples := map[string][]float64{}
	for bench.Loop() {
		longest := b.trace()
		b.load("")
		b.exists("#repairs li")
		times := value[map[string]float64](b, "first")
		times["ms/longest-task"] = float64(longest()) / float64(time.Millisecond)
		for unit, ms := range times {
			samples[unit] = append(samples[unit], ms)
		}
	}
	for unit, all := range samples {
		slices.Sort(all)
		bench.ReportMetric(all[len(all)/2], unit)
	}
}
