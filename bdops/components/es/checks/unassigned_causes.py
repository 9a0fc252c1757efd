"""What to do about copies without a node, where that is known and no other check says it. Pure."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import timedelta
from typing import NamedTuple

from bdops.components.es.checks.awareness_causes import more_zones
from bdops.components.es.checks.common import bring_back, short_of_heap
from bdops.components.es.checks.shard_failures import is_of_restore, known_from_logs, mended_by
from bdops.components.es.facts.allocation import MAX_RETRIES, TOTAL, Allocation
from bdops.components.es.facts.movement import CURES
from bdops.components.es.facts.nodes import holds_data, may_mount_in_part, missing_nodes, numbers, roles, versions
from bdops.components.es.facts.stale_settings import ENABLE, cluster_filters
from bdops.components.es.facts.suggestions import cancel_command
from bdops.components.es.state import EsState, Explanation, Index, Shard
from bdops.core.units import format_duration, format_list, plural

_BY_ITSELF = ("throttled", "awaiting_info")
_TURN_COMES_WITHIN = timedelta(minutes=10)
_LONG_WAIT = timedelta(hours=1)
_AT_ONCE = tuple(
    f"cluster.routing.allocation.node_{which}_recoveries"
    for which in ("concurrent", "concurrent_incoming", "concurrent_outgoing", "initial_primaries")
)
"""How many copies a node may build at once."""


class TooMany(NamedTuple):
    """An index asks for more copies than there are nodes for them. `setting` is what asks; `tier`: where they lie."""

    copies: int
    nodes: int
    setting: str
    tier: str | None


def too_many_copies(state: EsState, allocation: Allocation, lost: Iterable[Shard]) -> dict[str, TooMany]:
    """The indices of which some copies can never have a node. A node of the inventory that is away may come back.

    Not where a primary is lost: to lower the replicas then may make Elasticsearch forget a good copy that is away.
    """
    lost = list(lost)
    return asking_for_too_many(state, allocation, {s.index for s in lost} - {s.index for s in lost if s.primary})


def asking_for_too_many(state: EsState, allocation: Allocation, names: Collection[str]) -> dict[str, TooMany]:
    """Those of these indices that have more copies than there are nodes for them."""
    if not names or not state.members:
        return {}
    known = roles(state)
    away = sum(holds_data(known[name]) for name in missing_nodes(state))
    found = {}
    for index in state.indices or ():
        if index.name in names and (there := allocation.room(index.name)) and index.replicas >= there + away:
            setting = "number_of_replicas" if index.auto_expand == "false" else "auto_expand_replicas"
            _, tier = allocation.tier_of(index)
            found[index.name] = TooMany(1 + index.replicas, there + away, f"`index.{setting}`", tier)
    return found


def asked_for(too_many: TooMany | None) -> str:
    """What an index asks for, as a part of a finding."""
    if too_many is None:
        return ""
    return f"; it asks for {too_many.copies} copies, and {plural(too_many.nodes, 'node')} may hold one"


def advice(
    state: EsState, allocation: Allocation, lost: Sequence[Shard], too_many: Mapping[str, TooMany]
) -> str | None:
    """The steps for all these copies, the most urgent first; None: look further."""
    keys = {(s.index, s.shard, s.primary) for s in lost}
    every = [e for e in state.explanations or () if (e.index, e.shard, e.primary) in keys]
    names = {s.index for s in lost}
    filters = {}
    if not missing_nodes(state):
        filters = {i.name: why for i in state.indices or () if i.name in names and (why := allocation.kept_by(i))}
    restores = _restores(state, lost, every)
    steps = (
        *_no_good_copy(state, every),
        *_away(state, lost),
        *_deleted(lost),
        *_no_data_node(state),
        *_not_restored(state, restores, every),
        *_damaged(lost),
        *_again([s for s in lost if s not in restores], every),
        *_off(allocation, lost),
        *_filters(state, filters),
        *_cluster_filters(state, every),
        *fewer_copies({name: t for name, t in too_many.items() if name not in filters}),
        *_tiers(state, allocation, names),
        *_rules(state, every),
        *more_zones(state, allocation, every),
        *_delayed(state, lost),
    )
    if not steps and every and all(e.can_allocate in _BY_ITSELF for e in every):
        return _why_none_is_built(state, lost) or _behind_replicas(state, lost) or _behind_moves(state, every) or _WAIT
    primaries = [e for e in every if e.primary]
    if steps and primaries and all(e.can_allocate in _BY_ITSELF for e in primaries):
        steps = (_why_none_is_built(state, lost) or _IN_THEIR_TURN, *steps)
    if steps and every and all(e.can_allocate == "throttled" for e in every):
        steps = (*steps, *_meanwhile(state, lost))
    if any(re.search(_FROM_SNAPSHOT, step) for step in steps):
        steps = (*steps, *_set_back(state, [s for s in lost if s not in restores]))
    return "; ".join(steps) or None


_FROM_SNAPSHOT = r"(?:restore|restore it|comes) from a snapshot"
_BESIDE = (
    "restore it beside (`bdops es snapshot restore`), `bdops es reroute allocate-empty` the lost shard, and copy back "
    "by `POST _reindex` with `op_type: create` and `conflicts: proceed`, which brings deleted documents back too"
)
_IN_THEIR_TURN = "the primaries start by themselves, some at a time: wait, and restart nothing"
_WAIT = (
    "wait: the master builds them when it is done with others. `GET _cat/recovery?v&active_only=true` shows how far "
    "these are; a restart begins them anew"
)


def _why_none_is_built(state: EsState, lost: Sequence[Shard]) -> str | None:
    """What helps copies that have waited for their turn while no other copy gets done; None: wait."""
    long_ago = state.taken_at - _TURN_COMES_WITHIN
    old = [u for s in lost if (u := s.unassigned) and u.since and u.since < long_ago]
    if old and (full := short_of_heap(state)):
        return f"heap is short on {format_list(full, 4)}, which refuses copies: see ES_HEAP first"
    if not old or any(s.state in ("INITIALIZING", "RELOCATING") for s in state.shards or ()):
        return _held_up(state, lost)
    off = [name for name in _AT_ONCE if state.settings and state.settings.value(name) == "0"]
    if off:
        return f"{format_list(f'`{name}`' for name in off)} is 0, so no copy is ever built: set it to `null`"
    return "no copy is being built, though these wait for their turn: `bdops es reroute retry-failed` tries again"


def _held_up(state: EsState, lost: Iterable[Shard]) -> str | None:
    """What helps primaries that have waited long behind other primaries. A few that hang keep all others waiting."""
    times = [u.since for s in lost if s.primary and (u := s.unassigned) and u.since]
    waited = state.taken_at - min(times, default=state.taken_at)
    ahead = [s for s in state.shards or () if s.primary and s.state == "INITIALIZING"]
    if not ahead or waited < _LONG_WAIT:
        return None
    names, nodes = format_list({s.index: 0 for s in ahead}, 3), format_list({s.node: 0 for s in ahead if s.node}, 3)
    return (
        f"primaries have had no node for {format_duration(waited.total_seconds())}, and {names} "
        f"{'is' if len({s.index for s in ahead}) == 1 else 'are'} being started before them: ask `GET "
        "_cat/recovery?v&active_only=true` twice. If it gets on, wait. If it stands still, let the others pass: raise "
        "`cluster.routing.allocation.node_initial_primaries_recoveries` (`PUT _cluster/settings`), and look at the log "
        f"of {nodes} and at `GET _nodes/hot_threads`"
    )


def _behind_replicas(state: EsState, lost: Sequence[Shard]) -> str | None:
    """What helps replicas that have waited long. Those ahead may be large, or hang: one reading cannot tell which."""
    times = [u.since for s in lost if (u := s.unassigned) and u.since]
    waited = state.taken_at - min(times, default=state.taken_at)
    ahead = next((s for s in state.shards or () if not s.primary and s.state == "INITIALIZING"), None)
    if ahead is None or waited < _LONG_WAIT or any(s.primary for s in lost):
        return None
    return (
        f"{_WAIT}. But replicas have waited for {format_duration(waited.total_seconds())}, so ask twice. If they get "
        "on, and disks and network have room, raise `indices.recovery.max_bytes_per_sec` until it is over. A recovery "
        "that stands still keeps the rest waiting: cancel it, as in "
        f"`{cancel_command(ahead.index, ahead.shard, ahead.node)}`, and look at the network between its two nodes"
    )


def _behind_moves(state: EsState, every: Sequence[Explanation]) -> str | None:
    """What helps replicas whose turns are taken by moves: into the node that is to get them, or off their primary's."""
    waiting = {(e.index, e.shard) for e in every if not e.primary}
    takers = {d.node for e in every if not e.primary for d in e.decisions if d.decision == "THROTTLE"}
    primaries = {(s.index, s.shard): s.node for s in state.shards or () if s.primary}
    givers = {primaries.get(key) for key in waiting} - {None}
    # A replica that moves is copied from its primary too.
    moves = [
        s
        for s in state.shards or ()
        if s.relocating_to and (s.relocating_to in takers or primaries.get((s.index, s.shard)) in givers)
    ]
    if not moves or not takers:
        return None
    return (
        f"wait: they stand behind {plural(len(moves), 'move')}, for moves and replicas share the turns of a node. "
        "`GET _cat/recovery?v&active_only=true` shows how far these are\n"
        "To let the replicas go first, as during restarts, set `cluster.routing.rebalance.enable` to `none`, and to "
        "`null` once the cluster is green. Moves that run, or that a filter or a watermark forces, go on"
    )


