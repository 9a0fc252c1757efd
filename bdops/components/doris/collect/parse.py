"""Parse Doris's results. Columns are read by name, because releases add, drop and move them.

| what | 0.15, 1.x | 2.x, 3.x |
| --- | --- | --- |
| a server's host | `IP` | `Host` |
| a database | `default_cluster:shop` | `shop` (2.1) |
| quota usage | not reported (to 1.1) | `Size`, `ReplicaCount` |
| the health of tablets | `/statistic` (to 1.0) | `/cluster_health/tablet_health` |

A missing required column raises KeyError, which the collector reports as an unexpected response.
"""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import UTC, datetime, timedelta, timezone, tzinfo
from functools import partial
from typing import Any

from bdops.components.doris.client.sql import Row
from bdops.components.doris.facts import FRESH_S
from bdops.components.doris.state import (
    Backend,
    Colocation,
    Database,
    Disk,
    Frontend,
    FrontendMetrics,
    Quota,
    RecycleBin,
    Repair,
    Repository,
    View,
)
from bdops.core.times import java_zone

Finder = Callable[[str, str], str | None]
"""Maps a listed host and port to its instance, or to None if the inventory lacks it."""

EXAMPLES = 10
CHECKPOINT_STEPS = ("image_write", "image_push", "image_clean", "edit_log_clean")
_UNITS = ("B", "KB", "MB", "GB", "TB", "PB")
_TIME = "%Y-%m-%d %H:%M:%S"
_NO_KINDS = ("Tablet", "Healthy", "Table", "Partition", "Index", "Replica")
"""Columns that end in `Num` but count no unhealthy state."""
_REPORT = re.compile(r'"lastSuccessReportTabletsTime" *: *"([^"]+)"')
_SAMPLE = re.compile(r"^(doris_fe_\w+|node_info|jvm_(?:old|heap)_size_bytes)(\{.*\})? +([-+\d.eE]+) *$", re.MULTILINE)


def row_host(row: Row) -> str:
    return row["Host"] if "Host" in row else row["IP"]


def row_address(row: Row, port: str) -> str:
    """Return `host:port` as Doris's statements expect it."""
    host = row_host(row).strip("[]")
    return f"[{host}]:{row[port]}" if ":" in host else f"{host}:{row[port]}"


def configured_zone(rows: Iterable[Row]) -> tzinfo | None:
    """Parse `SHOW VARIABLES LIKE 'time_zone'`. For Doris, CST is China Standard Time (TimeUtils)."""
    name = next((row.get("Value", "") for row in rows), "")
    return java_zone("+08:00" if name.upper() in ("CST", "PRC") else name)


def infer_zone(rows: Iterable[Row], now: datetime, configured: tzinfo | None = None) -> tzinfo | None:
    """Return the time zone in which the newest heartbeat was seconds ago.

    If the heartbeats are old, the configured zone is used, unless they are in the future or old by a multiple of half
    an hour.
    """
    heartbeats = [at for row in rows if row["Alive"] == "true" and (at := timestamp(row.get("LastHeartbeat", ""), UTC))]
    if not heartbeats:
        return None
    if configured:
        age_s = (now - max(heartbeats).replace(tzinfo=configured)).total_seconds()
        halves = round(age_s / 1800)
        if age_s > -FRESH_S and (halves == 0 or abs(age_s - 1800 * halves) > FRESH_S):
            return configured
    quarters = round((max(heartbeats) - now) / timedelta(minutes=15))
    return timezone(timedelta(minutes=15 * quarters)) if abs(quarters) <= 14 * 4 else None


def frontend(row: Row, find: Finder, zone: tzinfo | None) -> Frontend:
    # Doris reports every FE on the master's host as alive. One that only times out may still vote.
    if "Connection refused" in row.get("ErrMsg", "") and row["IsMaster"] != "true":
        row = {**row, "Alive": "false"}
    return Frontend(
        **_member(row, "EditLogPort", find, zone),
        votes=row["Role"] != "OBSERVER",
        is_master=row["IsMaster"] == "true",
        joined=row["Join"] == "true",
        journal_id=int(row["ReplayedJournalId"]) if row.get("ReplayedJournalId") else None,
    )


