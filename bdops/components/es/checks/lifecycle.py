"""ES_LIFECYCLE: whether index lifecycle management (ILM, ISM) and snapshot policies (SLM) run and make progress."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Verdict
from bdops.components.es.checks.lifecycle_causes import diagnose_lifecycle, has_slm
from bdops.components.es.state import EsState, Lifecycle, SnapshotSchedule, StuckIndex
from bdops.core.indexes import group_by
from bdops.core.units import format_duration, format_list, plural

_ISM_SETTINGS = ("plugins.index_state_management.enabled", "opendistro.index_state_management.enabled")


def check_lifecycle(state: EsState, limits: Limits) -> Verdict | None:
    assert state.lifecycle is not None
    lifecycle = state.lifecycle
    if setting := next(
        (name for name in _ISM_SETTINGS if state.settings and state.settings.value(name) == "false"), None
    ):
        detail = "false, so OpenSearch neither rolls over nor deletes indices"
        return Verdict(
            f"{setting} is {detail}",
            (Finding(setting, Severity.WARNING, detail),),
            advice=[Advice("es.lifecycle.ism_disabled")],
        )
    deflectors = list(_evaluate_graylog_aliases(state))
    if lifecycle == Lifecycle() and not deflectors:
        return None
    stopped = list(_evaluate_modes(lifecycle))
    general = [*stopped, *deflectors, *_evaluate_schedules(lifecycle)]
    findings = (*general, *(_stuck_finding(state, stuck) for stuck in lifecycle.stuck))
    metrics = (Metric("stuck_indices", len(lifecycle.stuck)),)
    if not findings:
        return Verdict("lifecycle policies are running", metrics=metrics, notices=list(_notices(lifecycle)))
    if stopped:
        advice = [Advice("es.lifecycle.stopped", service=f.object, api=f.object.lower()) for f in stopped]
    else:
        advice = [Advice("es.lifecycle.graylog_deflector")] if deflectors else diagnose_lifecycle(state, lifecycle)
    return Verdict(_summarize(general, lifecycle.stuck), findings, metrics, advice=advice)


def _evaluate_graylog_aliases(state: EsState) -> Iterator[Finding]:
    """Find `PREFIX_deflector` indices. Graylog needs an alias of that name, and a write without it creates an index."""
    names = [index.name for index in state.indices or ()]
    for name in names:
        prefix = name.removesuffix("_deflector")
        if prefix != name and any(re.fullmatch(rf"(?:{re.escape(prefix)}|gl-events)_\d+|graylog_.*", n) for n in names):
            yield Finding(name, Severity.WARNING, "is an index where Graylog needs an alias, so it is never rotated")


def _evaluate_modes(lifecycle: Lifecycle) -> Iterator[Finding]:
    if lifecycle.indices not in (None, "RUNNING"):
        yield Finding("ILM", Severity.WARNING, f"is {lifecycle.indices}, so no index is rolled over, moved or deleted")
    if lifecycle.snapshots not in (None, "RUNNING") and lifecycle.schedules:
        yield Finding("SLM", Severity.WARNING, f"is {lifecycle.snapshots}, so no snapshot is taken or deleted")


def _evaluate_schedules(lifecycle: Lifecycle) -> Iterator[Finding]:
    kind = "SLM policy" if has_slm(lifecycle) else "snapshot policy"
    for schedule in lifecycle.schedules:
        if schedule.failures:
            yield Finding(f"{kind} {schedule.name}", Severity.WARNING, _describe_failures(lifecycle, schedule))
    for schedule in lifecycle.schedules:
        if schedule.undeleted:
            yield Finding(
                f"{kind} {schedule.name}", Severity.WARNING, f"does not delete old snapshots: {schedule.undeleted}"
            )


def _describe_failures(lifecycle: Lifecycle, schedule: SnapshotSchedule) -> str:
    if not has_slm(lifecycle):
        return f"failed to take its last snapshot: {schedule.error}"
    last_success = f"{schedule.last_success_at:%Y-%m-%d %H:%M}" if schedule.last_success_at else "never"
    return f"failed {plural(schedule.failures, 'time')} (last success: {last_success}): {schedule.error}"


def _describe_step(stuck: StuckIndex) -> str:
    step = "/".join(filter(None, (stuck.action, stuck.step))) or "the policy"
    return f"{step} failed: {stuck.error}" if stuck.error else f"{step} is stuck"


def _stuck_finding(state: EsState, stuck: StuckIndex) -> Finding:
    parts = [_describe_step(stuck)]
    if stuck.since and stuck.since < state.taken_at:
        parts.append(f"in this step for {format_duration((state.taken_at - stuck.since).total_seconds())}")
    if stuck.waits_for and not stuck.error:
        parts.append(stuck.waits_for)
    return Finding(stuck.index, Severity.WARNING, "; ".join(parts))


def _summarize(general: Sequence[Finding], stuck: Iterable[StuckIndex]) -> str:
    """Summarize the findings. Indices that are stuck for the same reason are named together."""
    parts = [format_list((f"{f.object} {f.detail}" for f in general), 3)] if general else []
    for step, group in list(group_by(stuck, _describe_step).items())[:3]:
        parts.append(f"{step} ({plural(len(group), 'index', 'indices')}: {format_list((s.index for s in group), 3)})")
    return "; ".join(parts)


def _notices(lifecycle: Lifecycle) -> Iterator[Advice]:
    if lifecycle.left_out:
        yield Advice("es.lifecycle.unmanaged", indices=lifecycle.left_out)
    if due := [schedule.name for schedule in lifecycle.schedules if schedule.due]:
        yield Advice("es.lifecycle.retention_due", policies=due)


CHECKS: tuple[Check[EsState], ...] = (
    Check(
        "ES_LIFECYCLE",
        check_lifecycle,
        needs=("lifecycle",),
        uses=("settings", "indices", "members", "shards", "servers"),
    ),
)
