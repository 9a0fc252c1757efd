"""What is done with snapshots of an ensemble: what is kept first, what replaces the tree, and how servers restart."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime
from pathlib import Path
from typing import Any

from bdops.components.zk.snapshots.diff import Compared, compared
from bdops.components.zk.snapshots.logical import Exported, check_export, export_lines, write_new
from bdops.components.zk.snapshots.rebuild import rebuild_targets
from bdops.components.zk.snapshots.repository import Import, ZkVault, in_order
from bdops.components.zk.snapshots.restore import Before, Restored
from bdops.components.zk.snapshots.risks import REPLAYS_LOG
from bdops.components.zk.snapshots.server_files import replays_log, sends_snapshots
from bdops.components.zk.state import ZkState
from bdops.core.model import Instance
from bdops.core.plan import GATE, Target
from bdops.core.report import Report
from bdops.errors import ConfigError
from bdops.snapshots.arguments import CreateArgs, TempServerArgs
from bdops.snapshots.planning import Proposal, RequestInfo, create
from bdops.snapshots.pre_restore import pre_restore_reason
from bdops.snapshots.record import COMPARE, SnapshotRecord
from bdops.snapshots.reports import verification_report
from bdops.snapshots.targets import create_target, find_good, restore_target, restore_test_target
from bdops.transport.file_transfer import local_file
from bdops.transport.ssh.pool import SshPool


def creating(vault: ZkVault, state: ZkState, id: str, asked: RequestInfo, accepted: Collection[str] = ()) -> Proposal:
    """Take a snapshot of the most advanced server. Raises ConfigError where there is no way to one."""
    require_way(state, vault.deployment.instances, accepted)
    return create(vault, id, asked, "the whole tree to")


def can_snapshot(state: ZkState, instances: Sequence[Instance]) -> bool:
    """Return False if no running server sends snapshots or allows an SSH login to copy its files."""
    known = {instance.name: instance for instance in instances}
    servers = [(known[server.name], server.version) for server in in_order(state)]
    return not servers or any(not i.host.ssh.none or sends_snapshots(version, i.settings) for i, version in servers)


def require_way(state: ZkState, instances: Sequence[Instance], accepted: Collection[str] = ()) -> None:
    """Raise ConfigError where no server sends snapshots, and no host lets us copy its files. Pure."""
    if can_snapshot(state, instances):
        return
    if not any(replays_log(server.version, instances[0].settings) for server in in_order(state)):
        raise ConfigError(
            "no server sends snapshots, and their hosts take no logins (`ssh: none`), so that no files can be copied",
            hint="Upgrade to ZooKeeper 3.9.4 and set `admin_port` in the inventory, or allow SSH logins.",
            code="ZK_NO_WAY_TO_SNAPSHOTS",
        )
    if REPLAYS_LOG not in accepted:
        raise ConfigError(
            "no server sends snapshots without risk to its tree (ZOOKEEPER-4872), and no host allows an SSH login",
            hint=f"Upgrade to ZooKeeper 3.9.4, or stop all writes and add --accept-risk {REPLAYS_LOG}.",
            code="ZK_NO_WAY_TO_SNAPSHOTS",
        )


def drill(
    vault: ZkVault, snapshot: str | None, at: datetime, server: Callable[[SnapshotRecord], TempServerArgs]
) -> Proposal:
    """Start a server of its own from a snapshot, and compare. `server` gives what that needs."""
    record = find_good(vault.records(), snapshot)
    return Proposal(
        (restore_test_target(record, server(record), "a throw-away server from it, compared, removed", at),)
    )


def verified(vault: ZkVault, snapshot: str | None) -> Report:
    """Read a snapshot, or (None) all, to the end: whether each is as it was written."""

    def read(record: SnapshotRecord) -> dict[str, Any]:
        found = vault.verify(record)
        of_one_moment = record.state.get("consistent")
        return {
            "zxid": record.state.get("zxid"),
            "znodes": found.znodes,
            "digest": f"{found.digest:#x}",
            "why": None if of_one_moment else "written while clients wrote: not the tree of one moment",
        }

    return verification_report(vault.files, snapshot, read, ("zxid", "znodes", "digest"))


def rebuilding(vault: ZkVault, pool: SshPool, snapshot: str, asked: RequestInfo) -> Proposal:
    """Put a snapshot into the data folders of an ensemble that has lost its data. Raises what keeps it from that."""
    record = find_good(vault.records(), snapshot)
    found = vault.verify(record)
    stamp = f"{asked.at:%Y%m%d-%H%M%S}"
    targets = rebuild_targets(vault.deployment, pool, record, stamp, found)
    return Proposal(targets, replaces=f"all that {vault.deployment.cluster} has")


def replacing(record: SnapshotRecord, cluster: str, restarts: Sequence[Target], asked: RequestInfo) -> Proposal:
    """Put a snapshot in place of the tree of an ensemble that serves. Pure.

    What is there is kept; all servers get the snapshot, and are restarted; what they have then is compared.
    An election would bring the old tree back: see restore.py.
    """
    zxid = record.state["zxid"]
    before = Before(
        id=asked.dated(f"{cluster}-before"),
        destination=record.destination,
        by=asked.by,
        reason=pre_restore_reason(record.id),
        hold=pre_restore_reason(record.id),
        restored_zxid=zxid,
    )
    kept = create_target(before, "what is there now")
    restored = Restored(
        id=record.id,
        destination=record.destination,
        taken_at=record.taken_at.isoformat(),
        restored_zxid=zxid,
        before=before.id,
    )
    target = restore_target(restored, f"{record.state['znodes']:,} znodes to every server, clients held off")
    last = replace(target, name=f"{record.id} compared", acts=(COMPARE,), note="what they have after the restart")
    targets = (
        replace(kept, acts=(GATE, *kept.acts)),
        replace(target, acts=(GATE, *target.acts), rank=1),
        *(replace(t, rank=2 + t.rank) for t in restarts),
        replace(last, rank=3 + max(t.rank for t in restarts)),
    )
    return Proposal(targets, replaces=f"all that {cluster} has")


def snapshot_before_import(vault: ZkVault, file: Path, asked: RequestInfo) -> CreateArgs:
    """Describe the held snapshot that saves the znodes which an import overwrites."""
    reason = pre_restore_reason(file.name)
    name = asked.dated(f"{vault.deployment.cluster}-before")
    return CreateArgs(id=name, destination=vault.destination, by=asked.by, reason=reason, hold=reason)


def importing(file: Path, under: str | None, *, overwrite: bool, before: CreateArgs | None = None) -> Proposal:
    """Create the znodes of an export, after taking the snapshot `before`. Raises ConfigError for an invalid file."""
    root, count = check_export(file)
    where = under or root
    args = Import(
        id=file.name,
        destination=str(file.parent),
        export=str(file),
        under=where,
        overwrite=overwrite,
        sha256=local_file(file).sha256,
        saved_in=before,
    )
    note = f"{count:,} znodes at {where}; those that differ are {'set' if overwrite else 'left'}"
    target = restore_target(args, note)
    if before is None:
        return Proposal((target,))
    return Proposal((create_target(before, "the present tree, held until it is released"), replace(target, rank=1)))


@contextmanager
def between(vault: ZkVault, before: str, after: str | None, *, root: str, ephemerals: bool) -> Iterator[Compared]:
    """Two snapshots, or (None) one and the live tree, held against each other. Raises BdopsError."""
    known = vault.records()
    first, second = find_good(known, before), find_good(known, after) if after else None
    names = (first.id, second.id if second else "the live tree")
    with (
        vault.nodes(first) as old,
        vault.nodes(second) as new,
        compared(old, new, root=root, ephemerals=ephemerals, names=names) as found,
    ):
        yield found


def export(vault: ZkVault, source: str | None, root: str, file: Path) -> Exported:
    """Write a subtree of a snapshot, or (None) of the live tree, to a new file. Raises BdopsError."""
    record = find_good(vault.records(), source) if source else None
    told = Exported()
    with vault.nodes(record) as nodes:
        write_new(file, export_lines(nodes, root, record.id if record else "live", told))
    return told
