"""Is every shard where it should be? Cluster status, unassigned shards, shard count and skew."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.es.checks.awareness_causes import against_zones
from bdops.components.es.checks.common import LOST, bring_back, instances, short_of_heap
from bdops.components.es.checks.disk_causes import small_shards
from bdops.components.es.checks.shard_failures import known_from_logs, mended_by
from bdops.components.es.checks.unassigned_causes import advice, asked_for, too_many_copies
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.movement import Movement, balancer_stands, kept
from bdops.components.es.facts.nodes import MOUNTING, before_7, data_roles, holds_data, missing_nodes, not_loaded, roles
from bdops.components.es.facts.shard_copies import by_shard, unassigned_since, wanted_by_writes
from bdops.components.es.state import Decision, EsState, Explanation, Index, Member, Shard
from bdops.core.indexes import per_state
from bdops.core.units import format_list, plural

DECIDERS = {
    "same_shard": "holds a copy of it already",
    "filter": "an allocation filter forbids it",
    "enable": "allocation is switched off",
    "awareness": "the awareness attributes forbid another copy there",
    "disk_threshold": "its disk is over a watermark",
    "max_retry": "given up after too many failed attempts",
    "data_tier": "not of the tier that the index prefers",
    "node_version": "an older version than the primary's node",
    "replica_after_primary_active": "its primary is not active",
    "throttling": "busy with other recoveries",
    "shards_limit": "a limit of shards per node is reached",
    "restore_in_progress": "the restore of it failed",
    "node_shutdown": "the node is being shut down",
    "store": "the copy on its disk is stale or damaged; keep it",
    "snapshot_in_progress": "a snapshot of it is being taken",
    "cluster_rebalance": "nothing is evened out before all copies have a node",
    "has_frozen_cache": "it has no cache for what is mounted in part",
    "dedicated_frozen_node": "it is for what is mounted in part alone",
    "searchable_snapshots": "the licence has no searchable snapshots",
    "searchable_snapshot_repository_exists": "the repository that it was mounted from is not registered",
    "node_replacement": "another node takes its place",
    "remote_store_migration": "the move to remote storage forbids it",
}
"""Elasticsearch's allocation deciders in few words; an unknown one is shown by its own explanation."""

_SHARDS_PER_NODE = {"cluster.max_shards_per_node": 1000, "cluster.max_shards_per_node.frozen": 3000}
"""Elasticsearch's defaults, for saved states without them."""

_GONE = ("NODE_LEFT", "NODE_RESTARTING")


def meaning(decision: Decision) -> str | None:
    """A decision in few words; None: only its own explanation tells."""
    if decision.decider == "same_shard" and "same_shard.host" in decision.explanation:
        return "another node of its host holds a copy of it"
    return DECIDERS.get(decision.decider)


def why_not_allocated(explanation: Explanation) -> str:
    """`same_shard: node1, node2 (holds a copy of it already); filter: node3 (...)`."""
    nodes: dict[tuple[str, str], list[str]] = defaultdict(list)
    for decision in explanation.decisions:
        nodes[decision.decider, meaning(decision) or decision.explanation].append(decision.node)
    if not nodes:
        return explanation.summary or explanation.can_allocate
    return "; ".join(f"{decider}: {format_list(on)} ({words})" for (decider, words), on in nodes.items())


def blames(state: EsState, shard: Shard) -> tuple[str, ...]:
    """The instances that explain an unassigned copy: the node that left, or the one on which it failed."""
    lost = shard.unassigned
    if lost is None:
        return ()
    if lost.reason == "ALLOCATION_FAILED":
        return instances(state, (lost.last_node,))
    if lost.reason not in _GONE:
        return ()
    # Elasticsearch names a node that left by an id that the inventory does not know.
    by_name, every = _missing_instances(state)
    return by_name.get(lost.last_node, every)


@per_state
def _missing_instances(state: EsState) -> tuple[Mapping[str | None, tuple[str, ...]], tuple[str, ...]]:
    """Return the instance of each node that is not in the cluster, and all of those instances."""
    missing = missing_nodes(state)
    return {name: instances(state, (name,)) for name in missing}, instances(state, missing)


