"""Test an image by loading it into a temporary NameNode on this machine.

The NameNode listens only on the loopback address and never leaves safe mode, so it deletes and replicates nothing. It
reads the image through a symbolic link and verifies its MD5. Its counts are then compared with the image.
"""

from __future__ import annotations

import json
import struct
import zlib
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, BinaryIO

from google.protobuf.message import DecodeError

from bdops.components.hdfs.client.namenode import NameNode
from bdops.components.hdfs.proto import fsimage_pb2 as pb
from bdops.components.hdfs.snapshots import calls
from bdops.core.units import format_size
from bdops.errors import BdopsError, ConfigError, OperationFailed
from bdops.plugin.driver import ActionContext
from bdops.snapshots import temp_server
from bdops.snapshots.arguments import TempServerArgs
from bdops.snapshots.record import SnapshotRecord
from bdops.snapshots.temp_server import LOCALHOST
from bdops.transport.hadoop.http import HttpServer
from bdops.transport.hadoop.rpc import Connection
from bdops.transport.hadoop.server_files import WEBAPPS, log4j, xml

MAIN = "org.apache.hadoop.hdfs.server.namenode.NameNode"
FSNAMESYSTEM = "Hadoop:service=NameNode,name=FSNamesystem"
NAMENODE_INFO = "Hadoop:service=NameNode,name=NameNodeInfo"
SETTINGS_FILE = "drill.json"
START_S = 180.0
LOADED_BYTES_PER_S = 4 << 20
CALL_S = 30.0
SMALLEST_HEAP_MB = 192
HEAP_PER_BYTE = 8
"""An inode and its blocks take about 500 bytes of heap, and about 80 bytes in the image."""
HEADER_BYTES = 1 << 16
AUDIT = "org.apache.hadoop.hdfs.server.namenode.FSNamesystem.audit"


@dataclass(frozen=True, slots=True, kw_only=True)
class ImageFacts:
    """An image's own metadata. `inodes` counts files and directories, and is None for an unsupported codec."""

    layout: int
    namespace_id: int
    txid: int | None
    inodes: int | None


def image_facts(file: BinaryIO) -> ImageFacts:
    """Read an image's summary and the heads of two sections. Raises OperationFailed (BACKUP_DAMAGED).

    The last four bytes are the length of the length-prefixed summary before them (FSImageFormatProtobuf).
    """
    try:
        end = file.seek(-4, 2)
        length = struct.unpack(">i", file.read(4))[0]
        file.seek(end - length)
        summary = pb.FileSummary.FromString(_delimited(file.read(length)))
        heads = {s.name: _head(file, s, summary.codec) for s in summary.sections if s.name in ("NS_INFO", "INODE")}
        known = {name: _delimited(head) for name, head in heads.items() if head is not None}
        system = pb.NameSystemSection.FromString(known["NS_INFO"]) if "NS_INFO" in known else None
        inodes = pb.INodeSection.FromString(known["INODE"]).numInodes if "INODE" in known else None
    except (ValueError, OverflowError, OSError, struct.error, IndexError, zlib.error, DecodeError) as e:
        raise OperationFailed(f"it is not a complete NameNode image: {e}", code="BACKUP_DAMAGED") from None
    return ImageFacts(
        layout=struct.unpack(">i", struct.pack(">I", summary.layoutVersion))[0],
        namespace_id=system.namespaceId if system else 1,
        txid=system.transactionId if system and system.HasField("transactionId") else None,
        inodes=inodes,
    )


def _head(file: BinaryIO, section: pb.FileSummary.Section, codec: str) -> bytes | None:
    """Return the first bytes of a section, decompressed. Return None for codecs other than zlib and gzip."""
    file.seek(section.offset)
    packed = file.read(min(section.length, HEADER_BYTES))
    if not codec:
        return packed
    if codec.rpartition(".")[2] not in ("DefaultCodec", "GzipCodec", "DeflateCodec"):
        return None
    return zlib.decompressobj(47).decompress(packed, HEADER_BYTES)


