"""A Trino cluster: 100 workers, 200 queries and 20 catalogs at scale 1. A worker has memory of 20 queries.

In the shape `degraded`, a tenth of the workers are down, half of the queries are queued, and catalogs fail.
"""

from __future__ import annotations

import random
from collections.abc import Sequence

from bdops.components.trino.state import (
    Catalog,
    Ended,
    ExpectedServer,
    Failure,
    Memory,
    Node,
    Query,
    Server,
    TrinoState,
)
from benchmarks.states import NOW, scaled

SHAPES = ("healthy", "degraded")
POOL_BYTES = 100 << 30


def generate(scale: float, seed: int, shape: str) -> TrinoState:
    rng = random.Random(seed)
    degraded = shape == "degraded"
    expected = tuple(
        ExpectedServer(
            name=f"prod/trino/node{n}", host=f"node{n}", address=f"node{n}", coordinator=n == 0, worker=n > 0
        )
        for n in range(scaled(100, scale, at_least=3) + 1)
    )
    down = set(expected[1::10] if degraded else ())
    queries = tuple(_query(n, degraded and n % 2 == 0, rng) for n in range(scaled(200, scale)))
    failures = tuple(
        Failure(name=f"CONNECTOR_ERROR_{n}", type="EXTERNAL", count=20, catalog=f"lake{n}", message="Read timed out")
        for n in range(scaled(10, scale) if degraded else 0)
    )
    return TrinoState(
        cluster="prod",
        taken_at=NOW,
        expected=expected,
        servers=tuple(
            Server(name=server.name, failure="refused", error="connection refused")
            if server in down
            else _server(server, rng.choices(queries, k=20))
            for server in expected
        ),
        nodes=tuple(
            Node(id=server.host, uri=f"http://{server.address}:8080", version="476", coordinator=server.coordinator)
            for server in expected
            if server not in down
        ),
        queries=queries,
        groups=(),
        ended=Ended(total=scaled(1000, scale), failures=failures),
        memory=Memory(max_bytes=POOL_BYTES * len(expected), reserved_bytes=(20 << 30) * len(expected), blocked=0),
        catalogs=tuple(
            Catalog(name=f"lake{n}", connector="hive", probe="failed", error="Failed connecting to Hive metastore")
            if degraded and n % 4 == 0
            else Catalog(name=f"lake{n}", connector="hive", probe="ok", seconds=0.2, schemas=30)
            for n in range(scaled(20, scale))
        ),
        logs=(),
    )


def _server(expected: ExpectedServer, queries: Sequence[Query]) -> Server:
    by_query = {query.id: 1 << 30 for query in queries}
    return Server(
        name=expected.name,
        node_id=expected.host,
        version="476",
        environment="prod",
        coordinator=expected.coordinator,
        starting=False,
        state="ACTIVE",
        uptime_s=864_000,
        clock_offset_s=0,
        memory=Memory(max_bytes=POOL_BYTES, reserved_bytes=sum(by_query.values()), by_query=by_query),
        heap_used_bytes=POOL_BYTES // 2,
        heap_max_bytes=POOL_BYTES * 3 // 2,
        cores=32,
        cpu_percent=40,
        host_cpu_percent=45,
    )


def _query(number: int, queued: bool, rng: random.Random) -> Query:
    elapsed_s = rng.uniform(900, 9000) if queued else rng.uniform(1, 120)
    return Query(
        id=f"20261126_120000_{number:05}_abcde",
        state="QUEUED" if queued else "RUNNING",
        user=f"user{number % 40}",
        group=f"global.team{number // 20}",
        kind="SELECT",
        sql=f"SELECT count(*) FROM lake.sales.t{number}",
        elapsed_s=elapsed_s,
        queued_s=elapsed_s if queued else 0,
        cpu_s=0 if queued else 10 * elapsed_s,
        memory_bytes=0 if queued else 10 << 30,
        blocked=(),
    )
