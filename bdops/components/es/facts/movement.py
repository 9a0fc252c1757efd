"""Decides whether a started shard copy can relocate. Drains, rebalances, `why-uneven` and checks all use it.

`allocation` has the deciders that apply to any copy. This module adds those for relocations (enable, throttling,
max_retry, snapshot_in_progress, node_version, node_shutdown, the limit of primaries), and those for the balancer
(cluster_rebalance, concurrent_rebalance, rebalance_only_when_active).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from functools import cached_property

from bdops.checks.advice import Advice
from bdops.components.es.facts.allocation import CLUSTER, INDEX, MAX_RETRIES, Allocation, Refusal
from bdops.components.es.facts.deciders import REMEDIES, SNAPSHOT
from bdops.components.es.facts.nodes import version_keys
from bdops.components.es.facts.pinned_shards import shards_being_snapshotted
from bdops.components.es.facts.shard_copies import by_shard, copy_sizes, settled_copies
from bdops.components.es.facts.shutdowns import effective_shutdowns
from bdops.components.es.facts.stale_settings import ENABLE, INDEX_ENABLE, INDEX_REBALANCE, REBALANCE
from bdops.components.es.facts.watermarks import parse_bytes
from bdops.components.es.state import ClusterSettings, EsState, Shard
from bdops.core.indexes import group_by
from bdops.core.units import format_list, plural

ALLOW_REBALANCE = f"{CLUSTER}allow_rebalance"
CONCURRENT_REBALANCE = f"{CLUSTER}cluster_concurrent_rebalance"
RECOVERY_RATE = "indices.recovery.max_bytes_per_sec"
ALL_NODES_HAVE_A_COPY = Refusal("same_shard", "every other node has a copy")
_PRIMARIES = "total_primary_shards_per_node"
_LOW_RATE = 5 * 2**20
"""In bytes per second, an eighth of the default."""


def describe_refusal(refusal: Refusal) -> str:
    """Describe a refusal, followed by its remedy. The text has no final period."""
    remedy = REMEDIES.get(refusal.decider)
    return f"{refusal.why}. {remedy.render()}".removesuffix(".") if remedy else refusal.why


def are_moves_exhausted(shard: Shard) -> bool:
    """Return whether the copy's relocations have failed so often that even an explicit move is refused."""
    return shard.state == "STARTED" and (shard.failed_moves or 0) >= MAX_RETRIES


