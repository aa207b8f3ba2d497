package cli

import (
	"errors"
	"fmt"
	"net"
	"syscall"
)

// The studio is at the first of these ports that is free. A browser keeps the playground's drafts for
// each port, so nobody could return to those of a random one.
const (
	usualPort  = 8642
	usualPorts = 20
)

func loopbackAddress(port int) string { return fmt.Sprintf("127.0.0.1:%d", port) }

// listenAtUsualPort returns the first address that was not in use, or else the last.
func listenAtUsualPort(listen func(network, address string) (net.Listener, error)) (l net.Listener, address string, err error) {
	for port := usualPort; port < usualPort+usualPorts; port++ {
		address = loopbackAddress(port)
		if l, err = listen("tcp", address); !errors.Is(err, syscall.EADDRINUSE) {
			break
		}
	}
	return l, address, err
}

// listenForStudio listens at the address that the user has chosen, or else at a usual one.
func (a *app) listenForStudio(address string, chosen bool) (l net.Listener, err error) {
	if chosen {
		return net.Listen("tcp", address)
	}
	l, found, err := listenAtUsualPort(net.Listen)
	if err == nil && found != address {
		a.warn(address + " is in use; your browser shows the drafts that you wrote there only at that address")
	}
	return l, err
}
