package command

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// threads returns the /proc directory of each thread of a process. Like all of this
// file, it finds nothing on systems other than Linux.
func threads(pid int) []string {
	dir := fmt.Sprintf("/proc/%d/task/", pid)
	entries, _ := os.ReadDir(dir)
	var all []string
	for _, e := range entries {
		all = append(all, dir+e.Name())
	}
	return all
}

func descendants(pid int) []int {
	var all []int
	for _, thread := range threads(pid) {
		children, _ := os.ReadFile(thread + "/children")
		for field := range strings.FieldsSeq(string(children)) {
			if child, err := strconv.Atoi(field); err == nil {
				all = append(append(all, child), descendants(child)...)
			}
		}
	}
	return all
}

// eachThread tells visit how long each live thread of the command has run, and waited for a CPU.
func (p *Process) eachThread(visit func(thread string, ran, waited time.Duration)) {
	for _, pid := range descendants(p.supervisor) {
		for _, thread := range threads(pid) {
			text, _ := os.ReadFile(thread + "/schedstat")
			var ran, waited time.Duration
			if _, err := fmt.Sscan(string(text), &ran, &waited); err == nil {
				visit(thread, ran, waited)
			}
		}
	}
}

// CPU returns how long the command's live threads have run, and waited for a CPU, in total.
func (p *Process) CPU() (running, waiting time.Duration) {
	p.eachThread(func(_ string, ran, waited time.Duration) {
		running += ran
		waiting += waited
	})
	return running, waiting
}

// CPUWaits returns how long each live thread of the command has waited for a CPU.
func (p *Process) CPUWaits() map[string]time.Duration {
	waits := map[string]time.Duration{}
	p.eachThread(func(thread string, _, waited time.Duration) { waits[thread] = waited })
	return waits
}

// CPUWait returns how long the command's live threads have waited for a CPU in total.
func (p *Process) CPUWait() time.Duration {
	_, waiting := p.CPU()
	return waiting
}

// Busy reports whether a thread of the command has work to do right now: it runs, or
// waits for a CPU or a disk, or is stopped. Otherwise it waits for a timer or for input.
func (p *Process) Busy() bool {
	for _, pid := range descendants(p.supervisor) {
		for _, thread := range threads(pid) {
			stat, _ := os.ReadFile(thread + "/stat")
			// The state follows the name, which is in parentheses and may contain any.
			if i := bytes.LastIndexByte(stat, ')'); i >= 0 && i+2 < len(stat) && strings.IndexByte("RDT", stat[i+2]) >= 0 {
				return true
			}
		}
	}
	return false
}
