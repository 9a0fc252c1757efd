"""Maps Elasticsearch's messages about a shard copy that failed to start to advice."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence

from bdops.checks.advice import Advice, Hint
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import Shard
from bdops.logs.check import rule_hint
from bdops.logs.matcher import find_rule

_FILES_MISSING = Advice("es.shard_failure.files_missing")
_CAUSES = (
    (
        r"node\.lock|environment is not locked|changed by an external force|Stale (?:NFS )?file handle",
        Advice("es.shard_failure.data_path_changed"),
    ),
    (r"[Ll]ock held by another program", Advice("es.shard_failure.locked_by_other_process")),
    (
        r"failed to create shard.*(?:IndexNotFound|no such index)|not all required shards of index",
        Advice("es.shard_failure.resize_source"),
    ),
    (r"Rejecting stale metadata checkpoint", Advice("es.shard_failure.stale_checkpoint")),
    (r"cannot change field .* to inconsistent", Advice("es.shard_failure.inconsistent_field")),
    (r"does not match global checkpoint", Advice("es.shard_failure.closed_before_flush")),
    (r"No space left|disk usage exceeded|quota exceeded", Advice("es.shard_failure.disk_full")),
    (r"Data too large|CircuitBreaking|OutOfMemory", Advice("es.shard_failure.heap_full")),
    (r"Too many open files in system", Advice("es.shard_failure.host_file_limit")),
    (r"Too many open files", Advice("es.shard_failure.process_file_limit")),
    (
        r"Read-only file system|Input/output error|Structure needs cleaning|Remote I/O error",
        Advice("es.shard_failure.disk_error"),
    ),
    (
        r"synonym|stopword|reading file|IOException while reading|user_?dict|NoSuchFile[^]]*/(?:config|etc)/",
        Advice("es.shard_failure.analyzer_file"),
    ),
    (
        (
            r"(?:[Uu]nknown|failed to find) .*(?:tokenizer|analyzer|filter)|(?:tokenizer|analyzer|filter) type \["
            r"|No handler for|SPI class"
        ),
        Advice("es.shard_failure.plugin_missing"),
    ),
    (r"AccessDenied|Permission denied", Advice("es.shard_failure.permission_denied")),
    (r"number of documents in the index can", Advice("es.shard_failure.document_limit")),
    (
        r"IndexFormatTooOld|minimum compatible version|was created with version",
        Advice("es.shard_failure.index_too_old"),
    ),
    (
        r"SnapshotMissing|RepositoryMissing|repository_missing|missing repository",
        Advice("es.shard_failure.snapshot_missing"),
    ),
    (r"no segments\*|should exist, but doesn't|NoSuchFile|FileNotFound", _FILES_MISSING),
    (r"translog is already closed", Advice("es.shard_failure.translog_closed")),
    (r"no activity after \[", Advice("es.shard_failure.recovery_timeout")),
    (
        r"ConnectTransport|NodeDisconnected|NodeNotConnected|ReceiveTimeout|NodeClosed|Connection reset",
        Advice("es.shard_failure.connection_lost"),
    ),
    (r"lock already held for \[[^\]]*\] with age \[\d{7,}ms\]", Advice("es.shard_failure.lock_stuck")),
    (r"[Ss]hard ?[Ll]ock|LockObtain", Advice("es.shard_failure.lock_busy")),
)
"""The first pattern that matches wins."""
_RESTORE_CAUSES = (
    (r"FileAlreadyExists", Advice("es.shard_failure.restore_leftovers")),
    (r"[Cc]orrupt|checksum", Advice("es.shard_failure.snapshot_corrupt")),
    (
        r"NoSuchFile|FileNotFound|NoSuchKey|failed to read shard snapshot",
        Advice("es.shard_failure.snapshot_file_missing"),
    ),
)
"""In a restore, these messages are about the repository and not about the node's disk."""


def failure_details(shard: Shard) -> str:
    return (shard.unassigned.details if shard.unassigned else shard.failed_start) or ""


def is_restore_failure(shard: Shard) -> bool:
    return (
        shard.unassigned is not None and re.search(r"RestoreFailed|restore failed", failure_details(shard)) is not None
    )


def match_shard_failure(shards: Iterable[Shard]) -> Advice | None:
    """Return the advice for the first of these copies whose failure is known."""
    for shard in shards:
        causes = (*_RESTORE_CAUSES, *_CAUSES) if is_restore_failure(shard) else _CAUSES
        advice = next((advice for pattern, advice in causes if re.search(pattern, failure_details(shard))), None)
        if advice is _FILES_MISSING and shard.primary:
            return Advice("es.shard_failure.primary_files_missing")
        if advice:
            return advice
    return None


def diagnose_shard_failure(shards: Sequence[Shard]) -> Advice | Hint | None:
    """Match the failures, and fall back to the log rules: the master quotes the node's own log message."""
    if advice := match_shard_failure(shards):
        return advice
    match = find_rule(map(failure_details, shards), LOG_RULES.group("shards")) if shards else None
    return rule_hint(match[0]) if match else None
