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
	whole, err := m.plan(p)
	if err != nil {
		return p
	}
	for _, base := range m.lowerLayers() {
		edited := slices.ContainsFunc(p.sorted(base), func(e edit) bool { return base.layer(e.At.File) >= 0 })
		if !edited || !base.affectedBy(p) || base.isSound(ctx, p) {
			continue
		}
		if _, err := base.plan(patch{}); err != nil { // it is not deployed by itself
			continue
		}
		req, _ := base.resolve(p) // affectedBy has read the files
		note := "for deployments without " + phrase.Quote(m.Request.ConfigFiles[len(base.Request.ConfigFiles)].Name)
		for _, o := range m.tunable(m.sources()) {
			if d := valueOf(whole, o.Flag); d != parse(req.Params[o.Flag]) && base.slots(o)[0] != m.slots(o)[0] {
				p = base.set(p, o, d, false, note)
			}
		}
	}
	return p
}

// lowerLayers returns the check without its last file, without its last two and so on, as far as
// the files that it drops override a value or a default of the others.
func (m *member) lowerLayers() []*member {
	if m.bases != nil {
		return m.bases
	}
	m.bases = []*member{}
	for n := len(m.Request.ConfigFiles) - 1; n > 0; n-- {
		c := *m.Check
		c.Request.ConfigFiles = c.Request.ConfigFiles[:n]
		if base := (&member{Check: &c, texts: m.texts}); base.sources() != nil && m.overlays(base) {
			m.bases = append(m.bases, base)
		}
	}
	return m.bases
}

// overlays reports whether the check's further files set options where the base has its own. A
// server's file beside a client's does not.
func (m *member) overlays(base *member) bool {
	for _, s := range m.sources() {
		if o, _ := m.option(s.Option); base.layer(s.File) < 0 && base.slots(o)[0].At != (report.Place{}) {
			return true
		}
	}
	return false
}

// isSound reports whether the patched settings are valid, and nothing better is recommended.
func (m *member) isSound(ctx context.Context, p patch) bool {
	if _, err := m.plan(p); err != nil {
		return false
	}
	t := m.tolerances(ctx, p)
	return t == nil || t.Recommendation == nil || t.Recommendation.Keep
}
