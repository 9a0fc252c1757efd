"""HDFS's part in a rolling upgrade.

The order is: the rollback image, the standby NameNode, its failover controller, a failover, the other NameNode, its
controller, and the DataNodes. A controller reports no version. It restarts after its NameNode, because it runs from the
same jars, and would otherwise first load a missing class during a failover.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from bdops.components.hdfs.facts.nodes import in_rolling_upgrade
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations import restart
from bdops.components.hdfs.operations.upgrade.conditions import Preflight
from bdops.components.hdfs.state import HdfsState
from bdops.core.model import Deployment, Instance
from bdops.core.plan import EXEMPT, Target
from bdops.errors import StateUnknown
from bdops.snapshots import planning
from bdops.upgrades.upgrader import Conditions, Unfinalized, Upgrade, Upgrader
from bdops.upgrades.versions import is_older

if TYPE_CHECKING:
    from bdops.plugin.driver import Driver
    from bdops.snapshots.record import Repository
    from bdops.transport.ssh.pool import SshPool

PREPARE, FINALIZE = "prepare-upgrade", "finalize-upgrade"

ROLLBACK = (
    "Stop all clients, NameNodes, ZKFCs and DataNodes. Leave the JournalNodes running.",
    "Install the old version on all hosts.",
    "Start the NameNode that was active last: hdfs namenode -rollingUpgrade rollback",
    "On the other NameNode, run: hdfs namenode -bootstrapStandby -force. Then start it and the ZKFCs as usual.",
    "Start each DataNode: hdfs datanode -rollback",
)
"""The steps of "Rollback" in the HDFS Rolling Upgrade guide."""


def server_versions(view: HdfsView) -> dict[str, str | None]:
    """Return the version of each server but the controllers. The NameNode remembers that of a DataNode that is down."""
    versions = {name: node.version for name, node in view.namenodes.items()}
    versions |= {name: node.version for name, node in view.journalnodes.items()}
    running = view.up_datanodes & view.datanodes.keys()
    return versions | {n: view.datanodes[n].version if n in running else None for n in view.names_by_role("datanode")}


def default_servers(view: HdfsView) -> list[str]:
    """Return the NameNodes and the DataNodes, without the dead ones. A large cluster always has some."""
    removed = view.dead_datanodes | (view.decommissioned - view.up_datanodes)
    return [name for name in (*view.names_by_role("namenode"), *view.names_by_role("datanode")) if name not in removed]


class HdfsUpgrader(Upgrader[HdfsState]):
    """The upgrade of one nameservice."""

    def __init__(
        self,
        driver: Driver[HdfsState],
        deployment: Deployment,
        pool: SshPool,
        open_repository: Callable[[str], Repository],
    ) -> None:
        super().__init__(driver)
        self._deployment = deployment
        self._pool = pool
        self._open_repository = open_repository

    def _view(self, state: HdfsState) -> HdfsView:
        return HdfsView(state, self._deployment.settings.restart)

    def versions(self, state: HdfsState) -> Mapping[str, str | None]:
        return server_versions(self._view(state))

    def default_servers(self, state: HdfsState) -> Collection[str]:
        return default_servers(self._view(state))

    def conditions(self, state: HdfsState, upgrade: Upgrade) -> Conditions:
        return Preflight(self._deployment, self._pool, self._view(state), upgrade).conditions()

    def snapshot(
        self, state: HdfsState, name: str, destination: str | None, request: planning.RequestInfo
    ) -> Sequence[Target]:
        """Download the newest image, which outlasts the NameNodes' own rollback image.

        During a rolling upgrade the newest checkpoint is the rollback image, which a NameNode does not serve.
        """
        is_directory = destination is not None and destination.startswith("/")
        if in_rolling_upgrade(state) and not is_directory:
            return ()
        note = "in" if is_directory else "the newest image, to"
        return planning.create(self._open_repository(destination or "image"), name, request, note).targets

    def preparations(self, state: HdfsState, upgrade: Upgrade) -> Sequence[Target]:
        """JournalNodes, and DataNodes that a finalized upgrade has left behind, need no new rolling upgrade."""
        has_namenodes = any(e.name in upgrade.pending for e in state.expected_of("namenode"))
        if not has_namenodes and not in_rolling_upgrade(state):
            return ()
        return (Target(name="rolling upgrade", acts=(PREPARE,), note="create the rollback image"),)

    def restarts(self, state: HdfsState, upgrade: Upgrade) -> Sequence[Target]:
        view = self._view(state)
        namenodes = [name for name in upgrade.pending if name in view.namenodes]
        controllers = [zkfc for name in namenodes if (zkfc := view.partner(name, "zkfc"))]
        targets = restart.targets(view, [*upgrade.pending, *controllers], "restart", restart.UPGRADE_RANKS)
        if len(view.counted_datanodes) <= restart.FEW_DATANODES:
            # One at a time: with a whole rack down, a writer that has synced may find no third DataNode, and fail.
            targets = tuple(replace(target, rank=rank) for rank, target in enumerate(targets))
        return [replace(target, args={**target.args, EXEMPT: ["HDFS_ROLLING_UPGRADE"]}) for target in targets]

    def starts_upgraded(self, instance: Instance) -> bool:
        return "namenode" in instance.roles

    def unfinalized(self, state: HdfsState) -> Unfinalized | None:
        if not _is_open(state):
            return None
        detail = "DataNodes keep deleted blocks until `bdops hdfs upgrade finalize`"
        return Unfinalized(detail=detail, can_roll_back=bool(self.manual_rollback(state)))

    def finalization(self, state: HdfsState) -> Sequence[Target]:
        target = Target(name="rolling upgrade", acts=(FINALIZE,), note="delete the rollback data")
        return (target,) if _is_open(state) else ()

    def rollback_obstacle(self, state: HdfsState, version: str) -> str | None:
        """A NameNode keeps the old storage layout only during the rolling upgrade in which it was upgraded."""
        upgrade = state.rolling_upgrade
        if upgrade is None:
            return f"it is unknown whether the upgrade is finalized: {state.unread.get('rolling_upgrade', 'not read')}"
        for node in (n for n in state.namenodes or () if n.version and is_older(version, n.version)):
            if not upgrade.under_way or (
                node.started_at and upgrade.started_at and node.started_at < upgrade.started_at
            ):
                return f"the upgrade of {node.instance} to {node.version} is finalized, so it uses that storage layout"
        return None

    def manual_rollback(self, state: HdfsState) -> tuple[str, ...]:
        upgrade = state.rolling_upgrade
        if upgrade is None or not (upgrade.under_way and upgrade.rollback_image):
            return ()
        since = f"{upgrade.started_at:%Y-%m-%d %H:%M} UTC" if upgrade.started_at else "the upgrade began"
        return (f"Plan for downtime, and for the loss of every change since {since}.", *ROLLBACK)


def _is_open(state: HdfsState) -> bool:
    """Return whether a rolling upgrade awaits `finalize`. Raises StateUnknown."""
    if state.rolling_upgrade is None:
        raise StateUnknown(
            f"the rolling upgrade's status is unknown: {state.unread.get('rolling_upgrade', 'not read')}"
        )
    return state.rolling_upgrade.under_way
