"""Stores snapshots as files in a directory, each with its record: `NAME.json` describes `NAME.SUFFIX`.

A file has a temporary name until it is complete and synced. A file without a record does not count. A record whose file
is missing or has another size counts as failed, but a read error raises. The directory may be shared: the files of
other components and clusters are never overwritten.
"""

from __future__ import annotations

import errno
import hashlib
import json
import os
import re
import shutil
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass, replace
from datetime import UTC, datetime
from io import RawIOBase
from pathlib import Path
from typing import Any

from bdops.core.plan import Step
from bdops.core.redaction import redact
from bdops.core.step_arguments import from_json, step_arguments
from bdops.errors import BdopsError, ConfigError, OperationFailed, StepBlocked, UsageError
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending
from bdops.registry import settings
from bdops.snapshots import claims, temp_server
from bdops.snapshots.arguments import CreateArgs, MarkArgs, SnapshotArgs, TempServerArgs
from bdops.snapshots.record import (
    CLEAN_UP,
    MARK,
    SnapshotRecord,
    mark_progress,
    next_sequence,
    snapshot_action,
    with_mark,
)
from bdops.snapshots.targets import require_as_planned
from bdops.storage.atomic import PARTIAL, RANDOM_BYTES, atomic_replace, partial_file_target, sync_folder

FORMAT, VERSION = "bdops_backup", 1
"""The key of a record's format version, and the version that this bdops reads and writes."""
FILE, SHA256 = "file", "sha256"
"""Keys of a record's `state`: the name and the digest of its file."""

CHUNK_BYTES = 1 << 20
_NAME = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_-]{0,199}")
_TIMES = ("taken_at", "proved_at", "failed_drill_at")


def validate_name(name: str) -> str:
    """Return the name, or raise UsageError. Dots are not allowed, so that `NAME.*` belongs to one snapshot."""
    if not _NAME.fullmatch(name):
        raise UsageError(f"--name {name}: use at most 200 letters, digits, - and _")
    return name


class HashingReader:
    """A file that is hashed as it is read."""

    def __init__(self, source: RawIOBase) -> None:
        self._source = source
        self._digest = hashlib.sha256()

    def read(self, size: int = -1, /) -> bytes:

        part = self._source.read(size) or b""
        self._digest.update(part)
        return part

    def sha256(self) -> str:
        """Return the digest of the bytes read so far."""
        return self._digest.hexdigest()


