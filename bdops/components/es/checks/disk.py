"""Is there room? Disk watermarks and heap."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection
from datetime import timedelta

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.es.checks.common import LOST, instances, silent
from bdops.components.es.checks.disk_causes import filled_by_moves, make_room, overfilled
from bdops.components.es.checks.hot_spots import crowded
from bdops.components.es.checks.open_files import open_files
from bdops.components.es.facts.data_paths import lopsided, uneven_paths
from bdops.components.es.facts.nodes import (
    SIZELESS,
    Roles,
    holds_data,
    may_lead,
    not_joined,
    numbers,
    only_frozen,
    roles,
    unread_part,
)
from bdops.components.es.facts.pinned_shards import AFTER_SNAPSHOT, held_by_snapshot
from bdops.components.es.facts.watermarks import Level, Watermark, Watermarks, heeded, watermarks
from bdops.components.es.state import Disk, EsState, Server
from bdops.core.units import format_list, format_size, plural

_EFFECT: dict[Level, tuple[Severity, str]] = {
    "low": (Severity.WARNING, "no new replicas come here"),
    "high": (Severity.WARNING, "shards are being moved away"),
    "flood_stage": (Severity.CRITICAL, "indices with a shard here are made read-only"),
}
_IGNORED: dict[Level, tuple[Severity, str]] = {
    "low": (Severity.OK, ""),
    "high": (Severity.WARNING, "disk thresholds are off, so nothing keeps it from filling up"),
    "flood_stage": (Severity.CRITICAL, "disk thresholds are off, so nothing stops writes before it is full"),
}
"""What happens where the cluster does not look at its disks."""
MUCH, NEARLY = 0.1, 0.9
MANY_REFUSED, LATELY = 100, timedelta(days=1)
LONG_POINTERS_GIB, WORTH_IT_GIB = 31.5, 40
"""Java shortens pointers below 32 GB (`compressed ordinary object pointers`), of which it tells a little less."""
SHARDS_PER_GIB, SMALL_GIB = 20, 2
"""Elasticsearch Guide, "Size your shards" (before 8.3), for a heap that is short already."""
_COUNTS = {"fielddata": "field data", "accounting": "segments", "request": "requests", "indexing": "writes"}
CLEAR_FIELD_DATA = (
    "`GET _cat/fielddata?v` shows the fields, `POST _cache/clear?fielddata=true` frees it for now. Sort and aggregate "
    "by `keyword` fields, never by `_id` or text; with `indices.fielddata.cache.size` below the limit old ones go"
)
GARBAGE = (
    "little of it is counted, so most may be garbage, for which versions before 7.9 refuse requests: go on to 7.17. "
    "Until then take the lines for G1 of the `jvm.options` that comes with Elasticsearch (`-XX:G1ReservePercent=25`, "
    "`-XX:InitiatingHeapOccupancyPercent=30`), and restart node by node"
)
UNCOUNTED = (
    "no circuit breaker counts what fills it. `POST _cache/clear?fielddata=true` tells whether field data do, of which "
    "many versions count too little: does the heap fall within minutes? Then do so each night until you upgrade. Else "
    "restart the nodes one by one, and watch whether it comes back"
)
SMALLER_BULKS = (
    "send smaller bulk requests (5 to 15 MB), and fewer at once; clients must send again what is refused with 429. The "
    "limit is a tenth of the heap (`indexing_pressure.memory.limit`): a larger heap helps where it is small"
)
THRESHOLDS = "cluster.routing.allocation.disk.threshold_enabled"


def _disk(state: EsState, limits: Limits) -> Verdict:
    assert state.servers is not None
    assert state.settings is not None
    try:
        marks = watermarks(state.settings)
    except (KeyError, ValueError) as e:
        return Verdict(f"not known: the watermarks cannot be read: {e}", severity=Severity.UNKNOWN)
    known = roles(state)
    leaving = None if state.shards is None else {s.node for s in state.shards if s.relocating_to}
    out = not_joined(state)
    findings: list[Finding] = []
    metrics: list[Metric] = []
    least = None
    for server in state.servers:
        if not server.disks:
            findings.append(silent(state, server, "its disks are", "disks"))
            continue
        if why := unread_part(state, server, "disks"):
            findings.append(Finding(server.instance, Severity.UNKNOWN, f"not all of its disks are known: {why}"))
        for disk in server.disks:
            used = 100 * (1 - disk.available_bytes / disk.total_bytes) if disk.total_bytes else 100.0
            least = disk.available_bytes if least is None else min(least, disk.available_bytes)
            metrics.append(Metric(f"disk_used {server.name}:{disk.path}", round(used, 1), "%"))
            stays = leaving is not None and server.name not in leaving
            if finding := _over(server, disk, marks, known.get(server.name), stays=stays, out=server in out):
                findings.append(finding)
    over = [f.object.partition(":")[0] for f in findings if "watermark:" in f.detail]
    hint = None
    if over:
        told = {f.object for f in findings}
        if not any(s.name in over for s in out):
            hint = _one_of_several(state, marks, told) or _growing(state, marks, over)
        hint = hint or make_room(state, marks, over)
        pushed = {s.name for s in state.servers for d in s.disks or () if marks.exceeded(d) in ("high", "flood_stage")}
        if marks.enabled and (held := held_by_snapshot(state, pushed.intersection(over) - (leaving or set()))):
            hint = f"{held}\nSo {AFTER_SNAPSHOT}. Indices cannot be deleted while it writes them\nBesides: {hint}"
    for name, full in filled_by_moves(state).items():
        if name not in over:
            text = f"the moves that run will fill it to {100 * full:.0f} %, over the high watermark"
            findings.append(Finding(name, Severity.WARNING, text, instances(state, (name,))))
            hint = hint or overfilled(state)
    if not marks.enabled:
        findings.append(Finding(THRESHOLDS, Severity.WARNING, "false: disks may fill up"))
        hint = hint or f"`PUT _cluster/settings` with `null` for `{THRESHOLDS}`, unless all disks are watched otherwise"
    if not over and any(SIZELESS in f.detail for f in findings):
        hint = (
            "bdops and Elasticsearch do not see it fill up: watch it where it is (`df` on its host). On a network "
            "share copies are slow and break; put `path.data` on a disk of the node's own"
        )
    if over:
        summary = f"{plural(len(over), 'data path')} over a watermark, on {format_list(dict.fromkeys(over))}"
    elif findings:
        summary = "; ".join(f"{f.object}: {f.detail}" for f in findings)
    else:
        free = "not known" if least is None else format_size(least)
        summary = f"no disk of a data node is over a watermark (the low one: {marks.low.text}); least free {free}"
        if uneven := [found.node for found in lopsided(state)]:
            summary += f"; the data paths of {format_list(uneven, 3)} are uneven: see `bdops es why-uneven`"
    return Verdict(summary, tuple(findings), tuple(metrics), hint=hint)


def _growing(state: EsState, marks: Watermarks, over: Collection[str]) -> str | None:
    """What helps where a new index is crowded on a node over the low watermark; None where a disk is fuller than that.

    That watermark does not hold for the primaries of new indices (`DiskThresholdDecider`), and a node that it has kept
    replicas from has the fewest shards: so it gets them all.
    """
    disks = (d for s in state.servers or () if s.name in over for d in s.disks or ())
    if any(marks.high.is_exceeded_by(d) for d in disks) or not (spread := crowded(state, over, times=2)):
        return None
    return (
        f"{spread}. The low watermark keeps no new primaries away, and they grow there. Then make room: delete old "
        f"indices that nobody needs ({LOST}), or move large shards away (`bdops es rebalance`)"
    )


def hidden_by_sums(state: EsState) -> str | None:
    """A sentence on full or idle data paths that the sum of a node's disks does not show; None where there is none."""
    marks = heeded(state.settings)
    if not marks or not (lone := _lone(state, marks)):
        return uneven_paths(state)
    full = (f"{name} ({1 - d.available_bytes / d.total_bytes:.0%})" for name, d in lone.items())
    return (
        f"over a watermark: {format_list(full, 3)}. These figures are of all data paths of a node "
        f"together, and nothing "
        "moves shards between them: see ES_DISK of `bdops es check`"
    )


