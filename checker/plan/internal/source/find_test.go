package source_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockcheck/checker/verify"
)

const counter = "var x: 0..2; startstate begin x := 0; end; rule begin x := (x + 1) % 3; end;\n"

func TestEncodings(t *testing.T) {
	const text = "-- caf\xe9\n" + counter + "invariant x < 2;\n"
	utf16 := []byte{0xff, 0xfe}
	for _, b := range []byte(text) {
		utf16 = append(utf16, b, 0)
	}
	for name, data := range map[string]string{"latin-1": text, "utf-16": string(utf16), "cr": strings.ReplaceAll(text, "\n", "\r")} {
		file := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(file, []byte(data), 0o644); err != nil {
			t.Fatal(err)
		}
		if r, err := verify.Check(t.Context(), file); err != nil || r.Violation() == nil {
			t.Errorf("%s: no violation, error %v", name, err)
		}
	}
}
