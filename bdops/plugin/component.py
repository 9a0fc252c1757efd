"""The description of a component, which is all that the rest of bdops knows about it."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Generic, Protocol, TypeVar

from bdops.checks.engine import AdviseUnknown
from bdops.checks.model import Check, State
from bdops.checks.outage import Outage
from bdops.core.gate import GateFacts
from bdops.core.model import Deployment
from bdops.diagnosis.attributes import ChangeTracking
from bdops.diagnosis.causes import Causation, Work
from bdops.diagnosis.survey import Survey
from bdops.logs.rules import LogRules
from bdops.plugin.discovery import Discoverer
from bdops.plugin.driver import AccessFile, Driver
from bdops.plugin.endpoints import Endpoints
from bdops.plugin.listing import Listing
from bdops.plugin.server_settings import SettingsSupport

StateT = TypeVar("StateT", bound=State)
StateT_co = TypeVar("StateT_co", bound=State, covariant=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class Role:
    """A role of a component's servers. `defaults` are its default settings, and `ports` names its port settings.

    A host gets the `by_default` roles if the inventory assigns none. With `many_clusters`, one process may serve
    several clusters on the same port. `other_names` are aliases, such as group names in an Ansible inventory.
    """

    name: str
    ports: tuple[str, ...]
    defaults: Mapping[str, Any] = field(default_factory=dict)
    by_default: bool = True
    many_clusters: bool = False
    other_names: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ComponentSettings:
    """A component's inventory settings.

    `type` is a frozen dataclass with a default for every field. The inventory validates the merged values into it, once
    for the component and once for each instance. With `shared_process`, one process plays all roles of a host, as in
    Kafka's combined mode.

    `other_names` are aliases of the component. `snapshot_files` are the suffixes that identify its snapshots in a
    shared directory. An `engine` runs work and stores no data, so `bdops host drain` removes it from a host.
    """

    type: type
    roles: tuple[Role, ...]
    shared_process: bool
    other_names: tuple[str, ...] = ()
    snapshot_files: tuple[str, ...] = ()
    engine: bool = False


class ReadState(Protocol[StateT_co]):
    """Collects a state from the live servers, and returns within `timeout_s` even if servers hang.

    `readings` are the state fields to collect; None means all. If a server does not respond, its fields are None,
    `unread` says why, and nothing is raised.
    """

    def __call__(
        self, deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None
    ) -> StateT_co: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class Component(Generic[StateT]):
    """A component's state, collector, checks and optional features."""

    name: str
    title: str
    state: type[StateT]
    checks: tuple[Check[Any], ...]
    read_state: ReadState[StateT]
    serving: Callable[[StateT], Mapping[str, bool | None]]
    """Returns whether each instance serves on its own API. None means unknown."""
    causation: Causation = field(default_factory=Causation)
    """Says which checks can explain which others."""
    silence: Callable[[StateT], Outage | None] | None = None
    """Returns the outage if no server is reachable. A server that rejects the login or has no quorum is reachable."""
    depends_on: tuple[str, ...] = ()
    """The components that must start before this one on a host, and stop after it."""
    gate: Callable[[StateT], GateFacts] | None = None
    """Returns what may stop in a state."""
    gate_rules: Mapping[str, str] = field(default_factory=dict)
    """The meaning of each rule that a gate can name."""
    gate_readings: frozenset[str] = frozenset()
    """The state fields that `gate` needs."""
    candidate_readings: Callable[[Collection[str]], frozenset[str]] | None = None
    """Returns further fields for a gate about these instances, where collecting them for all would cost too much."""
    driver: Callable[[Deployment, Any], Driver[Any]] | None = None
    """Creates the job driver from the deployment and an `SshPool`."""
    messages: LogRules | None = None
    """The rules that explain its logs."""
    discoverer: Discoverer | None = None
    """Finds a cluster for `bdops inventory init`."""
    endpoints: Endpoints | None = None
    """The ports that `bdops doctor connect` probes. Without them, it only checks that something listens."""
    lists: tuple[Listing[StateT], ...] = ()
    """What `bdops watch` shows besides checks and servers."""
    changes: ChangeTracking[StateT] = field(default_factory=ChangeTracking)
    """What `bdops changes` compares between runs."""
    missing_permission: Callable[[Deployment, str, float], str | None] | None = None
    """Returns the permission that a changing command lacks, or None, without changing anything. Raises BdopsError."""
    kept_files: Callable[[Deployment, float], Sequence[AccessFile]] | None = None
    """Returns the files on its servers that no other component's job may change. Never raises."""
    file_sizes: Callable[[Deployment, str, float], Mapping[str, int]] | None = None
    """For a file system: lists a directory's files within the timeout. Raises BdopsError."""
    advise_unknown: AdviseUnknown | None = None
    """Returns the advice for an UNKNOWN result that has none of its own."""
    read_file: Callable[[Deployment, str], Iterable[bytes]] | None = None
    """For a file system: streams a file's content. Raises BdopsError."""
    work: Callable[[StateT, str], Sequence[Work]] = lambda state, word: ()
    """Returns the applications or jobs that a word names, for `bdops why`."""
    effective_settings: Callable[[Any], Any] | None = None
    """Returns the settings to display, including values from the files that they name.

    Never includes secrets or raises.
    """
    server_settings: SettingsSupport | None = None
    """How to read the servers' running settings and their files."""
    in_rollout: Callable[[StateT], StateT] = lambda state: state
    """Returns the state without the problems that only the rest of a rolling change can fix. A soak checks this one."""


@dataclass(frozen=True, slots=True)
class Observation:
    """One run of checks, with each evaluated state and its component by `cluster/component`."""

    survey: Survey
    states: Mapping[str, tuple[Component[Any], Any]] = field(default_factory=dict)
