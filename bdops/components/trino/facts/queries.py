"""What checks, lists and the kill say of a query. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterable

from bdops.components.trino.facts.memory import query_positions
from bdops.components.trino.checks.load import SHARE_THE_CPU, cpu_is_full
from bdops.components.trino.state import READS, WAITING, Failure, Query, Server, TrinoState
from bdops.core.units import format_duration, format_size, plural

IDLE_SHARE = 0.1
"""A query that has used less CPU time than so much of its age has mostly waited."""
FEW_DRIVERS, FEW_TASKS, FEW_QUERIES = 2, 3, 3
CPU_S_PER_GIB = 3600
"""A plain scan takes some tens of seconds."""
LARGE_SCAN_BYTES = 5 << 40
SETTLED_S = 60
"""The numbers of a younger query say little: it may just be between two stages."""
PLANS = (
    "`jstack PID` on the coordinator shows what the thread with its id does: it waits for a catalog's metadata, or "
    "works in the optimizer. `query.max-planning-time` ends such queries.\nWhere it waits, the table may have very "
    "many partitions, or the metastore is slow: read its log, and the slow statements of its database"
)
STARTS = (
    "its tasks are not handed out: `jstack PID` on the coordinator shows whether it lists files or waits for a worker. "
    "`bdops trino kill QUERY` ends it"
)
UNFETCHED = (
    "its work is done, and its client fetches the rows slowly or keeps the result open. Look at that client, or "
    "`bdops trino kill QUERY`"
)
NO_MEMORY = (
    "`bdops trino queries --heavy` shows who has the memory: kill the largest. `query.low-memory-killer.policy` lets "
    "Trino do that itself"
)
IDLES = (
    "its page in the web UI shows which stage waits. Full output buffers: its client does not fetch. A scan without "
    "rows: the source is slow or locked, and a thread dump of that worker shows the call"
)
NO_SPLITS = (
    "A scan without splits: `jstack PID` on the coordinator shows what their listing waits for, mostly the metastore, "
    "the store of files, or a connector's full pool of threads"
)
NO_WORK = (
    "its page in the web UI shows which stage waits. Full output buffers: its client does not fetch. A scan with "
    f"splits and no rows: the source is slow or locked.\n{NO_SPLITS}"
)
ONE_THREAD = (
    "more workers do not help. Its page in the web UI shows the stage. A scan: a database's table or a gzip file is "
    "one split. Else it is a skewed key, a window without PARTITION BY, a last sort, or a single writer"
)
COMMITS = (
    "let it end: a kill may leave the write half done. If it lasts, `jstack PID` on the coordinator shows what it "
    "waits for, mostly the metastore or the renaming of files"
)
MULTIPLIES = (
    "its page in the web UI shows the operator. Many more rows out than in: a join without a key, or with repeated "
    "keys, or UNNEST. Else it is a costly expression, such as a regular one"
)
DEFINES = (
    "such a statement runs on the coordinator, and `jstack PID` there shows its call: mostly the metastore, a lock of "
    "a database, or very many files or partitions"
)
LISTS_METADATA = (
    "it reads metadata, of all catalogs and tables unless it is filtered. `bdops trino catalogs --probe` finds a slow "
    "catalog. Let its client ask for one catalog and schema"
)
NO_THREADS = (
    "its work waits for threads. Look at the workers' CPU: if it is full, run fewer queries at once or add workers. If "
    "not, the threads mostly wait for a slow source: `jstack PID` on a worker shows their calls"
)
STANDS_STILL = (
    "see in the web UI whether their output buffers are full: then their clients do not fetch. Else, if it stays so, "
    "the workers stand still: keep a `jstack PID` of one, and restart them, which fails their queries.\n"
    "With thousands of SplitRunner threads there, "
    "try `experimental.thread-per-driver-scheduler-enabled=false`, where the version has that property"
)
ONE_TABLE = (
    "it asks for one table's metadata, which is quick. Its client keeps the result open, or a catalog hangs (`bdops "
    "trino catalogs --probe`). `bdops trino kill QUERY` ends it"
)
WRITES = (
    "its page in the web UI shows whether the scan or the writer waits: look at that source's load and locks. A write "
    "to a database goes in batches of `write.batch-size`"
)
SCANS = (
    "if it should read less, `EXPLAIN` shows whether its filter reaches the partitions. "
    "`query.max-scan-physical-bytes` ends such queries"
)
SPILLS = (
    "spilling is many times slower than memory. Make its join or grouping smaller, or give it more memory, and look at "
    "the disks of `spiller-spill-path`"
)
RETRIES = (
    "its `retry-policy` runs them again. Its page in the web UI has their errors: mostly workers that left, or tasks "
    "that needed more memory"
)
NOT_ADMITTED = (
    "`bdops trino catalogs --probe` shows whether a catalog hangs. If none does, compare `bdops trino status` with "
    "`query-manager.required-workers` and the session's `required_workers_count`"
)


def running_s(query: Query) -> float | None:
    """For how long it has been out of the queue; 0 while it waits."""
    if query.state in WAITING:
        return 0.0
    return None if query.elapsed_s is None else max(0.0, query.elapsed_s - (query.queued_s or 0))


def described(query: Query) -> str:
    """`of anna (dbt), running for 2 h, 12.0 GiB, CPU 3 d`, as far as it is told."""
    age_s = query.elapsed_s if query.state in WAITING else running_s(query)
    parts = (
        f"of {query.user or 'an unknown user'}" + (f" ({query.source})" if query.source else ""),
        query.state.lower().replace("_", " ") + ("" if age_s is None else f" for {format_duration(age_s)}"),
        None if query.memory_bytes is None else f"{format_size(query.memory_bytes)} of memory",
        f"CPU {format_duration(query.cpu_s)}" if query.cpu_s else None,
    )
    return ", ".join(part for part in parts if part)


def catalogs_of(state: TrinoState, query: Query | Failure) -> list[str]:
    """The catalogs that the start of its text names, else that of its session."""
    named = {name.lower() for name in re.findall(r'(?<![\w."-])"?([\w-]+)"?\.', query.sql)}
    return [c.name for c in state.catalogs or () if c.name in named] or ([query.catalog] if query.catalog else [])


def oldest_on(state: TrinoState, servers: Iterable[Server | None]) -> Query | None:
    """The oldest query that has memory on one of these servers: their shutdown waits for its tasks."""
    held = {query for server in servers if server and server.memory for query in server.memory.by_query}
    queries, positions = state.queries or (), query_positions(state)
    found = sorted(positions[query] for query in held if query in positions)
    return max((queries[position] for position in found), key=lambda q: running_s(q) or 0, default=None)


def held_up(state: TrinoState, query: Query) -> tuple[str, str] | None:
    """What makes a query take long, and what to do; None where it just works, or that is not told."""
    if query.state == "PLANNING":
        return "", PLANS
    if query.state in ("DISPATCHING", "STARTING"):
        return "", STARTS
    if query.state == "FINISHING":
        return ("it waits for its client", UNFETCHED) if query.kind in READS else None
    if "WAITING_FOR_MEMORY" in (query.blocked or ()):
        return "it waits for memory", NO_MEMORY
    if (query.failed_tasks or 0) >= FEW_TASKS:
        return f"{query.failed_tasks} of its tasks have failed", RETRIES
    if (query.queued_drivers or 0) > (query.running_drivers or 0) and cpu_is_full(state):
        return "its work waits for threads, and the workers' CPU is full", SHARE_THE_CPU
    age_s = running_s(query) or 0
    if _gets_no_thread(query) and _stands_still(state):
        return "its work waits for threads, and none runs for any query", STANDS_STILL
    if query.cpu_s is not None and query.cpu_s < IDLE_SHARE * age_s:
        return "it has hardly used the CPU", _idles_at(query)
    if age_s >= SETTLED_S and query.running_drivers == query.queued_drivers == 0:
        return "none of its work runs just now", NO_WORK
    if query.spilled_bytes:
        return f"it has spilled {format_size(query.spilled_bytes)} to disk", SPILLS
    if age_s >= SETTLED_S and query.queued_drivers == 0 and 0 < (drivers := query.running_drivers or 0) <= FEW_DRIVERS:
        return f"it runs on {plural(drivers, 'thread')} of the whole cluster", ONE_THREAD
    if query.read_bytes and (query.cpu_s or 0) > CPU_S_PER_GIB * max(1, query.read_bytes / 2**30):
        return f"that is much CPU for the {format_size(query.read_bytes)} that it has read", MULTIPLIES
    if (query.read_bytes or 0) >= LARGE_SCAN_BYTES:
        return f"it has read {format_size(query.read_bytes or 0)}", SCANS
    return None


def _gets_no_thread(query: Query) -> bool:
    return bool(query.queued_drivers) and query.running_drivers == 0 and (running_s(query) or 0) >= SETTLED_S


def _stands_still(state: TrinoState) -> bool:
    """A thread that waits for a source counts as running. Where none runs, no source holds them."""
    running = [q for q in state.queries or () if q.state == "RUNNING"]
    if state.hidden or any(q.running_drivers != 0 or "WAITING_FOR_MEMORY" in (q.blocked or ()) for q in running):
        return False
    return sum(map(_gets_no_thread, running)) >= FEW_QUERIES


def _idles_at(query: Query) -> str:
    """Where to look for a query that takes no CPU, by its kind."""
    if query.kind == "DATA_DEFINITION":
        return DEFINES
    if query.kind == "DESCRIBE" or re.search(r"information_schema|system\W+(jdbc|metadata)", query.sql, re.IGNORECASE):
        return ONE_TABLE if re.search(r"\btable_name\"?\s*=\s*['?]", query.sql, re.IGNORECASE) else LISTS_METADATA
    if (query.queued_drivers or 0) > (query.running_drivers or 0):
        return NO_THREADS
    # A thread that waits for a source counts as running, so a worker's dump would show nothing.
    if query.running_drivers == query.queued_drivers == 0:
        return NO_WORK if query.kind in (None, *READS) else f"{WRITES}.\n{NO_SPLITS}"
    return IDLES if query.kind in (None, *READS) else WRITES