def _delimited(data: bytes) -> bytes:
    """Return the message that follows a varint length. Raises IndexError."""
    size = shift = at = 0
    while True:
        byte = data[at]
        size |= (byte & 0x7F) << shift
        at, shift = at + 1, shift + 7
        if byte < 0x80:
            return data[at : at + size]


@dataclass(frozen=True, slots=True, kw_only=True)
class Server:
    """The ports of the temporary NameNode, and the user for its calls."""

    rpc_port: int
    http_port: int
    user: str

    def namenode(self) -> NameNode:
        return NameNode(Connection(LOCALHOST, self.rpc_port, user=self.user, timeout_s=CALL_S))

    def web(self) -> HttpServer:
        return HttpServer(LOCALHOST, self.http_port, user=self.user, timeout_s=CALL_S)


def start(args: TempServerArgs, record: SnapshotRecord, file: Path, user: str, context: ActionContext) -> None:
    """Start the NameNode unless it runs, and wait until it has loaded the image.

    Raises OperationFailed with the end of its log, or ConfigError without Java or enough memory.
    """
    folder = Path(args.folder)
    if not temp_server.processes(folder):
        temp_server.remove(folder)
        temp_server.launch(folder, _prepare(args, folder, record, file, user))
    temp_server.wait_until_serving(
        folder,
        lambda: serves(folder),
        context,
        what="the temporary NameNode",
        timeout_s=START_S + (record.size_bytes or 0) / LOADED_BYTES_PER_S,
        hint="Set hadoop_home of hdfs in the inventory to a Hadoop that is as new as the cluster's.",
    )


def serves(folder: Path) -> bool:
    server = _load(folder)
    if server is None or not temp_server.processes(folder):
        return False
    namenode = server.namenode()
    try:
        namenode.in_safe_mode()
        return True
    except BdopsError:
        return False
    finally:
        namenode.close()


def _prepare(args: TempServerArgs, folder: Path, record: SnapshotRecord, file: Path, user: str) -> list[str]:
    """Create the NameNode's directory and configuration, and return its command line."""
    server = Server(rpc_port=temp_server.free_port(), http_port=temp_server.free_port(), user=user)
    heap_mb = SMALLEST_HEAP_MB + HEAP_PER_BYTE * (record.size_bytes or 0) // 2**20
    if (free_mb := _free_mb()) is not None and heap_mb > free_mb:
        raise ConfigError(
            f"a NameNode for an image of {format_size(record.size_bytes or 0)} needs about {heap_mb} MB of memory, but "
            f"{free_mb} MB are free here",
            hint="Test it on a larger machine, which needs only the image and its record.",
            code="NO_ROOM_HERE",
        )
    current, name = folder / "name" / "current", f"fsimage_{record.state['txid']:019}"
    try:
        with file.open("rb") as source:
            facts = image_facts(source)
        for made in (current, folder / "conf", *(folder / "classes" / "webapps" / app for app in WEBAPPS)):
            made.mkdir(mode=0o700, parents=True)
        (current / name).symlink_to(file.absolute())
        (current / f"{name}.md5").write_text(f"{record.state['md5']} *{name}\n")
        (current / "seen_txid").write_text(f"{record.state['txid']}\n")
        (current / "VERSION").write_text(_version(facts))
        (folder / "conf" / "log4j.properties").write_text(log4j(AUDIT))
        for site in ("core-site.xml", "hdfs-site.xml"):
            (folder / "conf" / site).write_text(xml(_site(folder, server)))
        kept = {"rpc_port": server.rpc_port, "http_port": server.http_port, "user": user}
        (folder / SETTINGS_FILE).write_text(json.dumps(kept))
    except OSError as e:
        raise ConfigError(f"a temporary NameNode cannot be prepared: {e.strerror or e}", where=str(folder)) from None
    return [
        args.java,
        f"-Xmx{heap_mb}m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        temp_server.marker(folder),
        f"-DHADOOP_USER_NAME={user}",
        f"-Dhadoop.log.dir={folder}",
        "-Djava.net.preferIPv4Stack=true",
        "-cp",
        f"conf:classes:{args.class_path}",  # It runs in the folder, whose path may have a colon.
        MAIN,
    ]


