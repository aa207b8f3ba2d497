// Package clients tests the output of lockcheck code against real servers.
// TestGeneratedClients runs it.
package clients

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/hashicorp/consul/api"
	"github.com/redis/go-redis/v9"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	consullock "lockcheck/cmd/lockcheck-live/generated/consul"
	etcdlock "lockcheck/cmd/lockcheck-live/generated/etcd"
	redislock "lockcheck/cmd/lockcheck-live/generated/redis"
	redlock "lockcheck/cmd/lockcheck-live/generated/redlock"
	zklock "lockcheck/cmd/lockcheck-live/generated/zookeeper"
	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/server"
)

// hold is what the generated Hold types have in common.
type hold interface {
	Check() error
	Release(context.Context) error
}

type acquire func(ctx context.Context, name string) (hold, error)

func adapt[H hold](f func(context.Context, string) (H, error)) acquire {
	return func(ctx context.Context, name string) (hold, error) { return f(ctx, name) }
}

var products = map[string]struct {
	server *server.Product
	nodes  int
	open   func(t *testing.T, addrs []string) acquire
}{
	"redis": {server.Redis, 1, func(t *testing.T, addrs []string) acquire {
		l := redislock.Open(&redis.Options{Addr: addrs[0]})
		t.Cleanup(func() { _ = l.Close() })
		return adapt(l.Acquire)
	}},
	"redlock": {server.Redis, 3, func(t *testing.T, addrs []string) acquire {
		l, err := redlock.Open(&redis.Options{Addr: addrs[0]}, &redis.Options{Addr: addrs[1]}, &redis.Options{Addr: addrs[2]})
		noError(t, err)
		t.Cleanup(func() { _ = l.Close() })
		return adapt(l.Acquire)
	}},
	"etcd": {server.Etcd, 1, func(t *testing.T, addrs []string) acquire {
		l, err := etcdlock.Open(clientv3.Config{Endpoints: addrs, Logger: zap.NewNop()}, "locks")
		noError(t, err)
		t.Cleanup(func() { _ = l.Close() })
		return adapt(l.Acquire)
	}},
	"zookeeper": {server.ZooKeeper, 1, func(t *testing.T, addrs []string) acquire {
		return openZooKeeper(t, zklock.Config{Servers: addrs, Auth: []byte("user:secret")})
	}},
	"consul": {server.Consul, 1, func(t *testing.T, addrs []string) acquire {
		l, err := consullock.Open(&api.Config{Address: addrs[0]}, "locks")
		noError(t, err)
		return adapt(l.Acquire)
	}},
}

func openZooKeeper(t *testing.T, c zklock.Config) acquire {
	c.Root, c.ACL, c.AuthScheme = "/locks", zk.DigestACL(zk.PermAll, "user", "secret"), "digest"
	l, err := zklock.Open(c)
	noError(t, err)
	t.Cleanup(func() { _ = l.Close() })
	return adapt(l.Acquire)
}

// cluster has two clients: one behind proxies, and one that no network fault affects.
type cluster struct {
	ctx            context.Context // ends when a test hangs
	servers        []*server.Server
	links          []*proxy.Proxy
	faulty, direct acquire
}

func newCluster(t *testing.T, name string) *cluster {
	t.Parallel()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	t.Cleanup(cancel)
	group, ctx := server.NewGroup(ctx, time.Minute)
	t.Cleanup(group.Close)
	c, product := &cluster{ctx: ctx}, products[name]
	var proxied, direct []string
	for range product.nodes {
		s, err := group.Start(product.server)
		if name == "consul" && errors.Is(err, server.ErrNotInstalled) {
			t.Skip(err) // Debian has no package
		}
		noError(t, err)
		link, err := proxy.New(s.Addr)
		noError(t, err)
		t.Cleanup(func() { _ = link.Close() })
		c.servers, c.links = append(c.servers, s), append(c.links, link)
		proxied, direct = append(proxied, link.Addr()), append(direct, s.Addr)
	}
	c.faulty, c.direct = product.open(t, proxied), product.open(t, direct)
	return c
}

func (c *cluster) silence(on bool) {
	for _, link := range c.links {
		link.Hold(on)
	}
}

func (c *cluster) must(t *testing.T, client acquire, name string) hold {
	t.Helper()
	h, err := client(c.ctx, name)
	noError(t, err)
	return h
}

// waiter starts to acquire in the background.
func waiter(ctx context.Context, client acquire, name string) <-chan error {
	result := make(chan error, 1)
	go func() {
		_, err := client(ctx, name)
		result <- err
	}()
	time.Sleep(300 * time.Millisecond) // so that a fault usually finds it waiting
	return result
}

func (c *cluster) await(t *testing.T, result <-chan error) error {
	t.Helper()
	select {
	case err := <-result:
		return err
	case <-c.ctx.Done():
		t.Fatal("Acquire does not return: ", context.Cause(c.ctx))
		return nil
	}
}

func noError(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
