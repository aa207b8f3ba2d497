"""Prints whether another thread can renew a redis-py lock. Takes the address and thread_local."""

import sys
import threading

import redis

client = redis.Redis.from_url(f"redis://{sys.argv[1]}", socket_timeout=180)
lock = client.lock("lock", timeout=3600, thread_local=sys.argv[2] == "true")
lock.acquire()
client.expire("lock", 600)
watchdog = threading.Thread(target=lock.reacquire)
watchdog.start()
watchdog.join()
print(client.ttl("lock") > 600)
