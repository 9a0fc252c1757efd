"""Why nodes are uneven: what Elasticsearch itself makes even, and what that leaves. Pure."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from typing import Any

import numpy as np
from numpy.typing import NDArray

from bdops.components.es.checks.awareness_causes import against_zones
from bdops.components.es.checks.disk import hidden_by_sums
from bdops.components.es.checks.disk_causes import INTO_A_NODE, USUAL_AT_ONCE, overfilled
from bdops.components.es.checks.hot_spots import crowded
from bdops.components.es.checks.recoveries import AFTER_FAILED_MOVES, failing_moves
from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.devices import devices
from bdops.components.es.facts.movement import AT_ONCE, SNAPSHOT, Movement, balancer_stands, kept, slowed
from bdops.components.es.facts.nodes import MOUNTING, holds_data, is_opensearch, missing_nodes, roles
from bdops.components.es.facts.pinned_shards import held_by_snapshot
from bdops.components.es.facts.shard_copies import copy_sizes, settled_shards
from bdops.components.es.facts.stale_settings import THRESHOLD, switched_off
from bdops.components.es.operations.rebalance.goals import Asked
from bdops.components.es.operations.rebalance.granularity import too_coarse
from bdops.components.es.operations.rebalance.plan import plan_for_pools
from bdops.components.es.operations.rebalance.pools import Pool, pools
from bdops.components.es.operations.rebalance.targets import of_no_index, taking_nothing
from bdops.components.es.operations.rebalance.weights import Factors, bytes_on, factors, left_alone_from, shards_on
from bdops.components.es.state import EsState
from bdops.core.indexes import group_by, per_state
from bdops.core.report import Column, Report, Table
from bdops.core.units import format_list, format_size, plural
from bdops.placement.domains import domains, even_shares
from bdops.placement.model import Request

HEAVY = 0.05
"""So far from its share of the bytes a node counts as uneven."""
ZONES_APART = 0.1
"""By so much of their disks zones must differ before that is told."""
MORE_SHARDS, MORE_SHARDS_PART = 3, 0.25
"""With so many shards more or less than the mean, and such a part of it, a node is asked what keeps it so."""
ASKED = 3
"""So many nodes of a pool are asked that: those that are furthest off."""
PREFER_PRIMARY = "cluster.routing.allocation.balance.prefer_primary"
ALL_PRIMARIES = "cluster.routing.allocation.rebalance.primary.enable"
FILTERS = tuple(f"index.routing.allocation.{kind}." for kind in ("include", "exclude", "require"))
FILTERED = 0.1
"""So much of all bytes must be in indices with filters before these are told."""
MANY_PRIMARIES, MORE_PRIMARIES = 1.75, 5
"""A node's primaries are told from so many times its part on, if that is also so many more."""
MORE_PRIMARIES_IF_ASKED = 2
"""So many more are told where somebody has asked for even primaries: one move would make them more even."""
_REPLICAS_IN_THE_WAY = (
    "No setting moves them: the nodes with fewer have a copy of each already, and OpenSearch does not swap a primary "
    "with its replica. Move a replica off those nodes (`bdops es reroute move`), or add a node. A restart of the node "
    "makes primaries of the replicas, but not evenly"
)
MOUNTED_APART = 0.25
"""Mounted shards are told when one node has so much fewer than another (OpenSearch's issue 15302)."""
LARGER = 1.5
"""Copies of a shard merge at other times, and differ a little. One is told from so many times the smallest on."""


