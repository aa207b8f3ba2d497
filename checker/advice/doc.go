// Package advice is the stage Advise. It adds to a report what follows the verdict, and never changes
// that. Start at [Complete]. It also answers the commands that only analyse: [Explain], [Tolerances],
// [Threshold] and [Map].
//
// For a violation, it finds the faults that this needs (package cause), then the fix (package repair) and the faults
// that remain with it (exposure), any second finding, and the limits on durations (limits). The candidates
// for a fix are the repairs of the catalogue entry, or else the model's repair annotations. If a check is
// larger than usual, cause.Smallest first shrinks it. A long result also gets the list of repairs, and a replay
// of the trace under the first that works. Package probe caches the answer of each trial. Trials are about
// safety alone, so package requirement tries a repair with --outage and --max-failover before it is offered.
//
// An analysis keeps to these rules:
//
//   - It returns facts in a type of package report, each in a field of its own. Package out writes
//     the sentences. If a stored file has only the text, that is parsed once, where the file is loaded.
//   - Each warning, limit and promise holds a [report.Claim], which a test runs as a check of its own.
//   - It reads a lock's restrictions, exemptions and repairs from [subject.Describe]. Arguments about a
//     spec's rules, such as caveat.Coverage and the proofs, apply only to the library's own files, and not
//     to a copy.
//   - A second finding gets its report from [report.Report.Showing]. That copies only named fields, so a
//     format words and draws it like the first, and a new field does not leak into it.
//
// The package supports lockcheck's own programs and is no part of the API: any release may change it.
package advice
