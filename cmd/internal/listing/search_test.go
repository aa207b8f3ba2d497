package listing

import (
	"slices"
	"testing"

	"lockcheck/specs"
)

func TestWholeWordsArePreferred(t *testing.T) {
	entries := []specs.Entry{
		{Name: "zkqueue", Title: "A model with a delay"},
		{Name: "plain", Title: "SET and DEL", Backend: "PostgreSQL"},
	}
	for query, wantPartial := range map[string]string{"del": "zkqueue", "models": "plain", "zk": "plain", "postgres": "zkqueue"} {
		whole, partial := byWholeWords(entries, query)
		if len(whole) != 1 || !slices.Equal(partial, []string{wantPartial}) {
			t.Errorf("%s sets aside %q, want %s", query, partial, wantPartial)
		}
	}
}

func TestPartOfAWordFindsEntriesIfNothingElseDoes(t *testing.T) {
	entries := []specs.Entry{{Name: "redlock", Title: "Redlock"}}
	got, err := Matches("edloc", entries, false)
	if err != nil || got != entryLines(entries) {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestLegendBelongsToTheParameterWithAllItsValues(t *testing.T) {
	legends := []legend{{"absent": "no delay", "brief": "a short one"}, {"absent": "no count", "looping": "again"}}
	if got := legendFor([]string{"absent", "one-shot", "looping"}, legends)["absent"]; got != "no count" {
		t.Errorf("absent means %q", got)
	}
	if got := legendFor([]string{"absent", "present"}, legends); got != nil {
		t.Errorf("another parameter has the legend %v", got)
	}
}
