"""What somebody switched off or set and did not put back: allocation, excludes, read-only blocks."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable
from datetime import timedelta

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks.common import LOST, instances
from bdops.components.es.checks.master import busy_with_moves
from bdops.components.es.client.names import escape
from bdops.components.es.facts.allocation import GIVEN_UP, Allocation, No
from bdops.components.es.facts.drain_feasibility import emptying
from bdops.components.es.facts.indices import newest_of_series
from bdops.components.es.facts.lookups import shards_by_index
from bdops.components.es.facts.movement import CURES, slowed
from bdops.components.es.facts.nodes import holds_data, roles
from bdops.components.es.facts.pinned_shards import (
    AFTER_SNAPSHOT,
    OPEN_THEM,
    held_by_snapshot,
    left_on_disks,
    snapshotted,
)
from bdops.components.es.facts.shard_copies import copies_by_shard, staying_away
from bdops.components.es.facts.shutdowns import void_shutdowns
from bdops.components.es.facts.snapshot_coverage import to_back_up
from bdops.components.es.facts.stale_settings import (
    ENABLE,
    PAUSE_ECK,
    SET_ANEW,
    cluster_filters,
    index_excludes,
    kept_by_eck,
    shutdown_harm,
    shutdowns_left,
    switched_off,
    to_be_emptied,
)
from bdops.components.es.facts.watermarks import watermarks
from bdops.components.es.state import EsState, Shard
from bdops.core.units import format_list, plural


def _allocation(state: EsState, limits: Limits) -> Verdict:
    assert state.settings is not None
    findings: list[Finding] = []
    for left in switched_off(state):
        if left.level == "index":
            findings.append(Finding(left.object, Severity.WARNING, f"{left.name}: {left.value}"))
            continue
        in_force = state.settings.value(left.name)
        text = f"{left.value} ({'elasticsearch.yml' if left.level == 'defaults' else left.level})"
        if in_force != left.value:
            text += f", overruled by {in_force} for now"
        severity = Severity.CRITICAL if left.name == ENABLE and in_force == "none" else Severity.WARNING
        findings.append(Finding(left.name, severity, text))
    if not findings:
        return Verdict("allocation and rebalancing are on", metrics=(Metric("leftover_settings", 0),))
    return Verdict(
        format_list((f"{f.object} is {f.detail}" for f in findings), 3),
        tuple(findings),
        (Metric("leftover_settings", len(findings)),),
    )


def _excludes(state: EsState, limits: Limits) -> Verdict:
    findings: list[Finding] = []
    counts = Counter(s.node for s in state.shards or () if s.node)
    filters = tuple(cluster_filters(state))
    marks = tuple(shutdowns_left(state))
    if filters and Allocation(state).closed:
        text = "together the filters of the cluster leave no node for a new shard: new indices are red"
        findings.append(Finding("cluster", Severity.CRITICAL, text))
    for left in filters:
        text = f"{left.value} ({'elasticsearch.yml' if left.level == 'defaults' else left.level}): {left.whom}"
        if left.excludes and left.nodes and state.shards is not None:
            text += f", {plural(sum(counts[n] for n in left.nodes), 'shard')} still there"
            text += _comes(state, left.nodes) or _stuck(state, left.nodes, _UNHEEDED)
            text += _unseen(state, left.nodes)
        blamed = instances(state, left.nodes) if left.excludes else ()
        findings.append(Finding(left.name, Severity.WARNING, text, blamed))
    for left in index_excludes(state):
        findings.append(
            Finding(left.object, Severity.WARNING, f"{left.name}: {left.value}", instances(state, left.nodes))
        )
    for record in marks:
        since = f" since {record.since:%Y-%m-%d %H:%M} UTC" if record.since else ""
        text = (
            f"marked for {record.type}{since} ({record.reason or 'no reason given'}), id {record.id}: "
            f"{shutdown_harm(state, record)}"
        )
        if record.type != "RESTART" and state.shards is not None:
            text += f", {plural(counts[record.node], 'shard')} still there"
            text += _stuck(state, (record.node,), _REPLACED if record.type == "REPLACE" else "")
            text += _unseen(state, (record.node,))
        findings.append(
            Finding(record.node, Severity.WARNING, text, instances(state, (record.node,)), since=record.since)
        )
    for record in void_shutdowns(state):
        text = f"its mark for {record.type} does nothing, as {record.id} is no node's id"
        findings.append(Finding(record.node, Severity.WARNING, text))
    if not findings:
        whose = f"; {PAUSE_ECK}" if kept_by_eck(state) else ""
        return Verdict(f"no node is excluded from allocation{whose}", metrics=(Metric("excludes", 0),))
    return Verdict(
        ("allocation is limited: " if len(findings) > len(void_shutdowns(state)) else "")
        + format_list((f"{f.object}: {f.detail}" for f in findings), 3),
        tuple(findings),
        (Metric("excludes", len(findings)),),
        hint=_advice(state, findings),
    )


def _advice(state: EsState, findings: Iterable[Finding]) -> str | None:
    leaving = to_be_emptied(state)
    if any(_NO_END in f.detail for f in findings):
        advice: str | None = _whole_tier(state) + _END_DRAIN
    else:
        advice = _under_way(state) or (AFTER_SNAPSHOT if snapshotted(state, leaving) else None)
    if void := void_shutdowns(state):
        advice = (
            f"`DELETE _nodes/{escape(void[0].id)}/shutdown`. If the mark is still wanted, set it again with the "
            "id from "
            "`GET _cat/nodes?full_id=true&h=name,id`" + (f"\nAlso: {advice}" if advice else "")
        )
    if not _unseen(state, leaving):
        return advice
    return f"keep the disks of {format_list(sorted(leaving), 3)}. {OPEN_THEM}" + (f"\nAlso: {advice}" if advice else "")


def _unseen(state: EsState, nodes: Collection[str]) -> str:
    """What would be lost with these nodes even when they look empty, as a part of a finding."""
    known = roles(state)
    data = [n for n in nodes if holds_data(known.get(n))]
    return f"; {left}" if data and (left := left_on_disks(state, data)) else ""


def _whole_tier(state: EsState) -> str:
    """A line for where all nodes of a tier leave: an index takes its next tier only once these are gone."""
    allocation, leaving, known = Allocation(state), to_be_emptied(state), roles(state)
    staying = {role for m in state.members or () if m.name not in leaving for role in known[m.name] or ()}
    held = {s.index for s in state.shards or () if s.node in leaving}
    tiers = {allocation.tier_of(index)[1] for index in state.indices or () if index.name in held}
    if "data" in staying or not (gone := sorted(tier for tier in tiers if tier and tier not in staying)):
        return ""
    return (
        f"no node of {format_list(gone)} stays: add one, or give its indices a tier that stays (`PUT "
        f"INDEX/_settings` with "
        "`index.routing.allocation.include._tier_preference`)\nOr "
    )


def _under_way(state: EsState) -> str | None:
    """What helps a drain that moves shards now; None where none does.

    Elasticsearch Guide, "Cluster-level shard allocation": the limits of recoveries hold for it, not those of balancing.
    """
    leaving = to_be_emptied(state)
    moving = sum(bool(s.relocating_to) and s.node in leaving for s in state.shards or ())
    if not moving:
        return None
    pace = (
        "The master is behind with them: see ES_PENDING_TASKS"
        if busy_with_moves(state)
        else "Too slow (`GET _cat/recovery?active_only`)? Raise `indices.recovery.max_bytes_per_sec` and "
        "`cluster.routing.allocation.node_concurrent_recoveries` until it is over"
    )
    pace = "; ".join(slowed(state)).replace("moves", "Moves", 1) or pace
    return (
        f"a drain is under way, and {plural(moving, 'shard moves', 'shards move')} now: stop no node before it is "
        f"empty. {pace}. Is a node to stay? Then set its "
        "filter to `null` (`PUT _cluster/settings`), or end its mark by `DELETE _nodes/ID/shutdown`"
    )


_NO_END = "the drain does not end"
_END_DRAIN = (
    "are these nodes to stay? Then remove the filter: set it to `null` (`PUT _cluster/settings`), or end the mark by "
    "`DELETE _nodes/ID/shutdown`. If they are to go, set what is named to `null` for the index that asks for them, add "
    "a node that may take its copies, or `PUT INDEX/_settings` with one replica less. Where a watermark is named, "
    "free some space on the other nodes"
)
_AS_A_LIST = (
    ". Or the filter was sent as a JSON list, which some versions take and do not heed: send one text with commas"
)
"""A state has a list with commas too, so that it cannot be told from the text."""
_UNHEEDED = f". Or the master heeds only the exclusion that was changed last: {SET_ANEW}"
_REPLACED = (
    ". Or the node that is to replace it has not joined, or is full: no other one gets its shards. `GET "
    "_nodes/shutdown` has its name (`target_node_name`)"
)


def _comes(state: EsState, nodes: Collection[str]) -> str:
    """That shards move to these excluded nodes and none leaves, as a part of a finding."""
    moves = [s for s in state.shards or () if s.relocating_to]
    if any(s.node in nodes for s in moves) or not any(s.relocating_to in nodes for s in moves):
        return ""
    return f", and more are coming. These moves may be older than the filter{_UNHEEDED}"


def _stuck(state: EsState, nodes: Collection[str], or_else: str = "") -> str:
    """Why a drain of these nodes does not end, as a part of a finding. One that moves shards is not asked.

    `or_else`: one more cause, for where no rule is in the way.
    """
    if any(s.relocating_to and s.node in nodes for s in state.shards or ()):
        return ""
    still = any(s.node in nodes for s in state.shards or ())
    at_work = any(s.state in ("INITIALIZING", "RELOCATING") for s in state.shards or ())
    stuck = emptying(state, nodes).held_by if still else {}
    held = snapshotted(state, nodes)
    waits = f"; {held_by_snapshot(state, nodes)}" if held else ""
    there = {(f"{s.index}[{s.shard}]", s.node) for s in state.shards or () if s.node in nodes}
    if not stuck and held and there <= held:
        return waits
    if not stuck:
        causes = f"{GIVEN_UP}{_AS_A_LIST if len(nodes) > 1 else ''}{or_else}"
        if still and not at_work:
            return f", and none moves now. Is it so for minutes? Then {causes}{waits}"
        return waits + ("".join(f"; {text}" for text in slowed(state)) if still else "")
    no = next(iter(stuck.values()))
    shards = list(dict.fromkeys(name.rpartition(" ")[0] for name, its in stuck.items() if its.decider == no.decider))
    text = f", and {_NO_END}: no other node may take {format_list(shards, 3)}, as {no.why}"
    return text + (_too_few_stay(state, shards[0].rpartition("[")[0]) or _cure(no))


def _cure(no: No) -> str:
    """The hint has what helps against the other rules."""
    return "" if no.decider in ("filter", "data_tier", "same_shard", "disk_threshold") else f": {CURES[no.decider]}"


def _too_few_stay(state: EsState, name: str) -> str:
    """That an index has more copies than nodes stay, as a part of a finding: then no other rule matters."""
    leaving, known = to_be_emptied(state), roles(state)
    stay = sum(m.name not in leaving and holds_data(known[m.name]) for m in state.members or ())
    wanted = next((1 + index.replicas for index in state.indices or () if index.name == name), 0)
    if not 0 < stay < wanted:
        return ""
    return f"; {name} has {wanted} copies of each shard, and {plural(stay, 'data node')} would stay"


def _by_index(copies: Iterable[tuple[Shard, No]]) -> dict[str, tuple[int, No, str]]:
    """How many copies of each index these are, with the reason and the node of the last one."""
    found: dict[str, tuple[int, No, str]] = {}
    for copy, no in copies:
        count = found[copy.index][0] if copy.index in found else 0
        found[copy.index] = count + 1, no, copy.node or ""
    return found


def _rules(state: EsState, limits: Limits) -> Verdict:
    """What is switched off, and full disks, are other checks' findings."""
    away = staying_away(state).values()
    found = _by_index((copy, no) for copy, no in away if no.decider not in ("enable", "disk_threshold"))
    metrics = (Metric("indices_without_way_back", len(found)),)
    if not found:
        return _unwanted(state, metrics)
    findings = tuple(
        Finding(
            index,
            Severity.WARNING if no.sure else Severity.UNKNOWN,
            f"{plural(count, 'shard')} could lose a copy at the next restart, such as that of {node}: {no.why}",
        )
        for index, (count, no, node) in sorted(found.items())
    )
    return Verdict(
        f"{plural(len(findings), 'index', 'indices')} with copies that no node may take again: "
        + format_list((f"{f.object}: {f.detail}" for f in findings), 2),
        findings,
        metrics,
        hint=_TIER if {no.decider for _, no, _ in found.values()} == {"data_tier"} else _shrinks(state, found),
    )


