"""The safety check for emptying the trash."""

from __future__ import annotations

from collections.abc import Mapping

from bdops.components.hdfs.state import HdfsState
from bdops.core.gate import Permission, Reason

RULES: Mapping[str, str] = {
    "HDFS_TRASH_NOT_WRITABLE": "not exactly one NameNode is active, or it is in safe mode, so nothing can be deleted",
    "HDFS_TRASH_CHANGED": "Current is to be deleted over an hour after the plan, and has changed since",
}


def obstacles(state: HdfsState) -> tuple[Reason, ...]:
    """Return the reasons why nothing can be deleted now."""
    active = [n for n in state.namenodes or () if n.state == "active"]
    if len(active) == 1 and active[0].safe_mode is False:
        return ()
    harm, verdict = f"{len(active)} are active", Permission.WAIT
    if len(active) == 1:
        harm, verdict = "its safe mode status is unknown", Permission.UNKNOWN
        if active[0].safe_mode:
            harm, verdict = "it is in safe mode; see `bdops hdfs check`", Permission.REFUSE
    return (Reason(rule="HDFS_TRASH_NOT_WRITABLE", verdict=verdict, objects=("the NameNode",), harm=harm),)
