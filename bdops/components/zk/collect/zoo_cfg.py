"""Interprets a zoo.cfg, and finds the keys that ZooKeeper ignores.

ZooKeeper turns every unknown key into a Java property with the prefix `zookeeper.` (QuorumPeerConfig.parseProperties).
So a wrong key changes nothing, and is not logged.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from difflib import get_close_matches
from typing import Any

from bdops.components.zk.collect.parse import WRITE_LIMIT_BYTES

_JAVA_PROPERTIES = ("jute.maxbuffer", "readonlymode.enabled", "znode.container.", "leader.nodelay", "follower.nodelay")
"""Java properties that have no `zookeeper.` in their names."""

_PARSED = """
autopurge.purgeInterval autopurge.snapRetainCount clientPort clientPortAddress clientPortListenBacklog
connectToLearnerMasterLimit dataDir dataLogDir dynamicConfigFile electionAlg initLimit jvm.pause.info-threshold.ms
jvm.pause.monitor jvm.pause.sleep.time.ms jvm.pause.warn-threshold.ms localSessionsEnabled localSessionsUpgradingEnabled
maxClientCnxns maxSessionTimeout metricsProvider.className metricsProvider.httpPort metricsProvider.httpsPort
metricsProvider.httpHost minSessionTimeout multiAddress.enabled multiAddress.reachabilityCheckEnabled
multiAddress.reachabilityCheckTimeoutMs observerMasterPort oraclePath peerType portUnification quorum.auth.enableSasl
quorum.auth.kerberos.servicePrincipal quorum.auth.learner.saslLoginContext quorum.auth.learnerRequireSasl
quorum.auth.server.saslLoginContext quorum.auth.serverRequireSasl quorum.cnxn.threads.size quorumListenOnAllIPs
reconfigEnabled secureClientPort secureClientPortAddress sslQuorum sslQuorumReloadCertFiles standaloneEnabled
syncEnabled syncLimit tickTime
"""
_PROPERTIES = """
4lw.commands.whitelist admin.commandURL admin.enableServer admin.forceHttps admin.idleTimeout admin.needClientAuth
admin.portUnification admin.rateLimiterIntervalInMS admin.restore.enabled admin.serverAddress admin.serverPort
admin.snapshot.enabled audit.enable client.certReload client.portUnification cnxTimeout commitLogCount digest.enabled
electionPortBindRetry enforce.auth.enabled enforce.auth.schemes enforceQuota extendedTypesEnabled
fastleader.maxNotificationInterval fastleader.minNotificationInterval flushDelay forceSync fsync.warningthresholdms
globalOutstandingLimit kerberos.removeHostFromPrincipal kerberos.removeRealmFromPrincipal largeRequestMaxBytes
largeRequestThreshold leaderServes learner.asyncSending maxBatchSize maxCnxns maxResponseCacheSize preAllocSize
quorumCnxnTimeoutMs
request_throttle_max_requests serializeLastProcessedZxid.enabled serverCnxnFactory sessionRequireClientSASLAuth skipACL
snapCount snapSizeLimitInKb snapshot.compression.method snapshot.trust.empty snapshotSizeFactor superUser tcpKeepAlive
txnLogSizeLimitInKb watchManagerName ssl.quorum.clientHostnameVerification
"""
_TLS = """
ciphersuites clientAuth enabledProtocols hostnameVerification protocol keyStore.location keyStore.password
keyStore.passwordPath keyStore.type trustStore.location trustStore.password trustStore.passwordPath trustStore.type
"""
PARSED_KEYS = frozenset(_PARSED.split())
"""The keys that QuorumPeerConfig reads itself."""
PROPERTY_KEYS = (*_PROPERTIES.split(), *(f"ssl.{of}{key}" for of in ("", "quorum.") for key in _TLS.split()))
"""The common keys that take effect as Java properties (Administrator's Guide, "Configuration Parameters")."""
_COMMON_KEYS = PARSED_KEYS.union(PROPERTY_KEYS)
_BY_LOWERCASE = {key.lower(): key for key in _COMMON_KEYS}


def settings_of(values: Mapping[str, str], options: Mapping[str, str]) -> dict[str, Any]:
    """Return the fields of `ServerFiles` for the values of a zoo.cfg and the process's Java options."""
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
        "unread_settings": ignored_keys(values),
    }


def _hours(interval: str) -> int | None:
    """Parse `autopurge.purgeInterval`: hours, or in newer versions also `30m` or `1d`."""
    match = re.fullmatch(r"(-?\d+)\s*(ms|s|m|h|d)?", interval)
    if match is None:
        return None
    number, scale = int(match[1]), {"ms": 0, "s": 0, "m": 0, "d": 24}.get(match[2], 1)
    return max(1, number * scale) if number > 0 else number


def ignored_keys(keys: Iterable[str]) -> tuple[str, ...]:
    """Return the keys that certainly have no effect in zoo.cfg."""
    present = set(keys)
    return tuple(key for key in sorted(present) if (replacement := replacement_key(key)) and replacement not in present)


def replacement_key(key: str) -> str | None:
    """Return the replacement for a key that has no effect in zoo.cfg, or None if the key may be right."""
    if key.startswith(_JAVA_PROPERTIES):
        return f"-D{key}"
    if key.startswith("zookeeper."):
        return key.removeprefix("zookeeper.")
    if key in _COMMON_KEYS:
        return None
    near = get_close_matches(key.lower(), _BY_LOWERCASE, n=1, cutoff=0.9)
    return _BY_LOWERCASE[near[0]] if near else None