def _unwanted(state: EsState, metrics: tuple[Metric, ...]) -> Verdict:
    """Copies that are to be on other nodes, as after a policy made their index a warm one, and cannot go there."""
    allocation = Allocation(state)
    found = _by_index(
        (copy, no)
        for copies in copies_by_shard(state).values()
        for copy in copies
        if copy.state == "STARTED" and copy.node and (no := allocation.unwanted(copies, copy.node))
    )
    if not found:
        return Verdict("every copy could come back after a restart of its node", metrics=metrics)
    findings = tuple(
        Finding(index, Severity.WARNING, f"{plural(count, 'shard')} on other nodes than it asks for ({node}): {no.why}")
        for index, (count, no, node) in sorted(found.items())
    )
    return Verdict(
        f"{plural(len(findings), 'index', 'indices')} not on the nodes asked for, with no way there: "
        + format_list((f"{f.object}: {f.detail}" for f in findings), 2),
        findings,
        metrics,
        hint=_MAKE_ROOM if any(allocation.places(index) for index in found) else _NONE_FITS,
    )


_MAKE_ROOM = "make room on the nodes that they ask for (ES_DISK), or add one of these; until then the others fill up"
_NONE_FITS = (
    "no node is all that they ask for: add one, or change the filter that is named (`PUT INDEX/_settings`). If a "
    "policy has set it, see ES_LIFECYCLE first"
)


