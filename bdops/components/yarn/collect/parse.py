"""YARN's JSON as parts of a state. Pure. A field that a version does not have is None; KeyError is for another page."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from bdops.components.yarn.state import App, LabelShare, Manager, Node, NodeManager, Queue, Totals, Want
from bdops.core.redaction import redact

Json = Mapping[str, Any]
DIAGNOSTICS_CHARS = 2000
"""Of an application's; they may be megabytes."""
_FRAME = r" at [\w.$/<>]+\([^()]*\)"
RESTARTS_WINDOW_S = 3600
ALONE_S = 300
NO_LIMIT = 2**31 - 1


def items(page: Json, outer: str, inner: str) -> Sequence[Json]:
    """A list as YARN writes it: null or {} for none, and in some versions one item without a list around it."""
    found = (page[outer] or {}).get(inner) or ()
    return [found] if isinstance(found, Mapping) else found


def _moment(ms: int | None) -> datetime | None:
    return datetime.fromtimestamp(ms / 1000, UTC) if ms and ms > 0 else None


def _count(value: Any) -> int | None:
    """-1 is YARN's "not known"."""
    return None if value is None or int(value) < 0 else int(value)


def _figure(value: Any) -> float | None:
    """Of what only adds to a finding: whatever is no amount is not told."""
    return value if isinstance(value, int | float) and 0 <= value < math.inf else None


def _whole(value: Any) -> int | None:
    return None if _figure(value) is None else int(value)


def _text(value: Any) -> str:
    """On one line. Its JSON makes a number of a name that looks like one."""
    return "" if value is None else " ".join(str(value).split())


def manager(instance: str, page: Json) -> Manager:
    """Of /ws/v1/cluster/info."""
    info = page["clusterInfo"]
    return Manager(
        instance=instance,
        version=info.get("resourceManagerVersion"),
        started_at=_moment(info.get("startedOn")),
        ha_state=info.get("haState", "active").lower(),
        zookeeper=info.get("haZooKeeperConnectionState"),
    )


def nodemanager(instance: str, page: Json) -> NodeManager:
    """Of /ws/v1/node/info."""
    info = page["nodeInfo"]
    return NodeManager(
        instance=instance,
        node_id=info.get("id"),
        version=info.get("nodeManagerVersion"),
        started_at=_moment(info.get("nmStartupTime")),
    )


def heap_percent(pools: Sequence[Json]) -> float | None:
    """How full the old generation was after its last collection; how full it is where there has been none.

    All of the heap in use would count garbage, and reach any limit now and then.
    """
    old = next((p for p in pools if re.search("Old|Tenured|^ZHeap|^Shenandoah", p.get("Name", ""))), None)
    if old is None or old["Usage"]["max"] <= 0:
        return None
    used = (old.get("CollectionUsage") or {}).get("used") or old["Usage"]["used"]
    return float(100 * used / old["Usage"]["max"])


def gc_s_per_min(jvm: Json, uptime_ms: int) -> float:
    """Of Hadoop's JvmMetrics. The first minutes of a process count as five: a start collects much."""
    if "GcTimePercentage" in jvm:
        return float(0.6 * jvm["GcTimePercentage"])
    return float(60 * jvm["GcTimeMillis"] / max(uptime_ms, 300_000))


def totals(page: Json) -> Totals:
    """Of /ws/v1/cluster/metrics."""
    told = page["clusterMetrics"]
    events = [told[key] for key in ("rmEventQueueSize", "schedulerEventQueueSize") if key in told]
    return Totals(
        total_mb=_count(told.get("totalMB")),
        used_mb=_count(told.get("allocatedMB")),
        containers=_count(told.get("containersAllocated")),
        apps_running=_count(told.get("appsRunning")),
        apps_waiting=_count(told.get("appsPending")),
        events=max(events, default=None),
    )


def nodes(page: Json) -> tuple[Node, ...]:
    """Of /ws/v1/cluster/nodes."""
    return tuple(sorted(map(_node, items(page, "nodes", "node")), key=lambda node: node.id))


def _node(told: Json) -> Node:
    labels = told.get("nodeLabels") or ()
    free_mb, real = told.get("availMemoryMB"), told.get("resourceUtilization") or {}
    return Node(
        id=told["id"],
        state=told["state"],
        rack=told.get("rack"),
        labels=(labels,) if isinstance(labels, str) else tuple(labels),
        health=_text(told.get("healthReport")),
        health_at=_moment(told.get("lastHealthUpdate")),
        containers=_count(told.get("numContainers")),
        used_mb=_count(told.get("usedMemoryMB")),
        # Below zero where a node was made smaller than what runs on it.
        free_mb=None if free_mb is None else max(0, int(free_mb)),
        free_cores=told.get("availableVirtualCores"),
        used_cores=_whole(told.get("usedVirtualCores")),
        # Both are 0 where the node does not measure them.
        busy_cores=_figure(real.get("nodeCPUUsage")) or None,
        real_mb=_whole(real.get("aggregatedContainersPhysicalMemoryMB")) or None,
        free_gpus=_gpus(told.get("availableResource")),
        version=told.get("version") or None,
    )