def why_uneven(state: EsState, undesired: Mapping[str, int] | None) -> Report:
    """Each node by Elasticsearch's own weight, and why it leaves them as they are. Raises StateUnknown."""
    found = pools(state)
    assert state.settings is not None
    by = factors(state.settings)
    alone_from = max((left_alone_from(pool, pool.layout.copies, by) for pool in found), default=0.0)
    rows = [row for pool in found for row in _rows(pool, by, undesired)]
    uneven = [row for row in rows if abs(row["off_share"]) > 100 * HEAVY]
    content = alone_from <= by.threshold
    facts: dict[str, Any] = {
        "_shard_weight": by.shard,
        "_byte_weight": by.byte,
        "_threshold": by.threshold,
        "_left_alone_from": round(alone_from, 3),
        "_undesired": None if undesired is None else sum(undesired.values()),
        "Elasticsearch makes even": _sum_in_words(by),
        "Elasticsearch leaves this alone": f"from threshold {alone_from:.2f} (now {by.threshold:g})",
        "Elasticsearch wants to move": "not told"
        if undesired is None
        else plural(sum(undesired.values()), "copy", "copies"),
    }
    if off := [f"{left.name} of {left.object} is {left.value}" for left in switched_off(state)]:
        facts["switched off"] = format_list(off, 4)
    if moving := _on_their_way(state):
        facts["on their way"] = moving
    if failed := _failed_moves(state):
        facts["failed moves"] = failed
    if primaries := list(_many_primaries(state, found)):
        cure = (
            f"OpenSearch evens out those of each index with {PREFER_PRIMARY}; newer versions all with {ALL_PRIMARIES}"
            if is_opensearch(state)
            else "Elasticsearch does not even them out"
        )
        if is_opensearch(state) and all(_no_place_for_primaries(state, name, pool) for name, pool, _ in primaries):
            cure = _REPLICAS_IN_THE_WAY
        who = format_list((text for *_, text in primaries), 3)
        facts["primaries"] = f"{who}. That costs no disk, but updates and recoveries work there. {cure}"
    if together := crowded(state, [row["node"] for row in rows], times=1.5, over=2):
        facts["new shards"] = together
    if larger := _larger_copies(state):
        facts["larger copies"] = larger
    if uneven:
        plan = plan_for_pools(state, found, Asked(tolerance=HEAVY))
        moves = plan.moves
        cost = f"{plural(len(moves), 'copy', 'copies')}, {format_size(plan.moved_bytes)}"
        facts["_plan_bytes"] = plan.moved_bytes
        none = "not known until the moves are over" if moving else "no move helps"
        facts["to even them out"] = f"{cost}: bdops es rebalance --dry-run" if moves else none
    then = "is content with that" if content else _held_back(state) or "would still move shards"
    light = {row["node"] for row in uneven if row["off_share"] < 0}
    passed = _passed_over(state, found)
    held = _kept(state, found, passed)
    if light and light <= passed.keys():
        then = "cannot even that out"
    elif not content and held:
        then = "is held back"
    elif content and by.threshold > 1 and alone_from > 1:
        then += f", as `{THRESHOLD}` is raised to {by.threshold:g}"
    if (stands := balancer_stands(state)) and (content or not uneven):
        facts["the balancer"] = stands
    summary, hidden = _summary(uneven, len(rows), then), hidden_by_sums(state)
    besides = [*([f"but {hidden}"] if hidden else []), *_by_rules(state, found, passed, held)]
    if zones := against_zones(state):
        besides.append(f"{zones.summary} (ES_SHARD_SKEW)")
    known = roles(state)
    if away := [name for name in missing_nodes(state) if holds_data(known[name])]:
        besides.append(f"{format_list(away, 3)} {'is' if len(away) == 1 else 'are'} not in the cluster: see ES_NODES")
    return Report(
        summary="; ".join([summary, *besides]),
        facts=facts,
        tables=(Table(name="nodes", columns=_COLUMNS, rows=sorted(rows, key=lambda row: -row["off_share"])),),
    )


def uneven_by_rules(state: EsState, found: Sequence[Pool]) -> Iterator[str]:
    """A sentence on each thing that shares do not show: rules that they follow, and moves that count as done."""
    passed = _passed_over(state, found)
    return _by_rules(state, found, passed, _kept(state, found, passed))


