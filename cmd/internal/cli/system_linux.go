package cli

import (
	"math"
	"os"
	"syscall"
)

// saveAddressSpace restarts the program with a single malloc arena if ulimit -v is
// set. A binary that links glibc otherwise reserves 64 MiB for each thread, until none
// is left for states. glibc reads the setting only at startup.
func saveAddressSpace(program string) {
	var limit syscall.Rlimit
	if syscall.Getrlimit(syscall.RLIMIT_AS, &limit) != nil || limit.Cur == math.MaxUint64 {
		return
	}
	if _, set := os.LookupEnv("MALLOC_ARENA_MAX"); !set {
		_ = syscall.Exec(program, os.Args, append(os.Environ(), "MALLOC_ARENA_MAX=1")) // if it fails, continue
	}
}
