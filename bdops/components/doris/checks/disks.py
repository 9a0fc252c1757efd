"""DORIS_DISK: full and offline disks of the BEs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.client.quoting import backend_literal
from bdops.components.doris.state import (
    Backend,
    Disk,
    DorisState,
)
from bdops.core.units import format_size, plural

RECLAIMABLE_SHARE = 0.1
"""Trash or a recycle bin of this share of the data is worth freeing."""
OTHER_FILES_SHARE = 0.5
"""Other files of this share of the tablet data are worth finding before a partition is dropped."""
IMBALANCE_POINTS = 30
"""Disks that differ by this many percentage points are unbalanced. Doris's balancer aims at about ten."""


def check_disks(state: DorisState, limits: Limits) -> Verdict | None:
    backends = [be for be in state.backends or () if not be.shares_storage]
    if not backends:
        return None
    limit = limits["used"]
    disks = [(be, disk) for be in backends for disk in facts.backend_disks(state, be)]
    findings = tuple(finding for be, disk in disks if (finding := _disk_finding(be, disk, limit)))
    usage = [disk.used_percent for _, disk in disks if disk.online and disk.used_percent is not None]
    offline = sum(not disk.online for _, disk in disks)
    advice = list(_diagnose(state, disks, findings, limit))
    if not usage:
        return Verdict(
            "no BE reports a usable disk", findings, severity=None if findings else Severity.UNKNOWN, advice=advice
        )
    return Verdict(_summary(state, max(usage), offline), findings, (limit.metric(max(usage)),), advice=advice)


def _summary(state: DorisState, highest: float, offline: int) -> str:
    summary = f"the fullest disk is {highest:.0f} % full"
    if state.disks is None:
        return f"{summary}; offline disks are unknown: {state.unread.get('disks', 'not read')}"
    return f"{plural(offline, 'disk')} offline; {summary}" if offline else summary


def _disk_finding(be: Backend, disk: Disk, limit: Threshold) -> Finding | None:
    finding = partial(Finding, f"{be.name}:{disk.path}" if disk.path else be.name, blames=be.blames)
    if not disk.online:
        return finding(Severity.CRITICAL, "the disk is offline, so its replicas are unusable")
    if disk.used_percent is None:
        if be.alive and be.tablets:
            return finding(Severity.UNKNOWN, "the BE has not reported its disks yet")
        if be.alive and not be.only_computes:
            return finding(
                Severity.WARNING, "the BE reports no disk, so it takes no replicas", cause="doris.disk.not_reported"
            )
        return None
    if (severity := limit.severity(disk.used_percent)) is Severity.OK:
        return None
    free = "" if disk.free_bytes is None else f", {format_size(disk.free_bytes)} free"
    return finding(severity, f"{disk.used_percent:.0f} % full{free}{'' if be.alive else ' at its last report'}")


def _diagnose(
    state: DorisState, disks: Sequence[tuple[Backend, Disk]], findings: Sequence[Finding], limit: Threshold
) -> Iterator[Advice]:
    if not all(disk.online for _, disk in disks):
        yield Advice("doris.disk.offline")
    if full := [
        (be, disk) for be, disk in disks if disk.online and limit.severity(disk.used_percent or 0) is not Severity.OK
    ]:
        yield from _diagnose_full(state, full)
    if any(finding.cause == "doris.disk.not_reported" for finding in findings):
        yield Advice("doris.disk.not_reported")


def _diagnose_full(state: DorisState, full: Sequence[tuple[Backend, Disk]]) -> Iterator[Advice]:
    """Yield the ways to free space, the least harmful first."""
    backends = list(dict.fromkeys(be for be, _ in full))
    if stopped := [be.name for be in backends if not be.alive and facts.has_full_disk(state, be)]:
        yield Advice("doris.disk.too_full_to_start", servers=stopped)
        return
    if trash := _diagnose_trash(state, backends):
        yield trash
    elif any(_has_other_files(disk) for _, disk in full):
        yield Advice("doris.disk.other_files")
    data_bytes = sum(be.data_bytes or 0 for be in state.backends or ())
    if state.recycled and 0 < data_bytes * RECLAIMABLE_SHARE < state.recycled.size_bytes:
        yield Advice("doris.disk.recycle_bin", size=state.recycled.size_bytes, largest=state.recycled.largest)
    if _has_emptier_disk(state, max(disk.used_percent or 0 for _, disk in full)):
        yield Advice("doris.balance.disabled") if facts.disabled_balancer(state) else Advice("doris.disk.unbalanced")
    yield Advice("doris.disk.full")


def _diagnose_trash(state: DorisState, backends: Sequence[Backend]) -> Advice | None:
    backends = [be for be in backends if (be.trash_bytes or 0) > (be.data_bytes or 0) * RECLAIMABLE_SHARE]
    if not backends:
        return None
    size = sum(be.trash_bytes or 0 for be in backends)
    if _may_have_lost_tablets(state):
        return Advice("doris.disk.keep_trash", size=size, servers=[be.name for be in backends])
    return Advice("doris.disk.trash", size=size, addresses=", ".join(backend_literal(be.address) for be in backends))


def _may_have_lost_tablets(state: DorisState) -> bool:
    if state.databases is None:
        return True
    return any(db.counts.get(facts.LOST) for db in state.databases) or facts.may_hide_lost_colocated_tablets(state)


def _has_other_files(disk: Disk) -> bool:
    return disk.data_bytes is not None and (disk.other_bytes or 0) > disk.data_bytes * OTHER_FILES_SHARE


def _has_emptier_disk(state: DorisState, used_percent: float) -> bool:
    disks = (disk for be in facts.replica_targets(state) for disk in facts.backend_disks(state, be) if disk.online)
    return any(disk.used_percent is not None and disk.used_percent + IMBALANCE_POINTS < used_percent for disk in disks)


CHECKS = (
    Check(
        "DORIS_DISK",
        check_disks,
        needs=("backends",),
        uses=("disks", "recycled", "databases", "colocations"),
        thresholds=(Threshold("used", "%", 80, 90),),
    ),
)
