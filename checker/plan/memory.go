package plan

import (
	"cmp"
	"os"
	"strconv"
	"strings"
	"sync"

	"github.com/KimMachineGun/automemlimit/memlimit"
)

// DefaultMemory returns the bytes that a search may use if [request.Limits.Memory] is
// zero: three quarters of the machine's memory or of the process's cgroup limit, or
// less under Linux's ulimit -v or -d. It returns 0, which is unlimited, where that is unknown.
func DefaultMemory() int64 { return defaultMemory() }

// defaultWorkers returns one worker per core, or fewer if their buffers would not fit
// in memory. Two always fit in the process's overhead.
func defaultWorkers(cores int, memory int64) int {
	const workerBytes = 16 << 20
	if memory == 0 {
		return cores
	}
	return int(min(int64(cores), max(memory/workerBytes, 2)))
}

var defaultMemory = sync.OnceValue(func() int64 {
	memory := leastLimit(memlimit.FromSystem, memlimit.FromCgroup) / 4 * 3
	for limit, used := range map[string]string{"Max address space": "VmSize:", "Max data size": "VmData:"} {
		if n := numberAfter("/proc/self/limits", limit); n > 0 {
			// The runtime maps whole arenas and never unmaps them, so the heap needs
			// more address space than it uses.
			const arena, least = 64 << 20, 16 << 20
			free := n - numberAfter("/proc/self/status", used)<<10
			share := max((free-arena)/2&^(least-1), least)
			memory = min(cmp.Or(memory, share), share)
		}
	}
	return memory
})

// leastLimit returns the least of the limits that are known, or 0 if none is.
func leastLimit(providers ...memlimit.Provider) int64 {
	var least uint64
	for _, provider := range providers {
		if limit, err := provider(); err == nil {
			least = min(cmp.Or(least, limit), limit)
		}
	}
	return int64(least)
}

// numberAfter returns the number that follows label in a file, or 0.
func numberAfter(file, label string) int64 {
	text, _ := os.ReadFile(file)
	_, rest, _ := strings.Cut(string(text), label)
	word, _, _ := strings.Cut(strings.TrimSpace(rest), " ")
	n, _ := strconv.ParseInt(word, 10, 64)
	return n
}
