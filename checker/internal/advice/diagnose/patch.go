package diagnose

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/internal/config/configfile"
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
	check string // that needs it
}

func (p patch) with(e edit) patch {
	edits := map[slot]edit{}
	maps.Copy(edits, p.edits)
	if old, ok := edits[e.slot]; ok && old.To == e.To {
		return p
	}
	edits[e.slot] = e
	if e.To == e.slot.holder().Text && (e.Verbatim || e.Keep != "") {
		delete(edits, e.slot)
	}
	return patch{edits, p.abstract}
}

// sorted returns the edits in the order of a check's files and their lines, and then the others.
func (p patch) sorted(m *member) []edit {
	layer := func(e edit) uint { return uint(m.layer(e.At.File)) }
	return slices.SortedFunc(maps.Values(p.edits), func(a, b edit) int {
		return cmp.Or(cmp.Compare(layer(a), layer(b)), cmp.Compare(a.At.File, b.At.File), a.At.Line-b.At.Line, a.At.Column-b.At.Column,
			cmp.Compare(b.From, a.From), cmp.Compare(a.Name, b.Name), cmp.Compare(a.slot.option, b.slot.option))
	})
}

// set gives an option a duration in all its slots. A notation that cannot write it rounds it in
// the direction of the change, unless its step is only that of a constant, as in 8 * tick.
func (m *member) set(p patch, o specs.Option, d time.Duration, shorter bool, note string) patch {
	slots := m.slots(o)
	for _, s := range slots {
		if step := s.notation.Step; step > 0 && !p.abstract && d%step != 0 && (!s.derived || step == time.Second) {
			d = d.Truncate(step)
			if !shorter || d == 0 {
				d += step
			}
		}
	}
	for _, s := range slots {
		e := edit{Edit: report.Edit{Setting: s.Setting, To: text(d), Note: note, Keep: s.keep}, slot: s, value: text(d), check: m.Name}
		written, writable := s.notation.Write(d)
		own, _ := m.option(s.option)
		switch unit := parse("1" + own.Unit); {
		case s.keep != "" && !s.editable(): // the notation is that of the definition
		case writable && !p.abstract:
			e.To, e.Verbatim = written, s.editable()
		case unit > 0 && d%unit == 0 && s.notation.Step == 0: // a special value such as -1 shows no notation
			e.To, e.Verbatim = strconv.FormatInt(int64(d/unit), 10), s.editable() && !p.abstract
		}
		if !e.Verbatim {
			e.Name = m.optionName(s)
		}
		p = p.with(e)
	}
	return p
}

// setWord gives an option a count or one of its listed values in all its slots.
func (m *member) setWord(p patch, o specs.Option, word string) patch {
	for _, s := range m.slots(o) {
		e := edit{Edit: report.Edit{Setting: s.Setting, To: inCaseOf(s.holder().Text, word), Keep: s.keep}, slot: s, value: word, check: m.Name}
		e.Verbatim = s.editable() && !p.abstract
		p = p.with(e)
	}
	return p
}

// errOverlap is the error of two edits that give one text different values.
var errOverlap = errors.New("the edits overlap")

// request returns the check's request with a patch applied.
func (m *member) request(p patch) (request.Request, error) {
	req := m.Request
	req.Params, req.ConfigFiles = subject.Merged(req.Params, nil), slices.Clone(req.ConfigFiles)
	edits := p.sorted(m)
	for _, e := range edits {
		if !e.Verbatim && m.has(e.slot) {
			req.Params[e.slot.option] = e.value
		}
	}
	for i := range req.ConfigFiles {
		f := &req.ConfigFiles[i]
		text, err := m.texts.read(*f)
		if err != nil {
			return req, err
		}
		own := slices.DeleteFunc(slices.Clone(edits), func(e edit) bool { return !e.Verbatim || e.At.File != f.Name })
		if text, err = replace(text, own); err != nil {
			return req, err
		}
		f.Text = append([]byte{}, text...) // nil would read the file
	}
	return req, nil
}

// replace applies sorted edits to the text of their file.
func replace(text string, edits []edit) (string, error) {
	var b strings.Builder
	done := 0
	for i, e := range edits {
		if i > 0 && e.At == edits[i-1].At && e.To == edits[i-1].To {
			continue
		}
		start := offset(text, e.At)
		if start < done || !strings.HasPrefix(text[start:], e.Text) {
			return "", errOverlap
		}
		b.WriteString(text[done:start] + e.To)
		done = start + len(e.Text)
	}
	return b.String() + text[done:], nil
}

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

// text writes a duration in one unit, which every product accepts.
func text(d time.Duration) string {
	unit := "s"
	if d >= 10*time.Minute {
		unit = "m"
	}
	if written, ok := (report.Notation{Form: report.UnitForm, Step: time.Millisecond, After: unit}).Write(d); ok {
		return written
	}
	return d.String()
}

// parse returns 0 for anything but a duration.
func parse(text string) time.Duration {
	d, _ := time.ParseDuration(text)
	return d
}
