"""Runs jobs as recipeWorker in recipe_trials_ci_test.go describes."""

import sys
from datetime import timedelta
from functools import partial

import psycopg

import accounts


def add(amount: int, balance: int) -> int:
    print("read", flush=True)
    input()
    return balance + amount


for line in sys.stdin:
    account, amount, lease = map(int, line.split())
    job = partial(add, amount)
    try:
        with psycopg.connect(autocommit=True) as db:
            accounts.update(db, account, timedelta(milliseconds=lease), job)
        print("acknowledged", flush=True)
    except accounts.LockLost:
        print("rejected", flush=True)
    except psycopg.Error as e:
        print(f"unknown: {e!r}", flush=True)
