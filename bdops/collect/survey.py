"""Collects the states of several components concurrently, and runs their checks."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from typing import Any

from bdops.checks.advice import Advice, Hint
from bdops.checks.common_cause import Place
from bdops.checks.engine import enabled_checks, required_fields, run_checks
from bdops.checks.model import CheckResult, Severity, worst
from bdops.checks.outage import Outage
from bdops.checks.planned_work import PlannedWork, mute_planned_work
from bdops.collect.parallel import read_all
from bdops.core.model import CheckOverride, Cluster, Deployment, Mute, Service
from bdops.diagnosis.causes import Tier, merge_causation
from bdops.diagnosis.survey import ReadHistory, Survey
from bdops.plugin.component import Component, Observation

GRACE_S = 2.0
"""Collectors keep their own deadline. One that overruns it by this much is abandoned."""
LEASE_READ_S = 5.0
"""Reading the lease gets this long, even if the collection has used up the timeout."""
_SIGNS_OF_RESTART = (Tier.SETTINGS, Tier.PROCESS, Tier.SERVER, Tier.MEMBERSHIP, Tier.QUORUM, Tier.REDUNDANCY)

FindWork = Callable[[Sequence["Subject"], float], Sequence[PlannedWork]]
"""Returns the work of running jobs, given the subjects with findings that a job could explain, and a timeout."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Subject:
    """A deployment to check, or a cluster for the host checks. `names` selects instances or hosts; empty means all."""

    component: Component[Any]
    target: Deployment | Cluster
    names: frozenset[str] = frozenset()

    @property
    def label(self) -> str:
        return f"{self.cluster}/{self.component.name}"

    @property
    def cluster(self) -> str:
        return self.target.cluster if isinstance(self.target, Deployment) else self.target.name


def survey(subjects: Sequence[Subject], *, timeout_s: float, now: datetime) -> Survey:
    """Check the subjects, for callers that do not need the states."""
    return observe(subjects, timeout_s=timeout_s, now=now).survey


def observe(
    subjects: Sequence[Subject],
    *,
    timeout_s: float,
    now: datetime,
    planned_work: FindWork | None = None,
    read_history: ReadHistory | None = None,
) -> Observation:
    """Collect every subject's state concurrently and run its checks. A collector that hangs fails only its own checks.

    With `planned_work`, findings that a running job explains are muted.
    """
    deadline = time.monotonic() + timeout_s
    collected = _collect(subjects, timeout_s)
    observation = _evaluate(subjects, collected, now)
    if planned_work:
        had_time = deadline - time.monotonic() > timeout_s / 2
        observation = _with_work(observation, planned_work(_suspects(subjects, observation.survey), _left_s(deadline)))
        # A job announces a server before it stops it, but may have finished with it since the collection. The work
        # that was read before and after a second collection covers all of that collection.
        if again := _maybe_outdated(subjects, observation.survey, had_time=had_time):
            earlier = observation.survey.planned_work
            observation = _evaluate(subjects, collected | _collect(again, timeout_s), now)
            suspects = _suspects(subjects, _with_work(observation, earlier).survey)
            observation = _with_work(observation, (*earlier, *planned_work(suspects, _left_s(deadline))))
    return Observation(replace(observation.survey, read_history=read_history), observation.states)


def _collect(subjects: Sequence[Subject], timeout_s: float) -> dict[str, Any]:
    """Return each subject's state, or as a string the reason why there is none."""
    tasks: dict[str, Callable[[], Any]] = {subject.label: partial(_read, subject, timeout_s) for subject in subjects}
    longest_s = max((_deadline_s(subject, timeout_s) for subject in subjects), default=timeout_s)
    collected = read_all(tasks, timeout_s=longest_s + GRACE_S)
    return {**collected.values, **collected.unread}


def _evaluate(subjects: Sequence[Subject], collected: Mapping[str, Any], now: datetime) -> Observation:
    states = _with_serving(subjects, {label: state for label, state in collected.items() if not isinstance(state, str)})
    results: list[CheckResult] = []
    for subject in subjects:
        if subject.label in states:
            unfiltered = _run_checks(subject, states[subject.label], now)
        else:
            unfiltered = _all_unknown(subject, collected[subject.label])
        results += [_only(result, subject.names) for result in unfiltered]
    observed = {
        subject.label: (subject.component, states[subject.label]) for subject in subjects if subject.label in states
    }
    survey = Survey(
        results=tuple(results),
        taken_at=now,
        places=_selected_locations(subjects),
        causation=merge_causation(subject.component.causation for subject in subjects),
        uses={
            subject.cluster: subject.target.uses
            for subject in subjects
            if isinstance(subject.target, Cluster) and subject.target.uses
        },
        outages=_outages(observed.values()),
    )
    return Observation(survey, observed)


