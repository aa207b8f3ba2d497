package cli

import (
	"errors"
	"net"
	"syscall"
	"testing"
)

func TestTheStudioTakesTheNextPortIfItsOwnIsInUse(t *testing.T) {
	for _, c := range []struct {
		inUse int
		want  string
		err   error
	}{
		{0, "127.0.0.1:8642", nil},
		{2, "127.0.0.1:8644", nil},
		{100, "127.0.0.1:8661", syscall.EADDRINUSE},
	} {
		attempts := 0
		_, address, err := listenAtUsualPort(func(string, string) (net.Listener, error) {
			if attempts++; attempts <= c.inUse {
				return nil, syscall.EADDRINUSE
			}
			return nil, nil
		})
		if address != c.want || !errors.Is(err, c.err) {
			t.Errorf("with %d ports in use: %s, %v", c.inUse, address, err)
		}
	}
}