def _meanwhile(state: EsState, lost: Sequence[Shard]) -> Iterator[str]:
    """The same as a last step: a node that is away may stay away."""
    if slow := _behind_replicas(state, lost):
        yield f"or {slow}"


def _delayed(state: EsState, lost: Iterable[Shard]) -> Iterator[str]:
    """Copies that are kept for a node. It may be back, and have been given others meanwhile."""
    long_ago = state.taken_at - timedelta(minutes=5)
    delayed = [u for s in lost if (u := s.unassigned) and u.delayed and u.since and u.since < long_ago]
    if delayed and state.members and not missing_nodes(state):
        yield (
            "no node is away, so do not wait for one: `PUT *,-.*/_settings` with "
            '`{"index.unassigned.node_left.delayed_timeout": "0"}`, and put it back once they are built'
        )


def _away(state: EsState, lost: Iterable[Shard]) -> Iterator[str]:
    """What a node took along comes back with it, as it was; a replica is built anew where there is room."""
    away = missing_nodes(state)
    gone = [s for s in lost if s.unassigned and s.unassigned.reason in ("NODE_LEFT", "NODE_RESTARTING")]
    if not away or not gone:
        return
    if any(s.primary for s in gone):
        yield (
            f"{bring_back(state, away)}: the primaries are there, so delete nothing. Only if they are gone for good, "
            "restore them from a snapshot, which lacks what was written since"
        )
    elif any(s.unassigned and s.unassigned.delayed for s in gone):
        yield f"{bring_back(state, away)}, or wait: the replicas are built elsewhere when the delay for it is over"
    else:
        yield f"{bring_back(state, away)}: the copies there are caught up"


