package proxy

import (
	"errors"
	"io"
	"net"
	"syscall"
	"testing"
	"time"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// echoTap returns a tap that forwards everything to a server which echoes it.
func echoTap(t *testing.T) *Tap {
	t.Helper()
	server, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = server.Close() })
	go func() {
		if conn, err := server.Accept(); err == nil {
			_, _ = io.Copy(conn, conn)
			_ = conn.Close()
		}
	}()
	tap, err := NewTap(server.Addr().String(), func(chunk Chunk) {
		if chunk.Err == nil {
			chunk.Forward()
		}
	})
	must(t, err)
	t.Cleanup(tap.Close)
	return tap
}

func expectEcho(t *testing.T, tap *Tap) {
	t.Helper()
	conn, err := net.Dial("tcp", tap.Addr())
	must(t, err)
	must(t, conn.SetDeadline(time.Now().Add(ioTimeout)))
	_, err = conn.Write([]byte("x"))
	must(t, err)
	_, err = io.ReadFull(conn, make([]byte, 1))
	must(t, err)
	must(t, conn.Close())
}

func TestRefusalEndsWithListen(t *testing.T) {
	tap := echoTap(t)
	tap.Refuse()
	if _, err := net.Dial("tcp", tap.Addr()); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Fatalf("got %v, want ECONNREFUSED", err)
	}
	must(t, tap.Listen())
	expectEcho(t, tap)
}

// Without a reservation, some of these listeners would get one of the ports.
func TestRefusingTapKeepsItsPort(t *testing.T) {
	taps := map[string]*Tap{}
	for range 100 {
		tap := echoTap(t)
		taps[tap.Addr()] = tap
	}
	for _, tap := range taps {
		tap.Refuse()
	}
	for range 2000 {
		other, err := net.Listen("tcp", "127.0.0.1:0")
		must(t, err)
		must(t, other.Close())
		if taps[other.Addr().String()] != nil {
			t.Fatalf("the kernel has handed out %s again", other.Addr())
		}
	}
	for _, tap := range taps {
		must(t, tap.Listen())
	}
}

// The copy stands for that of a child process between its fork and its exec.
func TestListenWaitsForACopyOfTheOldListener(t *testing.T) {
	tap := echoTap(t)
	raw, err := tap.listener.(*net.TCPListener).SyscallConn()
	must(t, err)
	var duplicate int
	must(t, raw.Control(func(fd uintptr) { duplicate, err = syscall.Dup(int(fd)) }))
	must(t, err)

	tap.Refuse()
	time.AfterFunc(20*time.Millisecond, func() { _ = syscall.Close(duplicate) })
	must(t, tap.Listen())
	expectEcho(t, tap)
}
