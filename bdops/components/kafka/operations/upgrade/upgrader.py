"""Kafka's part in a rolling upgrade. The order and the safety checks are those of a restart."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache
from typing import TYPE_CHECKING

from bdops.components.kafka.client.features import registered_controllers
from bdops.components.kafka.facts.features import features_beyond
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.facts.versions import (
    METADATA_VERSION,
    PROTOCOL,
    protocol_version,
    release_of_level,
    server_release,
)
from bdops.components.kafka.operations.upgrade import cluster as servers
from bdops.components.kafka.operations.upgrade import configs, finalize
from bdops.components.kafka.state import KafkaState
from bdops.errors import Refused, StateUnknown
from bdops.upgrades.java import on_older_java
from bdops.upgrades.upgrader import Concern, Conditions, Unfinalized, Upgrade, Upgrader
from bdops.upgrades.versions import is_older, matches, numbers

if TYPE_CHECKING:
    from bdops.components.kafka.snapshots.repository import KafkaRepository
    from bdops.core.loss import Loss, LossQuery
    from bdops.core.model import Deployment, Instance
    from bdops.core.plan import Step, Target
    from bdops.plugin.driver import ActionContext, Driver
    from bdops.snapshots.planning import RequestInfo
    from bdops.transport.ssh.pool import SshPool

JAVA_OF_4_0 = 17
OLDEST_METADATA_OF_4_0 = 7
"""The level of 3.3-IV3."""
CONTROLLERS_REGISTER_FROM = 15
"""The level of 3.7-IV0 (KIP-919)."""


class KafkaUpgrader(Upgrader[KafkaState]):
    """The upgrade of one cluster. Kafka's protocol reveals a server's release, but not its patch level."""

    def __init__(
        self,
        driver: Driver[KafkaState],
        deployment: Deployment,
        pool: SshPool,
        open_repository: Callable[[str | None], KafkaRepository],
    ) -> None:
        super().__init__(driver)
        self._deployment = deployment
        self._pool = pool
        self._open_repository = open_repository

    def versions(self, state: KafkaState) -> Mapping[str, str | None]:
        return {s.name: server_release(s) for s in state.servers or () if s.name not in state.decommissioned}

    def conditions(self, state: KafkaState, upgrade: Upgrade) -> Conditions:
        cluster = KafkaView(state)

        def old_first() -> list[Instance]:
            """A new broker no longer reports the settings that its release has removed."""
            return sorted(self._responding(state, "broker"), key=lambda i: i.name not in upgrade.pending)

        def old_java() -> Iterator[Concern]:
            old = [i for i in self._responding(state) if i.name in upgrade.pending]
            return on_older_java(self._pool, old, JAVA_OF_4_0)

        brokers = cache(lambda: servers.server_configs(cluster, old_first()))
        topics = cache(lambda: servers.topic_configs(cluster, old_first()))
        changes_release = upgrade.oldest is None or numbers(upgrade.oldest)[:2] != numbers(upgrade.to)[:2]
        return {
            "KAFKA_UPGRADE_ZOOKEEPER_MODE": lambda: _in_zookeeper_mode(state),
            "KAFKA_UPGRADE_PROTOCOL_NOT_PINNED": lambda: (
                configs.unpinned_protocol(brokers()) if cluster.by_zookeeper and changes_release else ()
            ),
            "KAFKA_UPGRADE_METADATA_VERSION": lambda: _old_metadata(state),
            "KAFKA_UPGRADE_JAVA": old_java,
            "KAFKA_UPGRADE_SEGMENT_BYTES": lambda: configs.small_segments(brokers(), topics()),
            "KAFKA_UPGRADE_TIMESTAMP_DIFFERENCE": lambda: configs.ignored_timestamp_limit(brokers(), topics()),
            "KAFKA_UPGRADE_TIMESTAMP_DEFAULT": lambda: configs.default_future_limit(brokers()),
            finalize.MIN_ISR_RULE: lambda: configs.own_min_isr(brokers()),
            "KAFKA_UPGRADE_STALE_CONTROLLER": lambda: stale_controllers(cluster, self._registered_controllers(cluster)),
        }

    def snapshot(self, state: KafkaState, name: str, destination: str | None, request: RequestInfo) -> Sequence[Target]:
        from bdops.components.kafka.snapshots.planning import create

        return create(self._open_repository(destination), name, request, partial_allowed=False, timestamps=True).targets

    def unfinalized(self, state: KafkaState) -> Unfinalized | None:
        release = self._release(state)
        if KafkaView(state).by_zookeeper:
            in_use = self._newest_protocol(state)
            detail = f"{PROTOCOL} is {in_use}"
            return Unfinalized(detail=detail, can_roll_back=True) if is_older(in_use, release) else None
        features = finalize.pending_features(self._responding(state), release)
        if not features:
            return None
        finalized = servers.finalized_features(self._responding(state))
        previous = release_of_level(finalized.get(METADATA_VERSION)) or release
        can_roll_back = is_older(previous, release) and not features_beyond(finalized, previous)
        return Unfinalized(detail=f"finalize raises {', '.join(map(str, features))}", can_roll_back=can_roll_back)

    def finalization(self, state: KafkaState) -> Sequence[Target]:
        cluster, release = KafkaView(state), self._release(state)
        if not cluster.by_zookeeper:
            return finalize.plan(cluster, self._responding(state), release)
        if self.unfinalized(state) is None:
            return ()
        raise Refused(
            "in ZooKeeper mode an upgrade is finalized by a setting and a restart; nothing was changed",
            hint=f"Set {PROTOCOL}={protocol_version(release)} on every broker, and run `bdops kafka restart`.",
            code="UNSUPPORTED_BY_SERVER",
        )

    def rollback_obstacle(self, state: KafkaState, version: str) -> str | None:
        if any(matches(running, version) for running in self.versions(state).values()):
            return None
        if KafkaView(state).by_zookeeper:
            in_use = self._newest_protocol(state)
            return f"{PROTOCOL} is {in_use}" if is_older(version, in_use) else None
        finalized = servers.finalized_features(self._responding(state))
        if METADATA_VERSION not in finalized:
            return f"no server reports the finalized {METADATA_VERSION}"
        beyond = features_beyond(finalized, version)
        return f"Kafka {version} cannot read the cluster's metadata: {', '.join(beyond)}" if beyond else None

    def finalize(self, step: Step, context: ActionContext) -> None:
        """Perform the action FINALIZE."""
        finalize.perform(self._responding(self.read()), step, context)

    def finalization_losses(self, query: LossQuery) -> Iterator[Loss]:
        """Measure the action FINALIZE."""
        state = self.read()
        return finalize.losses(KafkaView(state), self._responding(state), query.step)

    def _responding(self, state: KafkaState, role: str | None = None) -> list[Instance]:
        names = {s.name for s in state.servers or () if not s.error and s.name not in state.decommissioned}
        instances = [i for i in self._deployment.instances if i.name in names and (role is None or role in i.roles)]
        if not instances:
            raise StateUnknown(f"no {role or 'server'} responds", where=self._deployment.name)
        return instances

    def _release(self, state: KafkaState) -> str:
        return min(filter(None, self.versions(state).values()), key=numbers)

    def _newest_protocol(self, state: KafkaState) -> str:
        brokers = servers.server_configs(KafkaView(state), self._responding(state, "broker"))
        return max((broker.effective.get(PROTOCOL, "") for broker in brokers.values()), key=numbers)

    def _registered_controllers(self, cluster: KafkaView) -> Collection[int]:
        if cluster.by_zookeeper or _metadata_level(cluster.state) < CONTROLLERS_REGISTER_FROM:
            return ()
        return servers.ask_any(self._responding(cluster.state, "controller"), registered_controllers, controller=True)


def stale_controllers(cluster: KafkaView, registered: Collection[int]) -> Iterator[Concern]:
    """Yield the registered controllers that the inventory lacks."""
    expected = {node_id for name, node_id in cluster.node_ids.items() if "controller" in cluster.servers[name].roles}
    for node_id in sorted(set(registered) - expected):
        yield Concern(f"controller {node_id}", "is registered, and is not in the inventory")


def _in_zookeeper_mode(state: KafkaState) -> Iterator[Concern]:
    return (Concern(server.name, "uses ZooKeeper") for server in state.servers or () if server.by_zookeeper)


def _metadata_level(state: KafkaState) -> int:
    """Return the finalized metadata.version. Servers before 3.3 report none."""
    return max((server.metadata_version or 0 for server in state.servers or ()), default=0)


def _old_metadata(state: KafkaState) -> Iterator[Concern]:
    responds = any(not server.error for server in state.servers or ())
    if not KafkaView(state).by_zookeeper and (level := _metadata_level(state)) < OLDEST_METADATA_OF_4_0:
        yield Concern(METADATA_VERSION, f"is at level {level}" if level else "is not reported", unknown=not responds)
