"""The check history: a SQLite file in the user's state directory, limited in age and size.

Several processes can record at once, and readers never block them (write-ahead log). Only the owner can read the file.
"""

from __future__ import annotations

import json
import math
import os
import sqlite3
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

from bdops.checks.model import CheckResult, Severity
from bdops.core.redaction import redact_data
from bdops.core.shell import command
from bdops.diagnosis.attributes import Attributes, Difference, RecordedAttributes, differences
from bdops.diagnosis.changes import Sample, Series, sample_of
from bdops.diagnosis.trends import Recorded, thinned
from bdops.errors import ConfigError, OperationFailed

KEPT_FOR = timedelta(days=35)
DAY_S = 86400.0
MAX_BYTES = 256 * 1024 * 1024
BUSY_TIMEOUT_S = 10.0

_RESULTS = """
CREATE TABLE series (id INTEGER PRIMARY KEY, subject TEXT NOT NULL, code TEXT NOT NULL, UNIQUE (subject, code));
CREATE TABLE result (
    series INTEGER NOT NULL, at REAL NOT NULL, severity TEXT NOT NULL, objects TEXT NOT NULL, summary TEXT NOT NULL,
    PRIMARY KEY (series, at)
) WITHOUT ROWID;
CREATE INDEX result_at ON result (at);
CREATE TABLE metric (
    id INTEGER PRIMARY KEY, series INTEGER NOT NULL, name TEXT NOT NULL, unit TEXT NOT NULL, UNIQUE (series, name, unit)
);
CREATE TABLE value (
    metric INTEGER NOT NULL, at REAL NOT NULL, value REAL NOT NULL, PRIMARY KEY (metric, at)
) WITHOUT ROWID;
CREATE INDEX value_at ON value (at);
"""
# Only the latest attributes and each difference are stored, so that 10,000 topics are not written in every run.
_TRAITS = """
CREATE TABLE seen (
    subject TEXT NOT NULL, kind TEXT NOT NULL, owner TEXT NOT NULL, first_at REAL NOT NULL, at REAL NOT NULL,
    traits TEXT NOT NULL, PRIMARY KEY (subject, kind, owner)
);
CREATE TABLE difference (
    subject TEXT NOT NULL, kind TEXT NOT NULL, owner TEXT NOT NULL, name TEXT NOT NULL, old TEXT, new TEXT,
    not_before REAL NOT NULL, at REAL NOT NULL
);
CREATE INDEX difference_at ON difference (at);
"""
_FORMATS = (_RESULTS, _TRAITS)
"""What each format adds to the one before it."""
SCHEMA_VERSION = len(_FORMATS)


