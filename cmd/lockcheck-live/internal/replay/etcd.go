package replay

import (
	"context"
	"math"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"go.uber.org/zap"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// etcdQueue is a [queueService] on etcd: keys with leases, ordered by create revision.
type etcdQueue struct {
	run   *run
	admin *clientv3.Client
}

func (q *etcdQueue) start() (addr, version string, err error) {
	s, err := q.run.servers.Start(server.Etcd)
	if err != nil {
		return "", "", err
	}
	q.admin, err = q.dial(s.Addr)
	return s.Addr, s.Version, err
}

func (q *etcdQueue) dial(addr string) (*clientv3.Client, error) {
	c, err := clientv3.New(clientv3.Config{Endpoints: []string{addr}, Context: q.run.ctx, Logger: zap.NewNop()})
	if err == nil {
		q.run.closers = append(q.run.closers, c)
	}
	return c, err
}

func (q *etcdQueue) open(ctx context.Context, addr, owner string, ttl time.Duration) (*session, error) {
	c, err := q.dial(addr)
	if err != nil {
		return nil, err
	}
	lease, err := c.Grant(ctx, int64(math.Ceil(ttl.Seconds())))
	if err != nil {
		return nil, err
	}
	if _, err := concurrency.NewSession(c, concurrency.WithLease(lease.ID)); err != nil {
		return nil, err
	}
	key := "lock/" + owner
	return &session{
		enqueue: func(ctx context.Context) (int64, error) {
			put, err := c.Put(ctx, key, owner, clientv3.WithLease(lease.ID))
			if err != nil {
				return 0, err
			}
			return put.Header.Revision, nil
		},
		dequeue: func(ctx context.Context) (int64, error) {
			_, err := c.Delete(ctx, key)
			return 1, err
		},
		revoke: func(ctx context.Context) (int64, error) {
			_, err := q.admin.Revoke(ctx, lease.ID)
			return 1, err
		},
	}, nil
}

func (q *etcdQueue) owners(ctx context.Context) ([]string, error) {
	found, err := q.admin.Get(ctx, "lock/", clientv3.WithPrefix(), clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortAscend))
	if err != nil {
		return nil, err
	}
	var owners []string
	for _, kv := range found.Kvs {
		owners = append(owners, string(kv.Value))
	}
	return owners, nil
}
