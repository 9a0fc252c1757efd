"""Builds plans: read the cluster, let each component order its instances, pack them into waves, and check the gates.

A refusal here comes before any change. The executor checks the gates again before each action.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, fields, is_dataclass, replace
from datetime import UTC, datetime
from typing import Any

from bdops.core.gate import GateFacts, GateResult, Permission, Reason, describe, evaluate, gate_result
from bdops.core.model import Deployment, Instance, SecretRef
from bdops.core.plan import EMPTY, EXEMPT, SERVICE_ACTIONS, SOAK, Plan, Step, Target, soak_target, steps_in_waves
from bdops.core.redaction import redact
from bdops.core.restart_command import command_of, shown_actions
from bdops.core.shell import quote
from bdops.core.timeouts import collection_timeout
from bdops.core.units import format_list, plural
from bdops.core.waves import WaveMode
from bdops.errors import BdopsError, Refused, StateUnknown
from bdops.jobs.control import Deadline
from bdops.jobs.independent import initial_gate_results
from bdops.jobs.losses import evaluate_plan, measure_plan
from bdops.jobs.stop_checks import (
    check_next_start,
    check_stop_timeout,
    refuse_running,
    startup_warnings,
    unknown_timeout_warning,
)
from bdops.plugin.driver import Driver, StartupCheck
from bdops.transport.processes import ServiceProcess
from bdops.transport.services.actions import (
    local_service,
    objections,
    process_to_data,
    read_all_processes,
    require_actions,
    require_host,
    service_of,
)
from bdops.transport.services.stop_timeouts import stop_timeout
from bdops.transport.ssh.pool import SshPool

READ_TIMEOUT_S = 30.0
EXTRA_READS, EXTRA_READS_WITHIN_S = 2, 20.0
"""How often a read is repeated while a gate is unknown, and within how many seconds."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Options:
    """The options of a plan. `accepted` has the rules of `--accept-risk`.

    With `beside`, the job takes no lease and may run alongside another job. Use it only for jobs that stop no server
    and override no setting, such as killing a query that blocks a drain.
    """

    mode: WaveMode = "auto"
    max_parallel: int | None = None
    canary: bool = False
    accepted: tuple[str, ...] = ()
    reason: str | None = None
    by: str = ""
    inventory: str = ""
    beside: bool = False
    soak_s: float | None = None
    soak_expects: tuple[str, ...] = ()
    """The codes of checks that the job itself makes worse, which its soak ignores."""


