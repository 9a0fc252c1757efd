"""Parses Elasticsearch's JSON into state objects. Unexpected input raises KeyError, TypeError or ValueError."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from datetime import UTC, datetime
from typing import Any, NamedTuple

from bdops.components.es.collect.followers import followers
from bdops.components.es.collect.lifecycle import lifecycle
from bdops.components.es.collect.schedules import Retention, retentions
from bdops.components.es.collect.snapshot_records import incomplete_indices, is_mark
from bdops.components.es.facts.allocation import TIER_PREFERENCE
from bdops.components.es.state import (
    Breaker,
    Certificate,
    ClusterSettings,
    Coordination,
    Decision,
    Disk,
    Explanation,
    Follower,
    Health,
    Index,
    License,
    Lifecycle,
    MasterStability,
    Member,
    PendingTask,
    PendingTasks,
    Queue,
    RunningSnapshot,
    Server,
    Shard,
    ShardSize,
    Shutdown,
    Snapshot,
    SnapshotDeletion,
    Unassigned,
)
from bdops.core.redaction import redact_setting

Json = Mapping[str, Any]

_RULES = (
    *("awareness*", "balance*", "disk.*", "enable", "exclude*", "include*", "require*", "same_shard*"),
    *("allow_rebalance", "cluster_concurrent_re*", "load_awareness*", "node_concurrent_recoveries", "total_*"),
)
DEFAULTS_NEEDED = (
    "cluster.max_shards_per_node*",
    *(f"cluster.routing.allocation.{name}" for name in _RULES),
    "cluster.routing.rebalance.enable",
    "discovery.zen.minimum_master_nodes",
    "indices.recovery.max_bytes_per_sec",
    "search.max_open_*",
)
"""The settings whose defaults, or values from elasticsearch.yml, are collected."""

_STILL_WRITING = ("INIT", "WAITING", "QUEUED", "PAUSED_FOR_NODE_REMOVAL", "ABORTED")

_FIELDS_LIMIT = "index.mapping.total_fields.limit"
_DROPS_FIELDS = "index.mapping.total_fields.ignore_dynamic_beyond_limit"

OLDEST_TASKS_KEPT = 20
DETAILS_KEPT = 300
_END_KEPT = 100
EXPLANATION_KEPT = 600
_NODE = re.compile(r"(\{[^{}]*\}\{[^{}]*\})(?:\{[^{}]*\})+")
"""A node in Elasticsearch's messages. Only the first two of its eight parts are kept: the name and the ID."""


class NodeReport(NamedTuple):
    """What only a node itself reports: its publish host, roles and disks.

    `sizeless` lists the data paths whose size the operating system does not report, as on some network shares.
    """

    host: str | None
    roles: tuple[str, ...] | None
    disks: tuple[Disk, ...]
    sizeless: tuple[str, ...] = ()


class ClusterState(NamedTuple):
    """One parsed response of `_cluster/state`."""

    cluster_uuid: str
    master: str
    members: tuple[Member, ...]
    shards: tuple[Shard, ...]
    indices: tuple[Index, ...]
    cluster_blocks: tuple[str, ...]
    coordination: Coordination
    running_snapshots: tuple[RunningSnapshot, ...]
    lifecycle: Lifecycle
    shutdowns: tuple[Shutdown, ...] = ()
    snapshot_deletions: tuple[SnapshotDeletion, ...] = ()
    retentions: tuple[Retention, ...] = ()
    followers: tuple[Follower, ...] = ()


