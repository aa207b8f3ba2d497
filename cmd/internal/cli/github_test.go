package cli

import (
	"io"
	"strings"
	"testing"
	"testing/iotest"
)

func TestCommandGuard(t *testing.T) {
	for text, want := range map[string]string{
		"  ::stop-commands::x":      `  :\:stop-commands::x`,
		"a\n\t::b\r\u00a0::c":       "a\n\t:\\:b\r\u00a0:\\:c",
		`{"name": "a ###[error]"}`:  `{"name": "a ###\u005berror]"}`,
		"a::b\n: :\n## [x]\n#\n#[y": "a::b\n: :\n## [x]\n#\n#[y",
	} {
		var got strings.Builder
		if _, err := io.Copy(&commandGuard{w: &got}, iotest.OneByteReader(strings.NewReader(text))); err != nil || got.String() != want {
			t.Errorf("got %q, %v; want %q", &got, err, want)
		}
	}
}
