package scaffold

import (
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"lockcheck/checker/compare/worktree"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/report/words"
)

// TableJob returns the job that compares a table with its baseline, in the current folder.
// It fails if an argument would not reach lockcheck unchanged, or would not work in another checkout.
func TableJob(protocols, flags []string, baseline string) (Job, error) {
	root := worktree.Of("-") // any name in the current folder
	dir, _ := root.Path(".")
	args := slices.Concat(flags, []string{"--baseline", filepath.ToSlash(baseline)})

	for i, word := range slices.Concat(args, protocols, []string{dir}) {
		if filepath.IsAbs(word) {
			return Job{}, fmt.Errorf("%s: a CI job cannot use an absolute path; give it from the current folder", phrase.Quote(word))
		}
		evaluatedByGitHub := strings.Contains(word, "${{")
		splitByAction := i < len(args) && strings.ContainsFunc(word, unicode.IsSpace)
		if evaluatedByGitHub || splitByAction {
			return Job{}, fmt.Errorf("%s: the job cannot pass on a space or ${{ here; write it without", phrase.Quote(word))
		}
	}
	return Job{root: root, dir: dir, input: "protocols", subject: strings.Join(protocols, ","), args: args}, nil
}

// SearchedClients says how many clients a gate searches. Only one that rules out lost data tries a third
// client, and only if the user gave no number.
func SearchedClients(table *report.Matrix, givesClients bool) string {
	forbidsLoss := table.Gate != nil && (table.Gate.Expect == report.NoDataLoss || table.Gate.Expect == words.Safe)
	if forbidsLoss && !givesClients {
		return "With --expect, the gate also tries a third client on your models and on queues.\n"
	}

	var counts []int
	for _, row := range table.Rows {
		for _, cell := range row.Cells {
			if cell.Check == nil || cell.Check.Report == nil {
				continue
			}
			if r := cell.Check.Report; r.Clients > 0 && r.Result.Proof == nil {
				counts = append(counts, r.Clients)
			}
		}
	}
	if counts == nil {
		return ""
	}

	fewest := slices.Min(counts)
	searched := strconv.Itoa(fewest) + " clients"
	if fewest == 1 {
		searched = "1 client"
	}
	if slices.Max(counts) > fewest {
		searched += " for some locks"
	}
	return "The gate searches " + searched + ", so it misses a race that needs more.\n"
}

// AcceptedDataLoss warns of each user's model that already loses data. Such a cell cannot
// get worse, so the baseline still passes if someone deletes a token check that was switched off.
func AcceptedDataLoss(table *report.Matrix) (warnings string) {
	for _, row := range table.Rows {
		for _, cell := range row.Cells {
			if !words.LosesData(cell.Property) || cell.Check.Report.Library {
				continue
			}
			warnings += "\nWarning: " + phrase.Quote(row.Name()) + " already loses data, and this gate accepts that.\n" +
				"To protect the data, run init again with a repair and --force. To find one:\n" +
				"lockcheck check " + cell.Command + "\n"
			break
		}
	}
	return warnings
}
