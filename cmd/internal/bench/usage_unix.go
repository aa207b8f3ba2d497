//go:build unix

package bench

import (
	"runtime"
	"syscall"
)

// Usage returns this process's CPU seconds and peak resident bytes.
func Usage() (cpu float64, peak int64, ok bool) {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		return 0, 0, false
	}
	cpu = float64(u.Utime.Sec+u.Stime.Sec) + float64(u.Utime.Usec+u.Stime.Usec)/1e6
	peak = int64(u.Maxrss) << 10
	if runtime.GOOS == "darwin" || runtime.GOOS == "ios" { // bytes there
		peak = int64(u.Maxrss)
	}
	return cpu, peak, true
}