def _all_blamed(state: EsState, shards: Iterable[Shard]) -> tuple[str, ...]:
    return tuple(dict.fromkeys(name for names in dict.fromkeys(blames(state, s) for s in shards) for name in names))


def _status(state: EsState, limits: Limits) -> Verdict:
    health = state.health
    assert health is not None
    counts = {
        "active_shards": health.active_shards,
        "unassigned_shards": health.unassigned_shards,
        "relocating_shards": health.relocating_shards,
        "initializing_shards": health.initializing_shards,
    }
    metrics = tuple(Metric(name, count) for name, count in counts.items() if count is not None)
    if health.timed_out:
        return Verdict(
            f"not known: the master did not work off its queue in time (last seen {health.status})",
            metrics=metrics,
            severity=Severity.UNKNOWN,
        )
    if health.status == "green":
        return Verdict("green", metrics=metrics)
    severity = Severity.CRITICAL if health.status == "red" else Severity.WARNING
    if not_loaded(state):
        return Verdict(
            f"{health.status}: the indices are not loaded yet: the masters wait for more nodes (`gateway.*` settings)",
            metrics=metrics,
            severity=severity,
            hint="start the nodes that are away; if all are there, `gateway.expected_data_nodes` and "
            "`gateway.recover_after_data_nodes` in elasticsearch.yml (before version 8 `..._nodes`) ask for too many",
        )
    findings = tuple(_index_findings(state))
    red = [f.object for f in findings if f.severity is Severity.CRITICAL]
    yellow = [f.object for f in findings if f.severity is Severity.WARNING]
    reasons = []
    if red:
        reasons.append(f"{plural(len(red), 'index', 'indices')} without a primary: {format_list(red)}")
    if yellow:
        reasons.append(f"{plural(len(yellow), 'index', 'indices')} without all replicas: {format_list(yellow)}")
    if not reasons:
        count = "some" if health.unassigned_shards is None else health.unassigned_shards
        reasons = [f"{count} shards unassigned; which ones is not known"]
    return Verdict(f"{health.status}: {'; '.join(reasons)}", findings, metrics, severity, _next_step(state))


def _next_step(state: EsState) -> str | None:
    inactive = [s for s in state.shards or () if not s.is_active]
    if not inactive:
        return None
    step = _to_green(state, inactive)
    if waiting := _writes_wait(state):
        step += (
            f". Until then writes to {format_list(waiting, 3)} fail: `PUT INDEX/_settings` with "
            "`index.write.wait_for_active_shards: 1` lets them through"
        )
    return step


def _to_green(state: EsState, inactive: Sequence[Shard]) -> str:
    """Where to look for the cause of the colour. Copies that are being built need time, unless they have failed."""
    if all(s.state == "INITIALIZING" for s in inactive):
        if again := [s for s in inactive if s.failed_start]:
            cause = mended_by(again) or known_from_logs(again) or again[0].failed_start
            names = format_list(dict.fromkeys(s.name for s in again), 3)
            return f"the start of {names} failed, and is being tried again. If it fails again: {cause}"
        return (
            "wait: every copy has a node, and is being built there. `GET _cat/recovery?v&active_only=true` shows how "
            "far; restart nothing meanwhile. A replica whose bytes grow no more is begun anew by `bdops es "
            "reroute cancel INDEX SHARD`. Does it begin again and again? Give its node's log to `bdops es log`"
        )
    if away := missing_nodes(state):
        return f"{bring_back(state, away)}. ES_UNASSIGNED_SHARDS says what is left to do"
    primaries = [s for s in inactive if s.primary]
    if primaries and all(s.state == "INITIALIZING" for s in primaries):
        nodes = format_list(dict.fromkeys(s.node for s in primaries if s.node), 4)
        return (
            f"the primaries are being started on {nodes}, and replicas wait for them: `GET _cat/recovery?v&"
            f"active_only=true` shows how far. Do they stand still? Look at the disk, the heap and the log of {nodes}"
        )
    return "see ES_UNASSIGNED_SHARDS: it names what keeps each copy from a node, and what helps"


