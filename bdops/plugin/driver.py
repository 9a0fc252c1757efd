"""What a component brings to a job: how it reads, judges, acts and verifies. Types alone.

The engine (`bdops.jobs`) owns the loop, the journal, the ledger, deadlines and the service manager; a
component owns what is particular to it. Everything but `read`, its acts and `restore` is pure.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from types import MappingProxyType
from typing import Any, Protocol, TypeVar

from bdops.core.gate import GateFacts, Reason
from bdops.core.loss import Effect
from bdops.core.model import Deployment, Instance
from bdops.core.plan import Step, Target
from bdops.plugin.job_marker import JobMarker

S = TypeVar("S")


@dataclass(frozen=True, slots=True, kw_only=True)
class RestartRules:
    """How patient a job is with one component; every one is a setting (`restart:`) of the inventory."""

    __pydantic_config__ = {"extra": "forbid"}  # noqa: RUF012 - read by pydantic from the class

    gate_timeout_s: float = 60.0
    """How long a gate that says `wait` is asked again before it counts as a refusal."""
    interval_s: float = 1.0
    """Between two readings while something is waited for."""
    verify_timeout_s: float = 600.0
    """For an instance to be whole again after its act."""
    act_timeout_s: float = 180.0
    """For an act itself: a stop, a start."""
    stable_reads: int = 2
    """So many readings in a row must say that an instance is whole again."""


@dataclass(frozen=True, slots=True)
class Progress:
    """Whether an act has had its effect, by a fresh reading. `waiting_for` says in words what is missing yet."""

    done: bool
    waiting_for: str = ""


DONE = Progress(True)


def pending(what: str) -> Progress:
    """Not done; `what` is waited for: `12 of 40 partitions are back in sync`."""
    return Progress(False, what)


@dataclass(frozen=True, slots=True, kw_only=True)
class Override:
    """A setting that a job has changed and will put back. `previous` None: it was not set.

    `object` and `key` are the component's (`cluster`, `persistent/cluster.routing.allocation.enable`).
    """

    component: str
    object: str
    key: str
    previous: str | None
    value: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class StaleSetting:
    """A temporary setting that somebody left behind, for `bdops doctor`. `harm`: what it does while it is there.

    `fixable`: `clear` can remove it without hurting anything. `tuning`: people set it for good too, so it is no
    finding, and is told only where a job has set it.
    """

    component: str
    object: str
    key: str
    value: str
    harm: str
    fixable: bool = True
    tuning: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class AccessFile:
    """A file by which a server lets others in or shuts them out. Without `path` it has not told: `error` says why."""

    server: Instance
    path: str | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Ticket:
    """What proves to the servers who we are for a while: `what` is good for another `left_s`, 0 when it is over.

    `remedy`: how to get a new one, and one that lasts.
    """

    what: str
    left_s: float
    remedy: str


class ActionContext(Protocol):
    """What an act may ask of the engine."""

    @property
    def timeout_s(self) -> float:
        """How much time the act has left."""
        ...

    @property
    def action_id(self) -> str:
        """The act's name on its host, the same in a resume that adopts it."""
        ...

    @property
    def since_s(self) -> float:
        """How long ago the act was first begun, also by a run that was killed. Anew once its loans were put back."""
        ...

    def accepts(self, rule: str) -> bool:
        """Whether the operator has said `--accept-risk RULE`, to the plan or to this run."""
        ...

    @property
    def attempt(self) -> int:
        """1 when the act is begun for the first time. With more, a former run may have done it, or a part of it."""
        ...

    def previous_step(self, act: str) -> Step | None:
        """The job's step that a former run began this act in. What it saw or saved may be days old."""
        ...

    def wait(self, seconds: float) -> None:
        """Sleep. Raises when the job is told to leave at once: let it pass."""
        ...

    def pause_if_due(self) -> None:
        """For an act that takes hours and loses nothing by a pause. Raises after ^C, and at the end of the window."""
        ...

    def waiting(self, text: str) -> None:
        """Tell the operator what is being waited for; nothing of it goes to the journal."""
        ...

    def get_request(self, name: str) -> str | None:
        """What the operator has asked of the running job since (`bdops jobs throttle`), by its name."""
        ...

    def say(self, text: str) -> None:
        """Tell the operator and the journal."""
        ...

    def record_override(self, object: str, key: str, *, previous: str | None, value: str | None) -> None:
        """Write down that a setting is about to change, before it does. Of several steps that borrow the same the
        first one's `previous` is kept, and it is given back when the last of them gives it back."""
        ...

    def override(self, object: str, key: str) -> Override | None:
        """This job's open entry of a setting."""
        ...

    def has_override(self, object: str, key: str) -> bool:
        """Whether this job has changed a setting and not put it back, also where it is to stay."""
        ...

    def keep(self, object: str, key: str) -> None:
        """The setting is what was asked for, and stays: nobody puts it back any more."""
        ...

    def release_override(self, object: str, key: str) -> None:
        """This step needs it no more. When no other does either, the engine calls `restore` and notes it."""
        ...


