package batch

import (
	"fmt"
	"slices"
	"strings"

	"lockcheck/checker/compare/suite"
	"lockcheck/checker/config/configfile"
	"lockcheck/checker/report"
	"lockcheck/checker/report/phrase"
)

// predatesPlace reports whether the suite lacks a place only because the release that wrote it did not
// pin that kind. Such a place fails no gate, and the checks read it as they would without pins.
func (g *pinGroup) predatesPlace(place report.Occurrence) bool {
	id := g.idOf(place)
	isItsPin := func(pin suite.Pin) bool { return pin.Protocol == g.protocol && id == idOfPin(pin) }
	return place.Since > g.pinsVersion() && !slices.ContainsFunc(g.gate.Pins, isItsPin)
}

func (g *pinGroup) pinsVersion() int {
	// The pin of a call's lease shows the version too, in case the user has removed that.
	isOfCall := func(pin suite.Pin) bool { return strings.Contains(pin.Key, report.CallPlace) }
	if g.gate.PinsVersion == 0 && slices.ContainsFunc(g.gate.Pins, isOfCall) {
		return report.PinsLeases
	}
	return g.gate.PinsVersion
}

// PinWarnings names the places that an earlier release did not pin. They fail no check. Call it after [Batch.Validate].
func (b *Batch) PinWarnings() []string { return b.pinWarnings }

// predatesKeys reports whether a pin may stand for a lock with any key, because its writer stored none. One that
// keeps a lock out of its check may not, since a real lock could then take the place of a marker.
func (g *pinGroup) predatesKeys(pin suite.Pin) bool {
	keepsOut := pin.Text != suite.Read && !strings.HasSuffix(pin.Text, outsideChecks)
	return g.pinsVersion() < report.PinsArguments && !keepsOut
}

// isObsolete reports whether a pin ignores a sample, which is no longer a place.
func isObsolete(pin suite.Pin) bool {
	return pin.Text != suite.Read && strings.Contains(pin.Key, "."+configfile.SampleKey+".")
}

// hideSecrets renames the pins that have part of a password where today's places have ***. It changes the
// suite's own list, so that no message prints the old names.
func (g *pinGroup) hideSecrets(found []report.Occurrence) {
	stored := g.stored()
	for _, place := range found {
		id := g.idOf(place)
		before, after, isHidden := strings.Cut(id.key, "***")
		i := slices.IndexFunc(g.gate.Pins, func(pin suite.Pin) bool {
			hasSecret := strings.HasPrefix(pin.Key, before) && strings.HasSuffix(pin.Key, after) && !strings.Contains(pin.Key, "***")
			return isHidden && pin.Protocol == g.protocol && pin.File == id.file && hasSecret
		})
		if i >= 0 && stored[id] == "" {
			g.gate.Pins[i].Key = id.key
		}
	}
}

func missingPinWarning(place report.Occurrence, gate suite.Gate) string {
	subject := "this line"
	if place.IsLock {
		subject = "this lock"
	}
	return fmt.Sprintf("%s:%d: %s has no pin yet; add it with lockcheck compare %s --update-pins", place.File, place.Line, subject, phrase.Shell(gate.File))
}
