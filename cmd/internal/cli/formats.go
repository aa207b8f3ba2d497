package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi/syntax"
	"lockcheck/out"
)

// form is a form in which an answer leaves the program.
type form[T any] struct {
	name  string
	write func(w io.Writer, answer T, look out.TextOptions) error
}

// eventsFormat is the form of a comparison that is written while it is made.
const eventsFormat = "events"

// formats are the formats of a check's result.
var formats = resultFormats()

func resultFormats() []form[*report.Report] {
	var forms []form[*report.Report]
	for _, f := range out.Formats() {
		forms = append(forms, form[*report.Report]{f.Name, f.Write})
	}
	return forms
}

// plain is a form that looks the same everywhere.
func plain[T any](write func(io.Writer, T) error) func(io.Writer, T, out.TextOptions) error {
	return func(w io.Writer, answer T, _ out.TextOptions) error { return write(w, answer) }
}

// namesOf are the names of forms.
func namesOf[T any](forms []form[T]) []string {
	var names []string
	for _, f := range forms {
		names = append(names, f.name)
	}
	return names
}

// inForm returns what writes an answer in the form of that name, which must be
// one of forms.
func inForm[T any](forms []form[T], name string, answer T, look out.TextOptions) func(io.Writer) error {
	i := slices.IndexFunc(forms, func(f form[T]) bool { return f.name == name })
	return func(w io.Writer) error { return forms[i].write(w, answer, look) }
}

// reportFile is a file that one form of an answer goes to.
type reportFile struct {
	format string
	file   *pending // nil: stdout
}

// openFiles reads FORMAT=FILE, of which names are the formats, and opens the
// files, all or none. None may be that of the answer, if it has one.
func (g *fileGuard) openFiles(specs, names []string, answer *pending) (files []reportFile, err error) {
	defer func() {
		if err != nil {
			for _, f := range files {
				f.file.Discard()
			}
			files = nil
		}
	}()
	seen := map[string]bool{}
	for _, spec := range specs {
		name, file, ok := strings.Cut(spec, "=")
		if !ok || file == "" {
			return files, fmt.Errorf("--report %s: want FORMAT=FILE, such as json=result.json", spec)
		}
		if !slices.Contains(names, name) {
			return files, fmt.Errorf("--report: %w", phrase.Unknown("format", name, names))
		}
		if seen[file] {
			return files, fmt.Errorf("--report: two reports would be written to %s", file)
		}
		seen[file] = true
		w := reportFile{format: name}
		if file != "-" {
			if err := g.keepStored(file, true); err != nil {
				return files, err
			}
			if w.file, err = g.create(file); err != nil {
				return files, err
			}
			for _, other := range append([]reportFile{{file: answer}}, files...) {
				if w.file.IsSame(other.file) {
					w.file.Discard()
					return files, sameFile(other.file.Name, file, other.file == answer)
				}
			}
		}
		files = append(files, w)
	}
	return files, nil
}

// sameFile says that two results would be written to one file.
func sameFile(first, second string, output bool) error {
	switch {
	case !output:
		return fmt.Errorf("--report: %s and %s are the same file", first, second)
	case first == second:
		return fmt.Errorf("-o and --report: two results would be written to %s", first)
	}
	return fmt.Errorf("-o and --report: %s and %s are the same file", first, second)
}

func discardFiles(files []reportFile) {
	for _, f := range files {
		f.file.Discard()
	}
}

// suggestWord returns ", did you mean X?" or "".
func suggestWord(word string, possible []string) string {
	if s := syntax.Suggest(word, possible); s != "" {
		return fmt.Sprintf(" (did you mean %s?)", s)
	}
	return ""
}
