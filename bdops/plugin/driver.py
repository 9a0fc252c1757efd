"""The interface between the job engine and a component.

The engine (`bdops.jobs`) owns the loop, the journal, the ledger of temporary settings, the deadlines and the service
manager. A driver supplies what is specific to its system. Methods that take a state do no I/O unless they say so.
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
    """The timeouts of a job for one component. Each is a key under `restart:` in the inventory."""

    __pydantic_config__ = {"extra": "forbid"}  # noqa: RUF012 - read by pydantic from the class

    gate_timeout_s: float = 60.0
    """How long a safety check may answer `wait` before that counts as a refusal."""
    interval_s: float = 1.0
    """The time between two polls."""
    verify_timeout_s: float = 600.0
    """How long an instance may take to become healthy after an action."""
    act_timeout_s: float = 180.0
    """How long an action, such as a stop or a start, may take."""
    stable_reads: int = 2
    """How many consecutive polls must find an instance healthy."""


@dataclass(frozen=True, slots=True)
class Progress:
    """Whether an action has taken effect. If not, `waiting_for` completes the phrase "waiting for ..."."""

    done: bool
    waiting_for: str = ""


DONE = Progress(True)


def pending(what: str) -> Progress:
    """Return unfinished progress. `what` is a noun phrase, such as `28 of 40 partitions to rejoin the ISR`."""
    return Progress(False, what)


@dataclass(frozen=True, slots=True, kw_only=True)
class Override:
    """A setting that a job has changed temporarily. `previous` is None if it was not set.

    The component chooses `object` and `key`, such as `cluster` and `persistent/cluster.routing.allocation.enable`.
    """

    component: str
    object: str
    key: str
    previous: str | None
    value: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class StaleSetting:
    """A temporary setting that was left behind, as `bdops doctor` reports it. `harm` describes its effect.

    `fixable` means that `Driver.clear` can remove it safely. `tuning` means that operators also set it permanently, so
    it is reported only if a job has set it.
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
    """A server's include or exclude file. If the server did not report the `path`, `error` gives the reason."""

    server: Instance
    path: str | None = None
    error: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Ticket:
    """A credential that expires, such as a Kerberos ticket.

    `what` names it, `left_s` is 0 once it has expired, and `remedy` explains how to renew it.
    """

    what: str
    left_s: float
    remedy: str


class ActionContext(Protocol):
    """The services that the engine provides to a running action."""

    @property
    def timeout_s(self) -> float:
        """The time that the action has left."""
        ...

    @property
    def action_id(self) -> str:
        """The action's name on its host. A resumed job uses the same name to adopt the action."""
        ...

    @property
    def since_s(self) -> float:
        """The time since the first attempt, even in a killed run. It restarts when its overrides are restored."""
        ...

    def accepts(self, rule: str) -> bool:
        """Return whether the operator passed `--accept-risk RULE` to the plan or to this run."""
        ...

    @property
    def attempt(self) -> int:
        """The attempt number. Above 1, an earlier run may have done all or part of the action."""
        ...

    def previous_step(self, action: str) -> Step | None:
        """Return the step in which an earlier run began this action. What it saved may be days old."""
        ...

    def wait(self, seconds: float) -> None:
        """Sleep. Do not catch the exception that is raised when the job must exit immediately."""
        ...

    def pause_if_due(self) -> None:
        """Raise after Ctrl-C or at the end of the time window. Long actions call this where a pause is safe."""
        ...

    def waiting(self, text: str) -> None:
        """Show what the action is waiting for, as a noun phrase. The text is not journaled."""
        ...

    def remember(self, key: str, value: str, *, text: str) -> None:
        """Say `text`, and journal a value with it for this step's later actions and attempts."""
        ...

    def recall(self, key: str) -> str:
        """Return the value that this step has last remembered, or an empty string."""
        ...

    def get_request(self, name: str) -> str | None:
        """Return a value that the operator sent to the running job, as with `bdops jobs throttle`."""
        ...

    def say(self, text: str) -> None:
        """Print a line and write it to the journal."""
        ...

    def record_override(self, object: str, key: str, *, previous: str | None, value: str | None) -> None:
        """Journal a temporary setting. Call this before changing the setting.

        If several steps override one setting, the first `previous` is kept, and is restored when the last step releases
        it.
        """
        ...

    def override(self, object: str, key: str) -> Override | None:
        """Return this job's active override of a setting."""
        ...

    def has_override(self, object: str, key: str) -> bool:
        """Return whether this job has changed a setting and not restored it. This includes kept settings."""
        ...

    def keep(self, object: str, key: str) -> None:
        """Make an override permanent, so that it is never restored."""
        ...

    def release_override(self, object: str, key: str) -> None:
        """Release this step's hold on an override. The engine restores it once no step holds it."""
        ...


