"""ZooKeeper's part in a rolling upgrade. It has nothing to finalize."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING

from bdops.components.zk.facts.ensemble import all_servers
from bdops.components.zk.state import ZkState
from bdops.upgrades.upgrader import Concern, Conditions, Upgrade, Upgrader
from bdops.upgrades.versions import is_older, numbers

if TYPE_CHECKING:
    from collections.abc import Callable

    from bdops.components.zk.snapshots.repository import ZkRepository
    from bdops.core.plan import Target
    from bdops.plugin.driver import Driver
    from bdops.snapshots.planning import RequestInfo


class ZkUpgrader(Upgrader[ZkState]):
    """The upgrade of one ensemble."""

    def __init__(self, driver: Driver[ZkState], open_repository: Callable[[str | None], ZkRepository]) -> None:
        super().__init__(driver)
        self._open_repository = open_repository

    def versions(self, state: ZkState) -> Mapping[str, str | None]:
        """A server appends its commit and build date to the version."""
        return {s.name: ".".join(map(str, numbers(s.version or ""))) or None for s in all_servers(state)}

    def conditions(self, state: ZkState, upgrade: Upgrade) -> Conditions:
        return {
            "ZK_UPGRADE_SNAPSHOT_TRUST_EMPTY": lambda: _older_than("3.5", upgrade),
            "ZK_UPGRADE_FOUR_LETTER_WORDS": lambda: _older_than("3.5.3", upgrade),
        }

    def snapshot(self, state: ZkState, name: str, destination: str | None, request: RequestInfo) -> Sequence[Target]:
        from bdops.components.zk.snapshots.planning import plan_create

        return plan_create(self._open_repository(destination), state, name, request).targets


def _older_than(release: str, upgrade: Upgrade) -> Iterator[Concern]:
    """`--run` may replace zoo.cfg, so the present file does not decide."""
    for name, version in upgrade.versions.items():
        if version and is_older(version, release):
            yield Concern(name, f"runs {version}")