class History:
    """The history file. Every method raises ConfigError if the file is damaged or has a newer format."""

    def __init__(self, file: Path) -> None:
        self.file = file

    def record(
        self, results: Sequence[CheckResult], at: datetime, attributes: Mapping[str, Iterable[Attributes]] | None = None
    ) -> None:
        """Add a run with the attributes of its subjects, and prune. Raises OperationFailed."""
        results = redact_data(tuple(results))
        try:
            # SQLite gives its log and index the permissions of the file.
            os.close(os.open(self.file, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW | os.O_CLOEXEC, 0o600))
        except OSError as e:
            raise self._unwritable(e.strerror or str(e)) from None
        with self._opened() as db:
            moment = at.timestamp()
            db.execute("BEGIN IMMEDIATE")
            for result in results:
                self._add(db, result, moment, at)
            for subject, current in (attributes or {}).items():
                _add_attributes(db, subject, redact_data(tuple(current)), at)
            _drop_before(db, _expired_before(db, moment))
            db.execute("COMMIT")
            while _used_bytes(db) > MAX_BYTES and (cut := _tenth(db, moment)) is not None:
                db.execute("BEGIN IMMEDIATE")
                _drop_before(db, cut)
                db.execute("COMMIT")
            db.execute("PRAGMA incremental_vacuum").fetchall()

    def series(self, subjects: Collection[str], since: datetime) -> tuple[Series, ...]:
        """Return each check's samples from the last run at or before `since`, the oldest first."""
        if not self.file.exists():
            return ()
        with self._opened() as db:
            samples: dict[tuple[str, str], list[Sample]] = defaultdict(list)
            for number, subject, code in _series_of(db, subjects):
                rows = db.execute(
                    "SELECT at, severity, objects, summary FROM result WHERE series = ?1 AND at >= "
                    "coalesce((SELECT max(at) FROM result WHERE series = ?1 AND at <= ?2), ?2) ORDER BY at",
                    (number, since.timestamp()),
                )
                for at, severity, objects, summary in rows:
                    values = {name: Severity(word) for name, word in json.loads(objects).items()}
                    samples[subject, code].append(Sample(_moment(at), Severity(severity), values, summary))
        return tuple(Series(subject, code, tuple(values)) for (subject, code), values in samples.items())

    def metrics(self, subjects: Collection[str], since: datetime) -> tuple[Recorded, ...]:
        """Return each metric's values since a time, the oldest first. Long series are thinned."""
        if not self.file.exists():
            return ()
        with self._opened() as db:
            recorded = []
            for series, subject, code in _series_of(db, subjects):
                for metric, name, unit in db.execute("SELECT id, name, unit FROM metric WHERE series = ?", (series,)):
                    points = db.execute(
                        "SELECT at, value FROM value WHERE metric = ? AND at >= ? ORDER BY at",
                        (metric, since.timestamp()),
                    ).fetchall()
                    recorded.append(Recorded(subject, code, name, unit, tuple(thinned(points))))
        return tuple(recorded)

    def seen(self, subject: str) -> tuple[RecordedAttributes, ...]:
        """Return a subject's attributes as they were last recorded."""
        if not self.file.exists():
            return ()
        with self._opened() as db:
            return _seen(db, subject)

    def differences(self, subject: str, since: datetime) -> tuple[Difference, ...]:
        """Return the changes of a subject's attributes since a time, the oldest first."""
        if not self.file.exists():
            return ()
        with self._opened() as db:
            rows = db.execute(
                "SELECT kind, owner, name, old, new, not_before, at FROM difference WHERE subject = ? AND at >= ? "
                "ORDER BY at",
                (subject, since.timestamp()),
            ).fetchall()
        return tuple(
            Difference(k, o, n, old, new, _moment(first), _moment(at)) for k, o, n, old, new, first, at in rows
        )

    def _add(self, db: sqlite3.Connection, result: CheckResult, moment: float, at: datetime) -> None:
        db.execute("INSERT OR IGNORE INTO series (subject, code) VALUES (?, ?)", (result.subject, result.code))
        (series,) = db.execute(
            "SELECT id FROM series WHERE subject = ? AND code = ?", (result.subject, result.code)
        ).fetchone()
        sample = sample_of(result, at)
        objects = json.dumps({name: severity.value for name, severity in sample.objects.items()}, separators=(",", ":"))
        db.execute(
            "INSERT OR REPLACE INTO result VALUES (?, ?, ?, ?, ?)",
            (series, moment, sample.severity.value, objects, sample.summary),
        )
        for metric in (m for m in result.metrics if math.isfinite(m.value)):
            db.execute("INSERT OR IGNORE INTO metric (series, name, unit) VALUES (?, ?, ?)",
                       (series, metric.name, metric.unit))  # fmt: skip
            db.execute(
                "INSERT OR REPLACE INTO value SELECT id, ?, ? FROM metric WHERE series = ? AND name = ? AND unit = ?",
                (moment, metric.value, series, metric.name, metric.unit),
            )

    @contextmanager
    def _opened(self) -> Iterator[sqlite3.Connection]:
        try:
            with closing(sqlite3.connect(self.file, timeout=BUSY_TIMEOUT_S, isolation_level=None)) as db:
                self._prepare(db)
                yield db
        except sqlite3.OperationalError as e:
            raise self._unwritable(str(e)) from None
        except (sqlite3.DatabaseError, ValueError) as e:
            raise ConfigError(
                f"the recorded history is damaged: {e}",
                where=str(self.file),
                hint=f"Start a new history with `{command('mv', self.file, f'{self.file}.damaged')}`.",
                code="HISTORY_DAMAGED",
            ) from None

    def _prepare(self, db: sqlite3.Connection) -> None:
        (version,) = db.execute("PRAGMA user_version").fetchone()
        if version > SCHEMA_VERSION:
            raise ConfigError(
                f"the recorded history has format {version}, but this bdops supports only {SCHEMA_VERSION}",
                where=str(self.file),
                hint="Upgrade bdops, or set BDOPS_STATE_DIR to another directory.",
                code="HISTORY_NEWER",
            )
        if version == 0:
            # Before the first table and outside of a transaction, or it has no effect.
            db.execute("PRAGMA auto_vacuum = INCREMENTAL")
            db.execute("PRAGMA journal_mode = WAL").fetchall()
        if version < SCHEMA_VERSION:
            db.execute("BEGIN IMMEDIATE")
            (version,) = db.execute("PRAGMA user_version").fetchone()  # another process may have been first
            for number, added in enumerate(_FORMATS[version:], start=version + 1):
                for statement in filter(str.strip, added.split(";")):
                    db.execute(statement)
                db.execute(f"PRAGMA user_version = {number}")
            db.execute("COMMIT")

    def _unwritable(self, why: str) -> OperationFailed:
        return OperationFailed(
            f"the history cannot be used: {why}",
            where=str(self.file),
            hint="Free disk space, or set BDOPS_STATE_DIR to another directory.",
            code="HISTORY_UNWRITABLE",
        )


