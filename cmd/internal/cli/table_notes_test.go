package cli_test

import (
	"encoding/json"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"lockcheck/checker/plan"
	"lockcheck/checker/report"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
)

// A tableLayout finds the parts of a table in one format.
type tableLayout struct {
	flags []string
	// cell returns the text of a column's cell in the row of a fault.
	cell    func(table, fault string, columns []string, column int) string
	numbers *regexp.Regexp // those of a cell's notes
	note    *regexp.Regexp
}

func lineWith(text, part string) string {
	for line := range strings.Lines(text) {
		if strings.Contains(line, part) {
			return line
		}
	}
	return ""
}

func textCell(table, fault string, columns []string, column int) string {
	heading := regexp.MustCompile(` (` + columns[column] + `(?: +|$))`)
	for part := range strings.SplitSeq(table, "\n\n") { // columns that do not fit get a table of their own
		header, rows, _ := strings.Cut(part, "\n")
		span := heading.FindStringSubmatchIndex(header)
		if !strings.HasPrefix(header, "what happens") || span == nil {
			continue
		}
		row := lineWith(rows, "("+fault+")")
		if isLast := span[3] == len(header); !isLast {
			row = row[:min(span[3], len(row))]
		}
		return strings.TrimSpace(row[span[2]:])
	}
	return ""
}

func markdownCell(table, fault string, _ []string, column int) string {
	return strings.Split(lineWith(table, "| `"+fault+"` |"), "|")[3+column]
}

func htmlCell(table, fault string, _ []string, column int) string {
	return strings.Split(lineWith(table, "<code>"+fault+"</code></th>"), "<td")[2+column]
}

var (
	textNumbers  = regexp.MustCompile(`\^([\d,]+)$`)
	textNote     = regexp.MustCompile(`(?m)^\^\d+ +(.*(?:\n    \S.*)*)`)
	superscript  = regexp.MustCompile(`<sup>([\d,]+)</sup>`)
	terminalForm = tableLayout{[]string{"--brief"}, textCell, textNumbers, textNote}
	tableLayouts = []tableLayout{
		terminalForm,
		{nil, textCell, textNumbers, textNote},
		{[]string{"--format", "md"}, markdownCell, superscript, regexp.MustCompile(`(?m)^\d+\. (.*)`)},
		{[]string{"--format", "html"}, htmlCell, superscript, regexp.MustCompile(`(?m)^<li>(.*)</li>`)},
	}
)

// notesOf returns the words of each note of a cell, sorted.
func (l tableLayout) notesOf(table, fault string, columns []string, column int) (notes []string) {
	numbers := l.numbers.FindStringSubmatch(l.cell(table, fault, columns, column))
	if numbers == nil {
		return nil
	}
	all := l.note.FindAllStringSubmatch(table, -1)
	for number := range strings.SplitSeq(numbers[1], ",") {
		n, _ := strconv.Atoi(number)
		notes = append(notes, wordsOf(all[n-1][1]))
	}
	slices.Sort(notes)
	return notes
}

// columnAssumptions returns what a table in Markdown assumes for one column.
func columnAssumptions(table, column string) (texts []string) {
	_, rest, _ := strings.Cut(table, "**Assumes**")
	list, _, _ := strings.Cut(rest, "\n**")
	for line := range strings.Lines(list) {
		names, _, _ := strings.Cut(strings.TrimPrefix(line, "- "), ": ")
		if slices.Contains(strings.Split(names, ", "), column) {
			texts = append(texts, line)
		}
	}
	return texts
}

type drawnTable struct{ columns, faults []string }

func drawTable(t *testing.T, seed uint64) drawnTable {
	t.Helper()
	random := rand.New(rand.NewPCG(154, seed))
	shuffled := func(all []string) []string {
		random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
		return all
	}
	columns := shuffled(strings.Fields("ttl ttl-fencing redlock zkqueue zkqueue-fencing etcd k8s-lease pg-advisory row-lease lock-file"))[:3]
	first, err := plan.Library(columns[0])
	if err != nil {
		t.Fatal(err)
	}
	return drawnTable{columns, shuffled(first.Peek().FaultKinds())[:2]}
}

