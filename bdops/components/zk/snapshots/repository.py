"""The snapshot repository of one ensemble: a directory of files in ZooKeeper's format, each with a record."""

from __future__ import annotations

import hashlib
import re
import time
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Protocol

from bdops.checks.advice import Advice
from bdops.components.zk.client.transfer import endpoint_of, retry_rate_limited, snapshot_stream
from bdops.components.zk.collect.collector import read_server, read_state
from bdops.components.zk.facts import ensemble
from bdops.components.zk.facts.servers import LOST_PERCENT, znodes_missing
from bdops.components.zk.settings import SETTINGS
from bdops.components.zk.snapshots import logical, restore, restore_test
from bdops.components.zk.snapshots.format import Damaged, Node, SnapshotReader, Stream, Summary, summarize
from bdops.components.zk.snapshots.risks import IMPORT_NOT_SAVED, REPLAYS_LOG
from bdops.components.zk.snapshots.server_files import replays_log, sends_snapshots, tree_of_files
from bdops.components.zk.state import Server, ZkState, Zxid
from bdops.core.model import Instance
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list, format_size
from bdops.errors import BdopsError, NotAuthorised, OperationFailed, StepBlocked, Unreachable
from bdops.plugin.driver import DONE, Action, ActionContext, Progress, pending
from bdops.snapshots.arguments import CreateArgs, DatedArgs, SnapshotArgs, TempServerArgs
from bdops.snapshots.directory import FILE, SHA256
from bdops.snapshots.file_repository import FileRepository
from bdops.snapshots.loss_detection import Measurement, Measurements, is_refilled
from bdops.snapshots.pre_restore import next_name, save_again
from bdops.snapshots.record import (
    COMPARE,
    CREATE,
    NAMES_DIGEST,
    RESTORE,
    RESTORE_TEST,
    UNNAMED,
    SnapshotRecord,
    newest_good,
    snapshot_action,
)
from bdops.snapshots.targets import is_as_planned, require_as_planned
from bdops.transport.file_transfer import local_file
from bdops.transport.ssh.pool import SshPool

