"""Parses YARN's REST responses. A field that a version lacks is None; a response of another kind raises KeyError."""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from bdops.components.yarn.state import App, ContainerRequest, LabelShare, Manager, Node, NodeManager, Queue, Totals
from bdops.core.redaction import redact

Json = Mapping[str, Any]
DIAGNOSTICS_CHARS = 2000
"""An application's diagnostics are cut to this length, because they can be megabytes long."""
_FRAME = r" at [\w.$/<>]+\([^()]*\)"
RESTARTS_WINDOW_S = 3600
ALONE_S = 300
NO_LIMIT = 2**31 - 1


def items(page: Json, outer: str, inner: str) -> Sequence[Json]:
    """Return a list. YARN writes null or {} for an empty one, and some versions omit the brackets for one item."""
    value = (page[outer] or {}).get(inner) or ()
    return [value] if isinstance(value, Mapping) else value


def _moment(ms: int | None) -> datetime | None:
    return datetime.fromtimestamp(ms / 1000, UTC) if ms and ms > 0 else None


def _count(value: Any) -> int | None:
    """YARN reports -1 for an unknown count."""
    return None if value is None or int(value) < 0 else int(value)


def _optional_number(value: Any) -> float | None:
    """Return an optional metric, treating any invalid value as not reported."""
    return value if isinstance(value, int | float) and 0 <= value < math.inf else None


def _optional_int(value: Any) -> int | None:
    return None if _optional_number(value) is None else int(value)


def _text(value: Any) -> str:
    """Return the value as one line. YARN's JSON turns a name that looks like a number into a number."""
    return "" if value is None else " ".join(str(value).split())


def manager(instance: str, page: Json) -> Manager:
    """Parse /ws/v1/cluster/info."""
    info = page["clusterInfo"]
    return Manager(
        instance=instance,
        version=info.get("resourceManagerVersion"),
        started_at=_moment(info.get("startedOn")),
        ha_state=info.get("haState", "active").lower(),
        zookeeper=info.get("haZooKeeperConnectionState"),
    )


def nodemanager(instance: str, page: Json) -> NodeManager:
    """Parse /ws/v1/node/info."""
    info = page["nodeInfo"]
    return NodeManager(
        instance=instance,
        node_id=info.get("id"),
        version=info.get("nodeManagerVersion"),
        started_at=_moment(info.get("nmStartupTime")),
    )


def heap_percent(pools: Sequence[Json]) -> float | None:
    """Return the old generation's usage after its last collection, or its current usage before the first.

    The total heap usage includes garbage, and would reach any threshold now and then.
    """
    old = next((p for p in pools if re.search("Old|Tenured|^ZHeap|^Shenandoah", p.get("Name", ""))), None)
    if old is None or old["Usage"]["max"] <= 0:
        return None
    used = (old.get("CollectionUsage") or {}).get("used") or old["Usage"]["used"]
    return float(100 * used / old["Usage"]["max"])


def gc_s_per_min(jvm: Json, uptime_ms: int) -> float:
    """Return the GC time from JvmMetrics. The uptime counts as at least five minutes, because startup is GC-heavy."""
    if "GcTimePercentage" in jvm:
        return float(0.6 * jvm["GcTimePercentage"])
    return float(60 * jvm["GcTimeMillis"] / max(uptime_ms, 300_000))


def totals(page: Json) -> Totals:
    """Parse /ws/v1/cluster/metrics."""
    data = page["clusterMetrics"]
    events = [data[key] for key in ("rmEventQueueSize", "schedulerEventQueueSize") if key in data]
    return Totals(
        total_mb=_count(data.get("totalMB")),
        used_mb=_count(data.get("allocatedMB")),
        containers=_count(data.get("containersAllocated")),
        apps_running=_count(data.get("appsRunning")),
        apps_waiting=_count(data.get("appsPending")),
        events=max(events, default=None),
    )


def nodes(page: Json) -> tuple[Node, ...]:
    """Parse /ws/v1/cluster/nodes."""
    return tuple(sorted(map(_node, items(page, "nodes", "node")), key=lambda node: node.id))


