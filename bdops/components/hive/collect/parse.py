"""Parses the responses of Hive's servers."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import UTC, datetime
from html import unescape
from typing import Any

from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.state import Compaction, Lock, Metrics, Query, Session, Transaction, Transactions
from bdops.core.redaction import redact, redact_as_in
from bdops.logs.matcher import match_error

STAGE = "stage"
"""The key under which FrontPage adds the stage, from a query's own page, to an entry of `/api/v1/queries`."""
OPEN, ABORTED = 3, 2
"""Values of the metastore's TxnState."""
ACQUIRED, WAITING, SHARED_READ = 1, 2, 1
"""Values of the metastore's LockState and LockType."""
OLDEST_KEPT = 20
SHOWN_CHARS = 400
START_CHARS, KNOWN_CHARS, SEARCHED_CHARS = 160, 240, 20_000
"""For a long error: the characters kept of its start and of a known message, and how far that is searched for."""
_COMPACTION_KINDS = {1: "minor", 2: "major"}
"""`CompactionType` in hive_metastore.thrift."""
NOT_TRIED = ("did not initiate", "attempted")
"""The state of a table that the initiator skipped, in Hive 4 and in older versions."""
UNCLEANED = "ready for cleaning"
_OLD_POOL = re.compile(r"Old Gen|Tenured|ZHeap|ZGC Old|Shenandoah$")
_FULL_COLLECTORS = ("MarkSweepCompact", "PS MarkSweep", "G1 Old Generation")
"""The collectors that stop the JVM to collect the whole heap."""
_CAUSE = re.compile(r"Caused by: ((?:(?!Caused by: ).)*)(?:\n\s+(at [\w.$<>]+\())?")
_FRAME = re.compile(r"\s+at ([\w.$<>]+)\(")
_THROWN = re.compile(r"\b(?:[a-z]\w*\.){1,20}[A-Z]\w*(?:Exception|Error)\b(?=((?:(?!\sat [\w.$]+\().){0,400}))")


def one_line(text: str | None) -> str:
    """Return the start of a statement or error on one line, with passwords redacted."""
    return redact(" ".join((text or "")[: 8 * SHOWN_CHARS].split()))[:SHOWN_CHARS]


def root_error(text: str | None) -> str | None:
    """Return the start of an error, its last cause, and any known message between them."""
    if not text:
        return None
    text = text.strip()
    start, cause = one_line(text.partition("\n")[0]), _last_cause(text)
    if not cause and len(text) <= SHOWN_CHARS:
        return one_line(text)
    known = _known_message(text, kept=f"{start[:START_CHARS]} {cause}" if cause else start)
    return " ... ".join(filter(None, (start[:START_CHARS], known, cause))) if cause or known else start


def _last_cause(text: str) -> str:
    """Return the last cause with the frame that threw it. Tez may omit `Caused by`."""
    if causes := _CAUSE.findall(text):
        cause, *places = _FRAME.split(" ".join(causes[-1]), maxsplit=1)
        return f"{one_line(cause)} at {places[0]}" if places else one_line(cause)
    thrown = list(_THROWN.finditer(text[:SEARCHED_CHARS])) if len(text) > SHOWN_CHARS else []
    return one_line(thrown[-1][0] + thrown[-1][1]) if thrown and thrown[-1].start() > START_CHARS else ""


def _known_message(text: str, *, kept: str) -> str:
    known = match_error(text[:SEARCHED_CHARS], LOG_RULES)
    if not known or known.matching_lines(kept):
        return ""
    lines = (*known.matching_lines(text[:SEARCHED_CHARS]), *text[:SEARCHED_CHARS].splitlines())
    line = redact(next((line for line in lines if any(mark in line for mark in known.contains)), ""))
    at = max(line.find(mark) for mark in known.contains)
    # Keep a few whole words before the match, because they often name the file or the container.
    before = line[max(at - 80, 0) : at].partition(" ")[2] if at > 80 else line[:at]
    return one_line(before + _FRAME.split(line[at:], maxsplit=1)[0])[:KNOWN_CHARS]


def from_millis(ms: int | None) -> datetime | None:
    return datetime.fromtimestamp(ms / 1000, UTC) if ms and ms > 0 else None


def conf(page: str, keys: Iterable[str]) -> dict[str, str]:
    """Extract these settings from the XML of `/conf`."""
    matches = {key: re.search(rf"<name>{re.escape(key)}</name>\s*<value>([^<]*)<", page) for key in keys}
    return {key: unescape(value[1]) for key, value in matches.items() if value}


