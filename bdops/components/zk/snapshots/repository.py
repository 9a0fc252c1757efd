"""The snapshots of one ensemble in a folder: files in ZooKeeper's own format, each with its record beside it."""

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
from bdops.components.zk.snapshots.format import Damaged, Node, SnapshotReader, Stream, Summary, summarise
from bdops.components.zk.snapshots.risks import IMPORT_NOT_SAVED, REPLAYS_LOG
from bdops.components.zk.snapshots.server_files import replays_log, sends_snapshots, tree_of_files
from bdops.components.zk.state import Server, ZkState, Zxid
from bdops.core.model import Instance
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_list, format_size
from bdops.errors import BdopsError, NotAuthorised, OperationFailed, Unreachable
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
ANSWER_S = 120.0
"""The server writes its snapshot to its own disk before it begins to answer."""
WHAT_MAX = 1000
MANY = f"{UNNAMED}{WHAT_MAX} znodes below the root"
"""What is in a snapshot with so many that their names are not kept."""
OWN_ZNODES = "/bdops-"
"""The lease of a job is among them, and is a new znode in each snapshot."""
SUBTREES = "subtrees"
"""The key of a record's `state` with the czxid of each znode below the root, and its number of descendants."""
REFILLED = "refilled"
"""The key of a record's `state` with the subtrees that have lost most znodes of the previous snapshot."""
NUMBERED = re.compile(rb"\d{10}$")
"""How a sequential znode ends: those come and go, and nobody asks for one of them."""
OUR_OWN = ("DESTINATION_FULL", "DESTINATION_UNWRITABLE", "DESTINATION_UNREADABLE", "NAME_TAKEN")
"""What is wrong here, and no other server mends."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Import(SnapshotArgs):
    """What a step is told that creates the znodes of an `export`, a file, below the znode `under`.

    `saved_in` is the snapshot that the job takes first.
    """

    export: str
    under: str
    overwrite: bool
    sha256: str | None = None
    saved_in: CreateArgs | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Manner:
    """What tells an import, a restore and a drill apart. Any step about a snapshot can be read as this."""

    export: str | None = None
    restored_zxid: str | None = None


@dataclass(frozen=True, slots=True)
class ZkVault(FileRepository):
    """The snapshots of a deployment in a folder on this machine (or mounted on it)."""

    # -- reading -------------------------------------------------------------------------------------------------

    def verify(self, record: SnapshotRecord) -> Summary:
        """Read a snapshot to its end. Raises OperationFailed (BACKUP_DAMAGED) when it is not what was written.

        That is noted in the record: a damaged one does not count any more. Raises ConfigError when it cannot be read.
        """
        with self.files.noting(record):
            try:
                with self.files.opened(record) as source:
                    found = summarise(source)
                if told := differences(record, found):
                    raise Damaged(f"not what its record says: {told}")
            except Damaged as e:
                why = f"{record.id} is damaged: {e}"
                raise OperationFailed(why, where=self.destination, code="BACKUP_DAMAGED") from None
        return found

    def census_of(self, record: SnapshotRecord) -> Measurements:
        state = record.state
        refilled = state.get(REFILLED, ())
        tree = Measurement("the tree", "znodes", _lasting(state), refilled="/" in refilled)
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
        """The znodes of a snapshot, or (None) of the most advanced server now, streamed. Raises BdopsError."""
        if record is not None:
            file = self.files.file_of(record)
            with self.files.reading(file):
                source = file.open("rb", buffering=0)
            with source:
                yield self._told(SnapshotReader(source), file)
            return
        instance = self._instance(server := self._servers()[0])
        if sends_snapshots(server.version, instance.settings):
            with snapshot_stream(endpoint_of(instance), timeout_s=ANSWER_S) as stream:
                yield self._told(SnapshotReader(stream), Path(instance.name))
            return
        with (
            TemporaryDirectory(prefix="bdops-zk-") as copies,
            self._copied(instance, Path(copies), lambda _: None) as tree,
        ):
            yield self._told(SnapshotReader(tree), Path(instance.name))

    @contextmanager
    def _copied(self, instance: Instance, copies: Path, show: Callable[[str], None]) -> Iterator[PartsStream]:
        """A server's tree, from its files, which are copied over SSH into the empty directory `copies`."""
        with (
            SshPool([i.host for i in self.deployment.instances]) as hosts,
            tree_of_files(hosts, instance, copies, partial(_position, instance), show) as (until, parts),
        ):
            yield PartsStream(parts, f"{until:#x}")

    def _told(self, reader: SnapshotReader, where: Path) -> Iterator[Node]:
        """What reading raises, as a BdopsError; what is done with the znodes raises its own."""
        try:
            with self.files.reading(where):
                yield from reader
        except Damaged as e:
            raise OperationFailed(f"it is no whole snapshot: {e}", where=str(where), code="BACKUP_DAMAGED") from None

    # -- acts ----------------------------------------------------------------------------------------------------

    def act(self, step: Step, name: str) -> Action:
        manner = step_arguments(step, Manner)
        imports, restores = manner.export is not None, manner.restored_zxid is not None
        acts: Mapping[str, Action] = {
            CREATE: self.creation(self._create),
            RESTORE_TEST: self.testing(
                snapshot_action(lambda s, c: self._start_drill(step_arguments(s, TempServerArgs), c), _drill_serves)
            ),
            COMPARE: Action(self._compare_restored) if restores else self.testing(Action(self._compare)),
            RESTORE: Action(self._import) if imports else Action(self._restore, abandon=self._require_whole),
        }
        return acts.get(name) or FileRepository.act(self, step, name)

    def _restore(self, step: Step, context: ActionContext) -> None:
        file = self._planned_file(step)
        if before := context.previous_step(CREATE):
            save_again(lambda: self._keep_again(step_arguments(before, CreateArgs), context), context)
            restore.require_no_clients(self.deployment)  # The gate may be minutes old by now.
        restore.restore(self.deployment, file, context)

    def _planned_file(self, step: Step) -> Path:
        planned = step_arguments(step, DatedArgs)
        require_as_planned(record := self.files.existing(planned.id), planned)
        return self.files.file_of(record)

    def _keep_again(self, before: CreateArgs, context: ActionContext) -> SnapshotRecord:
        """Clients may have written during the pause. The leader is restored last, so it has the old tree longest."""
        again = replace(before, id=next_name(before.id, self.files.find))
        context.say(f"the job was paused: the tree is saved again, as {again.id}")
        leader = max(self._servers(), key=lambda server: server.mode == "leader")
        record = self.files.create(again, lambda asked: self._of_server(leader, asked, context))
        if context.attempt > 1:
            context.say(f"the restore had begun, so {again.id} may have the restored tree. {before.id} has the old one")
        return record

    def _start_drill(self, args: TempServerArgs, context: ActionContext) -> None:
        record = self.files.existing(args.id)
        restore_test.start(args, self.files.file_of(record), self.verify(record), context)

    def _compare_restored(self, step: Step, context: ActionContext) -> None:
        restore.compare(self.deployment, self._planned_file(step), context)

    def _compare(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, TempServerArgs)
        if not restore_test.serves(Path(args.folder)):
            # A machine that was started anew has ended it.
            self._start_drill(args, context)
        restore_test.compare(args, self.file(args.id), context)

    def _require_whole(self, step: Step) -> str | None:
        """Raises OperationFailed when some servers were restored and others not: that must be finished."""
        planned = step_arguments(step, restore.Restored)
        if planned.before:
            self.files.discard_unfinished(next_name(planned.before, self.files.find))
        if not (record := self.files.find(planned.id)) or not is_as_planned(record, planned):
            return (
                "the planned snapshot is gone, so bdops cannot tell whether some servers have got it. Was the job cut "
                "off in this step? Then their trees may differ: restore a snapshot before clients come back"
            )
        if there := restore.half_done(self.deployment, self.files.file_of(record)):
            raise OperationFailed(
                f"{there} has been restored, and the others not: finish that",
                where=self.deployment.name,
                hint="bdops jobs resume",
                code="RESTORE_HALF_DONE",
            )
        return None

    def file(self, id: str) -> Path:
        """The file of a snapshot. Raises OperationFailed when it is gone."""
        return self.files.file_of(self.files.existing(id))

    def _import(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, Import)
        if args.sha256 not in (None, local_file(Path(args.export)).sha256):
            raise OperationFailed(
                "the file was changed after the plan was made",
                where=args.export,
                hint="put the old file back and resume. Or end this job with `bdops jobs abort`, and import again",
                code="EXPORT_CHANGED",
            )
        former = context.previous_step(CREATE)
        before = step_arguments(former, CreateArgs) if former else args.saved_in
        saved = None
        if before and not context.accepts(IMPORT_NOT_SAVED):
            # The destination of this step is the directory of the export.
            saved = ZkVault.of(before.destination, self.deployment)._saved_versions(before, context)
        total = logical.put_in(
            self.deployment, Path(args.export), args.under, overwrite=args.overwrite, saved=saved, context=context
        )
        context.say(str(total))
        if total.unsaved:
            raise OperationFailed(
                f"written after the safety snapshot, and so not overwritten: {format_list(total.unsaved, 4)}",
                where=self.deployment.name,
                hint="Stop the clients that write there. Then run `bdops jobs resume`, which takes another snapshot.",
                code="ZK_IMPORT_FAILED",
            )

    def _saved_versions(self, before: CreateArgs, context: ActionContext) -> logical.SavedVersions | None:
        """Read the safety snapshot of an import, after a pause a new one. None if its failure was accepted."""
        if context.previous_step(CREATE):
            record = save_again(lambda: self._keep_again(before, context), context)
        else:
            record = self.files.existing(before.id)
        if record is None:
            return None
        with self.nodes(record) as nodes:
            return logical.SavedVersions.of(nodes, int(record.state.get("started_zxid") or "0", 16))

    def _create(self, step: Step, context: ActionContext) -> None:
        record = self.files.create(step_arguments(step, CreateArgs), lambda asked: self._of_any_server(asked, context))
        state = record.state
        context.say(
            f"{record.id}: {state['znodes']:,} znodes, {format_size(record.size_bytes or 0)} of {state['server']}, "
            f"up to {state['zxid']}"
            + ("" if state["consistent"] else "; written while clients wrote: not the tree of one moment")
        )

    def _servers(self) -> list[Server]:
        """Those that serve, the one to ask first. Raises Unreachable when none does.

        Raises OperationFailed where they have no tree in common: a snapshot of one would have nothing of the others.
        """
        servers = in_order(read_state(self.deployment, timeout_s=READ_S))
        if not servers:
            raise Unreachable("no server serves", where=self.deployment.name, hint="bdops zk status")
        if alone := [ensemble.short_name(s.name) for s in servers if s.mode == "standalone" and len(servers) > 1]:
            raise OperationFailed(
                f"not one ensemble: {', '.join(alone)} alone, with data that the others do not have",
                where=self.deployment.name,
                hint=str(Advice("zk.config.standalone").render()),
                code="ZK_NO_ENSEMBLE",
            )
        return servers

    def _instance(self, server: Server) -> Instance:
        return next(i for i in self.deployment.instances if i.name == server.name)

    def _of_any_server(self, asked: SnapshotRecord, context: ActionContext) -> SnapshotRecord:
        """From the most advanced server; from the next one where that fails, as when it is killed meanwhile."""
        first: BdopsError | None = None
        for server in self._servers():
            try:
                return self._of_server(server, asked, context)
            except BdopsError as e:
                if e.code in OUR_OWN:
                    raise
                first = first or e
                context.say(f"{ensemble.short_name(server.name)}: {e.message}")
        assert first is not None
        raise first

    def _of_server(self, server: Server, asked: SnapshotRecord, context: ActionContext) -> SnapshotRecord:
        instance = self._instance(server)
        is_risk_accepted = replays_log(server.version, instance.settings) and context.accepts(REPLAYS_LOG)
        if sends_snapshots(server.version, instance.settings) or is_risk_accepted:
            endpoint = endpoint_of(instance)

            def copied() -> SnapshotRecord:
                with snapshot_stream(endpoint, timeout_s=ANSWER_S) as stream:
                    return self._written(server, asked, stream, context)

            try:
                return retry_rate_limited(
                    copied, f"{ensemble.short_name(server.name)} to take another snapshot", context
                )
            except NotAuthorised as e:
                # The AdminServer takes digest identities alone: with Kerberos there may be none that may do all.
                if instance.settings.sasl is None:
                    raise
                context.say(f"{ensemble.short_name(server.name)}: {e.message}; its files are copied by SSH instead")
        with self.files.copies(asked.id) as copies, self._copied(instance, copies, context.waiting) as tree:
            return self._written(server, asked, tree, context)

    def _written(self, server: Server, asked: SnapshotRecord, stream: Sent, context: ActionContext) -> SnapshotRecord:
        """The record of a snapshot that is written to its file as it comes. Raises OperationFailed when it is none."""
        began = time.monotonic()
        previous = newest_good(self.records())
        top = Top(previous=previous.state if previous else {})
        name = f"{asked.id}{SETTINGS.snapshot_files[0]}"
        reader = SnapshotReader(tee := Tee(stream))
        try:
            size, sha256 = self.files.write_file(
                name, chunks(reader, tee, top, lambda n: context.waiting(_how_far(n, stream)))
            )
        except Damaged as e:
            raise OperationFailed(
                f"what {server.name} sent is no snapshot: {e}", where=server.name, code="SNAPSHOT_NOT_GOOD"
            ) from None
        return replace(
            asked,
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


def _lasting(state: Mapping[str, Any]) -> int | None:
    """Return the number of znodes in a snapshot that are not ephemeral."""
    return int(state["znodes"] - state.get("ephemerals", 0)) if "znodes" in state else None


def _position(instance: Instance) -> int:
    """The last transaction that a server has applied. Raises Unreachable when it does not tell."""
    server = read_server(instance, timeout_s=READ_S)
    if not server.zxid:
        raise Unreachable(server.error or "it does not tell its last transaction", where=instance.name)
    return int(server.zxid, 16)


def _drill_serves(step: Step) -> Progress:
    folder = Path(step_arguments(step, TempServerArgs).folder)
    return DONE if restore_test.serves(folder) else pending("the throw-away server to serve")


def in_order(state: ZkState) -> list[Server]:
    """The servers that serve, the most advanced first; of two that are equal the one that does not lead.

    Those that have lost data are the last, however advanced they are.
    """
    serving = [s for s in state.servers or () if s.serving and s.zxid and not s.read_only]
    missing = znodes_missing(state)

    def good(server: Server) -> tuple[bool, Zxid, bool]:
        whole = missing.get(server.name, 0) < LOST_PERCENT
        return whole, Zxid.of(server.zxid or "0"), server.mode not in ("leader", "standalone")

    return sorted(serving, key=good, reverse=True)


def facts(found: Summary) -> dict[str, Any]:
    """What a record keeps of a snapshot: enough to tell whether another reading finds the same."""
    zxid = found.last_zxid if found.last_zxid is not None else found.newest_zxid
    return {
        "zxid": f"{zxid:#x}",
        "znodes": found.znodes,
        "ephemerals": found.ephemerals,
        "sessions": found.sessions,
        "data_bytes": found.data_bytes,
        "digest": f"{found.digest:#x}",
        "acl_digest": f"{found.acl_digest:#x}",
        "consistent": found.digest_agrees is not False,
    }


def differences(record: SnapshotRecord, found: Summary) -> str:
    """How a reading differs from the record; nothing when it does not."""
    told = facts(found)
    del told["ephemerals"]  # Older records miscount them where `myid` is 128 or more, and the digest covers owners.
    wrong = [k for k, v in told.items() if k in record.state and record.state[k] != v]
    return "; ".join(f"{k} is {told[k]}, and was {record.state[k]}" for k in wrong)


class Sent(Stream, Protocol):
    """A snapshot on its way. `started_zxid`: the last transaction that was in it from the start."""

    started_zxid: str | None
    size_bytes: int | None


class PartsStream:
    """A snapshot that comes in pieces, as a stream."""

    size_bytes: int | None = None

    def __init__(self, parts: Iterator[bytes], started_zxid: str | None) -> None:
        self._parts, self.started_zxid = parts, started_zxid

    def read(self, size: int, /) -> bytes:
        """The next piece, of whatever size."""
        return next(self._parts, b"")


class Tee:
    """A stream that keeps what was read of it until it is taken."""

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
class Top:
    """The znodes below the root, in little memory: the first names, and a digest of all, whatever their order.

    `previous` is the state of the snapshot before. `survivors` counts its znodes that still exist, in each subtree.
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
        """Take in a znode that is not ephemeral. A snapshot has each znode before its descendants."""
        survives = node.czxid <= self.previous_zxid
        self.survivors["/"] += survives
        if node.path.count(b"/") == 1:
            if not node.owner and not NUMBERED.search(node.path):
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
        """What a record keeps of the subtrees, or in place of too many names."""
        before = {name: below for name, (_, below) in self.previous.get(SUBTREES, {}).items() if name in self.subtrees}
        before["/"] = _lasting(self.previous)
        refilled = [name for name, count in before.items() if is_refilled(count, self.survivors[name])]
        named = {SUBTREES: self.subtrees} if len(self.names) <= WHAT_MAX else {NAMES_DIGEST: f"{self.digest:016x}"}
        return {**named, **({REFILLED: refilled} if refilled else {})}


def chunks(reader: SnapshotReader, tee: Tee, top: Top, tell: Callable[[int], None]) -> Iterator[bytes]:
    """The bytes as they come, read as a snapshot meanwhile. Raises Damaged.

    `top` gets the znodes below the root that last.
    """
    for node in reader:
        if not node.ephemeral:
            top.count(node)
        if tee.read_bytes:
            yield from tee.taken()
            tell(reader.position)
    yield from tee.taken()


def _how_far(position: int, stream: Sent) -> str:
    of = f" of {format_size(stream.size_bytes)}" if stream.size_bytes else ""
    return f"the snapshot: {format_size(position)}{of}"
