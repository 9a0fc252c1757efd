"""Plans and runs table compactions."""

from __future__ import annotations

import re
import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import unquote

from bdops.components.hive.advisor.tables import catalog, collect, compaction, identity, statements
from bdops.components.hive.advisor.tables.facts import Table, table_of
from bdops.components.hive.advisor.tables.listing import Folder
from bdops.components.hive.checks.verdicts import diagnose_error
from bdops.components.hive.client.metastore import Metastore, any_metastore, thrift_types
from bdops.components.hive.client.server import any_server
from bdops.components.hive.collect import parse
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.facts import cluster, waits
from bdops.components.hive.settings import METASTORE, SERVER, with_role
from bdops.components.hive.state import Compaction
from bdops.core.model import Deployment, Instance
from bdops.core.plan import GATE, INDEPENDENT, PAUSES, Target
from bdops.core.rate import Rate
from bdops.core.shell import command
from bdops.core.step_arguments import as_json
from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration, format_list, plural
from bdops.errors import BdopsError, OperationFailed, StillRunning, Unreachable, UsageError
from bdops.jobs.progress_timeout import ProgressTimeout
from bdops.plugin.driver import ActionContext

COMPACT = "compact"
ASK_S = 60.0
NOTHING_TO_COMPACT = "None of the compaction thresholds met"
OLD_FILES_KEPT = "not to be cleaned"
HELD_BACK = (
    "Check with `bdops hive check` whether a write is still open, and resume after it ends. Deltas of aborted "
    "writes only wait for the cleaner"
)
NEVER_CLEANED = "On PostgreSQL, Hive 4.0.1 never finishes cleaning an unpartitioned table. Resume after a write"
RAW_FILES = "having raw format"
DEFAULT_POOL = "default"
POLL_INTERVAL_S = 3.0
CLEANER_S = 30.0
"""How long a minor compaction may block a major one. The cleaner runs every 5 s by default."""
UNTAKEN_S = 600.0
"""How long a compaction may wait in an idle queue. Workers poll every 10 s by default."""
GONE_S = 300.0
"""How long a worker must appear dead, by our own clock. This is the default of `hive.txn.timeout`."""
QUEUE_EVERY_S = 60.0
"""The interval for reading the whole compaction list, which can be long."""
MINOR, MAJOR = 1, 2
"""Values of the metastore's CompactionType."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Compact:
    """The arguments of a compaction step. `table` is `db.table`."""

    table: str
    partition: str | None = None
    minor: bool = False
    fingerprint: str | None = None


class TableGone(OperationFailed):
    """The table or partition of a step was dropped or renamed after the plan was made."""


def plan_compaction(deployment: Deployment, table: str, partitions: Sequence[str], *, minor: bool) -> list[Target]:
    """Call `compact_targets` on any metastore that answers."""
    with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(ASK_S)) as metastore:
        return compact_targets(metastore, table, partitions, minor=minor)


def compact_targets(metastore: Metastore, table: str, partitions: Sequence[str], *, minor: bool) -> list[Target]:
    """Return a target for the table, or for each partition. Raises UsageError if it cannot be compacted."""
    database, _, name = table.lower().rpartition(".")
    database = database or "default"
    table = f"{database}.{name}"
    if not (thrift_table := catalog.fetch_table(metastore, table)):
        raise UsageError(f"there is no table {table}", hint="Name it as DATABASE.TABLE.")
    if (thrift_table.parameters or {}).get("transactional", "").lower() != "true":
        raise UsageError(f"{table} is not an ACID table: only those are compacted", hint="bdops hive tables --problems")
    if minor and metastore.before_4 and table_of(thrift_table).insert_only:
        raise UsageError(f"{table} is insert-only: Hive 3 has no minor compaction for that", hint="Omit --minor.")
    known = metastore.call("get_partition_names", database, name, -1) if thrift_table.partitionKeys else []
    partitions = _resolve_partitions(table, partitions, known, is_partitioned=bool(thrift_table.partitionKeys))
    remark = ". On Apache's own Hive, ANALYZE then counts its files" * metastore.before_4
    if not metastore.before_4 and (why := compaction.why_it_fails(table_of(thrift_table), minor=minor)):
        remark = f". Hive 4.0.1 fails this compaction, as {why}"
    fingerprint = identity.fingerprint(thrift_table)
    chosen: list[str | None] = [*dict.fromkeys(partitions)] or [None]
    return [
        Target(
            name=f"{table}/{partition}" if partition else table,
            acts=(GATE, COMPACT),
            rank=rank,
            role="table",
            note="its deltas are merged into one" + remark
            if minor
            else (
                "its rows are rewritten as one base, and the old files deleted. What an ALTER has dropped or cut "
                "from its columns is then lost"
            )
            + remark,
            args=as_json(Compact(table=table, partition=partition, minor=minor, fingerprint=fingerprint))
            | {PAUSES: True, INDEPENDENT: table},
        )
        for rank, partition in enumerate(chosen)
    ]


def _resolve_partitions(table: str, wanted: Sequence[str], known: Sequence[str], *, is_partitioned: bool) -> list[str]:
    """Return the metastore's names for the partitions, which the user may have typed without escapes."""
    if is_partitioned and not wanted:
        hint = command("--partition", known[-1]) if known else None
        raise UsageError(f"{table} has {len(known)} partitions: say which to compact", hint=hint)
    by_spelling = {unquote(name): name for name in known} | {name: name for name in known}
    partitions = [by_spelling.get(name, name) for name in wanted]
    if absent := sorted({*partitions} - {*known}):
        raise UsageError(
            f"{table} has no partition {format_list(absent)}", hint=f"it has {format_list(known, 3) or 'none'}"
        )
    return partitions


