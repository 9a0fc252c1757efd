"""Test a snapshot by starting a temporary local server from it and comparing that server's tree."""

from __future__ import annotations

import base64
import hashlib
import json
import random
import secrets
import shutil
import socket
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

from bdops.components.zk.client.transfer import Endpoint, snapshot_stream
from bdops.components.zk.snapshots.format import (
    CHUNK_BYTES,
    GZIP,
    Acl,
    Damaged,
    Node,
    SnapshotReader,
    Summary,
    summarize,
)
from bdops.core.units import plural
from bdops.errors import ConfigError, OperationFailed, Unreachable
from bdops.plugin.driver import ActionContext
from bdops.snapshots import temp_server
from bdops.snapshots.arguments import TempServerArgs
from bdops.snapshots.temp_server import LOCALHOST

if TYPE_CHECKING:
    from kazoo.client import KazooClient

MAIN = "org.apache.zookeeper.server.ZooKeeperServerMain"
SETTINGS_FILE = "drill.json"
SUPER = "super"
TICK_MS = 60_000
"""A long tick keeps ephemeral znodes alive: restored sessions expire after two ticks at the earliest."""
START_S = 120.0
RESPONSE_S = 120.0
SAMPLE = 50
SMALLEST_HEAP_MB = 128
BIGGEST_ZNODE_BYTES = 256 << 20


@dataclass(frozen=True, slots=True, kw_only=True)
class TempServer:
    """The location of a temporary server, and the password of its own superuser."""

    folder: Path
    client_port: int
    admin_port: int
    password: str

    @property
    def endpoint(self) -> Endpoint:
        return Endpoint(address=(LOCALHOST, self.admin_port), identity=f"{SUPER}:{self.password}")


def start(args: TempServerArgs, snapshot: Path, summary: Summary, context: ActionContext) -> None:
    """Start the server from a copy of the snapshot, unless it is running, and wait until it serves.

    Raise OperationFailed with the end of its log if it fails, or ConfigError if Java is missing.
    """
    folder = Path(args.folder)
    if not temp_server.processes(folder):
        temp_server.remove(folder)
        temp_server.launch(folder, _prepare(args, folder, snapshot, summary))
    temp_server.wait_until_serving(
        folder,
        lambda: serves(folder),
        context,
        what="the temporary server",
        timeout_s=START_S,
        hint="Set `zookeeper_home` in the zk settings to use another ZooKeeper installation.",
    )


def serves(folder: Path) -> bool:
    server = _load(folder)
    if server is None or not temp_server.processes(folder):
        return False
    try:
        with socket.create_connection((LOCALHOST, server.client_port), timeout=2) as connection:
            connection.sendall(b"srvr")
            answer = connection.makefile("rb").read(4096)
        with socket.create_connection((LOCALHOST, server.admin_port), timeout=2):
            pass
    except OSError:
        return False
    return b"Mode: standalone" in answer


def _prepare(args: TempServerArgs, folder: Path, snapshot: Path, summary: Summary) -> list[str]:
    """Create the server's directory and return its command line."""
    data = folder / "data" / "version-2"
    server = TempServer(
        folder=folder,
        client_port=temp_server.free_port(),
        admin_port=temp_server.free_port(),
        password=secrets.token_urlsafe(18),
    )
    try:
        folder.mkdir(mode=0o700, parents=True)
        data.mkdir(parents=True)
        _copy(snapshot, data / f"snapshot.{summary.last_zxid or summary.newest_zxid:x}")
        (folder / "zoo.cfg").write_text(_config(server))
        settings = folder / SETTINGS_FILE
        settings.touch(mode=0o600)
        settings.write_text(json.dumps({k: getattr(server, k) for k in ("client_port", "admin_port", "password")}))
    except OSError as e:
        raise ConfigError(f"a temporary server cannot be prepared: {e.strerror or e}", where=str(folder)) from None
    return _argv(args, server, summary)


def _copy(source: Path, target: Path) -> None:
    """Copy a snapshot, decompressing it so that the server needs no compression setting."""
    import gzip

    with source.open("rb") as file:
        zipped = file.read(2) == GZIP
    with gzip.open(source, "rb") if zipped else source.open("rb") as file, target.open("wb") as out:
        shutil.copyfileobj(file, out, CHUNK_BYTES)


def _config(server: TempServer) -> str:
    settings = {
        "tickTime": TICK_MS,
        "dataDir": server.folder / "data",
        "clientPort": server.client_port,
        "clientPortAddress": LOCALHOST,
        "admin.serverAddress": LOCALHOST,
        "admin.serverPort": server.admin_port,
        "admin.rateLimiterIntervalInMS": 1,
        "serializeLastProcessedZxid.enabled": "true",
        "4lw.commands.whitelist": "srvr",
    }
    return "".join(f"{key}={value}\n" for key, value in settings.items())


