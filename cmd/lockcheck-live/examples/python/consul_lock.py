"""A Consul session lock over HTTP, without renewal. Needs a lease of whole seconds."""

import contextlib
import json
import os
import time
from typing import Any
from urllib.request import ProxyHandler, Request, build_opener

name, ttl = os.environ["LOCK_NAME"], int(os.environ["LOCK_TTL_MS"])


def put(path: str, body: object = None) -> Any:
    url = f"http://{os.environ['LOCK_ADDR']}/v1/{path}"
    request = Request(url, json.dumps(body).encode(), method="PUT")
    with build_opener(ProxyHandler({})).open(request) as response:
        return json.load(response)


print("ready")
input()
while True:
    until = time.time() * 1000 + ttl
    with contextlib.suppress(OSError):  # a session that is left behind expires
        session = put("session/create", {"TTL": f"{ttl}ms", "LockDelay": "1ms"})["ID"]
        if put(f"kv/{name}?acquire={session}"):
            break
        put(f"session/destroy/{session}")
    time.sleep(0.1)
print(f"acquired until={until}")
input()
put(f"kv/{name}?release={session}")
print("released")
