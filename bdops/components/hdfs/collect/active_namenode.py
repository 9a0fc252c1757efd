"""Collect the state fields that only the active NameNode can provide."""

from __future__ import annotations

import time
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from itertools import islice
from typing import Any

from bdops.components.hdfs.client.blocks import Scanned, block_being_written
from bdops.components.hdfs.client.connect import survey_namespace
from bdops.components.hdfs.client.fsck import corrupt_replicas, fsck
from bdops.components.hdfs.client.namenode import ActiveNameNode, BlockStats, DataNodeReport, NameNode
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.collect.degraded_blocks import most_urgent
from bdops.components.hdfs.collect.node_survey import is_small, survey_datanodes
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.settings import Settings
from bdops.components.hdfs.snapshots.deleted_files import all_blocks, resolve_snapshot_paths
from bdops.components.hdfs.snapshots.health import directory_snapshots
from bdops.components.hdfs.state import (
    BlockCounts,
    BlockState,
    BlockSurvey,
    CorruptFiles,
    DataNodeState,
    DegradedBlocks,
    DirectorySnapshots,
    HdfsState,
    OpenBlocks,
    Pending,
    QuotaUse,
    RollingUpgrade,
    SlowServer,
    VolumeState,
)
from bdops.errors import BdopsError, StateUnknown

FSCKED_FILES = 20
"""At most this many degraded files are passed to fsck to locate their corrupt replicas."""


NO_QUOTA = 2**63 - 1
"""Values from here on mean no quota: the maximum, which `/` has, and -1, which is sent unsigned."""

OPEN_FILES = 1000
"""At most this many open files are examined for stale replicas, with one call each."""


