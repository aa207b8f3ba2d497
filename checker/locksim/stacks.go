package locksim

import (
	"path"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// These match the stack of one goroutine.
var (
	bubbleHeader = regexp.MustCompile(`^goroutine .*synctest bubble (\d+)`)
	mutexHeader  = regexp.MustCompile(`^goroutine \d+ \[sync\.(RW)?Mutex`)
	activeHeader = regexp.MustCompile(`^goroutine \d+ \[(runn|syscall)`)
	inLockCall   = regexp.MustCompile(`/locksim\.\(\*Client\)\.call\(`)
	inHarness    = regexp.MustCompile(`^.*\n\S*/locksim\.\(\*`) // waits outside the lock's code

	stackFrame   = regexp.MustCompile(`(?m)^(\S+)\(.*\)\n\t(.*:\d+)`)
	libraryFrame = regexp.MustCompile(`^(internal/|runtime\.|sync\.|time\.|\S*/checker/locksim\.)`)
)

// bubbleStacks returns the stacks in the newest bubble, without synctest's own.
func bubbleStacks() []string {
	stacks, newest := map[int][]string{}, 0
	for stack := range strings.SplitSeq(allStacks(), "\n\n") {
		if m := bubbleHeader.FindStringSubmatch(stack); m != nil && !strings.Contains(stack, "\ntesting/synctest.") {
			id, _ := strconv.Atoi(m[1])
			stacks[id] = append(stacks[id], strings.TrimSpace(stack))
			newest = max(newest, id)
		}
	}
	return stacks[newest]
}

// allStacks returns the stacks of all goroutines. Those that earlier schedules have leaked come first.
func allStacks() string {
	for size := 4 << 20; ; size *= 2 {
		buf := make([]byte, size)
		if n := runtime.Stack(buf, true); n < size {
			return string(buf[:n])
		}
	}
}

// blockedAt returns a line for each place in the user's code at which one of the
// matching goroutines waits.
func blockedAt(stacks []string, matching *regexp.Regexp) string {
	var lines []string
	for _, stack := range stacks {
		frames := stackFrame.FindAllStringSubmatch(stack, -1)
		i := slices.IndexFunc(frames, func(frame []string) bool { return !libraryFrame.MatchString(frame[1]) })
		if i >= 0 && matching.MatchString(stack) {
			lines = append(lines, "Blocked "+path.Base(frames[i][2])+" in "+path.Base(frames[i][1])+"\n")
		}
	}
	slices.Sort(lines)
	return strings.Join(slices.Compact(lines), "")
}
