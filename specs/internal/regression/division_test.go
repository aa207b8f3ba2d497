package regression_test

import (
	"fmt"
	"regexp"
	"slices"
	"sort"
	"strings"
	"testing"
	"testing/fstest"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify/plantest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// A twoStepJob is a check whose job has two steps before its write is sent.
type twoStepJob struct {
	args        string
	first, last string // the steps' rules
}

const (
	jobSeconds   = 4
	leaseSeconds = 7
)

func (j twoStepJob) String() string { return j.args }

var twoStepJobs = func() (all []twoStepJob) {
	const fenced, stale = "--guard reject-lower ", " --property no-stale-write"
	for _, job := range []twoStepJob{
		{"ttl " + fenced + "--shows present-token" + stale, "LookUp", "Write"},
		{"ttl " + fenced + "--token second-command" + stale, "AskNumber", "Write"},
		{"ttl " + fenced + "--token snowflake --ticks short --taken later" + stale, "Generate", "Write"},
		{"ttl --token random --taken later" + stale, "Draw", "Write"},
		{"ttl " + fenced + "--workload rmw --property no-lost-update", "Read", "Write"},
		{"ttl --workload rmw --release blind --property no-wrong-release", "Read", "Write"},
		{"chubby --renew 2s --renewal off --own-lease 6s --locked 1s --workload rmw --property no-lost-update", "Read", "Write"},
	} {
		for _, faults := range []string{"pause=1", "pause=2,delay=1"} {
			all = append(all, twoStepJob{job.args + " --faults " + faults, job.first, job.last})
		}
	}

	// Redlock gives the whole time both before and after its extension, and a race needs only one.
	const extends = "redlock --nodes 3 --extend owner --faults pause=1"
	return append(all, twoStepJob{extends + stale, "Extend", "Write"})
}()

// The limit under --job-time is that of the worst division: no higher, which would be a wrong SAFE,
// and no lower, which would need a job that takes longer.
func TestJobTimeCoversEveryDivision(t *testing.T) {
	for _, job := range effort.NamedRows(t, effort.EveryNth(t, 3, twoStepJobs, func(j twoStepJob) string { return j.first }), twoStepJob.String, twoStepJobs[0].args) {
		t.Run(job.args, func(t *testing.T) {
			t.Parallel()
			name := coreRow{args: job.args}.lock()
			lock := &plan.Target{Name: name, Fsys: specs.Files(), File: name + ".murphi"} // no entry of chubby omits renewals

			var limits []int
			for _, first := range effort.FewerRows(t, []int{0, jobSeconds}, []int{0, 1, jobSeconds}) {
				divided := withStepTimes(t, lock, map[string]int{job.first: first, job.last: jobSeconds - first})
				limits = append(limits, job.unsafePause(t, divided, "--work 0s"))
			}

			got := job.unsafePause(t, lock, fmt.Sprintf("--job-time %ds", jobSeconds))
			if got != slices.Min(limits) {
				t.Errorf("unsafe from a pause of %ds with --job-time, but from %v with fixed divisions", got, limits)
			}
		})
	}
}

// unsafePause returns the shortest pause, in whole seconds, that violates the job's property.
func (j twoStepJob) unsafePause(t *testing.T, lock *plan.Target, flags string) int {
	const longest = 2*leaseSeconds + 1
	pause := sort.Search(longest, func(seconds int) bool {
		args := fmt.Sprintf("%s %s --timing bounded --ttl %ds --max-pause %ds", j.args, flags, leaseSeconds, seconds)
		req := coreRow{args: args}.request()
		req.First, req.MaxStates = true, 0
		plan, err := verdict.Plan(lock, req)
		if err != nil {
			t.Fatal(err)
		}
		r, err := plantest.TryOnly(t.Context(), plan)
		if err != nil {
			t.Fatal(err)
		}
		return unsafe(r)
	})
	if pause == longest {
		t.Fatalf("no pause is unsafe with %s", flags)
	}
	return pause
}

// withStepTimes returns a copy of a lock in which the named rules take up to these seconds, instead
// of the work time.
func withStepTimes(t *testing.T, lock *plan.Target, seconds map[string]int) *plan.Target {
	files, edited := fstest.MapFS{}, map[string]bool{}
	for _, source := range lock.Peek().Sources {
		text := source.Text
		for rule, n := range seconds {
			delay := regexp.MustCompile(`delay \[0, (?:WORK|MAX_HOLD)\]((?:.*\n *--! restarts)?.*\n *rule "` + rule + `")`)
			edited[rule] = edited[rule] || delay.MatchString(text)
			text = delay.ReplaceAllString(text, fmt.Sprintf("delay [0, %ds]${1}", n))
		}
		files[source.Name] = &fstest.MapFile{Data: []byte(text)}
	}

	for rule := range seconds {
		if !edited[rule] {
			t.Fatalf("the work time bounds no rule %s", rule)
		}
	}
	return &plan.Target{Name: lock.Name, Fsys: files, File: lock.File}
}

const modelWithTwoSteps = `
--! duration WORK 0s "longest step" role work
const STEPS: 2;  --! role job-steps
var done: 0..STEPS;
startstate begin done := 0; end;
rule "Step"  --! delay [0, WORK]
  done < STEPS ==> begin done := done + 1; end;
rule "Repeat"  --! delay [1s, inf)
  done = STEPS ==> begin done := 0; end;
invariant "bounded" done <= STEPS;
`

const ruleThatEndsTheJob = `
--! duration JOB_TIME never "longest job"
rule "EndJob"  --! delay [0, JOB_TIME]
  done < STEPS ==> begin done := STEPS; end;
`

func TestEqualSharesAreStated(t *testing.T) {
	for _, c := range []struct {
		model, wantStep string
		wantAssumption  bool
	}{
		{modelWithTwoSteps, "5s", true},
		{modelWithTwoSteps + ruleThatEndsTheJob, "10s", false},
		{modelWithTwoSteps + strings.Replace(ruleThatEndsTheJob, "[0, JOB_TIME]", "[JOB_TIME, inf)", 1), "5s", true},
	} {
		plan, err := verdict.Plan(plan.FromText("mine.murphi", c.model), request.Request{Timed: true, Params: map[string]string{"job-time": "10s"}})
		if err != nil {
			t.Fatal(err)
		}
		r, err := plantest.Try(t.Context(), plan)
		if err != nil {
			t.Fatal(err)
		}

		for _, d := range plan.Settings.Durations {
			if d.Flag == "work" && d.Text != c.wantStep {
				t.Errorf("a step takes up to %s, want %s", d.Text, c.wantStep)
			}
		}
		caveats := strings.Join(r.Caveats, " ") // unlike the list of assumptions, a brief result has these
		if strings.Contains(caveats, "equal share") != c.wantAssumption {
			t.Errorf("with steps of %s, the caveats are: %s", c.wantStep, caveats)
		}
	}
}