def _lone(state: EsState, marks: Watermarks) -> dict[str, Disk]:
    known = roles(state)
    return {
        f"{server.name}:{disk.path}": disk
        for server in state.servers or ()
        if holds_data(known.get(server.name)) and not all(marks.low.is_exceeded_by(d) for d in server.disks or ())
        for disk in server.disks or ()
        if disk.total_bytes and marks.low.is_exceeded_by(disk)
    }


def _one_of_several(state: EsState, marks: Watermarks, told: Collection[str]) -> str | None:
    """What helps a node with one full disk and room on the others; None where there is none.

    Elasticsearch Guide, `path.data`: shards are not evened out over the paths of a node. More nodes do not help.
    """
    lone = {name: disk for name, disk in _lone(state, marks).items() if name in told}
    # The low watermark alone is less urgent than whatever else is found.
    full = [name for name, disk in lone.items() if marks.high.is_exceeded_by(disk) or lone.keys() == set(told)]
    if not full:
        return None
    return (
        f"see what fills {format_list(full, 3)} (`du`): other disks of the node have room, and "
        f"Elasticsearch moves nothing "
        "between them. Delete old logs and heap dumps, and nothing below `path.data`, or move shards to another node "
        "(`bdops es reroute move`). Take the disk out of `path.data` only when no shard is on it"
    )