def table_to_compact(metastores: Sequence[Instance], args: Compact) -> Table:
    """Read the table with only the partition to compact. Raises TableGone, CallFailed or Unreachable."""
    database, _, name = args.table.partition(".")
    with any_metastore(metastores, timeout_s=request_timeout(ASK_S)) as metastore:
        if not (table := next(catalog.tables(metastore, database, [name]), None)):
            raise TableGone("the table is gone", where=args.table)
        table = catalog.with_parts(metastore, table, [args.partition or ""])
    if args.partition and args.partition not in table.partitions:
        raise TableGone(f"the partition {args.partition} is gone", where=args.table)
    return table


def compact(deployment: Deployment, args: Compact, context: ActionContext) -> None:
    """Request a compaction, or follow the one that Hive already has, and wait until it is written.

    Raises OperationFailed if it fails, merges nothing, or is blocked by a minor compaction. A dropped table or
    partition is skipped.
    """
    metastores = with_role(deployment, METASTORE)
    try:
        try:
            _compact(deployment, table_to_compact(metastores, args), args, context)
        except OperationFailed:
            with suppress(Unreachable):
                table_to_compact(metastores, args)  # A drop during the compaction shows as any failure.
            raise
    except TableGone as e:
        context.say(f"{args.table} is not compacted: {e.message}")


