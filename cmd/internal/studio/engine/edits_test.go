package engine

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"lockcheck/specs"
)

// applied returns a text with edits, as the editor makes them.
func applied(text string, edits []Edit) string {
	units := utf16.Encode([]rune(text))
	lastFirst := func(a, b Edit) int { return b.From - a.From }
	for _, edit := range slices.SortedFunc(slices.Values(edits), lastFirst) {
		units = slices.Replace(units, edit.From, edit.To, utf16.Encode([]rune(edit.Insert))...)
	}
	return string(utf16.Decode(units))
}

func TestAnAppliedRepairMakesTheTextSafe(t *testing.T) {
	request := CheckRequest{Setup: Setup{Source: specs.Starter, Faults: "pause=1"}, Brief: true, Explain: true}
	edits := askFor[Check](t, OpCheck, request).Remedies[0].Edits
	request.Setup.Source, request.Explain = applied(specs.Starter, edits), false
	if verdict := askFor[Check](t, OpCheck, request).Verdict; verdict != "safe" {
		t.Errorf("%s after %+v", verdict, edits)
	}
}

func TestEditsSpellValuesAsTheLanguageDoes(t *testing.T) {
	const text = `-- 🔒 é
--! duration TTL 30s "lease"
--! duration RENEW 10s "interval" implies renewal=true
--! duration GRACE (TTL + 1s)/3 "formula"
--! duration LIMIT never "optional"
type guard_t: enum { none, reject_lower, checked_ };
const
  GUARD: none;  --! param guard "guard"
  N: 1;  --! param n 1..3 "number"
  RENEWAL: false;  --! param renewal "renewal"
var x: boolean; startstate x := false; end; rule begin x := !x; end;
`
	for repair, changes := range map[string][]string{
		"guard=reject-lower n=3": {"GUARD: none", "GUARD: reject_lower", "N: 1", "N: 3"},
		"guard=checked":          {"GUARD: none", "GUARD: checked_"},
		"ttl=1m":                 {"TTL 30s", "TTL 1m"},
		"renew=5s":               {"RENEW 10s", "RENEW 5s", "RENEWAL: false", "RENEWAL: true"},
		"grace=5s":               nil,
		"limit=5s":               nil,
	} {
		edits := new(Engine).editsFor(&CheckRequest{Setup: Setup{Source: text}}, paramsOf(repair))
		if got := applied(text, edits); got != strings.NewReplacer(changes...).Replace(text) {
			t.Errorf("%s gives:\n%s", repair, got)
		}
	}
}

func TestAParameterOfALibraryPartHasNoEdit(t *testing.T) {
	request := &CheckRequest{Setup: Setup{Source: askFor[File](t, OpSource, SourceRequest{Spec: "ttl"}).Text}}
	if edits := new(Engine).editsFor(request, paramsOf("guard=reject-lower renewal=checked")); edits != nil {
		t.Errorf("got %+v", edits)
	}
}
