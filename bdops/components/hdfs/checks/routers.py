"""The check of the federation routers that the inventory names."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hdfs.state import (
    HdfsState,
    RouterState,
)
from bdops.core.units import format_list, plural


def check_routers(state: HdfsState, limits: Limits) -> Verdict | None:
    if not state.routers:
        return None
    total = len(state.routers)
    severity = Severity.WARNING if any(r.status == "RUNNING" for r in state.routers) else Severity.CRITICAL
    findings = tuple(f for router in state.routers for f in evaluate_router(router, severity))
    failing = len({f.object for f in findings})
    summary = f"{failing or total} of {plural(total, 'router')} {'not serving' if failing else 'running'}"
    return Verdict(summary, findings, advice=[diagnose_routers(state.routers)])


def evaluate_router(router: RouterState, severity: Severity) -> Iterator[Finding]:
    if router.error:
        yield Finding(router.address, severity, router.error)
    elif router.status != "RUNNING":
        yield Finding(router.address, severity, f"status {router.status or 'unknown'}")
    if router.without_active:
        yield Finding(
            router.address, Severity.CRITICAL, f"knows no active NameNode of {format_list(router.without_active)}"
        )


def diagnose_routers(routers: Sequence[RouterState]) -> Advice | None:
    if any(r.status == "SAFEMODE" for r in routers):
        return Advice("hdfs.router.safe_mode")
    return Advice("hdfs.router.no_active_namenode") if any(r.without_active for r in routers) else None


CHECKS: tuple[Check[HdfsState], ...] = (Check("HDFS_ROUTER", check_routers, uses=("routers",)),)