def _index_findings(state: EsState) -> Iterable[Finding]:
    inactive: dict[str, list[Shard]] = defaultdict(list)
    waiting = _writes_wait(state)
    for shard in state.shards or ():
        if not shard.is_active:
            inactive[shard.index].append(shard)
    for index, shards in sorted(inactive.items(), key=lambda item: (not any(s.primary for s in item[1]), item[0])):
        primaries = sum(s.primary for s in shards)
        missing = [plural(primaries, "primary", "primaries")] if primaries else []
        if len(shards) > primaries:
            missing.append(plural(len(shards) - primaries, "replica"))
        blamed = _all_blamed(state, shards)
        text = f"{' and '.join(missing)} not active ({', '.join(sorted({s.state.lower() for s in shards}))})"
        if index in waiting:
            text += f"; writes to it fail: they wait for {waiting[index]} copies"
        yield Finding(index, Severity.CRITICAL if primaries else Severity.WARNING, text, blamed)


def _writes_wait(state: EsState) -> dict[str, str]:
    """Indices of which a shard has a primary, and fewer copies than writes ask for; with how many these ask for."""
    asks = {i.name: i for i in state.indices or () if i.open and i.active_for_writes not in ("0", "1")}
    return {
        name: asks[name].active_for_writes
        for (name, _), copies in by_shard(s for s in state.shards or () if s.index in asks).items()
        if 0 < sum(s.is_active for s in copies) < wanted_by_writes(asks[name], copies)
    }


def _unassigned(state: EsState, limits: Limits) -> Verdict:
    assert state.shards is not None
    lost = [s for s in state.shards if s.state == "UNASSIGNED"]
    metrics = (
        limits["unassigned"].metric(len(lost)),
        Metric("unassigned_primaries", sum(s.primary for s in lost)),
    )
    if not lost:
        return Verdict("every shard has a node", metrics=metrics)
    explained = {(e.index, e.shard, e.primary): e for e in state.explanations or ()}
    copies = Counter(s.name for s in lost)
    allocation = Allocation(state)
    too_many = too_many_copies(state, allocation, lost)
    findings: list[Finding] = []
    rest: dict[tuple[str, bool], list[Shard]] = defaultdict(list)
    for name, shard in {s.name: s for s in lost}.items():
        explanation = explained.get((shard.index, shard.shard, shard.primary))
        if explanation is None:
            rest[_reason(shard), shard.primary].append(shard)
            continue
        times = f"{copies[name]} copies, " if copies[name] > 1 else ""
        findings.append(
            Finding(
                name,
                _severity(shard.primary),
                f"{times}{_reason(shard)}: {why_not_allocated(explanation)}{asked_for(too_many.get(shard.index))}",
                blames(state, shard),
                since=unassigned_since([shard]),
            )
        )
    for (reason, primary), shards in rest.items():
        kind = ("primary", "primaries") if primary else ("replica", "replicas")
        names = f"{reason}, not explained one by one: {format_list(s.name for s in shards)}"
        if state.explanations is None or "explanations" in state.unread:
            names += f" (no explanations: {state.unread.get('explanations', 'absent from the state')})"
        blamed = _all_blamed(state, shards)
        findings.append(
            Finding(plural(len(shards), *kind), _severity(primary), names, blamed, since=unassigned_since(shards))
        )
    findings.sort(key=lambda f: -f.severity.rank)
    by_reason = Counter(s.unassigned.reason if s.unassigned else "reason not known" for s in lost)
    reasons = ", ".join(f"{n} {reason}" for reason, n in by_reason.most_common())
    return Verdict(
        f"{plural(len(lost), 'shard')} unassigned, {plural(sum(s.primary for s in lost), 'primary', 'primaries')} "
        f"among them: {reasons}",
        tuple(findings),
        metrics,
        hint=advice(state, allocation, lost, too_many),
    )