def _by_rules(
    state: EsState, found: Sequence[Pool], passed: Mapping[str, str], in_the_way: Mapping[str, str]
) -> Iterator[str]:
    if too_much := overfilled(state):
        yield too_much
    for why in dict.fromkeys(passed.values()):
        names = [name for name in passed if passed[name] == why]
        yield f"{format_list(names, 3)} {'takes' if len(names) == 1 else 'take'} no shards: {why}"
    heavy = [
        name
        for pool in found
        for name, over in zip(pool.names, bytes_on(pool, pool.layout.copies) > (1 + HEAVY) * _shares(pool), strict=True)
        if over
    ]
    if held := held_by_snapshot(state, heavy):
        yield held
    yield from of_no_index(state)
    filtered = list(_by_filters(state, found))
    yield from filtered
    told = {SNAPSHOT: held, "filter": filtered}
    yield from (text for decider, text in in_the_way.items() if not told.get(decider))
    yield from slowed(state)
    yield from _mounted(state)
    for pool in found:
        nodes, share = pool.layout.nodes, _shares(pool)
        if coarse := too_coarse(pool, (1 + HEAVY) * share):
            yield coarse.sentence
        takes = ~np.isin(np.arange(len(nodes)), list(pool.shut))
        inside = {zone: takes & (nodes.zone == n) for n, zone in enumerate(nodes.zones)}
        full = {
            zone: float(share[of].sum() / room) for zone, of in inside.items() if (room := nodes.total_bytes[of].sum())
        }
        if full and max(full.values()) - min(full.values()) > ZONES_APART:
            most, least = max(full, key=full.__getitem__), min(full, key=full.__getitem__)
            yield (
                f"awareness keeps zone {most} {full[most]:.0%} full and zone {least} {full[least]:.0%}, "
                f"which no move mends: to even that out, add nodes or disks to zone {most}"
            )
        if shut := sorted(pool.names[n] for n in pool.shut):
            yield (
                f"{format_list(shut, 3)} {'is' if len(shut) == 1 else 'are'} to be emptied, and left out here: "
                "see ES_ALLOCATION_EXCLUDES in `bdops es check`"
            )


def _passed_over(state: EsState, found: Iterable[Pool]) -> dict[str, str]:
    """The nodes that have less than their share and get no more, each with why."""
    aware_of, passed = Allocation(state).aware_of, dict[str, str]()
    for pool in found:
        light = bytes_on(pool, pool.layout.copies) < (1 - HEAVY) * _shares(pool)
        why = taking_nothing(state, aware_of, pool.layout.groups) if light.any() else {}
        passed |= {name: why[name] for n, name in enumerate(pool.names) if light[n] and name in why}
    return passed


def _kept(state: EsState, found: Sequence[Pool], passed: Mapping[str, str]) -> dict[str, str]:
    """A sentence for each rule that keeps nodes from their share of the bytes or of the shards, by its decider.

    What stops the whole balancer, and nodes that take nothing at all, are told by themselves.
    """
    told: dict[str, str] = {}
    movement: Movement | None = None
    for pool in () if balancer_stands(state) else found:
        inside = [n for n in range(len(pool.names)) if n not in pool.shut]
        share, shards = _shares(pool), shards_on(pool, pool.layout.copies)
        mean = float(shards[inside].mean()) if inside else 0.0
        measures = (
            ("bytes", bytes_on(pool, pool.layout.copies) - share, HEAVY * share),
            ("copies", shards - mean, np.full(len(shards), max(MORE_SHARDS, MORE_SHARDS_PART * mean))),
        )
        for by, off, allowed in measures:
            givers = {pool.names[n] for n in inside if off[n] > 0}
            takers = [pool.names[n] for n in inside if off[n] < 0 and pool.names[n] not in passed]
            beyond = np.abs(off) - allowed
            for n in sorted(inside, key=lambda n: -beyond[n])[:ASKED]:
                name = pool.names[n]
                if beyond[n] <= 0 or not takers or name in passed:
                    continue
                sides = ({name}, takers) if off[n] > 0 else (givers, [name])
                movement = movement or Movement(state)
                if no := kept(movement, *sides, float(beyond[n]), by=by):
                    told.setdefault(no.decider, f"{name} has too {'much' if off[n] > 0 else 'little'}, and {no.why}")
    return told