def backend(row: Row, find: Finder, zone: tzinfo | None) -> Backend:
    tags = json.loads(row.get("Tag") or "{}")
    report = _REPORT.search(row.get("Status", ""))
    return Backend(
        **_member(row, "HeartbeatPort", find, zone),
        id=int(row["BackendId"]),
        draining=row["SystemDecommissioned"] == "true",
        tablets=int(row["TabletNum"]),
        free_bytes=size_bytes(row.get("AvailCapacity", "")) if _has_reported(row) else None,
        fullest_percent=_percent(row.get("MaxDiskUsedPct", "")) if _has_reported(row) else None,
        group=tags.get("location", "default"),
        shares_storage=any(key.startswith(("cloud_", "compute_group")) for key in tags),
        only_computes=row.get("NodeRole") == "computation",
        has_reported=report[1] != "N/A" if report else None,
        reported_at=timestamp(report[1], zone) if report else None,
        queries_off=_flag(row, "isQueryDisabled"),
        loads_off=_flag(row, "isLoadDisabled"),
        stopping=_flag(row, "isShutdown"),
        data_bytes=size_bytes(row.get("DataUsedCapacity", "")),
        # Doris 2.0 misspells this column.
        trash_bytes=size_bytes(row.get("TrashUsedCapacity") or row.get("TrashUsedCapcacity", "")),
        host_memory_bytes=size_bytes(row.get("Memory", "")) or None,
    )


def _flag(row: Row, name: str) -> bool | None:
    """Read a flag from a BE's `Status`. Old releases lack it."""
    match = re.search(rf'"{name}" *: *(true|false)', row.get("Status", ""))
    return match[1] == "true" if match else None


def _has_reported(row: Row) -> bool:
    """A BE that has not reported its disks yet shows a capacity of 0, and 0 % used."""
    return bool(size_bytes(row.get("TotalCapacity", "")))


def _member(row: Row, port: str, find: Finder, zone: tzinfo | None) -> dict[str, Any]:
    return {
        "address": row_address(row, port),
        "instance": find(row_host(row), row[port]),
        "alive": row["Alive"] == "true",
        "error": row.get("ErrMsg") or None,
        "version": row.get("Version", "").removeprefix("doris-") or None,
        "started_at": timestamp(row.get("LastStartTime", ""), zone),
        "heard_at": timestamp(row.get("LastHeartbeat", ""), zone),
    }


def disk(row: Row, backend_id: int) -> Disk:
    return Disk(
        backend=backend_id,
        path=row["RootPath"],
        used_percent=_percent(row["TotalUsedPct"]) if _has_reported(row) else None,
        free_bytes=size_bytes(row["AvailCapacity"]) if _has_reported(row) else None,
        medium=row.get("StorageMedium") or None,
        online=row["State"] != "OFFLINE",
        data_bytes=size_bytes(row.get("DataUsedCapacity", "")),
        other_bytes=size_bytes(row.get("OtherUsedCapacity", "")),
    )


def databases(rows: Iterable[Row]) -> list[Database]:
    """Skip the `Total` row, which some releases sum wrongly to 0 unrecoverable tablets."""
    parsed = []
    for row in rows:
        if "HealthyNum" not in row and "UnhealthyTabletNum" not in row:
            raise KeyError("HealthyNum")
        if row["DbId"].isdigit():
            counts = {_kind(column): int(n) for column, n in row.items() if column.endswith("Num") and n}
            unhealthy = {kind: n for kind, n in counts.items() if n and kind not in _NO_KINDS}
            parsed.append(
                Database(id=int(row["DbId"]), name=database_name(row), tablets=counts["Tablet"], counts=unhealthy)
            )
    return parsed


def view(name: str, replicas: Sequence[Row]) -> View:
    """Parse `SHOW REPLICA STATUS`. A replica that an operator marked as DROP is still intact."""
    bad = {row["TabletId"] for row in replicas if row["Status"] != "OK"}
    intact = {row["TabletId"] for row in replicas if row["Status"] in ("OK", "DROP")}
    return View(name=name, unhealthy=len(bad), lost=len(bad - intact))


