import contextlib
import os
import time

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

host, port = os.environ["LOCK_ADDR"].split(":")
ttl_ms = int(os.environ["LOCK_TTL_MS"])
client = redis.Redis(host, int(port), retry=Retry(NoBackoff(), 0))  # so errors reach the lock
lock = client.lock(os.environ["LOCK_NAME"], ttl_ms / 1000)
print("ready")
input()  # acquire
while True:
    until = time.time() * 1000 + ttl_ms  # counted from before the request
    with contextlib.suppress(redis.ConnectionError, redis.TimeoutError):  # try again
        if lock.acquire(blocking=False):
            break
    time.sleep(0.05)
print(f"acquired until={until}")
input()  # release
lock.release()
print("released")
