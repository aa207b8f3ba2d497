//go:build unix

package atomicfile_test

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"lockcheck/checker/compare/atomicfile"
)

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, name, text string) {
	t.Helper()
	file, err := atomicfile.Create(name)
	noError(t, err)
	defer file.Discard()
	_, err = io.WriteString(file, text)
	noError(t, err)
	noError(t, file.Commit())
}

func TestUmaskAppliesOnlyToANewFile(t *testing.T) {
	before := syscall.Umask(0o022)
	defer syscall.Umask(before)

	for umask, want := range map[int]fs.FileMode{0o077: 0o600, 0o002: 0o664} {
		name := filepath.Join(t.TempDir(), "file")
		writeAndCheck := func(want fs.FileMode) {
			write(t, name, "text")
			info, err := os.Stat(name)
			noError(t, err)
			if got := info.Mode().Perm(); got != want {
				t.Errorf("with the umask %03o: got %v, want %v", umask, got, want)
			}
		}

		syscall.Umask(umask)
		writeAndCheck(want)
		noError(t, os.Chmod(name, 0o646))
		writeAndCheck(0o646)
	}
}

// In a pipeline, /dev/stderr is such a name.
func TestPipeIsWrittenInPlace(t *testing.T) {
	reader, writer, err := os.Pipe()
	noError(t, err)
	write(t, fmt.Sprint("/dev/fd/", writer.Fd()), "text")
	noError(t, writer.Close())

	got, err := io.ReadAll(reader)
	noError(t, err)
	noError(t, reader.Close())
	if string(got) != "text" {
		t.Errorf("got %q", got)
	}
}
