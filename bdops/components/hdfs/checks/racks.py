"""The check of the racks on which HDFS has its DataNodes: does its table know them all, and is it right?"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable

from bdops.checks.model import Check, Limits, Severity, Verdict
from bdops.components.hdfs.checks.datanodes import finding_of, live_datanodes
from bdops.components.hdfs.state import DataNodeState, HdfsState, instance_of
from bdops.core.units import format_list, plural

FALLBACKS = frozenset({"default", "default-rack", "rack-unknown", "unknown-rack", "unknown"})
"""What the path of a rack has in it that stands for "not in the table": Hadoop's own (NetworkTopology.DEFAULT_RACK),
Cloudera Manager's, and those of the scripts in Hadoop's documentation, which sites have copied and changed."""

NEVER_TOLD = (
    "tell HDFS of the racks: net.topology.script.file.name on all NameNodes' hosts, or the cluster's manager; then "
    "restart the NameNodes, the standby first (ask `bdops hdfs can-stop`). If HDFS is not to know them: mute this"
)
MOVED = (
    "see where the host stands. Then mend the inventory, or HDFS's table of racks on all NameNodes' hosts, and restart "
    "the NameNodes, the standby first (ask `bdops hdfs can-stop`): all copies of a block may be on one real rack"
)
ALL_WELL = "all DataNodes are on racks of one kind"


def _is_fallback(rack: str) -> bool:
    return not FALLBACKS.isdisjoint(rack.lower().split("/"))


def _racks(state: HdfsState, limits: Limits) -> Verdict:
    told = [d for d in live_datanodes(state) if d.rack]
    lost = [d for d in told if _is_fallback(d.rack or "")]
    # A script has one answer for all that it does not know: with several it is a site that is called `default`.
    if len({d.rack for d in lost}) != 1:
        return _moved(state, told)
    if len(lost) == len(told):
        return _never_told(state, lost)
    findings = tuple(finding_of(state, d, Severity.WARNING, f"on {d.rack}, and others on named racks") for d in lost)
    return Verdict(f"{plural(len(lost), 'DataNode')} without a rack of its own", findings)


def _never_told(state: HdfsState, datanodes: list[DataNodeState]) -> Verdict:
    racks = sorted({rack for _, _, rack in _with_inventory(state, datanodes)})
    if len(racks) < 2:
        return Verdict(ALL_WELL)
    summary = (
        f"HDFS has all DataNodes on {datanodes[0].rack}, and the inventory has them on {len(racks)} racks "
        f"({format_list(racks)}): all copies of a block may be on one"
    )
    return Verdict(summary, severity=Severity.WARNING, hint=NEVER_TOLD)


def _moved(state: HdfsState, datanodes: list[DataNodeState]) -> Verdict:
    """Hosts that HDFS has among those of another rack, by the inventory. Finer or coarser ones do not contradict."""
    placed = _with_inventory(state, datanodes)
    home, most = (
        _most((theirs, mine) for _, mine, theirs in placed),
        _most((mine, theirs) for _, mine, theirs in placed),
    )
    findings = tuple(
        finding_of(
            state,
            d,
            Severity.WARNING,
            f"HDFS has it on {mine}, and the inventory on {theirs}, whose others are on {home[theirs]} in HDFS",
        )
        for d, mine, theirs in placed
        if home[theirs] != mine and most[mine] != theirs
    )
    summary = f"{plural(len(findings), 'DataNode')} on another rack than in the inventory" if findings else ALL_WELL
    return Verdict(summary, findings, hint=MOVED)


def _with_inventory(state: HdfsState, datanodes: list[DataNodeState]) -> list[tuple[DataNodeState, str, str]]:
    """DataNodes with their racks in HDFS and in the inventory, where both have one."""
    return [(d, d.rack, e.rack) for d in datanodes if d.rack and (e := instance_of(state, d)) and e.rack]


def _most(pairs: Iterable[tuple[str, str]]) -> dict[str, str]:
    """What each first one of the pairs has beside it most often."""
    counts: dict[str, Counter[str]] = defaultdict(Counter)
    for one, other in pairs:
        counts[one][other] += 1
    return {one: count.most_common(1)[0][0] for one, count in counts.items()}


CHECKS: tuple[Check[HdfsState], ...] = (Check("HDFS_DEFAULT_RACK", _racks, needs=("datanodes",)),)
