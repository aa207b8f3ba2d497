package command

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// walk visits the /proc directory of each thread of a process and its descendants.
// It finds nothing on systems other than Linux.
func walk(pid int, visit func(pid int, thread string)) {
	threads, _ := filepath.Glob(fmt.Sprintf("/proc/%d/task/*", pid))
	for _, thread := range threads {
		visit(pid, thread)
		children, _ := os.ReadFile(thread + "/children")
		for field := range strings.FieldsSeq(string(children)) {
			if child, err := strconv.Atoi(field); err == nil {
				walk(child, visit)
			}
		}
	}
}

// CPUWait returns how long the command's live threads have waited for a CPU in total.
func (p *Process) CPUWait() time.Duration {
	var total time.Duration
	walk(p.pid, func(_ int, thread string) {
		text, _ := os.ReadFile(thread + "/schedstat")
		var running, waiting time.Duration
		if _, err := fmt.Sscan(string(text), &running, &waiting); err == nil {
			total += waiting
		}
	})
	return total
}