func TestCellHasTheSameNotesEverywhere(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	tables := []drawnTable{{[]string{"ttl-fencing", "ttl"}, []string{"reap", "crash"}}}
	for seed := range effort.Size(0, 2, 2, 20) {
		tables = append(tables, drawTable(t, uint64(seed)))
	}

	for i, drawn := range tables {
		t.Run(strings.Join(slices.Concat(drawn.columns, drawn.faults), " "), func(t *testing.T) {
			t.Parallel()
			run := func(columns []string, flags ...string) string {
				return clitest.Run(t, slices.Concat([]string{"compare", "--faults", strings.Join(drawn.faults, ",")}, columns, flags)...).Out
			}
			alone := drawn.columns[:1]
			reference := run(alone, terminalForm.flags...)
			if i == 0 && terminalForm.notesOf(reference, "reap", alone, 0) == nil {
				t.Fatalf("want a note:\n%s", reference)
			}

			longReference := run(alone) // it also says what the fault of an UNSAFE needs
			var markdown string
			for _, layout := range tableLayouts {
				sameForm := longReference
				if slices.Contains(layout.flags, "--brief") {
					sameForm = reference
				}
				table := run(drawn.columns, layout.flags...)
				if slices.Contains(layout.flags, "md") {
					markdown = table
				}
				for _, fault := range drawn.faults {
					want := terminalForm.notesOf(sameForm, fault, alone, 0)
					if diff := cmp.Diff(want, layout.notesOf(table, fault, drawn.columns, 0)); diff != "" {
						t.Errorf("%v, under %s (-alone +beside the others):\n%s", layout.flags, fault, diff)
					}
				}
			}

			for _, fault := range drawn.faults {
				want := conditionsOfSafe(t, alone[0], "--faults", fault)
				isSafe := strings.HasPrefix(textCell(reference, fault, alone, 0), "SAFE") // an n/a has only a version's condition
				if diff := cmp.Diff(want, conditionsOfCell(t, alone[0], "--faults", fault), cmpopts.EquateEmpty()); isSafe && want != nil && diff != "" {
					t.Errorf("under %s, the conditions in JSON differ (-check +cell):\n%s", fault, diff)
				}
				stated := slices.Concat(terminalForm.notesOf(reference, fault, alone, 0), columnAssumptions(markdown, alone[0]))
				for _, condition := range want {
					if !strings.Contains(wordsOf(strings.Join(stated, " ")), wordsOf(condition.Text)) {
						t.Errorf("under %s, %q is missing:\n%s", fault, condition.Text, markdown)
					}
				}
			}
		})
	}
}

// conditionsOfSafe returns those of a check, or nil unless it is SAFE.
func conditionsOfSafe(t *testing.T, args ...string) []report.Condition {
	t.Helper()
	result := clitest.Shared(t, slices.Concat([]string{"check"}, args, []string{"--format", "json"})...)
	if result.Exit != 0 {
		return nil
	}
	var parsed struct{ Conditions []report.Condition }
	if err := json.Unmarshal([]byte(result.Out), &parsed); err != nil {
		t.Fatal(err)
	}
	return parsed.Conditions
}

// conditionsOfCell returns those of the first cell of a table.
func conditionsOfCell(t *testing.T, args ...string) []report.Condition {
	t.Helper()
	result := clitest.Run(t, slices.Concat([]string{"compare", "--format", "json"}, args)...)
	var parsed struct {
		Rows []struct {
			Cells []struct{ Conditions []report.Condition }
		}
	}
	if err := json.Unmarshal([]byte(result.Out), &parsed); err != nil {
		t.Fatal(err)
	}
	return parsed.Rows[0].Cells[0].Conditions
}

func TestCoreTable(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	columns := []string{"ttl", "ttl-fencing", "redlock", "zkqueue", "zkqueue-fencing"}
	table := clitest.Run(t, slices.Concat([]string{"compare", "--brief"}, columns)...).Out
	clitest.CompareGolden(t, "testdata/golden/core-table.txt", table)

	if notes := textNote.FindAllString(table, -1); len(notes) == 0 || len(notes) > 11 {
		t.Errorf("the table has %d notes", len(notes))
	}
	if wide := regexp.MustCompile(`.{81}`).FindString(table); wide != "" || strings.Count(table, "what happens") != 1 {
		t.Errorf("the table does not fit 80 columns: %s", wide)
	}
	notes := terminalForm.notesOf(table, "crash", columns, slices.Index(columns, "zkqueue"))
	if len(notes) != 1 || !strings.Contains(notes[0], "write ends within") {
		t.Errorf("zkqueue under a crash has the notes %q", notes)
	}
	for _, word := range []string{"UNSAFE", "SAFE", "repeats", "granted twice", "n/a"} {
		if n := strings.Count(table, "\n"+word+"  "); n != 1 {
			t.Errorf("the legend has %q %d times", word, n)
		}
	}
	requireTexts(t, "the table", table, "job over lease (--work)", "no renewal (renewal-stops)")
}

func TestCheckSaysWhatAFaultNeeds(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	requireTexts(t, "the result", clitest.Run(t, "check", "zkqueue", "--faults", "partition", "--brief").Out, "only if the fault lasts until the session expires")
}

func TestTableDoesNotRankLocksWithDifferentJobs(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	const refusal, defaultJobs = "These results do not compare the locks", "each lock's default job"
	for args, want := range map[string]string{
		"ttl redlock --ttl 30s --timing bounded --faults pause=1 --max-pause 20s":                defaultJobs, // ttl needs its job's time
		"ttl redlock --ttl 30s --timing bounded --faults pause=1 --max-pause 20s --job-time 15s": "",
		"ttl redlock --ttl 30s --timing bounded --faults pause=1 --max-pause 40s":                defaultJobs, // both are UNSAFE
		"ttl zkqueue --ttl 30s --pause 25s":                                                      defaultJobs, // ttl has a job of 0s
		"ttl zkqueue --ttl 30s --pause 25s --job-time 5s":                                        "",
	} {
		first, _, _ := strings.Cut(clitest.Run(t, strings.Fields("compare --expect any "+args)...).Out, "\n\n")
		headline := oneLine(first)
		asksForTheJob := strings.Contains(headline, "--job-time")
		if asksForTheJob != (want != "") || !strings.Contains(headline, want) || want == refusal && strings.Contains(headline, "In these checks") {
			t.Errorf("%s: %s", args, headline)
		}
	}
}