def _gpus(resource: Json | None) -> int | None:
    if not resource or "resourceInformations" not in resource:
        return None
    kinds = items(resource, "resourceInformations", "resourceInformation")
    return next((_count(kind.get("value")) for kind in kinds if kind.get("name") == "yarn.io/gpu"), None)


def queues(page: Json) -> tuple[Queue, ...]:
    """The leaves of /ws/v1/cluster/scheduler, of the capacity scheduler, the fair one or FIFO."""
    info = page["scheduler"]["schedulerInfo"]
    # Some versions have one more object around it, which is named after the scheduler.
    info = next((info[key] for key in ("capacityScheduler", "fairScheduler", "fifoScheduler") if key in info), info)
    if "rootQueue" in info:
        return tuple(_fair(info["rootQueue"]))
    if "queues" in info:
        return tuple(_capacity(info, ""))
    return (Queue(path="default", state=info.get("qstate"), share_percent=100, most_percent=100),)


def _below(queue: Json, key: str) -> Sequence[Json]:
    """Before 2.8 the fair scheduler has the list itself there."""
    found = queue.get(key)
    if isinstance(found, Mapping):
        return [found] if "queueName" in found else items(queue, key, "queue")
    return found or ()


def _mb(queue: Json, key: str) -> int | None:
    return _count((queue.get(key) or {}).get("memory"))


def _limit(value: Any) -> int | None:
    return None if value == NO_LIMIT else _count(value)


def _is_full(used_percent: float | None, most_percent: float | None) -> bool:
    """By a maximum of its own, and not by the cluster's size."""
    return used_percent is not None and most_percent is not None and 0 < most_percent < min(100, used_percent / 0.99)


def _labels(queue: Json) -> tuple[LabelShare, ...]:
    return tuple(
        LabelShare(
            label=_text(one["partitionName"]),
            share_percent=one.get("absoluteCapacity"),
            most_percent=one.get("absoluteMaxCapacity"),
            used_percent=one.get("absoluteUsedCapacity"),
        )
        for one in (items(queue, "capacities", "queueCapacitiesByPartition") if "capacities" in queue else ())
        if one.get("partitionName")
    )


def _capacity(queue: Json, above: str, full_above: str | None = None) -> Iterator[Queue]:
    path = f"{above}.{queue['queueName']}".lstrip(".")
    if below := _below(queue, "queues"):
        is_full = _is_full(queue.get("absoluteUsedCapacity"), queue.get("absoluteMaxCapacity"))
        for one in below:
            yield from _capacity(one, path, full_above or (path if is_full else None))
        return
    yield Queue(
        path=path,
        state=queue.get("state"),
        share_percent=queue.get("absoluteCapacity"),
        most_percent=queue.get("absoluteMaxCapacity"),
        used_percent=queue.get("absoluteUsedCapacity"),
        used_mb=_mb(queue, "resourcesUsed"),
        masters_mb=_mb(queue, "usedAMResource"),
        masters_limit_mb=_mb(queue, "AMResourceLimit"),
        user_limit_factor=queue.get("userLimitFactor"),
        most_apps=_limit(queue.get("maxParallelApps")),
        pending=_count(queue.get("pendingContainers")),
        full_above=full_above,
        ordering=_text(queue.get("orderingPolicyInfo")).lower() or None,
        labels=_labels(queue),
    )


def _fair(queue: Json, full_above: str | None = None) -> Iterator[Queue]:
    def percent(key: str) -> float | None:
        mb, whole = _mb(queue, key), _mb(queue, "clusterResources")
        return None if mb is None or not whole else min(100.0, 100 * mb / whole)

    if below := _below(queue, "childQueues"):
        is_full = _is_full(percent("usedResources"), percent("maxResources"))
        for one in below:
            yield from _fair(one, full_above or (queue["queueName"] if is_full else None))
        return
    yield Queue(
        path=queue["queueName"],
        share_percent=percent("steadyFairResources"),
        most_percent=percent("maxResources"),
        used_percent=percent("usedResources"),
        used_mb=_mb(queue, "usedResources"),
        masters_mb=_mb(queue, "amUsedResources"),
        masters_limit_mb=_mb(queue, "amMaxResources"),
        most_apps=_limit(queue.get("maxApps")),
        pending=_count(queue.get("pendingContainers")),
        full_above=full_above,
    )


