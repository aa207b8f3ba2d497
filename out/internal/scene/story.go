package scene

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker"
	"lockcheck/out/internal/prose"
)

// turningPoints returns the indices of the steps that carry the story: faults, write timeouts,
// changes of owner, the start of a stale belief, responses that a pause makes stale, storage
// steps and the last step.
func turningPoints(t *checker.Trace) []int {
	b := BeliefOf(t)
	staleResponses := responsesBeforePauses(t)
	var steps []int
	for i := range t.Steps {
		s := &t.Steps[i]
		turns := s.Fault != "" || slices.Contains(s.Roles, "write-timeout") || slices.Contains(staleResponses, i) ||
			strings.HasPrefix(s.Line, storageLine) || i == len(t.Steps)-1
		for _, c := range b.Clients {
			// The last release of a timed run is there only because time passes.
			released := t.Times != nil && !b.Believes[i+1][c] && !slices.Contains(s.Roles, "expire") &&
				!slices.ContainsFunc(b.Holds[i+1:], func(holds map[string]bool) bool { return count(holds) > 0 })
			turns = turns || b.Holds[i][c] != b.Holds[i+1][c] && !released ||
				b.Mark(c, i+1) == Stale && !b.Believes[i][c]
		}
		if turns && !slices.Contains(t.Idle, i+1) {
			steps = append(steps, i)
		}
	}
	return steps
}

// responsesBeforePauses returns the indices of the service's last response to each client that then
// pauses. The client acts on that response when it resumes, although it may no longer be true.
// An example is the GET of a release in two steps.
func responsesBeforePauses(t *checker.Trace) (steps []int) {
	lastCause := map[int]int{} // by step; flows count steps from 1
	for _, flow := range t.Flows {
		lastCause[flow.To] = max(lastCause[flow.To], flow.From)
	}

	for i := range t.Steps {
		cause := lastCause[i+1] - 1
		if t.Steps[i].Fault != "pause" || cause < 0 {
			continue
		}
		if strings.HasPrefix(t.Steps[cause].Line, serviceLine) || t.Steps[cause].Party == ServiceLane {
			steps = append(steps, cause)
		}
	}
	return steps
}

// Story tells the turning points of a trace in one sentence.
func Story(t *checker.Trace) string {
	return tell(t, turningPoints(t), func(i int) string { return Narration(&t.Steps[i]) })
}

// InShort is [Story] with the steps that explain a wake-up or a late write.
func (s *Scene) InShort() string {
	t := s.counterexample
	points := turningPoints(t)
	var indices []int
	for i := range t.Steps {
		step := &s.Steps[i]
		turns := slices.Contains(points, i) && (s.Herd == nil || step.Key)
		if turns || step.Highlighted || s.explainsWakeUp(step) || s.sendsEarly(step) {
			indices = append(indices, i)
		}
	}
	return tell(t, indices, func(i int) string {
		sentence := Sentence(&t.Steps[i])
		if sentence == "" {
			return ""
		}
		return sentence + s.watches(&s.Steps[i], ", and ")
	})
}

// sendsEarly reports whether a client sends the last step's message before a delay or a crash.
// Without that step, the write would come from nowhere, or a dead client would seem to write.
func (s *Scene) sendsEarly(step *Step) bool {
	fromClient := step.Lane >= 0 && s.Parties[step.Lane].Kind == Client
	if !fromClient || !s.consumes(step.Index, len(s.counterexample.Steps)) {
		return false
	}
	return slices.ContainsFunc(s.Steps[step.Index:], func(later Step) bool { return later.Fault == "crash" || later.Fault == "delay" })
}

