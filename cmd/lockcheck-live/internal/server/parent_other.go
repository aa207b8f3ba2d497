//go:build !linux

package server

import "syscall"

// dieWithParent needs Linux's parent-death signal.
func dieWithParent(*syscall.SysProcAttr, syscall.Signal) {}
