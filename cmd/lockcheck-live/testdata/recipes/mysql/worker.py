"""Runs jobs as TestMySQLRecipes describes."""

import os
import sys

import pymysql

import accounts

OUTCOMES: dict[type[Exception], str] = {
    accounts.Conflict: "rejected",
    accounts.OutcomeUnknown: "unknown",
    LookupError: "missing",
    ValueError: "refused",
}


def run(line: str) -> None:
    account, amount, _, caller = line.split()

    def job(balance: int) -> int:
        print("read", flush=True)
        input()
        return balance + int(amount)

    host, port = os.environ["STORAGE_ADDR"].split(":")
    with pymysql.connect(
        host=host,
        port=int(port),
        user="root",
        password=os.environ["MYSQL_PWD"],
        database="test",
        autocommit=caller != "manual",
    ) as db:
        if caller == "transaction":
            db.begin()
        accounts.compare_and_set(db, int(account), job)


for line in sys.stdin:
    try:
        run(line)
        print("acknowledged", flush=True)
    except Exception as e:
        print(OUTCOMES.get(type(e), f"error: {e!r}"), flush=True)