def _off(allocation: Allocation, lost: Iterable[Shard]) -> Iterator[str]:
    """Allocation that is switched off for copies such as these."""
    value = allocation.enabled
    kept = {
        "none": lambda s: True,
        "primaries": lambda s: not s.primary,
        "new_primaries": lambda s: not s.primary or (s.unassigned and s.unassigned.reason != "INDEX_CREATED"),
    }.get(value)
    if kept and any(kept(s) for s in lost):
        yield f"`{ENABLE}` is {value}: once no restart is under way, set it to `null` (`bdops doctor --fix`)"


_STALE = (
    ". No node of the inventory is away: is that other copy gone for good? Then `bdops es reroute allocate-stale "
    "INDEX SHARD` takes the stale one, and what was written after it is lost"
)
_NOT_MISSED = (
    r"\.(?:kibana_security_session|security-tokens|async-search|monitoring-|watcher-history|opendistro-job-scheduler-lock"
    r"|opendistro-ism-managed-index-history|ds-\.(?:monitoring|logs-deprecation|logs-elasticsearch\.deprecation)|ds-ilm-history"
    r"|ds-\.slm-history)"
)
"""Sessions, locks, and what the servers write of themselves."""


def _no_good_copy(state: EsState, explanations: Iterable[Explanation]) -> Iterator[str]:
    """A stale copy tells that a good one was elsewhere. Where all nodes are there and none has one, it is lost."""
    bad = [e for e in explanations if e.primary and e.can_allocate == "no_valid_shard_copy"]
    if not bad:
        return
    if all(re.match(_NOT_MISSED, e.index) for e in bad):
        yield (
            f"what {format_list({e.index: 0 for e in bad}, 3)} had is made anew, and nobody misses it: "
            f"give the shard up at "
            "once by `bdops es reroute allocate-empty INDEX SHARD --node NODE`. Its sessions, locks or history are lost"
        )
        return
    if missing_nodes(state) or any("stale" in d.explanation for e in bad for d in e.decisions):
        last = "" if missing_nodes(state) else _STALE
        yield (
            "bring back the nodes that had the good copies, with their disks; keep the stale ones, for they may be all "
            f"that is left{last}"
        )
    else:
        yield (
            f"no node of the inventory is away, and none has a good copy of "
            f"{format_list({e.index: 0 for e in bad}, 3)}: "
            f"bring back a node or disk that was taken out{_other_folder(state)}, or restore from a snapshot, which "
            "lacks what was written since; keep what is "
            "damaged until then. Was `path.data` of a node changed, or is one of its disks not mounted? Then put that "
            "back as it was first, and restart the node. "
            "Where none of this can be had, `bdops es reroute allocate-empty INDEX SHARD "
            "--node NODE` gives up that shard alone, and all its documents for good"
        )


