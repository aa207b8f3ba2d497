package out

import (
	"cmp"
	"slices"
	"strconv"
	"unicode"

	"lockcheck/checker"
	"lockcheck/out/internal/jsonout"
	"lockcheck/out/internal/markdown"
	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/term"
)

// Old names that the comparison renderers use until they move to out/internal.

type (
	jsonLimit  = jsonout.Limit
	style      = term.Style
	jsonInt    = jsonout.Int
	jsonResult = jsonout.Document
)

const (
	plain, bold, dim, bad, good, caution      = term.Plain, term.Bold, term.Dim, term.Bad, term.Good, term.Caution
	width, allDigits, fewDigits, mostMarkdown = term.Width, scene.Nanoseconds, scene.Milliseconds, markdown.MaxSize
)

var (
	columns, pad, plural, words, sentence, clip, dotted, brief = prose.Columns, prose.Pad, prose.Plural[int], prose.Noun, prose.Sentence, prose.Clip, prose.Printable, prose.Truncate
	paint, harmless, mdText, mdCode, orText, contains          = term.Paint, term.Sanitize, markdown.Escape, markdown.Code, cmp.Or[string], slices.Contains[[]string]
	callOf, timesOf, told, faultCount                          = scene.Call, scene.Times, scene.Narration, scene.FaultCount
	encode, optional, plainJSON, jsonOf                        = jsonout.Encode, jsonout.Optional, jsonout.Compact, jsonout.ResultOf

	verdictNames  = map[checker.Verdict]string{checker.Safe: "safe", checker.Unsafe: "unsafe", checker.Incomplete: "incomplete"}
	decisionNames = map[checker.Decision]string{checker.Holds: "holds", checker.Violated: "violated", checker.Undecided: "undecided"}
)

func explained(res *checker.Result) *checker.PropertyResult {
	return (&Report{Result: res}).Violation()
}
func itoa(n int64) string       { return strconv.FormatInt(n, 10) }
func letterOrDigit(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
