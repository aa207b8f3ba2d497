"""Updates a balance under a lease row in PostgreSQL, with psycopg 3.

It suits a job that is too long for one transaction. Conditions:
- One call covers one row. Two calls are not atomic, as a transfer must be.
- The data is in the lease's database, and every write checks the lease.
- Deletes and inserts acquire the row's lease too.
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
READ = "SELECT balance FROM accounts WHERE id = %(id)s"
# FOR SHARE makes a takeover wait until this write has committed.
WRITE = """UPDATE accounts SET balance = %(balance)s WHERE id = %(id)s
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
        balance = job(_read(db, id))
        if db.execute(WRITE, args | {"balance": balance}).rowcount == 0:
            _read(db, id)  # raises if the account was deleted meanwhile
            raise LockLost
    finally:
        with contextlib.suppress(psycopg.Error):  # the lease expires anyway
            db.execute(RELEASE, args)


def _read(db: psycopg.Connection, id: int) -> int:
    row = db.cursor(row_factory=tuple_row).execute(READ, {"id": id}).fetchone()
    if row is None:
        raise LookupError("no such account")
    balance: int = row[0]
    return balance
