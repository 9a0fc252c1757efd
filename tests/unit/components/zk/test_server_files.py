"""Building a snapshot from a real 3.9.5 server's files. The result must equal that server's own snapshot."""

from __future__ import annotations

import io
import os
import struct
import subprocess
import zlib
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.zk.settings import Settings
from bdops.components.zk.snapshots import data_directories
from bdops.components.zk.snapshots.data_directories import DataDirectories
from bdops.components.zk.snapshots.format import Acl, Damaged, Node, SnapshotReader, summarize
from bdops.components.zk.snapshots.merging import merge_logs, new_tree
from bdops.components.zk.snapshots.server_files import (
    _LIST,
    COMPLETE_SUFFIX,
    DataFile,
    choose_files,
    parse_listing,
    sends_snapshots,
    tree_of_files,
)
from bdops.components.zk.snapshots.transactions import (
    CLOSE_SESSION,
    CREATE,
    SET_ACL,
    SET_DATA,
    Transaction,
    transactions,
)
from bdops.snapshots.directory import SnapshotDirectory
from bdops.transport.ssh.command import OnOutput
from bdops.transport.ssh.results import Completed

FILES = Path(__file__).parent / "data" / "server"
LOGS = [(FILES / name).read_bytes() for name in ("log.100000001", "log.10000000a")]
LAST = 0x100000027


def tree(*logs: bytes, until: int, snapshot: bytes | None = None, since: int = 0) -> bytes:
    whole = snapshot or (FILES / "snapshot.0").read_bytes()
    opened = [partial(io.BytesIO, log) for log in logs]
    return b"".join(merge_logs(partial(io.BytesIO, whole), opened, since=since, until=until))


def log(*entries: Transaction) -> bytes:
    """Return a transaction log with these transactions."""
    parts = [b"ZKLG" + struct.pack(">iq", 2, 0)]
    for entry in entries:
        body = struct.pack(">qiqqi", entry.session, 0, entry.zxid, entry.time_ms, entry.kind) + entry.body
        parts.append(struct.pack(">qi", zlib.adler32(body), len(body)) + body + b"B")
    return b"".join(parts)


def nodes(snapshot: bytes) -> dict[str, Node]:
    return {n.name: n for n in SnapshotReader(io.BytesIO(snapshot))}


def test_the_merged_tree_has_the_servers_digest() -> None:
    """The logs cover writes, deletions, sequential and ephemeral znodes, ACLs, and successful and failed multis."""
    expected, actual = (
        summarize(io.BytesIO((FILES / "told.zksnap").read_bytes())),
        summarize(io.BytesIO(tree(*LOGS, until=LAST))),
    )
    assert expected.digest_agrees is True
    assert (actual.digest, actual.acl_digest, actual.znodes) == (expected.digest, expected.acl_digest, expected.znodes)


@pytest.mark.parametrize("at", [0x100000003, 0x100000009, 0x100000013, 0x10000001E])
def test_transactions_already_in_the_snapshot_can_be_replayed(at: int) -> None:
    """A snapshot contains some of the writes made after it started."""
    whole = tree(*LOGS, until=LAST)
    for since in (at, at - 3):
        actual = summarize(io.BytesIO(tree(*LOGS, until=LAST, snapshot=tree(*LOGS, until=at), since=since)))
        assert actual.digest == summarize(io.BytesIO(whole)).digest


@pytest.mark.parametrize(
    ("until", "data"), [(0x100000003, b"v1"), (0x10000000A, b"v2"), (0x10000000B, b"v3"), (LAST, b"v4")]
)
def test_later_transactions_are_excluded(until: int, data: bytes) -> None:
    assert nodes(tree(*LOGS, until=until))["/app"].data == data


def test_ephemerals_exist_until_their_session_ends() -> None:
    """b1 and b2 belong to the session that ended last, and a1 to one that was left open."""
    before = nodes(tree(*LOGS, until=0x10000000A))
    assert before["/app/locks/b1"].ephemeral
    assert "/app/locks/b1" not in nodes(tree(*LOGS, until=LAST))


def test_a_new_servers_tree_comes_from_its_logs_alone() -> None:
    """ZooKeeper 3.4 writes its first snapshot late. These files are from 3.9, which has one more znode."""
    actual, whole = nodes(tree(*LOGS, until=LAST, snapshot=new_tree())), nodes(tree(*LOGS, until=LAST))
    assert set(whole) - set(actual) == {"/zookeeper/config"}
    assert actual["/app"] == whole["/app"]