def _compact(deployment: Deployment, table: Table, args: Compact, context: ActionContext) -> None:
    before = _listed(deployment, table)
    if table.before_4 and before and args.minor and len({delta.span for delta in before.unmerged}) < 2:
        # For a converted table, Hive 3 would create an empty delta that is never deleted.
        context.say(f"{args.table} is left as it is: it has fewer than two deltas")
        return
    ended = _wait_for_end(deployment, _request(deployment, args, context), args, context)
    if ended.kind == "minor" and not args.minor:
        _await_cleaner(deployment, ended, args, context)
        before = before and _listed(deployment, table)
        ended = _wait_for_end(deployment, _request(deployment, args, context), args, context)
        if ended.kind == "minor":
            raise OperationFailed(
                f"Hive has made no major compaction: the minor one {ended.id} came first, and is '{ended.state}'",
                where=ended.name,
                hint="resume once that is cleaned, or the table is written again: bdops docs HIVE_CLEANING_AGE"
                + f". {NEVER_CLEANED}" * (not table.keys and not table.before_4),
            )
    if table.before_4:
        _confirm(deployment, table, before, ended.name, context)
        # Hive 2 would count the old files too.
        if not table.before_3 or _await_cleaner(deployment, ended, args, context):
            _recount(deployment, table, context)
        else:
            context.say("its files were not recounted, because the old ones are still there: run ANALYZE later")
    else:
        # Read these first, because the cleaner deletes their deltas and then forgets them.
        aborted = aborted_writes(deployment, table.full_name) or set()
        after = before and _listed(deployment, table)
        if ended.state == parse.UNCLEANED and _keeps_old_files(table):
            ended = replace(ended, state=OLD_FILES_KEPT)
        context.say(_outcome(ended, before, after and after.without(aborted), minor=args.minor))


def aborted_writes(deployment: Deployment, table: str) -> set[int] | None:
    """Return the IDs of a table's aborted writes, or None if no metastore of Hive 4 reports them."""
    with (
        suppress(BdopsError),
        any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(ASK_S)) as metastore,
    ):
        return None if metastore.before_4 else metastore.aborted_write_ids(table)
    return None


def _outcome(ended: Compaction, before: Folder | None, after: Folder | None, *, minor: bool) -> str:
    """Describe the result on Hive 4, which merges nothing after an open write.

    Raises OperationFailed if none merged.
    """
    left = compaction.left_behind(before, after, minor=minor) if before and after else 0
    is_unchanged = before and after and not compaction.has_merged(before, after)
    if left and is_unchanged:
        raise OperationFailed(f"Hive has merged none of the {plural(left, 'delta')}", where=ended.name, hint=HELD_BACK)
    if ended.state == "refused":
        unseen = "" if after else ", or an open write holds them back: its directory was not listed"
        return f"{ended.name} is left as it is: Hive finds too few files to merge{unseen}"
    text = f"{ended.name} has nothing to merge now" if is_unchanged else f"{ended.name} is compacted"
    if left:
        text += f", except for {plural(left, 'delta')}: Hive merges none behind an open write"
    if ended.state == OLD_FILES_KEPT:
        return f"{text}. Its old files stay, as it has the property `no_cleanup`"
    return text + ". Hive deletes the old files once nobody reads them" * (ended.state == parse.UNCLEANED)


def _await_cleaner(deployment: Deployment, ended: Compaction, args: Compact, context: ActionContext) -> bool:
    """Wait up to CLEANER_S, and return whether the old files were deleted."""
    until = time.monotonic() + CLEANER_S
    while ended.state == parse.UNCLEANED and time.monotonic() < until:
        context.waiting(f"the cleaner, after the {ended.kind} compaction {ended.id}")
        context.wait(POLL_INTERVAL_S)
        ended = _wait_for_end(deployment, ended.id, args, context)
    return ended.state != parse.UNCLEANED


def _listed(deployment: Deployment, table: Table) -> Folder | None:
    with (
        suppress(BdopsError),
        any_server(with_role(deployment, SERVER), timeout_s=request_timeout(collect.ANSWER_S)) as server,
    ):
        return collect.with_last_folder(server, table)[1]
    return None


def _confirm(deployment: Deployment, table: Table, before: Folder | None, name: str, context: ActionContext) -> None:
    """Compare the files, because Hive 3 reports success even if it did nothing."""
    if not before or not (after := _listed(deployment, table)):
        context.say(f"Hive reports {name} as compacted. Hive 3 also says so if it did nothing: check its files")
    elif compaction.has_merged(before, after):
        context.say(f"{name} is compacted. Hive deletes the old files once nobody reads them")
    elif (left := len(after.unmerged)) + after.has_base > 1:
        raise OperationFailed(
            f"Hive reports success, but it has merged none of the {left} deltas",
            where=name,
            hint=f"{HELD_BACK}. Hive 3 also skips a table with SORTED BY: write a copy of that",
        )
    else:
        context.say(f"{name} is left as it is: Hive finds too few files to merge")


