package scaffold

import (
	_ "embed" // for the starter
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

var (
	//go:embed gostarter/lock.go
	goStarter string
	//go:embed gostarter/lock_test.go
	goStarterTest string
)

// GoModel returns the source of a small lock in Go and of its test, for the package in a folder.
func GoModel(dir string) (model, test string) {
	clause := "package " + packageIn(dir)
	model = strings.Replace(goStarter, "package gostarter", clause, 1)
	test = strings.Replace(goStarterTest, "package gostarter", clause, 1)
	return model, test
}

var (
	packageClause = regexp.MustCompile(`(?m)^package ([\pL\d_]+)\s*(//.*)?$`)
	buildIgnore   = regexp.MustCompile(`(?m)^//go:build ignore\b`) // a generator beside the package
)

// packageIn returns the name of the package in a folder, or a name for a new one.
func packageIn(dir string) string {
	entries, _ := os.ReadDir(dir) // creating the files reports any error
	for _, entry := range entries {
		if !entry.Type().IsRegular() || filepath.Ext(entry.Name()) != ".go" {
			continue
		}
		source, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil || buildIgnore.Match(source) {
			continue
		}
		if clause := packageClause.FindSubmatch(source); clause != nil {
			return strings.TrimSuffix(string(clause[1]), "_test")
		}
	}
	return "lockmodel"
}
