"""One run of checks over everything: read all components at once, judge each, and name the common cause."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from typing import Any

from bdops.checks.advice import Advice, Hint
from bdops.checks.common_cause import Place
from bdops.checks.engine import enabled_checks, required_fields, run_checks
from bdops.checks.model import CheckResult, Severity, worst
from bdops.checks.planned_work import PlannedWork, mute_planned_work
from bdops.checks.survey import Outage, Survey, summarize_results
from bdops.collect.parallel import read_all
from bdops.core.model import CheckOverride, Cluster, Deployment, Mute
from bdops.diagnosis.causes import CauseGraph, merge_causation
from bdops.diagnosis.dependencies import causes_elsewhere
from bdops.plugin.component import Component, Observation

GRACE_S = 2.0
"""Readers keep their own deadline; this much later one that does not is given up."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Subject:
    """What to check: a deployment (or, for host checks, a cluster), and the instances or hosts that are asked about.

    `names` empty means all of them.
    """

    component: Component[Any]
    target: Deployment | Cluster
    names: frozenset[str] = frozenset()

    @property
    def label(self) -> str:
        return f"{self.cluster}/{self.component.name}"

    @property
    def cluster(self) -> str:
        return self.target.cluster if isinstance(self.target, Deployment) else self.target.name


def survey(
    subjects: Sequence[Subject],
    *,
    timeout_s: float,
    now: datetime,
    in_hand: Callable[[], Sequence[PlannedWork]] = tuple,
) -> Survey:
    """Read every subject's state concurrently and run its checks. A reader that hangs costs its own checks only.

    `in_hand` tells, once all is read, what running jobs have in hand: that is no alarm.
    """
    return observe(subjects, timeout_s=timeout_s, now=now, in_hand=in_hand).survey


def observe(
    subjects: Sequence[Subject],
    *,
    timeout_s: float,
    now: datetime,
    in_hand: Callable[[], Sequence[PlannedWork]] = tuple,
) -> Observation:
    """As `survey`, with the states that were judged."""
    tasks: dict[str, Callable[[], Any]] = {s.label: partial(_read, s, timeout_s) for s in subjects}
    longest_s = max((_deadline_s(s, timeout_s) for s in subjects), default=timeout_s)
    readings = read_all(tasks, timeout_s=longest_s + GRACE_S)
    states = _with_serving(subjects, dict(readings.values))
    results: list[CheckResult] = []
    for subject in subjects:
        label = subject.label
        if label in states:
            found = _judge(subject, states[label], now)
        else:
            found = _all_unknown(subject, readings.unread[label])
        results += [_only(result, subject.names) for result in found]
    whole = summarize_results(mute_planned_work(results, in_hand(), now), instance_locations(subjects), now)
    asked = {
        name: at for s in subjects for name, at in instance_locations([s]).items() if not s.names or name in s.names
    }
    read = {s.label: (s.component, states[s.label]) for s in subjects if s.label in states}
    uses = {s.cluster: s.target.uses for s in subjects if isinstance(s.target, Cluster) and s.target.uses}
    whole = replace(whole, places=asked, uses=uses, silent=_silent(read.values()))
    if uses:
        causation = merge_causation(s.component.causation for s in subjects)
        whole = replace(whole, causes_elsewhere=causes_elsewhere(CauseGraph.in_survey(whole, causation)))
    return Observation(whole, read)


def check_states(saved: Sequence[tuple[Component[Any], Any]]) -> Survey:
    """Run the checks on saved states with their default thresholds, as `--state FILE` does."""
    results = [result for component, state in saved for result in _check_saved_state(component, state)]
    where = {name: place for _, state in saved for name, place in state_locations(state).items()}
    return replace(summarize_results(results, where, max(state.taken_at for _, state in saved)), silent=_silent(saved))


def _check_saved_state(component: Component[Any], state: Any) -> list[CheckResult]:
    """Run the checks on a saved state. Advice to test connections does not apply to a file."""
    results = run_checks(component.checks, state, component=component.name, advise_unknown=component.advise_unknown)
    return [
        result.with_advice([Advice("check.absent_from_file", component=component.name).render()])
        if result.cause == "check.query_failed"
        else result
        for result in results
    ]


