"""What fills the disks, and what helps: by the sizes of shards, where they are told. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator

from bdops.components.es.checks.common import LOST
from bdops.components.es.facts.devices import devices
from bdops.components.es.facts.lookups import bytes_by_node, shard_holders, shards_by_node
from bdops.components.es.facts.movement import SNAPSHOT, Movement, kept
from bdops.components.es.facts.nodes import data_roles, holds_data, is_opensearch, not_joined, only_frozen, roles
from bdops.components.es.facts.shard_copies import bytes_to_come
from bdops.components.es.facts.stale_settings import ENABLE, cluster_filters
from bdops.components.es.facts.suggestions import cancel_command
from bdops.components.es.facts.watermarks import Watermarks, heeded
from bdops.components.es.state import EsState, Server
from bdops.core.units import format_list, format_size, plural

USUAL_AT_ONCE = 2
"""Moves that Elasticsearch runs into a node, and for balance in the cluster, unless it is told otherwise."""
INTO_A_NODE = tuple(f"cluster.routing.allocation.node_concurrent_{name}recoveries" for name in ("incoming_", ""))
_HEADROOM = 200 * 2**30, 150 * 2**30, 100 * 2**30
"""So much free is enough for Elasticsearch from 8.5 on, whatever the share (`max_headroom` of low, high, flood)."""
_MOSTLY = 0.6
"""Below this part of what is used, shards are not what fills a disk."""
_MUCH_DELETED = 0.25
"""More than this of an index is unusual (`index.merge.policy.deletes_pct_allowed` is 20 or 33)."""


def make_room(state: EsState, marks: Watermarks, full: Collection[str]) -> str:
    """The steps for these nodes, which are over a watermark."""
    known = roles(state)
    servers = [s for s in state.servers or () if s.name in full and s.disks and holds_data(known.get(s.name))]
    if not servers:
        return (
            f"make room on {format_list(full, 4)}, which holds no shards: delete logs and heap dumps (`du` finds them)"
        )
    if all(only_frozen(known.get(s.name)) for s in servers):
        return (
            f"most of the disk of {format_list([s.name for s in servers], 4)} is a cache of what is "
            f"mounted from snapshots: "
            "let it have less than the disk (OpenSearch: `node.search.cache.size: 80%`; Elasticsearch: "
            "`xpack.searchable.snapshot.shared_cache.size`), and restart node by node, which empties it"
        )
    if out := [s for s in not_joined(state) if s in servers]:
        inside = [name for name in full if name not in {s.name for s in out}]
        rest = [f"for {format_list(inside, 4)}: {make_room(state, marks, inside)}"] if inside else []
        return "; ".join((_out_of_the_cluster(out), *rest))
    if _all_have_room(state, marks) and (enough := _enough_is_free(marks, servers)):
        return enough
    if little := _little_data(state, marks):
        return "; ".join((little, *_other_files(state, servers), "delete no files below `path.data`"))
    if all(_is_empty(state, s) for s in servers):
        useless = "no shard of an open index is there, so deleting those frees nothing"
        return "; ".join((*_other_files(state, servers), useless, "delete no files below `path.data`"))
    return "; ".join(
        (
            *_other_files(state, servers),
            *([too_much] if (too_much := overfilled(state)) else _leaving(state, servers)),
            *_largest(state, servers),
            *_elsewhere(state, marks, servers),
            "delete no files below `path.data`",
        )
    )


def _out_of_the_cluster(servers: Collection[Server]) -> str:
    return (
        f"{format_list([s.name for s in servers], 4)} {'is' if len(servers) == 1 else 'are'} not in the "
        f"cluster (ES_NODES), "
        "so no shard moves away, and deleting an index frees nothing there: move old logs and heap dumps away, or "
        "enlarge the disk. Delete no files below `path.data`"
    )


def _all_have_room(state: EsState, marks: Watermarks) -> bool:
    """Whether watermarks in bytes block nobody: they hold for all nodes, and ask more of a small disk than a share."""
    known, servers = roles(state), {s.name: s for s in state.servers or ()}
    # Frozen nodes have a watermark of their own, where there is one.
    names = [n for n, its in known.items() if holds_data(its) and not (marks.frozen and only_frozen(its))]
    disks = [servers[n].disks if n in servers else None for n in names]
    least = _HEADROOM[0]
    return all(
        told and all(min(d.available_bytes, marks.low.free_needed_bytes(d.total_bytes)) >= least for d in told)
        for told in disks
    )


def _enough_is_free(marks: Watermarks, servers: Collection[Server]) -> str | None:
    """What helps where 15 % of a disk are terabytes, which versions without a headroom keep empty; None elsewhere."""
    disks = [d for s in servers for d in s.disks or () if marks.low.is_exceeded_by(d)]
    by_share = marks.low.used_percent is not None and marks.low.headroom_bytes is None
    if not by_share or not disks or any(d.available_bytes < _HEADROOM[0] for d in disks):
        return None
    low, high, flood = (f"`{size // 2**30}gb`" for size in _HEADROOM)
    return (
        f"{format_size(min(d.available_bytes for d in disks))} free are enough: set the watermarks in bytes, all in "
        f"one request (`cluster.routing.allocation.disk.watermark.low` {low}, `.high` {high}, `.flood_stage` {flood})"
    )


_LITTLE = 40 * 2**30
"""With so much free, and shards of a third of that, a disk that other programs fill is no danger yet."""


def _little_data(state: EsState, marks: Watermarks) -> str | None:
    """What helps on large disks that belong to other programs, where a share of them is more than all shards have."""
    known = roles(state)
    for server in state.servers or ():
        if holds_data(known.get(server.name)):
            held, free = _held(state, server), min((d.available_bytes for d in server.disks or ()), default=0)
            if held is None or free < max(_LITTLE, 3 * held):
                return None
    if marks.low.used_percent is None:
        return None
    return (
        "the shards have little, and far more is free: set the watermarks in bytes, all in one request "
        "(`cluster.routing.allocation.disk.watermark.low` `20gb`, `.high` `15gb`, `.flood_stage` `10gb`)"
    )


def _held(state: EsState, server: Server) -> int | None:
    """The bytes of a node's shards; None: not told."""
    return bytes_by_node(state).get(server.name)


