package murphi

import (
	"strings"
	"testing"
	"testing/fstest"
)

func TestANameThatALibraryPartNeedsIsReportedInTheUsersFile(t *testing.T) {
	library := fstest.MapFS{
		"first.murphi":    {Data: []byte("const UNRELATED: 1;")},
		"observer.murphi": {Data: []byte("--! include \"turns.murphi\"\nvar seen, left: array [client] of boolean;\nfunction saw(c: client): boolean; begin return seen[c]; end;")},
		"turns.murphi":    {Data: []byte("var turn: 0..TOP; reads: 0..4 * TOP;")},
	}
	const model = `--! include "first.murphi"
const TOP: 7;
type client: 0..1;
--! include "observer.murphi"
var holder: client;
startstate begin holder := 0; end;
rule saw(holder) ==> begin holder := 1; end;
`
	for _, c := range []struct {
		name  string
		edits []string
		want  string
	}{
		{"misspelt", []string{"type client", "type clinet"}, "m.murphi:3:6: error: observer.murphi needs the type client (if clinet is meant, rename it to client)"},
		{"missing", []string{"type client: 0..1;", ""}, "m.murphi:4:5: error: observer.murphi needs the type client (declare it above this line)"},
		{"missing for a nested part", []string{"const TOP: 7;", ""}, "m.murphi:4:5: error: turns.murphi needs the value TOP (declare it above this line)"},
		{"of another kind", []string{"type client: 0..1;", "const client: 2;"}, "m.murphi:3:7: error: observer.murphi needs the type client (client is a constant (line 3))"},
		{"too late", []string{"const TOP: 7;", "", "var holder", "const TOP: 7; var holder"}, "m.murphi:5:7: error: turns.murphi needs the value TOP (move its declaration above the include in line 4)"},
		{"a mistake in the user's own use", []string{"holder: client", "holder: clinet"}, "m.murphi:5:13: error: unknown type clinet (did you mean client?)"},
	} {
		own := fstest.MapFS{"m.murphi": {Data: []byte(strings.NewReplacer(c.edits...).Replace(model))}}
		m, diags := LoadWith(own, "m.murphi", LoadOptions{Library: library})
		diags = append(diags, Check(m, CheckOptions{})...)
		if len(diags) != 1 || diags[0].String() != c.want {
			t.Errorf("%s: got %v\nwant %s", c.name, diags.Err(), c.want)
		}
	}
}

func TestAMistakeInTheUsersOwnPartIsReportedThere(t *testing.T) {
	own := fstest.MapFS{
		"m.murphi":    {Data: []byte("type client: 0..1;\n--! include \"mine.murphi\"\nstartstate begin end;")},
		"mine.murphi": {Data: []byte("var holder: clinet;")},
	}
	m, _ := LoadWith(own, "m.murphi", LoadOptions{Library: fstest.MapFS{}})
	if diags := Check(m, CheckOptions{}); len(diags) != 1 || diags[0].Span.Start.File != "mine.murphi" {
		t.Errorf("got %v", diags.Err())
	}
}

// A model may have a copy of the observer in its own text.
func TestANameThatIsMissingInManyPlacesIsOneError(t *testing.T) {
	const uses = "\nvar seen: array [client] of boolean;\nvar holder: client;\nstartstate begin seen[holder] := true; end;"
	for declaration, want := range map[string]string{
		"type clinet: 0..1;":                  "m.murphi:1:6: error: the model uses the type client, but does not declare it (if clinet is meant, rename it to client)",
		"type clients: 0..1; var x: clients;": "m.murphi:2:18: error: unknown type client (did you mean clients?)",
		"":                                    "m.murphi:2:18: error: unknown type client",
	} {
		m, _ := Load(fstest.MapFS{"m.murphi": {Data: []byte(declaration + uses)}}, "m.murphi")
		if diags := Check(m, CheckOptions{}); len(diags) != 1 || diags[0].String() != want {
			t.Errorf("%s: got %v\nwant %s", declaration, diags.Err(), want)
		}
	}
}