def metrics(page: Mapping[str, Any]) -> Metrics:
    """Parse `/jmx`. Hive creates a counter on first use, so with metrics enabled a missing one is 0."""
    beans = {bean["name"]: bean for bean in page["beans"]}
    own = {re.sub(r".*name=([^,]*).*", r"\1", name): b for name, b in beans.items() if name.startswith("metrics:")}

    def count(name: str) -> int | None:
        return own.get(name, {}).get("Count", 0) if own else None

    def lately(name: str) -> int | None:
        # A new meter extrapolates its first five seconds to five minutes, so one event looks like sixty.
        meter = own.get(name, {})
        by_rate = round(meter.get("FiveMinuteRate", 0) * 300)
        return min(by_rate, meter.get("Count", by_rate)) if own else None

    return replace(
        _jvm_metrics(beans),
        connections=count("open_connections"),
        open_sessions=own.get("hs2_open_sessions", {}).get("Value"),
        waiting_to_compile=count("waiting_compile_ops"),
        waiting_for_a_thread=own.get("exec_async_queue_size", {}).get("Value"),
        failed=lately("hs2_failed_queries"),
        succeeded=lately("hs2_succeeded_queries"),
    )


def _jvm_metrics(beans: Mapping[str, Mapping[str, Any]]) -> Metrics:
    old: Mapping[str, Any] = next(
        (b for name, b in beans.items() if "type=MemoryPool" in name and _OLD_POOL.search(b["Name"])), {}
    )
    left = old.get("CollectionUsage") or {}
    collectors = [b for name, b in beans.items() if "type=GarbageCollector" in name]
    pauses = [b["CollectionTime"] for b in collectors if not re.search("Cycles|G1 Concurrent", b["Name"])]
    runtime = beans.get("java.lang:type=Runtime", {})
    uptime_ms = runtime.get("Uptime")
    system = beans.get("java.lang:type=OperatingSystem", {})
    full: Mapping[str, Any] = next((b for b in collectors if b["Name"] in _FULL_COLLECTORS), {})
    last = full.get("LastGcInfo") or {}
    return Metrics(
        full_collections=full.get("CollectionCount"),
        last_full_s=last["duration"] / 1000 if last else None,
        since_full_s=max(0, uptime_ms - last["endTime"]) / 1000 if last and uptime_ms is not None else None,
        has_g1=full.get("Name") == "G1 Old Generation",
        process=f"{runtime['Name']} {runtime['StartTime']}" if {"Name", "StartTime"} <= runtime.keys() else None,
        open_files=system.get("OpenFileDescriptorCount"),
        max_open_files=system.get("MaxFileDescriptorCount"),
        uptime_s=None if uptime_ms is None else uptime_ms / 1000,
        old_used_bytes=left.get("used"),
        old_max_bytes=most if (most := old.get("Usage", {}).get("max", -1)) > 0 else None,
        gc_s=sum(pauses) / 1000 if pauses else None,
    )


def with_gc_now(first: Metrics, second: Metrics) -> Metrics:
    """Add the pause rate between two readings of one JVM to the first. A single collection gives no rate."""
    passed_s = (second.uptime_s or 0) - (first.uptime_s or 0)
    if passed_s <= 0 or (second.full_collections or 0) - (first.full_collections or 0) < 2:
        return first
    return replace(first, gc_now_s=round(min(60, 60 * ((second.gc_s or 0) - (first.gc_s or 0)) / passed_s), 1))


def sessions(page: Sequence[Mapping[str, Any]]) -> tuple[Session, ...]:
    """Parse `/api/v1/sessions`."""
    return tuple(
        Session(
            id=entry["sessionId"],
            user=entry.get("username"),
            address=entry.get("ipAddress"),
            operations=entry.get("operationCount"),
            age_s=entry.get("activeTime"),
            idle_s=entry.get("idleTime"),
        )
        for entry in page
    )


def _runtime_s(query: Mapping[str, Any]) -> float | None:
    """Return the runtime, or None for a query that ended before it ran, which Hive measures from 1970."""
    ms = query.get("runtime")
    return ms / 1000 if ms is not None and 0 <= ms <= (query.get("elapsedTime") or 0) else None


def _with_closed_comments(sql: str) -> str:
    """Turn leading `--` comments into a block comment, because on one line they would hide the statement."""
    start = re.match(r"(?:\s*--.*\n)+", sql[: 8 * SHOWN_CHARS])
    return f"/* {redact(start[0]).replace('*', '.')} */ {sql[start.end() :]}" if start else sql