def _by_filters(state: EsState, found: Iterable[Pool]) -> Iterator[str]:
    """Filters of indices, where they hold much of the data and disks differ; and copies that lie against them."""
    disks = (pool.layout.nodes for pool in found)
    free = [f / t for of in disks for f, t in zip(of.usable_bytes, of.total_bytes, strict=True) if t]
    filters = {
        index.name: [
            f"{k}: {v}" for k, v in index.allocation.items() if v and k.startswith(FILTERS) and "._tier" not in k
        ]
        for index in state.indices or ()
        if index.allocation
    }
    sizes = copy_sizes(state) if any(filters.values()) else {}
    filtered = sum(size for (index, _), size in sizes.items() if filters.get(index))
    if free and max(free) - min(free) > ZONES_APART and filtered > FILTERED * sum(sizes.values()):
        counted = Counter(rule for rules in filters.values() for rule in rules).most_common()
        named = format_list((f"{rule} on {plural(count, 'index', 'indices')}" for rule, count in counted), 2)
        yield f"filters say which nodes may hold what ({named}), and no move evens disks out against them"
    rules = Allocation(state)
    places = cache(rules.places)
    placed = (s for s in settled_shards(state) if s.node and not s.search_only)
    if astray := [s.index for s in placed if s.node not in places(s.index)]:
        yield (
            f"{plural(len(astray), 'copy is on a node', 'copies are on nodes')} that the index's tier or filter rules "
            f"out ({format_list(sorted(set(astray)), 3)}), and may be missing from these figures"
        )


def _mounted(state: EsState) -> Iterator[str]:
    """Nodes with uneven numbers of shards that are mounted in part. These have no bytes, so no plan sees them."""
    rules = Allocation(state)
    # A node of the role `data` may be in the frozen tier too, but has no cache unless it is given one.
    meant = {name for name, its in roles(state).items() if MOUNTING.intersection(its or ())} - rules.barred
    places = {index.name: rules.places(index.name) & meant for index in state.indices or () if index.partial}
    held: dict[frozenset[str], Counter[str | None]] = defaultdict(Counter)
    for shard in settled_shards(state) if places else ():
        if places.get(shard.index):
            held[places[shard.index]][shard.node] += 1
    for nodes, counts in held.items():
        most, least = max(sorted(nodes), key=counts.__getitem__), min(sorted(nodes), key=counts.__getitem__)
        if counts[most] - counts[least] > max(1, MOUNTED_APART * counts[most]):
            # The roles tell the product where no version is known: OpenSearch has no frozen tier.
            why = (
                f"Elasticsearch evens them out itself. Does it not? `_cluster/allocation/explain` of a copy on {most} "
                "says why. By hand"
                if "data_frozen" in (roles(state)[most] or ())
                else "OpenSearch may leave them so where it has data nodes too"
            )
            yield (
                f"shards of mounted snapshots are uneven ({most} has {counts[most]}, {least} has {counts[least]}), and "
                f"no plan counts them. {why}: `bdops es reroute move`"
            )


def _no_place_for_primaries(state: EsState, name: str, pool: Pool) -> bool:
    """Whether each node that should take primaries of this one has a copy of all of them."""
    primaries = _primaries_by_node(state)
    takers = {n for n in pool.names if len(primaries.get(n, ())) <= len(primaries[name]) - MORE_PRIMARIES_IF_ASKED}
    return bool(takers) and all(takers <= holders for holders in primaries[name])


@per_state
def _primaries_by_node(state: EsState) -> Mapping[str | None, Sequence[set[str | None]]]:
    """Return, for each primary on each node, all nodes that hold a copy of that shard."""
    primaries: dict[str | None, list[set[str | None]]] = {}
    for copies in group_by(settled_shards(state), lambda s: (s.index, s.shard)).values():
        for primary in (s for s in copies if s.primary):
            primaries.setdefault(primary.node, []).append({s.node for s in copies})
    return primaries


def _many_primaries(state: EsState, found: Iterable[Pool]) -> Iterator[tuple[str, Pool, str]]:
    """The nodes of whose copies far more are primaries than of the others' in their pool, each with its numbers."""
    assert state.settings is not None
    asked = (state.settings.value(PREFER_PRIMARY) or "").lower() == "true"
    more = MORE_PRIMARIES_IF_ASKED if asked else MORE_PRIMARIES
    placed = [s for s in settled_shards(state) if s.node]
    held, primaries = Counter(s.node for s in placed), Counter(s.node for s in placed if s.primary)
    for pool in found:
        every, copies = sum(primaries[name] for name in pool.names), sum(held[name] for name in pool.names)
        for name in pool.names:
            if not (elsewhere := copies - held[name]):
                continue
            part = held[name] * (every - primaries[name]) / elsewhere
            if primaries[name] >= max(MANY_PRIMARIES * part, part + more):
                yield name, pool, f"{name} has {primaries[name]} of {every}"