def test_a_missing_last_log_is_an_error() -> None:
    with pytest.raises(Damaged, match="its logs end at transaction 0x100000009, but the server is at 0x100000027"):
        tree(LOGS[0], until=LAST)


def test_an_election_after_the_last_transaction_is_not_a_gap() -> None:
    assert tree(*LOGS, until=0x200000000) == tree(*LOGS, until=LAST)


@pytest.mark.parametrize("cut", [1, 30, 100])
def test_a_partly_written_transaction_is_ignored(cut: int) -> None:
    whole = LOGS[1].rstrip(b"\0")
    read = list(transactions(io.BytesIO(whole[:-cut])))
    assert read == list(transactions(io.BytesIO(whole)))[: len(read)]
    assert read


class FewBytes(io.BytesIO):
    """A stream that returns fewer bytes than requested, as a socket does."""

    def read(self, size: int | None = -1, /) -> bytes:
        return super().read(50)


def test_a_transaction_may_come_in_several_parts() -> None:
    for whole in LOGS:
        assert list(transactions(FewBytes(whole))) == list(transactions(io.BytesIO(whole)))


def test_a_file_that_is_not_a_log_is_damage() -> None:
    with pytest.raises(Damaged, match="not a ZooKeeper transaction log"):
        list(transactions(io.BytesIO(b"PK\3\4" + bytes(60))))


def test_the_newest_complete_snapshot_and_its_logs_are_chosen() -> None:
    folder = "/var/lib/zookeeper/version-2"
    files = parse_listing(
        "\n".join(
            [
                f"@file {COMPLETE_SUFFIX} 900 {folder}/snapshot.0",
                f"@file {COMPLETE_SUFFIX} 900 {folder}/snapshot.10000000f",
                f"@file 0000000000 400 {folder}/snapshot.200000003",
                f"@file 0000000000 67108880 {folder}/log.100000001",
                f"@file 0000000000 67108880 {folder}/log.10000000a",
                f"@file 0000000000 67108880 {folder}/log.100000010",
                f"@file 0000000000 67108880 {folder}/log.200000001",
                "tail: cannot open 'x'",
            ]
        )
    )
    assert [f.name for f in choose_files(files)] == ["snapshot.10000000f", "log.100000010", "log.200000001"]
    logs = [f for f in files if not f.is_snapshot]
    assert next(f.name for f in choose_files(logs)) == "log.100000001"  # All logs of a new 3.4 server.
    assert choose_files(logs[1:]) == ()
    assert choose_files(logs[3:]) == ()  # The first transaction of a later epoch.
    assert choose_files(files[2:]) == ()  # A snapshot that is being written.


def test_a_log_that_was_open_when_the_snapshot_began_counts() -> None:
    logs = [DataFile(path=f"/d/log.{zxid:x}", zxid=zxid, size_bytes=9, end="") for zxid in (1, 5, 90)]
    snapshot = DataFile(path="/d/snapshot.32", zxid=50, size_bytes=9, end=COMPLETE_SUFFIX)
    assert [f.zxid for f in choose_files([*logs, snapshot])] == [50, 5, 90]


@pytest.mark.parametrize(
    ("version", "admin_port", "sends"),
    [
        ("3.9.4", 8080, True), ("3.10.0", 8080, True), ("3.9.10", 8080, True), (None, 8080, True),
        ("3.8.4", 8080, False), ("3.9.5", None, False), ("3.9.0", 8080, False), ("3.9.3-c26634f", 8080, False),
    ],
)  # fmt: skip
def test_only_safe_versions_are_asked_for_a_snapshot(version: str | None, admin_port: int | None, sends: bool) -> None:
    assert sends_snapshots(version, Settings(admin_port=admin_port)) is sends


def test_changes_to_the_root_are_applied() -> None:
    """The root's path is `/` in a log, and empty in a snapshot."""
    path = struct.pack(">i", 1) + b"/"
    acl = struct.pack(">iii", 1, 1, 5) + b"world" + struct.pack(">i", 6) + b"anyone"
    guarded = Transaction(zxid=1, session=1, time_ms=7, kind=SET_ACL, body=path + acl + struct.pack(">i", 1))
    data = struct.pack(">i", 1) + b"x" + struct.pack(">i", 1)
    written = Transaction(zxid=2, session=1, time_ms=7, kind=SET_DATA, body=path + data)
    root = nodes(tree(log(guarded, written), until=2))["/"]
    assert (root.data, root.version, root.acl, root.aversion) == (b"x", 1, (Acl(1, "world", "anyone"),), 1)


