import os
from datetime import timedelta

import psycopg
from kazoo.client import KazooClient

import accounts
from serve import Job, serve

zk = KazooClient(os.environ["LOCK_ADDR"], timeout=180)
zk.start(timeout=180)


def update(db: psycopg.Connection, id: int, lease: timedelta, job: Job) -> None:
    accounts.update(zk, db, id, job)


serve(update, accounts.LockLost)
