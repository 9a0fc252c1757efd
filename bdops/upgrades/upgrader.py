"""What a component supplies for its upgrades. Its driver returns an `Upgrader` from a method `upgrader()`."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Generic, TypeVar

from bdops.core.timeouts import collection_timeout
from bdops.upgrades.catalog import Catalog, read_catalog
from bdops.upgrades.versions import matches, numbers

if TYPE_CHECKING:
    from bdops.core.model import Instance
    from bdops.core.plan import Target
    from bdops.plugin.driver import Driver
    from bdops.snapshots.planning import RequestInfo

S = TypeVar("S")

READ_TIMEOUT_S = 30.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Upgrade:
    """The version to reach, and the version that each selected server reports. None is unknown."""

    to: str
    versions: Mapping[str, str | None]

    @property
    def pending(self) -> tuple[str, ...]:
        """The servers that do not report the new version."""
        return tuple(name for name, version in self.versions.items() if not matches(version, self.to))

    @property
    def oldest(self) -> str | None:
        return min(filter(None, self.versions.values()), key=numbers, default=None)


@dataclass(frozen=True, slots=True)
class Concern:
    """An object that a preflight rule finds, with the evidence. `unknown` means that it could not be examined."""

    object: str
    detail: str
    unknown: bool = False


Conditions = Mapping[str, Callable[[], Iterable[Concern]]]
"""The conditions by rule code. Only those of applicable rules are called. A BdopsError makes the rule unknown."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Unfinalized:
    """An upgrade that awaits `finalize`, with the evidence. `can_roll_back` is None if that is unknown."""

    detail: str
    can_roll_back: bool | None


class Upgrader(ABC, Generic[S]):
    """One deployment's part in an upgrade. Every `state` is a result of the driver's `read`."""

    def __init__(self, driver: Driver[Any]) -> None:
        self.driver = driver

    @abstractmethod
    def versions(self, state: S) -> Mapping[str, str | None]:
        """Return the version that each instance reports, without I/O. Omit the kinds that never report one."""

    @abstractmethod
    def conditions(self, state: S, upgrade: Upgrade) -> Conditions:
        """Return a condition for each rule; a notice needs none. Building the table does no I/O; a condition may."""

    @abstractmethod
    def snapshot(self, state: S, name: str, destination: str | None, request: RequestInfo) -> Sequence[Target]:
        """Return the targets that take a snapshot. The planner adds the hold."""

    def read(self) -> S:
        state: S = self.driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S))
        return state

    def upgrade(self, state: S, to: str, selected: Collection[str] | None) -> Upgrade:
        """Return the upgrade of the selected servers, or of the default ones."""
        names = set(self.default_servers(state) if selected is None else selected)
        return Upgrade(to=to, versions={name: v for name, v in self.versions(state).items() if name in names})

    def catalog(self, state: S) -> Catalog:
        return read_catalog(self.driver.component)

    def default_servers(self, state: S) -> Collection[str]:
        """Return the instances that are upgraded without a selector, and that `finalize` waits for."""
        return self.versions(state).keys()

    def preparations(self, state: S, upgrade: Upgrade) -> Sequence[Target]:
        """Return the cluster-wide targets between the snapshot and the first server, in their order."""
        return ()

    def restarts(self, state: S, upgrade: Upgrade) -> Sequence[Target]:
        """Return the restarts of the pending servers. The planner adds the command and the proof of the version."""
        return self.driver.targets(state, upgrade.pending, "restart")

    def starts_upgraded(self, instance: Instance) -> bool:
        """Return whether the instance's first start on the new version uses `service.start_upgraded`."""
        return False

    def unfinalized(self, state: S) -> Unfinalized | None:
        """Return what awaits `finalize`, if anything. This may query the cluster, and raise BdopsError."""
        return None

    def finalization(self, state: S) -> Sequence[Target]:
        """Return the targets of `finalize`, or none if it is done. All default servers have one version."""
        return ()

    def rollback_obstacle(self, state: S, version: str) -> str | None:
        """Return why servers can no longer return to this version, on a path that allows a rollback at first."""
        return None

    def manual_rollback(self, state: S) -> tuple[str, ...]:
        """Return the steps of a rollback that bdops prints and never runs, if the system has one."""
        return ()