def test_a_log_that_is_missing_in_the_middle_is_damage() -> None:
    every = [transaction for each in LOGS for transaction in transactions(io.BytesIO(each))]
    with pytest.raises(Damaged, match="a log is missing: transaction 0x100000010 comes after 0x100000009"):
        tree(LOGS[0], log(*every[15:]), until=LAST)


def test_a_snapshot_newer_than_the_server_is_rejected() -> None:
    with pytest.raises(Damaged, match="started after transaction 0x100000020, but the server is at 0x100000010"):
        tree(*LOGS, until=0x100000010, since=0x100000020)


def test_ephemerals_of_a_high_myid_end_with_their_session() -> None:
    """A session ID starts with the server's myid, so it is negative above 127."""
    session = (131 << 56) - (1 << 64) + 5
    path, acl = struct.pack(">i", 2) + b"/e", struct.pack(">i", -1)
    created = Transaction(
        zxid=1, session=session, time_ms=7, kind=CREATE, body=path + acl + acl + b"\1" + struct.pack(">i", 1)
    )
    closed = Transaction(zxid=2, session=session, time_ms=8, kind=CLOSE_SESSION, body=b"")
    before = tree(log(created), until=1)
    assert "/e" in nodes(before)
    assert "/e" not in nodes(tree(log(created, closed), until=2, snapshot=before, since=1))


NOW: Any = {"sent_at": 0.0, "answered_at": None}


class ThisMachine:
    """Runs a host's commands on this machine."""

    def run(self, host: object, argv: Sequence[str], *, on_output: OnOutput | None = None, **_: object) -> Completed:
        done = subprocess.run(argv, capture_output=True, check=False)
        if on_output:
            on_output("stdout", done.stdout)
        return Completed(
            exit_status=done.returncode, stdout=done.stdout.decode("latin-1"), stderr="", truncated=False, **NOW
        )


def test_the_zxid_is_read_after_the_snapshot_is_complete(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The snapshot has some of the concurrent writes, and a log that started meanwhile must be included."""
    version_2, copies = tmp_path / "data" / "version-2", tmp_path / "copies"
    version_2.mkdir(parents=True)
    copies.mkdir()
    (version_2 / "snapshot.100000003").write_bytes(tree(*LOGS, until=0x100000005))
    (version_2 / "log.100000001").write_bytes(LOGS[0])
    folders = DataDirectories(data=str(version_2.parent), log=str(version_2.parent))
    monkeypatch.setattr(data_directories, "find_directories", lambda *_: folders)

    def position() -> int:
        (version_2 / "log.10000000a").write_bytes(LOGS[1])
        (version_2 / "snapshot.100000030").write_bytes(b"begun later")
        return LAST

    instance: Any = SimpleNamespace(service=None, host=SimpleNamespace(name="h"))
    hosts: Any = ThisMachine()
    with tree_of_files(hosts, instance, copies, position, lambda _: None) as (until, parts):
        actual = b"".join(parts)
    assert until == LAST
    assert summarize(io.BytesIO(actual)).digest == summarize(io.BytesIO(tree(*LOGS, until=LAST))).digest


def test_copies_of_two_clusters_are_separate_and_abandoned_ones_are_removed(tmp_path: Path) -> None:
    first, other = (SnapshotDirectory(tmp_path / "shared", "zk", cluster) for cluster in ("one", "other"))
    with first.copies("a") as ours, other.copies("a") as theirs:
        (ours / "snapshot.0").write_bytes(b"1")
        assert not list(theirs.iterdir())
        assert ours.stat().st_mode & 0o777 == ours.parent.stat().st_mode & 0o777 == 0o700
        assert first.strays() == tuple(sorted((ours.name, theirs.name)))
        first.discard_unfinished("a")
        assert not ours.exists()
    assert not list(first.folder.iterdir())


def test_only_the_newest_of_thousands_of_files_are_listed(tmp_path: Path) -> None:
    """ZooKeeper does not purge by default, and inspecting every file would time out."""
    for number in range(1, 301):
        for name in (f"log.{number:x}", f"snapshot.{number:x}"):
            (tmp_path / name).write_bytes(b"x")
            os.utime(tmp_path / name, (number, number))
    done = subprocess.run(("sh", "-c", _LIST, "x", str(tmp_path)), capture_output=True, text=True, check=True)
    for is_snapshot in (True, False):
        assert sorted(f.zxid for f in parse_listing(done.stdout) if f.is_snapshot is is_snapshot) == list(
            range(201, 301)
        )
