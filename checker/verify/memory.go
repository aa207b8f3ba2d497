package verify

import (
	"cmp"
	"io/fs"
	"os"
	"path"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// DefaultMemory returns the bytes that a search may use if [Limits.Memory] is
// zero: three quarters of the machine's memory or of the process's cgroup limit, or
// less under ulimit -v or -d. It returns 0, which is unlimited, where that is unknown.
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
	if runtime.GOOS != "linux" {
		return 0
	}
	root := os.DirFS("/")
	memory := totalMemory(root) / 4 * 3
	for limit, used := range map[string]string{"Max address space": "VmSize:", "Max data size": "VmData:"} {
		if n := numberAfter(root, "proc/self/limits", limit); n > 0 {
			// The runtime maps whole arenas and never unmaps them, so the heap needs
			// more address space than it uses.
			const arena, least = 64 << 20, 16 << 20
			free := n - numberAfter(root, "proc/self/status", used)<<10
			share := max((free-arena)/2&^(least-1), least)
			memory = min(cmp.Or(memory, share), share)
		}
	}
	return memory
})

// totalMemory returns the least of the machine's memory and the limits of the process's
// cgroups, or 0 if none is known.
func totalMemory(root fs.FS) int64 {
	const unlimited = 1 << 50 // cgroup v1 writes a huge number for no limit
	total := numberAfter(root, "proc/meminfo", "MemTotal:") << 10
	for _, file := range cgroupLimitFiles(root) {
		if limit := numberAfter(root, file, ""); limit > 0 && limit < unlimited {
			total = min(cmp.Or(total, limit), limit)
		}
	}
	return total
}

// cgroupLimitFiles returns the files that may limit the process's memory, in cgroup v2 and v1.
// An ancestor's limit binds its descendants too.
func cgroupLimitFiles(root fs.FS) (files []string) {
	for _, hierarchy := range []struct{ controller, mount, file string }{
		{"", "sys/fs/cgroup", "memory.max"},
		{"memory", "sys/fs/cgroup/memory", "memory.limit_in_bytes"},
	} {
		// A container may see the host's path, but have only its own part of the
		// hierarchy mounted. Then the cgroup's directory is an end of that path.
		names := ownCgroup(root, hierarchy.controller)
		for len(names) > 0 && !exists(root, path.Join(hierarchy.mount, path.Join(names...))) {
			names = names[1:]
		}
		for depth := range len(names) + 1 {
			files = append(files, path.Join(hierarchy.mount, path.Join(names[:depth]...), hierarchy.file))
		}
	}
	return files
}

// ownCgroup returns the names on the path to the process's cgroup in the hierarchy of a
// controller. That of v2 is listed with an empty controller.
func ownCgroup(root fs.FS, controller string) []string {
	text, _ := fs.ReadFile(root, "proc/self/cgroup")
	for line := range strings.SplitSeq(string(text), "\n") {
		fields := strings.SplitN(line, ":", 3) // number, controllers, path
		if len(fields) == 3 && slices.Contains(strings.Split(fields[1], ","), controller) {
			return strings.FieldsFunc(fields[2], func(r rune) bool { return r == '/' })
		}
	}
	return nil
}

func exists(root fs.FS, name string) bool {
	_, err := fs.Stat(root, name)
	return err == nil
}

// numberAfter returns the number that follows label in a file, or 0.
func numberAfter(root fs.FS, file, label string) int64 {
	text, _ := fs.ReadFile(root, file)
	_, rest, _ := strings.Cut(string(text), label)
	word, _, _ := strings.Cut(strings.TrimSpace(rest), " ")
	n, _ := strconv.ParseInt(word, 10, 64)
	return n
}
