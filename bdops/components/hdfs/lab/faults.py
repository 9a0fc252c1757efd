"""The faults that can be injected into the lab's HDFS, and their repairs."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, TypeVar

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.lab import web as hdfs_web
from bdops.errors import BdopsError, OperationFailed, UsageError
from bdops.lab.recipe import Faults

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

FAULTS = Faults()

T = TypeVar("T")

FOLDER = "/lab-faults"
"""Faults create their files here, and their repairs remove them."""
EVERYWHERE = f"{FOLDER}/everywhere"
ONLY_COPY = f"{FOLDER}/only-copy"
BLOCK = b"0123456789abcdef" * 16384
DETECTED_S = 40
HEALED_S = 60


def active(lab: Lab, call: Callable[[NameNode], T]) -> T:
    """Make a call on the active NameNode."""
    service = hdfs.nameservice(lab)
    try:
        return service.on_active(call)
    finally:
        service.close()


def host_of(lab: Lab, target: str | None, role: str, default: str) -> str:
    """Return the host of a target such as `hdfs/node3/datanode`. Raises UsageError if it has no such server."""
    if not target:
        return default
    hosts = [program.host for program in lab.named(target) if program.name == role]
    if not hosts:
        raise UsageError(f"{target} is not a {role}", hint=f"Use a target such as hdfs/{default}/{role}.")
    return hosts[0]


def active_host(lab: Lab) -> str:
    service = hdfs.nameservice(lab)
    try:
        return hdfs.NAMENODES[service.active()]
    finally:
        service.close()


def standby_host(lab: Lab) -> str:
    return next(host for host in hdfs.NAMENODES.values() if host != active_host(lab))


def await_healthy(lab: Lab) -> None:
    """Wait until all servers are up and no block is degraded."""
    lab.wait("HDFS to be healthy", lambda: hdfs.unhealthy(lab) is None, HEALED_S)


def start_all(lab: Lab, target: str | None) -> None:
    """Start all stopped servers, let the JournalNodes rejoin, and wait until HDFS is healthy."""
    for program in hdfs.programs(lab):
        if lab.pid(program.name, program.host) is None:
            lab.start(program.name, program.host)
    lab.wait("HDFS to serve", lambda: hdfs.serves(lab), HEALED_S)
    active(lab, lambda n: n.roll_edits())
    with suppress(BdopsError):
        hdfs_web.delete(lab, FOLDER)
    await_healthy(lab)


def write_everywhere(lab: Lab) -> None:
    """Write a file with a replica on each DataNode, which stays under-replicated while any of them is down."""
    hdfs_web.write(lab, EVERYWHERE, BLOCK, replication=4)
    lab.wait("a replica on every DataNode", lambda: len(holders(lab, EVERYWHERE)) == 4, DETECTED_S)


def holders(lab: Lab, path: str) -> dict[str, str]:
    """Return the block name on each host that holds a file's first block."""
    located = active(lab, lambda n: n.block_locations(path))
    names = {host.address: host.name for host in lab.hosts}
    if located is None or not located.blocks:
        return {}
    block = located.blocks[0]
    return {names[d.id.ipAddr]: f"blk_{block.b.blockId}" for d in block.locs}


def block_file(lab: Lab, host: str, block: str) -> Path:
    """Return the file of a finalized block in a DataNode's data directories."""
    for folder in hdfs.node(lab, host).data_dirs:
        for candidate in folder.rglob(block):
            if "finalized" in candidate.parts:
                return candidate
    raise OperationFailed(f"{block} is not in the data directories of {host}")


def heal_safe_mode(lab: Lab, target: str | None) -> None:
    for nn in hdfs.NAMENODES:
        with hdfs.namenode(lab, nn).connection as connection:
            NameNode(connection).leave_safe_mode()


@FAULTS.add("hdfs-safe-mode", shows=("HDFS_SAFE_MODE",), heal=heal_safe_mode)
def break_safe_mode(lab: Lab, target: str | None) -> None:
    """Put the active NameNode into safe mode."""
    active(lab, lambda n: n.enter_safe_mode())
    lab.wait("safe mode", lambda: active(lab, lambda n: n.in_safe_mode()), DETECTED_S)


