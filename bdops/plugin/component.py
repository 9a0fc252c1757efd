"""What a component tells the rest of bdops about itself."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Generic, Protocol, TypeVar

from bdops.checks.engine import AdviseUnknown
from bdops.checks.model import Check, State
from bdops.checks.survey import Outage
from bdops.core.gate import GateFacts
from bdops.core.model import Deployment
from bdops.diagnosis.causes import Causation, Work
from bdops.diagnosis.survey import Survey
from bdops.logs.rules import LogRules
from bdops.plugin.changes import ChangeTracking
from bdops.plugin.discovery import Discoverer
from bdops.plugin.driver import AccessFile, Driver
from bdops.plugin.endpoints import Endpoints
from bdops.plugin.listing import Listing

StateT = TypeVar("StateT", bound=State)
StateT_co = TypeVar("StateT_co", bound=State, covariant=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class Role:
    """A role of a component's servers. `defaults` are settings of this role; `ports` name the port settings in use.

    `by_default`: a host of the component plays the role when the inventory does not say who plays which.
    `many_clusters`: one process may serve several clusters, which then have it on the same port.
    `other_names` are what it is called elsewhere, such as in the groups of an Ansible inventory.
    """

    name: str
    ports: tuple[str, ...]
    defaults: Mapping[str, Any] = field(default_factory=dict)
    by_default: bool = True
    many_clusters: bool = False
    other_names: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ComponentSettings:
    """What the inventory may say of a component.

    `type` is a frozen dataclass whose every field has a default; the inventory validates the merged values
    of all levels into it, once for the component and once for each instance. `shared_process`: roles given
    to one host are played by one process (Kafka's combined mode); otherwise each role is a process.
    `other_names` are what people call it. `snapshot_files`: how the files of its snapshots end, by which those in a
    shared folder are told apart. `engine`: it runs work and keeps no data, so `bdops host drain` takes it off a host.
    """

    type: type
    roles: tuple[Role, ...]
    shared_process: bool
    other_names: tuple[str, ...] = ()
    snapshot_files: tuple[str, ...] = ()
    engine: bool = False


class ReadState(Protocol[StateT_co]):
    """Read what is asked from the live servers.

    `readings` are the fields of the state that are wanted (None: all). Never raises for a server that does
    not answer: the reading is then None and `unread` says why. Returns by `timeout_s`, whatever hangs.
    """

    def __call__(
        self, deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None
    ) -> StateT_co: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class Component(Generic[StateT]):
    """A component's reader, state and checks.

    `causation` tells `bdops why` which of its checks can explain which. `stands_on` names the components that it needs:
    on a host they are stopped after it, and started before it.
    `serving` answers, for each instance by name, whether it serves on its own API; None where that is unknown.
    `silence` tells when none of its servers is reached. One that refuses the login, or has no quorum, is reached.
    `gate` gives what may go down in a state, `gate_rules` are the rules that it can name, each with its meaning,
    `gate_readings` the readings that it needs. `actor` makes the deployment's side of a job, of
    it and of the connections to its hosts (hosts.ssh.SshPool); hosts have none of these.
    `candidate_readings`: further readings for a gate about these instances, where reading all would cost too much.
    `messages` are those of its logs that bdops can explain. `entrance`: how `bdops inventory init` finds a cluster.
    `in_force`: its settings as they are shown, with what the files say that they name; no secret, and no error.
    `doors`: the ports that `bdops doctor connect` goes to; without them it only sees whether something listens.
    `lists`: what `bdops watch` shows besides checks and servers. `traces`: what `bdops changes` learns from a state.
    `work`: the applications or jobs of a state that a word names, for `bdops why`.
    `kept_files`: the files of its servers that no job of another system may change. It never raises.
    `file_sizes` and `read_file`: of a system that stores files, a directory's files within so many seconds, and the
    content of a file. Both raise BdopsError.
    `missing_right`: for a command that changes something (its words after the component's name), what the inventory's
    login is not allowed, without changing anything. None: nothing is known to be missing. Raises BdopsError.
    """

    name: str
    title: str
    state: type[StateT]
    checks: tuple[Check[Any], ...]
    read_state: ReadState[StateT]
    serving: Callable[[StateT], Mapping[str, bool | None]]
    causation: Causation = field(default_factory=Causation)
    silence: Callable[[StateT], Outage | None] | None = None
    depends_on: tuple[str, ...] = ()
    gate: Callable[[StateT], GateFacts] | None = None
    gate_rules: Mapping[str, str] = field(default_factory=dict)
    gate_readings: frozenset[str] = frozenset()
    candidate_readings: Callable[[Collection[str]], frozenset[str]] | None = None
    driver: Callable[[Deployment, Any], Driver[Any]] | None = None
    messages: LogRules | None = None
    discoverer: Discoverer | None = None
    endpoints: Endpoints | None = None
    lists: tuple[Listing[StateT], ...] = ()
    changes: ChangeTracking[StateT] = field(default_factory=ChangeTracking)
    missing_permission: Callable[[Deployment, str, float], str | None] | None = None
    kept_files: Callable[[Deployment, float], Sequence[AccessFile]] | None = None
    file_sizes: Callable[[Deployment, str, float], Mapping[str, int]] | None = None
    advise_unknown: AdviseUnknown | None = None
    read_file: Callable[[Deployment, str], Iterable[bytes]] | None = None
    work: Callable[[StateT, str], Sequence[Work]] = lambda state, word: ()
    effective_settings: Callable[[Any], Any] | None = None


@dataclass(frozen=True, slots=True)
class Observation:
    """One run of checks, and by `cluster/component` each state that it judged, with its component."""

    survey: Survey
    states: Mapping[str, tuple[Component[Any], Any]] = field(default_factory=dict)