def _severity(primary: bool) -> Severity:
    return Severity.CRITICAL if primary else Severity.WARNING


def _reason(shard: Shard) -> str:
    lost = shard.unassigned
    if lost is None:
        return "reason not known"
    text = lost.reason + (" (waits for the node to come back)" if lost.delayed else "")
    if lost.reason == "ALLOCATION_FAILED" and lost.details:
        text += f" after {plural(lost.failed_attempts, 'attempt')}: {lost.details}"
    if lost.reason == "INDEX_CREATED" and shard.primary:
        text += " (it never had a node, so no data is lost)"
    return text


_DAY = r"(?<!\d)(20\d\d)[-._]?(0[1-9]|1[0-2])[-._]?(0[1-9]|[12]\d|3[01])(?!\d)"


def _limit(state: EsState, limits: Limits) -> Verdict:
    """As Elasticsearch counts before it makes an index (`ShardLimitValidator`): the copies that open indices ask for,
    whether they have a node or not; partially mounted ones against a limit of their own."""
    assert state.indices is not None
    assert state.members is not None
    assert state.settings is not None
    known = roles(state)
    if silent := [m.name for m in state.members if known[m.name] is None]:
        return Verdict(f"not known: who holds data: {format_list(silent)} tell no roles", severity=Severity.UNKNOWN)
    its = [data_roles(known[m.name] or ()) for m in state.members]
    frozen = sum("data_frozen" in r for r in its)
    # Without a frozen node there is no limit of its own: OpenSearch has none, and Elasticsearch asks for none.
    apart = frozen > 0 and any(i.partial for i in state.indices)
    indices = [i for i in state.indices if i.open]
    data = sum(bool(r - MOUNTING) for r in its)
    normal = [i for i in indices if not (apart and i.partial)]
    if not data and normal:
        return Verdict("not known: no data node is in the cluster", severity=Severity.UNKNOWN)
    verdicts = [_group(state, limits, "cluster.max_shards_per_node", data, normal)]
    if apart:
        partial = [i for i in indices if i.partial]
        verdicts.append(_group(state, limits, "cluster.max_shards_per_node.frozen", frozen, partial, partial=True))
    return Verdict(
        "; ".join((*(v.summary for v in verdicts), *_to_come(state))),
        tuple(f for v in verdicts for f in v.findings),
        tuple(m for v in verdicts for m in v.metrics),
        hint=_fewer(state, verdicts),
    )


def shard_limit(state: EsState, without: Collection[str] = ()) -> int | None:
    """How many copies `cluster.max_shards_per_node` allows without these nodes; None: no limit is known."""
    if state.settings is None or state.members is None or not _is_enforced(state):
        return None
    known, setting = roles(state), "cluster.max_shards_per_node"
    data = {m.name for m in state.members if data_roles(known[m.name] or ()) - MOUNTING}
    return len(data - set(without)) * int(state.settings.value(setting) or _SHARDS_PER_NODE[setting]) or None


def open_copies(state: EsState, without: Collection[str] = ()) -> int:
    """What counts against that limit without these indices."""
    counted = (i for i in state.indices or () if i.open and not i.partial and i.name not in without)
    return sum(i.shards * (1 + i.replicas) for i in counted)


def limit_without(state: EsState, nodes: Collection[str]) -> str | None:
    """A sentence where the limit of shards is reached once these nodes have left; None: it is not, or is not known."""
    most, used, setting = shard_limit(state, nodes), open_copies(state), "cluster.max_shards_per_node"
    if most is None or most == shard_limit(state) or used < most:
        return None
    return (
        f"without {format_list(sorted(nodes), 3)} no index can be made: `{setting}` then allows {most} "
        f"shards, and there "
        f"are {used}. Delete old indices or raise it before the stop. Delete only those that nobody needs: {LOST}"
    )