def database_name(row: Row) -> str:
    return row["DbName"].removeprefix("default_cluster:")


def examples(row: Row) -> dict[str, tuple[int, ...]]:
    """Return some tablet IDs for each state, from the single row that lists a database's tablets."""
    ids = {_kind(column): re.findall(r"\d+", text) for column, text in row.items()}
    return {kind: tuple(sorted(map(int, numbers))[:EXAMPLES]) for kind, numbers in ids.items() if numbers}


def _kind(column: str) -> str:
    """Return `Unrecoverable` for `UnrecoverableNum`, `UnrecoverableTablets` and the older `BadTabletNum`."""
    kind = re.sub(r"(?<=.)(TabletNum|Tablets)$|Num$", "", column)
    return {"Bad": "Unrecoverable", "CompactionTooSlow": "ReplicaCompactionTooSlow"}.get(kind, kind)


def repairs(
    rows: Iterable[Row], zone: tzinfo | None = None, since: datetime | None = None, *, kind: str = "REPAIR"
) -> list[Repair]:
    """Return the scheduler's tasks of one kind, optionally only those that ended after `since`.

    The kind REPAIR includes the moves of a decommission. The other kind is BALANCE.
    """
    return [
        Repair(
            tablet=int(row["TabletId"]),
            state=row["State"],
            # A finished task keeps the last reason for which it waited.
            error=None if row["State"] == "FINISHED" and "waiting" in row["ErrMsg"] else row["ErrMsg"] or None,
            need=row.get("Status") or None,
        )
        for row in rows
        if row["Type"] == kind
        and (since is None or ((at := timestamp(row["Finished"] or row["LstVisit"], zone)) and at >= since))
    ]


def colocation(row: Row) -> Colocation:
    return Colocation(
        id=row["GroupId"], name=row["GroupName"], is_stable=row["IsStable"] == "true", error=row.get("ErrorMsg") or None
    )


def bucket_backends(rows: Iterable[Row]) -> tuple[int, ...]:
    """Return the BE IDs of a group's buckets. They are in `BackendIds`, or in one column per tag."""
    cells = (text for row in rows for column, text in row.items() if column != "BucketIndex")
    return tuple(sorted({int(id) for text in cells for id in re.findall(r"\d+", text)}))


def repository(name: str, rows: Iterable[Row], zone: tzinfo) -> Repository:
    """Parse `SHOW SNAPSHOT`. A snapshot has one line per run, and an incomplete one has no time."""
    made = [
        (at, row["Snapshot"])
        for row in rows
        if row["Status"] == "OK"
        for line in row["Timestamp"].splitlines()
        if (at := timestamp(line, zone, "%Y-%m-%d-%H-%M-%S"))
    ]
    at, newest = max(made, default=(None, None))
    return Repository(name=name, newest=newest, newest_at=at)


def quotas(row: Row) -> list[Quota]:
    """Parse a row of `/dbs`. Old releases report limits without usage. A limit of 0 or less means none."""
    if "Size" not in row and "Quota" in row:
        return []
    data = size_bytes(row["Size"]), size_bytes(row["Quota"])
    if data[0] is None or data[1] is None:
        raise ValueError(f"no sizes: {row['Size']!r}, {row['Quota']!r}")
    quota = partial(Quota, database=database_name(row))
    parsed = [quota(kind="data", used=data[0], limit=data[1])]
    if "ReplicaQuota" in row and "ReplicaCount" in row:
        parsed.append(quota(kind="replica", used=int(row["ReplicaCount"]), limit=int(row["ReplicaQuota"])))
    if "TransactionQuota" in row and "RunningTransactionNum" in row:
        used, limit = int(row["RunningTransactionNum"]), int(row["TransactionQuota"])
        parsed.append(quota(kind="transaction", used=used, limit=limit))
    return [limited for limited in parsed if limited.limit > 0]