@dataclass(frozen=True, slots=True)
class ActiveSource:
    """Has one method per state field, which receives the fields that were collected before it.

    `base` is the state so far. `stopping` are the instances that a safety check is about; None stands for any.
    """

    active: ActiveNameNode
    base: HdfsState
    pages: dict[str, parse.Bean]
    http_error: str | None
    clock: datetime | None
    scan_until: float
    survey_until: float
    stopping: frozenset[str] | None = None
    safe_mode: bool = False

    @property
    def namenode(self) -> NameNode:
        return self.active.rpc

    @property
    def settings(self) -> Settings:
        settings: Settings = self.active.instance.settings
        return settings

    def _page(self, name: str) -> parse.Bean:
        if name not in self.pages:
            raise StateUnknown(self.http_error or f"{name} was not read")
        return self.pages[name]

    def journal_streams(self, _: dict[str, Any]) -> Any:
        return parse.journal_streams(self._page(parse.NAMENODE_INFO))

    def datanodes(self, _: dict[str, Any]) -> tuple[DataNodeState, ...]:
        now_ms = (self.clock or datetime.now(UTC)).timestamp() * 1000
        facts = parse.live_nodes(self.pages[parse.NAMENODE_INFO]) if parse.NAMENODE_INFO in self.pages else {}
        live = self.namenode.datanode_reports("live")
        known = {report.uuid for report in live}
        dead = [report for report in self.namenode.datanode_reports("dead") if report.uuid not in known]
        return tuple(
            datanode_state(report, facts.get(f"{report.address}:{report.data_port}"), now_ms, live=is_live)
            for reports, is_live in ((live, True), (dead, False))
            for report in sorted(reports, key=lambda r: (r.hostname, r.data_port))
        )

    def replicated_blocks(self, _: dict[str, Any]) -> BlockCounts:
        return _counts(self.namenode.replicated_blocks())

    def ec_groups(self, _: dict[str, Any]) -> BlockCounts:
        stats = self.namenode.ec_block_groups()
        if stats is None:
            return BlockCounts(low_redundancy=0, missing=0, corrupt=0, total=0)
        total = self.pages.get(parse.EC_GROUPS, {}).get("TotalECBlockGroups")
        return replace(_counts(stats), total=None if total is None else int(total))

    def rolling_upgrade(self, _: dict[str, Any]) -> RollingUpgrade:
        return parse.rolling_upgrade(self._page(parse.NAMENODE_INFO))

    def survey(self, before: dict[str, Any]) -> BlockSurvey:
        state = replace(self.base, **before)
        if self.stopping is None or state.datanodes is None or is_small(state, self.active.deployment):
            return survey_namespace(self.namenode, self.settings, self.scan_until)
        return survey_datanodes(self.active, state, self.stopping, self.survey_until)

    def backups(self, _: dict[str, Any]) -> tuple[DirectorySnapshots, ...]:
        return directory_snapshots(self.namenode, self.settings)

    def slow_servers(self, _: dict[str, Any]) -> tuple[SlowServer, ...] | None:
        return parse.slow_servers(self.pages.get(parse.NAMENODE_STATUS, {}))

    def quotas(self, _: dict[str, Any]) -> tuple[QuotaUse, ...]:
        return tuple(read_quota(self.namenode, path) for path in self.settings.quota_dirs)

    def pending(self, _: dict[str, Any]) -> Pending:
        return parse.pending(self._page(parse.NAMESYSTEM_STATE))

    def corrupt_files(self, before: dict[str, Any]) -> CorruptFiles:
        counts = self._known_counts(before)
        if counts and not any(c.missing or c.corrupt for c in counts):
            return CorruptFiles(paths=())
        limit = self.settings.named_objects
        paths = list(islice(dict.fromkeys(islice(self.namenode.corrupt_files(), limit * 2)), limit + 1))
        named = resolve_snapshot_paths(self.namenode, paths[:limit]) if paths else []
        return CorruptFiles(paths=tuple(named), complete=len(paths) <= limit)

    def open_blocks(self, before: dict[str, Any]) -> OpenBlocks:
        counts = self._known_counts(before)
        if counts and not any(c.corrupt for c in counts):
            return OpenBlocks(blocks=())
        blocks: list[BlockState] = []
        for number, path in enumerate(self.namenode.open_files()):
            if number >= OPEN_FILES or time.monotonic() > self.scan_until:
                return OpenBlocks(blocks=tuple(blocks), complete=False)
            if block := block_being_written(self.namenode, path):
                blocks.append(block)
        return OpenBlocks(blocks=tuple(blocks))

    def degraded_blocks(self, before: dict[str, Any]) -> DegradedBlocks:
        """Name the blocks behind the counts. Only a small namespace is listed for that."""
        counts = self._known_counts(before)
        if counts and not any(c.low_redundancy or c.missing for c in counts):
            return DegradedBlocks(blocks=(), scanned_files=0, complete=True)
        files = self.pages.get(parse.NAMESYSTEM_STATE, {}).get("FilesTotal", 0)
        named = self._from_listing() if int(files) <= self.settings.scanned_files else self._from_queues()
        if any(c.corrupt for c in counts):
            return replace(named, blocks=tuple(self._with_corrupt_replicas(list(named.blocks))))
        return named

    def _from_queues(self) -> DegradedBlocks:
        """Without SSH, or with long queues, the checks report the counts and no names."""
        timeout_s = self.scan_until - time.monotonic()
        if timeout_s > 0 and not self.safe_mode:
            with suppress(BdopsError):
                namesystem, limit = self.pages[parse.NAMESYSTEM_STATE], self.settings.named_objects
                return most_urgent(self.active, namesystem, limit=limit, timeout_s=timeout_s / 2)
        return DegradedBlocks(blocks=(), scanned_files=0, complete=False)

    def _from_listing(self) -> DegradedBlocks:
        scanned = Scanned(skip_healthy=True)
        blocks: list[BlockState] = []
        complete = False
        for block in all_blocks(self.namenode, "/", scanned, self.scan_until):
            if block.missing or block.under_replicated:
                blocks.append(block)
            full = len(blocks) >= self.settings.named_objects or scanned.files >= self.settings.scanned_files
            if full or time.monotonic() > self.scan_until:
                break
        else:
            complete = not scanned.unseen
        return DegradedBlocks(blocks=tuple(blocks), scanned_files=scanned.files, complete=complete)

    def _known_counts(self, readings: dict[str, Any]) -> list[BlockCounts]:
        """Return the counts of blocks and groups if both are known. In safe mode they are meaningless."""
        counts = [readings.get("replicated_blocks"), readings.get("ec_groups")]
        return [c for c in counts if c] if all(counts) and not self.safe_mode else []

    def _with_corrupt_replicas(self, blocks: list[BlockState]) -> list[BlockState]:
        """Add the locations of corrupt replicas, which only fsck reports, for the first few files."""
        where: dict[str, tuple[str, ...]] = {}
        for file in islice(dict.fromkeys(b.file for b in blocks), FSCKED_FILES):
            if time.monotonic() > self.scan_until:
                break
            with suppress(BdopsError):  # The counts and names are useful without the locations.
                where |= corrupt_replicas(fsck(self.active.http, file, "files", "blocks", "replicadetails"))
        return [replace(b, corrupt_on=where[b.block]) if b.block in where else b for b in blocks]


