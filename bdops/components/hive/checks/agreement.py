"""The check that clients get the same behavior from every server of a role."""

from __future__ import annotations

import re
from collections.abc import Iterator

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hive.checks.verdicts import verdict
from bdops.components.hive.facts import cluster
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState
from bdops.core.units import format_list

EFFECT_OF_MISMATCH = {
    cluster.TXN_MANAGER: "the servers do not see each other's locks, and only DbTxnManager can use ACID tables",
    cluster.LOCKS_ON: "one server takes no locks",
    cluster.ZONE: "the same query can return different times and dates (LOCAL is the JVM's zone)",
    **dict.fromkeys(cluster.WAREHOUSES, "new databases and tables can get different directories"),
}


def _normalized(value: str) -> str:
    """Normalize a setting for comparison. A file system can have several names, so only the path of a URI counts."""
    return re.sub(r"^(?:\w+:(?://[^/]*)?|etc/)", "", value.strip().lower()).rstrip("/").replace("gmt", "utc")


def _setting_findings(state: HiveState) -> Iterator[Finding]:
    for key, effect in EFFECT_OF_MISMATCH.items():
        values = {_normalized(s.conf[key]): f"{s.conf[key]} on {s.short}" for s in state.servers or () if key in s.conf}
        if len(values) > 1:
            yield Finding(key, Severity.WARNING, f"set to {format_list(values.values(), 3)}; {effect}")


def _content_findings(state: HiveState) -> Iterator[Finding]:
    short_names = {server.name: server.short for server in state.servers or ()}
    for gap in state.apart or ():
        detail = f"lacks {gap.lacks}, which {short_names.get(gap.other)} has"
        yield Finding(gap.name, Severity.WARNING, detail, (gap.name,))


def _coverage_gaps(state: HiveState) -> Iterator[str]:
    if unreported := [server.short for server in state.servers or () if not server.conf]:
        yield f"{format_list(unreported, 3)} reported no settings"
    if reason := state.unread.get("apart"):
        yield f"metastore contents not compared ({reason})"


def check_agreement(state: HiveState, limits: Limits) -> Verdict | None:
    roles = [cluster.servers(state, role) for role in (METASTORE, SERVER)]
    if state.apart is not None or any(sum(bool(server.conf) for server in role) > 1 for role in roles):
        return verdict(
            (*_content_findings(state), *_setting_findings(state)),
            "; ".join(("no differences found", *_coverage_gaps(state))),
            advice=[Advice("hive.agreement.different_databases")] if state.apart else (),
        )
    if not any(sum(server.failure in (None, "ours") for server in role) > 1 for role in roles):
        return None
    summary = "; ".join(("nothing could be compared", *_coverage_gaps(state)))
    return Verdict(summary, severity=Severity.UNKNOWN, advice=[Advice("hive.agreement.settings_not_reported")])


CHECKS = (Check("HIVE_SERVERS_DIFFER", check_agreement, needs=("servers",), uses=("apart",), expected_in_rollout=True),)
