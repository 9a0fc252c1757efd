"""The gate of a restore in place, and the allocation settings that restored indices get.

Elasticsearch only looks for nodes after it has given up the live index, and a refusal is final: the shard stays
unassigned even when the cause is gone (`RestoreInProgressAllocationDecider`). A shard with a copy on disk is restored
there regardless of the deciders (`PrimaryShardAllocator`).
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
    NO_NODE: "no node accepts the shards of an index that is restored in place, so it would be left red",
    SHARD_LIMIT: "`cluster.max_shards_per_node` would refuse a restore after live indices are closed or deleted",
}
_FILTERS = ("require", "include", "exclude")


def no_node(state: EsState, indices: Iterable[str]) -> Iterator[Reason]:
    """Yield only certain refusals, because a restore is needed most when little can be read."""
    allocation, by_cause = Allocation(state), defaultdict(list)
    for name in indices:
        if refusal := allocation.against_restore(name):
            by_cause[refusal.why].append(name)
    for why, names in by_cause.items():
        yield _refusal(NO_NODE, names, f"it would be left red, because no node accepts a restored shard: {why}")


def over_limit(state: EsState, indices: Collection[str], new_shards: Mapping[str, int]) -> Iterator[Reason]:
    """Check the shard limit for newly created indices. Their replica counts are unknown, so the live ones are used."""
    replicas = {index.name: index.replicas for index in state.indices or ()}
    new = {name: new_shards[name] * (1 + replicas.get(name, 0)) for name in indices if name in new_shards}
    limit, needed = shard_limit(state), open_copies(state, set(indices)) + sum(new.values())
    if new and limit and needed > limit:
        harm = f"there would be {needed} shards or more, and `cluster.max_shards_per_node` allows {limit}: raise it"
        yield _refusal(SHARD_LIMIT, new, harm)


def unsaved(available: Iterable[str], saved: Iterable[str]) -> Iterator[Reason]:
    """Refuse to overwrite an index that was red at planning time and is back.

    It is not saved, and may have newer data.
    """
    if back := sorted(set(available).difference(saved)):
        yield _refusal(
            NOT_SAVED, back, "it was red when this was planned, so no snapshot saves it. It is back: plan again"
        )


def _refusal(rule: str, indices: Iterable[str], harm: str) -> Reason:
    return Reason(rule=rule, verdict=Permission.REFUSE, objects=tuple(indices), harm=harm, acceptable=True)


def kept_settings(allocation: Mapping[str, Any], *, same_shards: bool) -> dict[str, Any]:
    """Return the allocation settings that a live index keeps. The snapshot's may name nodes that are gone."""
    kept = (*_FILTERS, "total_shards_per_node") if same_shards else _FILTERS
    return {f"index.routing.allocation.{name}": allocation[name] for name in kept if allocation.get(name)}