Targets = Callable[[Driver[Any], Any, Collection[str]], Sequence[Target]]
"""A function that builds targets from a driver, a state and instance names."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """One component's part of a plan.

    `instances` are all instances of the deployment, and `names` the selected ones. `verb` is restart, stop, start or
    empty, and is passed to `Driver.consequences`. With `together`, the gate evaluates all of `names` at once. With
    `nameless`, no cluster ID is required, because the cluster has lost its data. Without `described`, the plan omits
    the part's consequences.
    """

    component: str
    driver: Driver[Any]
    instances: tuple[Instance, ...]
    names: tuple[str, ...]
    targets: Targets
    verb: str = ""
    together: bool = False
    nameless: bool = False
    described: bool = True


@dataclass(frozen=True, slots=True, kw_only=True)
class Planned:
    """A plan with its gate results: the reasons that the job `waits` for, and the `accepted` risks."""

    plan: Plan
    waits: tuple[Reason, ...] = ()
    accepted: tuple[Reason, ...] = ()


def make_plan(command: str, cluster: str, parts: Sequence[Part], pool: SshPool, options: Options) -> Planned:
    """Build a plan from the parts, in the given order. A component may have several parts.

    Raises StateUnknown if a cluster ID is unknown, Refused if a gate refuses or is unknown, ConfigError for an instance
    without a service, and the errors of the hosts.
    """
    _require_services(parts)
    draft = _Draft(parts, options)
    for part in parts:
        draft.add(part)
    _require_commands_can_run(draft)
    waits, accepted = _decide(_service_results(draft) + _cluster_results(draft, pool), draft.down)
    processes = _processes(pool, draft.instances, draft.steps)
    accepted += _decide(_host_results(draft, processes), draft.down)[1]
    losses = measure_plan(draft.drivers, draft.steps, options.accepted)
    deciding, skipped = _split_independent(evaluate_plan(command, draft.steps, losses, options.accepted), draft.steps)
    draft.note_skipped(skipped)
    accepted += _decide(deciding, {})[1]
    plan = Plan(
        command=command,
        cluster=cluster,
        waves=tuple(draft.waves),
        made_at=datetime.now(UTC).isoformat(timespec="seconds"),
        by=options.by,
        reason=options.reason and redact(options.reason),
        identities={component: reading.identity for component, reading in draft.readings.items()},
        inventory={name: fingerprint(instance) for name, instance in draft.instances.items()},
        processes=processes,
        baseline={component: reading.baseline for component, reading in draft.readings.items()},
        down=tuple(sorted(draft.down)),
        accepted=draft.options.accepted,
        consequences=tuple(map(redact, draft.consequences)),
        losses=losses,
        options={"inventory": options.inventory, "mode": options.mode, **({"beside": True} if options.beside else {})},
    )
    return Planned(plan=plan, waits=waits, accepted=accepted)


def _require_services(parts: Sequence[Part]) -> None:
    """Fail before any read or gate if a selected instance has no SSH, and no local service that can do the job."""
    for part in (part for part in parts if part.verb):
        for instance in (i for i in part.instances if i.name in part.names and i.host.ssh.none):
            require_actions(instance, (part.verb,))


def _require_commands_can_run(draft: _Draft) -> None:
    for step in draft.steps:
        if step.instance is None or (command := command_of(step)) is None:
            continue
        instance = draft.instances[step.instance]
        require_host(instance)
        if command.start_upgraded and not service_of(instance).start_upgraded:
            raise Refused(
                f"the service of {instance.name} has no `start_upgraded` in the inventory",
                hint="Add a command that starts the NameNode with `-rollingUpgrade started`.",
                code="NO_START_UPGRADED",
            )


class _Draft:
    """A plan under construction."""

    def __init__(self, parts: Sequence[Part], options: Options) -> None:
        self.parts = parts
        self.options = options
        self.instances = {instance.name: instance for part in parts for instance in part.instances}
        self.drivers = {part.component: part.driver for part in parts}
        self.together = {name: part.names for part in parts if part.together for name in part.names}
        self.readings: dict[str, _Reading] = {}
        self.waves: list[tuple[Step, ...]] = []
        self.steps: list[Step] = []
        self.consequences: list[str] = []

    @property
    def down(self) -> dict[str, str]:
        return {name: reason for reading in self.readings.values() for name, reason in reading.down.items()}

    def add(self, part: Part) -> None:
        """Append a part's waves. Instances that are drained first are evaluated together, in their drained state."""
        options = self.options
        if part.component not in self.readings:
            stopping = _stopping(self.parts, part.component)
            self.readings[part.component] = _settled_reading(part, stopping, options.accepted)
        reading = self.readings[part.component]
        targets = part.targets(part.driver, reading.state, part.names)
        exempt = (rule for target in targets for rule in target.args.get(EXEMPT, ()))
        options = self.options = replace(options, accepted=tuple(dict.fromkeys((*options.accepted, *exempt))))
        verb, names = part.verb, part.names
        if emptied := tuple(t.instance for t in targets if t.instance and EMPTY in t.acts):
            verb, names = "stop", self.together.get(emptied[0], emptied)
            self.together = dict.fromkeys((instance.name for instance in part.instances), names) | self.together
            state = part.driver.emptied(reading.state, emptied)
            reading = replace(reading, state=state, facts=part.driver.gate(state, reading.baseline))
            self.readings[part.component] = reading
        waves = steps_in_waves(
            part.component,
            targets,
            reading.facts,
            mode=options.mode,
            max_parallel=options.max_parallel or _default_parallel(part),
            canary=options.canary,
            accepted=options.accepted,
            first_number=len(self.steps) + 1,
            hosts={instance.name: instance.host.name for instance in part.instances},
            soak=self._soak(),
        )
        self.waves += waves
        self.steps += (step for wave in waves for step in wave)
        if verb and targets and part.described:
            self.consequences += part.driver.consequences(reading.state, names, verb)

    def _soak(self) -> Target | None:
        if not self.options.soak_s or any(SOAK in step.acts for step in self.steps):
            return None
        return soak_target(self.options.soak_s, expected=self.options.soak_expects)

    def note_skipped(self, results: Sequence[tuple[Step, GateResult]]) -> None:
        self.consequences += (f"a step will be refused: {describe(result.reasons[0])}" for _, result in results)


