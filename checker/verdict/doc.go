// Package verdict is the stage Decide: it runs every search that can change the exit status of a check.
// [report.Decide] ranks their results. Start at [Check], the one way to a [Final] verdict. Advice, which
// needs none, has [Try].
//
// A harm is what a violated property means to the user, such as lost data. A doubt is a way in which the
// user's program may differ from the settings that were read from its files.
//
// # The searches of a check
//
// [Check] runs these in order, each only if the request and the results so far call for it:
//
//  1. The check's own search, [plan.Plan.Run].
//  2. After a lesser violation, lost data and failing steps behind it: ruleOutDataLoss, ruleOutFailures.
//  3. The same check with its durations: package durations.
//  4. If a search has stopped at a size, lost data under few faults: withSingleFaults.
//  5. After a violation, the flag that causes it: [Attribute].
//  6. With "--clients any", the proof, and a stuck lock with up to three clients: generalize.
//  7. Whether the searches have tested the request, with an unreached hazard or clock jump: findGaps.
//  8. A third client, fenced reads, a stuck lock and a long job: the table in defaults.go.
//
// [Try] stops after the sixth. For a few locks of the library, the test of package pretested stands in for
// the third client and the stuck lock.
//
// With --outage or --max-failover, package availability follows, and asks package takeover about a user's
// model. A search that ends at one of our budgets continues in package fallback. Package assumption tells
// findGaps why a clock jump never occurs, and the report whether a SAFE needs the work to fit the lease.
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
// A violation behind a default belongs to a variation of the check, which
// Result.Varied describes, so that a cached result can be shown again.
//
// "--clients any" never reaches a model's parameters. The plan has the default number of clients and
// Request.AnyClients, and any_clients.go extends its result.
//
// Only caveat.Coverage says when an untimed result holds for all durations.
//
// # A table's cells
//
// A cell is a whole [Check]. But its search stops soon after a violation, because a cell with fewer faults may
// show a worse one. Once all
// have run, the table states its [Demand], lends each cell the results of those with fewer faults, and
// runs the searches that [Pursue] asks for. The [Extent] is:
//
//   - [FirstHarm] for the whole library, unless a gate depends on the harm;
//   - [WorstHarm] for any other table;
//   - [EveryProperty] for a baseline of a user's Murphi model.
//
// At any extent, Pursue finds out whether pauses of any length make up for a flag that the model lacks.
// If the table would then pass, [ConfirmPass] looks for a stuck lock or a run-time error behind each violation.
package verdict
