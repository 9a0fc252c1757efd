"""A lab with one small disk per DataNode, so that a few megabytes unbalance it. Requires root."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

from bdops.components.hdfs.client.servers import DataNodeServer
from bdops.components.hdfs.collect.collector import read_exactly
from bdops.components.hdfs.lab import servers as hdfs
from bdops.components.hdfs.lab import web
from bdops.components.hdfs.operations.disks.rules import DATA_DIR, TOLERATED
from bdops.components.hdfs.operations.rebalance.balancer import READINGS
from bdops.components.hdfs.operations.site_config import set_site_values
from bdops.components.hdfs.snapshots import calls
from bdops.components.hdfs.state import DataNodeState, HdfsState
from bdops.lab.lab import Lab
from tests.support.hdfs import trees

DISK_MB = 400
FILE_MB = 6


def site(lab: Lab, host: str) -> Path:
    return hdfs.node(lab, host).conf_dir / "hdfs-site.xml"


def state(lab: Lab) -> HdfsState:
    return read_exactly(lab.deployment("hdfs"), READINGS, timeout_s=20)


def live(lab: Lab) -> dict[str, DataNodeState]:
    """Return the active NameNode's live DataNodes by host."""
    hosts = {lab.host(host).address: host for host in hdfs.DATANODES}
    return {hosts[d.address]: d for d in state(lab).datanodes or () if d.live}


def bandwidth(lab: Lab, host: str) -> int:
    """Return the balancer bandwidth that a DataNode reports."""
    with hdfs.connection(lab, host, 9867, 20) as connection:
        return DataNodeServer(connection).balancer_bandwidth()


def set_bandwidth(lab: Lab, bytes_per_s: int) -> None:
    service = hdfs.nameservice(lab)
    try:
        service.on_active(lambda n: n.set_balancer_bandwidth(bytes_per_s))
    finally:
        service.close()
    lab.wait("the new bandwidth", lambda: all(bandwidth(lab, h) == bytes_per_s for h in hdfs.DATANODES), 60)


def make_small(lab: Lab) -> None:
    """Replace each DataNode's two directories with one small disk, and delete all files."""
    # By default, a DataNode recalculates its usage only every ten minutes.
    counted = {"fs.du.interval": "5000", "fs.getspaceused.jitterMillis": "0"}
    for host in hdfs.DATANODES:
        disk, text = lab.small_volume("even", host, DISK_MB).as_uri(), site(lab, host).read_text()
        if (wanted := set_site_values(text, {DATA_DIR: disk, TOLERATED: "0", **counted})) != text:
            lab.stop("datanode", host)
            site(lab, host).write_text(wanted)
        lab.start("datanode", host)
    lab.wait("the DataNodes to answer", lambda: all(bandwidth(lab, host) for host in hdfs.DATANODES), 300)
    lab.wait("small DataNodes", lambda: sum(d.capacity_bytes < DISK_MB << 20 for d in live(lab).values()) == 4, 300)
    empty(lab)


def empty(lab: Lab) -> None:
    """Delete all files, and wait until their blocks are gone."""
    service = hdfs.nameservice(lab)
    try:
        roots = [root.path for root in service.on_active(calls.snapshot_roots)]
        tops = service.on_active(lambda n: [f"/{entry.name}" for entry in n.listing("/")])
    finally:
        service.close()
    trees.remove(lab, *roots, *tops)

    def deleted() -> bool:
        small = {host: d for host, d in live(lab).items() if d.capacity_bytes < DISK_MB << 20}
        left = [host for host, d in small.items() if d.capacity_bytes - d.remaining_bytes > 8 << 20]
        # The NameNode deletes blocks of a restarted DataNode only after its second block report.
        for host in left:
            with hdfs.connection(lab, host, 9867, 20) as connection:
                DataNodeServer(connection).trigger_block_report()
        return not left

    lab.wait("blocks to be deleted", deleted, 120)


def make_uneven(lab: Lab, files: int) -> dict[str, bytes]:
    """Write files of FILE_MB to three DataNodes and none to the fourth, and return their contents."""
    empty(lab)
    disk = lab.small_volume("even", "node4").parent
    filler = disk / "filler"
    with filler.open("wb") as out:
        os.posix_fallocate(out.fileno(), 0, shutil.disk_usage(disk).free - (512 << 10))
    try:
        lab.wait("node4 to be full", lambda: live(lab)["node4"].remaining_bytes < 1 << 20, 60)
        written = {f"/even/{n}": os.urandom(FILE_MB << 20) for n in range(files)}
        for path, data in written.items():
            web.write(lab, path, data)
    finally:
        filler.unlink()

    def reported() -> bool:
        *full, new = (live(lab)[host] for host in hdfs.DATANODES)
        whole = all(d.used_bytes >= 0.8 * (files * FILE_MB << 20) for d in full)
        return whole and new.remaining_bytes > new.capacity_bytes / 2

    lab.wait("node4 to be empty, and the others full", reported, 60)
    return written
