//go:build !linux

package runner

import "errors"

func confineListeners() error { return errors.New("it can be restricted to loopback only on Linux") }
