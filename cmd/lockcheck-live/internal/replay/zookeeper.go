package replay

import (
	"context"
	"io"
	"log"
	"slices"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// zkQueue is a [queueService] on ZooKeeper: ephemeral sequential nodes below /lock.
type zkQueue struct {
	run   *run
	admin *zk.Conn
}

func (q *zkQueue) start() (addr, version string, err error) {
	s, err := q.run.servers.Start(server.ZooKeeper)
	if err != nil {
		return "", "", err
	}
	if q.admin, err = q.dial(s.Addr, q.run.Timeout); err == nil {
		_, err = q.admin.Create("/lock", nil, 0, zk.WorldACL(zk.PermAll))
	}
	return s.Addr, s.Version, err
}

func (q *zkQueue) dial(addr string, timeout time.Duration) (*zk.Conn, error) {
	conn, _, err := zk.Connect([]string{addr}, timeout, zk.WithLogger(log.New(io.Discard, "", 0)))
	if err == nil {
		context.AfterFunc(q.run.ctx, conn.Close)
	}
	return conn, err
}

func (q *zkQueue) open(ctx context.Context, addr, owner string, ttl time.Duration) (*session, error) {
	conn, err := q.dial(addr, ttl)
	if err != nil {
		return nil, err
	}
	var node string
	return &session{
		enqueue: func(context.Context) (_ int64, err error) {
			if node, err = conn.Create("/lock/"+owner+"@", nil, zk.FlagEphemeral|zk.FlagSequence, zk.WorldACL(zk.PermAll)); err != nil {
				return 0, err
			}
			_, stat, err := conn.Exists(node)
			if err != nil {
				return 0, err
			}
			return stat.Czxid, nil
		},
		dequeue: func(context.Context) (int64, error) { return 1, conn.Delete(node, -1) },
		revoke:  func(context.Context) (int64, error) { return 1, q.admin.Delete(node, -1) },
	}, server.Poll(ctx, func() (bool, error) { return conn.State() == zk.StateHasSession, nil })
}

func (q *zkQueue) owners(context.Context) ([]string, error) {
	names, _, err := q.admin.Children("/lock")
	sequence := func(name string) string { return name[strings.LastIndexByte(name, '@')+1:] }
	slices.SortFunc(names, func(a, b string) int { return strings.Compare(sequence(a), sequence(b)) })
	for i, name := range names {
		names[i], _, _ = strings.Cut(name, "@")
	}
	return names, err
}
