"""An HDFS nameservice: 200 DataNodes with 12 volumes each on 10 racks at scale 1, and 500 snapshottable directories.

- `degraded`: a twentieth of the DataNodes are dead, as many have a failed volume, and blocks lack replicas.
- `leaving`: a tenth of the DataNodes are being decommissioned, and another tenth are in maintenance.
- `skewed`: disks are 5 to 95 % full, each rack has two DataNodes, and every DataNode has single replicas.
- `strangers`: the inventory lacks a fifth of the DataNodes, and the NameNode lacks another fifth.
"""

from __future__ import annotations

import random
from collections.abc import Sequence
from dataclasses import replace
from datetime import timedelta

from bdops.components.hdfs.state import (
    BlockCounts,
    BlockState,
    BlockSurvey,
    CorruptFiles,
    DataNodeState,
    DegradedBlocks,
    DirectorySnapshots,
    ExpectedInstance,
    HdfsState,
    JournalNodeState,
    JournalStream,
    Leaving,
    NameNodeState,
    Pending,
    QuotaUse,
    RoleName,
    RollingUpgrade,
    SingleCopies,
    SnapshotPolicy,
    VolumeState,
    WantedCopies,
    ZkfcState,
)
from benchmarks.states import NOW, scaled

SHAPES = ("healthy", "degraded", "leaving", "skewed", "strangers")
COMMANDS = ("decommission dn2 --dry-run", "maintenance dn2 --for 1h --dry-run", "rebalance --dry-run")
VOLUME_BYTES = 8 << 40
BLOCK_BYTES = 128 << 20
TXID = 5_000_000
VERSION = "3.4.1"
MASTERS: tuple[tuple[RoleName, int, int], ...] = (("namenode", 8020, 2), ("zkfc", 8019, 2), ("journalnode", 8485, 3))


def generate(scale: float, seed: int, shape: str) -> HdfsState:
    rng = random.Random(seed)
    datanodes = [_datanode(n, shape, rng) for n in range(scaled(200, scale, at_least=6))]
    known = [d for n, d in enumerate(datanodes) if shape != "strangers" or n % 5 != 3]
    listed = [d for n, d in enumerate(datanodes) if shape != "strangers" or n % 5 != 4]
    live = [d for d in known if d.live]
    short = _short_blocks(scaled(1000, scale) if shape in ("degraded", "leaving") else 0, live, rng)
    total = sum(d.blocks for d in live) // 3
    directories = [f"/data/d{n}" for n in range(scaled(500, scale))]
    single = (SingleCopies(address=_address(d), blocks=2, files=(f"/tmp/{d.hostname}",)) for d in live)
    return replace(
        _masters(listed, known),
        datanodes=tuple(known),
        datanode_probes=(),
        replicated_blocks=BlockCounts(
            low_redundancy=len(short), missing=0, corrupt=0, highest_priority=sum(b.live == 1 for b in short)
        ),
        ec_groups=BlockCounts(low_redundancy=0, missing=0, corrupt=0, total=0),
        pending=Pending(reconstruction=0, total_blocks=total, total_files=total),
        corrupt_files=CorruptFiles(paths=()),
        degraded_blocks=DegradedBlocks(blocks=short, scanned_files=len(short), complete=True),
        survey=BlockSurvey(
            scanned_files=total,
            complete=True,
            lowest_copies=3,
            single=tuple(single) if shape == "skewed" else (),
            degraded=short,
            on_one_rack=0,
            wanted=(WantedCopies(copies=3, blocks=total, files=("/data/d0/part-0",)),),
        ),
        rolling_upgrade=RollingUpgrade(under_way=False),
        backup_policy=SnapshotPolicy(directories=tuple(directories)),
        backups=tuple(
            DirectorySnapshots(path=p, snapshots=30, limit=65536, newest="daily", newest_at=NOW - timedelta(hours=3))
            for p in directories
        ),
        quotas=tuple(QuotaUse(path=p, names=rng.randrange(800), space_bytes=1, names_quota=1000) for p in directories),
    )


