package options

import (
	"cmp"
	"os"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

// TestEarlierReleases compares with what each release read from the samples of all.
// Where two releases differ, the later one counts.
func TestEarlierReleases(t *testing.T) {
	text, err := os.ReadFile("testdata/releases.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var samples []struct {
		Name, Text string
		Reads      map[string]map[string]string
		Now        map[string]string
	}
	if err := yaml.Unmarshal(text, &samples); err != nil || len(samples) == 0 {
		t.Fatal(len(samples), err)
	}
	for _, s := range samples {
		for release, products := range s.Reads {
			for product, flags := range products {
				if later, ok := s.Reads["0.4.0"][product]; ok {
					flags = later
				}
				got := readText(product, File{Name: s.Name, Text: []byte(s.Text)})
				if want := cmp.Or(s.Now[product], flags+";"); !strings.HasPrefix(got, want) {
					t.Errorf("%s, %s %q:\ngot  %q\n%s read %q", product, s.Name, s.Text, got, release, want)
				}
			}
		}
	}
}
