"""NameNode images: download the last checkpoint over HTTP into a file, and verify its MD5.

An image's record has the time of its checkpoint, not of the download. Later changes are in the JournalNodes' edits.
"""

from __future__ import annotations

import hashlib
import re
import struct
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import UTC, datetime

from bdops.components.hdfs.settings import SETTINGS
from bdops.components.hdfs.snapshots import image_restore_test
from bdops.components.hdfs.snapshots.restore_test import WalkProgress
from bdops.core.model import Deployment, Instance
from bdops.core.plan import Step
from bdops.core.step_arguments import step_arguments
from bdops.core.units import format_size
from bdops.errors import BdopsError, OperationFailed, Unreachable
from bdops.plugin.driver import Action, ActionContext
from bdops.snapshots.arguments import CreateArgs, TempServerArgs
from bdops.snapshots.directory import CHUNK_BYTES, FILE, SHA256
from bdops.snapshots.file_repository import FileRepository
from bdops.snapshots.record import COMPARE, CREATE, RESTORE_TEST, SnapshotRecord
from bdops.snapshots.status import MADE_AT
from bdops.transport.hadoop import connections
from bdops.transport.hadoop.http import at_minimum_rate

SCHEME = "file:"
"""This prefix marks a destination as a directory on this machine, not in HDFS."""
MAGIC = b"HDFSIMG1"
"""An image begins with these bytes (FSImageUtil.MAGIC_HEADER). Its last four bytes are the length of its summary."""
LATEST = "/imagetransfer?getimage=1&txid=latest"
FSNAMESYSTEM = "Hadoop:service=NameNode,name=FSNamesystem"
TIMEOUT_S = 60.0
MD5 = "md5"
_NAME = re.compile(r"fsimage_(\d{19})")


@dataclass(frozen=True, slots=True, kw_only=True)
class AvailableImage:
    """The newest image of one NameNode. `ahead_txns` transactions were written after its checkpoint."""

    instance: Instance
    txid: int
    md5: str
    size_bytes: int | None
    checkpoint_at: datetime
    ahead_txns: int | None


@dataclass(frozen=True, slots=True)
class ImageRepository(FileRepository):
    """The images of one nameservice, in a directory on this machine."""

    @property
    def destination(self) -> str:
        return f"{SCHEME}{self.files.folder}"

    def records(self) -> tuple[SnapshotRecord, ...]:
        return tuple(replace(r, destination=self.destination) for r in self.files.records())

    def verify(self, record: SnapshotRecord, patience: WalkProgress) -> str:
        """Read an image to its end, record the result, and describe it. Raises OperationFailed (BACKUP_DAMAGED)."""
        if not record.good:
            raise OperationFailed(f"{record.id}: {record.error}", where=self.destination, code="BACKUP_GONE")
        file = self.files.file_of(record)
        patience.waiting(f"{file} to be read")
        with self.files.noting(record):
            ends = FileEnds()
            with self.files.opened(record) as source:
                while part := source.read(CHUNK_BYTES):
                    ends.add(part)
            ends.check()
        return f"{format_size(record.size_bytes or 0)}, SHA-256 and length verified"

    def action(self, step: Step, name: str) -> Action:
        actions: Mapping[str, Action] = {
            CREATE: self.creation(self._create),
            RESTORE_TEST: self.testing(Action(self._restore_test)),
            COMPARE: self.testing(Action(self._compare)),
        }
        return actions.get(name) or FileRepository.action(self, step, name)

    def _create(self, step: Step, context: ActionContext) -> None:
        self.files.create(step_arguments(step, CreateArgs), lambda requested: self._download(requested, context))

    def _restore_test(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, TempServerArgs)
        record = self.files.existing(args.id)
        self.verify(record, context)
        image_restore_test.start(args, record, self.files.file_of(record), self.deployment.settings.user, context)

    def _compare(self, step: Step, context: ActionContext) -> None:
        args = step_arguments(step, TempServerArgs)
        record = self.files.existing(args.id)
        image_restore_test.compare(args, record, self.files.file_of(record), context)

    def _download(self, requested: SnapshotRecord, context: ActionContext) -> SnapshotRecord:
        """Download the newest image, falling back to the other NameNodes."""
        images, problems = available_images(self.deployment)
        if not images:
            raise Unreachable(f"no NameNode provides an image: {'; '.join(problems)}", where=self.deployment.name)
        for number, offer in enumerate(images, 1):
            began = time.monotonic()
            name = f"{requested.id}{SETTINGS.snapshot_files[0]}"
            try:
                target = f"/imagetransfer?getimage=1&txid={offer.txid}"
                with connections.web(offer.instance, timeout_s=TIMEOUT_S) as server, server.stream(target) as response:
                    md5 = response.expect().headers.get("X-MD5-Digest") or offer.md5
                    parts = at_minimum_rate(response.pieces(), grace_s=2 * TIMEOUT_S, where=server.where)
                    watched = verify_stream(parts, md5, offer.size_bytes, context.waiting)
                    size, sha256 = self.files.write_file(name, watched)
                break
            except BdopsError as e:
                if e.code.startswith("DESTINATION_") or number == len(images):
                    raise
                context.say(f"{offer.instance.name}: {e.message}")
        context.say(
            f"{requested.id}: {format_size(size)} from {offer.instance.name}, up to transaction {offer.txid}"
            + (f"; {offer.ahead_txns} were written since" if offer.ahead_txns is not None else "")
        )
        return replace(
            requested,
            status="complete",
            what=("the namespace",),
            taken_at=offer.checkpoint_at,
            size_bytes=size,
            duration_s=round(time.monotonic() - began, 3),
            state={
                FILE: name,
                SHA256: sha256,
                MD5: md5,
                "txid": offer.txid,
                "server": offer.instance.name,
                MADE_AT: requested.taken_at.isoformat(timespec="seconds"),
            },
        )