@dataclass(frozen=True, slots=True)
class SnapshotDirectory:
    """The snapshots of one component of one cluster in a directory. Other snapshots there are ignored."""

    folder: Path
    component: str
    cluster: str

    @property
    def _suffixes(self) -> tuple[str, ...]:
        """The suffixes that identify this component's files in a shared directory."""
        return settings(self.component).snapshot_files

    # -- reading -----------------------------------------------------------------------------------------------

    def records(self) -> tuple[SnapshotRecord, ...]:
        """Return all records by name. A missing directory has none. Raises BdopsError if it cannot be read."""
        try:
            names = sorted(p.name for p in self.folder.iterdir() if p.suffix == ".json" and p.name[0] != ".")
        except FileNotFoundError:
            return ()
        except OSError as e:
            raise self._error(e, "read", "DESTINATION_UNREADABLE") from None
        return tuple(r for name in names if (r := self._record(name)) is not None)

    def _record(self, name: str) -> SnapshotRecord | None:
        file, id = self.folder / name, name.removesuffix(".json")
        try:
            text = file.read_bytes()
            modified = datetime.fromtimestamp(file.stat().st_mtime).astimezone()
            body = json.loads(text)
            if not isinstance(body, dict) or FORMAT not in body:
                return None
            version = body[FORMAT]
            ours = {"component": self.component, "cluster": self.cluster}
            if any(body.get(key, value) != value for key, value in ours.items()):
                return None
            if version != VERSION:
                why = f"its record {name} has format {version}, and this bdops reads format {VERSION}"
                return self._unknown(id, modified, why, ours=True)
            return self._with_file_status(_from_json(body, id, str(self.folder)))
        except FileNotFoundError:
            return None  # deleted meanwhile
        except OSError as e:
            raise self._error(e, "read", "DESTINATION_UNREADABLE") from None
        except (ValueError, RecursionError) as e:
            if not self.named(id):
                return None  # somebody else's file
            return self._unknown(id, modified, f"its record {name} is damaged: {e}", ours=FORMAT.encode() in text)

    def _unknown(self, id: str, modified: datetime, why: str, *, ours: bool) -> SnapshotRecord:
        data = self.named(id)
        return SnapshotRecord(
            id=id,
            destination=str(self.folder),
            what=(),
            taken_at=modified,
            status="unknown",
            by="bdops" if ours else None,
            error=why,
            state={FILE: data[0].name} if len(data) == 1 else {},
        )

    def _with_file_status(self, record: SnapshotRecord) -> SnapshotRecord:
        """Mark the record as failed if its file is missing or has another size."""
        if not record.good or FILE not in record.state:
            return record
        try:
            size = self.file_of(record).stat().st_size
        except FileNotFoundError:
            return replace(record, status="failed", error=f"its file {record.state[FILE]} is gone")
        if size != record.size_bytes:
            why = f"its file {record.state[FILE]} has {size} bytes, and had {record.size_bytes}"
            return replace(record, status="failed", error=why)
        return record

    def find(self, id: str) -> SnapshotRecord | None:
        return self._record(f"{id}.json")

    def existing(self, id: str) -> SnapshotRecord:
        """Return a good snapshot's record. Raises OperationFailed if it is missing or not good."""
        record = self.find(id)
        if record is None:
            raise OperationFailed(f"{id} is gone: somebody deleted it", where=str(self.folder), code="BACKUP_GONE")
        if not record.good:
            raise OperationFailed(f"{id} is {record.status}: {record.error}", where=str(self.folder))
        return record

    def file_of(self, record: SnapshotRecord) -> Path:
        return self.folder / str(record.state[FILE])

    def named(self, id: str) -> list[Path]:
        """Return the files that are named like this snapshot's data, whoever wrote them."""
        return [file for suffix in self._suffixes if os.path.lexists(file := self.folder / f"{id}{suffix}")]

    def _is_foreign(self, file: Path) -> bool:
        """Return whether the file is named like a snapshot's data, but bdops did not write it."""
        if file not in self.named(id := file.name.partition(".")[0]):
            return False
        record = self.find(id)
        return not (record and record.state.get(FILE) == file.name) and not claims.is_claimed(file)

    def files_of(self, id: str) -> list[Path]:
        """Return a snapshot's own files, including partial ones, with its record first."""
        names = [f"{id}{suffix}" for suffix in (".json", *self._suffixes)]
        try:
            entries = [] if self._belongs_to_another(id) else list(self.folder.iterdir())
        except (FileNotFoundError, NotADirectoryError):
            return []
        except OSError as e:
            raise self._error(e, "read", "DESTINATION_UNREADABLE") from None
        own = (
            file
            for file in entries
            if (partial_file_target(file.name) or file.name) in names and not self._is_foreign(file)
        )
        return sorted(own, key=lambda file: (file.name != names[0], bool(partial_file_target(file.name)), file.name))

    def strays(self) -> tuple[str, ...]:
        """Return the snapshot files without a record, such as those that a killed job left."""
        try:
            names = [p.name for p in self.folder.iterdir()]
        except OSError:
            return ()
        known = {n.removesuffix(".json") for n in names if n.endswith(".json")}
        own = self._suffixes
        complete = (n for n in names if n.endswith(own) and n[0] != "." and n.partition(".")[0] not in known)
        partial = (n for n in names if (partial_file_target(n) or "").endswith(own))
        return tuple(sorted({*complete, *partial}))

    def verify(self, record: SnapshotRecord) -> None:
        """Read the file and compare its digest. Raises as `opened` does."""
        with self.opened(record):
            pass

    @contextmanager
    def opened(self, record: SnapshotRecord) -> Iterator[HashingReader]:
        """Open a snapshot's file for one pass, and compare its digest at the end.

        Raises OperationFailed (BACKUP_DAMAGED), also in place of a reader's ValueError about the damaged bytes. Raises
        ConfigError if it cannot be read, because an unavailable share is no damage.
        """
        file = self.file_of(record)
        with self.reading(file), file.open("rb", buffering=0) as source:
            hashed = HashingReader(source)
            try:
                yield hashed
            except ValueError:
                self._compare(record, hashed)
                raise
            self._compare(record, hashed)

    def _compare(self, record: SnapshotRecord, hashed: HashingReader) -> None:
        while hashed.read(CHUNK_BYTES):
            pass
        if (digest := hashed.sha256()) != record.state[SHA256]:
            raise OperationFailed(
                f"the file of {record.id} has changed since it was written: its SHA-256 is {digest[:16]}..., "
                f"and was {record.state[SHA256][:16]}...",
                where=str(self.file_of(record)),
                hint="It cannot be restored. Take a new snapshot, and check the disk.",
                code="BACKUP_DAMAGED",
            )

    @contextmanager
    def noting(self, record: SnapshotRecord) -> Iterator[None]:
        """Record any damage that is found in this block, so that the snapshot no longer counts."""
        try:
            yield
        except OperationFailed as e:
            if e.code == "BACKUP_DAMAGED":
                self._record_damage(record.id, e.message)
            raise

    @contextmanager
    def reading(self, file: Path) -> Iterator[None]:
        """Translate read errors: OperationFailed for a missing file, and ConfigError for any other."""
        try:
            yield
        except FileNotFoundError:
            raise OperationFailed(f"{file.name} is gone", where=str(self.folder), code="BACKUP_GONE") from None
        except OSError as e:
            raise self._error(e, "read", "DESTINATION_UNREADABLE", file) from None

    # -- writing -----------------------------------------------------------------------------------------------

    def write_file(self, name: str, chunks: Iterable[bytes]) -> tuple[int, str]:
        """Write a file atomically, and return its size and SHA-256. Raises OperationFailed."""
        digest = hashlib.sha256()
        head, size, file = bytearray(), 0, self.folder / name
        with self._writing():
            if self._belongs_to_another(id := name.partition(".")[0]):
                raise OperationFailed(
                    f"{id}.json exists, and is not a snapshot of {self.cluster}/{self.component}",
                    where=str(self.folder),
                    hint="Use another --name or --destination.",
                    code="NAME_TAKEN",
                )
            self.folder.mkdir(parents=True, exist_ok=True, mode=0o700)
            self._require_own(file)
            with atomic_replace(file) as out:
                for chunk in chunks:
                    digest.update(chunk)
                    size += len(chunk)
                    head += chunk[: claims.HEAD_BYTES - len(head)]
                    out.write(chunk)
                self._require_own(file)
                if name.endswith(self._suffixes):
                    out.flush()  # A full disk must not leave a claim.
                    claims.claim(file, bytes(head), size)
        return size, digest.hexdigest()

    def _require_own(self, file: Path) -> None:
        if self._is_foreign(file):
            raise StepBlocked(
                f"{file.name} already exists, and this job did not write it",
                where=str(self.folder),
                hint="Move that file away and resume the job. An abort leaves the file in place.",
                code="NAME_TAKEN",
            )

    def _claims(self, record: SnapshotRecord) -> list[Path]:
        """Return the claims that this record has made unnecessary."""
        with self._writing():
            return claims.claims_on(self.file_of(record)) if FILE in record.state else []

    @contextmanager
    def copies(self, id: str) -> Iterator[Path]:
        """Create a scratch directory on the snapshot's disk. After a kill it counts as a stray file of the snapshot."""
        with self._writing():
            self.folder.mkdir(parents=True, exist_ok=True, mode=0o700)
            folder = self.folder / f".{id}{self._suffixes[0]}.{os.urandom(RANDOM_BYTES).hex()}{PARTIAL}"
            folder.mkdir(mode=0o700)
            try:
                yield folder
            finally:
                shutil.rmtree(folder, ignore_errors=True)

    def write(self, record: SnapshotRecord) -> None:
        """Write or replace a record. Raises OperationFailed."""
        body = _to_json(record) | {FORMAT: VERSION, "component": self.component, "cluster": self.cluster}
        self.write_file(f"{record.id}.json", [json.dumps(body, indent=1, sort_keys=True).encode() + b"\n"])
        with self._writing():
            for claim in self._claims(record):
                _remove(claim)

    def remove(self, id: str) -> None:
        """Delete a snapshot. A half-deleted one does not count."""
        with self._writing():
            # Without a claim, only the record shows who owns the file, so it is deleted last.
            for file in self.files_of(id) if self._claim(id) else reversed(self.files_of(id)):
                _remove(file)
            if self.folder.is_dir():
                sync_folder(self.folder)

    def _claim(self, id: str) -> bool:
        """Claim a snapshot's files before its record is removed. Return False if that fails."""
        with suppress(OSError):  # A full disk must not keep a prune from freeing space.
            for file in set(self.named(id)) & set(self.files_of(id)):
                claims.claim(file, *claims.contents(file))
            return True
        return False

    def _record_damage(self, id: str, why: str) -> None:
        """Record damage if possible. The caller reports it either way."""
        with suppress(BdopsError):
            # Read the record again, because somebody may have held the snapshot while its file was read.
            record = self.find(id)
            if record is not None and record.good:
                self.write(replace(record, status="failed", error=why))

    def discard_unfinished(self, id: str) -> None:
        """Remove what a killed job has written of a snapshot that has no record yet. Raises OperationFailed."""
        with self._writing():
            record = self.find(id)
            for file in self.files_of(id):
                if file.name not in (f"{id}.json", record and record.state.get(FILE)):
                    _remove(file)

    def mark(self, id: str, mark: Mapping[str, Any]) -> None:
        """Record a mark with a snapshot, unless it is gone. Raises OperationFailed."""
        if record := self._readable(id):
            self.write(with_mark(self._as_written(record), mark))

    def _readable(self, id: str) -> SnapshotRecord | None:
        """Return a record that may be written again. Raises OperationFailed for one that cannot be read."""
        record = self.find(id)
        if record and record.status == "unknown":
            raise OperationFailed(
                f"{id} is left as it is: {record.error}",
                where=str(self.folder),
                hint="Use the bdops that wrote it, or put its record back from a copy.",
                code="SNAPSHOT_UNKNOWN",
            )
        return record

    def _as_written(self, record: SnapshotRecord) -> SnapshotRecord:
        """Return the record without what `_seen` adds, so that a file that is missing for a while counts again."""
        file = self.folder / f"{record.id}.json"
        with self.reading(file):
            return _from_json(json.loads(file.read_bytes()), record.id, record.destination)

    def _belongs_to_another(self, id: str) -> bool:
        return (self.folder / f"{id}.json").exists() and self.find(id) is None

    # -- shared actions ----------------------------------------------------------------------------------------

    def create(self, args: CreateArgs, make: Callable[[SnapshotRecord], SnapshotRecord], **more: Any) -> SnapshotRecord:
        """Run CREATE. `make` writes the file and returns the completed record.

        If it raises, the failure is recorded.
        """
        done = self._readable(args.id)
        self.discard_unfinished(args.id)
        if done and done.good:
            return done
        requested = SnapshotRecord(
            id=args.id,
            destination=str(self.folder),
            what=(),
            taken_at=datetime.now(UTC),
            status="failed",
            by=args.by,
            reason=args.reason,
            hold=args.hold,
            sequence=next_sequence(self.records()),
            **more,
        )
        try:
            record = make(requested)
        except BdopsError as e:
            # If the failure cannot be recorded either, the original error is still raised.
            with suppress(BdopsError):
                self._claim(args.id)
                self.write(replace(requested, error=redact(e.message), hold=None))
            raise
        # Only a record with a digest says that bdops wrote its file.
        earlier = done.state.get(FILE) if done and SHA256 in done.state else None
        with self._writing():
            for file in self.named(args.id):
                if file.name == earlier != record.state.get(FILE):
                    _remove(file)
        self.write(record)
        return record

    def action(self, name: str) -> Action:
        """Return the MARK or CLEAN_UP action."""
        actions = {
            MARK: snapshot_action(
                self._mark,
                lambda step: mark_progress(self.find(_id(step)), step_arguments(step, MarkArgs).mark),
            ),
            CLEAN_UP: snapshot_action(
                lambda step, _: temp_server.remove(_server_folder(step)),
                lambda step: temp_server.removal_progress(_server_folder(step)),
                lambda step: temp_server.remove(_server_folder(step)),
            ),
        }
        return actions[name]

    def creation(self, perform: Callable[[Step, ActionContext], None]) -> Action:
        """Return the CREATE action. Aborting its job removes a half-written snapshot."""
        return snapshot_action(perform, lambda step: self.created(_id(step)), self._discard)

    def deletion(self, perform: Callable[[Step, ActionContext], None]) -> Action:
        """Return the DELETE action."""
        return snapshot_action(
            perform, lambda step: self.removed(_id(step)), lambda step: self.discard_unfinished(_id(step))
        )

    def _mark(self, step: Step, context: ActionContext) -> None:
        planned = step_arguments(step, MarkArgs)
        require_as_planned(self.find(planned.id), planned)
        self.mark(planned.id, planned.mark)

    def _discard(self, step: Step) -> None:
        if not self.created(_id(step)).done:
            self.discard_unfinished(_id(step))

    # -- progress of actions -----------------------------------------------------------------------------------

    def created(self, id: str) -> Progress:
        """A failed snapshot is not done, so a resumed job makes it again."""
        record = self.find(id)
        return DONE if record and record.good and not self._claims(record) else pending("the snapshot to be written")

    def removed(self, id: str) -> Progress:
        return pending("its files to be deleted") if self.files_of(id) else DONE

    # -- errors ------------------------------------------------------------------------------------------------

    @contextmanager
    def _writing(self) -> Iterator[None]:
        try:
            yield
        except OSError as e:
            full = e.errno in (errno.ENOSPC, errno.EDQUOT)
            raise self._error(e, "written to", "DESTINATION_FULL" if full else "DESTINATION_UNWRITABLE") from None

    def _error(self, error: OSError, what: str, code: str, where: Path | None = None) -> BdopsError:
        kind = ConfigError if code == "DESTINATION_UNREADABLE" else OperationFailed
        return kind(
            f"the destination cannot be {what}: {error.strerror or error}",
            where=str(where or self.folder),
            hint="Fix the directory, or choose another with --destination.",
            code=code,
        )


def _remove(path: Path) -> None:
    if path.is_dir():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def _id(step: Step) -> str:
    return step_arguments(step, SnapshotArgs).id


def _server_folder(step: Step) -> Path:
    return Path(step_arguments(step, TempServerArgs).folder)


def _to_json(record: SnapshotRecord) -> dict[str, Any]:
    body = {k: v for k, v in asdict(record).items() if v is not None and k not in ("destination", "needed")}
    return body | {k: body[k].isoformat() for k in _TIMES if k in body}


def _from_json(body: Mapping[str, Any], id: str, destination: str) -> SnapshotRecord:
    """Raises ValueError unless this is a valid record of the snapshot `id`."""
    from pydantic import ValidationError

    try:
        record = from_json({**body, "destination": destination}, SnapshotRecord)
    except ValidationError as e:
        raise ValueError(f"{e.errors()[0]['loc'][0]}: {e.errors()[0]['msg']}") from None
    if record.id != id:
        raise ValueError(f"it describes {record.id}")
    if any((moment := getattr(record, key)) and moment.tzinfo is None for key in _TIMES):
        raise ValueError("a time has no zone")
    if record.good and FILE in record.state and SHA256 not in record.state:
        raise ValueError("it has no SHA-256")
    return record