def cluster_state(body: Json) -> ClusterState:
    """Parse `_cluster/state/master_node,nodes,metadata,routing_table,blocks,customs` with flat settings."""
    names = {node_id: node["name"] for node_id, node in body["nodes"].items()}
    master_id = body.get("master_node")
    shards = tuple(_shards(body.get("routing_table", {}).get("indices", {}), names))
    return ClusterState(
        # Before 6.4, only the metadata has the UUID.
        cluster_uuid=body.get("cluster_uuid") or body["metadata"]["cluster_uuid"],
        master=names.get(master_id, "") if master_id else "",
        members=tuple(
            Member(
                name=node["name"],
                id=node_id,
                ephemeral_id=node.get("ephemeral_id"),
                address=node.get("transport_address"),
                roles=_roles(node),
                attributes={k: v for k, v in node.get("attributes", {}).items() if not k.startswith(("xpack.", "ml."))},
                version=node.get("version"),
            )
            for node_id, node in sorted(body["nodes"].items(), key=lambda item: item[1]["name"])
        ),
        shards=shards,
        indices=tuple(_indices(body["metadata"].get("indices", {}), body.get("blocks", {}).get("indices", {}))),
        cluster_blocks=tuple(b["description"] for b in body.get("blocks", {}).get("global", {}).values()),
        coordination=_coordination(body["metadata"].get("cluster_coordination", {}), names),
        running_snapshots=tuple(_running_snapshots(body.get("snapshots", {}).get("snapshots", ()), names, shards)),
        snapshot_deletions=tuple(
            _deletion(entry)
            for entry in body.get("snapshot_deletions", {}).get("snapshot_deletions", ())
            if entry.get("state") != "WAITING"  # It waits for a snapshot or another deletion.
        ),
        shutdowns=tuple(_shutdowns(body["metadata"].get("node_shutdown", {}).get("nodes", {}), names)),
        lifecycle=lifecycle(body["metadata"]),
        followers=followers(body["metadata"]),
        retentions=retentions(body["metadata"].get("snapshot_lifecycle", {}).get("policies", {})),
    )


def _coordination(reported: Json, names: Mapping[str, str]) -> Coordination:
    return Coordination(
        voting=tuple(sorted(names.get(i, i) for i in reported.get("last_committed_config", ()))),
        exclusions=tuple(_excluded(e, names) for e in reported.get("voting_config_exclusions", ())),
        term=reported.get("term"),
    )


def _shutdowns(records: Json, names: Mapping[str, str]) -> Iterator[Shutdown]:
    for node_id, record in sorted(records.items()):
        since = record.get("shutdown_startedmillis")
        yield Shutdown(
            node=names.get(node_id, node_id),
            id=node_id,
            type=record["type"],
            since=datetime.fromtimestamp(since / 1000, UTC) if since else None,
            reason=record.get("reason", ""),
        )


def _roles(node: Json) -> tuple[str, ...] | None:
    """Return the roles, or None if they are not reported. A coordinating node has an empty list."""
    reported = node.get("roles")
    return None if reported is None else tuple("master" if r == "cluster_manager" else r for r in reported)


def _excluded(entry: Json, names: Mapping[str, str]) -> str:
    """Return the name of an excluded voter. Elasticsearch reports `_absent_` for an unknown name."""
    name, node_id = entry["node_name"], entry["node_id"]
    return str(names.get(node_id, node_id) if name == "_absent_" else name)


def _running_snapshots(
    entries: Iterable[Json], names: Mapping[str, str], shards: Iterable[Shard]
) -> Iterator[RunningSnapshot]:
    """Parse SnapshotsInProgress. A queued shard has no node yet, so its primary's node is used."""
    primaries: dict[str, str] = {}
    for entry in entries:
        writing: dict[str, list[str]] = {}
        for status in entry["shards"]:
            if status["state"] not in _STILL_WRITING:
                continue
            shard = f"{status['index']['index_name']}[{status['shard']}]"
            primaries = primaries or {f"{s.index}[{s.shard}]": s.node for s in shards if s.primary and s.node}
            node = status.get("node")
            holder = names.get(node, node) if node else primaries.get(shard)
            if holder:
                writing.setdefault(holder, []).append(shard)
        yield RunningSnapshot(
            repository=entry["repository"],
            name=entry["snapshot"],
            writing={node: tuple(names_found) for node, names_found in writing.items()},
        )


def _deletion(entry: Json) -> SnapshotDeletion:
    """Parse SnapshotDeletionsInProgress. Before version 7, an entry has only one snapshot."""
    return SnapshotDeletion(
        repository=entry["repository"],
        snapshots=tuple(entry["snapshots"]) if "snapshots" in entry else (entry["snapshot"],),
        started_at=datetime.fromtimestamp(entry["start_time_millis"] / 1000, UTC),
    )


