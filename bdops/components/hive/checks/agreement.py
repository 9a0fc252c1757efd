"""Does a client get the same from each server? Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace

from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.hive.checks.verdicts import verdict
from bdops.components.hive.facts import cluster
from bdops.components.hive.settings import METASTORE, SERVER
from bdops.components.hive.state import HiveState
from bdops.core.units import format_list

ALIKE = {
    cluster.TXN_MANAGER: "they do not see each other's locks, and only DbTxnManager can use transactional tables",
    cluster.LOCKS_ON: "one of them takes no locks",
    cluster.ZONE: "the same query can give other times and dates (LOCAL is the zone of its JVM)",
    **dict.fromkeys(cluster.WAREHOUSES, "new databases and tables can get other folders"),
}
"""Settings that servers of one role should share, and what follows if they do not."""
UNTOLD = "A HiveServer2 tells its settings on its `web_port`. `bdops hive status` shows where bdops does not get in."
TWO_DATABASES = (
    "Compare `javax.jdo.option.ConnectionURL` of the metastores. One may use a copy, a late replica, or a Derby of "
    "its own.\n"
    "- Dump both databases before you change one: each may have tables and writes that the other lacks. "
    'Then see "After a restore" in docs/hive.md.\n'
    "- Is it the same database? Then compare their `metastore.catalog.default` and `hive.metastore.filter.hook`."
)


def _plain(value: str) -> str:
    """One file system can have several names, so only the path of a folder counts."""
    return re.sub(r"^(?:\w+:(?://[^/]*)?|etc/)", "", value.strip().lower()).rstrip("/").replace("gmt", "utc")


def _differing(state: HiveState) -> Iterator[Finding]:
    for key, effect in ALIKE.items():
        told = [(server.short, server.conf[key]) for server in state.servers or () if key in server.conf]
        kinds = {_plain(value): f"{value} on {name}" for name, value in told}
        if len(kinds) > 1:
            yield Finding(key, Severity.WARNING, f"it is {format_list(kinds.values(), 3)}: {effect}")


def judge_agreement(state: HiveState, limits: Limits) -> Verdict | None:
    roles = [cluster.servers(state, role) for role in (METASTORE, SERVER)]
    is_compared = state.apart is not None or any(sum(bool(one.conf) for one in role) > 1 for role in roles)
    if not is_compared and not any(sum(one.failure in (None, "ours") for one in role) > 1 for role in roles):
        return None
    short = {server.name: server.short for server in state.servers or ()}
    apart = [
        Finding(one.name, Severity.WARNING, f"it lacks {one.lacks}, which {short.get(one.other)} has", (one.name,))
        for one in state.apart or ()
    ]
    good = "no difference is seen" if is_compared else "nothing is compared"
    if silent := [server.short for server in state.servers or () if not server.conf]:
        good += f"; {format_list(silent, 3)} told no settings"
    if why := state.unread.get("apart"):
        good += f"; the metastores' contents are not compared ({why})"
    if not is_compared:
        return Verdict(good, severity=Severity.UNKNOWN, hint=UNTOLD)
    found = verdict((*apart, *_differing(state)), good)
    return replace(found, hint=TWO_DATABASES) if apart else found


CHECKS = (Check("HIVE_SERVERS_DIFFER", judge_agreement, needs=("servers",), uses=("apart",)),)
