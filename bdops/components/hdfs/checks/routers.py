"""The check of the routers of a federation that the inventory names."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hdfs.state import HdfsState, RouterState
from bdops.core.units import format_list, plural


def _routers(state: HdfsState, limits: Limits) -> Verdict | None:
    if not state.routers:
        return None  # none is named, or they were not asked
    serving = sum(1 for r in state.routers if r.status == "RUNNING")
    severity = Severity.WARNING if serving else Severity.CRITICAL
    findings = tuple(f for r in state.routers for f in _of(r, severity))
    return Verdict(f"{serving} of {plural(len(state.routers), 'router')} serve", findings, hint=_hint(state.routers))


def _of(router: RouterState, severity: Severity) -> Iterator[Finding]:
    if router.error:
        yield Finding(router.address, severity, router.error)
    elif router.status != "RUNNING":
        yield Finding(router.address, severity, f"it is {router.status or 'in no known state'}")
    if router.without_active:
        detail = f"it knows no active NameNode of {format_list(router.without_active)}"
        yield Finding(router.address, Severity.CRITICAL, detail)


def _hint(routers: tuple[RouterState, ...]) -> str | None:
    if any(r.status == "SAFEMODE" for r in routers):
        return (
            "for about a minute after its start a router is in safe mode. Later it does not reach its state store: "
            "`bdops zk check`, then its log. Do not force it out: it would send clients by an old table"
        )
    if any(r.without_active for r in routers):
        return (
            "see HDFS_ACTIVE_NAMENODE of that nameservice. If one is active: the routers do not hear of it, see "
            "dfs.federation.router.monitor.namenode and their logs"
        )
    return None


CHECKS: tuple[Check[HdfsState], ...] = (Check("HDFS_ROUTER", _routers, uses=("routers",)),)
