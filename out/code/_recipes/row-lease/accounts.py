"""Updates a balance under a lease row in PostgreSQL, with psycopg 3.

It suits a job that is too long for one transaction. Conditions:
- One call covers one row. Two calls are not atomic, as a transfer must be.
- The data is in the lease's database, and every write checks the lease.
- The connection is READ COMMITTED, with autocommit=True.
- The lease outlasts the job; it is not renewed. A late job gets LockLost.
- Against a failover of PostgreSQL, commits wait for a synchronous standby.

  CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL);
  CREATE TABLE leases (id bigint PRIMARY KEY, locked_by uuid NOT NULL,
                       lock_until timestamptz NOT NULL);
"""

import contextlib
import time
import uuid
from collections.abc import Callable
from datetime import timedelta

import psycopg
from psycopg.pq import TransactionStatus
from psycopg.rows import tuple_row

ACQUIRE = """INSERT INTO leases VALUES (%(id)s, %(me)s, now() + %(lease)s)
  ON CONFLICT (id) DO UPDATE SET locked_by = %(me)s,
    lock_until = excluded.lock_until WHERE leases.lock_until <= now()"""
READ = "SELECT balance, xmin FROM accounts WHERE id = %(id)s"
# FOR SHARE makes a takeover wait until this write has committed. xmin differs
# if the row was inserted again, or written under a lease with another id.
WRITE = """UPDATE accounts SET balance = %(balance)s
  WHERE id = %(id)s AND xmin = %(xmin)s::xid
  AND EXISTS (SELECT FROM leases WHERE id = %(id)s AND locked_by = %(me)s
    AND lock_until > now() FOR SHARE)"""
RELEASE = "DELETE FROM leases WHERE id = %(id)s AND locked_by = %(me)s"
MAX_WAIT = 10.0  # for the lock, in seconds


class LockLost(Exception):
    """This call wrote nothing. After a psycopg.Error, it may have."""


def update(
    db: psycopg.Connection, id: int, lease: timedelta, job: Callable[[int], int]
) -> None:
    status = db.info.transaction_status
    if not db.autocommit or status == TransactionStatus.INTRANS:
        raise ValueError("db needs autocommit=True, outside a transaction")
    args = {"id": id, "me": uuid.uuid4(), "lease": lease}  # new for each hold
    deadline = time.monotonic() + MAX_WAIT
    try:
        while db.execute(ACQUIRE, args).rowcount == 0:
            if time.monotonic() > deadline:
                raise TimeoutError("lock not acquired")
            time.sleep(0.1)
        balance, xmin = _read(db, id)
        row = {"balance": job(balance), "xmin": xmin}
        if db.execute(WRITE, args | row).rowcount == 0:
            _read(db, id)  # raises if the account was deleted meanwhile
            raise LockLost
    finally:
        with contextlib.suppress(psycopg.Error):  # the lease expires anyway
            db.execute(RELEASE, args)


def _read(db: psycopg.Connection, id: int) -> tuple[int, str]:
    row = db.cursor(row_factory=tuple_row).execute(READ, {"id": id}).fetchone()
    if row is None:
        raise LookupError("no such account")
    return row[0], row[1]
