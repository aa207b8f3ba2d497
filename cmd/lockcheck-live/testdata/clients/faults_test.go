package clients

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"reflect"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	etcdlock "lockcheck/cmd/lockcheck-live/generated/etcd"
	redlock "lockcheck/cmd/lockcheck-live/generated/redlock"
	zklock "lockcheck/cmd/lockcheck-live/generated/zookeeper"
)

func TestFaults(t *testing.T) {
	t.Parallel()
	for name := range products {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t, name)
			t.Run("contention", c.contention)
			t.Run("dropped connections", c.droppedConnections)
			t.Run("silent network", c.silentNetwork)
			t.Run("restart", c.restart)
		})
	}
}

// checkHandover checks that a hold has ended before the next, which has a larger token.
func checkHandover(t *testing.T, previous, next hold) {
	if previous.Check() == nil {
		t.Error("two holds are valid at once")
	}
	token := func(h hold) reflect.Value { return reflect.ValueOf(h).Elem().FieldByName("Token") }
	if token(next).IsValid() && token(next).Int() <= token(previous).Int() {
		t.Errorf("token %v follows token %v", token(next), token(previous))
	}
}

func (c *cluster) contention(t *testing.T) {
	var workers sync.WaitGroup
	latest := make(chan hold, 1)
	latest <- nil
	for _, client := range []acquire{c.faulty, c.faulty, c.direct, c.direct} {
		workers.Go(func() {
			for range 3 {
				h, err := client(c.ctx, "contended")
				if err != nil {
					t.Error(err)
					return
				}
				if previous := <-latest; previous != nil {
					checkHandover(t, previous, h)
				}
				latest <- h
				time.Sleep(20 * time.Millisecond)
				if err := h.Release(c.ctx); err != nil {
					t.Error(err)
				}
			}
		})
	}
	workers.Wait()
}

func (c *cluster) droppedConnections(t *testing.T) {
	h := c.must(t, c.direct, "dropped")
	waiting := waiter(c.ctx, c.faulty, "dropped")
	c.silence(true)
	time.Sleep(300 * time.Millisecond) // so that a request is lost too
	for _, link := range c.links {
		link.Drop()
	}
	c.silence(false)
	noError(t, h.Release(c.ctx))
	noError(t, c.await(t, waiting))
}

func (c *cluster) silentNetwork(t *testing.T) {
	cutOff, other := c.must(t, c.faulty, "held"), c.must(t, c.direct, "awaited")
	ctx, cancel := context.WithTimeout(c.ctx, time.Second)
	defer cancel()
	waiting := waiter(ctx, c.faulty, "awaited")
	c.silence(true)
	defer c.silence(false)
	if err := c.await(t, waiting); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("the waiter got %v, want its deadline", err)
	}
	noError(t, other.Release(c.ctx))
	checkHandover(t, cutOff, c.must(t, c.direct, "held"))
	c.silence(false)
	c.must(t, c.faulty, "awaited") // the abandoned attempt does not block the lock
}

func (c *cluster) restart(t *testing.T) {
	for _, s := range c.servers {
		s.Stop()
	}
	waiting := waiter(c.ctx, c.direct, "restarted")
	for _, s := range c.servers {
		noError(t, s.Restart())
	}
	noError(t, c.await(t, waiting))
}

func TestEtcdWaiterLearnsOfExpiry(t *testing.T) {
	c := newCluster(t, "etcd")
	c.must(t, c.direct, "x")
	c.must(t, c.faulty, "connected")
	waiting := waiter(c.ctx, c.faulty, "x")
	time.Sleep(time.Second)
	c.silence(true)
	if err := c.await(t, waiting); !errors.Is(err, etcdlock.ErrLost) {
		t.Errorf("got %v, want ErrLost", err)
	}
}

func TestRedlockDoesNotAwaitMinority(t *testing.T) {
	c := newCluster(t, "redlock")
	c.links[0].Hold(true)
	ctx, cancel := context.WithTimeout(c.ctx, redlock.MaxWait)
	defer cancel()
	_, err := c.faulty(ctx, "x")
	noError(t, errors.Join(err, ctx.Err()))
}

func TestZooKeeperSession(t *testing.T) {
	c := newCluster(t, "zookeeper")
	addr := c.servers[0].Addr
	var last hold
	for i := range 70 { // more than the server's limit of connections
		last = c.must(t, c.direct, strconv.Itoa(i))
	}

	c.must(t, c.direct, "jobs/shard-0")
	c.must(t, c.direct, "jobs")

	// A cancelled waiter leaves the queue although its session lives on.
	ctx, cancel := context.WithCancel(c.ctx)
	waiter(ctx, c.faulty, "69")
	cancel()
	noError(t, last.Release(c.ctx))
	c.must(t, c.direct, "69")

	stranger := openZooKeeper(t, zklock.Config{Servers: []string{addr}, Auth: []byte("user:wrong")})
	if _, err := stranger(c.ctx, "0"); !errors.Is(err, zk.ErrNoAuth) {
		t.Errorf("with a wrong password: got %v, want ErrNoAuth", err)
	}

	secure, config := terminateTLS(t, addr)
	c.must(t, openZooKeeper(t, zklock.Config{Servers: []string{secure}, Auth: []byte("user:secret"), TLS: config}), "tls")
}

// terminateTLS forwards one TLS connection to a plain server.
func terminateTLS(t *testing.T, upstream string) (string, *tls.Config) {
	certified := httptest.NewTLSServer(nil)
	certified.Close()
	listener, err := tls.Listen("tcp", "127.0.0.1:0", certified.TLS)
	noError(t, err)
	plain, err := net.Dial("tcp", upstream)
	noError(t, err)
	t.Cleanup(func() { _, _ = listener.Close(), plain.Close() })
	go func() {
		if secure, err := listener.Accept(); err == nil {
			go func() { _, _ = io.Copy(plain, secure) }()
			_, _ = io.Copy(secure, plain)
		}
	}()
	return listener.Addr().String(), certified.Client().Transport.(*http.Transport).TLSClientConfig
}
