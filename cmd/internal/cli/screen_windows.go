package cli

import (
	"os"

	"golang.org/x/sys/windows"
)

// terminalSize returns zeros if the file is no console.
func terminalSize(f *os.File) (columns, rows int) {
	var info windows.ConsoleScreenBufferInfo
	if err := windows.GetConsoleScreenBufferInfo(windows.Handle(f.Fd()), &info); err != nil {
		return 0, 0
	}
	window := info.Window
	return int(window.Right-window.Left) + 1, int(window.Bottom-window.Top) + 1
}
