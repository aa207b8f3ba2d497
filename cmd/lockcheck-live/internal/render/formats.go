package render

import (
	"io"
	"regexp"
)

// Format is a way to write a report.
type Format struct {
	Write func(io.Writer, *Report) error
	Own   *regexp.Regexp // matches the start of a file that Write wrote
}

// Formats holds the formats by name.
var Formats = map[string]Format{
	"text":  {Text, regexp.MustCompile(`^(PASSED|VIOLATED|INCOMPLETE)  \d+ schedules?, `)},
	"json":  {JSON, regexp.MustCompile(`^\{\s*"schema": "` + schema + `"`)},
	"junit": {JUnit, regexp.MustCompile(`^<\?xml.*\n<testsuites>\s*<testsuite package="` + tool + `"`)},
	"svg":   {SVG, regexp.MustCompile(`(?s)^<(\?xml|svg).*<title[^>]*>` + tool + `: `)},
	"dot":   {DOT, regexp.MustCompile(`(?s)^(//[^\n]*\n)*digraph.*` + tool + `: `)},
}
