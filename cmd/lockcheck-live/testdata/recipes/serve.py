"""Runs jobs as recipeWorker in recipe_trials_ci_test.go describes."""

import os
import signal
import sys
import threading
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import psycopg
from psycopg_pool import ConnectionPool

import accounts

Job = Callable[[int], int]
Recipe = Callable[[psycopg.Connection, int, timedelta, Job], None]


def report(line: str) -> None:
    """Writes a line at once. A signal handler can run in the middle of a print."""
    os.write(1, f"{line}\n".encode())


class TimeLimit(Exception):
    """A signal handler raises it, like Celery's soft time limit."""


class Canceller:
    """Raises TimeLimit in a running call, for each line on file descriptor 3."""

    def __init__(self) -> None:
        self.running = False
        self.requests: list[str] = []
        self.main_thread = threading.get_ident()
        signal.signal(signal.SIGUSR1, self.handle)
        threading.Thread(target=self.forward, daemon=True).start()

    def forward(self) -> None:
        with open(3) as lines:
            for line in lines:
                self.requests.append(line)
                # Python misses a signal that comes just before it blocks. psycopg
                # looks for one only after it has waited 0.1 s without another.
                while self.requests:
                    signal.pthread_kill(self.main_thread, signal.SIGUSR1)
                    time.sleep(0.5)

    def handle(self, *_: object) -> None:
        try:
            self.requests.pop()
        except IndexError:
            return
        was_running, self.running = self.running, False
        report("cancelled")
        if was_running:
            raise TimeLimit


canceller = Canceller()


def run(recipe: Recipe, pool: ConnectionPool, line: str) -> None:
    account, amount, lease, caller = line.split()
    accounts.MAX_WAIT = 0.2 if caller in ("impatient", "hasty") else 45

    def job(balance: int) -> int:
        if caller == "throws":
            raise ArithmeticError
        if caller == "cancelled":
            raise KeyboardInterrupt
        if caller != "threads":
            report("read")
            input()
        return balance + int(amount)

    def call(db: psycopg.Connection) -> None:
        canceller.running = True
        try:
            recipe(db, int(account), timedelta(milliseconds=int(lease)), job)
        finally:
            canceller.running = False

    def pooled() -> None:
        with pool.connection() as db:
            call(db)

    if caller == "threads":
        with ThreadPoolExecutor(4) as threads:
            list(threads.map(lambda _: pooled(), range(8)))
    elif caller in ("fresh", "hasty", "manual", "transaction"):
        db = psycopg.connect(autocommit=caller != "manual")
        try:
            if caller == "transaction":
                db.execute("BEGIN")
            call(db)
        finally:
            db.close()  # without a commit
    else:
        pooled()


def serve(recipe: Recipe, rejection: type[Exception]) -> None:
    outcomes: dict[type[BaseException], str] = {
        rejection: "rejected",
        TimeoutError: "busy",
        LookupError: "missing",
        ValueError: "refused",
        ArithmeticError: "thrown",
    }
    with ConnectionPool(min_size=0, max_size=2, kwargs={"autocommit": True}) as pool:
        for line in sys.stdin:
            if line.isspace():  # a cancelled job has not read it
                continue
            try:
                run(recipe, pool, line)
                report("acknowledged")
            except (Exception, KeyboardInterrupt) as e:
                report(outcomes.get(type(e), f"unknown: {e!r}"))
