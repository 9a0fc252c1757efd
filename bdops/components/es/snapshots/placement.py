"""The gate of a restore into place, and where its shards may lie. Pure.

Elasticsearch looks for nodes only after it has given up the live index. A no is final: the shard stays without
a node even when the cause is gone (`RestoreInProgressAllocationDecider`). A shard that still has a copy on a disk is
restored there, whatever the rules say (`PrimaryShardAllocator`).
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.shard_limit import open_copies, shard_limit
from bdops.components.es.state import EsState
from bdops.core.gate import Permission, Reason
from bdops.snapshots.pre_restore import NOT_SAVED

NO_NODE = "ES_RESTORE_NO_NODE"
SHARD_LIMIT = "ES_RESTORE_SHARD_LIMIT"
UNAVAILABLE_SHARDS = "ES_RESTORE_UNAVAILABLE_SHARDS"
POLICY = "ES_RESTORE_POLICY"
PARTIAL = "ES_RESTORE_PARTIAL"
RULES = {
    UNAVAILABLE_SHARDS: "a restore overwrites shards that have no active primary, and so cannot be saved",
    POLICY: "after a restore, a lifecycle policy may delete restored indices, live indices or snapshots",
    PARTIAL: "the snapshot lacks shards of an index, which would be restored empty",
    NO_NODE: "no node may take the shards of an index that is restored into place, so it would be left red",
    SHARD_LIMIT: "`cluster.max_shards_per_node` would refuse a restore after live indices are closed or deleted",
}
_FILTERS = ("require", "include", "exclude")


def no_node(state: EsState, indices: Iterable[str]) -> Iterator[Reason]:
    """Only what is sure: a restore is needed most where little can be read."""
    allocation, by_cause = Allocation(state), defaultdict(list)
    for name in indices:
        if no := allocation.against_restore(name):
            by_cause[no.why].append(name)
    for why, names in by_cause.items():
        yield _no(NO_NODE, names, f"it would be left red, as no node may take a restored shard: {why}")


def over_limit(state: EsState, indices: Collection[str], new_shards: Mapping[str, int]) -> Iterator[Reason]:
    """The limit holds only for indices that are made anew. Their replicas are not told, so the live ones count."""
    replicas = {index.name: index.replicas for index in state.indices or ()}
    new = {name: new_shards[name] * (1 + replicas.get(name, 0)) for name in indices if name in new_shards}
    most, needed = shard_limit(state), open_copies(state, set(indices)) + sum(new.values())
    if new and most and needed > most:
        harm = f"there would be {needed} shards or more, and `cluster.max_shards_per_node` allows {most}: raise it"
        yield _no(SHARD_LIMIT, new, harm)


def unsaved(whole: Iterable[str], saved: Iterable[str]) -> Iterator[Reason]:
    """An index that was red at the plan is not saved first. Its node may be back, with newer data."""
    if back := sorted(set(whole).difference(saved)):
        yield _no(NOT_SAVED, back, "it was red when this was planned, so no snapshot saves it. It is back: plan again")


def _no(rule: str, indices: Iterable[str], harm: str) -> Reason:
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(indices), harm=harm, acceptable=True)


def kept_settings(allocation: Mapping[str, Any], *, same_shards: bool) -> dict[str, Any]:
    """What a live index keeps of its `index.routing.allocation`. The snapshot's may name nodes that are gone."""
    kept = (*_FILTERS, "total_shards_per_node") if same_shards else _FILTERS
    return {f"index.routing.allocation.{name}": allocation[name] for name in kept if allocation.get(name)}
