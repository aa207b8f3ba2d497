package specs

import (
	"embed"
	"io/fs"
)

// Starter is a small, commented model of a lease on a database row, for users to
// edit. It is unsafe until its guard is switched on.
//
//go:embed starter/starter.murphi
var Starter string

// HeartbeatStarter is like [Starter], but has clocks: a row with an expiry time that a
// heartbeat extends.
//
//go:embed starter/heartbeat.murphi
var HeartbeatStarter string

//go:embed textbook/*.murphi
var textbook embed.FS

// Textbook returns the short models of the core protocols. Each is a single
// file, named after the protocol whose verdicts it shares: "redlock.murphi".
func Textbook() fs.FS {
	dir, _ := fs.Sub(textbook, "textbook") // the name is valid
	return dir
}