class Movement:
    """The relocation rules of one state. A relocating copy counts at its target."""

    def __init__(self, state: EsState) -> None:
        self.shards, copies = settled_copies(state)
        self.rules = Allocation(replace(state, shards=self.shards))
        self._settings = state.settings or ClusterSettings()
        self._index_settings = {i.name: i.allocation for i in state.indices or ()}
        self._versions = version_keys(state)
        self._marked = {mark.node for mark in effective_shutdowns(state) if mark.type != "RESTART"}
        self._snapshotting = shards_being_snapshotted(state, [m.name for m in state.members or ()])
        self._no_slots = _zero_concurrency(state)
        self._max_primaries = int(self._settings.value(CLUSTER + _PRIMARIES) or 0)
        self._added: Counter[tuple[str | None, str | None]] = Counter()
        self._copies = {False: copies, True: by_shard(self.shards, search_only=True)}
        self._placed: dict[tuple[bool, str, int], list[Shard]] = {}
        self._state = state
        self._nodes_differ = bool(self._marked) or len(set(self._versions.values())) > 1 or self._max_primaries > 0

    @cached_property
    def sizes(self) -> Mapping[tuple[str, int], int]:

        return copy_sizes(self._state)

    @cached_property
    def _primaries(self) -> Counter[tuple[str | None, str | None]]:
        """Count the primaries by (index, node), and by (None, node) for all indices. `_added` has later placements."""
        return Counter(key for s in self.shards if s.primary for key in ((s.index, s.node), (None, s.node)))

    def others(self, shard: Shard) -> list[Shard]:
        """Return the other copies of one of `shards`, at their simulated places."""
        copies = self._copies[shard.search_only][shard.index, shard.shard]
        return [s for s in self._placed.get((shard.search_only, shard.index, shard.shard), copies) if s is not shard]

    def stays(self, shard: Shard) -> Refusal | None:
        """Return why the cluster will not move this copy until an operator acts, or None."""
        if are_moves_exhausted(shard):
            return Refusal("max_retry", f"relocations have failed {MAX_RETRIES} times and are not retried")
        return self._disabled(shard, INDEX_ENABLE, ENABLE) or self._no_slots

    def waits(self, shard: Shard) -> Refusal | None:
        """Return why this copy cannot move at the moment, or None."""
        if (f"{shard.index}[{shard.shard}]", shard.node) in self._snapshotting:
            return Refusal(SNAPSHOT, "a running snapshot has yet to write it")
        return None

    def unbalanced(self, shard: Shard) -> Refusal | None:
        """Return why the balancer skips this copy, although a watermark or a filter would move it."""
        if not all(s.is_active for s in self.others(shard)):
            return Refusal(
                "rebalance_only_when_active", f"another copy of {shard.index}[{shard.shard}] has not started"
            )
        return self._disabled(shard, INDEX_REBALANCE, REBALANCE)

    def answers(self, shard: Shard, nodes: Collection[str]) -> dict[str, Refusal | None]:
        """Return the refusal, or None, of each of these nodes that holds no other copy of the shard."""
        rest = self.others(shard)
        refusals = self.rules.answers(shard, rest, nodes)
        if not self._nodes_differ and INDEX + _PRIMARIES not in self._index_settings.get(shard.index, {}):
            return refusals
        source = next((s.node for s in (shard, *rest) if s.primary), None) or shard.node
        return {
            node: refusal if refusal and refusal.sure else self._node_refusal(shard, node, source) or refusal
            for node, refusal in refusals.items()
        }

    def kept_out(self, name: str) -> Refusal | None:
        """Return why a shard of this index cannot get a copy onto the nodes that the index requires, or None."""
        places = self.rules.places(name)
        for (index, _), copies in self._copies[False].items():
            outside = [s for s in copies if s.node and s.node not in places] if index == name else []
            if outside and not places:
                return self.rules.reason_to_leave(copies, outside[0].node or "")
            refusals = [self.stays(s) or refusal for s in outside for refusal in self.answers(s, places).values()]
            if refusals and all(refusal and refusal.sure for refusal in refusals):
                return refusals[0]
        return None

    def place(self, shard: Shard, node: str | None) -> None:
        """Count one of `shards` on this node from now on. None drops the copy."""
        rest = self.others(shard)
        if node:
            self.rules.place(shard, node)
            self._added.update([(shard.index, node), (None, node)] if shard.primary else [])
            rest.append(replace(shard, node=node))
        self._placed[shard.search_only, shard.index, shard.shard] = rest

    def take_back(self) -> None:
        """Undo all calls of `place`. That is much cheaper than a new instance for a large state."""
        self.rules.take_back()
        self._added.clear()
        self._placed.clear()

    def _disabled(self, shard: Shard, of_index: str, of_cluster: str) -> Refusal | None:
        """Apply an `enable` setting. The index's setting overrides the cluster's."""
        own = self._index_settings.get(shard.index, {}).get(of_index)
        value = (own or self._settings.value(of_cluster) or "all").lower()
        if value in ("all", "primaries" if shard.primary else "replicas"):
            return None
        return Refusal("enable", f"{of_index if own else of_cluster} is {value}")

    def _node_refusal(self, shard: Shard, node: str, source: str | None) -> Refusal | None:
        if node in self._marked:
            return Refusal("node_shutdown", f"{node} is marked for shutdown")
        if source in self._versions and node in self._versions and self._versions[node] < self._versions[source]:
            return Refusal("node_version", f"{node} runs an older version than {source}")
        if not shard.primary:
            return None
        own = int(self._index_settings.get(shard.index, {}).get(INDEX + _PRIMARIES) or 0)
        for prefix, limit, index in ((INDEX, own, shard.index), (CLUSTER, self._max_primaries, None)):
            if limit > 0 and limit <= (held := self._primaries[index, node] + self._added[index, node]):
                return Refusal("shards_limit", f"{prefix}{_PRIMARIES} is {limit}, and {self.rules.having(node, held)}")
        return None


def find_blocking_rule(
    movement: Movement,
    sources: Collection[str],
    targets: Collection[str],
    wanted: float,
    *,
    by: str,
    forced: bool = False,
) -> Refusal | None:
    """Return why less than `wanted` can move from the sources to the targets, with the remedy, or None.

    `by` is the unit, `bytes` or `copies`. With `forced`, a watermark moves the shards, and not the balancer.
    """
    movement.take_back()
    refused: list[tuple[Refusal, str, int]] = []
    for shard in movement.shards:
        if wanted <= 0:
            return None
        if shard.node not in sources or not shard.is_active:
            continue
        amount = movement.sizes.get((shard.index, shard.shard), 0) if by == "bytes" else 1
        if refusal := _try_move(movement, shard, targets, forced=forced):
            refused.append((refusal, shard.index, amount))
        else:
            wanted -= amount
    return _main_refusal(refused) if wanted > 0 and any(amount for *_, amount in refused) else None


