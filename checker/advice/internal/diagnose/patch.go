package diagnose

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker/config/configfile"
	"lockcheck/checker/plan/subject"
	"lockcheck/checker/report"
	"lockcheck/checker/request"
	"lockcheck/model/textfile"
	"lockcheck/specs"
)

// A patch is a set of edits to the unchanged files. Its methods return copies.
type patch struct {
	edits map[slot]edit
	// abstract makes new edits give values and not texts. That is for a notation that is too
	// coarse for the values that pass.
	abstract bool
}

type edit struct {
	report.Edit
	slot  slot
	value string // as a flag takes it
	check string // the name of the check that needs it
}

// with returns the patch with e as the edit of its slot. If e restores the file's own text, the
// slot has no edit any more.
func (p patch) with(e edit) patch {
	if old, ok := p.edits[e.slot]; ok && old.To == e.To {
		return p
	}

	edits := map[slot]edit{}
	maps.Copy(edits, p.edits)
	restoresText := e.To == e.slot.holder().Text && (e.Verbatim || e.Keep != "")
	if restoresText {
		delete(edits, e.slot)
	} else {
		edits[e.slot] = e
	}
	return patch{edits, p.abstract}
}

func (p patch) sameEdits(other patch) bool { return maps.Equal(p.edits, other.edits) }

// sorted returns the edits in the order of a check's files and their lines, and then the others.
func (p patch) sorted(m *member) []edit {
	layer := func(e edit) uint { return uint(m.layer(e.At.File)) } // -1 sorts last
	return slices.SortedFunc(maps.Values(p.edits), func(a, b edit) int {
		return cmp.Or(
			cmp.Compare(layer(a), layer(b)),
			cmp.Compare(a.At.File, b.At.File),
			cmp.Compare(a.At.Line, b.At.Line),
			cmp.Compare(a.At.Column, b.At.Column),
			cmp.Compare(b.From, a.From),
			cmp.Compare(a.Name, b.Name),
			cmp.Compare(a.slot.option, b.slot.option),
		)
	})
}

// set gives an option a duration in all its slots. shorter says that d is below the current value.
func (m *member) set(p patch, o specs.Option, d time.Duration, shorter bool, note string) patch {
	slots := m.slots(o)
	if !p.abstract {
		for _, s := range slots {
			d = s.round(d, shorter)
		}
	}

	for _, s := range slots {
		e := m.newEdit(s, formatDuration(d))
		e.Note = note
		e.To, e.Verbatim = m.spell(s, d, p.abstract)
		if !e.Verbatim {
			e.Name = m.optionName(s)
		}
		p = p.with(e)
	}
	return p
}

// newEdit returns an edit that gives a slot a value, but has no text for the file yet.
func (m *member) newEdit(s slot, value string) edit {
	return edit{Edit: report.Edit{Setting: s.Setting, Keep: s.keep}, slot: s, value: value, check: m.Name}
}

// round returns a duration that the slot's notation can write: 90s becomes 2 minutes in
// Duration.ofMinutes(1). It rounds in the direction of the change, and never to zero.
func (s slot) round(d time.Duration, shorter bool) time.Duration {
	step := s.notation.Step
	stepOfConstant := s.derived && step != time.Second // as in 8 * tick, which the user can rewrite
	if step <= 0 || d%step == 0 || stepOfConstant {
		return d
	}

	d = d.Truncate(step)
	if !shorter || d == 0 {
		d += step
	}
	return d
}

// spell writes a duration for a slot, in the file's own notation if it can. verbatim says that the
// text can replace the slot's as it is. For abstract, see [patch].
func (m *member) spell(s slot, d time.Duration, abstract bool) (text string, verbatim bool) {
	if s.keep != "" && !s.editable() { // the notation is that of a shared definition, not of this use
		return formatDuration(d), false
	}
	if written, ok := s.notation.Write(d); ok && !abstract {
		return written, s.editable()
	}

	// A special value such as -1 shows no notation, but the option may have a unit.
	option, _ := m.option(s.option)
	unit := durationOrZero("1" + option.Unit)
	fitsUnit := unit > 0 && d%unit == 0
	if s.notation.Step == 0 && fitsUnit {
		return strconv.FormatInt(int64(d/unit), 10), s.editable() && !abstract
	}
	return formatDuration(d), false
}

// setWord gives an option a count or one of its listed values in all its slots.
func (m *member) setWord(p patch, o specs.Option, word string) patch {
	for _, s := range m.slots(o) {
		e := m.newEdit(s, word)
		e.To = inCaseOf(s.holder().Text, word)
		e.Verbatim = s.editable() && !p.abstract
		p = p.with(e)
	}
	return p
}

// errOverlap is the error of two edits that give one text different values.
var errOverlap = errors.New("the edits overlap")

// request returns the check's request with a patch applied. Verbatim edits change copies of the
// files. The other edits become flags, which override the files.
func (m *member) request(p patch) (request.Request, error) {
	req := m.Request
	req.Params = subject.Merged(req.Params, nil)
	req.ConfigFiles = slices.Clone(req.ConfigFiles)

	byFile := map[string][]edit{}
	for _, e := range p.sorted(m) {
		if e.Verbatim {
			byFile[e.At.File] = append(byFile[e.At.File], e)
		} else if m.readsSlot(e.slot) {
			req.Params[e.slot.option] = e.value
		}
	}

	for i, file := range req.ConfigFiles {
		original, err := m.texts.read(file)
		if err != nil {
			return req, err
		}
		edited, err := replace(original, byFile[file.Name])
		if err != nil {
			return req, err
		}
		req.ConfigFiles[i].Text = append([]byte{}, edited...) // nil would read the file
	}
	return req, nil
}

// replace applies sorted edits to the text of their file.
func replace(text string, edits []edit) (string, error) {
	var b strings.Builder
	copied := 0
	for i, e := range edits {
		repeatsPrevious := i > 0 && e.At == edits[i-1].At && e.To == edits[i-1].To
		if repeatsPrevious {
			continue
		}

		start := offset(text, e.At)
		if start < copied || !strings.HasPrefix(text[start:], e.Text) {
			return "", errOverlap
		}
		b.WriteString(text[copied:start] + e.To)
		copied = start + len(e.Text)
	}
	return b.String() + text[copied:], nil
}

// offset returns the byte offset of a line and column in text, or the end if there is no such place.
func offset(text string, at report.Place) int {
	line, column := 1, 1
	for i, r := range text {
		if line == at.Line && column == at.Column {
			return i
		}
		column++
		if r == '\n' {
			line, column = line+1, 1
		}
	}
	return len(text)
}

// A fileCache holds the decoded text of each file, so that all checks see the same one.
type fileCache map[string]string

func (c fileCache) read(f request.ConfigFile) (string, error) {
	if text, ok := c[f.Name]; ok {
		return text, nil
	}
	var text []byte
	var err error
	if f.Text == nil {
		text, err = textfile.ReadFile(f.Name, configfile.MaxSize)
	} else {
		text, err = textfile.Decode(f.Name, f.Text)
	}
	if err == nil {
		c[f.Name] = string(text)
	}
	return string(text), err
}

// formatDuration writes a duration in one unit, which every product accepts.
func formatDuration(d time.Duration) string {
	notation := report.Notation{Form: report.UnitForm, Step: time.Millisecond, After: "s"}
	if d >= 10*time.Minute {
		notation.After = "m"
	}
	if written, ok := notation.Write(d); ok {
		return written
	}
	return d.String()
}

// durationOrZero returns 0 for anything but a duration.
func durationOrZero(text string) time.Duration {
	d, _ := time.ParseDuration(text)
	return d
}
