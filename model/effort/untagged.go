//go:build !ci && !exhaustive && !race

package effort

import "runtime/debug"

const tagged = false

// Everyday tests have small heaps, and would spend a third of their time collecting them.
func init() { debug.SetGCPercent(400) }