READ_S = 20.0
RESPONSE_S = 120.0
"""The server writes the snapshot to its own disk before it starts to respond."""
WHAT_MAX = 1000
MANY = f"{UNNAMED}{WHAT_MAX} znodes below the root"
"""The contents recorded for a snapshot with too many top-level znodes to list."""
OWN_ZNODES = "/bdops-"
"""The prefix of bdops' own znodes, such as a job's lease, which is new in every snapshot."""
SUBTREES = "subtrees"
"""The key of a record's `state` with the czxid of each znode below the root, and its number of descendants."""
REFILLED = "refilled"
"""The key of a record's `state` with the subtrees that have lost most znodes of the previous snapshot."""
SEQUENTIAL_SUFFIX = re.compile(rb"\d{10}$")
"""The suffix of sequential znodes. They are short-lived, so their names are not recorded."""
LOCAL_ERRORS = ("DESTINATION_FULL", "DESTINATION_UNWRITABLE", "DESTINATION_UNREADABLE", "NAME_TAKEN")
"""The codes of local errors, which trying another server cannot fix."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Import(SnapshotArgs):
    """The arguments of a step that imports the file `export` below the znode `under`.

    `saved_in` is the snapshot that the job takes first.
    """

    export: str
    under: str
    overwrite: bool
    sha256: str | None = None
    saved_in: CreateArgs | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class StepKind:
    """The arguments that distinguish an import, a restore and a restore test. Any snapshot step can be read as this."""

    export: str | None = None
    restored_zxid: str | None = None


@dataclass(frozen=True, slots=True)
class ZkRepository(FileRepository):
    """The snapshots of a deployment in a local or mounted directory."""

    def verify(self, record: SnapshotRecord) -> Summary:
        """Read a whole snapshot and return its summary.

        If it is damaged, mark its record so that it no longer counts as a backup, and raise OperationFailed.
        """
        with self.files.noting(record):
            try:
                with self.files.opened(record) as source:
                    summary = summarize(source)
                if mismatch := differences(record, summary):
                    raise Damaged(f"it does not match its record: {mismatch}")
            except Damaged as e:
                why = f"{record.id} is damaged: {e}"
                raise OperationFailed(why, where=self.destination, code="BACKUP_DAMAGED") from None
        return summary

    def measure_snapshot(self, record: SnapshotRecord) -> Measurements:
        state = record.state
        refilled = state.get(REFILLED, ())
        tree = Measurement("the tree", "znodes", _non_ephemeral_count(state), refilled="/" in refilled)
        subtrees = (
            Measurement(f"znode {name}", "descendants", below, czxid, part=True, refilled=name in refilled)
            for name, (czxid, below) in state.get(SUBTREES, {}).items()
        )
        return Measurements(
            (tree, Measurement("the tree", "bytes", state.get("data_bytes")), *subtrees),
            lists_all="znode " if SUBTREES in state else None,
        )

    @contextmanager
    def nodes(self, record: SnapshotRecord | None) -> Iterator[Iterator[Node]]:
        """Stream the znodes of a snapshot, or of the most up-to-date server if `record` is None."""
        if record is not None:
            file = self.files.file_of(record)
            with self.files.reading(file):
                source = file.open("rb", buffering=0)
            with source:
                yield self._read_nodes(SnapshotReader(source), file)
            return
        instance = self._instance(server := self._servers()[0])
        if sends_snapshots(server.version, instance.settings):
            with snapshot_stream(endpoint_of(instance), timeout_s=RESPONSE_S) as stream:
                yield self._read_nodes(SnapshotReader(stream), Path(instance.name))
            return
        with (
            TemporaryDirectory(prefix="bdops-zk-") as copies,
            self._copy_tree(instance, Path(copies), lambda _: None) as tree,
        ):
            yield self._read_nodes(SnapshotReader(tree), Path(instance.name))

    @contextmanager
    def _copy_tree(self, instance: Instance, copies: Path, show: Callable[[str], None]) -> Iterator[PartsStream]:
        """Stream a server's tree from its files, which are copied over SSH into the empty directory `copies`."""
        with (
            SshPool([i.host for i in self.deployment.instances]) as hosts,
            tree_of_files(hosts, instance, copies, partial(_last_zxid, instance), show) as (until, parts),
        ):
            yield PartsStream(parts, f"{until:#x}")

    def _read_nodes(self, reader: SnapshotReader, where: Path) -> Iterator[Node]:
        """Yield the znodes and convert read errors to BdopsError. The consumer's errors pass through unchanged."""
        try:
            with self.files.reading(where):
                yield from reader
        except Damaged as e:
            raise OperationFailed(
                f"the snapshot is incomplete or damaged: {e}", where=str(where), code="BACKUP_DAMAGED"
            ) from None

    def action(self, step: Step, name: str) -> Action:
        kind = step_arguments(step, StepKind)
        imports, restores = kind.export is not None, kind.restored_zxid is not None
        actions: Mapping[str, Action] = {
            CREATE: self.creation(self._create),
            RESTORE_TEST: self.testing(
                snapshot_action(
                    lambda s, c: self._start_temp_server(step_arguments(s, TempServerArgs), c), _temp_server_progress
                )
            ),
            COMPARE: Action(self._compare_restored) if restores else self.testing(Action(self._compare)),
            RESTORE: Action(self._import) if imports else Action(self._restore, abandon=self._require_not_partial),
        }
        return actions.get(name) or FileRepository.action(self, step, name)

    def _restore(self, step: Step, context: ActionContext) -> None:
        file = self._planned_file(step)
        if before := context.previous_step(CREATE):
            save_again(lambda: self._save_again(step_arguments(before, CreateArgs), context), context)
            restore.require_no_clients(self.deployment)  # The gate may be minutes old by now.
        restore.restore(self.deployment, file, context)

    def _planned_file(self, step: Step) -> Path:
        planned = step_arguments(step, DatedArgs)
        require_as_planned(record := self.files.existing(planned.id), planned)
        return self.files.file_of(record)

    def _save_again(self, before: CreateArgs, context: ActionContext) -> SnapshotRecord:
        """Save the tree again, since clients may have written during the pause.

        The leader is used because it is restored last, and so keeps the old tree longest.
        """
        again = replace(before, id=next_name(before.id, self.files.find))
        context.say(f"the job was paused: the tree is saved again, as {again.id}")
        leader = max(self._servers(), key=lambda server: server.mode == "leader")
        record = self.files.create(again, lambda requested: self._from_server(leader, requested, context))
        if context.attempt > 1:
            context.say(f"the restore had begun, so {again.id} may have the restored tree. {before.id} has the old one")
        return record

    def _start_temp_server(self, args: TempServerArgs, context: ActionContext) -> None:
        record = self.files.existing(args.id)
        restore_test.start(args, self.files.file_of(record), self.verify(record), context)

    def _compare_restored(self, step: Step, context: ActionContext) -> None:
        restore.compare(self.deployment, self._planned_file(step), context)

    def _compare(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, TempServerArgs)
        if not restore_test.serves(Path(args.folder)):
            # The temporary server is gone, for example after a reboot.
            self._start_temp_server(args, context)
        restore_test.compare(args, self.file(args.id), context)

    def _require_not_partial(self, step: Step) -> str | None:
        """Raise OperationFailed if only some servers were restored, because that restore must be finished."""
        planned = step_arguments(step, restore.RestoreArgs)
        if planned.before:
            self.files.discard_unfinished(next_name(planned.before, self.files.find))
        if not (record := self.files.find(planned.id)) or not is_as_planned(record, planned):
            return (
                "the planned snapshot is gone, so bdops cannot tell whether some servers received it. If the job was "
                "interrupted in this step, their trees may differ: restore a snapshot before clients reconnect"
            )
        if restored := restore.partly_restored(self.deployment, self.files.file_of(record)):
            raise StepBlocked(
                f"{restored} has been restored, but the others have not; the restore must be finished",
                where=self.deployment.name,
                hint="bdops jobs resume",
                code="RESTORE_HALF_DONE",
            )
        return None

    def file(self, id: str) -> Path:
        """Return the file of a snapshot. Raise OperationFailed if it is gone."""
        return self.files.file_of(self.files.existing(id))

    def _import(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, Import)
        if args.sha256 not in (None, local_file(Path(args.export)).sha256):
            raise StepBlocked(
                "the file was changed after the plan was made",
                where=args.export,
                hint="Put the old file back and resume, or end this job with `bdops jobs abort` and import again.",
                code="EXPORT_CHANGED",
            )
        former = context.previous_step(CREATE)
        before = step_arguments(former, CreateArgs) if former else args.saved_in
        saved = None
        if before and not context.accepts(IMPORT_NOT_SAVED):
            # The destination of this step is the directory of the export.
            saved = ZkRepository.of(before.destination, self.deployment)._saved_versions(before, context)
        total = logical.import_znodes(
            self.deployment, Path(args.export), args.under, overwrite=args.overwrite, saved=saved, context=context
        )
        context.say(str(total))
        if total.unsaved:
            raise StepBlocked(
                f"written after the safety snapshot, and so not overwritten: {format_list(total.unsaved, 4)}",
                where=self.deployment.name,
                hint="Stop the clients that write there. Then run `bdops jobs resume`, which takes another snapshot.",
                code="ZK_IMPORT_FAILED",
            )

    def _saved_versions(self, before: CreateArgs, context: ActionContext) -> logical.SavedVersions | None:
        """Read the safety snapshot of an import, after a pause a new one. None if its failure was accepted."""
        if context.previous_step(CREATE):
            record = save_again(lambda: self._save_again(before, context), context)
        else:
            record = self.files.existing(before.id)
        if record is None:
            return None
        with self.nodes(record) as nodes:
            return logical.SavedVersions.of(nodes, int(record.state.get("started_zxid") or "0", 16))

    def _create(self, step: Step, context: ActionContext) -> None:
        record = self.files.create(
            step_arguments(step, CreateArgs), lambda requested: self._from_any_server(requested, context)
        )
        state = record.state
        context.say(
            f"{record.id}: {state['znodes']:,} znodes, {format_size(record.size_bytes or 0)} from {state['server']}, "
            f"up to {state['zxid']}"
            + ("" if state["consistent"] else "; not point-in-time: clients wrote while it was taken")
        )

    def _servers(self) -> list[Server]:
        """Return the serving servers, best source first. Raise Unreachable if there are none.

        Raise OperationFailed if one is standalone, because a snapshot of one server would then miss the others' data.
        """
        servers = source_servers(read_state(self.deployment, timeout_s=READ_S))
        if not servers:
            raise Unreachable("no server is serving", where=self.deployment.name, hint="bdops zk status")
        if standalone := [ensemble.short_name(s.name) for s in servers if s.mode == "standalone" and len(servers) > 1]:
            raise OperationFailed(
                f"the servers are not one ensemble; standalone, with separate data: {', '.join(standalone)}",
                where=self.deployment.name,
                hint=str(Advice("zk.config.standalone").render()),
                code="ZK_NO_ENSEMBLE",
            )
        return servers

    def _instance(self, server: Server) -> Instance:
        return next(i for i in self.deployment.instances if i.name == server.name)

    def _from_any_server(self, requested: SnapshotRecord, context: ActionContext) -> SnapshotRecord:
        """Take the snapshot from the most up-to-date server, and fall back to the next if that fails."""
        first: BdopsError | None = None
        for server in self._servers():
            try:
                return self._from_server(server, requested, context)
            except BdopsError as e:
                if e.code in LOCAL_ERRORS:
                    raise
                first = first or e
                context.say(f"{ensemble.short_name(server.name)}: {e.message}")
        assert first is not None
        raise first

    def _from_server(self, server: Server, requested: SnapshotRecord, context: ActionContext) -> SnapshotRecord:
        instance = self._instance(server)
        is_risk_accepted = replays_log(server.version, instance.settings) and context.accepts(REPLAYS_LOG)
        if sends_snapshots(server.version, instance.settings) or is_risk_accepted:
            endpoint = endpoint_of(instance)

            def copied() -> SnapshotRecord:
                with snapshot_stream(endpoint, timeout_s=RESPONSE_S) as stream:
                    return self._store(server, requested, stream, context)

            try:
                return retry_rate_limited(
                    copied, f"{ensemble.short_name(server.name)} to take another snapshot", context
                )
            except NotAuthorised as e:
                # The AdminServer accepts only digest identities. With Kerberos, none may have full access.
                if instance.settings.sasl is None:
                    raise
                context.say(f"{ensemble.short_name(server.name)}: {e.message}; its files are copied by SSH instead")
        with self.files.copies(requested.id) as copies, self._copy_tree(instance, copies, context.waiting) as tree:
            return self._store(server, requested, tree, context)

    def _store(
        self, server: Server, requested: SnapshotRecord, stream: IncomingSnapshot, context: ActionContext
    ) -> SnapshotRecord:
        """Write a streamed snapshot to its file and return its record. Raise OperationFailed if it is invalid."""
        began = time.monotonic()
        previous = newest_good(self.records())
        top = TopLevelZnodes(previous=previous.state if previous else {})
        name = f"{requested.id}{SETTINGS.snapshot_files[0]}"
        reader = SnapshotReader(tee := Tee(stream))
        try:
            size, sha256 = self.files.write_file(
                name, chunks(reader, tee, top, lambda n: context.waiting(_progress_text(n, stream)))
            )
        except Damaged as e:
            raise OperationFailed(
                f"{server.name} sent an invalid snapshot: {e}", where=server.name, code="SNAPSHOT_NOT_GOOD"
            ) from None
        return replace(
            requested,
            status="complete",
            what=top.what,
            size_bytes=size,
            duration_s=round(time.monotonic() - began, 3),
            state={
                FILE: name,
                SHA256: sha256,
                "server": server.name,
                "version": server.version,
                "started_zxid": stream.started_zxid,
                **facts(reader.summary),
                **top.state,
            },
        )


