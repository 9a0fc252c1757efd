"""The faults of the lab's Trino."""

from __future__ import annotations

import time
import zipfile
from collections.abc import Callable
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from bdops.components.trino.client import Trino
from bdops.components.trino.collect import parse
from bdops.components.trino.collect.collector import read_server, read_state
from bdops.components.trino.facts.memory import used_percent
from bdops.components.trino.lab import servers
from bdops.components.trino.lab.servers import COORDINATOR, PROGRAM, WORKERS, coordinator
from bdops.components.trino.state import Memory, TrinoState
from bdops.core.model import Instance
from bdops.errors import OperationFailed, UsageError
from bdops.lab.recipe import Faults

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

FAULTS = Faults()

MARK = "-- lab fault\n"
ENDLESS = "SELECT * FROM TABLE(sequence(1, 1000000000000))"
CROSS_JOIN = "SELECT * FROM TABLE(sequence(1, 1000000000000)) a(x) CROSS JOIN TABLE(sequence(1, {rows})) b(y)"
"""Every worker holds its right side, with 8 bytes a row."""
ROWS_A_JOIN = 600_000
NO_METASTORE = (
    "CREATE CATALOG IF NOT EXISTS shop USING hive WITH (\"hive.metastore.uri\" = 'thrift://{address}:9', "
    "\"hive.metastore.thrift.client.max-retries\" = '0')"
)


def worker(lab: Lab, target: str | None) -> str:
    host = lab.host_of(target, WORKERS[-1])
    if host not in WORKERS:
        raise UsageError(f"{host} is not a worker", hint=f"choose from {', '.join(WORKERS)}")
    return host


def instance(lab: Lab, host: str) -> Instance:
    return next(i for i in lab.deployment("trino").instances if i.host.name == host)


def until(lab: Lab, what: str, shows: Callable[[TrinoState], object], timeout_s: float = 240) -> None:
    deployment, readings = lab.deployment("trino"), frozenset({"servers", "queries"})
    lab.wait(what, lambda: bool(shows(read_state(deployment, timeout_s=20, readings=readings))), timeout_s)


def hold(lab: Lab, sql: str, *, source: str = "lab") -> str:
    """Start a query that is never fetched, and return its ID. It uses no CPU, and stays until it is killed."""
    with coordinator(lab, source=source) as trino:
        page = trino.following(trino.submit(MARK + sql))
    if page.get("error"):
        raise OperationFailed(f"the query of the fault failed: {page['error'].get('message')}")
    return str(page["id"])


def execute(lab: Lab, sql: str) -> None:
    with coordinator(lab) as trino:
        if why := parse.describe_error(trino.run(sql)):
            raise OperationFailed(f"{sql}: {why}")


def kill_held(lab: Lab, target: str | None) -> None:
    with coordinator(lab) as trino:
        # The newest first: else each that waits would start.
        for query in reversed(parse.queries(trino.get("/v1/query"))):
            if query.sql.startswith(MARK.strip()):
                trino.kill(query.id, "the fault is healed")
    until(
        lab, "the memory to be free", lambda s: all(x.memory and used_percent(x.memory) < 50 for x in s.servers or ())
    )


def start_all(lab: Lab, target: str | None) -> None:
    servers.start(lab, lab.say)


@FAULTS.add("trino-worker-killed", shows=("TRINO_WORKERS",), heal=start_all)
def kill_worker(lab: Lab, target: str | None) -> None:
    """Kill a worker (default: trino/node4)."""
    lab.kill(PROGRAM, worker(lab, target))


@FAULTS.add("trino-worker-hangs", shows=("TRINO_WORKERS",), heal=start_all)
def pause_worker(lab: Lab, target: str | None) -> None:
    """Pause a worker, as in a long garbage collection (default: trino/node4)."""
    lab.pause(PROGRAM, worker(lab, target))


@FAULTS.add("trino-coordinator-killed", shows=("TRINO_COORDINATOR",), heal=start_all)
def kill_coordinator(lab: Lab, target: str | None) -> None:
    """Kill the coordinator."""
    lab.kill(PROGRAM, COORDINATOR)


def heal_config(lab: Lab, target: str | None) -> None:
    for host in WORKERS:
        servers.write_config(lab, host)
    start_all(lab, target)


@FAULTS.add("trino-bad-config", shows=("TRINO_WORKERS", "TRINO_SERVER_LOG"), heal=heal_config)
def break_config(lab: Lab, target: str | None) -> None:
    """Break a worker's start with a removed property (default: trino/node4)."""
    host = worker(lab, target)
    servers.write_config(lab, host, {"query.max-total-memory-per-node": "100MB"})
    lab.stop(PROGRAM, host)
    lab.start(PROGRAM, host)
    lab.wait(f"Trino on {host} to give up", lambda: lab.pid(PROGRAM, host) is None, servers.START_S)


