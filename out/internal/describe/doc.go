// Package describe puts results into words, so that all formats make the same statements. It does no
// layout and no escaping.
//
// Each kind of result has one value, which the formats only lay out:
//
//	check      [AnswerOf], and below that [DetailsOf]; [HeadlineOf] if there is room for one line
//	threshold  [ThresholdOf], or with --vary [VariedThresholdOf]
//	explain    [ExplanationOf]
//	map        [MapFacts]
//	compare    [TableOf]
//
// A terminal gets [BriefAnswerOf], [BriefThresholdOf] or [BriefTableOf] instead.
//
// The other exported functions word single steps, states and commands, for pictures and CI reports.
//
// Package report defines the words harm, flaw, exposure, caveat, claim and gap.
package describe