@FAULTS.add("hdfs-datanode-killed", shows=("HDFS_DATANODE_DEAD", "HDFS_UNDER_REPLICATED"), heal=start_all)
def break_datanode(lab: Lab, target: str | None) -> None:
    """Kill a DataNode, which is dead after 12 s."""
    host = host_of(lab, target, "datanode", "node4")
    write_everywhere(lab)
    lab.kill("datanode", host)
    address = lab.host(host).address
    lab.wait(
        f"the DataNode of {host} to be dead",
        lambda: any(d.address == address for d in active(lab, lambda n: n.datanode_reports("dead"))),
        DETECTED_S,
    )
    lab.wait(
        "under-replicated blocks", lambda: active(lab, lambda n: n.replicated_blocks()).low_redundancy > 0, DETECTED_S
    )


def heal_files(lab: Lab, target: str | None) -> None:
    hdfs_web.delete(lab, FOLDER)
    await_healthy(lab)


@FAULTS.add("hdfs-missing-block", shows=("HDFS_MISSING_BLOCKS",), heal=heal_files)
def break_only_copy(lab: Lab, target: str | None) -> None:
    """Delete the only replica of a block.

    The DataNode's directory scanner notices it and reports it to the NameNode.
    """
    hdfs_web.write(lab, ONLY_COPY, BLOCK, replication=1)
    lab.wait("the block to be reported", lambda: bool(holders(lab, ONLY_COPY)), DETECTED_S)
    ((host, block),) = holders(lab, ONLY_COPY).items()
    file = block_file(lab, host, block)
    for path in (file, *file.parent.glob(f"{block}_*.meta")):
        path.unlink()
    lab.wait("the block to be missing", lambda: active(lab, lambda n: n.replicated_blocks()).missing > 0, DETECTED_S)


@FAULTS.add("hdfs-replica-corrupted", shows=("HDFS_CORRUPT_REPLICAS", "HDFS_UNDER_REPLICATED"), heal=heal_files)
def break_replica(lab: Lab, target: str | None) -> None:
    """Corrupt one of the four replicas of a block.

    No DataNode can take a fifth replica, so the corrupt one stays.
    """
    host = host_of(lab, target, "datanode", "node3")
    write_everywhere(lab)
    file = block_file(lab, host, holders(lab, EVERYWHERE)[host])
    with file.open("r+b") as handle:
        handle.seek(1000)
        handle.write(b"\xff" * 512)

    def is_detected() -> bool:
        hdfs_web.read_at(lab, host, EVERYWHERE)
        return active(lab, lambda n: n.replicated_blocks()).corrupt > 0

    lab.wait("the corrupt replica to be detected", is_detected, DETECTED_S)


def heal_volume(lab: Lab, target: str | None) -> None:
    for host in hdfs.DATANODES:
        current = hdfs.node(lab, host).data_dirs[1] / "current"
        away = current.with_name("current.away")
        if away.is_dir():
            lab.stop("datanode", host)
            current.unlink(missing_ok=True)
            away.rename(current)
    start_all(lab, target)


@FAULTS.add("hdfs-volume-failed", shows=("HDFS_VOLUME_FAILED",), heal=heal_volume)
def break_volume(lab: Lab, target: str | None) -> None:
    """Break a data directory of a DataNode."""
    host = host_of(lab, target, "datanode", "node2")
    current = hdfs.node(lab, host).data_dirs[1] / "current"
    if current.is_dir():
        current.rename(current.with_name("current.away"))
        current.touch()
    address = lab.host(host).address
    tries = 0

    def failed() -> bool:
        nonlocal tries
        tries += 1
        with suppress(BdopsError):  # A write may fail on the broken volume.
            hdfs_web.write(lab, f"{FOLDER}/probe-{tries}", BLOCK, replication=4)
        return hdfs.failed_volumes(lab).get(address, 0) > 0

    lab.wait(f"a failed volume on {host}", failed, DETECTED_S)


