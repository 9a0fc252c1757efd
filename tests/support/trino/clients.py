"""Clients that run queries all the time, never try again, and check each result."""

from __future__ import annotations

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from bdops.components.trino.client import Trino
from bdops.components.trino.collect import parse
from bdops.components.trino.lab.servers import WORK
from bdops.errors import BdopsError
from bdops.lab.lab import Lab

ROWS = 4_000_000
RIGHT = [ROWS, ROWS * (ROWS + 1) // 2]


@dataclass
class Seen:
    good: list[float] = field(default_factory=list)
    bad: list[str] = field(default_factory=list)


@contextmanager
def querying(lab: Lab, clients: int = 2) -> Iterator[Seen]:
    seen, over = Seen(), threading.Event()
    coordinator = lab.deployment("trino").instances[0]

    def work() -> None:
        while not over.wait(0.2):
            try:
                with Trino(coordinator, 120, source="client") as trino:
                    result = trino.run(WORK)
            except BdopsError as e:
                seen.bad.append(e.message)
                continue
            if [list(row.values()) for row in result.rows] == [RIGHT]:
                seen.good.append(result.seconds)
            else:
                seen.bad.append(parse.describe_error(result) or f"a wrong result: {result.rows}")

    threads = [threading.Thread(target=work, daemon=True) for _ in range(clients)]
    for thread in threads:
        thread.start()
    try:
        yield seen
    finally:
        over.set()
        for thread in threads:
            thread.join()
