"""Checks of the FEs: journal lag, metadata images, heap and connections."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import partial

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import NOT_REPORTED, not_reported, unknown_verdict, without_master_metrics
from bdops.components.doris.state import (
    DorisState,
    FrontendMetrics,
    Server,
    short_name,
)
from bdops.core.units import format_size, plural

DEFAULT_MAX_CONNECTIONS = 1024
"""The default of `qe_max_connection`."""
CHECKPOINT_STEPS = {
    "image_write": "write an image",
    "image_push": "send an image to another FE",
    "image_clean": "remove old images",
    "edit_log_clean": "remove old journal entries",
}
HIGH_HEAP_PERCENT = 80


def check_lag(state: DorisState, limits: Limits) -> Verdict | None:
    if facts.find_master(state) is None:
        return unknown_verdict(DorisState.NO_LEADER)
    lags = {fe: facts.journal_lag(state, fe) for fe in state.frontends or () if fe.alive and not fe.is_master}
    if not lags:
        return None
    findings, advice = [], []
    for fe, lag in lags.items():
        if lag is None:
            findings.append(Finding(fe.name, Severity.UNKNOWN, NOT_REPORTED, fe.blames))
        elif (severity := limits["behind"].severity(lag)) is not Severity.OK:
            findings.append(Finding(fe.name, severity, f"{lag:,} journal entries behind the master", fe.blames))
            if facts.is_older_than_master(state, fe):
                advice.append(Advice("doris.fe_lag.old_release", server=fe.name))
    highest = max(lag or 0 for lag in lags.values())
    summary = f"the slowest FE is {plural(highest, 'journal entry', 'journal entries')} behind the master"
    return Verdict(summary, tuple(findings), (limits["behind"].metric(highest),), advice=advice)


def check_heap(state: DorisState, limits: Limits) -> Verdict | None:
    usage = {fe: 100 * fe.used / fe.limit for fe in _heaps(state)}
    if not usage:
        return None
    findings = tuple(
        Finding(
            short_name(fe.name),
            severity,
            f"the old generation of {format_size(fe.limit)} is {percent:.0f} % full",
            (fe.name,),
        )
        for fe, percent in usage.items()
        if (severity := limits["old"].severity(percent)) is not Severity.OK
    )
    highest = round(max(usage.values()))
    high = [short_name(fe.name) for fe, percent in usage.items() if percent >= HIGH_HEAP_PERCENT]
    return Verdict(
        f"the fullest old generation is {highest} % full",
        findings,
        (limits["old"].metric(highest),),
        notices=[] if findings else [_heap_notice(state, high)],
    )


@dataclass(frozen=True, slots=True)
class _Heap:
    name: str
    used: int
    limit: int


def _heaps(state: DorisState) -> list[_Heap]:
    return [
        _Heap(fe.name, fe.old_heap, fe.old_heap_max) for fe in state.figures or () if fe.old_heap and fe.old_heap_max
    ]


def _heap_notice(state: DorisState, high: Sequence[str]) -> Advice | None:
    if high:
        return Advice("doris.fe_heap.high", servers=high, percent=HIGH_HEAP_PERCENT)
    master = facts.master_skipping_images(state)
    if master and not master.images_written:
        return Advice("doris.fe_heap.blocks_images", percent=facts.IMAGE_PERCENT)
    return None


def check_image(state: DorisState, limits: Limits) -> Verdict:
    master = facts.master_metrics(state)
    if master is None:
        return without_master_metrics(state)
    if not master.failed:
        return not_reported(state, "DORIS_FE_IMAGE", "checkpoint failures")
    findings = list(_checkpoint_findings(master, limits["failures"]))
    failures = sum(master.failed.values())
    metrics = [limits["failures"].metric(failures)]
    images = plural(master.images_written or 0, "image")
    summary = f"{plural(failures, 'checkpoint failure')} and {images} since the master started"
    if (size := master.journal_bytes) is not None:
        metrics.append(limits["journal"].metric(size))
        if (severity := limits["journal"].severity(size)) is not Severity.OK:
            findings.append(
                Finding(
                    short_name(master.name), severity, f"the journal has grown to {format_size(size)}", (master.name,)
                )
            )
            summary = f"the journal has grown to {format_size(size)}; {summary}"
    return Verdict(summary, tuple(findings), tuple(metrics), advice=[_diagnose_image(state, master)])


def _checkpoint_findings(master: FrontendMetrics, limit: Threshold) -> Iterator[Finding]:
    for step, count in master.failed.items():
        if (severity := limit.severity(count)) is Severity.OK:
            continue
        detail = f"failed {plural(count, 'time')} to {CHECKPOINT_STEPS.get(step, step)} since it started"
        if step == "image_write" and master.images_written == 0:
            severity, detail = Severity.CRITICAL, f"{detail}, and has never succeeded"
        yield Finding(short_name(master.name), severity, detail, (master.name,))


def _diagnose_image(state: DorisState, master: FrontendMetrics) -> Advice | None:
    if master.failed.get("image_write"):
        return Advice("doris.fe_image.write_failed")
    if dead := [fe.name for fe in state.frontends or () if not fe.alive]:
        return Advice("doris.fe_image.frontend_down", servers=dead)
    if not any(master.failed.values()):
        return Advice("doris.fe_image.not_started", percent=facts.IMAGE_PERCENT)
    return Advice("doris.fe_image.push_failed") if state.frontends and master.failed.get("image_push") else None


def check_connections(state: DorisState, limits: Limits) -> Verdict:
    counts = {metrics.name: metrics.connections for metrics in state.figures or ()}
    names = facts.expected_names(state, "fe")
    servers = [server for server in state.servers or () if server.name in names and server.answers is not False]
    evaluated = (_connection_finding(state, server, counts.get(server.name), limits["used"]) for server in servers)
    findings = tuple(finding for finding in evaluated if finding.severity is not Severity.OK)
    usage = [
        _connection_percent(server, count)
        for server in servers
        if (count := counts.get(server.name)) is not None and not server.is_full
    ]
    if not usage:
        return Verdict("no FE reports its connections", findings, severity=None if findings else Severity.UNKNOWN)
    summary = f"the busiest FE uses {max(usage):.0f} % of its connection limit"
    if facts.unknown_settings(state):
        summary += f" (an unknown limit is taken as {DEFAULT_MAX_CONNECTIONS})"
    advice = _diagnose_connections(state, findings, counts)
    return Verdict(summary, findings, (limits["used"].metric(round(max(usage), 1)),), advice=[advice])


def _connection_percent(server: Server, count: int) -> float:
    return 100 * count / int((server.settings or {}).get("qe_max_connection") or DEFAULT_MAX_CONNECTIONS)


def _connection_finding(state: DorisState, server: Server, count: int | None, limit: Threshold) -> Finding:
    finding = partial(Finding, short_name(server.name), blames=(server.name,))
    if server.is_full:
        return finding(Severity.CRITICAL, f"refuses connections: {server.error}")
    if count is None:
        return finding(Severity.UNKNOWN, state.unread.get(f"figures/{server.name}", NOT_REPORTED))
    severity = limit.severity(_connection_percent(server, count))
    allowed = (server.settings or {}).get("qe_max_connection")
    if not allowed and severity is not Severity.OK:
        return finding(Severity.UNKNOWN, f"has {count} connections, and its limit is unknown")
    return finding(severity, f"uses {count} of {allowed} connections")


def _diagnose_connections(
    state: DorisState, findings: Sequence[Finding], counts: Mapping[str, int | None]
) -> Advice | None:
    full = {name for finding in findings if finding.severity is not Severity.UNKNOWN for name in finding.blames}
    busy = any(2 * fe.running > (counts.get(fe.name) or 0) > 0 for fe in state.queries or () if fe.name in full)
    return Advice("doris.connections.queries_pile_up") if busy else None


CHECKS = (
    Check(
        "DORIS_FE_LAG", check_lag, needs=("frontends",), thresholds=(Threshold("behind", "", facts.MAX_BEHIND, 50_000),)
    ),
    Check(
        "DORIS_FE_IMAGE",
        check_image,
        needs=("figures",),
        thresholds=(Threshold("failures", "", 1, None), Threshold("journal", "bytes", facts.LARGE_JOURNAL, None)),
    ),
    Check("DORIS_FE_HEAP", check_heap, needs=("figures",), thresholds=(Threshold("old", "%", 90, None),)),
    Check(
        "DORIS_CONNECTIONS",
        check_connections,
        needs=("servers",),
        uses=("figures", "queries"),
        thresholds=(Threshold("used", "%", 80, 95),),
    ),
)
