"""What the text of a zoo.cfg means, and which of its lines mean nothing. Pure.

ZooKeeper takes every key that it does not know for a Java property, and puts `zookeeper.` before its name
(QuorumPeerConfig.parseProperties). So a wrong one changes nothing, and no log tells it.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from difflib import get_close_matches
from typing import Any

from bdops.components.zk.collect.parse import WRITE_LIMIT_BYTES

_OF_JAVA = ("jute.maxbuffer", "readonlymode.enabled", "znode.container.", "leader.nodelay", "follower.nodelay")
"""Java properties that have no `zookeeper.` in their names."""

_NAMES = """
4lw.commands.whitelist admin.enableServer admin.serverPort autopurge.purgeInterval autopurge.snapRetainCount
clientPortAddress dataLogDir extendedTypesEnabled forceSync globalOutstandingLimit leaderServes localSessionsEnabled
maxClientCnxns maxCnxns maxSessionTimeout metricsProvider.className metricsProvider.httpPort minSessionTimeout
portUnification preAllocSize quorum.auth.enableSasl quorum.auth.learnerRequireSasl quorum.auth.serverRequireSasl
quorumListenOnAllIPs reconfigEnabled secureClientPort serverCnxnFactory skipACL snapCount snapshot.trust.empty sslQuorum
ssl.clientAuth ssl.hostnameVerification ssl.keyStore.location ssl.keyStore.password ssl.keyStore.passwordPath
ssl.quorum.clientHostnameVerification ssl.quorum.hostnameVerification ssl.quorum.keyStore.location
ssl.quorum.keyStore.password ssl.quorum.keyStore.passwordPath ssl.quorum.trustStore.location
ssl.quorum.trustStore.password ssl.quorum.trustStore.passwordPath ssl.trustStore.location ssl.trustStore.password
ssl.trustStore.passwordPath standaloneEnabled
"""
_OFTEN_SET = _NAMES.split()
_BY_LETTERS = {key.lower(): key for key in _OFTEN_SET}


def settings_of(values: Mapping[str, str], options: Mapping[str, str]) -> dict[str, Any]:
    """Fields of `ServerFiles`, of the values of a zoo.cfg and the options of the process's Java."""
    tick, keeps = values.get("tickTime", "3000"), values.get("autopurge.snapRetainCount", "3")
    limit = options.get("jute.maxbuffer", str(WRITE_LIMIT_BYTES))

    def seconds(key: str) -> float | None:
        ticks = values.get(key, "")
        return int(ticks) * int(tick) / 1000 if ticks.isdigit() and tick.isdigit() else None

    return {
        "purge_interval_h": _hours(values.get("autopurge.purgeInterval", "0")),
        "purge_keeps": int(keeps) if keeps.isdigit() else None,
        "sync_limit_s": seconds("syncLimit"),
        "init_limit_s": seconds("initLimit"),
        # A line of zoo.cfg is read after the options, and sets the same property.
        "syncs": values.get("forceSync", options.get("zookeeper.forceSync")) != "no",
        "write_limit_bytes": int(limit) if limit.isdigit() else None,
        "prometheus": "Prometheus" in values.get("metricsProvider.className", ""),
        "unread_settings": unread(values),
    }


def _hours(interval: str) -> int | None:
    """Of `autopurge.purgeInterval`: hours, in newer versions also `30m` or `1d` (QuorumPeerConfig.parseProperties)."""
    found = re.fullmatch(r"(-?\d+)\s*(ms|s|m|h|d)?", interval)
    if found is None:
        return None
    number, scale = int(found[1]), {"ms": 0, "s": 0, "m": 0, "d": 24}.get(found[2], 1)
    return max(1, number * scale) if number > 0 else number


def unread(keys: Iterable[str]) -> tuple[str, ...]:
    """Those of a zoo.cfg that do nothing there, as far as that is sure."""
    there = set(keys)
    return tuple(key for key in sorted(there) if (meant := instead(key)) and meant not in there)


def instead(key: str) -> str | None:
    """What to set instead of a key that does nothing in zoo.cfg; None for one that may be right."""
    if key.startswith(_OF_JAVA):
        return f"-D{key}"
    if key.startswith("zookeeper."):
        return key.removeprefix("zookeeper.")
    if key in _OFTEN_SET:
        return None
    near = get_close_matches(key.lower(), _BY_LETTERS, n=1, cutoff=0.9)
    return _BY_LETTERS[near[0]] if near else None