def _other_folder(state: EsState) -> str:
    """Where else the data may be. Before version 8, and in OpenSearch, a node that finds its folder locked may make
    itself another one, and is empty (`node.max_local_storage_nodes`)."""
    if not any(numbers(v)[0] < 8 for v in versions(state).values()):
        return ""
    return ", look for a second folder in `path.data` of each node (`nodes/1` beside `nodes/0`)"


def _deleted(lost: Iterable[Shard]) -> Iterator[str]:
    names = {s.index for s in lost if s.primary and s.unassigned and s.unassigned.reason == "DANGLING_INDEX_IMPORTED"}
    if names:
        yield (
            f"a node that was away brought {format_list(sorted(names), 3)} back: delete what was deleted before, and "
            "nothing else. If the masters are new, it may be all that is left of the data"
        )


def _no_data_node(state: EsState) -> Iterator[str]:
    known = roles(state)
    if state.members and not missing_nodes(state) and not any(holds_data(known[m.name]) for m in state.members):
        yield "no node of the cluster holds data: give one the role `data`"


_DAMAGE = (
    r"Corrupt|has corrupted content|read past EOF|TruncatedTranslog|translog has a lower generation"
    r"|NoSuchFile\S*/translog-\d+\.(?:ckp|tlog)"
)


def _is_damaged(shard: Shard) -> bool:
    """A primary whose files cannot be read: to try again does not help. A replica is built anew from its primary."""
    told = shard.unassigned.details if shard.unassigned else None
    return shard.primary and not is_of_restore(shard) and re.search(_DAMAGE, told or "") is not None


def _restores(state: EsState, lost: Iterable[Shard], explanations: Iterable[Explanation]) -> list[Shard]:
    """The copies whose restore is given up for good: after five tries, or at once where the snapshot is damaged.

    What is mounted from a snapshot can be tried again.
    """
    refused = {e.index for e in explanations if any(d.decider == "restore_in_progress" for d in e.decisions)}
    mounted = {i.name for i in state.indices or () if i.mounted_from}
    return [s for s in lost if s.index in refused or (s.index not in mounted and _is_given_up(s))]


def _is_given_up(shard: Shard) -> bool:
    if not (shard.unassigned and is_of_restore(shard)):
        return False
    return shard.unassigned.failed_attempts >= MAX_RETRIES or "Corrupt" in (shard.unassigned.details or "")


def _still_written(state: EsState, lost: Iterable[Shard]) -> list[str]:
    """The indices that have lost a primary and have others, which take writes that no snapshot has."""
    serving = {s.index for s in state.shards or () if s.primary and s.is_active}
    return sorted(serving & {s.index for s in lost if s.primary})


def _set_back(state: EsState, lost: Iterable[Shard]) -> Iterator[str]:
    """No single shard can be restored: only a whole index."""
    if names := _still_written(state, lost):
        yield (
            f"a restore in its place sets back the good shards of {format_list(names, 3)} too. To keep "
            f"what was written "
            f"since the snapshot, save the files of the lost shard, {_BESIDE}"
        )


def _not_restored(state: EsState, restores: Sequence[Shard], explanations: Iterable[Explanation]) -> Iterator[str]:
    """Nor is such a restore tried again when the master is told to try failed copies again."""
    if not restores:
        return
    cause = mended_by(restores) or (
        "see that the snapshot is still there (`bdops es snapshot list`), and mend what the details say"
    )
    anew = "delete the index that could not be restored, and restore it again"
    if names := _still_written(state, restores):
        then = f"Only if nobody has written to {format_list(names, 3)} since the restore, {anew}. Else {_BESIDE}"
    else:
        then = f"Then {anew}"
    yield f"{cause}. {then}. Without a good snapshot keep it: its other shards are there"
    if any(d.decider == "filter" for e in explanations for d in e.decisions):
        yield "its allocation filter came with the snapshot; restored beside, it has none"


