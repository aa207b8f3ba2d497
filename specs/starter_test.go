package specs_test

import (
	"io/fs"
	"testing"
	"testing/fstest"

	"lockcheck/model/murphi"
	"lockcheck/specs"
)

func TestShortModelsLoadWithoutTheLibrary(t *testing.T) {
	starters := fstest.MapFS{"starter": {Data: []byte(specs.Starter)}, "heartbeat": {Data: []byte(specs.HeartbeatStarter)}}
	for name, folder := range map[string]fs.FS{
		"starter": starters, "heartbeat": starters,
		"ttl.murphi": specs.Textbook(), "redlock.murphi": specs.Textbook(), "zkqueue.murphi": specs.Textbook(),
	} {
		m, diagnostics := murphi.Load(folder, name)
		diagnostics = append(diagnostics, murphi.Check(m, murphi.CheckOptions{})...)
		if len(diagnostics) > 0 {
			t.Errorf("%s: %v", name, diagnostics)
		}
	}
}
