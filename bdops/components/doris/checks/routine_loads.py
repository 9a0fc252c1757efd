"""DORIS_ROUTINE_LOADS: routine loads that are paused, cancelled or far behind their Kafka topic."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import islice

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import MAX_NOTICES, advise_error, append_error
from bdops.components.doris.checks.loads import MIN_FAILURES
from bdops.components.doris.client.quoting import identifier
from bdops.components.doris.state import DorisState, RoutineLoad
from bdops.core.units import format_duration, plural

PAUSED_BY_USER = "pauses routine load job"
"""Doris writes this after the user's name in the reason of a manual pause."""
CANCELLED_WINDOW_S = 24 * 3600
NOTABLE_LAG = 1_000_000
MAX_SHOWN_PARTITIONS = 32


def check_routine_loads(state: DorisState, limits: Limits) -> Verdict | None:
    loads = [load for load in state.routine_loads or () if facts.age_s(state, load.cancelled_at) < CANCELLED_WINDOW_S]
    if not loads:
        return None
    manual = [load.name for load in loads if load.paused and PAUSED_BY_USER in (load.reason or "")]
    severities = {load: _severity(load, limits["lag"]) for load in loads if load.name not in manual}
    failing = [load for load, severity in severities.items() if severity is not Severity.OK]
    notices = [_notice(load) for load, severity in severities.items() if severity is Severity.OK]
    return Verdict(
        _summary(loads),
        tuple(Finding(load.name, severities[load], describe_routine_load(state, load)) for load in failing),
        (Metric("paused", sum(load.paused for load in loads)), limits["lag"].metric(max(map(_lag, loads)))),
        advice=[advice for load in failing for advice in diagnose_routine_load(state, load)],
        notices=[
            Advice("doris.routine_load.paused_by_user", jobs=manual) if manual else None,
            *islice(filter(None, notices), MAX_NOTICES),
        ],
    )


def _lag(load: RoutineLoad) -> int:
    return load.lag or 0


def _summary(loads: Sequence[RoutineLoad]) -> str:
    summary = f"{sum(load.paused for load in loads)} of {plural(len(loads), 'routine load')} paused"
    slowest = max(loads, key=_lag)
    return f"{summary}; {slowest.name} is {slowest.lag:,} records behind" if slowest.lag else summary


def _severity(load: RoutineLoad, lag_limit: Threshold) -> Severity:
    if load.cancelled_at or load.paused or _all_tasks_abort(load):
        return Severity.WARNING
    return lag_limit.severity(load.lag) if load.lag else Severity.OK


def _all_tasks_abort(load: RoutineLoad) -> bool:
    """The tasks of an idle topic are aborted too, but such a topic has no lag."""
    return bool(load.lag) and load.committed == 0 and (load.aborted or 0) >= MIN_FAILURES


def has_read_nothing(load: RoutineLoad) -> bool:
    """Whether the job was to start at the end of its topic, and has read no record since."""
    return 0 < load.at_end == len(load.offsets)


def describe_routine_load(state: DorisState, load: RoutineLoad) -> str:
    if load.cancelled_at:
        return append_error(
            f"cancelled {format_duration(facts.age_s(state, load.cancelled_at))} ago", load.reason or load.error
        )
    if load.paused:
        paused_s = facts.age_s(state, load.paused_at)
        return append_error(
            f"paused for {format_duration(paused_s)}" if paused_s >= 1 else "paused", load.reason or load.error
        )
    status = "running, with unknown lag" if load.lag is None else f"{load.lag:,} records behind"
    if _all_tasks_abort(load):
        status += f", and all {load.aborted} tasks were aborted"
    return f"{status}; last error: {load.error}" if load.error else status


def diagnose_routine_load(state: DorisState, load: RoutineLoad) -> list[Advice | Hint | None]:
    if load.cancelled_at:
        return [_advise_recreation(load)]
    dead = [be.name for be in facts.dead_backends(state)]
    backend_down = Advice("doris.routine_load.backend_down", servers=dead) if dead else None
    if load.paused:
        return [
            advise_error(load.reason, load.error),
            backend_down,
            Advice("doris.routine_load.paused", job=identifier(load.name)),
        ]
    if _all_tasks_abort(load):
        return [advise_error(load.error) or Advice("doris.routine_load.tasks_abort")]
    if load.lag:
        return [advise_error(load.error) or backend_down or Advice("doris.routine_load.lag")]
    return [advise_error(load.error) or _notice(load)]


def _advise_recreation(load: RoutineLoad) -> Advice:
    """OFFSET_END would now mean a later record, so offsets that include it are not suggested."""
    if load.at_end or not 0 < len(load.offsets) <= MAX_SHOWN_PARTITIONS:
        return Advice("doris.routine_load.cancelled", job=identifier(load.name))
    partitions, offsets = (",".join(map(str, column)) for column in zip(*load.offsets, strict=True))
    return Advice("doris.routine_load.cancelled_at_offsets", job=load.name, partitions=partitions, offsets=offsets)


def _notice(load: RoutineLoad) -> Advice | None:
    if has_read_nothing(load):
        return Advice("doris.routine_load.read_nothing", job=load.name)
    # A job that is reading overtakes the end offset that the FE has cached, so that alone means nothing.
    if load.past_the_end and not load.committed:
        return Advice("doris.routine_load.offset_out_of_range", job=load.name)
    if load.lag and (load.error or load.lag >= NOTABLE_LAG):
        return Advice("doris.routine_load.behind", job=load.name, lag=load.lag, error=load.error or "none")
    return None


ROUTINE_LOADS = Check(
    "DORIS_ROUTINE_LOADS",
    check_routine_loads,
    needs=("routine_loads",),
    thresholds=(Threshold("lag", "", 100_000_000, None),),
)