def _shards(indices: Json, names: Mapping[str, str]) -> Iterator[Shard]:
    for index in sorted(indices):
        for number, copies in sorted(indices[index]["shards"].items(), key=lambda item: int(item[0])):
            for copy in sorted(copies, key=lambda c: not c["primary"]):
                node, target = copy.get("node"), copy.get("relocating_node")
                relocating, moves = copy["state"] == "RELOCATING", copy.get("relocation_failure_info")
                yield Shard(
                    index=index,
                    shard=int(number),
                    primary=copy["primary"],
                    state=copy["state"],
                    node=names.get(node, node) if node else None,
                    relocating_to=names.get(target, target) if target and relocating else None,
                    search_only=bool(copy.get("searchOnly", False)),
                    failed_moves=None if moves is None else int(moves.get("failed_attempts", 0)),
                    failed_start=_failure(copy.get("unassigned_info", {})) if copy["state"] == "INITIALIZING" else None,
                    unassigned=_unassigned(copy["unassigned_info"], names) if copy["state"] == "UNASSIGNED" else None,
                )


def _failure(info: Json) -> str | None:
    return root_cause(info["details"]) if info.get("reason") == "ALLOCATION_FAILED" and info.get("details") else None


def _unassigned(info: Json, names: Mapping[str, str]) -> Unassigned:
    last = info.get("last_node") or info.get("last_allocated_node")
    return Unassigned(
        reason=info["reason"],
        since=_time(info["at"]) if info.get("at") else None,
        details=root_cause(info["details"]) if info.get("details") else None,
        delayed=bool(info.get("delayed", False)),
        failed_attempts=int(info.get("failed_attempts") or info.get("failed_allocation_attempts") or 0),
        last_node=names.get(last, last) if last else None,
    )


def _indices(metadata: Json, blocks: Json) -> Iterator[Index]:
    for name in sorted(metadata):
        settings = metadata[name].get("settings", {})
        is_remote_snapshot = settings.get("index.store.type") == "remote_snapshot"
        preferred = _flat(settings.get(TIER_PREFERENCE, "")).split(",")
        yield Index(
            name=name,
            shards=int(settings.get("index.number_of_shards", 1)),
            replicas=int(settings.get("index.number_of_replicas", 1)),
            open=metadata[name].get("state", "open") == "open",
            active_for_writes=str(settings.get("index.write.wait_for_active_shards", "1")),
            from_snapshot=is_remote_snapshot or settings.get("index.store.type") == "snapshot",
            mounted_from=_mounted_from(settings),
            partial=is_remote_snapshot or str(settings.get("index.store.snapshot.partial", "false")).lower() == "true",
            # OpenSearch has no tiers. It mounts snapshots on nodes with the `warm` role (`search` before 3.0).
            tiers=("warm", "search") if is_remote_snapshot else tuple(t.strip() for t in preferred if t.strip()),
            auto_expand=str(settings.get("index.auto_expand_replicas", "false")),
            blocks=tuple(
                sorted(k for k, v in settings.items() if k.startswith("index.blocks.") and str(v).lower() == "true")
            ),
            allocation={
                k: _flat(v)
                for k, v in settings.items()
                if k.startswith(("index.routing.allocation.", "index.routing.rebalance."))
                and k != TIER_PREFERENCE
                and not k.startswith("index.routing.allocation.initial_recovery.")
            },
            created_at=datetime.fromtimestamp(int(created) / 1000, UTC)
            if (created := settings.get("index.creation_date"))
            else None,
            created_by=created_by(settings.get("index.version.created")),
            most_fields=int(settings.get(_FIELDS_LIMIT, 1000)),
            drops_fields=str(settings.get(_DROPS_FIELDS, "false")).lower() == "true",
            sealed=str(settings.get("index.verified_read_only", "false")).lower() == "true",
        )


def created_by(version_id: str | None) -> str | None:
    """Return `7.17.3` for 7170399, only the major version for IDs since 8.11 (`IndexVersions`), or None.

    OpenSearch's IDs have the same format, with one more bit set (`Version.MASK`).
    """
    number = int(version_id or 0) & ~0x0800_0000
    major, minor, patch = number // 1_000_000, number // 10_000 % 100, number // 100 % 100
    if not 0 < major < 100:
        return None
    return f"{major}.{minor}.{patch}" if number < 8_110_000 else str(major)


def _mounted_from(settings: Json) -> str | None:
    """Return `repository/snapshot` from Elasticsearch's or OpenSearch's index settings."""
    for repository, snapshot in (
        ("index.store.snapshot.repository_name", "index.store.snapshot.snapshot_name"),
        ("index.searchable_snapshot.repository", "index.searchable_snapshot.snapshot_id.name"),
    ):
        if repository in settings and snapshot in settings:
            return f"{settings[repository]}/{settings[snapshot]}"
    return None


