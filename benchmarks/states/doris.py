"""A Doris cluster at scale 1: 3 FEs, 30 BEs with 4 disks each, 50 databases and 2,000 tables. The FEs do not grow.

In the shape `degraded`, a tenth of the BEs are dead, a tenth are being decommissioned, and loads are paused.
"""

from __future__ import annotations

import random
from datetime import timedelta

from bdops.components.doris.state import (
    Backend,
    Database,
    Disk,
    DorisState,
    ExpectedServer,
    Frontend,
    FrontendMetrics,
    Loads,
    Memory,
    Queries,
    Quota,
    Repair,
    RoutineLoad,
    Server,
    TableReplicas,
)
from benchmarks.states import NOW, scaled

SHAPES = ("healthy", "degraded")
VERSION = "doris-2.1.8"


def generate(scale: float, seed: int, shape: str) -> DorisState:
    rng = random.Random(seed)
    degraded = shape == "degraded"
    frontends = tuple(_frontend(n) for n in range(3))
    backends = tuple(_backend(n, degraded) for n in range(scaled(30, scale, at_least=4)))
    databases = tuple(_database(n, degraded) for n in range(scaled(50, scale)))
    members = [(str(member.instance), member) for member in (*frontends, *backends)]
    ids = [backend.id for backend in backends]
    return DorisState(
        cluster="prod",
        taken_at=NOW,
        expected=tuple(
            ExpectedServer(name=name, role="fe" if isinstance(member, Frontend) else "be", host=name.split("/")[2])
            for name, member in members
        ),
        servers=tuple(
            Server(name=name, answers=member.alive, error=member.error, settings={}) for name, member in members
        ),
        figures=tuple(
            FrontendMetrics(name=str(fe.instance), is_master=fe.is_master, connections=100) for fe in frontends
        ),
        queries=tuple(Queries(name=str(fe.instance), running=20) for fe in frontends),
        memory=tuple(Memory(name=str(be.instance), used_bytes=10**10, limit_bytes=10**11) for be in backends),
        frontends=frontends,
        backends=backends,
        disks=tuple(
            Disk(backend=id, path=f"/data{n}", used_percent=rng.uniform(40, 97 if degraded else 50), free_bytes=10**11)
            for id in ids
            for n in range(4)
        ),
        databases=databases,
        views=(),
        repairs=tuple(
            Repair(tablet=n, state="PENDING", need="REPLICA_MISSING", error="unable to find dest path for new replica")
            for n in range(scaled(200, scale) if degraded else 0)
        ),
        moves=(),
        spreads=tuple(
            TableReplicas(table=f"db{n // 40}.t{n}", replicas=3, backends=tuple(rng.sample(ids, min(len(ids), 10))))
            for n in range(scaled(2000, scale))
        ),
        colocations=(),
        repositories=(),
        commits=(),
        routine_loads=tuple(
            RoutineLoad(name=f"{db.name}.events", paused=True, paused_at=NOW, reason="too many filtered rows")
            if degraded
            else RoutineLoad(name=f"{db.name}.events", lag=100)
            for db in databases
        ),
        quotas=tuple(Quota(database=db.name, kind="data", used=10**12, limit=10**15) for db in databases),
        loads=tuple(Loads(database=db.name, done=100) for db in databases),
        jobs=(),
    )


def _frontend(number: int) -> Frontend:
    return Frontend(
        address=f"fe{number}:9010",
        instance=f"prod/doris/fe{number}/fe",
        version=VERSION,
        heard_at=NOW,
        is_master=number == 0,
        journal_id=10**7,
    )


def _backend(number: int, degraded: bool) -> Backend:
    dead = degraded and number % 10 == 1
    return Backend(
        address=f"node{number}:9050",
        instance=f"prod/doris/node{number}/be",
        alive=not dead,
        error="connection refused" if dead else None,
        version=VERSION,
        started_at=NOW - timedelta(days=10),
        heard_at=NOW,
        id=10_000 + number,
        draining=degraded and number % 10 == 2,
        tablets=20_000,
        free_bytes=4 * 10**11,
        fullest_percent=50,
        has_reported=True,
        reported_at=NOW,
    )


def _database(number: int, degraded: bool) -> Database:
    if not degraded:
        return Database(id=number, name=f"db{number}", tablets=4000)
    examples = {"ReplicaMissing": tuple(range(4 * number, 4 * number + 4))}
    return Database(id=number, name=f"db{number}", tablets=4000, counts={"ReplicaMissing": 400}, examples=examples)
