package specs

import (
	"embed"
	"io/fs"
)

//go:embed *.murphi part/*.murphi proof/*.murphi
var files embed.FS

//go:embed loop
var loops embed.FS

// Loops returns the folder "loop": the models of renewal and takeover loops, and the
// file that assigns them to entries.
func Loops() fs.FS { return loops }

// Files returns the specs and their parts, under the names that their include
// annotations use.
func Files() fs.FS { return files }
