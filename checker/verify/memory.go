package verify

import (
	"os"
	"runtime"
	"strconv"
	"strings"
	"sync"
)

// DefaultMemory returns the bytes that a search may use if [Limits.Memory] is
// zero: three quarters of the container's or machine's memory. It returns 0,
// which is unlimited, where that is unknown.
func DefaultMemory() int64 { return totalMemory() / 4 * 3 }

// defaultWorkers returns one worker per core, or fewer if their buffers would not fit
// in memory. Two always fit in the process's overhead.
func defaultWorkers(cores int, memory int64) int {
	const workerBytes = 16 << 20
	if memory == 0 {
		return cores
	}
	return int(min(int64(cores), max(memory/workerBytes, 2)))
}

var totalMemory = sync.OnceValue(func() int64 {
	if runtime.GOOS != "linux" {
		return 0
	}
	for _, file := range []string{"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"} {
		if n := numberAfter(file, ""); n > 0 && n < 1<<50 { // larger values mean no limit
			return n
		}
	}
	return numberAfter("/proc/meminfo", "MemTotal:") << 10
})

// numberAfter returns the number that follows label in a file, or 0.
func numberAfter(file, label string) int64 {
	text, _ := os.ReadFile(file)
	_, rest, _ := strings.Cut(string(text), label)
	word, _, _ := strings.Cut(strings.TrimSpace(rest), " ")
	n, _ := strconv.ParseInt(word, 10, 64)
	return n
}
