//go:build !unix && !windows

package cli

import "os"

// terminalSize returns zeros, because this system cannot tell.
func terminalSize(*os.File) (columns, rows int) { return 0, 0 }