def _non_ephemeral_count(state: Mapping[str, Any]) -> int | None:
    """Return the number of znodes in a snapshot that are not ephemeral."""
    return int(state["znodes"] - state.get("ephemerals", 0)) if "znodes" in state else None


def _last_zxid(instance: Instance) -> int:
    """Return the last transaction that a server has applied. Raise Unreachable if it is not reported."""
    server = read_server(instance, timeout_s=READ_S)
    if not server.zxid:
        raise Unreachable(server.error or "it does not report its last transaction", where=instance.name)
    return int(server.zxid, 16)


def _temp_server_progress(step: Step) -> Progress:
    folder = Path(step_arguments(step, TempServerArgs).folder)
    return DONE if restore_test.serves(folder) else pending("the temporary server to start")


def source_servers(state: ZkState) -> list[Server]:
    """Return the serving servers, most up-to-date first, and followers before an equally current leader.

    Servers that have lost data always come last.
    """
    serving = [s for s in state.servers or () if s.serving and s.zxid and not s.read_only]
    missing = znodes_missing(state)

    def good(server: Server) -> tuple[bool, Zxid, bool]:
        intact = missing.get(server.name, 0) < LOST_PERCENT
        return intact, Zxid.of(server.zxid or "0"), server.mode not in ("leader", "standalone")

    return sorted(serving, key=good, reverse=True)


