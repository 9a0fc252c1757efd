"""A Hive service at scale 1: 3 metastores, 6 HiveServer2, 900 sessions, 1,000 locks and 2,000 compactions.

In the shape `degraded`, servers are down, queries fail, locks wait in chains, and compactions fail.
"""

from __future__ import annotations

import random
from dataclasses import replace
from datetime import timedelta

from bdops.components.hive.state import (
    Compaction,
    Discovery,
    ExpectedServer,
    HiveState,
    Lock,
    Metrics,
    Query,
    Server,
    Session,
    Transaction,
    Transactions,
)
from benchmarks.states import NOW, scaled

SHAPES = ("healthy", "degraded")
METRICS = Metrics(uptime_s=864_000, old_used_bytes=10**9, old_max_bytes=8 * 10**9, gc_s=100, connections=150)


def generate(scale: float, seed: int, shape: str) -> HiveState:
    rng = random.Random(seed)
    degraded = shape == "degraded"
    metastores = [_metastore(n) for n in range(scaled(3, scale, at_least=2))]
    hiveservers = [_hiveserver(n, degraded, rng) for n in range(scaled(6, scale, at_least=2))]
    servers = (*metastores, *hiveservers)
    since = NOW - timedelta(seconds=36_000 if degraded else 20)
    transactions = tuple(
        Transaction(id=n + 1, user="etl", host="edge1", started_at=since, heard_at=NOW)
        for n in range(scaled(200, scale))
    )
    return HiveState(
        cluster="prod",
        taken_at=NOW,
        expected=tuple(ExpectedServer(name=server.name, host=server.name.split("/")[2]) for server in servers),
        servers=servers,
        processes=(),
        site_files=(),
        discovery=Discovery(
            path="/hiveserver2", znodes=tuple(f"serverUri={server.names[0]};version=4.0.1" for server in hiveservers)
        ),
        transactions=Transactions(newest_id=10**6, open=len(transactions), oldest=transactions),
        locks=tuple(
            Lock(
                id=n + 1,
                table=f"sales.t{n // 10}",
                user="etl",
                transaction=rng.choice(transactions).id,
                acquired_at=since,
                waits=degraded and n % 10 > 0,
                blocked_by=n if degraded and n % 10 else None,
            )
            for n in range(scaled(1000, scale))
        ),
        zookeeper_locks=(),
        compactions=tuple(_compaction(n, degraded) for n in range(scaled(2000, scale))),
        schema_versions=("4.0.0",),
        counters=(),
        apart=(),
    )


def _metastore(number: int) -> Server:
    host = f"meta{number}"
    return Server(
        name=f"prod/hive/{host}/metastore", role="metastore", names=(f"{host}:9083",), version="4.0.1", canary_ms=5
    )


def _hiveserver(number: int, degraded: bool, rng: random.Random) -> Server:
    host = f"node{number}"
    server = Server(name=f"prod/hive/{host}/hiveserver2", role="hiveserver2", names=(f"{host}:10000",))
    if degraded and number % 5 == 1:
        return replace(server, failure="refused", error="connection refused")
    sessions = tuple(
        Session(id=f"{host}-{n}", user=f"user{n % 40}", address=f"10.0.0.{n}", operations=0, age_s=900, idle_s=60)
        for n in range(150)
    )
    queries = tuple(
        Query(
            id=f"hive_{session.id}",
            state="RUNNING",
            user=session.user,
            sql=f"SELECT count(*) FROM sales.t{rng.randrange(1000)}",
            elapsed_s=rng.uniform(1, 36_000 if degraded else 60),
            session=session.id,
            stage="executing",
        )
        for session in sessions[:25]
    )
    state, error = ("ERROR", "java.io.IOException: Filesystem closed") if degraded else ("FINISHED", None)
    history = tuple(replace(query, id=f"{query.id}_old", state=state, error=error, ended_at=NOW) for query in queries)
    return replace(
        server, version="4.0.1", canary_ms=20, metrics=METRICS, sessions=sessions, queries=queries, history=history
    )


def _compaction(number: int, degraded: bool) -> Compaction:
    started = NOW - timedelta(hours=30)
    state = ("failed", "initiated", "ready for cleaning", "working")[number % 4] if degraded else "succeeded"
    return Compaction(
        id=number,
        table=f"sales.t{number // 20}",
        partition=f"day={number % 20}",
        state=state,
        queued_at=started,
        started_at=started,
        uncleaned_since=started if state == "ready for cleaning" else None,
        cleaned_after=number,
        failures=3 if state == "failed" else 0,
        error="java.lang.OutOfMemoryError: Java heap space" if state == "failed" else None,
    )