def _masters(listed: Sequence[DataNodeState], known: Sequence[DataNodeState]) -> HdfsState:
    masters = [
        ExpectedInstance(name=f"prod/hdfs/m{n}/{role}", role=role, host=f"m{n}", address=f"10.0.0.{n + 1}", port=port)
        for role, port, count in MASTERS
        for n in range(count)
    ]
    workers = (
        ExpectedInstance(
            name=f"prod/hdfs/{d.hostname}/datanode", role="datanode", host=d.hostname, address=d.address, port=d.port
        )
        for d in listed
    )
    live = sum(d.live for d in known)
    active = NameNodeState(
        instance=masters[0].name,
        state="active",
        ready=True,
        safe_mode=False,
        heap_used_bytes=40 << 30,
        heap_max_bytes=128 << 30,
        last_txid=TXID,
        checkpoint_txid=TXID - 1000,
        checkpoint_at=NOW - timedelta(minutes=20),
        failed_name_dirs=(),
        started_at=NOW - timedelta(days=9),
        version=VERSION,
        live_datanodes=live,
        reported_datanodes=live,
        rpc_wait_ms=0.4,
        rpc_waiting=0,
        out_of_service=tuple(_address(d) for d in known if d.admin_state != "normal"),
    )
    journals = [m for m in masters if m.role == "journalnode"]
    return HdfsState(
        cluster="prod",
        taken_at=NOW,
        expected=(*masters, *workers),
        namenodes=(active, replace(active, instance=masters[1].name, state="standby")),
        zkfcs=tuple(ZkfcState(instance=m.name) for m in masters if m.role == "zkfc"),
        journalnodes=tuple(JournalNodeState(instance=m.name, promised_epoch=7, last_txid=TXID) for m in journals),
        journal_streams=tuple(JournalStream(address=f"{m.address}:{m.port}", written_txid=TXID) for m in journals),
    )


def _datanode(number: int, shape: str, rng: random.Random) -> DataNodeState:
    share = rng.uniform(0.05, 0.9) if shape == "skewed" else 0.5
    used = [int(VOLUME_BYTES * (share + rng.uniform(0, 0.05))) for _ in range(12)]
    datanode = DataNodeState(
        hostname=f"dn{number}",
        address=f"10.{1 + number // 250}.{number % 250}.1",
        port=9866,
        live=True,
        uuid=f"uuid-{number}",
        rack=f"/r{number // 2 if shape == 'skewed' else number % 3 + 3 * (number // 60)}",
        contact_age_s=1.0,
        block_report_age_s=3600.0,
        capacity_bytes=12 * VOLUME_BYTES,
        used_bytes=sum(used),
        remaining_bytes=12 * VOLUME_BYTES - sum(used),
        blocks=sum(used) // BLOCK_BYTES,
        volumes=tuple(
            VolumeState(
                uuid=f"DS-{number}-{n}",
                capacity_bytes=VOLUME_BYTES,
                used_bytes=size,
                remaining_bytes=VOLUME_BYTES - size,
                kind="DISK",
                mount=f"/data{n}",
            )
            for n, size in enumerate(used)
        ),
        version=VERSION,
        transfers=rng.randrange(10, 40),
    )
    if shape == "degraded" and number % 20 == 0:
        return replace(datanode, live=False, contact_age_s=4000.0)
    if shape == "degraded" and number % 20 == 1:
        return replace(datanode, failed_volumes=("/data12",), failed_volume_count=1)
    if shape == "leaving" and number % 10 == 0:
        return replace(datanode, admin_state="decommissioning", leaving=Leaving(low_redundancy=500, for_s=900.0))
    if shape == "leaving" and number % 10 == 1:
        return replace(datanode, admin_state="in_maintenance")
    return datanode


def _short_blocks(count: int, live: Sequence[DataNodeState], rng: random.Random) -> tuple[BlockState, ...]:
    holders = (rng.sample(live, 1 if n % 50 == 0 else 2) for n in range(count))
    return tuple(
        BlockState(
            file=f"/data/d0/part-{n}",
            block=f"blk_{n}_1",
            length_bytes=BLOCK_BYTES,
            wanted=3,
            live=len(datanodes),
            locations=tuple(map(_address, datanodes)),
        )
        for n, datanodes in enumerate(holders)
    )


def _address(datanode: DataNodeState) -> str:
    return f"{datanode.address}:{datanode.port}"