def missing_snapshots(repository: str, indices: Iterable[Index], body: Json) -> tuple[str, ...]:
    """Return the snapshots that indices are mounted from, and that `_snapshot/REPOSITORY/_all` does not list."""
    existing = {f"{repository}/{s['snapshot']}" for s in body.get("snapshots", ())}
    wanted = {i.mounted_from for i in indices if i.mounted_from and i.mounted_from.startswith(f"{repository}/")}
    return tuple(sorted(name.removeprefix(f"{repository}/") for name in wanted - existing))


def server(instance: str, name: str, info: Json, stats: Json, master: Json) -> Server:
    """Parse a node's `_nodes/_local` info and stats, and its local `_cluster/state/master_node,nodes`."""
    (node,) = info["nodes"].values()
    (node_stats,) = stats["nodes"].values()
    names = {node_id: n["name"] for node_id, n in master.get("nodes", {}).items()}
    master_id = master.get("master_node")
    return Server(
        instance=instance,
        name=node.get("name", name),
        version=node["version"],
        started_at=datetime.fromtimestamp(node["jvm"]["start_time_in_millis"] / 1000, UTC),
        master=names.get(master_id, master_id) if master_id else "",
        cluster_uuid=uuid(master),
        heap_used_bytes=node_stats["jvm"]["mem"]["heap_used_in_bytes"],
        heap_max_bytes=node_stats["jvm"]["mem"]["heap_max_in_bytes"],
        breakers={
            name: Breaker(
                used_bytes=b["estimated_size_in_bytes"],
                limit_bytes=b["limit_size_in_bytes"],
                refused=b.get("tripped", 0),
            )
            for name, b in node_stats.get("breakers", {}).items()
        }
        | dict(_indexing_pressure(node_stats.get("indexing_pressure", {}).get("memory", {}))),
        queues=dict(_queues(node.get("thread_pool", {}), node_stats.get("thread_pool", {}))),
        open_files=_positive(node_stats.get("process", {}).get("open_file_descriptors")),
        most_files=_positive(node_stats.get("process", {}).get("max_file_descriptors")),
        load=_load(node.get("os", {}), node_stats.get("os", {})),
        contexts=dict(_contexts(node_stats.get("indices", {}).get("search", {}))),
    )


def _contexts(node_stats: Json) -> Iterator[tuple[str, int]]:
    """Yield the open search contexts by kind. Only OpenSearch reports points in time."""
    for kind, name in (("scroll", "scroll_current"), ("pit", "point_in_time_current")):
        if name in node_stats:
            yield kind, node_stats[name]


def _indexing_pressure(node_stats: Json) -> Iterator[tuple[str, Breaker]]:
    """Yield the memory of running writes (`IndexingPressure`) as a breaker."""
    if "limit_in_bytes" in node_stats:
        refused = node_stats.get("total", {})
        yield (
            "indexing",
            Breaker(
                used_bytes=node_stats["current"]["combined_coordinating_and_primary_in_bytes"],
                limit_bytes=node_stats["limit_in_bytes"],
                refused=refused.get("coordinating_rejections", 0) + refused.get("primary_rejections", 0),
            ),
        )


def _positive(number: int | None) -> int | None:
    """Return None for -1, which the servers report for an unknown value."""
    return number if number is not None and number > 0 else None


def _load(system: Json, node_stats: Json) -> float | None:
    """Return the load per processor, or None in a container with a CPU quota, which sees the whole host's load."""
    if node_stats.get("cgroup", {}).get("cpu", {}).get("cfs_quota_micros", -1) > 0:
        return None
    over_5_minutes = node_stats.get("cpu", {}).get("load_average", {}).get("5m")
    processors = system.get("available_processors")
    return round(over_5_minutes / processors, 2) if over_5_minutes is not None and processors else None


def _queues(pools: Json, node_stats: Json) -> Iterator[tuple[str, Queue]]:
    """Yield the write and search queues. Before 6.3, bulk writes had their own queue."""
    for name in ("write", "bulk", "search"):
        if name in node_stats:
            capacity = int(pools.get(name, {}).get("queue_size") or -1)
            pool_stats = node_stats[name]
            yield (
                name,
                Queue(
                    waiting=pool_stats["queue"], most=capacity if capacity > 0 else None, refused=pool_stats["rejected"]
                ),
            )