@dataclass(frozen=True, slots=True)
class Action:
    """One of a component's own acts, beside those of the service manager."""

    perform: Callable[[Step, ActionContext], None]
    """Carries it out. It must be safe to do again: a killed job repeats it. Raises BdopsError; the job then pauses."""
    progress: Callable[[Any, Step, Mapping[str, Any]], Progress] | None = None
    """Whether it has had its effect, by a fresh state and the baseline. It is asked before the act too: what is done
    already is not done again. None: nothing shows it."""
    once_per_run: bool = False
    """A state alone does not tell: each run of a job does it once, and only then asks `progress`. Always so without."""
    abandon: Callable[[Step], str | None] | None = None
    """The job is closed with the step half done: cancels what is still going on of it. Returns what stands of it, where
    that is to be known. Raises BdopsError."""
    undone: Callable[[Step], bool] | None = None
    """Whether nothing is left of it, as of the drain of a server that was started again since. It is then begun anew,
    with its whole time. Asked when it is repeated, and last thing before its step takes the server down."""


ActionTable = Mapping[str, Callable[[], Action]]
"""How each act of a step is made, by its name. Only the one that is asked for is: making it may open a connection."""

GateTable = Mapping[str, Callable[[], tuple[Reason, ...]]]
"""How the gate of a step without an instance is asked, by the name of the act that it guards."""


def find_gate(step: Step, gates: GateTable) -> Callable[[], tuple[Reason, ...]] | None:
    """The first gate of the table that guards an act of this step."""
    return next((gate for act, gate in gates.items() if act in step.acts), None)


@dataclass(frozen=True, slots=True, kw_only=True)
class StartupCheck:
    """What a server's files show: the `fault` that its next start would fail on, or why they are `unchecked`."""

    fault: str | None = None
    unchecked: str | None = None


