"""redis-py's Lock through its blocking call. Needs --target redis."""

import contextlib
import os
import time

import redis
from redis.exceptions import LockNotOwnedError

ttl_ms = int(os.environ["LOCK_TTL_MS"])
client = redis.Redis.from_url(f"redis://{os.environ['LOCK_ADDR']}")
lock = client.lock(os.environ["LOCK_NAME"], ttl_ms / 1000)
print("ready")
input()
while True:
    with contextlib.suppress(LockNotOwnedError, redis.ConnectionError, redis.TimeoutError):
        lock.acquire()  # blocks, and does not say when its last request left
        until = time.time() * 1000 + ttl_ms
        lock.reacquire()  # sets the full TTL, if the lock is still ours
        break
    time.sleep(0.05)  # a refused connection fails at once
print(f"acquired until={until}")
input()
lock.release()
print("released")
