package words

// The verdicts and decisions as tables, suites and baselines spell them. They are the String of the
// checker's constants.
const (
	Safe       = "safe"
	Unsafe     = "unsafe"
	Incomplete = "incomplete"

	Holds     = "holds"
	Violated  = "violated"
	Undecided = "undecided"
)

// Refused is the answer for durations that a product does not accept.
const Refused = "refused"

// NoteOnSafeGoal qualifies a SAFE of a model that has a Recoverable goal.
func NoteOnSafeGoal(fair bool) string {
	const note = "A goal may rely on any step without m.Optional(), even a timeout."
	if fair {
		return note
	}
	return note + " To find a livelock too, add verify.Fair()."
}
