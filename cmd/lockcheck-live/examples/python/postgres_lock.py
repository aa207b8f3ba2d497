"""A lease row with a fencing token, renewed on request. Needs --target postgres."""

import contextlib
import os
import time

import psycopg

ACQUIRE = """
INSERT INTO leases AS l VALUES (%(name)s, 1, now() + %(ttl)s * interval '1 ms')
ON CONFLICT (name) DO UPDATE SET token = l.token + 1, expires = excluded.expires
WHERE l.expires < now() RETURNING token"""
EXTEND = """
UPDATE leases SET expires = now() + %(ttl)s * interval '1 ms'
WHERE name = %(name)s AND token = %(token)s AND expires > now()"""

name, ttl = os.environ["LOCK_NAME"], int(os.environ["LOCK_TTL_MS"])
db = psycopg.connect(autocommit=True)  # reads PGHOST, PGPORT and the login
with contextlib.suppress(psycopg.errors.DuplicateTable):
    db.execute("CREATE TABLE leases (name text PRIMARY KEY, token int, expires timestamptz)")
print("ready renew")
input()
while True:
    until = time.time() * 1000 + ttl
    with contextlib.suppress(psycopg.OperationalError):
        if db.closed:
            db = psycopg.connect(autocommit=True)
        if row := db.execute(ACQUIRE, {"name": name, "ttl": ttl}).fetchone():
            break
    time.sleep(0.05)
print(f"acquired until={until} token={row[0]}")
while input() == "renew":
    until = time.time() * 1000 + ttl
    renewed = db.execute(EXTEND, {"name": name, "ttl": ttl, "token": row[0]}).rowcount
    print(f"renewed until={until}" if renewed else "lost")
db.execute(EXTEND, {"name": name, "ttl": 0, "token": row[0]})
print("released")
