"""The conditions of the preflight rules in data/upgrade.yaml."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from functools import cached_property

from bdops.components.hdfs.collect.server_settings import sample
from bdops.components.hdfs.facts.nodes import in_rolling_upgrade
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.operations.upgrade.free_space import FreeSpace, measure_free_space
from bdops.components.hdfs.state import RoleName
from bdops.core.model import Deployment, Instance
from bdops.transport.ssh.pool import SshPool
from bdops.upgrades.java import on_older_java
from bdops.upgrades.upgrader import Concern, Conditions, Upgrade
from bdops.upgrades.versions import matches

LOW_SPACE_S = 86400
JAVA_OF_3_5 = 17


@dataclass(frozen=True)
class Preflight:
    """The conditions for one state and one upgrade."""

    deployment: Deployment
    pool: SshPool
    view: HdfsView
    upgrade: Upgrade

    def conditions(self) -> Conditions:
        return {
            "HDFS_UPGRADE_HA": self._without_failover,
            "HDFS_UPGRADE_SAFE_MODE": self._in_safe_mode,
            "HDFS_UPGRADE_START_COMMAND": self._without_start_command,
            "HDFS_UPGRADE_UNFINALIZED": self._unfinalized,
            "HDFS_UPGRADE_ORDER": self._namenodes_left_behind,
            "HDFS_UPGRADE_FEDERATION": self._nameservices_left_behind,
            "HDFS_UPGRADE_ALREADY_PREPARED": self._already_prepared,
            "HDFS_UPGRADE_JAVA": self._on_old_java,
            "HDFS_UPGRADE_SHARED_HOST": self._namenodes_beside_journalnodes,
            "HDFS_UPGRADE_SKIPPED": self._skipped_datanodes,
            "HDFS_UPGRADE_SPACE_LOW": lambda: self._space(below_s=LOW_SPACE_S),
            "HDFS_UPGRADE_SPACE": self._space,
            "HDFS_UPGRADE_JOURNALNODES": self._journalnodes_left_behind,
        }

    def _pending(self, role: RoleName) -> list[Instance]:
        pending = set(self.upgrade.pending)
        return [i for i in self.deployment.instances if role in i.roles and i.name in pending]

    def _without_failover(self) -> Iterator[Concern]:
        namenodes = self.view.names_by_role("namenode")
        paired = [name for name in namenodes if self.view.partner(name, "zkfc")]
        if self._pending("namenode") and len(paired) < 2:
            yield Concern(
                self.deployment.name, f"NameNodes in the inventory: {len(namenodes)}, with ZKFC: {len(paired)}"
            )

    def _in_safe_mode(self) -> Iterator[Concern]:
        for name, node in self.view.namenodes.items():
            if node.safe_mode is None:
                yield Concern(name, node.error or "it has not finished starting", unknown=True)
            elif node.safe_mode:
                yield Concern(name, f"{node.state}, in safe mode")

    def _without_start_command(self) -> Iterator[Concern]:
        for namenode in self._pending("namenode"):
            if namenode.service is None or not namenode.service.start_upgraded:
                yield Concern(namenode.name, "service.start_upgraded is not set")

    def _unfinalized(self) -> Iterator[Concern]:
        for name, node in self.view.namenodes.items():
            if node.upgrade_finalized is False and self._pending("namenode"):
                yield Concern(name, "it keeps a `previous` directory")

    def _namenodes_left_behind(self) -> Iterator[Concern]:
        for name, node in self.view.namenodes.items() if self._pending("datanode") else ():
            if name not in self.upgrade.pending and not matches(node.version, self.upgrade.to):
                yield Concern(name, f"runs {node.version or 'an unknown version'}, and is not selected")

    def _namenodes_beside_journalnodes(self) -> Iterator[Concern]:
        hosts = {journalnode.host.name for journalnode in self._pending("journalnode")}
        for name, node in self.view.namenodes.items():
            is_old = name not in self.upgrade.pending and not matches(node.version, self.upgrade.to)
            if is_old and self.view.by_name[name].host in hosts:
                yield Concern(name, f"runs {node.version or 'an unknown version'}, and is not selected")

    def _skipped_datanodes(self) -> Iterator[Concern]:
        skipped = self.view.dead_datanodes - self.view.decommissioned - self.upgrade.versions.keys()
        return (Concern(name, "dead") for name in sorted(skipped))

    def _on_old_java(self) -> Iterator[Concern]:
        """Read one server on each master's host, and on the hosts of the DataNodes that checks compare."""
        pending = set(self.upgrade.pending)
        by_host = {i.host.name: i for i in reversed(sample(self.deployment)) if i.name in pending}
        return on_older_java(self.pool, list(by_host.values()) or self._pending("datanode")[:1], JAVA_OF_3_5)

    def _nameservices_left_behind(self) -> Iterator[Concern]:
        for other in self.view.state.beside if self._pending("datanode") else ():
            if other.namenodes is None:
                yield Concern(other.nameservice, other.unread.get("namenodes", "not collected"), unknown=True)
            for node in other.namenodes or ():
                if not matches(node.version, self.upgrade.to):
                    yield Concern(node.instance, f"runs {node.version or 'an unknown version'}")

    def _already_prepared(self) -> Iterator[Concern]:
        """An upgrade that has reached a NameNode is the one that this job finishes."""
        state = self.view.state
        has_begun = any(matches(node.version, self.upgrade.to) for node in self.view.namenodes.values())
        if state.rolling_upgrade and in_rolling_upgrade(state) and not has_begun:
            since = state.rolling_upgrade.started_at
            yield Concern(
                self.deployment.name, f"since {since:%Y-%m-%d %H:%M} UTC" if since else "its start is unknown"
            )

    @cached_property
    def _free_space(self) -> FreeSpace:
        return measure_free_space(self.deployment, self.view.state)

    def _space(self, below_s: float | None = None) -> Iterator[Concern]:
        keeps_blocks = self._pending("namenode") or in_rolling_upgrade(self.view.state)
        if keeps_blocks and (below_s is None or self._free_space.lasts_s < below_s):
            yield Concern(self.deployment.name, self._free_space.describe())

    def _journalnodes_left_behind(self) -> Iterator[Concern]:
        hosts = {self.view.by_name[name].host for name in self.upgrade.pending}
        for name, node in self.view.journalnodes.items():
            is_old = name not in self.upgrade.pending and not matches(node.version, self.upgrade.to)
            if is_old and self.view.by_name[name].host in hosts:
                yield Concern(name, f"runs {node.version or 'an unknown version'}")