def _larger_copies(state: EsState) -> str | None:
    """The nodes on which copies are far larger than others of the same shards, by a good part of the disk."""
    started = {(s.index, s.shard, s.node) for s in state.shards or () if s.is_active}
    sizes = [z for z in state.sizes or () if (z.index, z.shard, z.node) in started and z.store_bytes]
    least = {(z.index, z.shard): z.store_bytes for z in sorted(sizes, key=lambda z: -z.store_bytes)}
    more: dict[str, Counter[str]] = defaultdict(Counter)
    for z in sizes:
        if z.store_bytes >= LARGER * least[z.index, z.shard]:
            more[z.node][z.index] += z.store_bytes - least[z.index, z.shard]
    nodes = [
        f"{s.name} ({format_size(of.total())} more, most in {of.most_common(1)[0][0]})"
        for s in state.servers or ()
        if s.disks and (of := more[s.name]).total() > HEAVY * sum(d.total_bytes for d in devices(s))
    ]
    if not nodes:
        return None
    return (
        f"the same shards take less room elsewhere than on {format_list(nodes, 3)}. A merge that runs, "
        f"deleted documents, "
        "or files that a scroll or a snapshot holds do that: compare the copies (`GET _cat/segments/INDEX?v`) before "
        "you move any. The bytes below count each shard as its largest copy"
    )


def _shares(pool: Pool) -> NDArray[np.float64]:
    """The bytes that each node should hold."""
    layout, request = pool.layout, Request(exclude=pool.shut, repair_zones=False)
    return even_shares(layout, request, domains(layout, request), layout.size_bytes, by_capacity=True)


_COLUMNS = (
    Column("node"),
    Column("disk_used_percent", "disk", "%"),
    Column("bytes", "", "bytes"),
    Column("off_share", "off its share", "%"),
    Column("shards"),
    Column("shards_weigh", "shards weigh"),
    Column("bytes_weigh", "bytes weigh"),
    Column("weight", "together"),
    Column("wants_away", "to move away"),
    Column("why"),
)


def _rows(pool: Pool, by: Factors, undesired: Mapping[str, int] | None) -> Iterator[dict[str, Any]]:
    layout, share = pool.layout, _shares(pool)
    shards, held = shards_on(pool, layout.copies), bytes_on(pool, layout.copies)
    weight = by.of_nodes(pool, layout.copies)
    nodes = layout.nodes
    usual = float(np.median(nodes.total_bytes)) if pool.disks_differ and not by.byte else 0.0
    coarse = too_coarse(pool, (1 + HEAVY) * share)
    for n, name in enumerate(pool.names):
        total, free = int(nodes.total_bytes[n]), int(nodes.usable_bytes[n])
        off = float(held[n] / share[n] - 1) if share[n] else 0.0
        yield {
            "node": name,
            "disk_used_percent": round(100 * (1 - free / total), 1) if total else None,
            "bytes": int(held[n]),
            "off_share": round(100 * off, 1),
            "shards": int(shards[n]),
            "shards_weigh": round(by.shard * float(shards[n]), 1),
            "bytes_weigh": round(by.byte * float(held[n]), 1),
            "weight": round(float(weight[n]), 1),
            "wants_away": None if undesired is None else undesired.get(name, 0),
            "why": _by_its_disks(off, total, usual)
            or (coarse and coarse.nodes.get(name))
            or _why(off, float(held[n] - held.mean()), float(shards[n] - shards.mean()), by)
            if abs(off) > HEAVY
            else "",
        }


def _by_its_disks(off: float, total: int, usual: float) -> str | None:
    """Where the size of a node's disks, against the `usual` one, explains why it is `off` its share."""
    if not usual or not total or (usual / total - 1) * np.sign(off) < abs(off) / 2:
        return None
    return (
        f"it has {format_size(total)} of disk where others have {format_size(usual)}, "
        "and Elasticsearch does not go by the size of disks"
    )


