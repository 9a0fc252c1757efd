"""Making plans: read the cluster, let the component order its instances, pack them into waves, refuse early.

What is refused here is refused before anything is changed; the gates are asked again before each act.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, fields, is_dataclass, replace
from datetime import UTC, datetime
from typing import Any

from bdops.core.gate import GateFacts, GateResult, Permission, Reason, describe, evaluate
from bdops.core.model import Deployment, Instance, SecretRef
from bdops.core.plan import EMPTY, SERVICE_ACTIONS, Plan, Step, Target, steps_in_waves
from bdops.core.redaction import redact
from bdops.core.shell import quote
from bdops.core.timeouts import collection_timeout
from bdops.core.units import format_list, plural
from bdops.core.waves import WaveMode
from bdops.errors import BdopsError, Refused, StateUnknown
from bdops.jobs.control import Deadline
from bdops.jobs.independent import first_answers
from bdops.jobs.losses import judge_plan, measure_plan
from bdops.jobs.stop_checks import running_answer, start_answer, start_words, stop_answer, untold_words
from bdops.plugin.driver import Driver, StartupCheck
from bdops.transport.processes import ProcessIdentity, ServiceProcess
from bdops.transport.services.actions import process_to_data, read_all_processes, service_of
from bdops.transport.services.stop_timeouts import stop_timeout
from bdops.transport.ssh.pool import SshPool

READ_TIMEOUT_S = 30.0
MORE_READINGS, MORE_READINGS_WITHIN_S = 2, 20.0
"""Where a gate cannot tell, a plan is not refused at the first reading. A slow reading is not made again."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Options:
    """How a plan is to be made and carried out. `accepted` are the rules of `--accept-risk`.

    `beside`: the job takes no lease, and may run beside another. Only for what takes no server down and borrows
    nothing, such as to kill the query that a drain waits for.
    """

    mode: WaveMode = "auto"
    max_parallel: int | None = None
    canary: bool = False
    accepted: tuple[str, ...] = ()
    reason: str | None = None
    by: str = ""
    inventory: str = ""
    beside: bool = False