def set_excluded(lab: Lab, addresses: list[str]) -> None:
    """Write the exclude files and have both NameNodes read them."""
    for nn, host in hdfs.NAMENODES.items():
        hdfs.exclude_file(lab, host).write_text("".join(f"{a}\n" for a in addresses))
        with hdfs.namenode(lab, nn).connection as connection:
            NameNode(connection).refresh_nodes()


def heal_exclude(lab: Lab, target: str | None) -> None:
    set_excluded(lab, [])
    await_healthy(lab)


@FAULTS.add("hdfs-exclude-left", shows=("HDFS_DATANODE_LEAVING",), heal=heal_exclude)
def break_exclude(lab: Lab, target: str | None) -> None:
    """Leave a DataNode in dfs.hosts.exclude."""
    address = lab.host(host_of(lab, target, "datanode", "node4")).address
    set_excluded(lab, [address])
    lab.wait(
        "the DataNode to leave",
        lambda: any(
            d.address == address and d.admin_state != "normal" for d in active(lab, lambda n: n.datanode_reports())
        ),
        DETECTED_S,
    )


@FAULTS.add("hdfs-namenode-killed", shows=("HDFS_NAMENODE_DOWN",), heal=start_all)
def break_namenode(lab: Lab, target: str | None) -> None:
    """Kill the standby NameNode."""
    host = host_of(lab, target, "namenode", standby_host(lab))
    lab.kill("namenode", host)


@FAULTS.add("hdfs-no-active", shows=("HDFS_ACTIVE_NAMENODE", "HDFS_NAMENODE_DOWN", "HDFS_ZKFC_DOWN"), heal=start_all)
def break_no_active(lab: Lab, target: str | None) -> None:
    """Kill both failover controllers and the active NameNode."""
    first = active_host(lab)
    for host in hdfs.NAMENODES.values():
        lab.kill("zkfc", host)
    lab.kill("namenode", first)


@FAULTS.add("hdfs-zkfc-killed", shows=("HDFS_ZKFC_DOWN",), heal=start_all)
def break_zkfc(lab: Lab, target: str | None) -> None:
    """Kill the standby's failover controller."""
    lab.kill("zkfc", host_of(lab, target, "zkfc", standby_host(lab)))


@FAULTS.add("hdfs-journalnode-killed", shows=("HDFS_JOURNAL_QUORUM",), heal=start_all)
def break_journalnode(lab: Lab, target: str | None) -> None:
    """Kill a JournalNode.

    The active NameNode notices it with its next edit.
    """
    lab.kill("journalnode", host_of(lab, target, "journalnode", "node3"))
    hdfs_web.make_directory(lab, f"{FOLDER}/edit")


def heal_full(lab: Lab, target: str | None) -> None:
    filler_file(lab).unlink(missing_ok=True)
    await_healthy(lab)


@FAULTS.add("hdfs-volume-full", shows=("HDFS_DATANODE_FULL",), heal=heal_full)
def break_full(lab: Lab, target: str | None) -> None:
    """Fill up the small volume of a DataNode."""
    host = hdfs.SMALL_VOLUME_HOST
    if not lab.has_small_volume("hdfs", host):
        raise UsageError("this lab has no small volume: mounting one needs root")
    filler = filler_file(lab)
    import shutil

    free = shutil.disk_usage(filler.parent).free
    with filler.open("wb") as handle:
        for _ in range(max(0, free - (1 << 20)) >> 16):
            handle.write(bytes(1 << 16))
    address = lab.host(host).address

    def full() -> bool:
        reports = active(lab, lambda n: n.datanode_reports("live"))
        return any(
            v.capacity_bytes and v.remaining_bytes < v.capacity_bytes * 0.05
            for d in reports
            if d.address == address
            for v in d.volumes
        )

    lab.wait("the full volume to be reported", full, DETECTED_S)


def filler_file(lab: Lab) -> Path:
    return hdfs.data_dirs(lab, hdfs.SMALL_VOLUME_HOST)[1].parent / "filler"
