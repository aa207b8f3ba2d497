// Package verdict is the stage Decide: it says which searches the verdict of one check needs, and runs
// them through an [Engine]. [report.Decide] combines their results. Start at [Reach]. The cells of a
// table continue with [Pursue].
//
// # From evidence to a verdict
//
// A verdict can need several searches: an untimed request with --ttl 30s must also hold with that
// duration. A [plan.Plan] states what the request needs, and this package gathers [report.Evidence], from
// which [report.Decide] gives:
//
//   - UNSAFE, with the most severe violation, if a property is violated in the requested search or in a
//     narrower one, such as one with fewer faults;
//   - SAFE if every property holds as asked and, where needed, with the durations, in the requested
//     searches or wider ones. Only the quick check of a model's default durations may have given up;
//   - INCOMPLETE otherwise. That includes a gap, which is a reason why complete searches do not answer
//     the request. Package caveat finds gaps, and a request can bring further ones in Request.Gaps.
//
// [report.Judge] then holds a result to its expectation. It fails (exit 1) if something
// decided contradicts that. It is open (exit 3) if something needed is undecided or not covered, if the
// check could not have failed, or if --fail-on rejects a caveat.
//
// [Reach] ends with [searchDefaults]. A violation behind a default belongs to a variation of the check, which
// Result.Varied describes, so that a cached result can be shown again. Pictures, figures and advice skip
// the gaps and those searches with Request.Trusts.
//
// "--clients any" never reaches a model's parameters. The plan has the default number of clients and
// Request.AnyClients, and any_clients.go extends its result.
//
// Only caveat.Coverage says when an untimed result holds for all durations.
//
// # A table's cells
//
// A cell's own check stops soon after any violation, because another cell may answer the rest. Once all
// have run, the table states its [Demand], lends each cell the results of those with fewer faults, and
// runs the searches that [Pursue] asks for. The [Extent] is:
//
//   - [FirstHarm] for the whole library, unless a gate depends on the harm;
//   - [WorstHarm] for any other table;
//   - [EveryProperty] for a baseline of a user's Murphi model.
//
// At any extent, Pursue finds out whether pauses of any length make up for a flag that the model lacks.
// The searches behind a cell's defaults come last, and only then is the cell judged. Gates, baselines and
// --fail-on never take the shortcut of cell_single_faults.go.
package verdict