def certificates(body: Any) -> tuple[Certificate, ...]:
    """Parse the node's own certificates in `_ssl/certificates`, without the trusted CAs."""
    return tuple(
        Certificate(path=c["path"], expires_at=_time(c["expiry"]))
        for c in sorted(body, key=lambda c: str(c["path"]))
        if c.get("has_private_key")
    )


def uuid(view: Json) -> str | None:
    """Return a node's cluster UUID, or None if it has never joined a cluster."""
    reported = view.get("cluster_uuid")
    return None if reported == "_na_" else reported


def node_report(stats: Json) -> NodeReport:
    """Parse `_nodes/_local/stats/fs`."""
    (node_stats,) = stats["nodes"].values()
    # The servers omit sizes that the operating system does not report (`FsInfo.Path`).
    reported = [d for d in node_stats["fs"]["data"] if "total_in_bytes" in d and "available_in_bytes" in d]
    disks = tuple(
        Disk(
            path=d["path"],
            total_bytes=d["total_in_bytes"],
            available_bytes=d["available_in_bytes"],
            mount=d.get("mount"),
        )
        for d in reported
    )
    sizeless = tuple(d["path"] for d in node_stats["fs"]["data"] if d not in reported)
    return NodeReport(host=node_stats.get("host"), roles=_roles(node_stats), disks=disks, sizeless=sizeless)


def sizes(name: str, stats: Json) -> tuple[ShardSize, ...]:
    """Parse `_nodes/_local/stats/indices?level=shards`."""
    (node_stats,) = stats["nodes"].values()
    return tuple(
        ShardSize(
            index=index,
            shard=int(number),
            node=name,
            docs=shard["docs"]["count"],
            store_bytes=shard["store"]["size_in_bytes"],
            deleted=shard["docs"].get("deleted", 0),
        )
        for index, copies in node_stats.get("indices", {}).get("shards", {}).items()
        for copy in copies
        for number, shard in copy.items()
    )


def health(body: Json) -> Health:
    return Health(
        status=body["status"].lower(),
        timed_out=body["timed_out"],
        nodes=body["number_of_nodes"],
        data_nodes=body["number_of_data_nodes"],
        active_shards=body["active_shards"],
        relocating_shards=body["relocating_shards"],
        initializing_shards=body["initializing_shards"],
        unassigned_shards=body["unassigned_shards"],
        unassigned_primary_shards=body.get("unassigned_primary_shards"),
        delayed_unassigned_shards=body.get("delayed_unassigned_shards"),
    )


def settings(body: Json) -> ClusterSettings:
    """Parse `_cluster/settings?flat_settings=true`. Secret values are redacted, so that no state or plan has them."""
    levels = {
        level: {name: redact_setting(name, _flat(value)) for name, value in body.get(level, {}).items()}
        for level in ("persistent", "transient")
    }
    return ClusterSettings(**levels, defaults={k: _flat(v) for k, v in body.get("defaults", {}).items()})


def stability(body: Json) -> MasterStability:
    """Parse `_health_report/master_is_stable`."""
    indicator = body["indicators"]["master_is_stable"]
    details = indicator.get("details", {})
    recent = details.get("recent_masters", ())
    waits = (str(n.get("cluster_formation_message") or "") for n in details.get("cluster_formation", ()))
    return MasterStability(
        status=indicator["status"],
        symptom=indicator.get("symptom", ""),
        recent_masters=tuple(m.get("name") or m.get("node_id") or "?" for m in recent),
        waits_for=_NODE.sub(r"\1", next(filter(None, waits), ""))[:EXPLANATION_KEPT],
    )


def license_info(body: Json) -> License:
    """Parse `_license`."""
    reported = body["license"]
    expires_ms = reported.get("expiry_date_in_millis")
    return License(
        type=reported["type"],
        status=reported["status"],
        expires_at=datetime.fromtimestamp(expires_ms / 1000, UTC) if expires_ms else None,
    )


