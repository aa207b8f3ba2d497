//go:build exhaustive

package matrix

import (
	"testing"

	"lockcheck/specs"
)

func TestLibraryIsDecided(t *testing.T) { matchCatalogue(t, decide(t, Request{})) }

func TestFencedReadsOfTheLibrary(t *testing.T) { matchFencedReads(t, specs.Names()...) }

func TestCommandsAgreeOnEveryProduct(t *testing.T) {
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	var products []string
	for _, e := range entries {
		if e.Base != "" {
			products = append(products, e.Name)
		}
	}
	if len(products) == 0 {
		t.Fatal("the library has no products")
	}
	matchCommands(t, products)
}