def _is_empty(state: EsState, server: Server) -> bool:
    """Whether it is known that a node has no shard, while others have some."""
    holders = shard_holders(state)
    return bool(state.sizes and holders) and server.name not in holders and _held(state, server) is None


def _other_files(state: EsState, servers: Collection[Server]) -> Iterator[str]:
    found = []
    for server in servers:
        used = sum(d.total_bytes - d.available_bytes for d in devices(server))
        held = 0 if _is_empty(state, server) else _held(state, server)
        if held is not None and held < _MOSTLY * used:
            found.append(f"{server.name} (shards have {format_size(held)} of {format_size(used)})")
    if found:
        yield (
            f"see what else is on the disk of {format_list(found, 3)} by `du`. Logs, heap dumps and other "
            f"programs may go. "
            f"{_TRANSACTIONS if _lacks_copies(state) else ''}"
            "If `du` finds no more either, deleted files are still open (`lsof +L1`), until the program that has them "
            "is restarted"
        )


_TRANSACTIONS = (
    "Delete no `translog` folder: these grow while replicas are away, and shrink once they are there again "
    "(ES_UNASSIGNED_SHARDS), or given up by `number_of_replicas`. "
)


def _lacks_copies(state: EsState) -> bool:
    return any(not s.primary and not s.is_active for s in state.shards or ())


def overfilled(state: EsState) -> str | None:
    """A sentence on nodes that the running moves will take over the high watermark; None where there is none.

    Some versions look at each move by itself, so that several do not fit together (OpenSearch's issue 5386).
    """
    if not (full := filled_by_moves(state)):
        return None
    one = next(s for s in state.shards or () if s.relocating_to in full)
    return (
        f"the moves that run will fill "
        f"{format_list((f'{name} ({used:.0%})' for name, used in full.items()), 3)}, over the "
        "high watermark: make room there, or end some "
        f"(`{cancel_command(one.index, one.shard, one.relocating_to)}`){_many_at_once(state)}"
    )


def _many_at_once(state: EsState) -> str:
    """A sentence on a raised limit of moves into a node, by which cancelled ones begin again."""
    for name in INTO_A_NODE:
        if state.settings and (most := state.settings.value(name)):
            return f". `{name}` is {most}: set it to {USUAL_AT_ONCE} first" if int(most) > USUAL_AT_ONCE else ""
    return ""


def filled_by_moves(state: EsState) -> dict[str, float]:
    """The nodes that grow by moves and end over the high watermark, each with how full it will be (0.93)."""
    marks, coming = heeded(state.settings), bytes_to_come(state)
    found = {}
    for server in state.servers or ():
        disks = devices(server)
        total, free = sum(d.total_bytes for d in disks), sum(d.available_bytes for d in disks) - coming[server.name]
        grows = total and coming[server.name] > 0
        if marks and grows and free < sum(marks.high.free_needed_bytes(d.total_bytes) for d in disks):
            found[server.name] = min(1 - free / total, 1.0)
    return found


def _leaving(state: EsState, servers: Collection[Server]) -> Iterator[str]:
    """Moves that make room already. Large shards take hours at the default pace, and few move at a time."""
    names = {s.name for s in servers}
    sources = [s.node for s in state.shards or () if s.relocating_to and s.relocating_to not in names]
    if leaving := [node for node in sources if node and node in names]:
        yield (
            f"{plural(len(leaving), 'shard is', 'shards are')} moving off "
            f"{format_list(dict.fromkeys(leaving), 3)} now, "
            "which makes room. Too slow (`GET _cat/recovery?active_only`)? Raise `indices.recovery.max_bytes_per_sec`, "
            "and below the high watermark `cluster.routing.allocation.cluster_concurrent_rebalance`, while disks and "
            "network keep up"
        )


