package batch

import (
	"fmt"
	"regexp"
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

// isObsolete reports whether a pin is about a sample or a schema, which is no longer a place.
func isObsolete(pin suite.Pin) bool {
	isSample := pin.Text != suite.Read && strings.Contains(pin.Key, "."+configfile.SampleKey+".")
	return isSample || strings.HasPrefix(pin.Key, report.SchemaKind+"/")
}

// migratePins gives the pins before [report.PinsTried] today's names and values, which cover no text that may
// be a password. It changes the suite's own list, so that no message prints the old ones.
func (g *pinGroup) migratePins(found []report.Occurrence) {
	if g.pinsVersion() >= report.PinsTried {
		return
	}
	isPlace := map[pinID]bool{}
	for _, place := range found {
		isPlace[g.idOf(place)] = true
	}

	var loaded []report.Occurrence
	for _, place := range found {
		id, hidesText := g.idOf(place), oldNames(place.Key)
		i := slices.IndexFunc(g.gate.Pins, func(pin suite.Pin) bool { return pin.Protocol == g.protocol && idOfPin(pin) == id })
		if i < 0 {
			i = slices.IndexFunc(g.gate.Pins, func(pin suite.Pin) bool {
				return pin.Protocol == g.protocol && pin.File == id.file && !isPlace[idOfPin(pin)] && hidesText(pin.Key)
			})
		}
		if i < 0 {
			continue
		}

		pin := &g.gate.Pins[i]
		pin.Key = id.key
		value, isOutside := strings.CutSuffix(strings.TrimPrefix(pin.Text, suite.Ignored+" "), outsideChecks)
		if place.HadValue != nil && place.HadValue(value) {
			pin.Text = strings.Replace(pin.Text, value, place.Value, 1)
		}
		if place.IsLoaded && isOutside { // no check read such a file
			loaded = append(loaded, place)
		}
	}
	g.gate.Pins = g.pinsWithout(loaded)
}

// clipped matches the end of a long condition, whose digest depends on the strings that it had.
var clipped = regexp.MustCompile(`, [^,]*\.\.\. sha256:\w+`)

// oldNames returns a test for the names that a place may have had, with text where it now has ***.
func oldNames(key string) func(string) bool {
	key = repetition.ReplaceAllString(key, "")
	pattern := regexp.MustCompile("^" + strings.ReplaceAll(regexp.QuoteMeta(key), `\*\*\*`, ".*") + `(?: \(\d+\))?$`)
	return func(old string) bool {
		path, _, _ := strings.Cut(key, ", ")
		return strings.Contains(key, "***") && (pattern.MatchString(old) || clipped.MatchString(old) && strings.HasPrefix(old, path+", "))
	}
}

func missingPinWarning(place report.Occurrence, gate suite.Gate) string {
	subject := "this line"
	if place.IsLock {
		subject = "this lock"
	}
	return fmt.Sprintf("%s:%d: %s has no pin yet; add it with lockcheck compare %s --update-pins", place.File, place.Line, subject, phrase.Shell(gate.File))
}