_TIER = (
    "add a node of the tier that is named, or lower `number_of_replicas` of these indices: it has too few for their "
    "copies. Leave `_tier_preference` as it is, or they all move"
)


def _shrinks(state: EsState, names: Collection[str]) -> str | None:
    """What to do where all of these indices look like the source of a shrink: one node is asked for, which is there,
    and they take no writes. It fails when the filter is taken away; None: they do not."""
    there = {name for m in state.members or () for name in (m.id, m.name)}
    pinned = {
        i.name
        for i in state.indices or ()
        if _NO_WRITES in i.blocks
        and any(i.allocation.get(f"index.routing.allocation.require.{by}") in there for by in ("_id", "_name"))
    }
    if not pinned.issuperset(names):
        return None
    return (
        f"{format_list(names, 3)} may be about to be shrunk, for which all shards go to one node: restart "
        f"none until that "
        "is over, and change nothing. Only if nobody shrinks it any more, set the filter that is named to `null`"
    )


CREATE_INDEX = "cluster.blocks.create_index"
"""OpenSearch sets it when all data nodes are over the high watermark (`DiskThresholdMonitor`)."""
VECTORS_REFUSED = "knn.circuit_breaker.triggered"
"""OpenSearch sets it itself, and takes it back, by what its k-NN plugin keeps beside the heap (`KNNCircuitBreaker`)."""
_ROOM_FOR_VECTORS = (
    "`GET _plugins/_knn/stats` shows which node is full (`cache_capacity_reached`). Delete indices with vectors that "
    f"nobody needs ({LOST}), or add data nodes. Has the host memory to spare beside the heap? Then raise "
    "`knn.memory.circuit_breaker.limit` (50 % of it). OpenSearch takes the mark away by itself within minutes"
)
_FLOODED = "index.blocks.read_only_allow_delete"
_NO_WRITES = "index.blocks.write"
_NO_METADATA = "index.blocks.metadata"
_REFUSES = {
    _NO_METADATA: "settings and mappings can be neither read nor changed",
    "index.blocks.read": "searches are refused",
    _NO_WRITES: "writes are refused",
}
_LIFTED_FIRST = (_NO_METADATA, "index.blocks.read_only")
"""While one of these is set, only a request that names it may change settings (`TransportUpdateSettingsAction`)."""
_MADE_BY_POLICY = r"^(?:shrink|downsample)-|_shrunken$"
_OF_A_PERIOD = r"(?<!\d)20\d\d(?:\D?\d\d){0,2}$"
_PERIOD_IS_OVER = timedelta(days=32)
_LET_WRITE = (
    "is it still written to? Amazon's service sets this block when a disk is nearly full (see ES_DISK first), and a "
    'shrink, split or clone leaves it behind. `PUT INDEX/_settings {"index.blocks.write": null}` ends it, once none of '
    "these is under way. If the index is to take no writes, mute this finding"
)
_SET_BY_HAND = (
    "no full disk did this, but somebody or a policy: ask who (a shrink, an upgrade, an archive), then `PUT "
    "INDEX/_settings` or `PUT _cluster/settings` with `null` for the setting that is named"
)
_UNBLOCK = '`PUT INDEX/_settings {"index.blocks.read_only_allow_delete": null}`'


