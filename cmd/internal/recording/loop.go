package recording

import (
	"io/fs"

	"lockcheck/checker/verify"
	"lockcheck/specs"
)

// Loop returns the model of a product's loop if r records a check of an outage or a
// failover, and otherwise nil.
func (r *Recording) Loop() *verify.Target {
	_, isEntry := specs.Find(r.Model)
	if info, err := fs.Stat(specs.Loops(), "loop/"+r.file); err != nil || info.IsDir() || !isEntry {
		return nil
	}
	return verify.FromFS(specs.Loops(), "loop/"+r.file)
}