def _why(off: float, more_bytes: float, more_shards: float, by: Factors) -> str:
    """Why a node may be `off` its share of the bytes; it has so many bytes and shards more than the mean."""
    if not by.byte:
        if more_shards * off > 0 and abs(more_shards) > by.threshold:
            return f"it has {abs(more_shards):.0f} {'more' if off > 0 else 'fewer'} shards than the others on average"
        return "bytes do not count in this version"
    if more_bytes * off <= 0:
        return "bytes are made even, whatever the size of the disks"
    more_weight = by.shard * more_shards + by.byte * more_bytes
    if abs(more_weight) > by.threshold * (by.shard + by.index):
        return f"too {'heavy' if more_weight > 0 else 'light'}: shards should move"
    if more_bytes * more_shards < 0:
        return f"{abs(more_shards):.0f} {'fewer' if off > 0 else 'more'} shards make up for it"
    return "it is less than one shard weighs"


def _sum_in_words(by: Factors) -> str:
    if not by.byte:
        return "the number of shards alone; bytes do not count in this version"
    return f"one sum of shards and bytes, in which a shard counts as much as {format_size(by.shard / by.byte)}"


def _on_their_way(state: EsState) -> str | None:
    """The moves that run. With more at once than its default the balancer overshoots (Elasticsearch's issue 87279)."""
    assert state.settings is not None
    coming = Counter(s.relocating_to for s in state.shards or () if s.relocating_to)
    if not (count := coming.total()):
        return None
    text = f"{plural(count, 'copy', 'copies')}, counted where {'it goes' if count == 1 else 'they go'}"
    most = int(state.settings.value(AT_ONCE) or USUAL_AT_ONCE)
    if count > USUAL_AT_ONCE and not 0 <= most <= USUAL_AT_ONCE:
        text += f". Does that never end? {AT_ONCE} is {most}, which causes needless moves: set it to `null`"
    elif both := sorted({s.node for s in state.shards or () if s.relocating_to and s.node in coming and s.node}):
        text += (
            f". {format_list(both, 3)} both {'gives and takes' if len(both) == 1 else 'give and take'}: each index is "
            "evened out too, so even nodes swap copies. So do plans of `bdops es rebalance`. Does it never end? "
            f"Raise `cluster.routing.allocation.balance.threshold` (now {factors(state.settings).threshold:g}). "
            "Moves that a watermark or a filter forces go on"
        )
    ((node, at_once),) = coming.most_common(1)
    limit = int(next(filter(None, map(state.settings.value, INTO_A_NODE)), USUAL_AT_ONCE))
    if at_once > 2 * limit:  # A few more do no harm, and `--slots` asks for them.
        text += (
            f". {at_once} go to {node} at once, where Elasticsearch itself sends {limit}. Moves that are ordered by "
            "`_cluster/reroute` keep no limit: order a few at a time, as `bdops es rebalance` does"
        )
    return text


def _failed_moves(state: EsState) -> str | None:
    """Moves that fail again and again; where that is not told, how to see it."""
    if failing := failing_moves(state):
        return f"{format_list((f'{s.name} {s.failed_moves} times' for s in failing), 3)}: {AFTER_FAILED_MOVES}"
    if untold := sorted({s.relocating_to for s in state.shards or () if s.relocating_to and s.failed_moves is None}):
        return (
            "not told by this version. Do the same moves begin again and again? Then see the log of "
            f"{format_list(untold, 3)}: `bdops es log`"
        )
    return None


def _held_back(state: EsState) -> str | None:
    """What stops Elasticsearch's balancer in the whole cluster; None: nothing that is known."""
    assert state.settings is not None
    if stands := balancer_stands(state):
        return stands
    # Its constraint outweighs the number of shards (OpenSearch's issue 17373).
    first = (state.settings.value(PREFER_PRIMARY) or "").lower() == "true"
    return f"evens out primaries first, and may leave the rest so: {PREFER_PRIMARY} is true" if first else None


def _summary(uneven: list[dict[str, Any]], count: int, then: str) -> str:
    if not uneven:
        return f"{plural(count, 'node')}, all within {HEAVY:.0%} of their share of the bytes"
    many = f"{len(uneven)} of {plural(count, 'node')} {'is' if len(uneven) == 1 else 'are'}"
    return f"{many} more than {HEAVY:.0%} off their share of the bytes, and Elasticsearch {then}"
