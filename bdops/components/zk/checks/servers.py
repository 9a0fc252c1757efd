"""Checks of each server's availability, interfaces and version."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.zk.checks import diagnosis
from bdops.components.zk.checks.findings import server_finding, unread_finding
from bdops.components.zk.checks.logs import hint_from_logs
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.ensemble import short_name
from bdops.components.zk.facts.servers import SyncStatus, down_and_waiting, sync_statuses
from bdops.components.zk.state import Server, ZkState
from bdops.core.units import format_list, plural

DATA_LOSS_BUGS = {
    **{f"3.5.{n}": ("3.5.10", "ZOOKEEPER-3642") for n in range(10)},
    **{f"3.6.{n}": ("3.6.3", "ZOOKEEPER-3642") for n in range(3)},
    **dict.fromkeys(("3.9.0", "3.9.1"), ("3.9.4", "ZOOKEEPER-4785")),
    "3.9.2": ("3.9.4", "ZOOKEEPER-4712"),
    "3.9.3": ("3.9.4", "ZOOKEEPER-4925"),
}
"""The releases that can lose acknowledged writes, each with the fixed release and the bug."""

_SYMPTOMS = {
    "ZK_REFUSED": "is down",
    "ZK_SILENT": "is hung: it accepts connections but does not respond",
    "ZK_NOT_SERVING": "is running but has not joined a quorum",
}


def check_server_down(state: ZkState, limits: Limits) -> Verdict:
    servers = ensemble.all_servers(state)
    _, waiting = down_and_waiting(state)
    # ZK_QUORUM reports the servers that only wait for the others.
    checked = [s for s in servers if s.name not in waiting]
    findings = tuple(filter(None, map(_availability_finding, checked)))
    metrics = (Metric("servers_serving", sum(1 for s in servers if s.serving)),)
    return Verdict(_availability_summary(checked, len(servers)), findings, metrics, advice=_diagnose_down(state))


def _availability_finding(server: Server) -> Finding | None:
    if server.serving is None:
        return unread_finding(server)
    if not server.serving:
        return server_finding(server.name, Severity.CRITICAL, server.error or "not serving")
    return (
        server_finding(server.name, Severity.CRITICAL, "read-only: it has lost the quorum")
        if server.read_only
        else None
    )


def _availability_summary(servers: Sequence[Server], total: int) -> str:
    down = [s for s in servers if s.serving is False]
    if len(down) == 1:
        return (
            f"ZooKeeper server {short_name(down[0].name)} {_SYMPTOMS.get(down[0].error_code or '', 'is unreachable')}"
        )
    if down:
        return (
            f"{len(down)} of {total} ZooKeeper servers are not serving: {format_list(short_name(s.name) for s in down)}"
        )
    if read_only := [short_name(s.name) for s in servers if s.serving and s.read_only]:
        return f"ZooKeeper is read-only on {format_list(read_only)}"
    if unread := [short_name(s.name) for s in servers if s.serving is None]:
        return f"could not query {format_list(unread)}"
    return f"{len(servers)} of {plural(total, 'server')} serving"


def _diagnose_down(state: ZkState) -> list[Advice | Hint | None]:
    down = [s for s in ensemble.all_servers(state) if s.serving is False]
    if not down:
        return [_diagnose_whitelist(state)]
    if cause := diagnosis.diagnose_duplicate_id(state) or hint_from_logs(state, (s.name for s in down)):
        return [cause]
    unreachable = {s.name for s in down if s.error_code != "ZK_NOT_SERVING"}
    if not unreachable:
        return [*diagnosis.diagnose_not_joining(state)]
    return [
        diagnosis.diagnose_closed_port(state, unreachable)
        or diagnosis.diagnose_unreachable(state, unreachable)
        or Advice("zk.server.down", servers=sorted(map(short_name, unreachable)), instance=min(unreachable))
    ]


def _diagnose_whitelist(state: ZkState) -> Advice | None:
    codes = {s.error_code for s in ensemble.all_servers(state) if s.serving is None}
    return Advice("zk.interfaces.not_whitelisted") if codes == {"ZK_WORD_NOT_WHITELISTED"} else None


def check_interfaces(state: ZkState, limits: Limits) -> Verdict:
    serving = [s for s in ensemble.all_servers(state) if s.serving]
    disabled = _disabled_on_purpose(serving)
    findings = [finding for s in serving for finding in _interface_findings(s, disabled)]
    findings += [unread_finding(s) for s in ensemble.all_servers(state) if s.serving is None]
    if findings:
        summary = f"an admin interface does not respond on {format_list(dict.fromkeys(f.object for f in findings))}"
        return Verdict(summary, tuple(findings), advice=[_diagnose_whitelist(state)])
    if len(disabled) == 2:
        return Verdict(f"only `srvr` is enabled on {plural(len(serving), 'server')}; checks that need more are skipped")
    return Verdict(f"all interfaces of {plural(len(serving), 'server')} respond")


def _disabled_on_purpose(servers: Sequence[Server]) -> set[str]:
    """Return the interfaces that all servers disable, provided that the members are known without them."""
    if not all(s.members or s.mode == "standalone" for s in servers):
        return set()
    return {interface for interface in ("admin", "words") if all(interface in s.closed for s in servers)}


def _interface_findings(server: Server, disabled: set[str]) -> Iterator[Finding]:
    if server.admin_error and "admin" not in disabled:
        yield server_finding(server.name, Severity.WARNING, f"AdminServer: {server.admin_error}")
    # With `changed_file` the members were read from zoo.cfg instead, which ZK_CONFIG reports.
    if server.words_error and "words" not in disabled and not server.changed_file:
        yield server_finding(server.name, Severity.WARNING, f"four-letter commands: {server.words_error}")


def _versions(state: ZkState) -> dict[str, str]:
    return {s.name: s.version for s in state.servers or () if s.version}


def check_version_skew(state: ZkState, limits: Limits) -> Verdict:
    versions = _versions(state)
    if not versions:
        advice = diagnosis.diagnose_outage(state)
        return Verdict("no server reported its version", severity=Severity.UNKNOWN, advice=[advice])
    usual = Counter(versions.values()).most_common(1)[0][0]
    findings = tuple(
        server_finding(name, Severity.WARNING, f"runs {version}, most run {usual}")
        for name, version in versions.items()
        if version != usual
    )
    if not findings:
        return Verdict(f"version {usual}")
    summary = f"the servers run different versions: {', '.join(sorted(set(versions.values())))}"
    return Verdict(summary, findings, advice=[_diagnose_stalled_upgrade(state)])


def _diagnose_stalled_upgrade(state: ZkState) -> Advice | None:
    """A server that cannot join with the new version reports no version at all."""
    out = [name for name, status in sync_statuses(state).items() if status is not SyncStatus.IN_SYNC]
    return Advice("zk.version.upgrade_stalled", servers=[*map(short_name, out)], instance=out[0]) if out else None


def check_release(state: ZkState, limits: Limits) -> Verdict | None:
    versions = _versions(state)
    if not versions:
        return None
    findings = []
    for name, version in versions.items():
        if version in DATA_LOSS_BUGS:
            fixed, bug = DATA_LOSS_BUGS[version]
            findings.append(
                server_finding(name, Severity.WARNING, f"{version} can lose writes ({bug}); upgrade to {fixed}")
            )
    return Verdict(
        f"a release with a data-loss bug runs on {len(findings)} of {plural(len(versions), 'server')}", tuple(findings)
    )


CHECKS: tuple[Check[ZkState], ...] = (
    Check("ZK_SERVER_DOWN", check_server_down, needs=("servers",), uses=("files",)),
    Check("ZK_INTERFACES", check_interfaces, needs=("servers",)),
    Check("ZK_VERSION_SKEW", check_version_skew, needs=("servers",), expected_in_rollout=True),
    Check("ZK_RELEASE", check_release, needs=("servers",)),
)