def _recount(deployment: Deployment, table: Table, context: ActionContext) -> None:
    """Update the file statistics, which only Hive 4 does by itself after a compaction."""
    for part in (part for part in table.parts if statements.can_name(table, part)):
        try:
            with any_server(with_role(deployment, SERVER), timeout_s=request_timeout(collect.ANSWER_S)) as server:
                # NOSCAN marks the old row count as current, and a vendor's Hive 3 may answer count(*) with it.
                if not re.fullmatch(r"\d\.\d\.\d\d?", server.version()):
                    context.say("bdops does not recount its files on this build of Hive: run ANALYZE")
                    return
                server.execute(statements.recount_files(table, part), deadline_s=request_timeout(collect.ANSWER_S))
        except BdopsError as e:
            context.say(f"the metastore still has the old number of its files: {e.message}")


def _request(deployment: Deployment, args: Compact, context: ActionContext) -> int:
    """Request a compaction, and return its ID or that of the one that Hive already has."""
    if changed := identity.change(deployment, args.table, args.fingerprint):
        raise OperationFailed(
            f"the table is not as planned, so it is not compacted: {changed}",
            hint="End this job with `bdops jobs abort`, and run the command again.",
            code="HIVE_TABLE_CHANGED",
        )
    database, _, name = args.table.partition(".")
    request = thrift_types().CompactionRequest(database, name, args.partition, MINOR if args.minor else MAJOR)
    with any_metastore(with_role(deployment, METASTORE), timeout_s=request_timeout(ASK_S)) as metastore:
        answer = metastore.call("compact2", request)
    id: int = answer.id
    if earlier := re.search(r"already scheduled with state='([^']*)' and id=(\d+)", answer.errormessage or ""):
        id = int(earlier[2])
        context.say(f"Hive takes no new compaction while it has one: following {id}, which is '{earlier[1]}'")
    elif id < 0 or answer.state == "refused":
        raise OperationFailed(f"Hive refuses the compaction: {answer.errormessage}", where=args.table)
    return id


def _wait_for_end(deployment: Deployment, id: int, args: Compact, context: ActionContext) -> Compaction:
    """Wait until the compaction is written or had nothing to do. Raises OperationFailed for any other result."""
    metastores = with_role(deployment, METASTORE)
    queue, worker, looked_at = Rate(UNTAKEN_S), Rate(GONE_S), time.monotonic()
    timeout = ProgressTimeout("the list of compactions")
    while True:
        try:
            now = _compaction(metastores, id, args)
            if time.monotonic() - looked_at > QUEUE_EVERY_S:
                looked_at = time.monotonic()
                if now.state == "initiated":
                    _require_worker(metastores, now, queue)
                elif now.state == "working":
                    _require_living_worker(deployment, now, worker)
        except Unreachable as e:
            timeout.record(e.message)
            context.waiting(f"a metastore: {e.message}")
        else:
            timeout.record(None)
            is_needless = now.state == "refused" and NOTHING_TO_COMPACT in (now.error or "")
            if is_needless or now.state in ("succeeded", parse.UNCLEANED, OLD_FILES_KEPT):
                return now
            if now.state not in ("initiated", "working"):
                why = f"compaction {now.id} ended as '{now.state}': {now.error or 'the log of its worker says why'}"
                raise OperationFailed(why, where=now.name, hint=_failure_hint(now))
            context.waiting(f"compaction {now.id} of {now.name}: {now.state}")
        context.pause_if_due()
        context.wait(POLL_INTERVAL_S)


