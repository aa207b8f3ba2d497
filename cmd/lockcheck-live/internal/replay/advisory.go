package replay

import (
	"context"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// advisoryDriver replays the spec pg-advisory without a pooler. The lease row only
// supplies the tokens.
type advisoryDriver struct {
	leaseRow
	holders  map[int]string      // by the model's token
	sessions map[*client]rowConn // each has one connection
}

func (d *advisoryDriver) start(ctx context.Context) error {
	d.holders, d.sessions = map[int]string{}, map[*client]rowConn{}
	return d.run.startService(ctx, &d.leaseRow)
}

func (d *advisoryDriver) actions() actions {
	return actions{
		"Acquire": d.acquire,
		"Reenter": d.inSession("SELECT " + d.tryLock()),
		"Unlock":  d.inSession("SELECT pg_advisory_unlock(1)"),
		"Commit":  d.inSession("COMMIT"),
		"Restart": func(context.Context, *client, step) error { return d.run.restart(&d.leaseRow) },
		// Real TCP keep-alives cannot time out through a proxy.
		"Terminate": d.endSession, "TimeOut": d.endSession, "Disconnect": d.endSession,
	}.ignore("Learn", "Fail", "Finish", "MissUnlock")
}

func (d *advisoryDriver) inTransaction() bool {
	return d.run.trace.params.text("scope") == "transaction"
}

func (d *advisoryDriver) tryLock() string {
	if d.inTransaction() {
		return "pg_try_advisory_xact_lock(1)"
	}
	return "pg_try_advisory_lock(1)"
}

func (d *advisoryDriver) acquire(ctx context.Context, c *client, s step) error {
	c.beginAttempt()
	db, link, err := d.run.dialPostgres(ctx, c, d.server.Addr)
	if err != nil {
		return err
	}
	if _, err = db.ExecContext(ctx, "SELECT set_config('application_name', $1, false)", c.owner()); err == nil && d.inTransaction() {
		_, err = db.ExecContext(ctx, "BEGIN")
	}
	if err != nil {
		return err
	}
	d.holders[s.after.number("owner")], d.sessions[c] = c.name, rowConn{db}
	c.send(toService, link, func(ctx context.Context) (int64, error) {
		if locked, err := (rowConn{db}).query("SELECT " + d.tryLock() + "::int")(ctx); locked == 0 {
			return 0, err
		}
		return d.admin().increment(1)(ctx)
	})
	return d.run.expectGrant(ctx, c, s)
}

// inSession runs a statement on the client's connection, unless that has ended.
func (d *advisoryDriver) inSession(statement string) func(context.Context, *client, step) error {
	return func(ctx context.Context, c *client, s step) (err error) {
		if conn, ok := d.sessions[c]; ok && s.before.text("attached["+c.name+"]") == "true" {
			_, err = conn.db.ExecContext(ctx, statement)
		}
		return err
	}
}

const advisoryHolders = "FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE locktype = 'advisory'"

func (d *advisoryDriver) endSession(ctx context.Context, _ *client, _ step) error {
	if _, err := d.db.ExecContext(ctx, "SELECT pg_terminate_backend(pid) "+advisoryHolders); err != nil {
		return err
	}
	d.run.observe("the session was ended with pg_terminate_backend")
	return server.Poll(ctx, func() (bool, error) {
		locks, err := rowConn{d.db}.query("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'")(ctx)
		return locks == 0, err
	})
}

func (d *advisoryDriver) holder(ctx context.Context) (owner string, err error) {
	err = d.db.QueryRowContext(ctx, "SELECT coalesce(min(application_name), '') "+advisoryHolders).Scan(&owner)
	return owner, err
}

func (d *advisoryDriver) compare(ctx context.Context, state values) error {
	return compareHolder(ctx, d.holder, toService, d.holders[state.number("owner")])
}