def _left_s(deadline: float) -> float:
    return max(LEASE_READ_S, deadline - time.monotonic())


def _with_work(observation: Observation, work: Sequence[PlannedWork]) -> Observation:
    survey = observation.survey
    current = tuple(job for job in dict.fromkeys(work) if survey.taken_at < job.until)
    results = mute_planned_work(survey.results, current, survey.taken_at, survey.causation.never_planned)
    return Observation(replace(survey, results=results, planned_work=current), observation.states)


def _suspects(subjects: Sequence[Subject], survey: Survey) -> list[Subject]:
    """Return the subjects with a finding that a job could explain, because it blames a server or a setting."""
    labels = {
        result.subject
        for result in survey.results
        if result.severity is not Severity.OK
        and (any(f.blames for f in result.objects) or survey.causation.tier_of.get(result.code) is Tier.SETTINGS)
    }
    return [subject for subject in subjects if subject.label in labels and subject.label not in survey.outages]


def _maybe_outdated(subjects: Sequence[Subject], survey: Survey, *, had_time: bool) -> list[Subject]:
    """Return the subjects whose problems may stem from a restart that has just ended.

    While a job restarts servers, any problem may. Otherwise the whole job may have ended, which is worth a second
    collection only for the usual signs of a restart, and if the first collection was quick.
    """
    failing = [r for r in survey.results if r.severity is not Severity.OK and r.subject not in survey.outages]
    signs = [r for r in failing if had_time and survey.causation.tier_of.get(r.code) in _SIGNS_OF_RESTART]
    clusters = {job.cluster for job in survey.planned_work if job.instances or job.hosts}
    clusters |= {result.subject.partition("/")[0] for result in signs}
    labels = {result.subject for result in failing}
    return [subject for subject in subjects if subject.cluster in clusters and subject.label in labels]


def _selected_locations(subjects: Sequence[Subject]) -> dict[str, Place]:
    return {
        name: place
        for subject in subjects
        for name, place in instance_locations([subject]).items()
        if not subject.names or name in subject.names
    }


def check_states(saved: Sequence[tuple[Component[Any], Any]]) -> Survey:
    """Run the checks on saved states with their default thresholds, as `--state FILE` does."""
    return Survey(
        results=tuple(result for component, state in saved for result in _check_saved_state(component, state)),
        taken_at=max(state.taken_at for _, state in saved),
        places={name: place for _, state in saved for name, place in state_locations(state).items()},
        causation=merge_causation(component.causation for component, _ in saved),
        outages=_outages(saved),
    )


def _check_saved_state(component: Component[Any], state: Any) -> list[CheckResult]:
    """Run the checks on a saved state. Advice to test connections does not apply to a file."""
    results = run_checks(component.checks, state, component=component.name, advise_unknown=component.advise_unknown)
    return [
        result.with_advice([Advice("check.absent_from_file", component=component.name).render()])
        if result.cause == "check.query_failed"
        else result
        for result in results
    ]


def _outages(states: Iterable[tuple[Component[Any], Any]]) -> dict[str, Outage]:
    return {
        f"{state.cluster}/{component.name}": outage
        for component, state in states
        if component.silence and (outage := component.silence(state))
    }


def state_locations(state: Any) -> dict[str, Place]:
    """Return the host and rack of each instance that a state expects."""
    return {
        getattr(expected, "instance", expected.name): Place(
            f"{state.cluster}/{expected.host}",
            f"{state.cluster}/rack:{expected.rack}" if getattr(expected, "rack", None) else None,
        )
        for expected in state.expected or ()
        if hasattr(expected, "host")
    }


def instance_locations(subjects: Iterable[Subject]) -> dict[str, Place]:
    """Host and rack of every instance of the subjects."""
    return {
        instance.name: Place(
            f"{subject.cluster}/{instance.host.name}",
            f"{subject.cluster}/rack:{instance.host.rack}" if instance.host.rack else None,
        )
        for subject in subjects
        if isinstance(subject.target, Deployment)
        for instance in subject.target.instances
    }


