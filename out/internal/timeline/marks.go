package timeline

import (
	"slices"
	"strconv"

	"lockcheck/out/internal/prose"
	"lockcheck/out/internal/scene"
	"lockcheck/out/internal/sequence"
)

// boxOf returns the mark of a party's steps at one instant. It names the steps that have a
// keyword. An outcome without one gets its sentence, as does the last step of a box that would be
// empty. The other steps are left to the captions, because a bare number says nothing.
func (b *builder) boxOf(steps []*scene.Step) (box sequence.Box) {
	const sentenceColumns, sentenceLines = 14, 3
	for i, step := range steps {
		tone := sequence.ToneOf(b.scene, step)
		moreProminent := tone.Width > box.Width || (tone.Width == box.Width && step.Key)
		if moreProminent {
			box.Tone = tone
		}
		if step.Final {
			box.Lines = append(box.Lines, sequence.Line{Text: step.Outcome, Bold: true})
		}

		number := strconv.Itoa(step.Index) + ". "
		wouldBeEmpty := i == len(steps)-1 && len(box.Lines) == 0
		if keyword := b.keyword(step); keyword != "" {
			box.Lines = append(box.Lines, sequence.Line{Text: number + keyword})
		} else if step.Final || wouldBeEmpty {
			for _, line := range prose.WrapAtMost(number+b.scene.Caption(step), sentenceColumns, sentenceLines) {
				box.Lines = append(box.Lines, sequence.Line{Text: line})
			}
		}
	}
	return box
}

// keyword names a step in a word or two if it is a fault, or concerns the data or who has the lock.
// It returns "" for other steps.
func (b *builder) keyword(step *scene.Step) string {
	if access := b.accessKeyword(step); access != "" {
		return access
	}

	expires := func(bar Bar) bool { return bar.expires && bar.To == step.Index }
	resumes := func(p scene.Interval) bool { return p.Ended && p.To == step.Index && p.Note != "crashed" }
	switch {
	case step.Fault != "":
		return prose.Truncate(step.Fault, 24)
	case slices.ContainsFunc(b.bars, expires):
		return "expiry"
	case slices.ContainsFunc(b.scene.Pauses, resumes):
		return "resumes"
	}
	return b.lockKeyword(step)
}

// accessKeyword names a write or read that reaches storage, or returns "".
func (b *builder) accessKeyword(step *scene.Step) string {
	for _, write := range b.writes {
		if write.Step != step.Index {
			continue
		}
		if write.Accepted {
			return b.name(write.Client) + "'s write"
		}
		return b.name(write.Client) + "'s write, rejected"
	}

	if reader := b.scene.Reader(b.report, step); reader != "" {
		return b.name(reader) + "'s read"
	}
	return ""
}

// lockKeyword names a step in which a node stores a key, the lock gets a holder, or a client
// starts or stops acting as the holder. It returns "" for other steps.
func (b *builder) lockKeyword(step *scene.Step) string {
	before, after := step.Index-1, step.Index
	key := scene.NoteAfter(b.scene.Keys, step.Lane, after)
	if key != "" && key != scene.NoteAfter(b.scene.Keys, step.Lane, before) {
		return b.name(key) + "'s key"
	}

	belief := b.scene.Belief
	for _, client := range belief.Clients {
		if belief.Holds[after][client] && !belief.Holds[before][client] {
			return "grant to " + b.name(client)
		}
	}

	party := b.scene.Parties[step.Lane].Name
	believed, believes := belief.Believes[before][party], belief.Believes[after][party]
	switch {
	case !believed && belief.Mark(party, after) == scene.Stale: // it does not have the lock
		return "starts work"
	case believes && !believed:
		return "acquires"
	case believed && !believes:
		return "stops work"
	}
	return ""
}

// name returns a client's name, short enough for a mark.
func (b *builder) name(client string) string { return b.scene.ShortName(client, 12) }