def _default_parallel(part: Part) -> int | None:
    """Return 1 for pods whose restart holds a cluster-wide override, such as Elasticsearch's limited allocation.

    A pod that waits for its disruption budget would keep the override, so the pod before it might never become ready.
    """
    has_pods = any(instance.service and instance.service.manager == "kubernetes" for instance in part.instances)
    return 1 if has_pods and part.driver.around_outage else None


def _service_results(draft: _Draft) -> list[tuple[Step, GateResult]]:
    """Require that each service can do its steps, and evaluate the rules for containers and pods."""
    steps = [(s, draft.instances[s.instance]) for s in draft.steps if s.instance and SERVICE_ACTIONS & set(s.acts)]
    for step, instance in steps:
        require_actions(instance, shown_actions(step))
    draft.consequences += dict.fromkeys(local.summary() for _, instance in steps if (local := local_service(instance)))
    reasons = objections([(instance, shown_actions(step)) for step, instance in steps])
    return [
        (step, gate_result((step.name,), against, draft.options.accepted))
        for (step, _), against in zip(steps, reasons, strict=True)
        if against
    ]


def _cluster_results(draft: _Draft, pool: SshPool) -> list[tuple[Step, GateResult]]:
    """Evaluate the stop timeouts and the components' gates, and add their notes to the draft."""
    accepted, steps = draft.options.accepted, draft.steps
    slow = [(s, stop_timeout(pool, draft.instances[s.instance])) for s in steps if s.instance and s.stop_takes_s]
    draft.consequences += [unknown_timeout_warning(step, timeout) for step, timeout in slow if timeout.seconds is None]
    facts = {component: reading.facts for component, reading in draft.readings.items()}
    results = [(step, check_stop_timeout(step, timeout, accepted)) for step, timeout in slow]
    results += _instance_results(steps, facts, draft.together, accepted)
    for component, driver in draft.drivers.items():
        deciding, skipped = initial_gate_results(driver, component, steps, accepted)
        results += deciding
        draft.note_skipped(skipped)
    return results


def _host_results(draft: _Draft, processes: Mapping[str, Any]) -> list[tuple[Step, GateResult]]:
    """Evaluate the hosts' processes and configuration files, and add their notes to the draft."""
    accepted, steps, down = draft.options.accepted, draft.steps, draft.down
    presumed_down = {
        name for part in draft.parts for name in part.driver.presumed_down(draft.readings[part.component].state)
    }
    running = [s for s in steps if s.instance in presumed_down and s.last_gated >= 0 and processes.get(s.instance)]
    starts = _startup_checks(steps, draft.drivers)
    draft.consequences += startup_warnings(starts, down)
    return [
        *((step, refuse_running(step, accepted)) for step in running),
        *((step, check_next_start(step, starts, down, accepted)) for step in steps),
    ]


def _split_independent(
    results: Sequence[tuple[Step, GateResult]], steps: Sequence[Step]
) -> tuple[list[tuple[Step, GateResult]], list[tuple[Step, GateResult]]]:
    """Separate the refusals of independent steps, which the job skips unless no other step is left."""
    skipped = [(step, result) for step, result in results if step.group and result.reasons]
    if len(skipped) == len(steps):
        return skipped, []
    return [(step, result) for step, result in results if not (step.group and result.reasons)], skipped