def _damaged(lost: Iterable[Shard]) -> Iterator[str]:
    names = {s.index: None for s in lost if _is_damaged(s)}
    if names:
        yield (
            f"{format_list(names, 3)} is damaged on its disk: restore it from a snapshot, which lacks what was written "
            "since. Without one, stop the node, copy "
            "the files, and `elasticsearch-shard remove-corrupted-data` saves what can be read. The rest is lost, so "
            "use it only where no node has a good copy"
        )


def _again(lost: Iterable[Shard], explanations: Iterable[Explanation]) -> Iterator[str]:
    """Copies that failed. An index may allow fewer tries than the default: one that a shrink made has a single one."""
    given_up = {e.index for e in explanations if any(d.decider == "max_retry" for d in e.decisions)}
    every = [s for s in lost if s.unassigned and s.unassigned.failed_attempts and not _is_damaged(s)]
    failed = [s for s in every if s.index in given_up or (s.unassigned and s.unassigned.failed_attempts >= MAX_RETRIES)]
    if every and not failed and (cause := mended_by(every) or known_from_logs(every)):
        names = format_list(dict.fromkeys(s.index for s in every), 3)
        yield f"the start of {names} failed, and is tried again by itself: {cause}"
    if failed:
        names = format_list(dict.fromkeys(s.index for s in failed), 3)
        cause = mended_by(failed)
        if not cause and (steps := known_from_logs(failed)):
            yield f"{names} failed: {steps}"
            return
        why = f"{names} failed: {cause}. Then" if cause else f"mend why {names} failed, then"
        yield f"{why} try again: `bdops es reroute retry-failed`"


def _filters(state: EsState, filters: Mapping[str, str]) -> Iterator[str]:
    """Filters of indices. A policy that shrinks an index needs the one by which it gathers the shards on a node."""
    stuck = state.lifecycle.stuck if state.lifecycle else ()
    pinned = {name for name, why in filters.items() if "require._id" in why or "require._name" in why}
    if shrinking := sorted(pinned & {s.index for s in stuck if s.action == "shrink" and not s.error}):
        yield (
            f"a shrink holds {format_list(shrinking, 3)} on one node, and needs that filter. If it waits "
            f"for replicas, set "
            "`index.number_of_replicas` to 0 until it is done: meanwhile there is one copy alone"
        )
    indices: dict[str, list[str]] = defaultdict(list)
    for name, why in filters.items():
        if name not in shrinking:
            indices[why].append(name)
    for why, names in indices.items():
        yield (
            f"{format_list(names, 3)} may lie on too few nodes, for {why}: set that to `null` with `PUT "
            f"INDEX/_settings` if "
            "nobody needs it any more (a shrink leaves one behind), or add nodes that it allows"
        )


def _cluster_filters(state: EsState, explanations: Iterable[Explanation]) -> Iterator[str]:
    """Filters of the whole cluster, where Elasticsearch says that a filter of it is in the way."""
    words = [d.explanation for e in explanations for d in e.decisions if d.decider == "filter"]
    if not any("cluster" in w for w in words):
        return
    names = {left.name: left.whom for left in cluster_filters(state)}
    if names:
        told = format_list((f"`{name}` ({whom})" for name, whom in names.items()), 3)
        yield (
            f"copies are kept away by {told}: when no node is being drained, set that to `null` "
            "(ES_ALLOCATION_EXCLUDES)"
        )


def fewer_copies(too_many: Mapping[str, TooMany]) -> Iterator[str]:
    """The step for indices that ask for more copies than there are nodes for them."""
    if not too_many:
        return
    settings = " or ".join(sorted({t.setting for t in too_many.values()}))
    tiers = sorted({t.tier for t in too_many.values() if t.tier})
    nodes = f"nodes of {' and '.join(tiers)}" if tiers else "nodes"
    later = " and ".join(sorted({_for_the_next(name) for name in too_many}))
    yield f"add {nodes}, or lower {settings} of {format_list(too_many, 3)}, and {later}"


