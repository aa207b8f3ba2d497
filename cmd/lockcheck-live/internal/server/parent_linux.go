package server

import "syscall"

// dieWithParent stops the server even if this program is killed.
func dieWithParent(attr *syscall.SysProcAttr, signal syscall.Signal) { attr.Pdeathsig = signal }