def _try_move(movement: Movement, shard: Shard, targets: Collection[str], *, forced: bool) -> Refusal | None:
    """Place the copy on the first target that may accept it, or return why none does."""
    if refusal := movement.stays(shard) or (None if forced else movement.unbalanced(shard)) or movement.waits(shard):
        return refusal
    refusals = movement.answers(shard, targets)
    for node, refusal in refusals.items():
        if refusal is None or not refusal.sure:
            movement.place(shard, node)
            return None
    return movement.rules.nearest(shard.index, refusals) or ALL_NODES_HAVE_A_COPY


def _main_refusal(refused: Iterable[tuple[Refusal, str, int]]) -> Refusal:
    """Summarize the decider that holds back the most. That a node already has a copy is normal, and counts last."""
    groups = group_by(refused, lambda entry: entry[0].decider).values()
    group = max(
        groups, key=lambda entries: (entries[0][0] is not ALL_NODES_HAVE_A_COPY, sum(amount for *_, amount in entries))
    )
    first = group[0][0]
    indices = format_list([name for name, _ in Counter(index for _, index, _ in group).most_common()], 2)
    reason = (
        "the emptier nodes already hold a copy of each. Add a node"
        if first is ALL_NODES_HAVE_A_COPY
        else describe_refusal(first)
    )
    return Refusal(first.decider, f"{plural(len(group), 'copy', 'copies')} of {indices} cannot move, because {reason}")


def _zero_concurrency(state: EsState) -> Refusal | None:
    """Return the limit of concurrent recoveries that is zero. A limit for one direction overrides the common one."""
    settings = state.settings or ClusterSettings()
    both = f"{CLUSTER}node_concurrent_recoveries"
    each = (f"{CLUSTER}node_concurrent_{way}_recoveries" for way in ("incoming", "outgoing"))
    names = (*(name if settings.value(name) else both for name in each), f"{CLUSTER}cluster_concurrent_recoveries")
    return next((Refusal("throttling", f"{name} is 0") for name in names if settings.value(name) == "0"), None)


def balancer_blocker(state: EsState) -> Refusal | None:
    """Return what stops the balancer in the whole cluster, or None. The default of `allow_rebalance` varies."""
    settings = state.settings or ClusterSettings()
    for name in (REBALANCE, ENABLE):
        if (value := (settings.value(name) or "").lower()) in ("none", "new_primaries"):
            return Refusal("enable", f"{name} is {value}")
    if settings.value(CONCURRENT_REBALANCE) == "0":
        return Refusal("concurrent_rebalance", f"{CONCURRENT_REBALANCE} is 0")
    return _zero_concurrency(state) or _waiting_for_copies(state, (settings.value(ALLOW_REBALANCE) or "").lower())


def _waiting_for_copies(state: EsState, allowed: str) -> Refusal | None:
    if allowed not in ("indices_all_active", "indices_primaries_active"):
        return None
    waiting = {s.name for s in state.shards or () if not s.is_active and (s.primary or allowed == "indices_all_active")}
    if not waiting:
        return None
    return Refusal(
        "cluster_rebalance", f"{ALLOW_REBALANCE} is {allowed}, and it waits for {format_list(sorted(waiting), 3)}"
    )


def recovery_rate(state: EsState) -> int | None:
    """Return each node's recovery rate limit, or None if it is unknown or unlimited."""
    text = state.settings.value(RECOVERY_RATE) if state.settings else None
    return parse_bytes(text) if text and text[0] != "-" else None


def diagnose_slow_moves(state: EsState) -> Iterator[Advice]:
    """Name what slows the running relocations."""
    moving = {(s.index, s.shard, s.relocating_to) for s in state.shards or () if s.relocating_to}
    if stalled := [r for r in state.recoveries or () if r.still_s is not None and (r.index, r.shard, r.node) in moving]:
        yield Advice("es.recovery.stalled_moves", moves=[f"{r.index}[{r.shard}] to {r.node}" for r in stalled])
    if moving and (rate := recovery_rate(state)) and rate <= _LOW_RATE:
        yield Advice("es.recovery.rate_too_low", rate=rate)
