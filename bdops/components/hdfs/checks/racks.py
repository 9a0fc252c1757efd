"""The check that the HDFS topology assigns every DataNode to the right rack."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Limits, Severity, Verdict
from bdops.components.hdfs.checks.common import (
    datanode_finding,
)
from bdops.components.hdfs.facts.nodes import (
    live_datanodes,
)
from bdops.components.hdfs.state import (
    DataNodeState,
    HdfsState,
    instance_of,
)
from bdops.core.units import plural

FALLBACK_RACKS = frozenset({"default", "default-rack", "rack-unknown", "unknown-rack", "unknown"})
"""These path components mean "not in the topology". They come from NetworkTopology.DEFAULT_RACK, Cloudera Manager, and
the example scripts in Hadoop's documentation."""
CONSISTENT = "the racks of all DataNodes are consistent"


def check_racks(state: HdfsState, limits: Limits) -> Verdict:
    nodes = [d for d in live_datanodes(state) if d.rack]
    unassigned = [d for d in nodes if not FALLBACK_RACKS.isdisjoint((d.rack or "").lower().split("/"))]
    # A topology script has one fallback. Several such racks belong to a site that is named `default`.
    if len({d.rack for d in unassigned}) != 1:
        return evaluate_mismatches(state, nodes)
    if len(unassigned) == len(nodes):
        return evaluate_missing_topology(state, nodes)
    findings = tuple(
        datanode_finding(state, d, Severity.WARNING, f"on {d.rack}, while others have named racks") for d in unassigned
    )
    return Verdict(f"{plural(len(unassigned), 'DataNode')} on the default rack", findings)


def evaluate_missing_topology(state: HdfsState, datanodes: Sequence[DataNodeState]) -> Verdict:
    racks = sorted({rack for _, _, rack in _rack_pairs(state, datanodes)})
    if len(racks) < 2:
        return Verdict(CONSISTENT)
    summary = f"HDFS has all DataNodes on {datanodes[0].rack}, but the inventory has {len(racks)} racks"
    return Verdict(summary, severity=Severity.WARNING, advice=[Advice("hdfs.racks.no_topology")])


def evaluate_mismatches(state: HdfsState, datanodes: Sequence[DataNodeState]) -> Verdict:
    """Find DataNodes that HDFS groups with another inventory rack. A finer or coarser topology is no mismatch."""
    pairs = _rack_pairs(state, datanodes)
    to_hdfs = _most_common_partner((inventory, hdfs) for _, hdfs, inventory in pairs)
    to_inventory = _most_common_partner((hdfs, inventory) for _, hdfs, inventory in pairs)
    findings = tuple(
        datanode_finding(
            state,
            d,
            Severity.WARNING,
            f"on {hdfs} in HDFS, but the rest of inventory rack {inventory} is on {to_hdfs[inventory]}",
        )
        for d, hdfs, inventory in pairs
        if to_hdfs[inventory] != hdfs and to_inventory[hdfs] != inventory
    )
    summary = f"{plural(len(findings), 'DataNode')} on another rack than in the inventory" if findings else CONSISTENT
    return Verdict(summary, findings, advice=[Advice("hdfs.racks.mismatch")])


def _rack_pairs(state: HdfsState, datanodes: Sequence[DataNodeState]) -> list[tuple[DataNodeState, str, str]]:
    """Return each DataNode with its HDFS rack and its inventory rack, where both are set."""
    return [(d, d.rack, e.rack) for d in datanodes if d.rack and (e := instance_of(state, d)) and e.rack]


def _most_common_partner(pairs: Iterable[tuple[str, str]]) -> dict[str, str]:
    counts: dict[str, Counter[str]] = defaultdict(Counter)
    for key, partner in pairs:
        counts[key][partner] += 1
    return {key: partners.most_common(1)[0][0] for key, partners in counts.items()}


CHECKS: tuple[Check[HdfsState], ...] = (Check("HDFS_DEFAULT_RACK", check_racks, needs=("datanodes",)),)
