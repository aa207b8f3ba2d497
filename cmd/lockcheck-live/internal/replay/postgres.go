package replay

import (
	"context"
	"database/sql"
	"errors"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/server"
)

// leaseRow is a [leaseService] on a PostgreSQL row that expires by the server's clock.
type leaseRow struct {
	run    *run
	server *server.Server
	db     *sql.DB
}

func (l *leaseRow) start(ctx context.Context) (version string, err error) {
	if l.server, err = l.run.servers.Start(server.Postgres); err != nil {
		return "", err
	}
	if l.db, err = server.OpenPostgres(l.server.Addr); err != nil {
		return "", err
	}
	l.db.SetMaxIdleConns(0) // none survives a restart
	l.run.closers = append(l.run.closers, l.db)
	_, err = l.db.ExecContext(ctx, `CREATE TABLE lease (owner TEXT, expires TIMESTAMPTZ, token BIGINT);
		INSERT INTO lease VALUES ('', '-infinity', 0)`)
	return l.server.Version, err
}

func (r *run) dialPostgres(ctx context.Context, c *client, addr string) (*sql.DB, *proxy.Proxy, error) {
	link, err := r.connect(c, addr)
	if err != nil {
		return nil, nil, err
	}
	db, err := server.OpenPostgres(link.Addr())
	if err != nil {
		return nil, nil, err
	}
	r.closers = append(r.closers, db)
	return db, link, db.PingContext(ctx)
}

func (l *leaseRow) dial(ctx context.Context, c *client) (leaseConn, *proxy.Proxy, error) {
	db, link, err := l.run.dialPostgres(ctx, c, l.server.Addr)
	return rowConn{db}, link, err
}

func (l *leaseRow) admin() leaseConn { return rowConn{l.db} }

func (l *leaseRow) restart() error { return l.server.Restart() }

func (l *leaseRow) holder(ctx context.Context) (owner string, err error) {
	err = l.db.QueryRowContext(ctx, `SELECT CASE WHEN expires > now() THEN owner ELSE '' END FROM lease`).Scan(&owner)
	return owner, err
}

type rowConn struct{ db *sql.DB }

// query returns a call whose value is the one selected, or 0 without a row.
func (c rowConn) query(statement string, args ...any) call {
	return func(ctx context.Context) (value int64, err error) {
		if err = c.db.QueryRowContext(ctx, statement, args...).Scan(&value); errors.Is(err, sql.ErrNoRows) {
			err = nil
		}
		return value, err
	}
}

func (c rowConn) acquire(owner string, ttl time.Duration, increment int) call {
	return c.query(`UPDATE lease SET owner = $1, expires = now() + make_interval(secs => $2), token = token + $3
		WHERE expires <= now() RETURNING greatest(1, token)`, owner, ttl.Seconds(), increment)
}

func (c rowConn) renew(owner string, ttl time.Duration) call {
	return execute(c.db, `UPDATE lease SET expires = now() + make_interval(secs => $2) WHERE owner = $1 AND expires > now()`, owner, ttl.Seconds())
}

func (c rowConn) release(owner string) call {
	return execute(c.db, `UPDATE lease SET expires = '-infinity' WHERE $1 IN (owner, '') AND expires > now()`, owner)
}

func (c rowConn) increment(by int) call {
	return c.query(`UPDATE lease SET token = token + $1 RETURNING token`, by)
}
