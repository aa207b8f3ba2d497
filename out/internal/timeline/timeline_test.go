package timeline

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"lockcheck/checker/advice"
	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/out/internal/scene"
	"lockcheck/specs"
)

// longJob is the heartbeat starter with work that takes a while, and a pause only after it.
var longJob = strings.NewReplacer(
	`rule "Work"  --! line C3 delay [0, inf)`, `rule "Work"  --! line C3 delay [WORK, WORK] while phase[c] = working`,
	"--! duration SKEW", "--! duration WORK 5m \"length of the job\"\n--! duration SKEW",
	"!paused[c] ==> begin paused[c] := true", "phase[c] = ready & !paused[c] ==> begin paused[c] := true",
).Replace(specs.HeartbeatStarter)

// ownNames is the heartbeat starter without any conventional name for its renewals.
var ownNames = strings.NewReplacer(`"Heartbeat"`, `"Touch"`, "HEARTBEAT", "BEAT", `"Expire"`, `"Vanish"`).Replace(specs.HeartbeatStarter)

// check runs "NAME FLAG=VALUE ...". It returns nil if the lock has no such flag.
func check(t *testing.T, command string) *report.Report {
	t.Helper()
	words := strings.Fields(command)
	target, err := plan.Library(words[0])
	if text, own := map[string]string{"heartbeat": specs.HeartbeatStarter, "long-job": longJob, "own-names": ownNames}[words[0]]; own {
		target, err = plan.FromText("mine.murphi", text), nil
	}
	if err != nil {
		t.Fatal(err)
	}
	req := request.Request{Params: map[string]string{}}
	for _, word := range words[1:] {
		switch flag, value, _ := strings.Cut(word, "="); flag {
		case "pause":
			req.Pause = value
		case "delay":
			req.Delay = value
		case "outage":
			req.Outage = value
		case "max-failover":
			req.MaxFailover = value
		case "faults":
			req.Faults, req.Timed = value, true
		default:
			req.Params[flag] = value
		}
	}
	p, err := verdict.Plan(target, req)
	if err != nil {
		return nil
	}
	p.Request.MaxStates, p.Request.Quick = 100_000, true
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

var examples = map[string][]string{
	"redisson pause=45s": {
		"A lease 0..30: lease of 30s",
		"A renewals 0..10.1: due after 10.1s",
		"A renewals 10.1..30: overdue for 19.9s: no renewal arrives",
		"A pause 0..30: paused for 30s; it may last 45s",
	},
	// The follower times the lease, but it is the leader's.
	"k8s pause=20s": {
		"A lease 0..15: lease of 15s",
		"A renewals 0..2: due after 2s",
		"A renewals 2..15: overdue for 13s: no renewal arrives",
		"A pause 0..15: paused for 15s; it may last 20s",
	},
	// The outage and the lease outlast the trace.
	"k8s outage=60s": {
		"A lease 0..15: lease of 15s",
		"A renewals 0..2: due after 2s",
		"A renewals 2..12: overdue for 10s: no renewal arrives",
		"A deadline 2..12: 10s: time from the first attempt until the holder steps down",
		"lock service outage 0..60: outage of 60s: calls hang, and are served when the store recovers",
	},
	"etcd max-failover=10s": {
		"A lease 0..60: lease of 60s",
		"A crash 0..10.001: crashed for 10.001s: the client dies without releasing the lock",
		"lock service takeover 0..10.001: 10.001s: time from the holder's death within which the other must take over",
	},
	// A session lock has no lease.
	"mysql pause=9h": {
		"A timeout 0..28800: timeout of 8h",
		"A pause 0..28800: paused for 8h; it may last 9h",
	},
	// This lock never renews.
	"ttl delay=40s": {
		"A lease 0..30: lease of 30s",
		"A delay 0..30: delayed for 30s; it may last 40s",
	},
	"ttl faults=pause max-pause=2s": {
		"A lease 0..30: lease of 30s",
		"A pause 0..30: 15 times, 30s in all",
	},
	"own-names pause=25s": {
		"A lease 0..28: lease of 28s (ttl 30s, skew 2s)",
		"A renewals 0..10: due after 10s",
		"A renewals 10..28: overdue for 18s: no renewal arrives",
		"A pause 3..28: paused for 25s: the client stalls, as in garbage collection",
	},
	"long-job pause=2h": {
		"A lease 0..290: extended 29 times in 290s",
		"A lease 290..318: lease of 28s (ttl 30s, skew 2s)",
		"A renewals 0..290: 29 renewals in 290s",
		"A renewals 290..300: due after 10s",
		"A renewals 300..318: overdue for 18s: no renewal arrives",
		"A pause 300..618: paused for 318s; it may last 2h",
		"A job 0..300: 300s until A prepares its write",
		"B lease 318..608: extended 29 times in 290s",
		"B lease 608..636: lease of 28s (ttl 30s, skew 2s)",
		"B renewals 318..608: 29 renewals in 290s",
		"B job 318..618: 300s until B prepares its write",
	},
	"heartbeat ttl=24h heartbeat=5ms skew=0s pause=100h": {
		"A lease 0..86400: lease of 24h",
		"A renewals 0..0.005: due after 5ms",
		"A renewals 0.005..86400: overdue for 23h59m59.995s: no renewal arrives",
		"A pause 0..86400: paused for 24h; it may last 100h",
	},
}

func TestBars(t *testing.T) {
	for command, want := range examples {
		t.Run(command, func(t *testing.T) {
			r := check(t, command)
			if r == nil {
				t.Fatal("invalid flags")
			}
			s := scene.New(r, r.Violation())
			var got []string
			for _, b := range Bars(r, s) {
				got = append(got, fmt.Sprintf("%s %s %v..%v: %s", s.Parties[b.Lane].Name, b.Track, b.Start, b.End, b.Labels[0]))
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
			checkChart(t, Of(r, r.Violation(), true))
		})
	}
}

// Where there is little room, a bar has its last label.
func TestShortestLabelOfALeaseHasItsWholeLength(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	for command, want := range map[string][]string{
		"ttl pause=45s":                 {"30s"},
		"ttl delay=3s write-timeout=1s": {"1s of 30s"},
		"zkqueue pause=60s":             {"40s", "≈13.333s of 40s"},
	} {
		r := check(t, command)
		var got []string
		for _, b := range Bars(r, scene.New(r, r.Paced(r.Violation()))) {
			if b.Kind == Lease {
				got = append(got, b.Labels[len(b.Labels)-1])
			}
		}
		if got = slices.Compact(got); !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", command, got, want)
		}
	}
}

// checkChart checks that cells are in order and hold their text, that every bar has a label,
// that the violation is marked, and that the chart fits a slide.
func checkChart(t *testing.T, c *Chart) {
	t.Helper()
	height, marked := 0, false
	for _, row := range c.Rows {
		height += row.Height
		x := 0
		for _, cell := range row.Cells {
			if cell.Left < x || cell.Right > c.Width {
				t.Errorf("%v overlaps its neighbour or leaves the chart", cell)
			}
			x = cell.Right
			for _, l := range cell.Box.Lines {
				if l.Text == "" || widthOf(l.Text, l.Bold) > cell.Right-cell.Left {
					t.Errorf("%v has no text that fits", cell)
				}
				marked = marked || l.Text == scene.Violation
			}
		}
	}
	if !marked || c.Width > 1500 || height > 1000 {
		t.Errorf("%d x %d pixels; the violation is marked: %v", c.Width, height, marked)
	}
}

func TestEveryProductHasAReadableChart(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	const everyday = "patroni"
	requests := []string{"pause=2h", "delay=2h", "faults=partition", "outage=2h", "max-failover=1s"}
	charts := 0
	for i, e := range effort.NamedRows(t, entries, func(e specs.Entry) string { return e.Name }, everyday) {
		if e.Base == "" && e.Name != strings.TrimSuffix(e.Spec, ".murphi") { // a variant of a protocol
			continue
		}
		chartsBefore := charts
		for turn := range requests {
			hasItsChart := e.Name != everyday && charts > chartsBefore
			if hasItsChart && !effort.Includes(t, effort.Exhaustive) {
				break
			}
			flags := requests[(i+turn)%len(requests)] // each product begins with another
			t.Run(e.Name+" "+flags, func(t *testing.T) {
				r := check(t, e.Name+" "+flags)
				if r == nil || r.Violation() == nil {
					return
				}
				q := r.Violation()
				times, c := q.Trace.Times, Of(r, q, true)
				if takesTime := len(times) > 0 && times[len(times)-1].Sign() > 0; takesTime != (c != nil) {
					t.Fatalf("the trace takes time: %v; it has a chart: %v", takesTime, c != nil)
				} else if takesTime {
					charts++
					checkChart(t, c)
					if len(Bars(r, scene.New(r, q))) == 0 {
						t.Error("no bar explains why time passes")
					}
				}
			})
		}
	}
	if charts < effort.Size(5, 5, 45, 150) {
		t.Errorf("only %d charts", charts)
	}
}

func TestTheAxisIsToScaleOrSaysOtherwise(t *testing.T) {
	a := &axis{}
	for _, time := range []nanos{0, 1e6, 10e9, 30e9, 3600e9} {
		a.instantAt(time)
	}
	a.scale(0, 30e9)
	var got []string
	for _, in := range a.instants {
		got = append(got, fmt.Sprint(in.x, in.shortened))
	}
	if want := []string{"0 false", "4 false", "130 false", "390 false", "780 true"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestEqualDurationsHaveEqualBars(t *testing.T) {
	r := check(t, "ttl ttl=10s pause=10s")
	var widths []int
	for _, row := range Of(r, r.Violation(), false).Rows {
		for _, c := range row.Cells {
			if c.Box.Border != "" && strings.Contains(c.Box.Lines[0].Text, "10s") {
				widths = append(widths, c.Right-c.Left)
			}
		}
	}
	if !slices.Equal(widths, []int{axisWidth, axisWidth}) {
		t.Errorf("the lease and the pause are %v pixels long", widths)
	}
}

func TestDurations(t *testing.T) {
	for n, want := range map[nanos]string{
		0: "0s", 1: "1ns", 250e6: "250ms", 90e9: "90s", 40e9 / 3: "≈13.333s", 600e9: "10m", 618e9: "10m18s", 5400e9: "1h30m", 86400e9: "24h", 1e19: "≈2777778h",
	} {
		if got := n.String(); got != want {
			t.Errorf("%v ns: got %s, want %s", float64(n), got, want)
		}
	}
}

// Curator's read timeout fires during the pause.
func TestOwnTimeoutDoesNotEndAPause(t *testing.T) {
	r := check(t, "curator pause=25s")
	s := scene.Continued(r, r.Violation())
	if len(s.Pauses) != 1 || s.Steps[s.Pauses[0].To-1].Rule != "Resume" {
		t.Errorf("the pauses are %+v, want one that ends with Resume", s.Pauses)
	}
}

func TestJumpThatEndsNoLeaseHasABar(t *testing.T) {
	target, err := plan.Library("redlock")
	if err != nil {
		t.Fatal(err)
	}
	p, err := verdict.Plan(target, request.Request{ClockJump: "2s", Params: map[string]string{"ttl": "8s", "job-time": "3s", "nodes": "3"}})
	if err != nil {
		t.Fatal(err)
	}
	r, err := plantest.Check(t.Context(), p)
	if err != nil {
		t.Fatal(err)
	}
	example, err := advice.Example(t.Context(), p, r)
	if err != nil {
		t.Fatal(err)
	}

	var got []string
	for _, b := range Bars(r, scene.New(r, example)) {
		got = append(got, fmt.Sprintf("%s %v..%v", b.Track, b.Start, b.End))
	}
	if diff := cmp.Diff([]string{"lease 0..3", "clock jump 6..8", "job 0..3"}, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}