def _settings(subject: Subject) -> tuple[Mapping[str, CheckOverride], tuple[Mute, ...]]:
    return subject.target.checks, subject.target.mutes


def _deadline_s(subject: Subject, timeout_s: float) -> float:
    """Hosts are queried in batches, so a large cluster needs more time."""
    if not isinstance(subject.target, Cluster):
        return timeout_s
    from bdops.transport.ssh.pool import queue_time_s  # Checks of healthy servers need no SSH.

    return timeout_s + queue_time_s(len(subject.target.hosts), timeout_s)


def _read(subject: Subject, timeout_s: float) -> Any:
    overrides, _ = _settings(subject)
    readings = required_fields(subject.component.checks, overrides)
    return subject.component.read_state(subject.target, timeout_s=timeout_s, readings=readings)  # type: ignore[arg-type]


def _with_serving(subjects: Sequence[Subject], states: dict[str, Any]) -> dict[str, Any]:
    """Add the components' view of their servers to each host state, to compare it with the service managers'."""
    for host_subject in subjects:
        if host_subject.component.name != "host" or host_subject.label not in states:
            continue
        serving: dict[str, bool | None] = {}
        for subject in subjects:
            if subject.cluster == host_subject.cluster and subject is not host_subject and subject.label in states:
                serving.update(subject.component.serving(states[subject.label]))
        states[host_subject.label] = replace(states[host_subject.label], serving=serving)
    return states


def _run_checks(subject: Subject, state: Any, now: datetime) -> tuple[CheckResult, ...]:
    overrides, mutes = _settings(subject)
    results = run_checks(
        subject.component.checks,
        state,
        component=subject.component.name,
        overrides=overrides,
        mutes=mutes,
        now=now,
        advise_unknown=subject.component.advise_unknown,
    )
    return tuple(_with_usable_hint(result, subject) for result in results)


def _with_usable_hint(result: CheckResult, subject: Subject) -> CheckResult:
    """Replace advice that needs SSH if the hosts have none, as in a managed service or on Kubernetes."""
    target = subject.target
    is_down = result.advice and subject.component.causation.tier_of.get(result.code) is Tier.SERVER
    if not isinstance(target, Deployment) or not (is_down or any(_needs_ssh(hint) for hint in result.advice)):
        return result
    blames = {name for finding in result.objects for name in finding.blames}
    instances = [instance for instance in target.instances if instance.name in blames] or target.instances
    if not all(instance.host.ssh.none for instance in instances):
        return result
    is_local = all(instance.service and instance.service.runs_here for instance in instances)
    unusable = [hint for hint in result.advice if any(_needs_ssh(hint, instance.service) for instance in instances)]
    if is_local and not unusable:
        return result
    # A warning about the server holds however the operator reaches it.
    remaining = [replace(hint, command=()) if hint in unusable else hint for hint in result.advice]
    return result.with_advice([*remaining, Advice("check.no_ssh").render()])


def _needs_ssh(hint: Hint, service: Service | None = None) -> bool:
    local = service if service and service.runs_here else None
    match hint.command:
        case ["bdops", "ssh" | "exec" | "host", *_]:
            return True
        case ["bdops", "logs", *_]:
            return not (local and (local.logs or local.manager != "commands"))
        case ["bdops", _, "start" | "stop" | "restart" as verb, *_]:
            return not (local and (local.can_stop or verb == "restart"))
    return False


def _all_unknown(subject: Subject, error: str) -> tuple[CheckResult, ...]:
    overrides, _ = _settings(subject)
    advice = [Advice("check.query_failed", target=subject.label.removesuffix("/host")).render()]
    return tuple(
        CheckResult(
            code=check.code, severity=Severity.UNKNOWN, subject=subject.label, summary=f"unknown: {error}"
        ).with_advice(advice)
        for check in enabled_checks(subject.component.checks, overrides)
    )


def _only(result: CheckResult, names: frozenset[str]) -> CheckResult:
    """Keep the findings that blame a selected instance, and those that blame none."""
    if not names or not result.objects:
        return result
    kept = tuple(finding for finding in result.objects if not finding.blames or names.intersection(finding.blames))
    if len(kept) == len(result.objects):
        return result
    severity = worst(finding.severity for finding in kept)
    summary = result.summary if kept else "no findings for the selected instances"
    return replace(result if kept else result.with_advice(()), objects=kept, severity=severity, summary=summary)