def _node(data: Json) -> Node:
    labels = data.get("nodeLabels") or ()
    free_mb, real = data.get("availMemoryMB"), data.get("resourceUtilization") or {}
    return Node(
        id=data["id"],
        state=data["state"],
        rack=data.get("rack"),
        labels=(labels,) if isinstance(labels, str) else tuple(labels),
        health=_text(data.get("healthReport")),
        health_at=_moment(data.get("lastHealthUpdate")),
        containers=_count(data.get("numContainers")),
        used_mb=_count(data.get("usedMemoryMB")),
        # Below zero where a node was made smaller than what runs on it.
        free_mb=None if free_mb is None else max(0, int(free_mb)),
        free_cores=data.get("availableVirtualCores"),
        used_cores=_optional_int(data.get("usedVirtualCores")),
        # Both are 0 if the node does not measure them.
        busy_cores=_optional_number(real.get("nodeCPUUsage")) or None,
        real_mb=_optional_int(real.get("aggregatedContainersPhysicalMemoryMB")) or None,
        free_gpus=_gpus(data.get("availableResource")),
        version=data.get("version") or None,
    )


def _gpus(resource: Json | None) -> int | None:
    if not resource or "resourceInformations" not in resource:
        return None
    kinds = items(resource, "resourceInformations", "resourceInformation")
    return next((_count(kind.get("value")) for kind in kinds if kind.get("name") == "yarn.io/gpu"), None)


def queues(page: Json) -> tuple[Queue, ...]:
    """Parse the leaf queues of /ws/v1/cluster/scheduler, for the capacity, fair and FIFO schedulers."""
    info = page["scheduler"]["schedulerInfo"]
    # Some versions have one more object around it, which is named after the scheduler.
    info = next((info[key] for key in ("capacityScheduler", "fairScheduler", "fifoScheduler") if key in info), info)
    if "rootQueue" in info:
        return tuple(_fair(info["rootQueue"]))
    if "queues" in info:
        return tuple(_capacity(info, ""))
    return (Queue(path="default", state=info.get("qstate"), share_percent=100, most_percent=100),)


def _child_queues(queue: Json, key: str) -> Sequence[Json]:
    """Return the child queues. Before 2.8 the fair scheduler has no wrapper around the list."""
    value = queue.get(key)
    if isinstance(value, Mapping):
        return [value] if "queueName" in value else items(queue, key, "queue")
    return value or ()


def _mb(queue: Json, key: str) -> int | None:
    return _count((queue.get(key) or {}).get("memory"))


def _limit(value: Any) -> int | None:
    return None if value == NO_LIMIT else _count(value)


def _is_full(used_percent: float | None, most_percent: float | None) -> bool:
    """Return whether a queue has reached its own maximum, as opposed to the size of the cluster."""
    return used_percent is not None and most_percent is not None and 0 < most_percent < min(100, used_percent / 0.99)


def _labels(queue: Json) -> tuple[LabelShare, ...]:
    return tuple(
        LabelShare(
            label=_text(partition["partitionName"]),
            share_percent=partition.get("absoluteCapacity"),
            most_percent=partition.get("absoluteMaxCapacity"),
            used_percent=partition.get("absoluteUsedCapacity"),
        )
        for partition in (items(queue, "capacities", "queueCapacitiesByPartition") if "capacities" in queue else ())
        if partition.get("partitionName")
    )


def _capacity(queue: Json, above: str, full_above: str | None = None) -> Iterator[Queue]:
    path = f"{above}.{queue['queueName']}".lstrip(".")
    if below := _child_queues(queue, "queues"):
        is_full = _is_full(queue.get("absoluteUsedCapacity"), queue.get("absoluteMaxCapacity"))
        for child in below:
            yield from _capacity(child, path, full_above or (path if is_full else None))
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

    if below := _child_queues(queue, "childQueues"):
        is_full = _is_full(percent("usedResources"), percent("maxResources"))
        for child in below:
            yield from _fair(child, full_above or (queue["queueName"] if is_full else None))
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
    """Keep one frame of each stack, preferably not the JDK's. Of a long text, keep both ends and the deepest cause."""
    text = redact(re.sub(f"(?:{_FRAME})+", _one_frame, _text(value)))
    if len(text) <= DIAGNOSTICS_CHARS:
        return text
    half, third = DIAGNOSTICS_CHARS // 2, DIAGNOSTICS_CHARS // 3 - 5
    thrown = re.search(r"(?<![\w.$])[\w.$]{1,200}(?:Exception|Error): ", text)
    cause = text.rfind("Caused by: ") if "Caused by: " in text else thrown.start() if thrown else 0
    if third < cause < len(text) - half:
        return f"{text[:third]} ... {text[cause : min(cause + third, len(text) - third)]} ... {text[-third:]}"
    return f"{text[: half - 5]} ... {text[-half:]}"


