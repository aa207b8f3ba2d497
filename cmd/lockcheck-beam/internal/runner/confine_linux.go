package runner

import (
	"os"
	"strconv"
	"syscall"
)

// confineListeners restricts the listening TCP sockets of this process to the
// loopback interface. Prism always listens on all interfaces, and runs the
// commands of any job that it is sent.
func confineListeners() error {
	entries, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		return err
	}
	for _, e := range entries {
		fd, _ := strconv.Atoi(e.Name())
		if listening, _ := syscall.GetsockoptInt(fd, syscall.SOL_SOCKET, syscall.SO_ACCEPTCONN); listening != 1 || inherited(fd) {
			continue
		}
		if err := syscall.BindToDevice(fd, "lo"); err != nil {
			return os.NewSyscallError("setsockopt", err)
		}
	}
	return nil
}

// inherited reports whether fd comes from the parent process. Go opens its own
// sockets with close-on-exec.
func inherited(fd int) bool {
	flags, _, _ := syscall.Syscall(syscall.SYS_FCNTL, uintptr(fd), syscall.F_GETFD, 0)
	return flags&syscall.FD_CLOEXEC == 0
}