def _largest(state: EsState, servers: Collection[Server]) -> Iterator[str]:
    names = {s.name for s in servers}
    there: Counter[str] = Counter()
    for size in state.sizes or ():
        if size.node in names:
            there[size.index] += size.store_bytes
    most = [f"{index} {format_size(held)}" for index, held in there.most_common(3)]
    told = f" (largest there: {', '.join(most)})" if most else ""
    yield (
        f"delete whole indices that nobody needs{told}, for deleted documents free nothing at first; or lower "
        f"`number_of_replicas`{_expanding(state, there)}, but not to 0: one broken disk then loses data. If you "
        f"delete indices, {LOST}"
    )
    yield from _deleted(state, [index for index, _ in there.most_common(3)])
    if state.lifecycle and state.lifecycle.left_out:
        yield f"no policy deletes {format_list(state.lifecycle.left_out, 3)}: are they still needed? See ES_LIFECYCLE"
    if state.health and state.health.status == "red" and is_opensearch(state):
        yield "do not wait for the policies: OpenSearch runs none while ES_STATUS is red"


def _expanding(state: EsState, names: Collection[str]) -> str:
    """The indices that would at once have their replicas again."""
    own = [i.name for i in state.indices or () if i.name in names and i.auto_expand != "false"]
    return f" (of {format_list(own, 3)} only with `index.auto_expand_replicas: false`)" if own else ""


def _deleted(state: EsState, names: Collection[str]) -> Iterator[str]:
    """What helps a large index of which a good part is deleted: so many are merged away late, or never."""
    for name in names:
        copies = [z for z in state.sizes or () if z.index == name]
        deleted, all_of_them = sum(z.deleted for z in copies), sum(z.docs + z.deleted for z in copies)
        if deleted > _MUCH_DELETED * all_of_them:
            yield (
                f"{100 * deleted / all_of_them:.0f} % of the documents of {name} are deleted, and still there: `POST "
                f"{name}/_forcemerge?only_expunge_deletes=true` frees their room, in a quiet hour and with 20 GiB free"
            )


def _elsewhere(state: EsState, marks: Watermarks, servers: Collection[Server]) -> Iterator[str]:
    """Whether nodes of the same kind have room, so that shards can move, or new nodes or disks are needed."""
    known = roles(state)
    kinds = {data_roles(known.get(s.name) or ()) for s in servers}
    # One that is being drained, or is outside the cluster, takes nothing.
    drained = (left.nodes for left in cluster_filters(state) if left.excludes)
    names = {s.name for s in (*servers, *not_joined(state))}.union(*drained)
    names |= filled_by_moves(state).keys()
    free = [
        s.name
        for s in state.servers or ()
        if s.name not in names
        and s.disks
        and data_roles(known.get(s.name) or ()) in kinds
        and not any(marks.low.is_exceeded_by(d) for d in s.disks)
    ]
    enabled = (state.settings.value(ENABLE) if state.settings else None) or "all"
    have_room = f"{format_list(free, 3)} {'has' if len(free) == 1 else 'have'} room"
    if not free:
        yield "add nodes or larger disks: no other node is known to have room"
    elif enabled != "all":
        yield (
            f"{have_room}, and shards do not move there while `{ENABLE}` is {enabled}: once no restart is under way, "
            "set it to `null`"
        )
    elif marks.enabled and (why := _pinned(state, marks, servers, free)):
        yield f"{have_room}, but {why}"
    elif marks.enabled:
        yield (
            f"{have_room}, and over the high watermark shards move there by themselves: if none does, see "
            "ES_ALLOCATION_SETTINGS and ES_ALLOCATION_EXCLUDES"
        )


def _pinned(state: EsState, marks: Watermarks, servers: Collection[Server], free: Collection[str]) -> str | None:
    """The rule that keeps a node over the high watermark, though these others have room; None: there is none."""
    for server in servers:
        over = sum(max(0, marks.high.free_needed_bytes(d.total_bytes) - d.available_bytes) for d in devices(server))
        if not over or any(s.relocating_to for s in shards_by_node(state).get(server.name, ())):
            continue
        wanted, by = (over, "bytes") if state.sizes else (1, "copies")
        no = kept(Movement(state), {server.name}, free, wanted, by=by, forced=True)
        return f"on {server.name} {no.why}" if no and no.decider != SNAPSHOT else None
    return None


def small_shards(state: EsState) -> str | None:
    """What most shards are, where they are many and small: an average that says which indices to merge."""
    if not state.sizes:
        return None
    small = [z for z in state.sizes if z.store_bytes < 2**30]
    if 2 * len(small) < len(state.sizes):
        return None
    series = Counter(z.index.rstrip("0123456789.-_") or z.index for z in small)
    most = format_list([f"{name}* ({plural(count, 'shard')})" for name, count in series.most_common(3)])
    return f"{len(small)} of {plural(len(state.sizes), 'shard')} have less than 1 GiB, most of them {most}"