def available_images(deployment: Deployment) -> tuple[list[AvailableImage], list[str]]:
    """Return each NameNode's newest image, newest first, and the errors of the NameNodes that provided none."""
    images, problems = [], []
    for instance in deployment.instances:
        if "namenode" not in instance.roles:
            continue
        try:
            with connections.web(instance, timeout_s=TIMEOUT_S) as server:
                bean, _ = server.bean(FSNAMESYSTEM)
                with server.stream(LATEST) as response:
                    images.append(parse_image_headers(instance, response.expect().headers, bean))
        except BdopsError as e:
            problems.append(f"{instance.name}: {e.message}")
    return sorted(images, key=lambda o: (-o.txid, o.ahead_txns is None, o.instance.name)), problems


def parse_image_headers(instance: Instance, headers: Mapping[str, str], bean: Mapping[str, object]) -> AvailableImage:
    """Parse a NameNode's description of its image. Raises Unreachable if the headers are missing."""
    name = _NAME.search(headers.get("X-Image-Edits-Name") or "")
    md5 = headers.get("X-MD5-Digest")
    if name is None or md5 is None:
        raise Unreachable("the response has no image name or MD5", where=instance.name, code="HDFS_NO_IMAGE")
    txid, length = int(name[1]), headers.get("Content-Length")
    written = bean.get("LastWrittenTransactionId")
    checkpoint_ms = bean.get("LastCheckpointTime")
    return AvailableImage(
        instance=instance,
        txid=txid,
        md5=md5,
        size_bytes=int(length) if length else None,
        checkpoint_at=datetime.fromtimestamp(float(str(checkpoint_ms or 0)) / 1000, UTC),
        ahead_txns=int(str(written)) - txid if written else None,
    )


def verify_stream(
    parts: Iterable[bytes], md5: str, size_bytes: int | None, on_progress: Callable[[str], None]
) -> Iterator[bytes]:
    """Pass an image's bytes through, and raise OperationFailed at the end if their MD5 or format is wrong."""
    digest = hashlib.md5(usedforsecurity=False)
    ends = FileEnds()
    for part in parts:
        digest.update(part)
        ends.add(part)
        yield part
        on_progress(
            f"the image: {format_size(ends.size_bytes)}" + (f" of {format_size(size_bytes)}" if size_bytes else "")
        )
    if digest.hexdigest() != md5:
        raise OperationFailed(
            f"the downloaded image is damaged: its MD5 is {digest.hexdigest()}, not {md5}",
            hint="Download it again. If that fails too, check the NameNode's disk.",
            code="IMAGE_DAMAGED",
        )
    ends.check()


@dataclass(slots=True)
class FileEnds:
    """The first and last bytes of a file that arrives in parts."""

    first: bytes = b""
    last: bytes = b""
    size_bytes: int = 0

    def add(self, part: bytes) -> None:
        self.size_bytes += len(part)
        self.first = self.first if len(self.first) >= len(MAGIC) else self.first + part[: len(MAGIC)]
        self.last = (self.last + part[-4:])[-4:]

    def check(self) -> None:
        """Raise OperationFailed (BACKUP_DAMAGED) unless they are those of an image."""
        length = struct.unpack(">i", self.last)[0] if len(self.last) == 4 else -1
        if self.first[: len(MAGIC)] != MAGIC or not 0 < length <= self.size_bytes - len(MAGIC) - 4:
            raise OperationFailed("it is not a complete NameNode image", code="BACKUP_DAMAGED")