def _for_the_next(index: str) -> str:
    """Where the next index of this series gets its replicas from. OpenSearch's ISM sets its own, over any template."""
    if index.startswith(".opendistro-ism-managed-index-history"):
        return "in the cluster setting `plugins.index_state_management.history.number_of_replicas`"
    return "in the template"


def _tiers(state: EsState, allocation: Allocation, names: Iterable[str]) -> Iterator[str]:
    """The indices that no node is for, because none is of a tier that they prefer."""
    known = roles(state)
    members = state.members or ()
    if missing_nodes(state) or not any(holds_data(known[m.name]) for m in members):
        return
    if any(known[m.name] is None for m in members):
        return
    tiers = {i.name: (i, *allocation.tier_of(i)) for i in state.indices or () if i.name in names}
    nowhere: dict[str, Index] = {format_list(w): index for index, w, tier in tiers.values() if w and tier is None}
    for missing, index in nowhere.items():
        # What is mounted in part can lie nowhere else.
        other = "mount it whole" if index.partial else "name another tier in `_tier_preference`"
        yield f"no node is of {missing}, which {index.name} prefers: add one, or {other}"


def _not_taken(state: EsState, names: Collection[str]) -> str:
    """What helps copies that may have a node by each rule, and get none.

    Since 8.6 Elasticsearch first decides where all copies are to lie. Where a limit for each node asks that others move
    first, and these may not move while copies have no node, nothing moves (elasticsearch#108594).
    """
    limited = [i.name for i in state.indices or () if i.name in names and TOTAL in i.allocation]
    if limited:
        return (
            f"others must move first, for `{TOTAL}` of {format_list(limited, 3)} leaves no room: let them, by `PUT "
            "_cluster/settings` with `cluster.routing.allocation.allow_rebalance: always`, or raise that limit by one"
        )
    return "a node may take it now, and the master has not tried again: `bdops es reroute retry-failed`"


def _rules(state: EsState, explanations: Iterable[Explanation]) -> Iterator[str]:
    explanations = tuple(explanations)
    if may := {e.index for e in explanations if e.can_allocate == "yes"}:
        yield _not_taken(state, may)
    deciders: dict[str, dict[str, None]] = defaultdict(dict)
    for decision in (d for e in explanations for d in e.decisions):
        deciders[decision.decider][decision.node] = None
    if deciders.keys() == {"replica_after_primary_active"} and all(s.node for s in state.shards or () if s.primary):
        yield "they wait for their primaries: see ES_STATUS"
    if "disk_threshold" in deciders:
        low = any(e.primary and "above the low watermark" in d.explanation for e in explanations for d in e.decisions)
        more = "; for the moment a low watermark nearer to the high one lets the primary start there" if low else ""
        yield f"make room on {format_list(deciders['disk_threshold'])} (ES_DISK){more}"
    if "node_version" in deciders:
        yield "go on with the upgrade: an older node takes no copy from a newer one"
    if "resize" in deciders:
        yield (
            "a shrink, split or clone makes it, and it starts only where the primaries of its source run: keep the "
            "source, and get that green first. `bdops es why INDEX` names it"
        )
    if "shards_limit" in deciders:
        words = " ".join(d.explanation for e in explanations for d in e.decisions if d.decider == "shards_limit")
        names = sorted(set(re.findall(r"(?:index|cluster)\.routing\.allocation\.total_shards_per_node=\d+", words)))
        named = f": {format_list(names)}" if names else " of the index or the cluster"
        yield f"raise `total_shards_per_node`, which leaves no room{named}"
    if "load_awareness" in deciders:
        yield f"`load_awareness` leaves no room: bring lost nodes back, or {CURES['load_awareness']}"
    if "node_shutdown" in deciders:
        yield f"{format_list(deciders['node_shutdown'], 3)} is marked for a shutdown: {CURES['node_shutdown']}"
    if frozen := may_mount_in_part(state, deciders.get("has_frozen_cache", ())):
        yield (
            f"set `xpack.searchable.snapshot.shared_cache.size` in elasticsearch.yml of "
            f"{format_list(frozen)}, and restart "
            "them one after another"
        )
    if "searchable_snapshots" in deciders or "searchable_snapshots_enable" in deciders:
        yield "what is mounted from snapshots needs a licence that has them (ES_LICENSE)"
    if {"searchable_snapshot_repository_exists", "repository_exists"} & deciders.keys():
        yield "register the repository again under the name that the index was mounted from"
