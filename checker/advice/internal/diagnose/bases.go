package diagnose

import (
	"context"
	"slices"

	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// protectBases extends a patch that changes a file below an overlay. That file may be deployed
// without the overlay too, where a longer deadline would meet the short lease that the overlay
// hides. So it gets the overlay's values as well, unless it is sound without them.
func (m *member) protectBases(ctx context.Context, p patch) patch {
	overlaid, err := m.plan(p)
	if err != nil {
		return p
	}

	for _, base := range m.lowerLayers() {
		if !base.harmedBy(ctx, p) {
			continue
		}
		baseRequest, _ := base.resolve(p) // harmedBy has read the files
		overlay := m.Request.ConfigFiles[len(base.Request.ConfigFiles)]
		note := "for deployments without " + phrase.Quote(overlay.Name)
		for _, option := range m.tunable(m.sources()) {
			value := valueOf(overlaid, option.Flag)
			if value == durationOrZero(baseRequest.Params[option.Flag]) {
				continue
			}
			overridden := base.slots(option)[0] != m.slots(option)[0]
			if overridden {
				p = base.set(p, option, value, false, note)
			}
		}
	}
	return p
}

// harmedBy reports whether a patch edits the check's files and leaves their settings unsound.
// Files that were invalid before do not count, since they cannot be deployed by themselves.
func (m *member) harmedBy(ctx context.Context, p patch) bool {
	edited := slices.ContainsFunc(p.sorted(m), func(e edit) bool { return m.layer(e.At.File) >= 0 })
	if !edited || !m.affectedBy(p) || m.isSound(ctx, p) {
		return false
	}
	_, err := m.plan(patch{})
	return err == nil
}

// lowerLayers returns the check without its last file, without its last two and so on, as far as
// the files that it drops override a value or a default of the others.
func (m *member) lowerLayers() []*member {
	if m.bases != nil {
		return m.bases
	}

	m.bases = []*member{}
	for n := len(m.Request.ConfigFiles) - 1; n > 0; n-- {
		check := *m.Check
		check.Request.ConfigFiles = check.Request.ConfigFiles[:n]
		base := &member{Check: &check, texts: m.texts}
		if base.sources() != nil && m.overlays(base) {
			m.bases = append(m.bases, base)
		}
	}
	return m.bases
}

// overlays reports whether a file that base lacks sets an option that has a place in the files of
// base. A production profile does that. A server's file beside a client's does not.
func (m *member) overlays(base *member) bool {
	for _, source := range m.sources() {
		if base.layer(source.File) >= 0 {
			continue
		}
		option, _ := m.option(source.Option)
		hasPlaceInBase := base.slots(option)[0].At != report.Place{}
		if hasPlaceInBase {
			return true
		}
	}
	return false
}

// isSound reports whether the patched settings are valid, and nothing better is recommended. A base
// file that is not sound gets the values of its overlay too.
func (m *member) isSound(ctx context.Context, p patch) bool {
	if _, err := m.plan(p); err != nil {
		return false
	}
	advice := recommendationOf(m.tolerances(ctx, p))
	return advice == nil || advice.Keep
}