@dataclass(frozen=True, slots=True, kw_only=True)
class _Reading:
    """A component's state and derived facts at planning time."""

    state: Any
    identity: str | None
    baseline: Mapping[str, Any]
    facts: GateFacts
    down: Mapping[str, str]


def _stopping(parts: Sequence[Part], component: str) -> set[str]:
    return {n for part in parts if part.component == component and part.verb in ("restart", "stop") for n in part.names}


def _settled_reading(part: Part, stopping: Collection[str], accepted: Collection[str]) -> _Reading:
    """Read again while the gate is unknown, because a server may miss one poll in a JVM pause."""
    deadline = Deadline(EXTRA_READS_WITHIN_S)
    reading = _read(part, stopping)
    for _ in range(EXTRA_READS if part.verb in ("restart", "stop") else 0):
        unknown = {o.rule for o in reading.facts.obstacles if o.verdict is Permission.UNKNOWN}
        if unknown.issubset(accepted) or deadline.is_over:
            break
        reading = _read(part, stopping)
    return reading


def _read(part: Part, stopping: Collection[str]) -> _Reading:
    part.driver.focus(stopping)
    state = part.driver.read(timeout_s=collection_timeout(READ_TIMEOUT_S))
    identity = None if part.nameless else part.driver.identity(state)
    if identity is None and not part.nameless:
        why = "; ".join(f"{name}: {reason}" for name, reason in list(state.unread.items())[:4])
        raise StateUnknown(
            "the cluster ID is unknown" + (f": {why}" if why else ""),
            where=part.component,
            hint=f"Inspect the cluster with `bdops {quote(part.component)} status`.",
            code="CLUSTER_ID_UNKNOWN",
        )
    baseline = part.driver.baseline(state)
    facts = part.driver.gate(state, baseline)
    return _Reading(state=state, identity=identity, baseline=baseline, facts=facts, down=part.driver.down(state))


def _instance_results(
    steps: Sequence[Step],
    facts: Mapping[str, GateFacts],
    together: Mapping[str, Sequence[str]],
    accepted: Collection[str],
) -> Iterator[tuple[Step, GateResult]]:
    """Yield the gate result for each instance that is stopped, along with those that stop with it."""
    for step in steps:
        if step.instance is not None and step.last_gated >= 0:
            yield step, evaluate(facts[step.component], {step.instance, *together.get(step.instance, ())}, accepted)


def _decide(
    results: Sequence[tuple[Step, GateResult]], down: Mapping[str, str]
) -> tuple[tuple[Reason, ...], tuple[Reason, ...]]:
    """Return the reasons to wait for and the accepted risks. Raises Refused with all other reasons.

    After a step on an instance that is down, a later refusal becomes a wait, because that step may remove its cause.
    """
    refused: dict[Reason, None] = {}
    waits: dict[Reason, None] = {}
    overridden: dict[Reason, None] = {}
    repairs_first = False
    for step, result in results:
        overridden |= dict.fromkeys(result.accepted)
        for reason in result.reasons:
            later = reason.verdict is Permission.WAIT or (repairs_first and not reason.acceptable)
            (waits if later else refused)[reason] = None
        repairs_first = repairs_first or step.instance in down
    if refused:
        raise refusal(_merged(refused))
    return tuple(_merged(waits)), tuple(_merged(overridden))


def _merged(reasons: Collection[Reason]) -> list[Reason]:
    """Merge identical reasons, combining their instances."""
    merged: dict[tuple[str, tuple[str, ...], str], Reason] = {}
    for reason in reasons:
        key = (reason.rule, reason.objects, reason.harm)
        known = merged.get(key, reason)
        merged[key] = replace(reason, instances=tuple(sorted({*known.instances, *reason.instances})))
    return list(merged.values())