def app(data: Json) -> App:
    """Parse one item of /ws/v1/cluster/apps."""
    elapsed_ms, outcome = _count(data.get("elapsedTime")), data.get("finalStatus")
    return App(
        id=data["id"],
        state=data["state"],
        name=_text(data.get("name")),
        user=_text(data.get("user")),
        queue=_text(data.get("queue")),
        kind=_text(data.get("applicationType")),
        age_s=None if elapsed_ms is None else elapsed_ms / 1000,
        diagnostics=_diagnostics(data.get("diagnostics")),
        node=data.get("amHostHttpAddress", "").rpartition(":")[0] or None,
        label=data.get("amNodeLabelExpression") or None,
        containers=_count(data.get("runningContainers")),
        used_mb=_count(data.get("allocatedMB")),
        preempted=_count(data.get("numNonAMContainerPreempted")),
        logs=data.get("logAggregationStatus"),
        attempt=attempt_number(data) if data.get("amContainerLogs") else None,
        masters_preempted=_optional_int(data.get("numAMContainerPreempted")),
        reserved_mb=_optional_int(data.get("reservedMB")),
        progress=_optional_number(data.get("progress")),
        left_s=_left_s(data),
        outcome=outcome if data["state"] == "RUNNING" and outcome != "UNDEFINED" else None,
    )


def _left_s(data: Json) -> int | None:
    limits = items(data, "timeouts", "timeout") if "timeouts" in data else ()
    return next(
        (_optional_int(limit.get("remainingTimeInSeconds")) for limit in limits if limit.get("type") == "LIFETIME"),
        None,
    )


def runs_only_master(data: Json) -> bool:
    """Return whether an application has run for minutes with hardly more than its master.

    YARN does not report the age of a request, and a session that had containers earlier may have just made one.
    """
    mb = _count(data.get("allocatedMB"))
    if data["state"] != "RUNNING" or _count(data.get("runningContainers")) != 1 or not mb:
        return False
    return bool(ALONE_S <= data.get("memorySeconds", 0) / mb <= 1.02 * data.get("elapsedTime", 0) / 1000)


def container_requests(page: Json) -> tuple[ContainerRequest, ...]:
    """Parse the requests of /ws/v1/cluster/apps/ID. The request for `*` includes those for hosts and racks."""
    return tuple(
        ContainerRequest(
            count=request["numContainers"],
            mb=request["capability"]["memory"],
            label=request.get("nodeLabelExpression") or None,
            cores=request["capability"].get("vCores"),
            gpus=_gpus(request["capability"]),
            placed=request.get("relaxLocality") is False,
        )
        for request in items(page, "app", "resourceRequests")
        if request["resourceName"] == "*" and request["numContainers"] > 0
    )


def attempt_age_s(data: Json, attempts: Json) -> float | None:
    """Return the age of the latest attempt by the server's clock, or None for a first attempt."""
    starts = [attempt["startTime"] for attempt in items(attempts, "appAttempts", "appAttempt")]
    if len(starts) < 2:
        return None
    return float(max(0, data["startedTime"] + data["elapsedTime"] - max(starts)) / 1000)


def attempt_number(data: Json) -> int:
    """Return the number of the running attempt from its master's container ID, or 1 if that is missing."""
    match = re.search(r"/container_(?:e\d+_)?\d+_\d+_(\d+)_\d+", data.get("amContainerLogs") or "")
    return int(match[1]) if match else 1


def restarts(data: Json, attempts: Json) -> int:
    """Count the attempts after the first that began within the window, by the server's clock."""
    since_ms = data["startedTime"] + data["elapsedTime"] - 1000 * RESTARTS_WINDOW_S
    starts = sorted(attempt["startTime"] for attempt in items(attempts, "appAttempts", "appAttempt"))
    return sum(start >= since_ms for start in starts[1:])
