"""A job's journal: append-only JSON lines, each synced to disk before the action that it announces.

The format is in docs/journal.md. A crash can only truncate the last line, which is ignored on reading.
"""

from __future__ import annotations

import json
import os
import threading
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from bdops.core.redaction import redact_data
from bdops.errors import ConfigError, OperationFailed

Event = Mapping[str, Any]
"""A journal entry. `n` counts from 1, `at` is UTC in ISO 8601, and the other keys depend on the kind in `event`."""

JOURNAL_VERSION = 2
"""Each `started` event has it; an event without `version` is of version 1. A new kind of event needs a new version."""
EVENT_KINDS = frozenset({
    "started", "paused", "aborted", "done", "wave_started", "deferred", "step_started", "step_done", "step_failed",
    "reopened", "child", "gate_passed", "act_announced", "act_ended", "verified", "said", "log_fetched", "borrowed",
    "given_back", "kept", "restored", "rollback_started", "rolled_back",
})  # fmt: skip

_MESSAGES = frozenset({"text", "lines", "message", "hint", "why", "where", "command"})
"""The fields that are redacted. Names and previous settings stay exact, because a resume needs them."""


class Journal:
    """A journal that is open for appending. It is thread-safe, and the job's lock excludes other processes."""

    def __init__(self, path: Path, on_event: Callable[[Event], None] = lambda event: None) -> None:
        """Raises OperationFailed (JOURNAL_UNWRITABLE) when the file cannot be written."""
        self.path = path
        self._on_event = on_event
        self._lock = threading.Lock()
        try:
            self.events: list[Event] = list(read_journal(path))
            self._file = os.open(path, os.O_RDWR | os.O_CREAT | os.O_APPEND | os.O_CLOEXEC, 0o600)
            self._end = _whole_lines(path)
            os.ftruncate(self._file, self._end)
        except OSError as e:
            raise self._unwritable(e) from None

    def append(self, event: str, **fields: Any) -> Event:
        """Write one event and sync it to disk.

        Raises OperationFailed (JOURNAL_UNWRITABLE) on failure. The file then has no part of the event, and the action
        that it announces must not run.
        """
        with self._lock:
            entry = {"n": len(self.events) + 1, "at": datetime.now(UTC).isoformat(timespec="milliseconds")}
            entry |= {"event": event, **fields}
            entry |= redact_data({key: fields[key] for key in _MESSAGES & fields.keys()})
            line = json.dumps(entry, ensure_ascii=False, separators=(",", ":")).encode() + b"\n"
            try:
                written = 0
                while written < len(line):
                    written += os.write(self._file, line[written:])
                os.fsync(self._file)
            except OSError as e:
                # A torn line would hide what comes after it.
                os.ftruncate(self._file, self._end)
                raise self._unwritable(e) from None
            self._end += len(line)
            self.events.append(entry)
        self._on_event(entry)
        return entry

    def close(self) -> None:
        os.close(self._file)

    def _unwritable(self, error: OSError) -> OperationFailed:
        return OperationFailed(
            f"the journal cannot be written: {error.strerror}, so the job cannot continue",
            where=str(self.path),
            hint="Free disk space or repair the file system, then run `bdops jobs resume`.",
            code="JOURNAL_UNWRITABLE",
        )


def read_journal(path: Path) -> list[Event]:
    """Return a journal's events, or none if the file does not exist.

    Raises ConfigError for an invalid line (JOURNAL_DAMAGED) or one from a later release (JOURNAL_VERSION).
    """
    try:
        raw = path.read_bytes()
    except FileNotFoundError:
        return []
    events = []
    lines = raw.split(b"\n")
    # What follows the last newline was being written when its writer died.
    for number, line in enumerate(lines[:-1], start=1):
        try:
            event = json.loads(line)
            if event["n"] != number or not isinstance(event["event"], str):
                raise ValueError
        except (ValueError, TypeError, KeyError):
            raise ConfigError(
                "the journal is damaged: this line is not a valid event",
                where=f"{path}:{number}",
                hint="Find what the job left on the cluster with `bdops doctor`.",
                code="JOURNAL_DAMAGED",
            ) from None
        _require_supported(event, f"{path}:{number}")
        events.append(event)
    return events


def _require_supported(event: Event, where: str) -> None:
    """Skipping an event of a later release could repeat an action, or forget a setting that must be restored."""
    if (version := event.get("version", 1)) not in range(1, JOURNAL_VERSION + 1):
        problem = f"the journal has format version {version}, and this bdops reads versions up to {JOURNAL_VERSION}"
    elif event["event"] not in EVENT_KINDS:
        problem = f"the journal has the event {event['event']!r}, which this bdops does not know"
    else:
        return
    raise ConfigError(problem, where=where, hint="Use the bdops release that ran this job.", code="JOURNAL_VERSION")


def last_kind(path: Path | str) -> str | None:
    """Return the kind of the last event by reading only the end of the file, or None if that fails."""
    try:
        with open(path, "rb", buffering=0) as file:  # noqa: PTH123 (quicker)
            file.seek(max(0, file.seek(0, os.SEEK_END) - 4096))
            return str(json.loads(file.read().rsplit(b"\n", 2)[-2])["event"])
    except (OSError, IndexError, ValueError, TypeError, KeyError):
        return None


def _whole_lines(path: Path) -> int:
    """Return the file's size without a truncated last line."""
    return path.read_bytes().rfind(b"\n") + 1
