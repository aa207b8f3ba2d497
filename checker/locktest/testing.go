package locktest

import (
	"context"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"testing"
	"time"
)

// beforeDeadline returns a context that ends shortly before the timeout of "go test". That
// timeout panics, and would print nothing about the search.
func beforeDeadline(t testing.TB) (context.Context, context.CancelFunc) {
	deadline, limited := deadlineOf(t)
	if !limited {
		return context.WithCancel(t.Context())
	}
	return context.WithTimeout(t.Context(), searchTime(time.Until(deadline)))
}

// deadlineOf returns the time at which "go test" panics. A benchmark has none. Nor has a test
// inside synctest.Test, whose clock is fake: Deadline panics there, and nothing else reveals that.
func deadlineOf(t testing.TB) (deadline time.Time, limited bool) {
	test, isTest := t.(interface{ Deadline() (time.Time, bool) })
	if !isTest {
		return time.Time{}, false
	}
	defer func() { _ = recover() }()
	return test.Deadline()
}

// searchTime leaves part of the remaining time for stopping the search and describing it.
func searchTime(remaining time.Duration) time.Duration {
	reserve := max(remaining/10, 5*time.Second)
	return max(remaining-reserve, remaining/2)
}

// savePicture writes an artifact of a failing test, and returns a sentence that says where it is.
func savePicture(t testing.TB, name string, draw func(io.Writer) error) string {
	path := filepath.Join(t.ArtifactDir(), name)
	if err := writeFile(path, draw); err != nil {
		return fmt.Sprint("Cannot save the picture: ", err)
	}

	keep := flag.Lookup("test.artifacts")
	if keep == nil || keep.Value.String() != "true" { // Go deletes the folder after the test
		return "To keep the picture " + name + ", run go test -artifacts."
	}
	return "The picture is in " + path
}
