"""Models Elasticsearch's balancer: node weights, and the threshold from which it leaves a layout alone.

Source: `WeightFunction` and `BalancedShardsAllocator` of Elasticsearch 8.19. A node's weight is a sum over its shards,
its bytes, and its shards of the same index. A shard moves if two nodes differ by more than `threshold` times the
shard's own weight. The write load is left out: it needs a license, and no statistic reports it.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from bdops.components.es.facts.allocation import CLUSTER
from bdops.components.es.facts.nodes import parse_java_float
from bdops.components.es.facts.stale_settings import THRESHOLD
from bdops.components.es.operations.rebalance.pools import Pool
from bdops.components.es.state import ClusterSettings
from bdops.errors import StateUnknown
from bdops.placement.domains import domains, row_caps
from bdops.placement.model import Request

BALANCE = f"{CLUSTER}balance."
_ROUNDING = 0.001
"""Elasticsearch tolerates this fraction of the sum of all factors above the threshold."""
_ROWS = 500
"""This many shards are compared with all nodes at a time."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Factors:
    """The weights of one shard, one shard of the same index and one byte, and the effective threshold.

    A difference in weight below `slack` is ignored.
    """

    shard: float
    index: float
    byte: float
    threshold: float
    slack: float

    def node_weights(self, pool: Pool, copies: NDArray[np.int16]) -> NDArray[np.float64]:
        """Return each node's weight with this placement, without the per-index term."""
        return self.shard * shards_on(pool, copies) + self.byte * bytes_on(pool, copies)


def balance_factors(settings: ClusterSettings) -> Factors:
    """Return the cluster's factors. Bytes have no weight before 8.6 and in OpenSearch."""
    reported = {name: settings.value(f"{BALANCE}{name}") for name in ("shard", "index", "disk_usage", "write_load")}
    threshold = settings.value(THRESHOLD)
    if threshold is None or reported["shard"] is None or reported["index"] is None:
        raise StateUnknown(f"{BALANCE}* is not known: the state was saved without it", hint="read the cluster itself")
    value = {name: parse_java_float(text or "0") for name, text in reported.items()}
    return Factors(
        shard=value["shard"],
        index=value["index"],
        byte=value["disk_usage"],
        threshold=parse_java_float(threshold),
        slack=_ROUNDING * sum(value.values()),
    )


def shards_on(pool: Pool, copies: NDArray[np.int16]) -> NDArray[np.float64]:
    """Return the number of copies on each node."""
    return np.bincount(copies[copies >= 0], minlength=len(pool.names)).astype(np.float64)


def bytes_on(pool: Pool, copies: NDArray[np.int16]) -> NDArray[np.float64]:
    """Return the bytes on each node."""
    row, column = np.nonzero(copies >= 0)
    size = pool.layout.size_bytes[row].astype(np.float64)
    return np.bincount(copies[row, column], weights=size, minlength=len(pool.names)).astype(np.float64)


def stable_threshold(pool: Pool, copies: NDArray[np.int16], by: Factors) -> float:
    """Return the lowest threshold at which Elasticsearch moves none of these copies.

    For each copy, that is its node's excess weight over the lightest eligible node, divided by the copy's own weight.
    """
    layout, need = pool.layout, 0.0
    where = domains(layout, Request(exclude=pool.shut))
    caps = row_caps(layout.factors, where.zone_sizes)
    group, weight = layout.group_of(), by.node_weights(pool, copies)
    held = np.zeros(pool.most_held.shape, dtype=np.int16)
    row, column = np.nonzero(copies >= 0)
    np.add.at(held, (group[row], copies[row, column]), 1)
    own = by.shard + by.index + by.byte * layout.size_bytes
    may = (pool.most_held > 0) & where.receivers
    # Ignoring zones gives an upper bound for each shard, so most shards can be skipped.
    heaviest = np.where(copies >= 0, by.index * held[group[:, None], copies] + weight[copies], -np.inf).max(axis=1)
    by_weight = np.argsort(weight)
    lightest = weight[by_weight[may.take(by_weight, axis=1).argmax(axis=1)]] + by.index * held.min(axis=1)
    at_most = np.where(np.count_nonzero(may, axis=1)[group] > 0, (heaviest - lightest[group] - by.slack) / own, -np.inf)
    order = np.argsort(-at_most)
    for rows in np.split(order, range(_ROWS, len(order), _ROWS)):
        if at_most[rows[0]] <= need:
            break
        some, each = copies[rows], np.arange(len(rows))
        heavy, open_ = by.index * held[group[rows]] + weight, may[group[rows]]
        for place in range(some.shape[1]):
            open_[each, some[:, place]] &= some[:, place] < 0
        for place in range(some.shape[1]):
            others = np.delete(some, place, axis=1)
            near = np.zeros((len(rows), len(where.zone_sizes) + 1))
            np.add.at(near, (each[:, None], np.where(others >= 0, where.zone[others], -1)), 1)
            there = some[:, place] >= 0
            light = np.where(open_ & (near[:, where.zone] < caps[rows, None]), heavy, np.inf).min(axis=1)
            more = np.where(there, heavy[each, some[:, place]] - light, -np.inf)
            need = max(need, float(((more - by.slack) / own[rows]).max(initial=0.0)))
    return need
