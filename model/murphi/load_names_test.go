package murphi

import (
	"testing"
	"testing/fstest"
)

func TestOwnNamesHideLibraryNames(t *testing.T) {
	library := fstest.MapFS{"part.murphi": {Data: []byte(`
--! duration WAIT 1s "theirs"
const N: 1;  --! param size 1..2 "theirs"
var x: boolean; r: record x: boolean; end;
startstate begin x := true; r.x := x; end;
rule "Theirs"  --! delay [WAIT, WAIT] while x say "x is {x}"
  x ==> begin x := r.x; end;
`)}}
	own := fstest.MapFS{"m.murphi": {Data: []byte(`
--! include "part.murphi"
--! duration WAIT 2s "mine"
const x: 2;  --! param size 1..9 "mine"
const x_: 0;
rule "Mine"  --! delay [WAIT, WAIT]
  r.x & x > N ==> begin end;
`)}}
	m, diags := LoadWith(own, "m.murphi", LoadOptions{Library: library})
	if len(diags) != 3 || diags.HasErrors() {
		t.Fatalf("want three warnings, got %v", diags)
	}
	s, diags := Configure(m, Config{Params: map[string]string{"wait": "3s", "size": "9"}})
	if diags = append(diags, Check(m, CheckOptions{})...); diags.HasErrors() {
		t.Fatal(diags)
	}
	for i, want := range []string{"1s", "3s"} {
		if got := TimeSpan.Text(s.Delay(m.Rules[i]).Earliest); got != want {
			t.Errorf("%s waits %s, want %s", m.Rules[i].Name, got, want)
		}
	}
}