def _failure_hint(ended: Compaction) -> str:
    is_refused = ended.state == "refused"
    hint = (
        "Hive will refuse it again: change the table, or abort the job" if is_refused else "a resume asks for it again"
    )
    if RAW_FILES in (ended.error or ""):
        hint = (
            "it has files from LOAD DATA, or from before it was transactional. Abort the job, and compact it "
            "without --minor. If that fails too, write a copy of the table"
        )
    if not ended.error:
        hint += ". If the table is insert-only, write a copy: Hive 3.1.3 fails every compaction of those"
    if not is_refused and (known := diagnose_error(ended.error)):
        return f"{known}\nAfter that, {hint}"
    return hint


def _require_worker(metastores: Sequence[Instance], ours: Compaction, pace: Rate) -> None:
    """Raise StillRunning if the compaction's queue has not moved for UNTAKEN_S."""
    with any_metastore(metastores, timeout_s=request_timeout(ASK_S)) as metastore:
        entries = metastore.call("show_compact", thrift_types().ShowCompactRequest()).compacts
    pool, taken, at_work = queue_of(entries, ours.id)
    if pace.is_stalled(taken, at_work=at_work):
        setting = f"hive.compactor.worker.{pool}.threads" if pool != DEFAULT_POOL else cluster.WORKERS
        raise StillRunning(
            f"no worker has taken compaction {ours.id}, or another of its queue, for {format_duration(UNTAKEN_S)}",
            where=ours.name,
            hint=(
                f"It stays queued. Check that `{setting}` is above 0 on a running server, and search its log for "
                "`Worker`."
            ),
            code="HIVE_COMPACTION_UNTAKEN",
        )


def _require_living_worker(deployment: Deployment, ours: Compaction, pace: Rate) -> None:
    """Raise OperationFailed if the worker has been gone for GONE_S. Hive reports 'working' for another day."""
    state = read_state(deployment, timeout_s=request_timeout(ASK_S), readings=frozenset({"servers", "transactions"}))
    lost = waits.lost_worker(state, ours)
    oldest = state.transactions.oldest if state.transactions else ()
    # With clock skew every heartbeat looks old, but it still advances.
    heard_s = next(
        (
            transaction.heard_at.timestamp()
            for transaction in oldest
            if transaction.id == ours.transaction and transaction.heard_at
        ),
        0,
    )
    if pace.is_stalled(int(heard_s), at_work=not lost) and lost:
        raise OperationFailed(
            f"the worker of compaction {ours.id} seems to be gone. {lost.render()}",
            where=ours.name,
            hint="Wait until Hive reassigns the compaction, then resume the job.",
            code="HIVE_COMPACTION_ORPHANED",
        )


def queue_of(entries: Sequence[Any], id: int) -> tuple[str, int, bool]:
    """Return a compaction's pool, when its workers last started one (ms), and whether any is working."""
    pool = next((entry.poolName for entry in entries if entry.id == id), None) or DEFAULT_POOL
    queue = [
        entry for entry in entries if (entry.poolName or DEFAULT_POOL) == pool and entry.state not in parse.NOT_TRIED
    ]
    return pool, max((entry.start or 0 for entry in queue), default=0), any(entry.state == "working" for entry in queue)


def _compaction(metastores: Sequence[Instance], id: int, args: Compact) -> Compaction:
    with any_metastore(metastores, timeout_s=request_timeout(ASK_S)) as metastore:
        # Before Hive 4 the response lists all compactions.
        entries = metastore.call("show_compact", thrift_types().ShowCompactRequest(id)).compacts
    for reported in parse.compactions(entry for entry in entries if entry.id == id):
        # Hive 4's cleaner marks a written compaction 'refused' if it keeps the old files. A worker adds a reason.
        is_written = (
            reported.state == "refused" and not reported.error and _keeps_old_files(table_to_compact(metastores, args))
        )
        return replace(reported, state=OLD_FILES_KEPT) if is_written else reported
    raise OperationFailed(
        f"compaction {id} is gone from Hive's list. The table may have been dropped", where=args.table
    )


def _keeps_old_files(table: Table) -> bool:
    return table.no_cleanup or any(part.no_cleanup for part in table.parts)
