package mermaid

import (
	"strings"
	"testing"
)

func TestMermaidEscapes(t *testing.T) {
	for _, tt := range []struct{ text, want string }{
		{"no-stale-write", "no-stale-write"},
		{"a; b # c: \"d\"", "a#59; b #35; c#58; #34;d#34;"},
		{"end of the END, not Endless", "#101;nd of the #69;ND, not Endless"},
		{"a\nb\t c\x1b[0m", "a b c·#91;0m"},
		{"a->>b --x c - d", "a#45;#62;#62;b #45;#45;x c #45; d"},
		{"%%{init}%% <br> &amp; `x` $y$ [z]", "#37;#37;#123;init#125;#37;#37; #60;br#62; #38;amp#59; #96;x#96; #36;y#36; #91;z#93;"},
		{"für Läufe ≤ 3", "für Läufe ≤ 3"},
		{strings.Repeat("x", 301), strings.Repeat("x", 300) + "..."},
	} {
		if got := escape(tt.text); got != tt.want {
			t.Errorf("%q: got %q, want %q", tt.text, got, tt.want)
		}
	}
	if got, want := escapeName("a, b-c."), "a#44; b#45;c#46;"; got != want {
		t.Errorf("a name: got %q, want %q", got, want)
	}
}
