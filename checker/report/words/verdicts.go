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