def _over(server: Server, disk: Disk, marks: Watermarks, its: Roles, *, stays: bool, out: bool) -> Finding | None:
    """The finding for a disk that is over a watermark. Nodes without data have no shards to lose, but need room too.

    `stays`: it is known that no shard is leaving this node. `out`: it is not in the cluster.
    """
    frozen = only_frozen(its)
    level = marks.exceeded(disk, frozen=frozen)
    if level is None:
        return None
    severity, effect = (_EFFECT if marks.enabled else _IGNORED)[level]
    if stays and marks.enabled and level == "high":
        effect = "shards are to move away, and none does now"
    if out:
        effect = "it is not in the cluster, so no shard moves away"
    if not holds_data(its):
        if level != "flood_stage":
            return None
        severity, effect = Severity.WARNING, "it holds no shards, but needs room for its logs"
        if may_lead(its):
            severity, effect = Severity.CRITICAL, "a master that cannot save the cluster's state fails"
    if severity is Severity.OK:
        return None
    mark = marks.frozen if frozen and marks.frozen else getattr(marks, level)
    used = 100 * (1 - disk.available_bytes / disk.total_bytes) if disk.total_bytes else 100.0
    return Finding(
        f"{server.name}:{disk.path}",
        severity,
        f"over the {level.replace('_', ' ')} watermark: {format_size(disk.available_bytes)} free of "
        f"{format_size(disk.total_bytes)} ({used:.0f} % used), {_wanted(mark, disk.total_bytes)}: {effect}",
        (server.instance,),
    )


def _wanted(mark: Watermark, total_bytes: int) -> str:
    needed = format_size(mark.free_needed_bytes(total_bytes))
    return f"{mark.text} asks for {needed} free" if mark.used_percent is not None else f"{needed} free asked for"


