import os
from datetime import timedelta

import etcd3
import psycopg

import accounts
from serve import Job, serve

host, port = os.environ["LOCK_ADDR"].split(":")
client = etcd3.client(host, int(port), grpc_options=[("grpc.enable_http_proxy", 0)])


def update(db: psycopg.Connection, id: int, lease: timedelta, job: Job) -> None:
    lock = client.lock(f"account:{id}", ttl=int(lease.total_seconds()))
    accounts.update(lambda wait: lock.acquire(timeout=wait), lock.release, db, id, job)


serve(update, accounts.Conflict)