def _argv(args: TempServerArgs, server: TempServer, summary: Summary) -> list[str]:
    digest = hashlib.sha1(f"{SUPER}:{server.password}".encode(), usedforsecurity=False).digest()
    # A znode needs a few hundred bytes besides its data, and reading the snapshot back doubles that.
    heap_mb = SMALLEST_HEAP_MB + (summary.data_bytes * 2 + summary.znodes * 1000) // 2**20
    return [
        args.java,
        f"-Xmx{heap_mb}m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        temp_server.marker(server.folder),
        f"-Djute.maxbuffer={BIGGEST_ZNODE_BYTES}",
        "-Dzookeeper.extendedTypesEnabled=true",
        # Keep empty containers and expired TTL znodes as they are in the snapshot.
        "-Dznode.container.checkIntervalMs=86400000",
        f"-Dzookeeper.DigestAuthenticationProvider.superDigest={SUPER}:{base64.b64encode(digest).decode()}",
        "-Dzookeeper.jmx.log4j.disable=true",
        "-cp",
        args.class_path,
        MAIN,
        str(server.folder / "zoo.cfg"),
    ]


def _load(folder: Path) -> TempServer | None:
    try:
        return TempServer(folder=folder, **json.loads((folder / SETTINGS_FILE).read_text()))
    except (OSError, ValueError, TypeError):
        return None


@dataclass(frozen=True, slots=True, kw_only=True)
class Sampled:
    """The values that a client must read from one znode."""

    path: str
    data: bytes
    acl: frozenset[Acl]
    version: int
    mzxid: int
    owner: int


def compare(args: TempServerArgs, snapshot: Path, context: ActionContext) -> None:
    """Compare the server's counts and digests with the snapshot, then read a sample of znodes as a client.

    Raise OperationFailed with the differences.
    """
    server = _load(Path(args.folder))
    if server is None:
        raise OperationFailed("the temporary server is gone", where=args.folder)
    try:
        with snapshot.open("rb") as source:
            wanted, sample = sample_znodes(SnapshotReader(source))
        with snapshot_stream(server.endpoint, timeout_s=RESPONSE_S) as stream:
            actual = summarize(stream)
    except Damaged as e:
        raise OperationFailed(f"a snapshot is damaged: {e}", where=str(snapshot), code="BACKUP_DAMAGED") from None
    except OSError as e:
        raise ConfigError(f"the snapshot cannot be read: {e.strerror or e}", where=str(snapshot)) from None
    wrong = differing(wanted, actual)
    with _client(server) as client:
        wrong += [why for expected in sample if (why := _differs(client, expected))]
    if wrong:
        raise OperationFailed(f"the restored tree differs: {'; '.join(wrong[:5])}", where=args.id, code="DRILL_DIFFERS")
    context.say(
        f"a temporary server has all {plural(actual.znodes, 'znode')} ({actual.ephemerals:,} ephemeral), digest "
        f"{actual.digest:#x}, ACLs {actual.acl_digest:#x}; "
        f"{plural(len(sample), 'sampled znode')} read with data, ACL and owner"
    )


def sample_znodes(reader: SnapshotReader, size: int = SAMPLE) -> tuple[Summary, list[Sampled]]:
    """Return a snapshot's summary and a random sample of its znodes, excluding ZooKeeper's own."""
    rng = random.Random(7)
    sample: list[Sampled] = []
    seen = 0
    for node in reader:
        if node.path.startswith(b"/zookeeper"):
            continue
        seen += 1
        at = rng.randrange(seen)
        if len(sample) < size:
            sample.append(_sampled(node))
        elif at < size:
            sample[at] = _sampled(node)
    return reader.summary, sample


def _sampled(node: Node) -> Sampled:
    return Sampled(
        path=node.name,
        data=node.data or b"",
        acl=frozenset(node.acl),
        version=node.version,
        mzxid=node.mzxid,
        owner=node.session,
    )


def differing(wanted: Summary, actual: Summary) -> list[str]:
    """Describe the differences between two summaries."""
    names = ("znodes", "ephemerals", "digest", "acl_digest")
    pairs = ((n, getattr(wanted, n), getattr(actual, n)) for n in names)
    return [
        f"{n} {f:#x} instead of {w:#x}" if "digest" in n else f"{n} {f} instead of {w}" for n, w, f in pairs if w != f
    ]


def _differs(client: KazooClient, expected: Sampled) -> str | None:
    from kazoo.exceptions import KazooException

    try:
        data, stat = client.get(expected.path)
        entries, _ = client.get_acls(expected.path)
    except KazooException as e:
        return f"{expected.path}: {type(e).__name__}"
    acl = frozenset(Acl(a.perms, a.id.scheme, a.id.id) for a in entries)
    if (data or b"", stat.version, stat.mzxid) != (expected.data, expected.version, expected.mzxid):
        return f"{expected.path}: its data or version"
    if acl != expected.acl:
        return f"{expected.path}: its ACL"
    return None if stat.ephemeralOwner == expected.owner else f"{expected.path}: its owner"


@contextmanager
def _client(server: TempServer) -> Iterator[KazooClient]:
    """Open a superuser session with the temporary server."""
    from kazoo.client import KazooClient
    from kazoo.handlers.threading import KazooTimeoutError

    client = KazooClient(
        hosts=f"{LOCALHOST}:{server.client_port}", auth_data=[("digest", f"{SUPER}:{server.password}")]
    )
    try:
        client.start(timeout=30)
        yield client
    except KazooTimeoutError:
        raise Unreachable("the temporary server did not accept a session", code="ZK_NO_SESSION") from None
    finally:
        client.stop()
        client.close()