def _heap(state: EsState, limits: Limits) -> Verdict:
    assert state.servers is not None
    findings: list[Finding] = []
    refusing: list[Finding] = []
    metrics: list[Metric] = []
    for server in state.servers:
        if server.heap_used_bytes is None or not server.heap_max_bytes:
            findings.append(silent(state, server, "its heap is", "servers"))
            continue
        percent = round(100 * server.heap_used_bytes / server.heap_max_bytes, 1)
        metrics.append(limits["used"].metric(percent, f"heap_used {server.name}"))
        severity = limits["used"].severity(percent)
        if "parent" in server.breakers:
            metrics.append(Metric(f"refused_for_heap {server.name}", _refused(server)))
        if severity is Severity.OK and _refused_lately(state, server):
            severity = Severity.WARNING
        if severity is not Severity.OK:
            text = (
                f"{percent:.0f} % of the heap in use ({format_size(server.heap_used_bytes)} of "
                f"{format_size(server.heap_max_bytes)}){_holders(server)}"
            )
            findings.append(Finding(server.instance, severity, text, (server.instance,)))
        if full_up := _field_data_is_full(server):
            refusing.append(Finding(server.instance, Severity.WARNING, full_up, (server.instance,)))
    full = [f.object for f in findings if f.severity is not Severity.UNKNOWN]
    findings += refusing
    if full:
        summary = f"{plural(len(full), 'node')} short of heap: {format_list(full)}"
    elif refusing:
        summary = f"field data at its limit on {format_list(f.object for f in refusing)}: searches are refused"
        return Verdict(summary, tuple(findings), tuple(metrics), hint=CLEAR_FIELD_DATA)
    elif findings:
        summary = f"not known of {format_list(f.object for f in findings)}"
    else:
        summary = f"at most {max((m.value for m in metrics if m.unit == '%'), default=0):.0f} % in use"
        if earlier := [s.name for s in state.servers if _refused(s)]:
            summary += f"; {format_list(earlier)} refused requests for lack of heap at some time since the last start"
    return Verdict(summary, tuple(findings), tuple(metrics), hint=_why_full(state, full))


def _refused(server: Server) -> int:
    """Requests that the node refused for lack of heap since its start."""
    return server.breakers["parent"].refused if "parent" in server.breakers else 0


def _refused_lately(state: EsState, server: Server) -> bool:
    """A heap may look fine between bursts. The count has no dates: only of a node that is new is it known as recent."""
    is_new = server.started_at is not None and state.taken_at - server.started_at <= LATELY
    return is_new and _refused(server) >= MANY_REFUSED


def _holders(server: Server) -> str:
    """What holds much of the heap, by the circuit breakers that count it."""
    least = MUCH * (server.heap_max_bytes or 0)
    parts = {name: b for name, b in server.breakers.items() if name != "parent"}
    much = {_COUNTS.get(name, name): b.used_bytes for name, b in parts.items() if b.used_bytes >= least}
    told = (f"{name} {format_size(size)}" for name, size in sorted(much.items(), key=lambda kept: -kept[1]))
    refused = _refused(server)
    more = f"; {refused:,} requests refused for it since its start" if refused else ""
    return (f"; of that {format_list(told)}" if much else "") + more


def _why_full(state: EsState, full: Collection[str]) -> str | None:
    """What is wrong with nodes short of heap, as far as the state tells: too many shards for it, or too little heap."""
    shards = Counter(s.node for s in state.shards or () if s.node)
    for server in state.servers or ():
        if server.instance not in full or not server.heap_max_bytes:
            continue
        if _is_garbage(server):
            return GARBAGE
        gib = server.heap_max_bytes / 2**30
        if LONG_POINTERS_GIB <= gib < WORTH_IT_GIB:
            return (
                f"{format_size(server.heap_max_bytes)} of heap hold less than 30 GiB would: from 32 on all pointers of "
                "Java are twice as long. Set `-Xms30g` and `-Xmx30g`, and restart node by node. Then see what fills "
                "it: `GET _nodes/NODE/stats/breaker,indices`"
            )
        if shards[server.name] > max(SHARDS_PER_GIB * gib, 200):
            return (
                f"{server.name} has {shards[server.name]} shards for {format_size(server.heap_max_bytes)} of heap, and "
                f"more than {SHARDS_PER_GIB} for each GiB are too many: delete old indices, and give new ones fewer "
                f"shards. Delete only those that nobody needs: {LOST}"
            )
        if shards[server.name] and gib <= SMALL_GIB:
            return (
                f"{format_size(server.heap_max_bytes)} of heap is little for data: set `-Xms` and `-Xmx` to half of "
                "the memory of the host or container, at most 30 GiB, and restart node by node"
            )
        if server.breakers and _counted(server) < MUCH * server.heap_max_bytes:
            return UNCOUNTED
    return None


