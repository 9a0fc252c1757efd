"""Checks of the compaction queue, the cleaner's backlog and failed compactions."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from datetime import datetime

from bdops.checks.advice import Advice
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hive.checks.acid import HOUR_S, diagnose_transaction
from bdops.components.hive.checks.verdicts import AnyAdvice, diagnose_error, diagnosed_verdict, verdict
from bdops.components.hive.collect.parse import NOT_TRIED, UNCLEANED
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import Compaction, HiveState, Transaction
from bdops.core.units import format_duration, format_list
from bdops.logs.check import rule_hint

WORKER_TIMEOUT_S = 24 * HOUR_S
"""The default of `hive.compactor.worker.timeout`."""
QUEUED = Threshold("age", "s", HOUR_S, 12 * HOUR_S)
RUNNING = Threshold("running", "s", WORKER_TIMEOUT_S, None)
CLEANING = Threshold("age", "s", 24 * HOUR_S, None)
FAILED = Threshold("failed", "%", 1, None)
DEFAULT_MAX_FAILURES = 2
"""The default of `hive.compactor.initiator.failed.compacts.threshold`."""
MANY_QUEUED = 100
CLEANER_OFF = "hive.cleaner.off"
_OUT_OF_MEMORY = re.compile("Java heap space|GC overhead")
_QUEUE_REJECTED = re.compile(
    r"unknown queue|non-leaf queue|cannot submit applications to queue|does not have permission to submit"
)
_NOTHING_TO_COMPACT = re.compile(r"(?i)thresholds|nothing to|not enough|dropped")


def _in_state(state: HiveState, name: str) -> list[Compaction]:
    return [compaction for compaction in state.compactions or () if compaction.state == name]


def _age_not_reported(state: HiveState, code: str, summary: str, notices: Sequence[AnyAdvice] = ()) -> Verdict:
    advice = Advice("check.not_reported", code=code, subject=f"{state.cluster}/hive")
    return Verdict(summary, severity=Severity.UNKNOWN, advice=[advice], notices=list(notices))


def check_queue(state: HiveState, limits: Limits) -> Verdict:
    limit, queued = limits[QUEUED.name], _in_state(state, "initiated")
    ages = [(c, waits.age_s(state, c.queued_at)) for c in queued if c.queued_at]
    oldest_s = max((age for _, age in ages), default=0)
    blockers = _long_running(state, limits[RUNNING.name]) if limit.severity(oldest_s) is not Severity.OK else []
    behind = f", behind {format_list((c.name for c in blockers), 3)}" if blockers else ""
    advice = [_diagnose_queue(state, blockers)]
    diagnoses = {
        Finding(c.name, limit.severity(age), f"waiting for a worker for {format_duration(age)}{behind}"): advice
        for c, age in ages
    }
    # A compaction that blocks the queue is the cause of the findings above, not a finding of its own.
    diagnoses |= _running_diagnoses(state, limits[RUNNING.name], skipped=set(blockers))
    result = diagnosed_verdict(
        diagnoses,
        f"{len(queued)} queued, the oldest for {format_duration(oldest_s)}" if ages else "no compaction is queued",
        [limit.metric(round(oldest_s)), Metric("waiting", len(queued))],
        notices=_queue_notices(state),
    )
    if queued and not ages and not result.findings:
        summary = f"the metastore does not report how long {len(queued)} compactions have been queued"
        return _age_not_reported(state, "HIVE_COMPACTION_AGE", summary, [*_queue_notices(state)])
    return result


def _running_diagnoses(
    state: HiveState, limit: Threshold, skipped: set[Compaction]
) -> dict[Finding, list[Advice | None]]:
    diagnoses: dict[Finding, list[Advice | None]] = {}
    for compaction in _in_state(state, "working"):
        age_s = waits.age_s(state, compaction.started_at)
        if compaction.started_at and compaction not in skipped:
            finding = Finding(compaction.name, limit.severity(age_s), f"running for {format_duration(age_s)}")
            stalled = Advice("hive.compaction.long_running", compaction=compaction.name, age=age_s)
            diagnoses[finding] = [waits.lost_worker(state, compaction) or stalled]
    return diagnoses


def _long_running(state: HiveState, limit: Threshold) -> list[Compaction]:
    """Return the compactions that tie up workers, longest first: all of them if none started in the last hour."""
    working = [c for c in _in_state(state, "working") if not waits.lost_worker(state, c)]
    runs = sorted(((c, waits.age_s(state, c.started_at)) for c in working), key=lambda pair: -pair[1])
    is_stalled = all(age_s >= HOUR_S for _, age_s in runs)
    return [c for c, age_s in runs if is_stalled or limit.severity(age_s) is not Severity.OK]


def _diagnose_queue(state: HiveState, blockers: Sequence[Compaction]) -> Advice | None:
    if blockers:
        return Advice("hive.compaction.workers_blocked", age=waits.age_s(state, blockers[0].started_at))
    if cluster.compaction_workers(state) == 0:
        return Advice("hive.compactor.no_workers")
    return None if _in_state(state, "working") else Advice("hive.compaction.workers_idle")


def _queue_notices(state: HiveState) -> Iterator[Advice]:
    working, queued = _in_state(state, "working"), _in_state(state, "initiated")
    slow = next((c for c in working if waits.age_s(state, c.started_at) >= HOUR_S), None)
    if lost := next(filter(None, (waits.lost_worker(state, c) for c in working if c.started_at)), None):
        yield lost
    elif slow:
        yield Advice("hive.compaction.long_running", compaction=slow.name, age=waits.age_s(state, slow.started_at))
    if len(queued) >= MANY_QUEUED:
        yield Advice("hive.compaction.backlog", queued=len(queued), running=len(working))
        if not working:
            yield Advice("hive.compaction.workers_idle")


def check_cleaning(state: HiveState, limits: Limits) -> Verdict:
    limit = limits[CLEANING.name]
    uncleaned = [c for c in state.compactions or () if c.uncleaned_since or c.state == UNCLEANED]
    ages = [(c, waits.age_s(state, since)) for c in uncleaned if (since := _uncleaned_since(c))]
    if uncleaned and not ages:
        summary = f"the metastore does not report how long {len(uncleaned)} compactions have waited for cleaning"
        return _age_not_reported(state, "HIVE_CLEANING_AGE", summary)
    oldest, oldest_s = max(ages, key=lambda pair: pair[1], default=(None, 0))
    metrics = [limit.metric(round(oldest_s)), Metric("waiting", len(uncleaned))]
    if not oldest:
        return verdict((), "nothing to clean", metrics)
    cause = CLEANER_OFF if _is_cleaner_off(state) else None
    findings = [Finding(c.name, limit.severity(age), _uncleaned_detail(c, age, cause), cause=cause) for c, age in ages]
    advice = diagnose_cleaner(state, oldest)
    notices = [Advice("hive.cleaner.delayed", compaction=oldest.name, age=oldest_s), *advice]
    summary = f"{len(uncleaned)} waiting for cleaning, the oldest for {format_duration(oldest_s)}"
    return verdict(findings, summary, metrics, advice=advice, notices=notices if oldest_s >= HOUR_S else ())


def _uncleaned_since(compaction: Compaction) -> datetime | None:
    return compaction.uncleaned_since or compaction.queued_at


def _uncleaned_detail(compaction: Compaction, age_s: float, cause: str | None) -> str:
    reason = ", because the cleaner is off" if cause == CLEANER_OFF else ""
    error = f": {compaction.error}" if compaction.error else ""
    return f"compacted {format_duration(age_s)} ago and not yet cleaned{reason}{error}"


def _is_cleaner_off(state: HiveState) -> bool:
    return {m.conf.get(cluster.CLEANER, "").lower() for m in cluster.servers(state, METASTORE)} == {"false"}


def diagnose_cleaner(state: HiveState, compaction: Compaction) -> list[AnyAdvice]:
    """Explain why the cleaner has not deleted the files that a compaction replaced. Empty if unknown."""
    if known_error := diagnose_error(compaction.error):
        return [known_error]
    if _is_cleaner_off(state):
        return [Advice("hive.cleaner.off")]
    locks = [lock for lock in state.locks or () if lock.table == compaction.table]
    if cluster.compacts_without_transactions(state):
        return [_diagnose_table_locks(compaction, [lock.id for lock in locks])]
    if any(m.conf.get(cluster.BY_WRITE_IDS, "").lower() == "true" for m in cluster.servers(state, METASTORE)):
        return [_diagnose_table_locks(compaction, [lock.id for lock in locks if lock.transaction])]
    return _diagnose_open_transactions(state, compaction)


def _diagnose_table_locks(compaction: Compaction, lock_ids: list[int]) -> Advice:
    """Diagnose a cleaner that waits only for users of the same table, so that aborting other work gains nothing."""
    if lock_ids:
        return Advice("hive.cleaner.table_locked", table=compaction.table, locks=[str(id) for id in lock_ids])
    return Advice("hive.cleaner.table_not_locked", table=compaction.table)


def _diagnose_open_transactions(state: HiveState, compaction: Compaction) -> list[AnyAdvice]:
    if not state.transactions:
        return []
    since, transactions = _uncleaned_since(compaction), state.transactions.oldest
    if older := next((txn for txn in transactions if _blocks_cleaner(txn, compaction)), None):
        owner = diagnose_transaction(state, older) or [Advice("hive.txn.unknown_owner", txn=older.id)]
        return [Advice("hive.cleaner.older_transaction", txn=older.id, user=older.user), *owner]
    if compaction.cleaned_after:
        return [Advice("hive.cleaner.no_older_transaction")]
    if not since or not all(txn.started_at for txn in transactions):
        return []
    if transactions and waits.age_s(state, since) - waits.age_s(state, transactions[0].started_at) < WORKER_TIMEOUT_S:
        return [Advice("hive.cleaner.maybe_transaction", txn=transactions[0].id)]
    return [Advice("hive.cleaner.no_older_transaction")]


def _blocks_cleaner(transaction: Transaction, compaction: Compaction) -> bool:
    """Hive compares with the end of the compaction, which only Hive 4 reports, as an ID (ReadyToCleanHandler)."""
    if compaction.cleaned_after:
        return transaction.id < compaction.cleaned_after
    since = _uncleaned_since(compaction)
    return bool(since and transaction.started_at and transaction.started_at <= since)


def check_failed(state: HiveState, limits: Limits) -> Verdict:
    compactions, limit = state.compactions or (), limits[FAILED.name]
    failed = [compaction for compaction in compactions if _has_failed(compaction)]
    share = 100 * len(failed) / len(compactions) if compactions else 0
    configured = (cluster.int_setting(m, cluster.MAX_FAILED_COMPACTIONS) for m in cluster.servers(state, METASTORE))
    max_failures = next(filter(None, configured), DEFAULT_MAX_FAILURES)
    diagnoses = {_failure_finding(c, max_failures, limit.severity(share)): diagnose_failure(c) for c in failed}
    for compaction in _in_state(state, "refused"):
        if advice := _diagnose_permanent_refusal(compaction):
            diagnoses[Finding(compaction.name, Severity.WARNING, f"compaction refused: {compaction.error}")] = [advice]
    summary = f"the last compaction failed for {len(failed)} of {len(compactions)} tables and partitions"
    return diagnosed_verdict(
        diagnoses,
        summary if compactions else "no compactions recorded",
        [limit.metric(round(share, 1))],
        notices=_failure_notices(compactions, failed),
    )


def _has_failed(compaction: Compaction) -> bool:
    """Before Hive 4, an error in the initiator has the state `attempted` and no message."""
    if compaction.state in ("failed", "attempted"):
        return True
    return compaction.state in NOT_TRIED and bool(compaction.failures or compaction.error)


def _failure_finding(compaction: Compaction, max_failures: int, severity: Severity) -> Finding:
    error = f": {compaction.error}" if compaction.error else ""
    kind = f"{compaction.kind} compaction" if compaction.kind else "compaction"
    if compaction.failures >= max_failures:
        detail = f"{kind} failed {compaction.failures} times in a row, so Hive no longer schedules it{error}"
        return Finding(compaction.name, Severity.CRITICAL, detail)
    return Finding(compaction.name, severity, f"the last {kind} failed{error}")


def diagnose_failure(compaction: Compaction) -> list[AnyAdvice]:
    """Return the cause of a failed compaction, followed by the command that retries it."""
    target = [compaction.table, *(("--partition", compaction.partition) if compaction.partition else ())]
    return [_diagnose_failure_cause(compaction), Advice("hive.compaction.retry", target=target)]


def _diagnose_failure_cause(compaction: Compaction) -> AnyAdvice:
    error = compaction.error or ""
    # The log rules for these two errors name the settings for queries, which do not apply to compactions.
    if _OUT_OF_MEMORY.search(error):
        return Advice("hive.compaction.out_of_memory")
    if _QUEUE_REJECTED.search(error):
        return Advice("hive.compaction.queue_rejected")
    if "NullPointerException" not in error:
        return diagnose_error(error) or Advice("hive.compaction.cause_unknown")
    if compaction.kind == "minor":
        return Advice("hive.compaction.minor_on_original_files")
    return Advice("hive.compaction.cause_unknown")


def _diagnose_permanent_refusal(compaction: Compaction) -> AnyAdvice:
    """Return advice if Hive will refuse the next compaction for the same reason."""
    rules = LOG_RULES.group("never_compacted") if compaction.error else ()
    return next((rule_hint(rule) for rule in rules if rule.matching_lines(compaction.error or "")), None)


def _failure_notices(compactions: Sequence[Compaction], failed: Sequence[Compaction]) -> Iterator[AnyAdvice]:
    if failed:
        yield Advice("hive.compaction.failed", compaction=failed[0].name, error=failed[0].error or "no message")
        yield from diagnose_failure(failed[0])
    if retried := next((c for c in compactions if c.failures and c.state in ("initiated", "working")), None):
        error = retried.error or "no message"
        yield Advice("hive.compaction.retrying", compaction=retried.name, failures=retried.failures, error=error)
    for compaction in compactions:
        if compaction.state == "refused" and compaction.error and not _NOTHING_TO_COMPACT.search(compaction.error):
            yield Advice("hive.compaction.refused", compaction=compaction.name, error=compaction.error)
            break


CHECKS = (
    Check("HIVE_COMPACTION_AGE", check_queue, needs=("compactions",), uses=("servers",), thresholds=(QUEUED, RUNNING)),
    Check(
        "HIVE_CLEANING_AGE",
        check_cleaning,
        needs=("compactions",),
        uses=("transactions", "locks"),
        thresholds=(CLEANING,),
    ),
    Check("HIVE_COMPACTION_FAILED", check_failed, needs=("compactions",), uses=("servers",), thresholds=(FAILED,)),
)
