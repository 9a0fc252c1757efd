"""Parses Trino's responses. A field that a version lacks becomes None."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from email.utils import parsedate_to_datetime
from typing import Any

from bdops.components.trino.client import SOURCE, Result
from bdops.components.trino.state import NO_WORKERS, UNFINISHED, Catalog, Ended, Failure, Group, Memory, Node, Query
from bdops.core.redaction import redact
from bdops.core.units import format_duration

SQL_CHARS, MESSAGE_CHARS = 300, 400
_SECONDS = {"ns": 1e-9, "us": 1e-6, "ms": 1e-3, "s": 1, "m": 60, "h": 3600, "d": 86400}
_BYTES = {unit: 1024**power for power, unit in enumerate(("B", "kB", "MB", "GB", "TB", "PB"))}
_PACKAGES = 20
_GROUPS_READ = 5
_HEAVY_GROUPS_READ, _HEAVY_BYTES = 3, 1 << 30
_WAITED_S = 3.0
_GENERIC_EXCEPTIONS = ("TrinoException", "RuntimeException", "IOException", "Exception", "Failure")
_NON_CATALOG_ERRORS = re.compile(
    "QUERY_QUEUE_FULL|QUERY_REJECTED|PERMISSION_DENIED|NO_NODES_AVAILABLE|SERVER_S(TARTING_UP|HUTTING_DOWN)|"
    "REMOTE_(TASK|HOST)_.*|TOO_MANY_REQUESTS_FAILED|PAGE_TRANSPORT_.*|CLUSTER_OUT_OF_MEMORY|ADMINISTRATIVELY_.*"
)
"""Errors of a probe that say nothing about the catalog."""
_DRAIN_BEGAN = re.compile(r"State change requested: ACTIVE -> (SHUTTING_DOWN|DRAINING)|(Shutdown|Drain) requested")
_LOG_TIME = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:?\d\d)")


def seconds(text: Any) -> float | None:
    """Parse a duration such as `696.79us` or `1.98m`."""
    return _amount(text, _SECONDS)


def size_bytes(text: Any) -> int | None:
    """Parse a size such as `16002832B` or `1.5GB`. Trino's kB is 1024 bytes."""
    amount = _amount(text, _BYTES)
    return None if amount is None else round(amount)


def _amount(text: Any, units: Mapping[str, float]) -> float | None:
    match = re.fullmatch(r"(\d+(?:\.\d+)?)\s*([a-zA-Z]+)", str(text))
    return float(match[1]) * units[match[2]] if match and match[2] in units else None


def info_fields(info: Mapping[str, Any]) -> dict[str, Any]:
    """Return the `Server` fields in /v1/info. Raises KeyError if the response is not Trino's."""
    return {
        "version": info["nodeVersion"]["version"],
        "environment": info.get("environment"),
        "coordinator": info.get("coordinator"),
        "starting": info.get("starting"),
        "uptime_s": seconds(info.get("uptime")),
    }


def clock_offset_s(date: str | None, now: datetime) -> float | None:
    """Return how many whole seconds a `Date` header is ahead of `now`, or None if it is invalid."""
    try:
        return round((parsedate_to_datetime(date or "") - now).total_seconds())
    except (TypeError, ValueError):
        return None


def status_fields(status: Mapping[str, Any]) -> dict[str, Any]:
    """Return the `Server` fields in /v1/status. Of the memory pools in older versions, `general` is used."""
    info = status.get("memoryInfo") or {}
    pool = info.get("pool") or (info.get("pools") or {}).get("general")
    memory = pool and Memory(
        max_bytes=pool["maxBytes"],
        reserved_bytes=pool["reservedBytes"],
        revocable_bytes=pool.get("reservedRevocableBytes", 0),
        by_query=pool.get("queryMemoryReservations") or {},
    )
    return {
        "node_id": status.get("nodeId"),
        "memory": memory or None,
        "heap_used_bytes": status.get("heapUsed"),
        "heap_max_bytes": status.get("heapAvailable"),
        "cores": status.get("processors"),
        "cpu_percent": _percent(status.get("processCpuLoad")),
        "host_cpu_percent": _percent(status.get("systemCpuLoad")),
    }