def _unblock(state: EsState, blocked: Collection[str]) -> str | None:
    """What lifts these blocks, by whether the disks have room again; None: it is not known whether they have."""
    assert state.settings is not None
    disks = [d for s in state.servers or () for d in s.disks or ()]
    try:
        marks = watermarks(state.settings)
    except (KeyError, ValueError):
        return None
    full = any(marks.exceeded(d) in ("flood_stage", "high") for d in disks)
    if not any(_FLOODED in i.blocks for i in state.indices or () if i.name in blocked) and CREATE_INDEX not in blocked:
        several = {b for i in state.indices or () if i.name in blocked and len(i.blocks) > 1 for b in i.blocks}
        if first := next((b for b in _LIFTED_FIRST if b in several), None):
            return f'{_SET_BY_HAND}. Send `{{"{first}": null}}` first, and alone: it forbids other changes'
        return _SET_BY_HAND
    if not disks or (full and CREATE_INDEX not in blocked):
        return None
    if full:
        return "make room (ES_DISK): OpenSearch allows new indices again once a data node is below the high watermark"
    steps = [f"`PUT _cluster/settings` with `null` for `{CREATE_INDEX}`"] if CREATE_INDEX in blocked else []
    if any(_FLOODED in i.blocks for i in state.indices or () if i.name in blocked):
        steps.append(f"{_UNBLOCK} (Elasticsearch before 7.4 never does it by itself)")
    return f"the disks have room, so remove the block: {', and '.join(steps)}" if steps else None


