"""Transactions and compaction. The limits are those at which Hive 4 itself writes warnings into its log. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice

from bdops.checks.engine import NOT_REPORTED, with_step
from bdops.checks.model import Check, Finding, Limits, Metric, Severity, Threshold, Verdict
from bdops.components.hive.checks.compactor import NO_WORKER
from bdops.components.hive.checks.database import GROWING
from bdops.components.hive.checks.verdicts import hint_for, remarked, verdict
from bdops.components.hive.collect.parse import NOT_TRIED, UNCLEANED
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.settings import METASTORE
from bdops.components.hive.state import Compaction, HiveState
from bdops.core.shell import command
from bdops.core.units import format_duration, format_list, plural
from bdops.logs.matcher import describe_error
from bdops.logs.rules import LogRule

HOUR_S, DAY_S = 3600, 24 * 3600
TXN_AGE = Threshold("age", "s", 24 * HOUR_S, 72 * HOUR_S)
QUEUED = Threshold("age", "s", HOUR_S, 12 * HOUR_S)
RUNNING = Threshold("running", "s", 24 * HOUR_S, None)
"""The default of `hive.compactor.worker.timeout`."""
CLEANING = Threshold("age", "s", 24 * HOUR_S, None)
FAILED = Threshold("failed", "%", 1, None)
ROWS = Threshold("rows", "", 500_000, 1_000_000)
GIVES_UP_AT = 2
"""The default of `hive.compactor.initiator.failed.compacts.threshold`."""
TRY_MAJOR = (
    "Has it files from LOAD DATA, or from before it was transactional? A minor compaction can fail on them "
    "(HIVE-25915). Run a major one: `bdops hive compact TABLE`."
)
THEN_COMPACT = "Then `bdops hive compact TABLE`: after one success Hive compacts it by itself again."
ITS_LOGS = (
    "Look for the table in the log of the server that runs the workers, and in that of the "
    "compaction's job in YARN. Then `bdops hive compact TABLE`."
)
NO_REASON = f"Hive tells no reason. {ITS_LOGS}"
MANY_ABORTED = 1000
"""The default of `hive.compactor.abortedtxn.threshold`."""
ITS_CLEANER = "Look for `Cleaner` in the metastores' logs: `bdops docs HIVE_CLEANING_AGE` has the usual causes"
MANY_OPEN = 5000
TOO_MANY_OPEN = "Does that client end them? At `hive.max.open.txns` (100,000) no new one begins"
MANY_QUEUED = 100
WHOSE = "`SHOW LOCKS` shows its tables. Usual are a streaming job, a client that hangs, and replication"
STILL_WORKING = (
    "Look for its job in YARN (`bdops yarn apps`): does it wait for room? Is there none? Then its worker has died or "
    "hangs: `SHOW COMPACTIONS` names the host. Read that server's log, and `jstack` it.\n"
    f"- {waits.HANDED_ON}."
)
HELD_WORKERS = (
    "The queue waits for the workers that these long compactions hold. If they hang, more workers may hang as well.\n"
    "- Do their jobs in YARN get on (`bdops yarn apps`), or wait for room? If they get on, raise "
    "`hive.compactor.worker.threads`.\n"
    "- Else `SHOW COMPACTIONS` names each worker's host: take `jstack` of that server twice, and read its log.\n"
    "- Does a worker stand still? Ask `bdops hive can-stop`, and restart its server. If the same table hangs again, "
    "set its `no_auto_compaction` until the cause is mended.\n"
    "- After that restart its compaction stays 'working' for `hive.compactor.worker.timeout`. Transactions that it "
    "has left hold the cleaner until the metastore ends them: see HIVE_OPEN_TXN_AGE."
)
WORKERS_IDLE = (
    "No compaction is at work, so more workers do not help. Look for `Worker` in the logs of their servers, "
    "and in `jstack PID`: they may have died, or hang.\n"
    "- In Hive 4, a compaction in a pool waits for that pool's own workers: `SHOW COMPACTIONS` names it."
)
NO_PARTITION = "- Before Hive 4, rows of a partitioned table that name no partition stay for good: find their writer."
ITS_TABLES = {
    "TXNS": "Aborted transactions stay until each table that they wrote to is compacted and cleaned.",
    "TXN_COMPONENTS": "Its rows are of open and aborted transactions, and stay until their tables are compacted.",
    "COMPLETED_TXN_COMPONENTS": "Its rows stay until their table or partition is compacted and cleaned.",
    "TXN_TO_WRITE_ID": "Its rows stay as long as an older transaction is open or aborted.",
}
"""Why each grows."""
HOUSEKEEPER = (
    "- A housekeeper searches all of COMPLETED_TXN_COMPONENTS for duplicates every few minutes. Does that DELETE keep "
    "the database busy? In Hive 4, raise `metastore.compaction.housekeeper.interval` (HIVE-27022)."
)
ITS_QUEUE = (
    "Compactions go to the queue of `hive.compactor.job.queue`. Set that, where the workers run, to one that "
    "`bdops yarn queues` lists and that the table's owner may use."
)
ITS_MEMORY = (
    "Has it a job in YARN that failed? Then give its tasks more memory: `compactor.mapreduce.map.memory.mb` and "
    "`compactor.mapreduce.map.java.opts` among the table's properties.\n"
    "- Else the heap of the worker's server was full, as from listing very many deltas."
)
ABORTED = (
    "aborted ones slow reads until their tables are compacted (`SHOW TRANSACTIONS`: whose). "
    "A writer that streams, as NiFi or Flume, leaves fewer with larger batches, a minute or more apart. "
    "Do they outlast a compaction? Before Hive 4 those with no TC_PARTITION in TXN_COMPONENTS stay on a partitioned "
    "table. Never delete them there while their files are there: Hive would read these as committed"
)
_NO_QUEUE = re.compile(
    r"unknown queue|non-leaf queue|cannot submit applications to queue|does not have permission to submit"
)
_NOTHING_TO_DO = re.compile(r"(?i)thresholds|nothing to|not enough|dropped")


def judge_transactions(state: HiveState, limits: Limits) -> Verdict:
    found, limit = state.transactions, limits[TXN_AGE.name]
    assert found
    ages = [(t, (state.taken_at - t.started_at).total_seconds()) for t in found.oldest if t.started_at]
    if found.open and not ages:
        return Verdict(f"the age of {found.open} open transactions: {NOT_REPORTED}", severity=Severity.UNKNOWN)
    oldest_s = max(0, max((age for _, age in ages), default=0))
    good = f"{found.open} open, the oldest for {format_duration(oldest_s)}" if ages else "no transaction is open"
    remarks = [f"{found.aborted:,} {ABORTED}"] if found.aborted >= MANY_ABORTED else []
    if found.open >= MANY_OPEN:
        users = format_list(sorted({f"{t.user} on {t.host}" for t in found.oldest}), 2)
        remarks.append(f"{found.open:,} transactions are open, the oldest of {users}. {TOO_MANY_OPEN}")
    remarks += [
        f"transaction {t.id} of {t.user} on {t.host} has been open for {format_duration(age)}, and holds the cleaner. "
        + (waits.owner_of(state, t) or WHOSE).replace("\n- ", " ")
        for t, age in ages[:1]
        if age >= HOUR_S
    ]
    judged = verdict(
        (
            Finding(
                f"transaction {t.id}", limit.severity(age), f"open for {format_duration(age)}, by {t.user} on {t.host}"
            )
            for t, age in ages
        ),
        remarked(good, remarks),
        [limit.metric(round(oldest_s)), Metric("open", found.open), Metric("aborted", found.aborted)],
    )
    return replace(judged, hint=waits.owner_of(state, ages[0][0])) if judged.findings else judged


def _backlog(state: HiveState, queued: int) -> Iterator[str]:
    if queued >= MANY_QUEUED:
        working = sum(compaction.state == "working" for compaction in state.compactions or ())
        step = "Does the count fall? Else raise `hive.compactor.worker.threads`" if working else WORKERS_IDLE
        yield f"{queued:,} compactions wait, and {working} are at work. {step.splitlines()[0]}"


def _holding_workers(state: HiveState, limits: Limits) -> list[Compaction]:
    """The longest first: all at work if none has begun lately, else those that run too long."""
    working = [c for c in state.compactions or () if c.state == "working" and not waits.lost_worker(state, c)]
    runs = sorted(((c, waits.age_s(state, c.started_at)) for c in working), key=lambda pair: -pair[1])
    stands = all(run_s >= HOUR_S for _, run_s in runs)
    return [c for c, run_s in runs if stands or limits[RUNNING.name].severity(run_s) is not Severity.OK]


def judge_queue(state: HiveState, limits: Limits) -> Verdict:
    limit = limits[QUEUED.name]
    queued = [c for c in state.compactions or () if c.state == "initiated"]
    ages = [(c, (state.taken_at - c.queued_at).total_seconds()) for c in queued if c.queued_at]
    oldest_s = max(0, max((age for _, age in ages), default=0))
    behind = ""
    if holders := _holding_workers(state, limits):
        longest = format_duration(waits.age_s(state, holders[0].started_at))
        behind = f", behind {format_list((c.name for c in holders), 3)} (at work for up to {longest})"
    findings = [
        Finding(c.name, limit.severity(s), f"it has waited {format_duration(s)} for a worker{behind}") for c, s in ages
    ]
    working = [c for c in state.compactions or () if c.state == "working"]
    is_held = bool(holders) and limit.severity(oldest_s) is not Severity.OK
    causes = set(holders if is_held else ())
    long: list[str] = []
    for one in working:
        if one.started_at:
            run_s = (state.taken_at - one.started_at).total_seconds()
            detail = f"a worker took it {format_duration(run_s)} ago, and has not ended it"
            if one not in causes:  # else the findings of the queue name it, as their cause
                findings.append(Finding(one.name, limits[RUNNING.name].severity(run_s), detail))
            said = f"{one.name} has been at work for {format_duration(run_s)}"
            if lost := waits.lost_worker(state, one):
                long.insert(0, f"{said}, and {lost}. {waits.HANDED_ON}")
            elif run_s >= HOUR_S:
                long.append(f"{said} (`bdops yarn apps`: does its job get on, or wait for room?)")
    good = f"{len(queued)} wait for a worker, the first for {format_duration(oldest_s)}"
    metrics = [limit.metric(round(oldest_s)), Metric("waiting", len(queued))]
    good = remarked(good if ages else "no compaction waits", (*long[:1], *_backlog(state, len(queued))))
    found = verdict(findings, good, metrics)
    if queued and not ages and not found.findings:
        summary = f"since when {len(queued)} compactions wait: {NOT_REPORTED}"
        return Verdict(remarked(summary, _backlog(state, len(queued))), severity=Severity.UNKNOWN)
    if is_held:
        return replace(found, hint=HELD_WORKERS)
    if found.findings and found.findings[0].object in {one.name for one in working}:
        return replace(found, hint=STILL_WORKING)
    if cluster.compaction_workers(state) == 0:
        return replace(found, hint=NO_WORKER)
    return found if working else replace(found, hint=WORKERS_IDLE)


def _has_no_cleaner(state: HiveState) -> bool:
    return {m.conf.get(cluster.CLEANER, "").lower() for m in cluster.servers(state, METASTORE)} == {"false"}


def what_holds_the_cleaner(state: HiveState, one: Compaction) -> str | None:
    if one.error and (known := describe_error(one.error, LOG_RULES)):
        return known.full_advice
    if _has_no_cleaner(state):
        return f"No metastore runs the cleaner: set `{cluster.CLEANER}` on one (HIVE_COMPACTOR)"
    if cluster.compacts_without_transactions(state):
        held = [waits.lock_named(lock) for lock in state.locks or () if lock.table == one.table]
        step = f"Let their work end: {format_list(held, 2)}" if held else f"Has `SHOW LOCKS` none? {ITS_CLEANER}"
        return f"In this Hive the cleaner waits for older locks on the table. {step}"
    if any(m.conf.get(cluster.BY_WRITE_IDS, "").lower() == "true" for m in cluster.servers(state, METASTORE)):
        held = [waits.lock_named(lock) for lock in state.locks or () if lock.table == one.table and lock.transaction]
        step = f"Let the older of these end: {format_list(held, 2)}" if held else f"Has it none? {ITS_CLEANER}"
        return f"This cleaner waits only for transactions that MIN_HISTORY_WRITE_ID lists for the table. {step}"
    since, every = one.uncleaned_since or one.queued_at, state.transactions.oldest if state.transactions else ()
    # Hive goes by the compaction's end, which is told only as an id (ReadyToCleanHandler).
    for older in every:
        began_before = since and older.started_at and older.started_at <= since
        if older.id < one.cleaned_after if one.cleaned_after else began_before:
            step = waits.owner_of(state, older) or (
                f"Ask its owner to end it, or run `ABORT TRANSACTIONS {older.id}`, and its work is lost.\n"
                f"Do not abort one that replication has opened (REPL_TXN_MAP). {waits.AFTER_ABORT}"
            )
            return f"Transaction {older.id} of {older.user} is older, and still open: the cleaner waits for it. {step}"
    if not state.transactions or not (one.cleaned_after or (since and all(t.started_at for t in every))):
        return None
    # No compaction runs for over a day (`hive.compactor.worker.timeout`).
    if every and not one.cleaned_after and waits.age_s(state, since) - waits.age_s(state, every[0].started_at) < DAY_S:
        may = f"Transaction {every[0].id} holds the cleaner if it began while that compaction ran"
        return f"No open transaction is older. {may}. {ITS_CLEANER}"
    return f"No open transaction is older, so none holds the cleaner. {ITS_CLEANER}"


def judge_cleaning(state: HiveState, limits: Limits) -> Verdict:
    limit = limits[CLEANING.name]
    left = [c for c in state.compactions or () if c.uncleaned_since or c.state == UNCLEANED]
    ages = [(c, (state.taken_at - at).total_seconds()) for c in left if (at := c.uncleaned_since or c.queued_at)]
    if left and not ages:
        return Verdict(
            f"since when {len(left)} compactions wait for cleaning: {NOT_REPORTED}", severity=Severity.UNKNOWN
        )
    oldest_s = max(0, max((age for _, age in ages), default=0))
    good = f"{len(left)} wait for cleaning, the first for {format_duration(oldest_s)}" if left else "nothing to clean"
    if oldest_s >= HOUR_S:
        longest = max(ages, key=lambda pair: pair[1])[0]
        step = " ".join((what_holds_the_cleaner(state, longest) or ITS_CLEANER).splitlines())
        good = remarked(good, [f"the old files of {longest.name} have stayed for {format_duration(oldest_s)}. {step}"])
    found = verdict(
        (
            Finding(
                c.name,
                limit.severity(age),
                f"it was compacted {format_duration(age)} ago, and still waits for the cleaner"
                + (", which is off in all metastores" if _has_no_cleaner(state) else "")
                + (f": {c.error}" if c.error else ""),
            )
            for c, age in ages
        ),
        good,
        [limit.metric(round(oldest_s)), Metric("waiting", len(left))],
    )
    first = next((c for c in left if found.findings and c.name == found.findings[0].object), None)
    return replace(found, hint=what_holds_the_cleaner(state, first)) if first else found


def _instead_of_a_reason(failed: Compaction) -> str | None:
    """What to do where the error names nothing that could be mended."""
    if not failed.error:
        return NO_REASON
    if "NullPointerException" in failed.error:
        return TRY_MAJOR if failed.kind == "minor" else NO_REASON
    return None


def _of_compactions(failed: Compaction) -> str | None:
    """Where the advice for the same error of a statement would name the wrong setting."""
    if re.search("Java heap space|GC overhead", failed.error or ""):
        return ITS_MEMORY
    return ITS_QUEUE if _NO_QUEUE.search(failed.error or "") else None


def failure_of(one: Compaction) -> str:
    """Why a compaction failed and what to do, in one line."""
    known = hint_for(one.error) if one.error else None
    step = _of_compactions(one) or _instead_of_a_reason(one) or known or ITS_LOGS
    said = f"the compaction of {one.name} failed: {one.error or 'no reason is told'}"
    return with_step(said, " ".join(step.splitlines()))


def _lasting_refusal(one: Compaction) -> LogRule | None:
    """Why Hive will refuse it the next time too."""
    if one.state != "refused" or not one.error:
        return None
    return next((known for known in LOG_RULES.group("never_compacted") if known.matching_lines(one.error)), None)


def judge_failed(state: HiveState, limits: Limits) -> Verdict:
    every, limit = state.compactions or (), limits[FAILED.name]
    told = (cluster.number(m, cluster.GIVES_UP) for m in cluster.servers(state, METASTORE))
    gives_up_at = next(filter(None, told), GIVES_UP_AT)
    # Before Hive 4 an error of the initiator is `attempted`, without a text.
    failed = [
        c for c in every if c.state in ("failed", "attempted") or (c.state in NOT_TRIED and (c.failures or c.error))
    ]
    share = 100 * len(failed) / len(every) if every else 0
    findings = []
    for one in failed:
        why = f": {one.error}" if one.error else ""
        what = f"{one.kind} compaction" if one.kind else "compaction"
        if one.failures >= gives_up_at:
            detail = f"its {what} failed {one.failures} times in a row, and Hive leaves it out now{why}"
            findings.append(Finding(one.name, Severity.CRITICAL, detail))
        else:
            findings.append(Finding(one.name, limit.severity(share), f"its last {what} failed{why}"))
    refused = [(one, known) for one in every if (known := _lasting_refusal(one))]
    findings += [Finding(c.name, Severity.WARNING, f"its compaction is refused: {c.error}") for c, _ in refused]
    good = f"{len(failed)} of {len(every)} tables and partitions failed last time" if every else "none was compacted"
    named = [failure_of(one) for one in failed[:1]]
    again = (c for c in every if c.failures and c.state in ("initiated", "working"))
    named += [
        f"{c.name} is tried again after {plural(c.failures, 'failed compaction')}" + f": {c.error}" * bool(c.error)
        for c in islice(again, 1)
    ]
    odd = (c for c in every if c.state == "refused" and c.error and not _NOTHING_TO_DO.search(c.error))
    named += [f"the compaction of {one.name} was refused: {one.error}" for one in islice(odd, 1)]
    found = verdict(findings, remarked(good, named), [limit.metric(round(share, 1))])
    if advice := [known.full_advice for one, known in refused if one.name == found.findings[0].object]:
        return replace(found, hint=advice[0])
    worst = next((one for one in failed if found.findings and one.name == found.findings[0].object), None)
    said = hint_for(worst.error) if worst and worst.error else None
    hint = _instead_of_a_reason(worst) if worst else None
    if worst and (own := _of_compactions(worst)):
        hint = f"{own}\n{THEN_COMPACT}"
    hint = hint or (f"{said}.\n{THEN_COMPACT}" if said else None)
    if hint and worst and worst.partition:
        hint = hint.replace("compact TABLE`", command("compact", worst.table, "--partition", worst.partition) + "`")
    return replace(found, hint=hint)


def judge_tables(state: HiveState, limits: Limits) -> Verdict | None:
    database, limit = state.database, limits[ROWS.name]
    assert database
    if state.transactions and not state.transactions.newest_id:
        return None
    if not database.where:
        hint = "name it: `database` of Hive in the inventory. Or `checks: {HIVE_TXN_TABLES: {enabled: false}}`"
        return Verdict("only the metastore's database can tell", severity=Severity.UNKNOWN, hint=hint)
    counts = {table: rows for table, rows in database.rows.items() if table not in GROWING}
    if not counts:
        why = database.error or f"{database.where} has no table TXNS: is it the metastore's?"
        return Verdict(f"not known: {why}", severity=Severity.UNKNOWN)
    most = max(counts.values())
    found = verdict(
        (Finding(table, limit.severity(rows), f"about {rows:,} rows") for table, rows in counts.items()),
        f"the largest has about {most:,} rows",
        [limit.metric(most)],
    )
    if not found.findings or not (cause := ITS_TABLES.get(found.findings[0].object)):
        return found
    hint = (
        f"{cause} Mend old transactions and failed compactions first. Do not delete rows by hand.\n"
        "- In the database, `SELECT TC_DATABASE, TC_TABLE, count(*) FROM TXN_COMPONENTS GROUP BY 1, 2` names the "
        "tables (in COMPLETED_TXN_COMPONENTS the columns begin with `CTC_`). With Hive 4 on PostgreSQL, put each "
        "name in double quotes. Have they `no_auto_compaction`? `bdops hive compact TABLE` compacts one."
    )
    if any(finding.object.endswith("TXN_COMPONENTS") for finding in found.findings):
        hint += f"\n{NO_PARTITION}"
    if any(finding.object == "COMPLETED_TXN_COMPONENTS" for finding in found.findings):
        hint += f"\n{HOUSEKEEPER}"
    return replace(found, hint=hint)


CHECKS = (
    Check("HIVE_OPEN_TXN_AGE", judge_transactions, needs=("transactions",), uses=("locks",), thresholds=(TXN_AGE,)),
    Check("HIVE_COMPACTION_AGE", judge_queue, needs=("compactions",), uses=("servers",), thresholds=(QUEUED, RUNNING)),
    Check(
        "HIVE_CLEANING_AGE",
        judge_cleaning,
        needs=("compactions",),
        uses=("transactions", "locks"),
        thresholds=(CLEANING,),
    ),
    Check("HIVE_COMPACTION_FAILED", judge_failed, needs=("compactions",), uses=("servers",), thresholds=(FAILED,)),
    Check("HIVE_TXN_TABLES", judge_tables, needs=("database",), uses=("transactions",), thresholds=(ROWS,)),
)