def facts(summary: Summary) -> dict[str, Any]:
    """Return the totals that a record stores, so that a later read can be checked against them."""
    zxid = summary.last_zxid if summary.last_zxid is not None else summary.newest_zxid
    return {
        "zxid": f"{zxid:#x}",
        "znodes": summary.znodes,
        "ephemerals": summary.ephemerals,
        "sessions": summary.sessions,
        "data_bytes": summary.data_bytes,
        "digest": f"{summary.digest:#x}",
        "acl_digest": f"{summary.acl_digest:#x}",
        "consistent": summary.digest_agrees is not False,
    }


def differences(record: SnapshotRecord, summary: Summary) -> str:
    """Describe how a summary differs from the record. The result is empty if they match."""
    actual = facts(summary)
    del actual["ephemerals"]  # Older records miscount them where `myid` is 128 or more, and the digest covers owners.
    wrong = [k for k, v in actual.items() if k in record.state and record.state[k] != v]
    return "; ".join(f"{k} is {actual[k]}, and was {record.state[k]}" for k in wrong)


class IncomingSnapshot(Stream, Protocol):
    """A snapshot being received. `started_zxid` is the last transaction applied before it was started."""

    started_zxid: str | None
    size_bytes: int | None


class PartsStream:
    """Presents an iterator of chunks as a stream."""

    size_bytes: int | None = None

    def __init__(self, parts: Iterator[bytes], started_zxid: str | None) -> None:
        self._parts, self.started_zxid = parts, started_zxid

    def read(self, size: int, /) -> bytes:
        """Return the next chunk, whatever its size."""
        return next(self._parts, b"")