def _series_of(db: sqlite3.Connection, subjects: Collection[str]) -> list[tuple[int, str, str]]:
    rows = db.execute("SELECT id, subject, code FROM series ORDER BY id").fetchall()
    return [row for row in rows if row[1] in subjects]


def _moment(seconds: float) -> datetime:
    return datetime.fromtimestamp(seconds, UTC)


def _seen(db: sqlite3.Connection, subject: str) -> tuple[RecordedAttributes, ...]:
    rows = db.execute("SELECT kind, owner, traits, first_at, at FROM seen WHERE subject = ?", (subject,))
    return tuple(
        RecordedAttributes(Attributes(k, o, json.loads(text)), _moment(first), _moment(at))
        for k, o, text, first, at in rows
    )


def _add_attributes(db: sqlite3.Connection, subject: str, attributes: Sequence[Attributes], at: datetime) -> None:
    """Record attributes and their differences. A run that started before the last recorded run changes nothing."""
    moment = at.timestamp()
    # No run takes a day. Such attributes were recorded by a wrong clock, and would hide all changes until their date.
    db.execute(
        "UPDATE seen SET at = ?2, first_at = min(first_at, ?2) WHERE subject = ?1 AND at > ?3",
        (subject, moment - 1, moment + DAY_S),
    )
    db.executemany(
        "INSERT INTO difference VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
        [
            (subject, d.kind, d.owner, d.name, d.old, d.new, d.not_before.timestamp(), moment)
            for d in differences(_seen(db, subject), attributes, at)
        ],
    )
    rows = [(subject, t.kind, t.owner, moment, json.dumps(dict(t.values), separators=(",", ":"))) for t in attributes]
    db.executemany("INSERT OR IGNORE INTO seen VALUES (?1, ?2, ?3, ?4, ?4, ?5)", rows)
    db.executemany(
        "UPDATE seen SET at = ?4, traits = ?5 WHERE subject = ?1 AND kind = ?2 AND owner = ?3 AND at < ?4", rows
    )


def _expired_before(db: sqlite3.Connection, moment: float) -> float:
    """Return the time before which results are too old.

    Only days with results count, so a clock that jumps ahead by any amount costs one day of the history.
    """
    day_start = moment // DAY_S * DAY_S
    for _ in range(KEPT_FOR.days):
        (earlier,) = db.execute("SELECT max(at) FROM result WHERE at < ?", (day_start,)).fetchone()
        if earlier is None:
            return -math.inf
        day_start = earlier // DAY_S * DAY_S
    return day_start


def _drop_before(db: sqlite3.Connection, moment: float) -> None:
    db.execute("DELETE FROM difference WHERE at < ?", (moment,))
    db.execute("DELETE FROM seen WHERE at < ?", (moment,))
    db.execute("DELETE FROM value WHERE at < ?", (moment,))
    db.execute("DELETE FROM result WHERE at < ?", (moment,))
    db.execute("DELETE FROM metric WHERE NOT EXISTS (SELECT 1 FROM value WHERE metric = metric.id)")
    db.execute("DELETE FROM series WHERE NOT EXISTS (SELECT 1 FROM result WHERE series = series.id)")


def _used_bytes(db: sqlite3.Connection) -> int:
    pages, free, size = (
        db.execute(f"PRAGMA {name}").fetchone()[0] for name in ("page_count", "freelist_count", "page_size")
    )
    return int((pages - free) * size)


def _tenth(db: sqlite3.Connection, moment: float) -> float | None:
    """Return the time before which the oldest tenth of the runs lies; None if no run is older than `moment`."""
    runs = [at for (at,) in db.execute("SELECT DISTINCT at FROM result WHERE at <= ? ORDER BY at", (moment,))]
    return float(runs[max(1, len(runs) // 10)]) if len(runs) > 1 else None