def _percent(share: Any) -> float | None:
    """Java reports an unknown load as a negative number or as the string NaN."""
    return round(100 * share, 1) if isinstance(share, int | float) and 0 <= share <= 1 else None


def full_gc_fields(collector: Mapping[str, Any]) -> dict[str, Any]:
    """Return the `Server` fields in the MBean for G1's full collections."""
    return {"full_gcs": int(collector["CollectionCount"]), "full_gc_s": collector["CollectionTime"] / 1000}


def cluster_memory(bean: Mapping[str, Any]) -> Memory:
    """Parse the MBean ClusterMemoryPool."""
    return Memory(
        max_bytes=bean["TotalDistributedBytes"],
        reserved_bytes=bean["ReservedDistributedBytes"],
        revocable_bytes=bean.get("ReservedRevocableDistributedBytes") or 0,
        blocked=bean.get("BlockedNodes"),
    )


def nodes(rows: Iterable[Mapping[str, Any]]) -> tuple[Node, ...]:
    """Parse the rows of `system.runtime.nodes`."""
    parsed = (
        Node(
            id=row["node_id"],
            uri=row["http_uri"],
            version=row["node_version"],
            coordinator=row["coordinator"],
            state=row["state"].lower(),
        )
        for row in rows
    )
    return tuple(sorted(parsed, key=lambda node: node.id))


def queries(listed: Iterable[Mapping[str, Any]]) -> tuple[Query, ...]:
    """Return the unfinished queries in /v1/query, oldest first, without duplicates and bdops' own."""
    last = {q["queryId"]: q for q in listed}
    return tuple(query(q) for _, q in sorted(last.items()) if q["state"] in UNFINISHED and not _is_ours(q))


def query(listed: Mapping[str, Any]) -> Query:
    """Parse one entry of /v1/query."""
    session, stats = listed.get("session") or {}, listed.get("queryStats") or {}
    return Query(
        id=listed["queryId"],
        state=listed["state"],
        user=session.get("user"),
        source=session.get("source"),
        group=".".join(listed.get("resourceGroupId") or ()) or None,
        catalog=session.get("catalog"),
        kind=listed.get("queryType"),
        sql=_short(listed.get("query") or "", SQL_CHARS),
        elapsed_s=seconds(stats.get("elapsedTime")),
        queued_s=seconds(stats.get("queuedTime")),
        cpu_s=seconds(stats.get("totalCpuTime")),
        memory_bytes=_memory_bytes(stats),
        read_bytes=size_bytes(stats.get("physicalInputDataSize", stats.get("rawInputDataSize"))),
        progress_percent=stats.get("progressPercentage")
        if isinstance(stats.get("progressPercentage"), float)
        else None,
        finishing_s=seconds(stats.get("finishingTime")) if listed["state"] == "FINISHING" else None,
        blocked=_blocked(stats),
        running_drivers=stats.get("runningDrivers"),
        queued_drivers=stats.get("queuedDrivers"),
        spilled_bytes=size_bytes(stats.get("spilledDataSize")),
        failed_tasks=stats.get("failedTasks"),
    )


def queued_in(listed: Iterable[Mapping[str, Any]]) -> tuple[tuple[str, ...], ...]:
    """Return the groups with the longest queues and their ancestors, as segments, since a segment may contain a dot."""
    counts = Counter(
        tuple(q.get("resourceGroupId") or ()) for q in listed if q["state"] == "QUEUED" and not _is_ours(q)
    )
    return _with_parents(path for path, _ in counts.most_common(_GROUPS_READ))