def heal_version(lab: Lab, target: str | None) -> None:
    for host in WORKERS:
        if servers.first_jar(lab, host).exists():
            lab.stop(PROGRAM, host)
            servers.first_jar(lab, host).unlink()
    start_all(lab, target)


@FAULTS.add("trino-old-worker", shows=("TRINO_VERSION_SKEW", "TRINO_WORKERS"), heal=heal_version)
def break_version(lab: Lab, target: str | None) -> None:
    """Make a worker report the previous version (default: trino/node4).

    Trino reads its version from the jar of its main class.
    """
    host, main = worker(lab, target), "io/trino/server/TrinoServer.class"
    lab.stop(PROGRAM, host)
    (own,) = (servers.home(lab) / "lib").glob("*trino-server-main-*.jar")
    with zipfile.ZipFile(own) as real, zipfile.ZipFile(servers.first_jar(lab, host), "w") as jar:
        jar.writestr("META-INF/MANIFEST.MF", f"Implementation-Version: {int(servers.VERSION) - 1}\n")
        jar.writestr(main, real.read(main))
    lab.start(PROGRAM, host)
    server = instance(lab, host)
    lab.wait(
        f"Trino on {host}", lambda: read_server(server, 5).starting is False, servers.START_S, of=[(PROGRAM, host)]
    )


def drop_catalog(lab: Lab, target: str | None) -> None:
    execute(lab, "DROP CATALOG IF EXISTS shop")


@FAULTS.add("trino-metastore-down", shows=("TRINO_CATALOG", "TRINO_FAILURES"), heal=drop_catalog)
def break_catalog(lab: Lab, target: str | None) -> None:
    """Add a Hive catalog without a metastore, and run failing queries on it."""
    execute(lab, NO_METASTORE.format(address=lab.host(COORDINATOR).address))
    for _ in range(5):
        with coordinator(lab) as trino:
            trino.run("SELECT * FROM shop.sales.orders")


@FAULTS.add("trino-runaway", shows=("TRINO_QUERY_RUNAWAY",), heal=kill_held)
def run_away(lab: Lab, target: str | None) -> None:
    """Run a cross join that never ends."""
    held = hold(lab, CROSS_JOIN.format(rows=1000))
    until(
        lab,
        "the query to grow old",
        lambda s: any(
            q.id == held and (q.elapsed_s or 0) - (q.queued_s or 0) > servers.RUNAWAY_S for q in s.queries or ()
        ),
    )


@FAULTS.add("trino-memory-full", shows=("TRINO_MEMORY",), heal=kill_held)
def fill_memory(lab: Lab, target: str | None) -> None:
    """Run joins until they hold most of a worker's memory."""
    pool = [instance(lab, host) for host in WORKERS]

    def memories() -> list[Memory]:
        return [memory for server in pool if (memory := read_server(server, 20).memory)]

    def is_full() -> bool:
        if any(memory.reserved_bytes > 0.83 * memory.max_bytes for memory in memories()):
            return True
        held = hold(lab, CROSS_JOIN.format(rows=ROWS_A_JOIN))
        lab.wait("a join", lambda: any(m.by_query.get(held, 0) > 8 * ROWS_A_JOIN for m in memories()), 60)
        return False

    lab.wait("the memory to fill", is_full, 300)


@FAULTS.add("trino-queue-full", shows=("TRINO_QUEUED",), heal=kill_held)
def fill_queue(lab: Lab, target: str | None) -> None:
    """Queue fifty queries in a resource group that runs one at a time."""
    hold(lab, ENDLESS, source=servers.BATCH)
    with coordinator(lab, source=servers.BATCH) as trino:
        for _ in range(50):
            # The first question for its result puts it into the queue.
            trino.ask(f"{urlsplit(trino.submit(f'{MARK}SELECT 1')['nextUri']).path}?maxWait=1ms")
    until(lab, "the queue to fill", lambda s: sum(q.state == "QUEUED" for q in s.queries or ()) >= 50)


def heal_drain(lab: Lab, target: str | None) -> None:
    for host in WORKERS:
        if read_server(server := instance(lab, host), 10).state in ("DRAINING", "DRAINED"):
            with Trino(server, 10) as trino:
                trino.set_state("ACTIVE")
    kill_held(lab, target)
    start_all(lab, target)


@FAULTS.add("trino-drain-stuck", shows=("TRINO_NODE_DRAINING", "TRINO_WORKERS"), heal=heal_drain)
def hold_drain(lab: Lab, target: str | None) -> None:
    """Drain a worker while a query on it never ends (default: trino/node4)."""
    server = instance(lab, worker(lab, target))
    held = hold(lab, CROSS_JOIN.format(rows=1000))
    lab.wait("the query to reach it", lambda: bool((m := read_server(server, 5).memory) and held in m.by_query), 120)
    with Trino(server, 10) as trino:
        trino.set_state("DRAINING")
    late = time.monotonic() + 2 * servers.GRACE_S + 6
    lab.wait("the drain to be late", lambda: time.monotonic() > late, 120)
