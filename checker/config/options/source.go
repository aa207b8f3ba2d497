package options

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
	"lockcheck/model/murphi"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// errorf returns an error at the setting's line.
func (c candidate) errorf(format string, args ...any) *report.SourceError {
	return &report.SourceError{Sources: []report.Source{c.errorSource()}, Err: &textfile.Error{Name: c.in.name, Line: c.Line, Err: fmt.Errorf(format, args...)}}
}

// refuse is like errorf, for an error that the flag of an option avoids.
func (c candidate) refuse(o *specs.Option, format string, args ...any) *report.SourceError {
	e := c.errorf(format, args...)
	e.Option = o.Name
	return e
}

// errorSource is like source, but points at the key of a value that is not valid.
func (c candidate) errorSource() report.Source {
	s := c.source()
	if s.Text == "" && s.File == c.in.name {
		if line, column := c.in.locate(s.Line, "", c.Key.Name); line == s.Line {
			s.Column = column
		}
		s.Column = max(s.Column, 1)
	}
	return s
}

// Blame returns the error with the sources of the values that it is about, or nil if no
// file gives any of them. Unless the error says which durations it is about, that is the flag.
func Blame(sources []report.Source, flag string, err error) *report.SourceError {
	var flags []string
	if e, ok := errors.AsType[*murphi.DurationError](err); ok {
		flags = slices.Clone(e.Flags)
	}
	var blamed []report.Source
	for _, flag := range append(flags, flag) {
		blamed = withSource(blamed, filter(sources, func(s report.Source) bool { return s.Flags[flag] != "" })...)
	}
	if blamed == nil {
		return nil
	}
	// An overlay comes first, since its base was probably valid without it.
	layer := func(s report.Source) int {
		return slices.IndexFunc(sources, func(t report.Source) bool { return t.File == s.File })
	}
	slices.SortStableFunc(blamed, func(a, b report.Source) int { return layer(b) - layer(a) })
	s := blamed[0]
	return &report.SourceError{Sources: blamed, Err: fmt.Errorf("%s:%d: %s %s: %w", s.File, s.Line, phrase.Quote(s.Key), s.Value, err)}
}

// withSource adds the sources whose places a list does not have yet.
func withSource(all []report.Source, more ...report.Source) []report.Source {
	return firsts(slices.Concat(all, more), func(s report.Source) [4]any { return [4]any{s.File, s.Line, s.Column, s.Option} })
}

// source returns the place to edit in order to change the value. For a constant or a
// variable, that is its definition.
func (c candidate) source() report.Source {
	s := report.Source{File: c.in.name, Line: c.Line, Key: c.shownKey(), Path: c.in.shownPath(c.Setting), Job: c.Job}
	if c.option == nil {
		return s
	}
	s.Option = c.option.Name
	if !c.isValid() {
		return s
	}
	m, in := c.meaning(), c.in
	s.Text = c.Value
	s.Value = cmp.Or(c.duration(), m.value)
	s.Flags = map[string]string{}
	maps.Copy(s.Flags, m.implied)
	maps.Copy(s.Flags, m.flags)
	if isDuration(*c.option) {
		s.Unit = cmp.Or(c.unit, c.option.Unit)
	}
	e := c.Expression
	if d := c.definition; d.Setting != nil {
		in, e = d.in, nil
		s.File = d.in.name
		s.Line = d.Line
		s.Key = candidate{located: d}.shownKey()
		s.Path = d.in.shownPath(d.Setting)
	} else if e != nil {
		s.Line = e.Line
		s.Text = e.Text
		s.Key = cmp.Or(e.Name, s.Key)
		if c.Kind == configfile.Fallback && c.Variable != "" { // a string with a placeholder
			s.Text, e = c.Value, nil
		}
	} else if c.Kind == configfile.Call {
		s.Text = ""
	}
	hasOffset := e != nil && in.Code && e.Offset >= 0
	if hasOffset && s.Text != "" && strings.HasPrefix(in.text[min(e.Offset, len(in.text)):], s.Text) {
		s.Line, s.Column = position(in.text[:e.Offset])
	} else {
		s.Line, s.Column = in.locate(s.Line, strings.TrimPrefix(s.Key, concealed), s.Text)
	}
	if value, err := time.ParseDuration(c.duration()); err == nil {
		s.Notation = notation(s.Text, s.Unit, value, e)
	}
	return s
}

// maxContinuation is the number of lines after its key on which a value may stand.
const maxContinuation = 3

// locate returns the position of a value that stands on a line or just after it. The
// column is 0 if the file does not hold that very text, as with an escape.
func (f *file) locate(line int, key, value string) (_, column int) {
	first := min(max(line, 1), len(f.lines))
	lines := atMost(1+maxContinuation+strings.Count(value, "\n"), f.lines[first-1:])
	text := strings.Join(lines, "\n")
	from := max(0, indexWord(lines[0], key[strings.LastIndexByte(key, '.')+1:]))
	i := indexWord(text[from:], value)
	if i < 0 {
		return line, 0
	}
	below, column := position(text[:from+i])
	return first + below - 1, column
}

// position returns the line and column just after a text.
func position(before string) (line, column int) {
	return 1 + strings.Count(before, "\n"), 1 + utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:])
}

// indexWord returns the first index of word at which it is not part of a longer word or number.
func indexWord(text, word string) int {
	word = strings.ToValidUTF8(word, "")
	isInWord := func(i int) bool { return i >= 0 && i < len(text) && wordByte.MatchString(text[i:i+1]) }
	for from := 0; word != ""; from++ {
		offset := strings.Index(text[from:], word)
		if offset < 0 {
			break
		}
		from += offset
		if !isInWord(from-1) && !isInWord(from+len(word)) {
			return from
		}
	}
	return -1
}

var wordByte = regexp.MustCompile(`\w`)

var (
	numberAndUnit = regexp.MustCompile(`^[\d_.]+( ?)([a-z]*)$`)
	goSuffixes    = []string{"ms", "s", "m", "min", "h", "d"}
)

// notation returns how the file writes a duration, whose text and value are given.
func notation(text, unit string, value time.Duration, e *configfile.Expression) report.Notation {
	if e != nil && e.Count != nil && e.Count.Sign() > 0 {
		step := new(big.Rat).Quo(big.NewRat(int64(value), 1), e.Count)
		if !step.IsInt() || !step.Num().IsInt64() {
			return report.Notation{}
		}
		return report.Notation{Form: report.CountForm, Step: time.Duration(step.Num().Int64()), Before: e.Before, After: e.After}
	}
	match := numberAndUnit.FindStringSubmatch(text)
	switch {
	case match != nil && !slices.Contains(goSuffixes, match[2]) || match != nil && match[1] != "":
		step, _ := Duration("1"+match[2], unit)
		d, _ := time.ParseDuration(step)
		return report.Notation{Form: report.CountForm, Step: d, After: match[1] + match[2]}
	case match != nil:
		return report.Notation{Form: report.UnitForm, Step: time.Millisecond, After: match[2]}
	case e != nil && e.Count != nil: // 0 times something
		return report.Notation{}
	case strings.HasPrefix(strings.ToUpper(text), "P"):
		return report.Notation{Form: report.ISOForm, Step: time.Millisecond}
	case strings.Contains(text, ":"):
		return report.Notation{Form: report.ClockForm, Step: time.Millisecond}
	}
	return report.Notation{Form: report.UnitForm, Step: time.Millisecond, After: "s"}
}