def groups_to_read(listed: Sequence[Mapping[str, Any]]) -> tuple[tuple[str, ...], ...]:
    """Return the groups with a queue, then those with the most memory, which may exceed their limit without one."""
    held: Counter[tuple[str, ...]] = Counter()
    for entry in (q for q in listed if q["state"] in UNFINISHED):
        held[tuple(entry.get("resourceGroupId") or ())] += _memory_bytes(entry.get("queryStats") or {}) or 0
    heavy = (path for path, size in held.most_common(_HEAVY_GROUPS_READ) if size >= _HEAVY_BYTES)
    return _with_parents((*queued_in(listed), *heavy))


def _with_parents(paths: Iterable[tuple[str, ...]]) -> tuple[tuple[str, ...], ...]:
    return tuple(dict.fromkeys(path[: n + 1] for path in paths for n in range(len(path))))


def _memory_bytes(stats: Mapping[str, Any]) -> int | None:
    return size_bytes(stats.get("totalMemoryReservation", stats.get("userMemoryReservation")))


def group(page: Mapping[str, Any]) -> Group:
    """Parse /v1/resourceGroupState, which does not report CPU limits."""
    return Group(
        name=".".join(page["id"]),
        admits=page["state"] == "CAN_RUN",
        running=page["numRunningQueries"],
        most_running=page["hardConcurrencyLimit"],
        memory_bytes=size_bytes(page.get("memoryUsage")),
        most_memory_bytes=size_bytes(page.get("softMemoryLimit")),
    )


def _blocked(stats: Mapping[str, Any]) -> tuple[str, ...] | None:
    if "fullyBlocked" not in stats:
        return None
    return tuple(stats.get("blockedReasons") or ()) if stats["fullyBlocked"] else ()


def ended(listed: Iterable[Mapping[str, Any]], now: datetime, window_s: float) -> Ended:
    """Summarize the ended queries in /v1/query, most frequent failure first. `now` is the coordinator's time."""
    total = 0
    failed: dict[tuple[str, str], list[Mapping[str, Any]]] = {}
    for entry in sorted(listed, key=lambda q: q["queryId"]):
        end = (entry.get("queryStats") or {}).get("endTime")
        if not end or _is_ours(entry) or (now - datetime.fromisoformat(end)).total_seconds() > window_s:
            continue
        total += 1
        if entry["state"] == "FAILED":
            code = entry.get("errorCode") or {}
            kind = entry.get("errorType") or code.get("type") or "INTERNAL_ERROR"
            failed.setdefault((code.get("name", "UNNAMED"), kind), []).append(entry)
    failures = []
    for (name, kind), entries in sorted(failed.items(), key=lambda item: -len(item[1])):
        last = query(entries[-1])
        failures.append(
            Failure(name=name, type=kind, count=len(entries), query=last.id, sql=last.sql, catalog=last.catalog)
        )
    return Ended(total=total, failures=tuple(failures), window_s=window_s)


def why_hidden(listed: Sequence[Mapping[str, Any]], user: str | None, counted: int | None) -> str | None:
    """Return why the list may lack other users' queries. Trino silently omits those that the user may not view.

    `counted` is the number of unfinished queries in the coordinator's MBean, or None if that could not be read.
    """
    if shows_others(listed, user):
        return None
    seen = sum(q["state"] in UNFINISHED for q in listed)
    right = "give the user `view` under `queries` in the access control rules"
    if counted is None:
        return (
            "no query of another user is listed, and Trino's own count could not be read: "
            f"{right}, and `read` below `system_information`"
        )
    return f"Trino counts {counted} unfinished queries, and lists {seen}: {right}" if counted > seen else None


def shows_others(listed: Iterable[Mapping[str, Any]], user: str | None) -> bool:
    """Whether another user's query is listed. `user` is None if bdops' own name in Trino is unknown."""
    users = {(q.get("session") or {}).get("user") for q in listed}
    return bool(users - {user}) if user else len(users) > 1


def _is_ours(listed: Mapping[str, Any]) -> bool:
    return (listed.get("session") or {}).get("source") == SOURCE