@dataclass(frozen=True, slots=True)
class Action:
    """A component-specific action. The engine itself implements `restart`, `stop` and `start`."""

    perform: Callable[[Step, ActionContext], None]
    """Runs the action. It must be idempotent, because a killed job repeats it. A BdopsError pauses the job."""
    progress: Callable[[Any, Step, Mapping[str, Any]], Progress] | None = None
    """Reports from a fresh state and the baseline whether the action has taken effect.

    The engine also calls it beforehand, and skips an action that is already done. It is None if the effect cannot be
    observed.
    """
    once_per_run: bool = False
    """Whether each run performs the action before it consults `progress`. This is implied if `progress` is None."""
    abandon: Callable[[Step], str | None] | None = None
    """Cancels the remaining work when a half-done step is aborted, and may return a note on what remains."""
    undone: Callable[[Step], bool] | None = None
    """Reports whether the effect was lost, as when a drained server restarts.

    The action then starts over with its full timeout. The engine checks this on a retry, and just before the step stops
    the server.
    """


ActionTable = Mapping[str, Callable[[], Action]]
"""The action factories by name. Only the requested one is called, because it may open a connection."""

GateTable = Mapping[str, Callable[[], tuple[Reason, ...]]]
"""The gates of cluster-wide steps, by the name of the action that each one guards."""


def find_gate(step: Step, gates: GateTable) -> Callable[[], tuple[Reason, ...]] | None:
    """Return the first gate in the table that guards an action of this step."""
    return next((gate for action, gate in gates.items() if action in step.acts), None)


@dataclass(frozen=True, slots=True, kw_only=True)
class StartupCheck:
    """The `fault` in a server's files that would prevent its next start, or why the files are `unchecked`."""

    fault: str | None = None
    unchecked: str | None = None


