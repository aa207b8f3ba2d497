package syntax

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// parseBound reads the latest bound of a delay.
func parseBound(t *testing.T, text string) (*Bound, Diagnostics) {
	t.Helper()
	m, ds := Parse(&Source{Text: "rule --! delay [0, " + text + "]\nbegin end"})
	if ds.HasErrors() {
		return nil, ds
	}
	return m.Items[0].(*Rule).Ann.Delay.Latest, nil
}

func TestBounds(t *testing.T) {
	for text, want := range map[string]bool{
		"0": true, "inf": true, "TTL": true, "30s": true, "1h30m": true, "1.5ms": true, "10µs": true, "1%": true, "TTL/3": true,
		"-(A + B) * 2 - C": true, "MAX_1": true, "--A": true, strings.Repeat("A+", 99) + "A": true, strings.Repeat("(", 99) + "A" + strings.Repeat(")", 99): true,
		"": false, "ttl": false, "1x": false, "1.": false, "1.2.3s": false, "A B": false, "A +": false, "(A": false, "A)": false, "A % B": false,
		"1 s": false, "inf + 1": false, "1%1s": false, "1s2": false, "1s2%": false, "*A": false, "()": false,
		strings.Repeat("A+", 100) + "A": false, strings.Repeat("-", 100) + "A": false, strings.Repeat("(", 1e4): false,
	} {
		if _, ds := parseBound(t, text); ds.HasErrors() == want {
			t.Errorf("bound %q: accepted %v, want %v %v", text, !want, want, ds)
		}
	}
}

// TestBoundPrinting: what is written is read as the same tree, and parentheses
// stand only where they are needed.
func TestBoundPrinting(t *testing.T) {
	for text, want := range map[string]string{
		"A-B-C":           "A - B - C",
		"A-(B-C)":         "A - (B - C)",
		"(A*B)/C":         "A*B/C",
		"A*(B/C)":         "A*(B/C)",
		"-A*B":            "-A*B",
		"-(A*B)":          "-(A*B)",
		"-(-(A))":         "--A",
		"TTL*(1 + DRIFT)": "TTL*(1 + DRIFT)",
		"((1h30m))+1.50s": "1h30m + 1.50s",
	} {
		b, ds := parseBound(t, text)
		if ds.HasErrors() || b.String() != want {
			t.Errorf("%s is printed as %v, want %s %v", text, b, want, ds)
			continue
		}
		again, _ := parseBound(t, want)
		if diff := cmp.Diff(b, again, sameTree); diff != "" {
			t.Error(diff)
		}
	}
}

// TestBoundPlaces: a part of an expression knows where it stands.
func TestBoundPlaces(t *testing.T) {
	const text = "rule --! delay [0, -(AB + 1s) * C]\nbegin end"
	m := mustParse(t, "places", text)
	b := m.Items[0].(*Rule).Ann.Delay.Latest
	for want, at := range map[string]*Bound{"-(AB + 1s": b.X, "AB + 1s": b.X.X, "1s": b.X.X.Y, "C": b.Y} {
		if got := text[at.Start.Col-1 : at.End.Col-1]; got != want {
			t.Errorf("the place of %s is that of %q", at, got)
		}
	}
}