// tell joins the sentences of the steps at some indices, each with its number and time.
func tell(t *checker.Trace, indices []int, sentence func(index int) string) string {
	var parts []string
	times := Times(t, Milliseconds)
	for _, i := range indices {
		if say := sentence(i); say != "" {
			at := strconv.Itoa(i + 1)
			if len(parts) == 0 {
				at = "step " + at
			}
			if times != nil {
				at += ", at " + times[i]
			}
			parts = append(parts, strings.TrimRight(say, ". ")+" ("+at+")")
		}
	}
	if len(parts) == 0 {
		return ""
	}
	return strings.Join(parts, "; ") + "."
}

// FaultCount summarizes the faults of a trace: "with 1 fault: pause".
func FaultCount(t *checker.Trace) string {
	counts, total := map[string]int{}, 0
	for i := range t.Steps {
		if kind := t.Steps[i].Fault; kind != "" {
			counts[kind]++
			total++
		}
	}
	if total == 0 {
		return "without any fault"
	}
	kinds := slices.Sorted(maps.Keys(counts))
	for i, kind := range kinds {
		if counts[kind] > 1 {
			kinds[i] = fmt.Sprintf("%s (%d times)", kind, counts[kind])
		}
	}
	return fmt.Sprintf("with %s: %s", prose.Plural(total, "fault"), strings.Join(kinds, ", "))
}

// Outline returns the n most important steps, in order: the last step, then highlighted steps,
// faults, other turning points, the direct effects of faults, a client starting
// or resuming its work, and the steps that led to the outcome. Among equals,
// later steps win. Of a step that keeps repeating, only the first counts.
func (s *Scene) Outline(n int) []*Step {
	afterFault := map[int]bool{}
	for _, l := range s.Cause.Flows {
		afterFault[l.To] = afterFault[l.To] || s.Steps[l.From-1].Fault != ""
	}
	repeats := s.Repeats()
	rank := func(step *Step) int {
		if repeats[step.Index-1] == 0 && !step.Final && !step.Highlighted && s.Trace.Loop == nil {
			return math.MaxInt
		}
		return slices.Index([]bool{
			step.Index == len(s.Steps) || step.Final,
			StartsLoop(s.Trace, step.Index) || s.starves(step),
			step.Highlighted,
			step.Key && step.Fault != "",
			step.Key || s.sendsEarly(step),
			s.explainsWakeUp(step),
			afterFault[step.Index],
			count(s.Belief.Believes[step.Index]) > count(s.Belief.Believes[step.Index-1]),
			slices.ContainsFunc(s.Pauses, func(p Interval) bool { return p.Ended && p.To == step.Index }),
			step.Index > len(s.counterexample.Steps),
			step.Cause && s.serves(step.Lane),
			step.Cause,
			!step.Idle,
			true,
		}, true)
	}
	var steps []*Step
	for i := range slices.Backward(s.Steps) {
		steps = append(steps, &s.Steps[i])
	}
	slices.SortStableFunc(steps, func(a, b *Step) int { return rank(a) - rank(b) })
	if n < len(steps) {
		isRepetition := func(step *Step) bool { return rank(step) == math.MaxInt }
		steps = slices.DeleteFunc(steps[:n], isRepetition)
	}
	slices.SortFunc(steps, func(a, b *Step) int { return a.Index - b.Index })
	return steps
}

// Repeats returns, for each step, how many steps it stands for in an outline.
// That is 1, unless the same narration occurs many times, as when short pauses
// add up: then the first stands for all and the others for none. The last step
// always stands for itself.
func (s *Scene) Repeats() []int {
	const many = 4
	same := map[string][]int{}
	for i := range len(s.Steps) - 1 {
		step := s.Steps[i].Step
		text := Narration(step)
		if text == "" && len(step.Changes) == 0 { // such as a poll, of which only the call is shown
			text = Call(step)
		}
		if text != "" {
			same[text] = append(same[text], i)
		}
	}
	repeats := slices.Repeat([]int{1}, len(s.Steps))
	for _, steps := range same {
		if len(steps) >= many {
			for _, i := range steps {
				repeats[i] = 0
			}
			repeats[steps[0]] = len(steps)
		}
	}
	return repeats
}
