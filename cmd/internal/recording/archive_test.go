package recording

import (
	"slices"
	"testing"
)

func TestArchivesAreOrderedByNumber(t *testing.T) {
	names := []string{"specs-0.1.0.zip", "specs-0.10.0.zip", "specs-0.2.0.zip", "specs-0.2.1.zip", "specs-1.0.0.zip"}
	slices.SortFunc(names, newestFirst)
	want := []string{"specs-1.0.0.zip", "specs-0.10.0.zip", "specs-0.2.1.zip", "specs-0.2.0.zip", "specs-0.1.0.zip"}
	if !slices.Equal(names, want) {
		t.Errorf("got %v, want %v", names, want)
	}
}