def _in_use(state: EsState) -> set[str]:
    """The indices that somebody may want to write to. On others a write block is usual: policies set it on old ones."""
    long_ago = state.taken_at - _PERIOD_IS_OVER
    return {
        i.name
        for i in newest_of_series(to_back_up(state.indices or ()))
        if not (i.sealed or re.search(_MADE_BY_POLICY, i.name))
        and not (re.search(_OF_A_PERIOD, i.name) and i.created_at and i.created_at < long_ago)
    }


def _blocks(state: EsState, limits: Limits) -> Verdict:
    assert state.indices is not None
    assert state.settings is not None
    findings: list[Finding] = []
    for name in ("cluster.blocks.read_only", "cluster.blocks.read_only_allow_delete"):
        if (state.settings.value(name) or "false").lower() == "true":
            findings.append(Finding(name, Severity.CRITICAL, "the whole cluster refuses changes"))
    if (state.settings.value(CREATE_INDEX) or "false").lower() == "true":
        findings.append(Finding(CREATE_INDEX, Severity.CRITICAL, "no index can be made, so daily ones stop"))
    if (state.settings.value(VECTORS_REFUSED) or "false").lower() == "true":
        text = "documents with vectors are refused, as a node has no memory left for these"
        findings.append(Finding(VECTORS_REFUSED, Severity.CRITICAL, text))
    full = _flooded(state)
    for index in state.indices:
        if _FLOODED in index.blocks:
            holders = {s.node for s in shards_by_index(state).get(index.name, ())}
            guilty = sorted(full & {h for h in holders if h})
            why = (
                f"; over the flood stage: {format_list(guilty)}" if guilty else "; no disk is over the flood stage now"
            )
            findings.append(
                Finding(
                    index.name,
                    Severity.CRITICAL,
                    f"index.blocks.read_only_allow_delete: writes are refused{why if state.servers else ''}",
                    instances(state, guilty),
                )
            )
        elif "index.blocks.read_only" in index.blocks:
            findings.append(
                Finding(
                    index.name, Severity.WARNING, "index.blocks.read_only: neither data nor settings can be changed"
                )
            )
    others = {f.object for f in findings}
    shut = {i.name: its for i in state.indices if not i.from_snapshot and (its := _REFUSES.keys() & i.blocks)}
    in_use = (_in_use(state) - others) & shut.keys() if shut else set()
    findings += (
        Finding(name, Severity.WARNING, "; ".join(f"{b}: {_REFUSES[b]}" for b in sorted(its)))
        for name, its in shut.items()
        if name in in_use
    )
    if not findings:
        kinds = sorted({b for its in shut.values() for b in its})
        what = "take no writes" if kinds == [_NO_WRITES] else "are blocked"
        done = f"only indices that look finished {what} ({', '.join(kinds)}): {format_list(shut, 3)}"
        return Verdict(done if shut else "no index is read-only", metrics=(Metric("read_only", 0),))
    blocked = {f.object: f for f in findings if f.object != VECTORS_REFUSED}
    only_writes = all(shut[name] == {_NO_WRITES} for name in in_use)
    if others - {VECTORS_REFUSED} or not only_writes:
        hint = _unblock(state, blocked)
    else:
        hint = _ROOM_FOR_VECTORS if others else _LET_WRITE
    return Verdict(
        f"{'read-only' if only_writes else 'blocked'}: {format_list(blocked)}" if blocked else findings[0].detail,
        tuple(findings),
        (Metric("read_only", len(blocked)),),
        hint=hint,
    )


def _flooded(state: EsState) -> set[str]:
    assert state.settings is not None
    try:
        marks = watermarks(state.settings)
    except (KeyError, ValueError):
        return set()
    return {s.name for s in state.servers or () for d in s.disks or () if marks.exceeded(d) == "flood_stage"}


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_ALLOCATION_SETTINGS", _allocation, needs=("settings",), uses=("indices",)),
    Check(
        "ES_ALLOCATION_EXCLUDES",
        _excludes,
        needs=("settings", "indices"),
        uses=("shutdowns", "members", "servers", "shards", "sizes", "pending_tasks", "running_snapshots", "recoveries"),
    ),
    Check("ES_ALLOCATION_CONFLICT", _rules, needs=("settings", "indices", "shards", "members", "servers")),
    Check(
        "ES_READ_ONLY_BLOCK",
        _blocks,
        needs=("indices", "settings"),
        uses=("shards", "servers"),
        words={"unblock": _UNBLOCK},
    ),
)
