package specs

import (
	"embed"
	"io/fs"
	"path"
	"strings"
	"testing/fstest"
)

//go:embed starter/*.murphi textbook/*.murphi
var shortModels embed.FS

// ShortModels returns the folders "starter" and "textbook", whose models are for users to edit.
// Each includes "part/observer.murphi" from [Files].
func ShortModels() fs.FS { return shortModels }

// Starter is a small, commented model of a lease on a database row, with its observer in the
// same text. It is unsafe until its guard is switched on.
var Starter = withObserver("starter/starter.murphi")

// HeartbeatStarter is like [Starter], but has clocks: a row with an expiry time that a
// heartbeat extends.
var HeartbeatStarter = withObserver("starter/heartbeat.murphi")

// Textbook returns the short models of the core protocols. Each is a single
// file, named after the protocol whose verdicts it shares: "redlock.murphi".
func Textbook() fs.FS {
	textbook := fstest.MapFS{}
	names, _ := fs.Glob(shortModels, "textbook/*.murphi") // the pattern is valid
	for _, name := range names {
		textbook[path.Base(name)] = &fstest.MapFile{Data: []byte(withObserver(name)), Mode: 0o444}
	}
	return textbook
}

// withObserver returns a short model with the observer in place of its include, so that it loads alone.
func withObserver(name string) string {
	const part = "part/observer.murphi"
	model, _ := shortModels.ReadFile(name) // both are embedded
	observer, _ := files.ReadFile(part)
	return strings.Replace(string(model), `--! include "`+part+`"`, strings.TrimSpace(string(observer)), 1)
}