def _version(facts: ImageFacts) -> str:
    """Return the VERSION file of the name directory. An image lacks the cluster's IDs, which are not needed."""
    values = {
        "namespaceID": facts.namespace_id,
        "clusterID": "CID-bdops-drill",
        "blockpoolID": f"BP-1-{LOCALHOST}-1",
        "cTime": 0,
        "storageType": "NAME_NODE",
        "layoutVersion": facts.layout,
    }
    return "".join(f"{key}={value}\n" for key, value in values.items())


def _site(folder: Path, server: Server) -> dict[str, str]:
    return {
        "fs.defaultFS": f"hdfs://{LOCALHOST}:{server.rpc_port}",
        "hadoop.tmp.dir": str(folder / "tmp"),
        "dfs.namenode.name.dir": f"file://{folder / 'name'}",
        "dfs.namenode.rpc-address": f"{LOCALHOST}:{server.rpc_port}",
        "dfs.namenode.http-address": f"{LOCALHOST}:{server.http_port}",
        "dfs.namenode.rpc-bind-host": LOCALHOST,
        # These thresholds cannot be met, so the NameNode never leaves safe mode.
        "dfs.namenode.safemode.threshold-pct": "1.5",
        "dfs.namenode.safemode.min.datanodes": "1",
        "dfs.namenode.handler.count": "2",
    }


def _free_mb() -> int | None:
    try:
        lines = Path("/proc/meminfo").read_text().splitlines()
    except OSError:
        return None
    return next((int(line.split()[1]) // 1024 for line in lines if line.startswith("MemAvailable:")), None)


def _load(folder: Path) -> Server | None:
    try:
        return Server(**json.loads((folder / SETTINGS_FILE).read_text()))
    except (OSError, ValueError, TypeError):
        return None


def compare(args: TempServerArgs, record: SnapshotRecord, file: Path, context: ActionContext) -> None:
    """Compare what the NameNode has loaded with the image and its record. Raises OperationFailed (DRILL_DIFFERS)."""
    server = _load(Path(args.folder))
    if server is None:
        raise OperationFailed("the temporary NameNode is gone", where=args.folder)
    try:
        with file.open("rb") as source:
            facts = image_facts(source)
    except OSError as e:
        raise ConfigError(f"the image cannot be read: {e.strerror or e}", where=str(file)) from None
    with server.web() as web:
        counts, _ = web.bean(FSNAMESYSTEM)
        info, _ = web.bean(NAMENODE_INFO)
    loaded: dict[str, Any] = {
        "files and directories": counts.get("FilesTotal"),
        "transaction": _checkpoint(info),
    }
    wanted = {"files and directories": facts.inodes, "transaction": record.state["txid"]}
    wrong = [f"{k}: {loaded[k]} instead of {v}" for k, v in wanted.items() if v is not None and loaded[k] != v]
    if wrong:
        raise OperationFailed(
            f"the loaded namespace differs from the image: {'; '.join(wrong)}", where=record.id, code="DRILL_DIFFERS"
        )
    namenode = server.namenode()
    try:
        summary = calls.content_summary(namenode, "/")
    finally:
        namenode.close()
    context.say(
        f"a temporary NameNode loaded it: {loaded['files and directories']:,} files and directories as "
        f"expected, {counts.get('BlocksTotal'):,} blocks, up to transaction {record.state['txid']}; content summary: "
        f"{summary.files:,} files, {format_size(summary.size_bytes)}"
    )


def _checkpoint(info: Mapping[str, Any]) -> int | None:
    """Return the transaction of the image that the NameNode has loaded."""
    try:
        return int(json.loads(str(info.get("JournalTransactionInfo")))["MostRecentCheckpointTxId"])
    except (ValueError, KeyError, TypeError):
        return None
