package server

import (
	"net"
	"testing"
)

func listenAndClose(t *testing.T, addr string) (bound string) {
	t.Helper()
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	if err := listener.Close(); err != nil {
		t.Fatal(err)
	}
	return listener.Addr().String()
}

// Without a reservation, about 20 of these listeners would get one of the addresses.
func TestOnlyTheServerGetsAReservedAddress(t *testing.T) {
	reserved := map[string]bool{}
	for range 100 {
		addr, err := ReserveAddr()
		if err != nil {
			t.Fatal(err)
		}
		reserved[addr] = true
	}

	for range 2000 {
		if addr := listenAndClose(t, loopback+":0"); reserved[addr] {
			t.Fatalf("the kernel has handed out %s again", addr)
		}
	}
	for addr := range reserved {
		listenAndClose(t, addr)
	}
}
