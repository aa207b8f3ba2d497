package checker

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// spillingEdges returns a system with a liveness violation, and options that
// write only its edge log to dir.
func spillingEdges(dir *MemDir) (*lease, Options) {
	opt := InTier(Options{Workers: 2}, "edges in files")
	opt.tuning = nil
	opt.Spill = func() (Directory, error) { return dir, nil }
	return &lease{clients: 2, rounds: 2, liveness: true, words: 2}, opt
}

func TestLostEdgeLogChangesNoResult(t *testing.T) {
	for name, lose := range map[string]func(*Options, *MemDir){
		"too many bytes":  func(o *Options, _ *MemDir) { o.edges.Bytes = 5000 },
		"too many states": func(o *Options, _ *MemDir) { o.edges.States = 300 },
		"no spilling":     func(o *Options, _ *MemDir) { o.Spill = nil },
		"no directory": func(o *Options, _ *MemDir) {
			o.Spill = func() (Directory, error) { return nil, errors.New("read-only") }
		},
		"full disk": func(_ *Options, dir *MemDir) {
			dir.fail = func(op, _ string) error {
				if op == "write" && dir.writes == 5 {
					return ErrFull
				}
				return nil
			}
		},
	} {
		var dir MemDir
		sys, opt := spillingEdges(&dir)
		lose(&opt, &dir)
		if diff := cmp.Diff(check(t, sys, Options{}), check(t, sys, opt)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if len(dir.files) > 0 {
			t.Errorf("%s: %d files are left", name, len(dir.files))
		}
	}
}

func TestDamagedEdgeLogIsAnError(t *testing.T) {
	var dir MemDir
	sys, opt := spillingEdges(&dir)
	opt.Progress = func(Progress) {
		if data := dir.files["spool-00003"]; data != nil {
			clear(data[:8])
		}
	}
	if _, err := Check(t.Context(), sys, opt); !errors.As(err, new(*FileError)) {
		t.Errorf("got %v, want an error about the file", err)
	}
}
