"""kazoo's Lock, given up as soon as the connection is. Needs --target zookeeper."""

import os
import threading

from kazoo.client import KazooClient
from kazoo.protocol.states import KazooState

expired = threading.Event()


def on_state(state: str) -> None:
    if state == KazooState.LOST:
        expired.set()
    if state != KazooState.CONNECTED:
        os.write(1, b"lost\n")  # one write, because another thread prints too


client = KazooClient(os.environ["LOCK_ADDR"], timeout=int(os.environ["LOCK_TTL_MS"]) / 1000)
client.start()
client.add_listener(on_state)
lock = client.Lock("/" + os.environ["LOCK_NAME"])
print("ready")
input()
lock.acquire()
while expired.is_set():  # the lock may belong to the old session
    expired.clear()
    lock.release()
    lock.acquire()
os.write(1, b"acquired\n")
if client.state != KazooState.CONNECTED or expired.is_set():
    os.write(1, b"lost\n")  # the listener may have run before the line above
input()
lock.release()
os.write(1, b"released\n")