def _to_come(state: EsState) -> Iterator[str]:
    """Indices of days to come: a few documents, each with shards of its own. Some make tomorrow's in time."""
    soon = f"{state.taken_at + timedelta(days=7):%Y%m%d}"
    days = {i.name: "".join(day.groups()) for i in state.indices or () if (day := re.search(_DAY, i.name))}
    if names := [name for name, day in days.items() if day > soon]:
        yield (
            f"{format_list(names, 3)} {'is' if len(names) == 1 else 'are'} of days to come: a program has "
            f"a wrong clock, or "
            "reads times wrongly. What deletes old indices by name leaves these: delete them once `POST _reindex` "
            "has copied what is needed, for their documents are lost"
        )


def _is_enforced(state: EsState) -> bool:
    """Elasticsearch 5 and 6 make any number of shards (Breaking changes in 7.0, "Cluster-wide shard soft limit")."""
    return not before_7(state)


def _fewer(state: EsState, verdicts: Sequence[Verdict]) -> str | None:
    """What helps a cluster near its limit of shards, at once and then for good."""
    if not any(v.findings for v in verdicts):
        return None
    away = missing_nodes(state)
    steps = [f"{bring_back(state, away)}, for each data node adds to the limit"] if away else []
    if more := next((v.hint for v in verdicts if v.hint), None):
        full = short_of_heap(state)
        steps.append(
            f"do not raise the limit: heap is short on {format_list(full, 4)} already (ES_HEAP)"
            if full
            else f"to make indices again at once, {more}"
        )
    small = small_shards(state)
    steps.append(f"delete old indices, and give new ones fewer shards{f': {small}' if small else ''}")
    steps.append(f"delete only those that nobody needs: {LOST}")
    return "; ".join(steps)


