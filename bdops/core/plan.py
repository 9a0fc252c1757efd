"""Plans: the ordered waves of steps that a job runs.

A step is a sequence of named actions on one instance, or on the whole cluster. The engine implements `restart`, `stop`
and `start` through the service manager. The component's driver implements the others, such as `move-leaders`. The field
names of Step and Plan are keys in stored plans, which is why actions are called `acts`.
"""

from __future__ import annotations

import hashlib
import json
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import asdict, dataclass, field, fields
from typing import Any, Literal

from bdops.core.gate import GateFacts
from bdops.core.loss import Loss, PlannedLoss
from bdops.core.redaction import redact
from bdops.core.units import format_duration, format_list
from bdops.core.waves import Candidate, WaveMode, plan_waves

PLAN_VERSION = 3
"""Version 2 added `losses`, and version 3 the commands of restarts, which an older release would skip."""

SERVICE_ACTIONS = frozenset({"restart", "stop", "start"})
"""The actions that the service manager performs, for all components."""

Phase = Literal["", "failure", "end"]
"""When a step runs: normally (""), only after a failure, or always at the end."""

GATE = "gate"
"""An action that changes nothing. It only checks that the instances in `Step.together` may stop together."""

EMPTY = "empty"
"""The action that drains an instance before its stop.

The gate runs after it, and the planner evaluates `Driver.emptied`, because both would otherwise refuse on account of
the data that is about to move.
"""

SOAK = "soak"
"""An action that waits, and pauses the job if a check is worse than at planning time. See `bdops.jobs.soak`."""

SOAK_FAILED = "SOAK_FAILED"
"""The rule of `--accept-risk` that lets a job continue after a failed soak."""

COMMAND = "restart_command"
"""The argument of a restart step that runs a command while the server is stopped. See `core.restart_command`."""

EXEMPT = "exempt"
"""The argument that lists the acceptable rules that the job itself triggers, such as that against a rolling upgrade."""

UPGRADED = "upgraded"
"""The argument of a `start` step whose server needs the inventory's `service.start_upgraded`."""

FINISHED = "finished"
"""The argument that tells `Driver.reversal` whether the job finished a step. Plans do not store it."""

TAKEN_DOWN = "taken_down"
"""The argument of a cluster-wide step that lists the instances which its own actions stop or drain."""

PAUSES = "pauses"
"""The argument of a step that can pause at any time (`ActionContext.pause_if_due`), and so fits any window."""

INDEPENDENT = "independent"
"""The argument of a step that stops no server and that no other step needs.

The job continues if it fails. Its value names a group of steps that are likely to fail together, such as those of one
table.
"""

BATCH = "batch"
"""The argument of steps that belong together, such as the stops, reboots and starts of one wave of hosts.

Its value is the batch's number and its size for `--stop-after`. The limits of a run pause it only between batches.
"""

STOP_TAKES_S = "stop_takes_s"
"""The argument that gives the seconds a server may need to finish its work after SIGTERM. The service manager and the
job must wait that long.
"""