def refusal(reasons: list[Reason]) -> Refused:
    """Return the error for a plan that the gates refuse."""
    overrides = sorted({r.override for r in reasons if r.override})
    hard = [r for r in reasons if not r.override]
    shown = "; ".join(describe(r) + (f" [{format_list(r.instances, 4)}]" if r.instances else "") for r in reasons[:6])
    hint = "Fix these problems, then run the command again."
    if not hard:
        hint = f"To accept this risk, add {' '.join(overrides)}"
    elif any(r.instances for r in hard):
        hint = "Fix these problems first. List them with `bdops check`."
    error = Refused(
        f"refused, nothing was changed: {shown}"
        + (f"; and {plural(len(reasons) - 6, 'reason')} more" if len(reasons) > 6 else ""),
        hint=hint,
        code=reasons[0].rule,
    )
    error.data = {"reasons": reasons}
    return error


def _touched(steps: Sequence[Step]) -> list[str]:
    """Return the instances that the steps restart, stop or start."""
    return list(dict.fromkeys(s.instance for s in steps if s.instance and SERVICE_ACTIONS.intersection(s.acts)))


def _startup_checks(steps: Sequence[Step], drivers: Mapping[str, Driver[Any]]) -> dict[str, StartupCheck]:
    checks: dict[str, StartupCheck] = {}
    for component, driver in drivers.items():
        checks |= driver.check_startup(_touched([step for step in steps if step.component == component]))
    return checks


def _processes(
    pool: SshPool, instances: Mapping[str, Instance], steps: Sequence[Step]
) -> dict[str, Mapping[str, Any] | None]:
    """Return the current process of each instance in `_touched`. Raises the first host's error."""
    read = read_all_processes(pool, [instances[name] for name in _touched(steps)])
    for result in read.values():
        if isinstance(result, BdopsError):
            raise result
    return {
        name: process_to_data(result.process) for name, result in read.items() if isinstance(result, ServiceProcess)
    }


def fingerprint(instance: Instance) -> dict[str, Any]:
    """Return the inventory facts that a plan depends on: an instance's address, SSH login, service and ports."""
    ssh = instance.host.ssh
    settings = instance.settings
    plain = {
        f.name: getattr(settings, f.name)
        for f in (fields(settings) if is_dataclass(settings) else ())
        if isinstance(getattr(settings, f.name), (int, str)) and not isinstance(getattr(settings, f.name), SecretRef)
    }
    service = instance.service
    return {
        "address": instance.host.address,
        "ssh": f"{ssh.user or ''}@{instance.host.address}:{ssh.port}",
        "rack": instance.host.rack,
        "roles": sorted(instance.roles),
        "service": None
        if service is None
        else {f.name: _json(getattr(service, f.name)) for f in fields(service) if f.name != "files"},
        "settings": plain,
    }


def _json(value: Any) -> Any:
    return list(value) if isinstance(value, tuple) else value


def stale_differences(plan: Plan, deployments: Sequence[Deployment]) -> list[str]:
    """Describe how the inventory has changed since the plan was made.

    A setting that the plan lacks came with a newer release, and is ignored.
    """
    now = {i.name: fingerprint(i) for d in deployments for i in d.instances}
    differences = [f"{name} is no longer in the inventory" for name in plan.inventory if name not in now]
    differences += [f"{name} is new in the inventory" for name in now if name not in plan.inventory]
    for name, then in plan.inventory.items():
        before, after = _flat(then), _flat(now.get(name, then))
        differences += [
            f"{name}: {key} was {before[key]}, and is {after[key]}"
            for key in before.keys() & after.keys()
            if before[key] != after[key]
        ]
    return sorted(differences)


def _flat(facts: Mapping[str, Any]) -> dict[str, Any]:
    """Flatten `settings` and `service`, so that a difference names a single key."""
    flat: dict[str, Any] = {}
    for key, value in facts.items():
        nested = isinstance(value, Mapping)
        # The presence of the section is compared too.
        flat |= {key: "given", **{f"{key}.{k}": v for k, v in value.items()}} if nested else {key: value}
    return flat


def older_than(processes: Mapping[str, ServiceProcess | BdopsError], moment: datetime) -> list[str]:
    """Return the instances whose process started before `moment` by its host's clock, or at an unknown time."""
    old = []
    for name, result in processes.items():
        if isinstance(result, BdopsError):
            raise result
        process = result.process
        if process is None or process.started_at is None or process.started_at < moment:
            old.append(name)
    return old
