package scaffold

import (
	"slices"
	"strings"

	"lockcheck/checker/plan"
	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/out"
)

const watchesNothing = `No change to your code can fail this gate. It has only library locks, which
change only with lockcheck itself. To watch your settings, give init their file
with --config. To watch your own lock, start with:
lockcheck init --model mine.murphi`

// Watched says which of the user's files a gate reads, or else that it reads none.
func Watched(protocols []string, configs []request.ConfigFile) string {
	var files []string
	for _, name := range protocols {
		if _, err := plan.Library(name); err != nil {
			files = append(files, phrase.Quote(name))
		}
	}
	for _, config := range configs {
		if name := phrase.Quote(plan.SplitConfig(config).Name); !slices.Contains(files, name) {
			files = append(files, name)
		}
	}
	if files == nil {
		return watchesNothing
	}
	return strings.Join(out.Wrap("The gate watches "+phrase.And(files)+".", 80), "\n")
}