class Driver(Protocol[S]):
    """One deployment's side of a job. Made by the component's `actor(deployment, pool)`; used from several threads."""

    component: str
    rules: RestartRules
    way_back: Mapping[str, str]
    """Of its own acts, a sentence on what `reversal` does about each, or on why nothing is to be done."""
    neighbours: Sequence[Deployment]
    """The cluster's other deployments. The site sets them."""

    def set_access_file_reader(self, kept_files: Callable[[float], Sequence[AccessFile]]) -> None:
        """Before all else: how to ask, within so many seconds, for the files of the cluster's other systems."""
        ...

    def read(self, *, timeout_s: float) -> S:
        """A fresh state with all that the methods below look at. Never raises for servers that do not answer."""
        ...

    def limit_reads(self, acts: Collection[str]) -> None:
        """From now on `read` may leave out what a job of only these acts does not need.

        A saved plan is held against a reading of the same extent as the one that it was made from.
        """
        ...

    def focus(self, instances: Collection[str]) -> None:
        """Announce that the next `read` serves a gate about stopping these instances.

        An actor for which that is expensive may read only what concerns them. Its gate must then not pass the others.
        """
        ...

    def identity(self, state: S) -> str | None:
        """The cluster's own id (cluster id, UUID, nameservice and cluster id); None when it is not known."""
        ...

    def baseline(self, state: S) -> Mapping[str, Any]:
        """Measurements (JSON values) that gates and verifications compare with, taken when the plan is made."""
        ...

    def gate(self, state: S, baseline: Mapping[str, Any]) -> GateFacts:
        """What may go down now. Unknown readings become obstacles with the verdict UNKNOWN."""
        ...

    def emptied(self, state: S, instances: Collection[str]) -> S:
        """The state as a drain of these instances will leave it. It tells what else speaks against their stop."""
        ...

    def down(self, state: S) -> Mapping[str, str]:
        """The instances of the inventory that do not serve, or of which that is not known, each with why."""
        ...

    def presumed_down(self, state: S) -> Collection[str]:
        """The instances that the gate lets go only because their port does not answer.

        The plan refuses those whose process runs: the port in the inventory may be wrong. A system with an id of its
        own needs none, as no plan is made without that id.
        """
        ...

    def check_startup(self, instances: Collection[str]) -> Mapping[str, StartupCheck]:
        """By a fresh look at their hosts. For systems with too many hosts to have their files in each state."""
        ...

    def leads(self, state: S, instance: str) -> bool | None:
        """Whether it is the leader of its kind now; None when that is not known."""
        ...

    def targets(self, state: S, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        """The targets of `restart`, `stop` or `start` of these instances, by the component's rules of order."""
        ...

    def consequences(self, state: S, instances: Collection[str], verb: str) -> tuple[str, ...]:
        """What clients will notice, in words with numbers: elections, failovers, what goes without redundancy."""
        ...

    def verify_started(self, state: S, step: Step, act: str, baseline: Mapping[str, Any]) -> Progress:
        """Whether the step's instance is whole again after its `restart` or `start`.

        The engine itself sees that its process is a new one.
        """
        ...

    def actions(self, step: Step) -> ActionTable:
        """Every action of the component, by name. Building the table does no I/O and does not read the step."""
        ...

    def act(self, step: Step, name: str) -> Action:
        """One of `actions`."""
        ...

    def effects(self) -> Mapping[str, Effect]:
        """What each of `actions` destroys. `restart`, `stop` and `start` need an entry only if they can lose data."""
        ...

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        """The gate of a step that is about no instance: why it must not go on now, by a fresh reading.

        `job` are all steps of its plan: what they have in hand, or will mend, is no obstacle.
        """
        ...

    def reversal(self, state: S, steps: Sequence[Step]) -> tuple[Target, ...]:
        """Targets that take back what these steps did, beside starting what they stopped. See `plan.left_out`."""
        ...

    def outdated(self, state: S, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        """Before a saved plan is begun: by a step's id, what is not as its plan found it, in words; () for nothing.

        A step that it cannot tell of is left out. Unless that has an instance or a gate, the operator must accept it.
        """
        ...

    def restore(self, override: Override) -> str | None:
        """Put a borrowed setting back to its previous value; when it is that already, do nothing. Raises BdopsError.

        Returns why there is nothing to put back any more, where what the setting was of is gone for good.
        """
        ...

    def stale_settings(self, state: S) -> tuple[StaleSetting, ...]:
        """Settings of the kind that jobs borrow which are in force now, whoever set them."""
        ...

    def clear(self, leftover: StaleSetting) -> None:
        """Remove a leftover: the setting goes back to its default. Raises BdopsError."""
        ...

    def job_marker(self) -> JobMarker | None:
        """Where the system itself tells who has the cluster in hand; None where it has no place for that."""
        ...

    def ticket(self) -> Ticket | None:
        """What ends by itself of that which proves who we are; None where nothing does, or it is got anew by itself."""
        ...

    def close(self) -> None:
        """Let go of connections."""
        ...


class BaseDriver:
    """The defaults of an actor. What can only be restarted writes `read`, `gate`, `down` and `back`.

    It has no act beside the service manager's, no leader, no baseline; it borrows nothing and leaves nothing behind.
    """

    component: str
    rules: RestartRules = RestartRules()
    way_back: Mapping[str, str] = MappingProxyType({})
    neighbours: Sequence[Deployment] = ()

    def limit_reads(self, acts: Collection[str]) -> None:
        return None

    def focus(self, instances: Collection[str]) -> None:
        return None

    def set_access_file_reader(self, kept_files: Callable[[float], Sequence[AccessFile]]) -> None:
        return None

    def identity(self, state: Any) -> str | None:
        """The name that the inventory gives the cluster, for systems that have no id of their own."""
        return str(state.cluster)

    def baseline(self, state: Any) -> Mapping[str, Any]:
        return {}

    def emptied(self, state: Any, instances: Collection[str]) -> Any:
        return state

    def presumed_down(self, state: Any) -> Collection[str]:
        return ()

    def check_startup(self, instances: Collection[str]) -> Mapping[str, StartupCheck]:
        return {}

    def leads(self, state: Any, instance: str) -> bool | None:
        return False

    def targets(self, state: Any, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        """One for each instance, in the order of their names."""
        return tuple(Target(name=name, acts=(verb,), instance=name) for name in sorted(instances))

    def consequences(self, state: Any, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return ()

    def actions(self, step: Step) -> ActionTable:
        return {}

    def act(self, step: Step, name: str) -> Action:
        return self.actions(step)[name]()

    def effects(self) -> Mapping[str, Effect]:
        return {}

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        return ()

    def reversal(self, state: Any, steps: Sequence[Step]) -> tuple[Target, ...]:
        return ()

    def outdated(self, state: Any, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        return {}

    def restore(self, override: Override) -> str | None:
        raise AssertionError(f"{self.component} lends nothing, and {override.key} is no setting of it")

    def stale_settings(self, state: Any) -> tuple[StaleSetting, ...]:
        return ()

    def clear(self, leftover: StaleSetting) -> None:
        raise AssertionError(f"{self.component} leaves nothing, and {leftover.key} is no setting of it")

    def job_marker(self) -> JobMarker | None:
        return None

    def ticket(self) -> Ticket | None:
        return None

    def close(self) -> None:
        """Nothing is kept open."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EmptyState:
    """What an actor reads whose steps look at nothing of the cluster, at a moment (UTC)."""

    cluster: str
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)


class StatelessDriver(BaseDriver):
    """For steps that look at nothing of the cluster: a command on a host, a playbook."""

    def __init__(self, cluster: str) -> None:
        self.cluster_name = cluster

    def read(self, *, timeout_s: float) -> EmptyState:
        return EmptyState(cluster=self.cluster_name, taken_at=datetime.now(UTC))

    def gate(self, state: EmptyState, baseline: Mapping[str, Any]) -> GateFacts:
        return GateFacts(names=frozenset())

    def down(self, state: EmptyState) -> Mapping[str, str]:
        return {}

    def verify_started(self, state: EmptyState, step: Step, act: str, baseline: Mapping[str, Any]) -> Progress:
        return DONE