class Driver(Protocol[S]):
    """One deployment's part in a job. `Component.driver` creates it, and several threads use it."""

    component: str
    rules: RestartRules
    undo_notes: Mapping[str, str]
    """One sentence for each action on how `reversal` undoes it, or why it does not."""
    around_outage: Mapping[str, str]
    """Pairs of a restart's actions that also enclose a host's maintenance: before the stop, and after the start."""
    neighbours: Sequence[Deployment]
    """The cluster's other deployments, set by `open_site`."""

    def set_access_file_reader(self, kept_files: Callable[[float], Sequence[AccessFile]]) -> None:
        """Receive, before any other call, a function that fetches the other systems' access files within a timeout."""
        ...

    def read(self, *, timeout_s: float) -> S:
        """Collect a fresh state with everything that the other methods need. Unreachable servers do not raise."""
        ...

    def limit_reads(self, actions: Collection[str]) -> None:
        """Allow later reads to omit what a job with only these actions does not need.

        A saved plan is compared with a state of the same extent as the one that it was made from.
        """
        ...

    def focus(self, instances: Collection[str]) -> None:
        """Announce that the next `read` serves a gate about stopping these instances.

        A driver may then read only what concerns them. In that case its gate must not pass other instances.
        """
        ...

    def identity(self, state: S) -> str | None:
        """Return the ID that the cluster reports, or None if it is unknown."""
        ...

    def baseline(self, state: S) -> Mapping[str, Any]:
        """Return the JSON measurements that are stored in the plan, for gates and verification to compare with."""
        ...

    def gate(self, state: S, baseline: Mapping[str, Any]) -> GateFacts:
        """Return the facts that decide which instances may stop. Missing data becomes an UNKNOWN obstacle."""
        ...

    def emptied(self, state: S, instances: Collection[str]) -> S:
        """Return the state as it will be once these instances are drained, to find other obstacles to their stop."""
        ...

    def down(self, state: S) -> Mapping[str, str]:
        """Return the inventory's instances that are down or in an unknown state, each with the reason."""
        ...

    def presumed_down(self, state: S) -> Collection[str]:
        """Return the instances that pass the gate only because their port does not respond.

        The planner refuses those whose process is running, because the inventory may have the wrong port. A system with
        a cluster ID does not need this, since no plan is made without that ID.
        """
        ...

    def check_startup(self, instances: Collection[str]) -> Mapping[str, StartupCheck]:
        """Inspect the instances' files on their hosts. This is for systems too large to include them in each state."""
        ...

    def leads(self, state: S, instance: str) -> bool | None:
        """Return whether the instance is currently the leader of its role, or None if that is unknown."""
        ...

    def targets(self, state: S, instances: Collection[str], verb: str) -> tuple[Target, ...]:
        """Return the targets for a `restart`, `stop` or `start` of these instances, in the component's order."""
        ...

    def needed_next(self, instances: Collection[str]) -> str | None:
        """Return the one of these instances that should restart before the others, if any. This may read the cluster.

        The engine asks before each wave of restarts with a command.
        """
        ...

    def consequences(self, state: S, instances: Collection[str], verb: str) -> tuple[str, ...]:
        """Describe what clients will notice, with numbers: elections, failovers, loss of redundancy."""
        ...

    def verify_started(self, state: S, step: Step, action: str, baseline: Mapping[str, Any]) -> Progress:
        """Report whether the step's instance is healthy after its `restart` or `start`.

        The engine verifies separately that the process is new.
        """
        ...

    def actions(self, step: Step) -> ActionTable:
        """Every action of the component, by name. Building the table does no I/O and does not read the step."""
        ...

    def action(self, step: Step, name: str) -> Action:
        """Build one action from `actions`."""
        ...

    def effects(self) -> Mapping[str, Effect]:
        """What each of `actions` destroys. `restart`, `stop` and `start` need an entry only if they can lose data."""
        ...

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        """Read the cluster and return the reasons why a cluster-wide step must not run now.

        `job` has all steps of the plan. A problem that they cause or will fix is not an obstacle.
        """
        ...

    def reversal(self, state: S, steps: Sequence[Step]) -> tuple[Target, ...]:
        """Return the targets that undo these steps, apart from starting stopped instances. See `plan.not_undone`."""
        ...

    def require_undoable(self, state: S, steps: Sequence[Step]) -> None:
        """Raise Refused if the restart commands of these steps must not be undone, as after a finalized upgrade."""
        ...

    def outdated(self, state: S, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        """Describe, by step ID, what has changed since a saved plan was made. An empty list means no change.

        Omit a step that cannot be checked. The operator must then accept it, unless it has an instance or a gate.
        """
        ...

    def restore(self, override: Override) -> str | None:
        """Restore an overridden setting, unless it already has its previous value. Raises BdopsError.

        If the setting's object no longer exists, return the explanation.
        """
        ...

    def stale_settings(self, state: S) -> tuple[StaleSetting, ...]:
        """Return the active settings of the kinds that jobs override, regardless of who set them."""
        ...

    def clear(self, setting: StaleSetting) -> None:
        """Reset a stale setting to its default. Raises BdopsError."""
        ...

    def job_marker(self) -> JobMarker | None:
        """Return the place in the system that records the running job, or None if the system has no such place."""
        ...

    def ticket(self) -> Ticket | None:
        """Return the credential that will expire, or None if there is none or it is renewed automatically."""
        ...

    def close(self) -> None:
        """Close all connections."""
        ...


class BaseDriver:
    """The defaults of a driver: no actions of its own, no leader, no baseline and no overrides.

    A component that only needs restarts implements `read`, `gate`, `down` and `verify_started`.
    """

    component: str
    rules: RestartRules = RestartRules()
    undo_notes: Mapping[str, str] = MappingProxyType({})
    around_outage: Mapping[str, str] = MappingProxyType({})
    neighbours: Sequence[Deployment] = ()

    def limit_reads(self, actions: Collection[str]) -> None:
        return None

    def focus(self, instances: Collection[str]) -> None:
        return None

    def set_access_file_reader(self, kept_files: Callable[[float], Sequence[AccessFile]]) -> None:
        return None

    def identity(self, state: Any) -> str | None:
        """Return the cluster's name in the inventory, for systems that have no cluster ID."""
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
        """Return one target per instance, sorted by name."""
        return tuple(Target(name=name, acts=(verb,), instance=name) for name in sorted(instances))

    def needed_next(self, instances: Collection[str]) -> str | None:
        return None

    def consequences(self, state: Any, instances: Collection[str], verb: str) -> tuple[str, ...]:
        return ()

    def actions(self, step: Step) -> ActionTable:
        return {}

    def action(self, step: Step, name: str) -> Action:
        return self.actions(step)[name]()

    def effects(self) -> Mapping[str, Effect]:
        return {}

    def obstacles(self, step: Step, job: Sequence[Step]) -> tuple[Reason, ...]:
        return ()

    def reversal(self, state: Any, steps: Sequence[Step]) -> tuple[Target, ...]:
        return ()

    def require_undoable(self, state: Any, steps: Sequence[Step]) -> None:
        return None

    def outdated(self, state: Any, steps: Sequence[Step]) -> Mapping[str, Sequence[str]]:
        return {}

    def restore(self, override: Override) -> str | None:
        raise AssertionError(f"{self.component} has no overrides, so it cannot restore {override.key}")

    def stale_settings(self, state: Any) -> tuple[StaleSetting, ...]:
        return ()

    def clear(self, setting: StaleSetting) -> None:
        raise AssertionError(f"{self.component} has no stale settings, so it cannot clear {setting.key}")

    def job_marker(self) -> JobMarker | None:
        return None

    def ticket(self) -> Ticket | None:
        return None

    def close(self) -> None:
        """Do nothing, because no connection is open."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EmptyState:
    """The state of a driver that reads nothing from the cluster."""

    cluster: str
    taken_at: datetime
    unread: Mapping[str, str] = field(default_factory=dict)


class StatelessDriver(BaseDriver):
    """A driver for steps that need no cluster state, such as host commands and playbook steps."""

    def __init__(self, cluster: str) -> None:
        self.cluster_name = cluster

    def read(self, *, timeout_s: float) -> EmptyState:
        return EmptyState(cluster=self.cluster_name, taken_at=datetime.now(UTC))

    def gate(self, state: EmptyState, baseline: Mapping[str, Any]) -> GateFacts:
        return GateFacts(names=frozenset())

    def down(self, state: EmptyState) -> Mapping[str, str]:
        return {}

    def verify_started(self, state: EmptyState, step: Step, action: str, baseline: Mapping[str, Any]) -> Progress:
        return DONE