class Tee:
    """A stream that keeps the bytes read from it until they are drained."""

    def __init__(self, stream: Stream) -> None:
        self._stream = stream
        self.read_bytes: list[bytes] = []

    def read(self, size: int, /) -> bytes:
        part = self._stream.read(size)
        if part:
            self.read_bytes.append(part)
        return part

    def taken(self) -> Sequence[bytes]:
        parts, self.read_bytes = self.read_bytes, []
        return parts


@dataclass(slots=True)
class TopLevelZnodes:
    """Collects the top-level znodes in bounded memory: the first names, and an order-independent digest of all.

    `previous` is the state of the previous snapshot. `survivors` counts its znodes that still exist in each subtree.
    """

    names: list[str] = field(default_factory=list)
    digest: int = 0
    subtrees: dict[str, list[Any]] = field(default_factory=dict)
    previous: Mapping[str, Any] = field(default_factory=dict)
    survivors: Counter[str] = field(default_factory=Counter)
    previous_zxid: int = field(init=False)

    def __post_init__(self) -> None:
        self.previous_zxid = int(self.previous.get("zxid", "0"), 16)

    def count(self, node: Node) -> None:
        """Count a non-ephemeral znode. A snapshot lists each znode before its descendants."""
        survives = node.czxid <= self.previous_zxid
        self.survivors["/"] += survives
        if node.path.count(b"/") == 1:
            if not node.owner and not SEQUENTIAL_SUFFIX.search(node.path):
                self.add(node.name)
                if len(self.names) <= WHAT_MAX and not node.name.startswith(OWN_ZNODES):
                    self.subtrees[node.name] = [f"{node.czxid:#x}", 0]
        elif subtree := self.subtrees.get(name := node.name[: node.name.find("/", 1)]):
            subtree[1] += 1
            self.survivors[name] += survives

    def add(self, name: str) -> None:
        self.digest ^= int.from_bytes(hashlib.sha256(name.encode(errors="backslashreplace")).digest()[:8], "big")
        if len(self.names) <= WHAT_MAX:
            self.names.append(name)

    @property
    def what(self) -> tuple[str, ...]:
        return tuple(self.names) if len(self.names) <= WHAT_MAX else (MANY,)

    @property
    def state(self) -> dict[str, Any]:
        """The record's state entries for the subtrees, or their digest if there are too many."""
        before = {name: below for name, (_, below) in self.previous.get(SUBTREES, {}).items() if name in self.subtrees}
        before["/"] = _non_ephemeral_count(self.previous)
        refilled = [name for name, count in before.items() if is_refilled(count, self.survivors[name])]
        named = {SUBTREES: self.subtrees} if len(self.names) <= WHAT_MAX else {NAMES_DIGEST: f"{self.digest:016x}"}
        return {**named, **({REFILLED: refilled} if refilled else {})}


def chunks(
    reader: SnapshotReader, tee: Tee, top: TopLevelZnodes, report_progress: Callable[[int], None]
) -> Iterator[bytes]:
    """Yield the received bytes while parsing them, and pass the non-ephemeral znodes to `top`."""
    for node in reader:
        if not node.ephemeral:
            top.count(node)
        if tee.read_bytes:
            yield from tee.taken()
            report_progress(reader.position)
    yield from tee.taken()


def _progress_text(position: int, stream: IncomingSnapshot) -> str:
    of = f" of {format_size(stream.size_bytes)}" if stream.size_bytes else ""
    return f"the snapshot: {format_size(position)}{of}"