Targets = Callable[[Driver[Any], Any, Collection[str]], Sequence[Target]]
"""Makes the targets of some instances: `lambda actor, state, names: actor.targets(state, names, "restart")`."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """One component's part of a plan: which of its instances, and what is to be done to them.

    `instances` are all of the deployment's, `names` those that are acted on. `verb` is what `consequences` is
    asked about (restart, stop, start; "" for another thing). `together`: the gate judges all of `names` as one.
    `nameless`: its data is lost, perhaps no server answers, and no id of it is asked for.
    """

    component: str
    driver: Driver[Any]
    instances: tuple[Instance, ...]
    names: tuple[str, ...]
    targets: Targets
    verb: str = ""
    together: bool = False
    nameless: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class Planned:
    """A plan, and what the gates say of it now: `waits` may pass by themselves, `accepted` were overridden."""

    plan: Plan
    waits: tuple[Reason, ...] = ()
    accepted: tuple[Reason, ...] = ()


def make_plan(command: str, cluster: str, parts: Sequence[Part], pool: SshPool, options: Options) -> Planned:
    """Read, order, pack. The parts' waves come one after the other, in the order given; a component may have several.

    Instances that are emptied before their stop are judged together, by the state that their drain will leave.

    Raises StateUnknown when a cluster's own id is not known, Refused with every reason when a gate refuses or
    does not know, ConfigError for an instance without a service, and what the hosts raise.
    """
    # First of all: what cannot be restarted from here needs no reading, and no gate that says what to mend.
    for instance in (i for part in parts if part.verb for i in part.instances if i.name in part.names):
        if instance.host.ssh.none:
            service_of(instance)
    waves: list[tuple[Step, ...]] = []
    readings: dict[str, _Reading] = {}
    consequences: list[str] = []
    together = {part.component: part.names for part in parts if part.together}
    for part in parts:
        if part.component not in readings:
            readings[part.component] = _settled_reading(part, _stopping(parts, part.component), options.accepted)
        reading = readings[part.component]
        targets = part.targets(part.driver, reading.state, part.names)
        verb, names = part.verb, part.names
        if emptied := tuple(t.instance for t in targets if t.instance and EMPTY in t.acts):
            verb, names = "stop", together.setdefault(part.component, emptied)
            state = part.driver.emptied(reading.state, emptied)
            reading = replace(reading, state=state, facts=part.driver.gate(state, reading.baseline))
            readings[part.component] = reading
        waves += steps_in_waves(
            part.component,
            targets,
            reading.facts,
            mode=options.mode,
            max_parallel=options.max_parallel,
            canary=options.canary,
            accepted=options.accepted,
            first_number=sum(len(w) for w in waves) + 1,
        )
        if verb and targets:
            consequences += part.driver.consequences(reading.state, names, verb)
    steps = [step for wave in waves for step in wave]
    instances = {i.name: i for part in parts for i in part.instances}
    for name in _touched(steps):
        service_of(instances[name])
    down = {name: why for reading in readings.values() for name, why in reading.down.items()}
    facts = {component: reading.facts for component, reading in readings.items()}
    slow = [(s, stop_timeout(pool, instances[s.instance])) for s in steps if s.instance and s.stop_takes_s]
    consequences += [untold_words(step, timeout) for step, timeout in slow if timeout.seconds is None]
    actors = {part.component: part.driver for part in parts}
    answers = [
        *((step, stop_answer(step, timeout, options.accepted)) for step, timeout in slow),
        *_about_instances(steps, facts, together, options.accepted),
    ]
    for component, actor in actors.items():
        deciding, passed_over = first_answers(actor, component, steps, options.accepted)
        answers += deciding
        consequences += (f"a step will be refused: {describe(found.reasons[0])}" for _, found in passed_over)
    waits, accepted = _judge(answers, down)
    processes = _processes(pool, instances, steps)
    unheard = {name for part in parts for name in part.driver.presumed_down(readings[part.component].state)}
    running = [s for s in steps if s.instance in unheard and s.last_gated >= 0 and processes.get(s.instance)]
    starts = _next_starts(steps, actors)
    consequences += start_words(starts, down)
    of_hosts = [
        *((step, running_answer(step, options.accepted)) for step in running),
        *((step, start_answer(step, starts, down, options.accepted)) for step in steps),
    ]
    accepted += _judge(of_hosts, down)[1]
    losses = measure_plan(actors, steps, options.accepted)
    deciding, passed_over = _split_independent(judge_plan(command, steps, losses, options.accepted), steps)
    consequences += (f"a step will be refused: {describe(found.reasons[0])}" for _, found in passed_over)
    accepted += _judge(deciding, {})[1]
    plan = Plan(
        command=command,
        cluster=cluster,
        waves=tuple(waves),
        made_at=datetime.now(UTC).isoformat(timespec="seconds"),
        by=options.by,
        reason=options.reason and redact(options.reason),
        identities={c: r.identity for c, r in readings.items()},
        inventory={name: fingerprint(i) for name, i in instances.items()},
        processes=processes,
        baseline={c: r.baseline for c, r in readings.items()},
        down=tuple(sorted(down)),
        accepted=options.accepted,
        consequences=tuple(map(redact, consequences)),
        losses=losses,
        options={"inventory": options.inventory, "mode": options.mode, **({"beside": True} if options.beside else {})},
    )
    return Planned(plan=plan, waits=waits, accepted=accepted)


def _split_independent(
    answers: Sequence[tuple[Step, GateResult]], steps: Sequence[Step]
) -> tuple[list[tuple[Step, GateResult]], list[tuple[Step, GateResult]]]:
    """Separate the refusals of independent steps, which the job passes over unless nothing else is left to do."""
    passed_over = [(step, found) for step, found in answers if step.group and found.reasons]
    if len(passed_over) == len(steps):
        return passed_over, []
    return [(step, found) for step, found in answers if not (step.group and found.reasons)], passed_over


@dataclass(frozen=True, slots=True, kw_only=True)
class _Reading:
    """What a component says of itself when the plan is made."""

    state: Any
    identity: str | None
    baseline: Mapping[str, Any]
    facts: GateFacts
    down: Mapping[str, str]


def _stopping(parts: Sequence[Part], component: str) -> set[str]:
    return {n for part in parts if part.component == component and part.verb in ("restart", "stop") for n in part.names}


def _settled_reading(part: Part, stopping: Collection[str], accepted: Collection[str]) -> _Reading:
    """Read again while the gate cannot tell: a server may miss one reading in a pause of its JVM."""
    deadline = Deadline(MORE_READINGS_WITHIN_S)
    reading = _read(part, stopping)
    for _ in range(MORE_READINGS if part.verb in ("restart", "stop") else 0):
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
            "the id of the cluster that answers is not known" + (f": {why}" if why else ""),
            where=part.component,
            hint=f"bdops {quote(part.component)} status",
            code="CLUSTER_ID_UNKNOWN",
        )
    baseline = part.driver.baseline(state)
    facts = part.driver.gate(state, baseline)
    return _Reading(state=state, identity=identity, baseline=baseline, facts=facts, down=part.driver.down(state))


def _about_instances(
    steps: Sequence[Step],
    facts: Mapping[str, GateFacts],
    together: Mapping[str, Sequence[str]],
    accepted: Collection[str],
) -> Iterator[tuple[Step, GateResult]]:
    """Every instance that is taken down by itself, or with those that go down with it."""
    for step in steps:
        if step.instance is not None and step.last_gated >= 0:
            yield step, evaluate(facts[step.component], {step.instance, *together.get(step.component, ())}, accepted)


def _judge(
    answers: Sequence[tuple[Step, GateResult]], down: Mapping[str, str]
) -> tuple[tuple[Reason, ...], tuple[Reason, ...]]:
    """What may pass by itself, and what was overridden. Raises Refused with every reason.

    Not where an instance that is down now comes first: what speaks against the others may pass with it.
    """
    refused: dict[Reason, None] = {}
    waits: dict[Reason, None] = {}
    overridden: dict[Reason, None] = {}
    mending = False
    for step, found in answers:
        overridden |= dict.fromkeys(found.accepted)
        for reason in found.reasons:
            later = reason.verdict is Permission.WAIT or (mending and not reason.acceptable)
            (waits if later else refused)[reason] = None
        mending = mending or step.instance in down
    if refused:
        raise refusal(_merged(refused))
    return tuple(_merged(waits)), tuple(_merged(overridden))


def _merged(reasons: Collection[Reason]) -> list[Reason]:
    """The same reason of several instances, once, with all of them."""
    found: dict[tuple[str, tuple[str, ...], str], Reason] = {}
    for reason in reasons:
        key = (reason.rule, reason.objects, reason.harm)
        known = found.get(key, reason)
        found[key] = replace(reason, instances=tuple(sorted({*known.instances, *reason.instances})))
    return list(found.values())


def refusal(reasons: list[Reason]) -> Refused:
    """The error of a plan that gates speak against."""
    overrides = sorted({r.override for r in reasons if r.override})
    hard = [r for r in reasons if not r.override]
    shown = "; ".join(describe(r) + (f" [{format_list(r.instances, 4)}]" if r.instances else "") for r in reasons[:6])
    hint = "Fix these problems, then run the command again"
    if not hard:
        hint = f"if that is acceptable: {' '.join(overrides)}"
    elif any(r.instances for r in hard):
        hint = "repair that first: `bdops check` and `can-stop` name all of it"
    error = Refused(
        f"refused, nothing was changed: {shown}"
        + (f"; and {plural(len(reasons) - 6, 'reason')} more" if len(reasons) > 6 else ""),
        hint=hint,
        code=reasons[0].rule,
    )
    error.data = {"reasons": reasons}
    return error


def _touched(steps: Sequence[Step]) -> list[str]:
    """The instances whose service is acted on."""
    return list(dict.fromkeys(s.instance for s in steps if s.instance and SERVICE_ACTIONS.intersection(s.acts)))


def _next_starts(steps: Sequence[Step], drivers: Mapping[str, Driver[Any]]) -> dict[str, StartupCheck]:
    found: dict[str, StartupCheck] = {}
    for component, actor in drivers.items():
        found |= actor.check_startup(_touched([step for step in steps if step.component == component]))
    return found


def _processes(
    pool: SshPool, instances: Mapping[str, Instance], steps: Sequence[Step]
) -> dict[str, Mapping[str, Any] | None]:
    """The present process of every instance whose service is acted on. Raises what the first host raises."""
    read = read_all_processes(pool, [instances[name] for name in _touched(steps)])
    for found in read.values():
        if isinstance(found, BdopsError):
            raise found
    return {name: process_to_data(found.process) for name, found in read.items() if isinstance(found, ServiceProcess)}


def fingerprint(instance: Instance) -> dict[str, Any]:
    """What a plan relies on of an instance: where it is, how it is reached and restarted, which ports it has."""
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
    """How the inventory differs from what it was when the plan was made; nothing for a plan that is fresh.

    A setting that the plan does not know came with a newer bdops: the plan cannot rely on it.
    """
    now = {i.name: fingerprint(i) for d in deployments for i in d.instances}
    found = [f"{name} is not in the inventory any more" for name in plan.inventory if name not in now]
    found += [f"{name} is new in the inventory" for name in now if name not in plan.inventory]
    for name, then in plan.inventory.items():
        before, after = _flat(then), _flat(now.get(name, then))
        found += [
            f"{name}: {key} was {before[key]}, and is {after[key]}"
            for key in before.keys() & after.keys()
            if before[key] != after[key]
        ]
    return sorted(found)


def _flat(facts: Mapping[str, Any]) -> dict[str, Any]:
    """`settings` and `service` key by key, so that the difference is told and nothing else."""
    flat: dict[str, Any] = {}
    for key, value in facts.items():
        nested = isinstance(value, Mapping)
        # That there is one at all is a fact as well.
        flat |= {key: "given", **{f"{key}.{k}": v for k, v in value.items()}} if nested else {key: value}
    return flat


def older_than(processes: Mapping[str, ServiceProcess | BdopsError], moment: datetime) -> list[str]:
    """The instances whose process is older than a moment, by its host's clock, and those that have none."""
    old = []
    for name, found in processes.items():
        if isinstance(found, BdopsError):
            raise found
        process: ProcessIdentity | None = found.process
        if process is None or process.started_at < moment:
            old.append(name)
    return old