def frontend_metrics(name: str, page: str, find: Finder) -> FrontendMetrics:
    """Parse an FE's `/metrics`. Raises KeyError for any other page."""
    samples: dict[str, list[tuple[Mapping[str, str], int]]] = {}
    for metric, labels, value in _SAMPLE.findall(page):
        label_values = dict(re.findall(r'(\w+)="([^"]*)"', labels))
        samples.setdefault(metric.removeprefix("doris_fe_"), []).append((label_values, round(float(value))))
    if all(metric.startswith("jvm_") for metric in samples):
        raise KeyError("doris_fe_connection_total")

    def sample(metric: str, **labels: str) -> int | None:
        return next((value for sample_labels, value in samples.get(metric, ()) if sample_labels == labels), None)

    is_master = bool(sample("node_info", type="is_master"))
    scores: Sequence[tuple[Mapping[str, str], int]] = samples.get("tablet_max_compaction_score", ())
    by_address = {labels["backend"]: score for labels, score in scores if is_master and "backend" in labels}
    return FrontendMetrics(
        name=name,
        is_master=is_master,
        connections=sample("connection_total"),
        images_written=sample("image_write", type="success"),
        failed={step: n for step in CHECKPOINT_STEPS if (n := sample(step, type="failed")) is not None},
        journal_bytes=sample("edit_log", type="current_bytes"),
        compaction={find(*at.rsplit(":", 1)) or at: score for at, score in by_address.items()},
        old_heap=sample("jvm_old_size_bytes", type="used"),
        # Some garbage collectors report no limit for the old generation.
        old_heap_max=max(0, sample("jvm_old_size_bytes", type="max") or 0) or sample("jvm_heap_size_bytes", type="max"),
        reports_waiting=sample("report_queue_size"),
    )


def timestamp(text: str, zone: tzinfo | None, form: str = _TIME) -> datetime | None:
    try:
        return datetime.strptime(text.strip(), form).replace(tzinfo=zone).astimezone(UTC) if zone else None
    except ValueError:
        return None


def recycle_bin(rows: Iterable[Row]) -> RecycleBin | None:
    """Return None if it is empty or has no sizes. A database's row repeats the sizes of its tables."""
    sizes = [(size_bytes(row.get("DataSize", "")) or 0, row) for row in rows if row["Type"] != "Database"]
    if not (total := sum(size for size, _ in sizes)):
        return None
    _, largest = max(sizes, key=lambda pair: pair[0])
    return RecycleBin(size_bytes=total, largest=f"the {largest['Type'].lower()} {largest['Name']}")


def size_bytes(text: str) -> int | None:
    """Parse `1.234 TB`, in powers of 1024. Zero is `0.000 ` or `.000 `. The FE's locale may use a comma."""
    match = re.fullmatch(r"(\d*[.,]?\d+) *([KMGTP]?B)?", text.strip())
    return round(float(match[1].replace(",", ".")) * 1024 ** _UNITS.index(match[2] or "B")) if match else None


def _percent(text: str) -> float | None:
    match = re.fullmatch(r"(\d+[.,]?\d*) *%", text.strip())
    return float(match[1].replace(",", ".")) if match else None


def replicas_by_group(partitions: Iterable[Row]) -> dict[str, int]:
    """Parse `ReplicaAllocation`, such as `tag.location.a: 2, tag.location.b: 1`. See `TableReplicas`."""
    fewest: dict[str, int] = {}
    for allocation in {row.get("ReplicaAllocation", "") for row in partitions}:
        groups = re.findall(r"tag\.location\.([^:, ]+) *: *([1-9]\d*)", allocation)
        for group, count in groups if groups[1:] else ():
            fewest[group] = min(int(count), fewest.get(group, int(count)))
    return dict(sorted(fewest.items()))


def min_load_replicas(rows: Sequence[Row]) -> int | None:
    """Read `min_load_replica_num` from SHOW CREATE TABLE. It is -1 if unset, and absent before 2.1."""
    match = re.search(r'(?m)^"min_load_replica_num" = "(\d+)"', "".join(row["Create Table"] for row in rows))
    return int(match[1]) if match else None