def message(failure: Mapping[str, Any]) -> str:
    """Return the message of a `failureInfo`, with that of its root cause if that adds something."""
    first, cause = failure.get("message") or failure.get("type") or "", failure
    while cause.get("cause"):
        cause = cause["cause"]
    shown, deepest = _cut_middle(first, MESSAGE_CHARS), redact(" ".join((cause.get("message") or "").split()))
    # The class may be the only information, since many exceptions have no useful message.
    kind = (cause.get("type") or "").rpartition(".")[2]
    kind = "" if kind in _GENERIC_EXCEPTIONS or kind in shown else kind
    if deepest in shown:
        return f"{shown} ({kind})" if kind else shown
    return ": ".join(part for part in (shown, kind, _cut_middle(deepest, MESSAGE_CHARS)) if part)


def calls(failure: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the first frame of each non-JDK package in a `failureInfo`, starting at the root cause."""
    chain = [failure]
    while chain[-1].get("cause"):
        chain.append(chain[-1]["cause"])
    first: dict[str, str] = {}
    for frame in (frame for cause in reversed(chain) for frame in cause.get("stack") or ()):
        call = str(frame).partition("(")[0].rpartition("/")[2]
        if not call.startswith(("java.", "jdk.")):
            first.setdefault(call.rsplit(".", 2)[0], call)
    return tuple(first.values())[:_PACKAGES]


def describe_error(result: Result) -> str | None:
    """Return why one of bdops' queries failed, or None if it succeeded."""
    if result.error:
        return f"{result.error.get('errorName')}: {message(result.error.get('failureInfo') or result.error)}"
    if result.unfinished == "QUEUED":
        return f"bdops' query waited in Trino's queue. Give the source `{SOURCE}` its own resource group"
    return None if result.unfinished is None else f"no response within {format_duration(result.seconds)}"


def identifier(name: str) -> str:
    """Quote a name for Trino's SQL."""
    return '"' + name.replace('"', '""') + '"'


def describe_system_error(result: Result) -> str | None:
    """Like `describe_error`, for a query of the `system` catalog, which can only wait for workers."""
    # Every query is in this state for a moment.
    if result.unfinished == "WAITING_FOR_RESOURCES" and result.seconds >= _WAITED_S:
        return NO_WORKERS
    return describe_error(result)


def probed(catalog: Catalog, result: Result) -> Catalog:
    """Add the result of its probe to a catalog."""
    name, connector, error = catalog.name, catalog.connector, describe_error(result)
    if error is None:
        return Catalog(name=name, connector=connector, probe="ok", seconds=result.seconds, schemas=len(result.rows))
    if result.unfinished in ("QUEUED", "") or _NON_CATALOG_ERRORS.fullmatch(str((result.error or {}).get("errorName"))):
        return Catalog(name=name, connector=connector, probe="unknown", error=error)
    return Catalog(
        name=name,
        connector=connector,
        probe="failed" if result.error else "silent",
        seconds=result.seconds,
        error=error,
    )


def draining_s(log: Sequence[str], now: datetime) -> float | None:
    """Return how long a worker has been draining, or a lower bound if the log excerpt starts later."""
    dated = [(line, time[0]) for line in log if (time := _LOG_TIME.search(line[:100]))]
    began = [time for line, time in dated if _DRAIN_BEGAN.search(line)]
    waits = [time for line, time in dated if "tasks to finish" in line]
    with suppress(ValueError, IndexError):
        return max(0.0, (now - datetime.fromisoformat(began[-1] if began else waits[0])).total_seconds())
    return None


def _short(text: str, chars: int) -> str:
    cleaned = redact(" ".join(text[: 4 * chars].split()))
    return cleaned if len(cleaned) <= chars else f"{cleaned[:chars]}..."


def _cut_middle(text: str, chars: int) -> str:
    """Cut the middle of a long message, since a path or URL comes first and the reason last."""
    cleaned = redact(" ".join(text.split()))
    return cleaned if len(cleaned) <= chars else f"{cleaned[: chars // 2]}...{cleaned[-chars // 2 :]}"