def pending_tasks(body: Json) -> PendingTasks:
    # The collector's own health request waits in this queue too.
    others = (t for t in body["tasks"] if not t["source"].startswith("cluster_health (wait_for_events"))
    # Only some tasks are kept. The executing one is always among them, because it shows whether the queue moves.
    tasks = sorted(others, key=lambda t: (not t.get("executing"), -t["time_in_queue_millis"]))
    kept = sorted(tasks[:OLDEST_TASKS_KEPT], key=lambda t: -t["time_in_queue_millis"])
    return PendingTasks(
        count=len(tasks),
        oldest=tuple(
            PendingTask(
                source=t["source"],
                priority=t["priority"],
                waited_ms=t["time_in_queue_millis"],
                executing=t.get("executing", False),
            )
            for t in kept
        ),
    )


def snapshot(body: Json) -> Snapshot:
    shards, failures = body.get("shards", {}), body.get("failures") or ()
    first = f"{failures[0].get('index')}[{failures[0].get('shard_id')}]: " if failures else ""
    ended_ms = body.get("end_time_in_millis") or 0
    return Snapshot(
        name=body["snapshot"],
        state=body["state"],
        started_at=datetime.fromtimestamp(body["start_time_in_millis"] / 1000, UTC),
        ended_at=datetime.fromtimestamp(ended_ms / 1000, UTC) if ended_ms else None,
        indices=tuple(body["indices"]) if "indices" in body else None,
        failed_shards=shards.get("failed"),
        total_shards=shards.get("total", 0),
        in_part=incomplete_indices(body),
        reason=body.get("reason") or (f"{first}{root_cause(str(failures[0].get('reason')))}" if failures else None),
    )


def snapshots(body: Json) -> dict[str, Any]:
    """Parse one page of `_snapshot/NAME/*` without bdops' marker snapshots. `next` is the next page's key."""
    return {
        "snapshots": [snapshot(s) for s in body["snapshots"] if not is_mark(s["snapshot"])],
        "next": body.get("next"),
    }


def explanation(body: Json) -> Explanation:
    """Parse `_cluster/allocation/explain` for an unassigned copy."""
    return Explanation(
        index=body["index"],
        shard=body["shard"],
        primary=body["primary"],
        can_allocate=body.get("can_allocate", "unknown"),
        summary=body.get("allocate_explanation", ""),
        decisions=tuple(
            Decision(
                node=node["node_name"],
                decider=decider["decider"],
                explanation=_short(decider["explanation"]),
                decision=decider["decision"],
            )
            for node in sorted(body.get("node_allocation_decisions", ()), key=lambda n: n["node_name"])
            for decider in node.get("deciders", ())
            if decider["decision"] in ("NO", "THROTTLE")
        )
        + tuple(
            Decision(node=node["node_name"], decider="store", explanation=_store(node["store"]))
            for node in sorted(body.get("node_allocation_decisions", ()), key=lambda n: n["node_name"])
            if node.get("store", {}).get("store_exception") or node.get("store", {}).get("in_sync") is False
        ),
    )


def _store(store: Json) -> str:
    failure = store.get("store_exception")
    if failure:
        return f"the copy on its disk cannot be read: {failure.get('reason') or failure.get('type')}"
    return "the copy on its disk is stale (not in sync)"


def _short(text: str) -> str:
    """Return an explanation without the stack traces that `max_retry` quotes."""
    return text.split(" [unassigned_info[")[0].strip().partition("\n")[0][:EXPLANATION_KEPT]


def root_cause(details: str) -> str:
    """Return the root cause of a Java stack trace in one line."""
    root = next(iter(re.split(r"Caused by: |; nested: |, failure ", details)[-1].strip().splitlines()), "")
    # The root cause does not say whether it is about the snapshot's files or the node's.
    restored = "restore failed: " if "RestoreFailed" in details and "RestoreFailed" not in root else ""
    root = re.sub(r"\b(?:[a-z]\w*\.)+(?=[A-Z]\w*(?:Exception|Error)\b)", "", root)
    # The cause often comes last, after a long path or the names of nodes.
    if len(root) > DETAILS_KEPT + _END_KEPT:
        root = f"{root[:DETAILS_KEPT]}...{root[-_END_KEPT:]}"
    return restored + root


def _time(text: str) -> datetime:
    return datetime.fromisoformat(text).astimezone(UTC)


def _flat(value: Any) -> str:
    return ",".join(map(str, value)) if isinstance(value, list) else str(value)