def _counted(server: Server) -> int:
    """What the circuit breakers know of: much more of the heap may be in use."""
    return sum(b.used_bytes for name, b in server.breakers.items() if name != "parent")


def _is_garbage(server: Server) -> bool:
    """Whether a version refuses requests for what was not collected yet, and does not collect it (7.0 to 7.8)."""
    parent = server.breakers.get("parent")
    old = (7,) <= numbers(server.version or "") < (7, 9)
    return old and parent is not None and parent.refused > 0 and _counted(server) < MUCH * (server.heap_max_bytes or 0)


def _field_data_is_full(server: Server) -> str | None:
    """Field data is not given back by itself: at the limit of its breaker whatever needs more of it is refused."""
    breaker = server.breakers.get("fielddata")
    if breaker is None or breaker.limit_bytes <= 0 or breaker.used_bytes < NEARLY * breaker.limit_bytes:
        return None
    used, limit = format_size(breaker.used_bytes), format_size(breaker.limit_bytes)
    return f"field data has {used} of the {limit} that its circuit breaker allows: searches that need more are refused"


def _queues(state: EsState, limits: Limits) -> Verdict | None:
    assert state.servers is not None
    queues = [(s, kind, q) for s in state.servers for kind, q in s.queues.items()]
    if not queues:
        return None
    findings: list[Finding] = []
    metrics = [Metric(f"refused_{kind} {s.name}", queue.refused) for s, kind, queue in queues]
    fullest = 0.0
    for server, kind, queue in queues:
        percent = 100 * queue.waiting / queue.most if queue.most else 0.0
        fullest = max(fullest, percent)
        severity = limits["full"].severity(percent)
        if severity is not Severity.OK:
            text = f"{queue.waiting} {kind} requests wait; at {queue.most} more are refused"
            text += f"; {queue.refused:,} refused since its start" if queue.refused else ""
            findings.append(Finding(server.instance, severity, text, (server.instance,)))
    too_much = _too_much_written(state, limits)
    only_these = not findings
    findings += too_much
    if not findings:
        return Verdict(f"at most {fullest:.0f} % full", (), tuple(metrics))
    busy = list(dict.fromkeys(f.object for f in findings))
    names = [s.name for s in state.servers if s.instance in busy]
    return Verdict(
        f"{plural(len(busy), 'node')} refusing requests, or about to: {format_list(busy)}",
        tuple(findings),
        tuple(metrics),
        hint=SMALLER_BULKS if only_these else crowded(state, names),
    )


def _too_much_written(state: EsState, limits: Limits) -> tuple[Finding, ...]:
    """Nodes whose writes in hand have nearly all the heap that they may: a tenth, however short the queues are."""
    found = []
    for server in state.servers or ():
        held = server.breakers.get("indexing")
        if held is None or held.limit_bytes <= 0:
            continue
        severity = limits["full"].severity(100 * held.used_bytes / held.limit_bytes)
        if severity is not Severity.OK:
            text = (
                f"writes in hand have {format_size(held.used_bytes)} of the {format_size(held.limit_bytes)} that they "
                "may have; more are refused"
            )
            text += f"; {held.refused:,} refused since its start" if held.refused else ""
            found.append(Finding(server.instance, severity, text, (server.instance,)))
    return tuple(found)


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_DISK",
        _disk,
        needs=("servers", "settings"),
        uses=("members", "indices", "shutdowns", "sizes", "shards", "health", "lifecycle", "running_snapshots"),
    ),
    Check("ES_HEAP", _heap, needs=("servers",), uses=("shards",), thresholds=(Threshold("used", "%", 85, 95),)),
    Check(
        "ES_QUEUES",
        _queues,
        needs=("servers",),
        uses=("members", "indices", "shards"),
        thresholds=(Threshold("full", "%", 80, None),),
    ),
    Check(
        "ES_OPEN_FILES",
        open_files,
        needs=("servers",),
        uses=("shards",),
        thresholds=(Threshold("open_files", "%", 80, 95),),
    ),
)
