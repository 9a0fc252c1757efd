"""Checks of load transactions: visibility, failures and quotas."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Sequence
from itertools import islice

from bdops.checks.advice import Advice, Hint
from bdops.checks.model import Check, Finding, Limits, Severity, Threshold, Verdict
from bdops.components.doris import facts
from bdops.components.doris.checks.common import (
    LONG_OPEN_S,
    MAX_NOTICES,
    advise_blocking_load,
    advise_error,
    append_error,
    unknown_verdict,
)
from bdops.components.doris.state import (
    DorisState,
    Loads,
    OpenLoad,
    Quota,
)
from bdops.core.units import format_duration, format_list, format_size, plural

SLOW_PUBLISH_S = 60
"""Twice the default of `publish_version_timeout_second`."""
MIN_FAILURES = 5
"""Fewer failures may be one person's attempts."""
BAD_ROWS = re.compile(r"DATA_QUALITY_ERROR|too many filtered rows|ETL_QUALITY_UNSATISFIED|quality not good enough")
REFUSED_AT_QUOTA = {"data": "loads", "replica": "new tables and partitions", "transaction": "new loads"}


def check_stuck_loads(state: DorisState, limits: Limits) -> Verdict:
    dead = facts.dead_backends(state)
    blames = tuple(name for be in dead for name in be.blames)
    ages = {commit: facts.age_s(state, commit.committed_at) for commit in state.commits or ()}
    findings, notices = [], []
    for commit, age_s in sorted(ages.items(), key=lambda item: -item[1]):
        if (severity := limits["age"].severity(age_s)) is not Severity.OK:
            detail = (
                f"{plural(commit.waiting, 'load')} committed but not visible; the oldest is transaction "
                f"{commit.transaction} ({commit.label}), for {format_duration(age_s)}"
            )
            findings.append(Finding(commit.database, severity, append_error(detail, commit.error), blames))
        elif age_s >= SLOW_PUBLISH_S:
            notices.append(Advice("doris.loads_stuck.slow_publish", database=commit.database, age=age_s))
    databases = format_list((finding.object for finding in findings), 3)
    return Verdict(
        f"committed loads do not become visible in {databases}" if findings else "no load waits long to become visible",
        tuple(findings),
        (limits["age"].metric(round(max(ages.values(), default=0))),),
        advice=[
            Advice("doris.loads_stuck.backend_down") if dead else Advice("doris.loads_stuck.not_published"),
            advise_error(*(commit.error for commit in ages)),
        ],
        notices=notices[:MAX_NOTICES],
    )


def check_failing_loads(state: DorisState, limits: Limits) -> Verdict:
    databases = [loads for loads in state.loads or () if loads.done is not None]
    unread = len(state.loads or ()) - len(databases)
    if unread and not databases:
        return unknown_verdict("the timeout left no time to query the loads", Advice("doris.query.timeout"))
    rates = {loads: 100 * loads.failed / _total(loads) for loads in databases if loads.failed >= MIN_FAILURES}
    failing = {
        loads: severity
        for loads, rate in rates.items()
        if (severity := limits["failed"].severity(rate)) is not Severity.OK
    }
    findings = tuple(
        Finding(loads.database, severity, describe_failures(loads), _blamed_backends(state, loads))
        for loads, severity in failing.items()
    )
    summary = (
        f"{sum(loads.failed for loads in databases):,} of {plural(sum(map(_total, databases)), 'load')} failed in the "
        f"last {format_duration(facts.LOADS_WINDOW.total_seconds())}"
    )
    if unread:
        summary += f"; no time to query {plural(unread, 'database')}"
    metrics = (limits["failed"].metric(round(max(rates.values(), default=0))),)
    notices = list(islice(_load_notices(state, databases, failing), MAX_NOTICES))
    if unread and not findings:
        return Verdict(
            summary, (), metrics, severity=Severity.UNKNOWN, advice=[Advice("doris.query.timeout")], notices=notices
        )
    return Verdict(summary, findings, metrics, advice=[diagnose_failures(loads) for loads in failing], notices=notices)


def _total(loads: Loads) -> int:
    return loads.failed + (loads.done or 0)


def describe_failures(loads: Loads) -> str:
    example = f", such as {loads.label}" if loads.label else ""
    return append_error(f"{loads.failed:,} of {plural(_total(loads), 'load')} failed{example}", loads.reason)


def diagnose_failures(loads: Loads) -> Advice | Hint:
    return advise_error(loads.reason) or Advice("doris.loads_failing.unrecognized")


def _blamed_backends(state: DorisState, loads: Loads) -> tuple[str, ...]:
    """Return the dead BEs that can explain these failures. A BE that died after the last failure cannot."""
    if BAD_ROWS.search(loads.reason or ""):
        return ()
    dead = (
        be
        for be in facts.dead_backends(state)
        if not (be.heard_at and loads.failed_at and be.heard_at > loads.failed_at)
    )
    return tuple(name for be in dead for name in be.blames)


def _load_notices(state: DorisState, databases: Sequence[Loads], failing: Container[Loads]) -> Iterator[Advice]:
    for loads in sorted(databases, key=lambda loads: -loads.failed):
        if loads.failed and loads not in failing:
            yield Advice(
                "doris.loads_failing.few", database=loads.database, count=loads.failed, reason=loads.reason or "unknown"
            )
        if (load := loads.oldest_open) and facts.age_s(state, load.began_at) >= LONG_OPEN_S:
            yield diagnose_open_load(state, loads.database, load)


def diagnose_open_load(state: DorisState, database: str, load: OpenLoad) -> Advice:
    age_s = facts.age_s(state, load.began_at)
    if load.status == "PRECOMMITTED":
        return Advice("doris.transaction.precommitted", label=load.label, database=database, age=age_s)
    return Advice("doris.transaction.open", label=load.label, database=database, age=age_s)


def check_quotas(state: DorisState, limits: Limits) -> Verdict | None:
    if not state.quotas:
        return None
    usage = {quota: 100 * quota.used / quota.limit for quota in state.quotas if quota.limit > 0}
    full = {
        quota: severity
        for quota, percent in usage.items()
        if (severity := limits["used"].severity(percent)) is not Severity.OK
    }
    findings = tuple(Finding(quota.database, severity, _describe_quota(quota)) for quota, severity in full.items())
    advice: list[Advice | None] = []
    if full and all(quota.kind == "transaction" for quota in full):
        advice = [Advice("doris.quota.transactions"), advise_blocking_load(state, findings[0].object)]
    highest = round(max(usage.values(), default=0))
    return Verdict(f"the fullest quota is {highest} % used", findings, (limits["used"].metric(highest),), advice=advice)


def _describe_quota(quota: Quota) -> str:
    used, limit = (
        format_size(amount) if quota.kind == "data" else f"{amount:,}" for amount in (quota.used, quota.limit)
    )
    return f"uses {used} of its {quota.kind} quota of {limit}; at the limit, {REFUSED_AT_QUOTA[quota.kind]} are refused"


LOADS_STUCK = Check(
    "DORIS_LOADS_STUCK",
    check_stuck_loads,
    needs=("commits",),
    uses=("backends",),
    thresholds=(Threshold("age", "s", 300, 1800),),
)
LOADS_FAILING = Check(
    "DORIS_LOADS_FAILING",
    check_failing_loads,
    needs=("loads",),
    uses=("backends",),
    thresholds=(Threshold("failed", "%", 25, None),),
)
QUOTA = Check(
    "DORIS_QUOTA",
    check_quotas,
    needs=("quotas",),
    uses=("commits", "loads"),
    thresholds=(Threshold("used", "%", 85, 98),),
)
