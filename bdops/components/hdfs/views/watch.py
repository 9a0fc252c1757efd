"""The HDFS lists of `bdops watch`, and the attributes that `bdops changes` compares."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.hdfs.state import HdfsState, name_of
from bdops.components.hdfs.views import lists
from bdops.core.report import Report
from bdops.diagnosis.attributes import PROCESS, SETTING, Attributes, ChangeTracking, StartTime
from bdops.plugin.listing import Listing, Values


def _degraded_blocks(state: HdfsState) -> Report:
    from bdops.components.hdfs.client.connect import saved_blocks

    return lists.blocks(saved_blocks(state, "/"), lists.BlockFilter())


def _namenode(state: HdfsState, row: Values) -> list[str]:
    return [e.name for e in state.expected_of("namenode") if e.host == row["namenode"]]


LISTS: tuple[Listing[HdfsState], ...] = (
    Listing("namenodes", lists.status, servers=_namenode),
    Listing("datanodes", lists.datanodes, servers=lambda state, row: [row["instance"]]),
    Listing("bad-blocks", _degraded_blocks),
)


def _attributes(state: HdfsState) -> Iterator[Attributes]:
    for namenode in state.namenodes or ():
        if namenode.state:
            yield Attributes("failover", namenode.instance, {"state": namenode.state})
    for datanode in state.datanodes or ():
        yield Attributes(SETTING, name_of(state, datanode), {"admin state": datanode.admin_state.replace("_", " ")})
    for quota in state.quotas or ():
        limits = {"quota of names": quota.names_quota, "quota of bytes": quota.space_quota_bytes}
        yield Attributes(SETTING, quota.path, {name: str(limit) for name, limit in limits.items() if limit is not None})


def _start_times(state: HdfsState) -> Iterator[StartTime]:
    return (StartTime(PROCESS, n.instance, n.started_at) for n in state.namenodes or () if n.started_at)


CHANGE_TRACKING: ChangeTracking[HdfsState] = ChangeTracking(
    attributes=_attributes,
    dated=_start_times,
    not_compared="bdops does not compare files or hdfs-site.xml. The NameNode's audit log shows who changed which file",
)