TAKES_DOWN = frozenset({"restart", "stop"})
"""The service actions that stop an instance. The gate runs before each action up to the last of these."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Target:
    """The actions that a component requests for one instance. Lower ranks go first.

    `instance` is None for a cluster-wide target, and `name` is unique in a plan. With `leader_last`, an instance that
    is the leader at its turn moves behind the others of its role and rank. `args` are JSON values for the component's
    own actions, made by `bdops.core.step_arguments`.
    """

    name: str
    acts: tuple[str, ...]
    instance: str | None = None
    rank: int = 0
    rack: str | None = None
    role: str = ""
    leader_last: bool = False
    note: str = ""
    args: Mapping[str, Any] = field(default_factory=dict)
    phase: Phase = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """A target at its position in a plan. `id` is unique in the plan and safe to use as a file name."""

    id: str
    component: str
    name: str
    acts: tuple[str, ...]
    instance: str | None = None
    role: str = ""
    leader_last: bool = False
    note: str = ""
    args: Mapping[str, Any] = field(default_factory=dict)
    phase: Phase = ""

    @property
    def last_gated(self) -> int:
        """The index of the last action that is gated, or -1 if no action stops the instance."""
        down = [i for i, action in enumerate(self.acts) if action in TAKES_DOWN]
        return down[-1] if down else -1

    @property
    def together(self) -> tuple[str, ...]:
        """The instances that the GATE action of a cluster-wide step checks."""
        return tuple(self.args.get("instances") or ())

    @property
    def taken_down(self) -> tuple[str, ...]:
        """See TAKEN_DOWN."""
        return tuple(self.args.get(TAKEN_DOWN) or ())

    @property
    def pauses(self) -> bool:
        """See PAUSES."""
        return bool(self.args.get(PAUSES))

    @property
    def batch(self) -> tuple[int, ...]:
        """The number and the size of the step's BATCH, or an empty tuple."""
        return tuple(self.args.get(BATCH) or ())

    @property
    def group(self) -> str | None:
        """The group of an INDEPENDENT step, or None for any other step."""
        return self.args.get(INDEPENDENT)

    @property
    def operation(self) -> str | None:
        """The operation of a playbook step, or None for any other step."""
        return str(do) if (do := self.args.get("do")) else None

    @property
    def stop_takes_s(self) -> float:
        """The STOP_TAKES_S argument, or 0 if it is absent or the step stops nothing."""
        return float(self.args.get(STOP_TAKES_S) or 0) if self.last_gated >= 0 else 0.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The steps of a job, and the facts that they were planned from.

    `identities` has the cluster IDs by component, so that a plan never runs on another cluster. `inventory` has each
    instance's fingerprint, to detect a stale plan. `processes` has each instance's process at planning time (None if it
    was stopped), to detect a restart. `baseline` has each component's measurements, and `down` the instances that were
    down.
    """

    version: int = PLAN_VERSION
    command: str
    cluster: str
    waves: tuple[tuple[Step, ...], ...]
    made_at: str
    by: str
    reason: str | None = None
    identities: Mapping[str, str | None] = field(default_factory=dict)
    inventory: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    processes: Mapping[str, Mapping[str, Any] | None] = field(default_factory=dict)
    baseline: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    down: tuple[str, ...] = ()
    accepted: tuple[str, ...] = ()
    consequences: tuple[str, ...] = ()
    options: Mapping[str, Any] = field(default_factory=dict)
    review: Mapping[str, Any] = field(default_factory=dict)
    """A core.review.Review as JSON values."""
    losses: tuple[PlannedLoss, ...] = ()
    """What the steps destroy or overwrite, as measured when the plan was made."""

    @property
    def steps(self) -> tuple[Step, ...]:
        return tuple(step for wave in self.waves for step in wave)

    @property
    def components(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(step.component for step in self.steps))

    @property
    def digest(self) -> str:
        """The SHA-256 of the canonical JSON. The journal uses it to identify its plan."""
        # Round-trip first: numeric keys come back as strings, which sort differently.
        as_read = json.loads(json.dumps(asdict(self)))
        if self.version == 1:
            del as_read["losses"]
        return hashlib.sha256(json.dumps(as_read, sort_keys=True).encode()).hexdigest()


def dump_plan(plan: Plan) -> str:
    """Serialize a plan as JSON."""
    return json.dumps(asdict(plan), indent=1, sort_keys=False)


def load_plan(text: str) -> Plan:
    """Parse the output of `dump_plan`. Raises ValueError for other text or an unsupported version."""
    try:
        data = json.loads(text)
        if data["version"] not in range(1, PLAN_VERSION + 1):
            raise ValueError(
                f"the plan has version {data['version']}, and this bdops reads versions up to {PLAN_VERSION}"
            )
        waves = tuple(tuple(Step(**{**s, "acts": tuple(s["acts"])}) for s in wave) for wave in data["waves"])
        lists = {f: tuple(data[f]) for f in ("down", "accepted", "consequences")}
        known = {f.name: data[f.name] for f in fields(Plan) if f.name in data}
        losses = tuple(map(_load_loss, data.get("losses", ())))
        return Plan(**{**known, **lists, "waves": waves, "losses": losses})
    except (KeyError, TypeError, AttributeError) as e:
        raise ValueError(f"not a plan: {e}") from None


def _load_loss(data: Mapping[str, Any]) -> PlannedLoss:
    loss = Loss(**{**data["loss"], "announced_by": tuple(data["loss"]["announced_by"])})
    return PlannedLoss(data["step"], data["action"], loss)


def steps_in_waves(
    component: str,
    targets: Collection[Target],
    facts: GateFacts,
    *,
    mode: WaveMode = "auto",
    max_parallel: int | None = None,
    canary: bool = False,
    accepted: Collection[str] = (),
    first_number: int = 1,
    hosts: Mapping[str, str] | None = None,
    soak: Target | None = None,
) -> tuple[tuple[Step, ...], ...]:
    """Turn targets into numbered steps, in waves that the facts show to be safe.

    `hosts` has each instance's host. `soak` follows the first wave that restarts an instance.
    """
    by_name = {t.name: t for t in targets}
    # The facts are keyed by instance name. A cluster-wide target is not in them, so it gets its own wave.
    label = {t.instance or t.name: t.name for t in targets}
    candidates = [Candidate(name=t.instance or t.name, rank=t.rank, rack=t.rack) for t in targets]
    packed = plan_waves(candidates, facts, mode=mode, max_parallel=max_parallel, canary=canary, accepted=accepted)
    waves = [part for wave in packed for part in _one_command_per_host([by_name[label[c]] for c in wave], hosts or {})]
    restarts = [index for index, wave in enumerate(waves) if any("restart" in target.acts for target in wave)]
    if soak and restarts:
        waves.insert(restarts[0] + 1, [soak])
    number = first_number
    result = []
    for wave in waves:
        steps = []
        for target in wave:
            steps.append(
                Step(
                    id=f"{number:04}",
                    component=component,
                    name=target.name,
                    acts=target.acts,
                    instance=target.instance,
                    role=target.role,
                    leader_last=target.leader_last,
                    note=redact(target.note),
                    args=target.args,
                    phase=target.phase,
                )
            )
            number += 1
        result.append(tuple(steps))
    return tuple(result)


def _one_command_per_host(wave: list[Target], hosts: Mapping[str, str]) -> list[list[Target]]:
    """Split a wave, so that no server starts while the command for another server runs on its host."""
    parts: list[list[Target]] = [[]]
    count: Counter[str] = Counter()
    for target in wave:
        host = hosts.get(target.instance or "", target.name) if COMMAND in target.args else target.name
        if count[host] == len(parts):
            parts.append([])
        parts[count[host]].append(target)
        count[host] += 1
    return parts


def soak_target(seconds: float, *, expected: Collection[str] = (), rank: int = 0) -> Target:
    """Return a SOAK step. `expected` has the codes of checks that the job itself makes worse."""
    return Target(
        name=SOAK,
        acts=(SOAK,),
        role=SOAK,
        rank=rank,
        note=f"wait {format_duration(seconds)}, and pause if a check becomes worse",
        args={"seconds": seconds, "expected": sorted(expected), PAUSES: True},
    )


def not_undone(names: Collection[str], why: str) -> tuple[Target, ...]:
    """Return a target without actions for `Driver.reversal`, which reports what an undo leaves unchanged."""
    every = sorted(names)
    return (Target(name=format_list(every, 6), acts=(), role="note", note=why, args={"names": every}),) if names else ()