def queries(page: Sequence[Mapping[str, Any]]) -> tuple[Query, ...]:
    """Parse `/api/v1/queries`. A statement that has not begun to compile has only an operation ID."""
    return tuple(
        Query(
            id=shown.get("queryId") or entry["operationId"],
            state=entry["state"],
            user=entry.get("userName"),
            sql=one_line(_with_closed_comments(shown.get("queryString") or "")),
            elapsed_s=None if entry.get("elapsedTime") is None else entry["elapsedTime"] / 1000,
            ended_at=from_millis(entry.get("endTime")),
            error=root_error(redact_as_in(shown.get("errorMessage") or "", shown.get("queryString") or "")),
            session=entry.get("sessionId"),
            runtime_s=_runtime_s(entry),
            operation=entry.get("operationId"),
            stage=("executing" if shown.get("taskDisplays") else entry.get(STAGE))
            if entry["state"] == "RUNNING"
            else None,
        )
        for entry in page
        for shown in [{k: v for k, v in (entry.get("queryDisplay") or {}).items() if v != "UNKNOWN"}]
    )


def transactions(answer: Any) -> Transactions:
    """Parse `get_open_txns_info`, which also lists aborted transactions."""
    still_open = sorted((txn for txn in answer.open_txns if txn.state == OPEN), key=lambda item: item.id)
    return Transactions(
        newest_id=answer.txn_high_water_mark,
        open=len(still_open),
        aborted=sum(txn.state == ABORTED for txn in answer.open_txns),
        oldest=tuple(
            Transaction(
                id=entry.id,
                user=entry.user,
                host=entry.hostname,
                started_at=from_millis(entry.startedTime),
                heard_at=from_millis(entry.lastHeartbeatTime),
            )
            for entry in still_open[:OLDEST_KEPT]
        ),
    )


def locks(entries: Iterable[Any] | None) -> tuple[Lock, ...]:
    """Parse `show_locks`, and merge its per-partition entries into one for each lock and table."""
    parsed = (
        Lock(
            id=entry.lockid,
            table=".".join(filter(None, (entry.dbname, entry.tablename))),
            waits=entry.state == WAITING,
            only_reads=entry.type == SHARED_READ,
            user=entry.user,
            host=entry.hostname,
            transaction=entry.txnid or None,
            acquired_at=from_millis(entry.acquiredat),
            heard_at=None if entry.txnid else from_millis(entry.lastheartbeat),
            blocked_by=entry.blockedByExtId or None,
            query=entry.agentInfo if re.fullmatch(r"[\w.@-]+_\d{14}_[\w-]+", entry.agentInfo or "") else None,
        )
        for entry in entries or ()
        if entry.state in (ACQUIRED, WAITING)
    )
    # The last entry wins, so sort writers and entries that name their blocker to the end.
    ranked = sorted(parsed, key=lambda lock: (lock.id, lock.blocked_by is not None, not lock.only_reads))
    return tuple({(lock.id, lock.table): lock for lock in ranked}.values())


def compactions(entries: Iterable[Any]) -> tuple[Compaction, ...]:
    """Parse `show_compact`, and keep the newest compaction of each table or partition."""
    history = defaultdict(list)
    for entry in sorted(entries, key=lambda entry: -(entry.id or 0)):
        history[f"{entry.dbname}.{entry.tablename}", entry.partitionname].append(entry)
    parsed = []
    for (table, partition), (newest, *earlier) in history.items():
        tried = [entry for entry in (newest, *earlier) if entry.state not in NOT_TRIED]
        failed = tried[: next((n for n, entry in enumerate(tried) if entry.state != "failed"), len(tried))]
        uncleaned = (
            from_millis(entry.start) or from_millis(entry.enqueueTime) for entry in tried if entry.state == UNCLEANED
        )
        ends = (entry.nextTxnId for entry in tried if entry.state == UNCLEANED)
        parsed.append(
            Compaction(
                id=newest.id or 0,
                table=table,
                partition=partition,
                state=newest.state,
                queued_at=from_millis(newest.enqueueTime),
                started_at=from_millis(newest.start),
                uncleaned_since=min(filter(None, uncleaned), default=None),
                cleaned_after=min(filter(None, ends), default=None),
                kind=_COMPACTION_KINDS.get((tried[0] if tried else newest).type),
                worker=(newest.workerid or None) if newest.state == "working" else None,
                transaction=(newest.txnId or None) if newest.state == "working" else None,
                failures=len(failed),
                error=root_error((failed[0] if failed else newest).errorMessage),
            )
        )
    return tuple(parsed)
