import os
import time

import redis

host, port = os.environ["LOCK_ADDR"].split(":")
ttl_ms = int(os.environ["LOCK_TTL_MS"])
lock = redis.Redis(host, int(port)).lock(os.environ["LOCK_NAME"], ttl_ms / 1000)
print("ready")
input()  # acquire
while True:
    until = time.time() * 1000 + ttl_ms  # counted from before the request
    if lock.acquire(blocking=False):
        break
    time.sleep(0.05)
print(f"acquired until={until}")
input()  # release
lock.release()
print("released")
