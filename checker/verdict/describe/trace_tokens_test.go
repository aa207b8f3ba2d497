package describe_test

import (
	"os"
	"path/filepath"
	"testing"
)

func TestDescriptionOfAPropertyDoesNotChangeItsTrace(t *testing.T) {
	for _, means := range []string{"nobody writes", "nobody writes with a token"} {
		source := `
const
  --! role fencing
  FENCED: false;
var written: boolean;
startstate written := false end;
rule "Write" true ==> written := true end;
--! means "` + means + `"
invariant "unwritten" !written;
`
		file := filepath.Join(t.TempDir(), "lock.murphi")
		if err := os.WriteFile(file, []byte(source), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, r := checkLibrary(t, file); !r.Violation().Trace.HideTokens {
			t.Errorf("with the description %q, the trace shows tokens that nothing checks", means)
		}
	}
}