def _group(
    state: EsState, limits: Limits, setting: str, nodes: int, indices: Iterable[Index], *, partial: bool = False
) -> Verdict:
    """The shards of these indices against the limit for each of their nodes; as the hint, how that is raised."""
    assert state.settings is not None
    per_node = int(state.settings.value(setting) or _SHARDS_PER_NODE[setting])
    used = sum(i.shards * (1 + i.replicas) for i in indices)
    most = per_node * nodes
    percent = 100 * used / most if most else 100.0 if used else 0.0
    severity = limits["used"].severity(percent)
    each = f"{per_node} for each of {plural(nodes, 'frozen node' if partial else 'data node')}"
    text = f"{used} of {most} shards of open indices ({each}), {percent:.1f} %"
    if not _is_enforced(state):
        # Version 7 made a limit of it, for more make the master slow, and each restart long.
        severity = Severity.WARNING if percent > 100 else Severity.OK
        text = f"{used} shards of open indices on {plural(nodes, 'data node')}; this version has no limit"
        text += f", and more than {per_node} a node make restarts and changes slow" if percent > 100 else ""
    findings = () if severity is Severity.OK else (Finding(setting, severity, text),)
    suffix = "_frozen" if partial else ""
    metrics = (limits["used"].metric(round(percent, 2), f"shards_used{suffix}"), Metric(f"shards{suffix}", used))
    # What is there counts too: after an upgrade from version 6 it may be far more than the limit.
    least = max(per_node, -(-used // nodes)) if nodes else per_node
    more = f"raise `{setting}` a little, to more than {least} (`PUT _cluster/settings`)"
    return Verdict(text, findings, metrics, hint=more if severity is Severity.CRITICAL else None)


def _skew(state: EsState, limits: Limits) -> Verdict:
    nodes, zones = _by_count(state, limits), against_zones(state)
    if zones is None:
        return nodes
    if not nodes.findings:
        return replace(zones, metrics=nodes.metrics)
    return replace(nodes, summary=f"{nodes.summary}; {zones.summary}", findings=(*nodes.findings, *zones.findings))


def _by_count(state: EsState, limits: Limits) -> Verdict:
    assert state.shards is not None
    assert state.members is not None
    counts = Counter(s.node for s in state.shards if s.node is not None)
    attributes = [a for a in _awareness(state).split(",") if a] + _tiers_by_attribute(state)
    groups: dict[tuple[object, ...], list[Member]] = defaultdict(list)
    known = roles(state)
    for member in state.members:
        its = known[member.name]
        if (mounts := MOUNTING.intersection(its or ())) or holds_data(its):
            groups[(data_roles(its or ()), mounts, *(member.attributes.get(a) for a in attributes))].append(member)
    coming = {s.relocating_to for s in state.shards}
    findings: list[Finding] = []
    filling = []
    worst = 0.0
    hint: str | None = None
    for group in groups.values():
        mean = sum(counts[m.name] for m in group) / len(group)
        for member in group:
            count = counts[member.name]
            # A few shards more or less are nothing, however small the mean is.
            if mean == 0 or abs(count - mean) < (limits["shards"].warning or 0):
                continue
            skew = 100 * abs(count - mean) / mean
            severity = limits["skew"].severity(skew)
            if severity is not Severity.OK and count < mean and member.name in coming:
                filling.append(member.name)
                continue
            worst = max(worst, skew)
            if severity is not Severity.OK:
                text = f"{count} shards, {skew:.0f} % {'over' if count > mean else 'under'} the mean of {mean:.0f}"
                if not findings:
                    hint = _why_skewed(state, member.name, {m.name: counts[m.name] - mean for m in group})
                findings.append(Finding(member.name, severity, text, instances(state, (member.name,))))
    metric = limits["skew"].metric(round(worst, 1))
    if findings:
        return Verdict(
            f"{plural(len(findings), 'node')} out of balance, {worst:.0f} %", tuple(findings), (metric,), hint=hint
        )
    if filling:
        return Verdict(f"shards are on their way to {format_list(filling)}, to even out the nodes", (), (metric,))
    return Verdict("shards are spread evenly among nodes of a kind", (), (metric,))


def _why_skewed(state: EsState, node: str, off: Mapping[str, float]) -> str | None:
    """What keeps a node so far from the mean; `off` has how far all of its kind are. None: no rule does."""
    more = "`bdops es why-uneven` shows each node"
    if stands := balancer_stands(state):
        return f"Elasticsearch {stands}\n{more}"
    givers, takers = ([name for name in off if sign * off[name] > 0] for sign in (1, -1))
    sides = ([node], takers) if off[node] > 0 else (givers, [node])
    no = kept(Movement(state), *sides, abs(off[node]) / 2, by="copies")
    return f"{no.why}\n{more}" if no else None


def _tiers_by_attribute(state: EsState) -> list[str]:
    """The attributes of nodes by which filters place most shards, as `box_type` parts hot nodes from warm ones."""
    held = Counter(s.index for s in state.shards or () if s.node)
    placed: Counter[str] = Counter()
    for index in state.indices or ():
        named = (re.search(r"\.(?:require|include)\.([^_].*)", name) for name, to in index.allocation.items() if to)
        placed.update({found[1]: held[index.name] for found in named if found})
    return sorted(attribute for attribute, count in placed.items() if 2 * count > held.total())


def _awareness(state: EsState) -> str:
    return (state.settings and state.settings.value("cluster.routing.allocation.awareness.attributes")) or ""


CHECKS: tuple[Check[EsState], ...] = (
    Check("ES_STATUS", _status, needs=("health",), uses=("shards", "members", "indices", "cluster_blocks")),
    Check(
        "ES_UNASSIGNED_SHARDS",
        _unassigned,
        needs=("shards",),
        uses=("indices", "members", "settings", "servers", "explanations"),
        thresholds=(Threshold("unassigned", "", 1, None),),
    ),
    Check(
        "ES_SHARD_LIMIT",
        _limit,
        needs=("indices", "members", "settings"),
        uses=("servers", "sizes"),
        thresholds=(Threshold("used", "%", 80, 95),),
    ),
    Check(
        "ES_SHARD_SKEW",
        _skew,
        needs=("shards", "members"),
        uses=("settings", "indices", "servers", "shutdowns", "running_snapshots"),
        thresholds=(Threshold("skew", "%", 50, None), Threshold("shards", "", 10, None)),
    ),
)
