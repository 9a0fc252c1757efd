"""Files that want more copies than DataNodes would stay get fewer, so that a decommission can end."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace

from bdops.components.hdfs.client.blocks import Scanned, blocks_under
from bdops.components.hdfs.client.connect import nameservice
from bdops.components.hdfs.client.namenode import NOT_A_DIRECTORY
from bdops.components.hdfs.client.webhdfs import WebFiles
from bdops.components.hdfs.operations.decommission.feasibility import staying
from bdops.components.hdfs.snapshots.calls import snapshot_roots
from bdops.components.hdfs.state import BlockState, HdfsState
from bdops.core.model import Deployment
from bdops.core.shell import command
from bdops.core.units import format_list, plural
from bdops.errors import OperationFailed, Refused

OBJECT, KEY = "files", "replication"
"""In the ledger. The previous value is JSON: the copies of each file, by its path."""
MOST_FILES = 10_000
"""The plan and the journal name each file, so that it can be taken back."""
CALL_S = 20.0
_RULE = "HDFS_LEAVE_COPIES"


@dataclass(frozen=True, slots=True, kw_only=True)
class Fewer:
    """These files are to have so many `copies`. `files` has by path how many they want now."""

    copies: int
    files: Mapping[str, int]


def read_fewer(deployment: Deployment, stay: int, copies: int) -> Fewer | None:
    """As `fewer_of`, by a walk through all files. Raises what that and the NameNode's calls raise."""
    with nameservice(deployment, timeout_s=CALL_S) as client:
        namenode = client.namenodes[client.active()]
        roots = [root.path for root in snapshot_roots(namenode) if root.snapshots]
        return fewer_of(blocks_under(namenode, "/", Scanned()), roots, stay, copies)


def fewer_of(blocks: Iterable[BlockState], snapshot_roots: Collection[str], stay: int, copies: int) -> Fewer | None:
    """The files that want more copies than the DataNodes that `stay`; None: there is none.

    Raises Refused where that many `copies` would not help, and for too many files. A block has as many copies as the
    file or any snapshot of it wants (INodeFile.getPreferredBlockReplication), and a snapshot cannot be changed.
    """
    if copies > stay:
        raise Refused(
            f"refused, nothing was changed: {plural(stay, 'DataNode')} would stay, too few for {copies} copies",
            hint="add a DataNode first" + (f", or --set-replication {stay}" if stay > 1 else ""),
            code=_RULE,
        )
    files: dict[str, int] = {}
    for block in blocks:
        if block.wanted > stay and not block.striped:
            files[block.file] = block.wanted
        if len(files) > MOST_FILES:
            raise Refused(
                f"refused, nothing was changed: over {MOST_FILES} files want more than {stay} copies, too many to "
                f"take back: {format_list(list(files)[:3])}, ...",
                hint=f"add a DataNode first; or lower dfs.replication, and "
                f"`{command('hdfs dfs -setrep', copies, 'FOLDER')}`",
                code=_RULE,
            )
    roots = tuple(f"{root.rstrip('/')}/" for root in snapshot_roots)
    if held := [path for path in files if path.startswith(roots)]:
        raise Refused(
            f"refused, nothing was changed: {format_list(held, 3)}: in a folder with snapshots, which keep "
            f"the copies that "
            "a file wanted",
            hint="add a DataNode first, or delete those snapshots: `bdops hdfs snapshot list`",
            code=_RULE,
        )
    return Fewer(copies=copies, files=files) if files else None


def lowered(state: HdfsState, datanodes: Collection[str], fewer: Fewer | None) -> HdfsState:
    """The state as the proof is to see it: without the wishes that `fewer` ends. Pure.

    Files that were made since the plan, or that only snapshots have, still count as far as the state names them.
    """
    if fewer is None or state.survey is None or state.survey.wanted is None:
        return state
    if fewer.copies > len(staying(state, datanodes)):  # another DataNode has gone since
        return state
    left = (replace(w, files=tuple(f for f in w.files if f not in fewer.files)) for w in state.survey.wanted)
    return replace(state, survey=replace(state.survey, wanted=tuple(w for w in left if w.files)))


def set_copies(deployment: Deployment, files: Mapping[str, int]) -> None:
    """Give files (by path) so many copies; one that is gone is passed over. Raises OperationFailed, StateUnknown."""
    web = WebFiles.of(deployment)
    for path, copies in files.items():
        try:
            web.on_active("PUT", path, {"op": "SETREPLICATION", "replication": copies})
        except OperationFailed as e:
            if NOT_A_DIRECTORY not in e.message:
                raise
