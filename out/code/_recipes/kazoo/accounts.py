"""Updates a balance in PostgreSQL under kazoo's Lock, with psycopg 3.

The fencing token is the czxid of the holder's own znode. Conditions:
- One call covers one row. Two calls are not atomic, as a transfer must be.
- Every writer uses this lock and these two statements, with autocommit.
- ZooKeeper keeps its data. A new or restored ensemble issues lower tokens.
- Against a failover of PostgreSQL, commits wait for a synchronous standby.
- Each row leaves the empty znode /accounts/ID. If you have many rows, delete
  the unused ones, but never recursively. Tokens keep rising, but a call that
  starts just then can fail with NoNodeError.

Before you deploy this, change the lock service or restore a backup, read
docs/guides/adopt-fencing.md in lockcheck's manual.

  CREATE TABLE accounts (id bigint PRIMARY KEY, balance bigint NOT NULL,
                         max_token bigint NOT NULL DEFAULT 0);
"""

import contextlib
from collections.abc import Callable, Iterator

import psycopg
from kazoo.client import KazooClient
from kazoo.exceptions import ConnectionClosedError, NoNodeError
from kazoo.recipe.lock import Lock
from kazoo.retry import KazooRetry
from psycopg.pq import TransactionStatus
from psycopg.rows import tuple_row

# The read records the token, and the write requires that it is still there.
# It is not if a newer holder has read the row, or it was inserted again.
READ = """UPDATE accounts SET max_token = %(token)s
  WHERE id = %(id)s AND max_token <= %(token)s RETURNING balance"""
WRITE = """UPDATE accounts SET balance = %(balance)s
  WHERE id = %(id)s AND max_token = %(token)s RETURNING balance"""
EXISTS = "SELECT 1 FROM accounts WHERE id = %(id)s AND max_token IS NOT NULL"
MAX_WAIT = 10.0  # for the lock, in seconds
MAX_RELEASE_WAIT = 5.0  # then the release continues in the background


class LockLost(Exception):
    """The job wrote nothing. After a psycopg.Error, it may have."""


def update(
    zk: KazooClient, db: psycopg.Connection, id: int, job: Callable[[int], int]
) -> None:
    """Replaces an account's balance with the result of job."""
    status = db.info.transaction_status
    if not db.autocommit or status == TransactionStatus.INTRANS:
        raise ValueError("db needs autocommit=True, outside a transaction")

    with locked(zk, f"/accounts/{id}") as token:
        args = {"id": id, "token": token}
        balance = _fenced(db, READ, args)
        _fenced(db, WRITE, args | {"balance": job(balance)})


@contextlib.contextmanager
def locked(zk: KazooClient, path: str) -> Iterator[int]:
    """Yields a lock's token, and releases however the wait or the job ends."""
    lock = zk.Lock(path)
    token = zk.handler.async_result()
    ended = zk.handler.event_object()
    released = zk.handler.event_object()

    # While kazoo reconnects, its requests ignore every timeout. In a thread,
    # they can outlast an outage, and the caller's exception cannot end them.
    def hold() -> None:
        try:
            token.set(_acquire(zk, lock))
        except Exception as e:
            token.set_exception(e)
        ended.wait()
        _release(zk, lock)
        released.set()

    try:
        zk.handler.spawn(hold)
        token.wait(MAX_WAIT)
        if not token.ready():
            raise TimeoutError("lock not acquired")
        yield token.get()
    finally:
        ended.set()
        lock.cancel()
        released.wait(MAX_RELEASE_WAIT)


def _acquire(zk: KazooClient, lock: Lock) -> int:
    if not lock.acquire():
        raise TimeoutError("lock not acquired")
    znode = zk.exists(f"{lock.path}/{lock.node}")
    if znode is None:
        raise LockLost("lock lost")
    return int(znode.czxid)  # the znode's sequence number can restart at 0


def _release(zk: KazooClient, lock: Lock) -> None:
    # A failed acquire() can leave a znode, which release() ignores. It would
    # block the lock for as long as the session lives.
    def delete_own_znodes() -> None:
        zk.sync(lock.path)  # after a reconnect, this server may lag behind
        for name in zk.get_children(lock.path):
            if name.startswith(lock.prefix):
                zk.delete(f"{lock.path}/{name}")

    # Not zk.retry, which the client's command_retry may limit.
    retry = KazooRetry(
        max_tries=-1, max_delay=1, sleep_func=zk.handler.sleep_func
    )
    with contextlib.suppress(NoNodeError, ConnectionClosedError):
        retry(delete_own_znodes)


def _fenced(db: psycopg.Connection, sql: str, args: dict[str, int]) -> int:
    row = db.cursor(row_factory=tuple_row).execute(sql, args).fetchone()
    if row is not None:
        balance: int = row[0]
        return balance
    if db.execute(EXISTS, args).rowcount == 0:
        raise LookupError("no such account, or its max_token is NULL")
    raise LockLost("lock lost")