def datanode_state(
    report: DataNodeReport, facts: parse.NodeFacts | None, now_ms: float, *, live: bool
) -> DataNodeState:
    """Combine a DataNode's RPC report with its JMX facts. `now_ms` is the NameNode's clock."""
    failed = tuple(v for v in report.volumes if v.failed)
    age_s = max(0.0, (now_ms - report.last_contact_ms) / 1000) if report.last_contact_ms else None
    reported_ms = report.last_block_report_ms
    return DataNodeState(
        hostname=report.hostname,
        address=report.address,
        port=report.data_port,
        live=live,
        uuid=report.uuid or None,
        rack=report.rack or None,
        admin_state=report.admin_state,
        contact_age_s=facts.contact_age_s if facts and facts.contact_age_s is not None else age_s,
        block_report_age_s=max(0.0, (now_ms - reported_ms) / 1000) if reported_ms else None,
        capacity_bytes=report.capacity_bytes,
        used_bytes=report.used_bytes,
        remaining_bytes=report.remaining_bytes,
        blocks=report.blocks,
        leaving=facts.leaving if facts else None,
        volumes=tuple(
            VolumeState(
                uuid=v.uuid,
                capacity_bytes=v.capacity_bytes,
                used_bytes=v.used_bytes,
                remaining_bytes=v.remaining_bytes,
                failed=v.failed,
                kind=v.kind,
                mount=v.mount or None,
            )
            for v in report.volumes
        ),
        failed_volumes=facts.failed_volumes if facts else (),
        failed_volume_count=max(len(failed), facts.failed_volume_count if facts else 0),
        version=report.version or (facts.version if facts else None),
        transfers=report.transfers,
    )


def read_quota(namenode: NameNode, path: str) -> QuotaUse:
    """Return a directory's quota usage, and how much of it a new block takes."""
    use = quota_use(path, namenode.quota_use(path))
    return use if use.space_quota_bytes is None else replace(use, block_bytes=namenode.block_bytes())


def quota_use(path: str, use: pb.QuotaUsageProto) -> QuotaUse:
    return QuotaUse(
        path=path,
        names=use.fileAndDirectoryCount,
        space_bytes=use.spaceConsumed,
        names_quota=use.quota if use.quota < NO_QUOTA else None,
        space_quota_bytes=use.spaceQuota if use.spaceQuota < NO_QUOTA else None,
    )


def _counts(stats: BlockStats) -> BlockCounts:
    return BlockCounts(
        low_redundancy=stats.low_redundancy,
        missing=stats.missing,
        corrupt=stats.corrupt,
        missing_rf1=stats.missing_rf1,
        highest_priority=stats.highest_priority,
        badly_distributed=stats.badly_distributed,
        pending_deletion=stats.pending_deletion,
    )