def _one_frame(stack: re.Match[str]) -> str:
    frames: list[str] = re.findall(_FRAME, stack[0])
    return next((frame for frame in frames if not re.match(r" at (?:javax?|sun|jdk|scala)\.", frame)), frames[0])


def _diagnostics(value: Any) -> str:
    """With one frame of each stack (Java's own say the least), and of a long text both ends and the deepest cause."""
    text = redact(re.sub(f"(?:{_FRAME})+", _one_frame, _text(value)))
    if len(text) <= DIAGNOSTICS_CHARS:
        return text
    half, third = DIAGNOSTICS_CHARS // 2, DIAGNOSTICS_CHARS // 3 - 5
    thrown = re.search(r"(?<![\w.$])[\w.$]{1,200}(?:Exception|Error): ", text)
    cause = text.rfind("Caused by: ") if "Caused by: " in text else thrown.start() if thrown else 0
    if third < cause < len(text) - half:
        return f"{text[:third]} ... {text[cause : min(cause + third, len(text) - third)]} ... {text[-third:]}"
    return f"{text[: half - 5]} ... {text[-half:]}"


def app(told: Json) -> App:
    """One of /ws/v1/cluster/apps."""
    elapsed_ms, outcome = _count(told.get("elapsedTime")), told.get("finalStatus")
    return App(
        id=told["id"],
        state=told["state"],
        name=_text(told.get("name")),
        user=_text(told.get("user")),
        queue=_text(told.get("queue")),
        kind=_text(told.get("applicationType")),
        age_s=None if elapsed_ms is None else elapsed_ms / 1000,
        diagnostics=_diagnostics(told.get("diagnostics")),
        node=told.get("amHostHttpAddress", "").rpartition(":")[0] or None,
        label=told.get("amNodeLabelExpression") or None,
        containers=_count(told.get("runningContainers")),
        used_mb=_count(told.get("allocatedMB")),
        preempted=_count(told.get("numNonAMContainerPreempted")),
        logs=told.get("logAggregationStatus"),
        attempt=attempt_number(told) if told.get("amContainerLogs") else None,
        masters_preempted=_whole(told.get("numAMContainerPreempted")),
        reserved_mb=_whole(told.get("reservedMB")),
        progress=_figure(told.get("progress")),
        left_s=_left_s(told),
        outcome=outcome if told["state"] == "RUNNING" and outcome != "UNDEFINED" else None,
    )


def _left_s(told: Json) -> int | None:
    limits = items(told, "timeouts", "timeout") if "timeouts" in told else ()
    return next(
        (_whole(limit.get("remainingTimeInSeconds")) for limit in limits if limit.get("type") == "LIFETIME"), None
    )


def has_been_alone(told: Json) -> bool:
    """Whether its master has run for long, and it has used hardly more memory than that. YARN does not tell since when
    a request waits, and a session that has had containers before may just have asked again."""
    mb = _count(told.get("allocatedMB"))
    if told["state"] != "RUNNING" or _count(told.get("runningContainers")) != 1 or not mb:
        return False
    return bool(ALONE_S <= told.get("memorySeconds", 0) / mb <= 1.02 * told.get("elapsedTime", 0) / 1000)


def wants(page: Json) -> tuple[Want, ...]:
    """Of /ws/v1/cluster/apps/ID. Requests for a host or a rack are in the one for `*` too."""
    return tuple(
        Want(
            count=one["numContainers"],
            mb=one["capability"]["memory"],
            label=one.get("nodeLabelExpression") or None,
            cores=one["capability"].get("vCores"),
            gpus=_gpus(one["capability"]),
            placed=one.get("relaxLocality") is False,
        )
        for one in items(page, "app", "resourceRequests")
        if one["resourceName"] == "*" and one["numContainers"] > 0
    )


def attempt_age_s(told: Json, attempts: Json) -> float | None:
    """How old an application's last attempt is by the server's clock; None where it is the first."""
    starts = [one["startTime"] for one in items(attempts, "appAttempts", "appAttempt")]
    if len(starts) < 2:
        return None
    return float(max(0, told["startedTime"] + told["elapsedTime"] - max(starts)) / 1000)


def attempt_number(told: Json) -> int:
    """Which attempt of an application runs, by the id of its master's container; 1 where that is not told."""
    found = re.search(r"/container_(?:e\d+_)?\d+_\d+_(\d+)_\d+", told.get("amContainerLogs") or "")
    return int(found[1]) if found else 1


def restarts(told: Json, attempts: Json) -> int:
    """How many attempts but the first have begun within the window, by the server's clock."""
    since_ms = told["startedTime"] + told["elapsedTime"] - 1000 * RESTARTS_WINDOW_S
    starts = sorted(one["startTime"] for one in items(attempts, "appAttempts", "appAttempt"))
    return sum(start >= since_ms for start in starts[1:])
