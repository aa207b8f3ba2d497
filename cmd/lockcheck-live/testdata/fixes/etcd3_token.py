"""Prints A's token before and after its lease ends, and then B's. 0 means none."""

import sys

import etcd3

host, port = sys.argv[1].split(":")
compares = sys.argv[2] == "true"
client = etcd3.client(host, int(port), grpc_options=[("grpc.enable_http_proxy", 0)])


def token(lock: etcd3.Lock) -> int:
    value, key = client.get(lock.key)
    if compares and value != lock.uuid:
        return 0
    return int(key.create_revision)


a = client.lock("lock", ttl=600)
b = client.lock("lock", ttl=600)
assert a.acquire()
early = token(a)
a.lease.revoke()
assert b.acquire()
print(early, token(a), token(b))
b.release()