def _silent(read: Iterable[tuple[Component[Any], Any]]) -> dict[str, Outage]:
    """The subjects of which nothing answers, if they are several and no system answers. Hosts may."""
    found = {}
    for component, state in read:
        if component.silence and (silence := component.silence(state)):
            found[f"{state.cluster}/{component.name}"] = silence
        elif component.name != "host" and (component.silence or any(component.serving(state).values())):
            return {}
    return found if len(found) > 1 else {}


def state_locations(state: Any) -> dict[str, Place]:
    """Host and rack of the instances that a component's state expects."""
    return {
        getattr(e, "instance", e.name): Place(
            f"{state.cluster}/{e.host}", f"{state.cluster}/rack:{e.rack}" if getattr(e, "rack", None) else None
        )
        for e in state.expected or ()
        if hasattr(e, "host")
    }


def instance_locations(subjects: Iterable[Subject]) -> dict[str, Place]:
    """Host and rack of every instance of the subjects."""
    return {
        instance.name: Place(
            f"{s.cluster}/{instance.host.name}",
            f"{s.cluster}/rack:{instance.host.rack}" if instance.host.rack else None,
        )
        for s in subjects
        if isinstance(s.target, Deployment)
        for instance in s.target.instances
    }


def _settings(subject: Subject) -> tuple[Mapping[str, CheckOverride], tuple[Mute, ...]]:
    return subject.target.checks, subject.target.mutes


def _deadline_s(subject: Subject, timeout_s: float) -> float:
    """Hosts take turns: of a cluster that has many the last one begins later."""
    if not isinstance(subject.target, Cluster):
        return timeout_s
    from bdops.transport.ssh.pool import queue_time_s  # Checks of healthy servers need no SSH.

    return timeout_s + queue_time_s(len(subject.target.hosts), timeout_s)


def _read(subject: Subject, timeout_s: float) -> Any:
    overrides, _ = _settings(subject)
    readings = required_fields(subject.component.checks, overrides)
    return subject.component.read_state(subject.target, timeout_s=timeout_s, readings=readings)  # type: ignore[arg-type]


def _with_serving(subjects: Sequence[Subject], states: dict[str, Any]) -> dict[str, Any]:
    """Give each host state what the components' own APIs say, so that it can be held against the service managers."""
    for host_subject in subjects:
        if host_subject.component.name != "host" or host_subject.label not in states:
            continue
        serving: dict[str, bool | None] = {}
        for s in subjects:
            if s.cluster == host_subject.cluster and s is not host_subject and s.label in states:
                serving.update(s.component.serving(states[s.label]))
        states[host_subject.label] = replace(states[host_subject.label], serving=serving)
    return states


def _judge(subject: Subject, state: Any, now: datetime) -> tuple[CheckResult, ...]:
    overrides, mutes = _settings(subject)
    found = run_checks(
        subject.component.checks,
        state,
        component=subject.component.name,
        overrides=overrides,
        mutes=mutes,
        now=now,
        advise_unknown=subject.component.advise_unknown,
    )
    return tuple(_with_usable_hint(result, subject.target) for result in found)


def _with_usable_hint(result: CheckResult, target: Deployment | Cluster) -> CheckResult:
    """Replace advice that needs SSH if the hosts have none, as in a managed service or on Kubernetes."""
    if not isinstance(target, Deployment) or not any(_needs_ssh(hint) for hint in result.advice):
        return result
    hosts = {instance.name: instance.host for instance in target.instances}
    blamed = [hosts[name] for finding in result.objects for name in finding.blames if name in hosts]
    if not all(host.ssh.none for host in blamed or hosts.values()):
        return result
    # A warning about the server holds however the operator reaches it.
    remaining = [replace(hint, command=()) if _needs_ssh(hint) else hint for hint in result.advice]
    return result.with_advice([*remaining, Advice("check.no_ssh").render()])


def _needs_ssh(hint: Hint) -> bool:
    match hint.command:
        case ["bdops", "logs" | "ssh" | "exec" | "host", *_] | ["bdops", _, "start" | "stop" | "restart", *_]:
            return True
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
    """A selector that names some instances keeps the findings about them, and those that blame nobody."""
    if not names or not result.objects:
        return result
    kept = tuple(f for f in result.objects if not f.blames or names.intersection(f.blames))
    if len(kept) == len(result.objects):
        return result
    severity = worst(f.severity for f in kept)
    summary = result.summary if kept else "nothing about what was selected"
    return replace(result if kept else result.with_advice(()), objects=kept, severity=severity, summary=summary)
