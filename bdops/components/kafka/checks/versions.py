"""Check for unfinished upgrades."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Severity, Verdict
from bdops.components.kafka.checks.common import format_count_of_total
from bdops.components.kafka.checks.lagging_replicas import diagnose_protocol_mismatch
from bdops.components.kafka.facts.cluster import (
    blamed_instances,
    broker_setting,
    instance_names,
    not_in_inventory,
    short_name,
)
from bdops.components.kafka.facts.servers import KafkaView, ServerStatus
from bdops.components.kafka.facts.upgrades import protocol_mismatch, split_by_kraft
from bdops.components.kafka.facts.versions import (
    PROTOCOL,
    protocol_version,
    release_key,
    release_of_level,
    server_release,
)
from bdops.components.kafka.state import KafkaState, Server
from bdops.core.units import plural


def _older_servers(servers: Sequence[Server]) -> Iterator[Finding]:
    """Find servers with an older release than others. Forks and very new releases have no known release."""
    releases = {s.name: release for s in servers if (release := server_release(s))}
    newest = max(releases.values(), key=release_key, default="")
    for name, release in releases.items():
        if release_key(release) < release_key(newest):
            yield Finding(name, Severity.WARNING, f"runs Kafka {release}, while others run {newest}", (name,))


def _incompatible_brokers(state: KafkaState) -> Iterator[Finding]:
    brokers, supported = protocol_mismatch(state)
    for name in blamed_instances(brokers, instance_names(state)):
        yield Finding(
            name, Severity.WARNING, f"its {PROTOCOL} is above {supported}, the limit of another broker", (name,)
        )


def _check_upgrade(state: KafkaState, limits: Limits) -> Verdict | None:
    servers = [s for s in state.servers or () if not s.error]
    if verdict := _migration_verdict(state, servers):
        return verdict
    if older := tuple(_older_servers(servers)):
        advice = (
            diagnose_protocol_mismatch(state) or _diagnose_server_down(state) or Advice("kafka.upgrade.mixed_versions")
        )
        summary = f"{format_count_of_total(len(older), len(servers), 'server')} on an older version"
        return Verdict(summary, (*_incompatible_brokers(state), *older), advice=[advice])
    return _finalization_verdict(state, servers)


def _migration_verdict(state: KafkaState, servers: Sequence[Server]) -> Verdict | None:
    """Report a cluster in which some servers use ZooKeeper and others KRaft."""
    if apart := split_by_kraft(state):
        detail = "follows KRaft controllers that do not know the ZooKeeper brokers"
        return Verdict(
            "the brokers form two clusters, one with ZooKeeper and one with KRaft",
            tuple(Finding(name, Severity.CRITICAL, detail, (name,)) for name in apart),
            advice=[Advice("kafka.upgrade.split_cluster", servers=[short_name(name) for name in apart])],
        )
    pending = [s.name for s in servers if s.by_zookeeper]
    if not pending or len(pending) == len(servers):
        return None
    return Verdict(
        f"the KRaft migration is unfinished for {plural(len(pending), 'broker')}",
        tuple(Finding(name, Severity.WARNING, "still uses ZooKeeper", (name,)) for name in pending),
        advice=[Advice("kafka.upgrade.migration_unfinished")],
    )


def _diagnose_server_down(state: KafkaState) -> Advice | None:
    """Advise if a server is not back. One that fails to start with the new version reports no version at all."""
    view = KafkaView(state)
    for name, status in view.statuses.items():
        if status is not ServerStatus.UP or (name in view.node_ids and view.follows(view.node_ids[name]) is False):
            return Advice("kafka.upgrade.server_down", server=short_name(name), instance=name)
    return None


def _finalization_verdict(state: KafkaState, servers: Sequence[Server]) -> Verdict | None:
    """Report servers that all run one release, but still use the protocol or metadata of an older one."""
    release = next(filter(None, map(server_release, servers)), None)
    if release is None:
        return None
    if all(s.by_zookeeper for s in servers):
        setting, in_use = PROTOCOL, min(broker_setting(state, PROTOCOL).values(), key=release_key, default=None)
        advice = Advice("kafka.upgrade.protocol_not_raised", version=protocol_version(release))
    else:
        level = min((s.metadata_version for s in servers if s.metadata_version), default=None)
        setting, in_use = "metadata.version", release_of_level(level)
        advice = _diagnose_metadata_version(state)
    if in_use is None or release_key(in_use) >= release_key(release):
        return Verdict(f"all servers run Kafka {release}")
    finding = Finding(setting, Severity.WARNING, f"is {in_use}, so the features of {release} are off")
    return Verdict(f"the upgrade to Kafka {release} is not finalized", (finding,), advice=[advice])


def _diagnose_metadata_version(state: KafkaState) -> Advice:
    # Kafka raises the level only if every registered broker supports it, including removed ones.
    if removed := not_in_inventory(state, (b.id for b in state.brokers or () if b.fenced)):
        return Advice("kafka.upgrade.stale_registration", broker=min(removed))
    return Advice("kafka.upgrade.metadata_not_raised")


CHECKS: tuple[Check[KafkaState], ...] = (
    Check(
        "KAFKA_UPGRADE_UNFINISHED",
        _check_upgrade,
        needs=("servers",),
        uses=("broker_configs", "topics", "brokers"),
        expected_in_rollout=True,
    ),
)
