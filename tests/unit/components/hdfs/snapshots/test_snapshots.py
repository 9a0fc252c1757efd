"""Snapshot records, samples, NameNode images, distcp plans and comparisons, without servers."""

from __future__ import annotations

import hashlib
import io
import json
import struct
import zlib
from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st
from urllib3 import HTTPHeaderDict

from bdops.components.hdfs.client.namenode import FileEntry
from bdops.components.hdfs.client.webhdfs import Checksum
from bdops.components.hdfs.proto import fsimage_pb2 as fs
from bdops.components.hdfs.proto import hdfs_pb2 as pb
from bdops.components.hdfs.snapshots import distcp, image, restore_test, verify
from bdops.components.hdfs.snapshots.calls import Snapshot, SnapshotRoot
from bdops.components.hdfs.snapshots.catalogue import build_records, decode_notes
from bdops.components.hdfs.snapshots.image_restore_test import image_facts
from bdops.components.hdfs.snapshots.verify import Files
from bdops.errors import OperationFailed, Unreachable, UsageError

ROOT = SnapshotRoot(path="/data", inode=7, snapshots=2, limit=65536)
NOON = datetime(2026, 11, 26, 12, tzinfo=UTC)


def snapshot(name: str, id: int) -> Snapshot:
    return Snapshot(name=name, id=id, taken_at=NOON + timedelta(hours=id))


class TestRecords:
    def test_notes_go_with_the_id_and_not_with_the_name(self) -> None:
        notes = {
            1: {"bdops.of": {"name": "old-name", "dir": "/data"}, "bdops.hold": {"reason": "audit"}},
            2: {"bdops.made": {"by": "ops", "size_bytes": 5}, "bdops.proved": {"at": NOON.isoformat(), "how": "x"}},
        }
        first, two = build_records(ROOT, [snapshot("new-name", 1), snapshot("b", 2)], notes)
        assert (first.id, first.hold, first.status, first.proved_at) == ("new-name", "audit", "complete", None)
        assert (two.by, two.size_bytes, two.proved_at, two.hold) == ("ops", 5, NOON, None)

    def test_a_deleted_snapshot_neither_counts_nor_is_held(self) -> None:
        notes = {3: {"bdops.of": {"name": "b", "taken_at": NOON.isoformat()}, "bdops.hold": {"reason": "audit"}}}
        there, gone = build_records(ROOT, [snapshot("b", 4)], notes)
        assert there.good
        assert (gone.id, gone.good, gone.hold, gone.taken_at) == ("b#3", False, None, NOON)
        assert "deleted outside bdops" in (gone.error or "")

    def test_a_cleared_note_is_none(self) -> None:
        (first,) = build_records(
            ROOT, [snapshot("a", 1)], {1: {"bdops.hold": {}, "bdops.needed": {}, "bdops.proved": {}}}
        )
        assert (first.hold, first.needed, first.proved_at) == (None, None, None)

    def test_attributes_of_others_are_no_notes_and_garbage_is_named(self) -> None:
        assert decode_notes(
            {"bdops.hold": b"not json", "other": b"{}", "bdops.of": b"[]", "bdops.made": b'{"by": "x"}'}
        ) == {"bdops.made": {"by": "x"}, "unreadable": {"bdops.hold": True, "bdops.of": True}}


class TestSample:
    @given(
        sizes=st.lists(st.integers(0, 100), max_size=80),
        count=st.integers(1, 20),
        room=st.integers(0, 300),
        seed=st.text(max_size=3),
    )
    def test_a_sample_fits_its_limits_and_depends_only_on_the_seed(
        self, sizes: list[int], count: int, room: int, seed: str
    ) -> None:
        def chosen() -> tuple[tuple[str, int], ...]:
            sample = restore_test.Sample(seed, count, room)
            for n, size in enumerate(sizes):
                sample.offer(f"f{n}", size)
            return sample.chosen()

        result = chosen()
        assert result == chosen()
        assert len(result) <= count
        assert sum(size for _, size in result) <= room
        assert len({path for path, _ in result}) == len(result)
        assert all(sizes[int(path[1:])] == size for path, size in result)
        if any(size <= room for size in sizes):
            assert result

    def test_each_file_is_chosen_about_as_often_as_any_other(self) -> None:
        hits = dict.fromkeys(range(10), 0)
        for seed in range(600):
            sample = restore_test.Sample(str(seed), 3, 1000)
            for n in range(10):
                sample.offer(str(n), 1)
            for path, _ in sample.chosen():
                hits[int(path)] += 1
        assert all(120 < count < 240 for count in hits.values()), hits


class Nobody:
    def wait(self, seconds: float) -> None: ...
    def waiting(self, text: str) -> None: ...


def with_block(copies: int, *, corrupt: bool = False) -> FileEntry:
    location = pb.DatanodeInfoProto(
        id=pb.DatanodeIDProto(ipAddr="h", hostName="h", datanodeUuid="u", xferPort=1, infoPort=2, ipcPort=3)
    )
    block = pb.LocatedBlockProto(
        b=pb.ExtendedBlockProto(poolId="p", blockId=1, generationStamp=1, numBytes=10),
        offset=0,
        locs=[location] * copies,
        corrupt=corrupt,
        blockToken=pb.TokenProto(identifier=b"", password=b"", kind="", service=""),
    )
    located = pb.LocatedBlocksProto(fileLength=10, blocks=[block], underConstruction=False, isLastBlockComplete=True)
    return FileEntry(name="f", kind="file", length_bytes=10, replication=3, located=located)


def test_a_file_without_any_good_copy_is_unreadable_and_never_in_the_sample() -> None:
    files = [
        ("/data/.snapshot/s/whole", with_block(3)),
        ("/data/.snapshot/s/thin", with_block(1)),
        ("/data/.snapshot/s/d/lost", with_block(0)),
        ("/data/.snapshot/s/d/bad", with_block(2, corrupt=True)),
    ]
    sample = restore_test.Sample("x", 10, 1000)
    result = restore_test.check_files("/data/.snapshot/s", files, sample, Nobody())
    assert result.unreadable == ["d/lost", "d/bad"]
    assert (result.files, result.under_replicated) == (4, 1)
    assert [path for path, _ in sample.chosen()] == ["thin", "whole"]


class TestImage:
    body = image.MAGIC + b"x" * 40 + b"summary" + struct.pack(">i", 7)

    def fetched(self, body: bytes, md5: str, parts: int = 7) -> bytes:
        pieces = [body[n : n + parts] for n in range(0, len(body), parts)]
        return b"".join(image.verify_stream(pieces, md5, len(body), lambda text: None))

    def test_a_complete_download_is_accepted(self) -> None:
        for parts in (1, 3, 1000):
            assert self.fetched(self.body, hashlib.md5(self.body).hexdigest(), parts) == self.body

    def test_a_wrong_md5_is_refused(self) -> None:
        with pytest.raises(OperationFailed, match="MD5"):
            self.fetched(self.body[:-1] + b"\x08", hashlib.md5(self.body).hexdigest())

    @pytest.mark.parametrize("body", [b"", b"HDFS", b"x" * 60, body[:-4] + struct.pack(">i", 1000), body[:-6]])
    def test_data_that_is_not_an_image_is_refused(self, body: bytes) -> None:
        with pytest.raises(OperationFailed, match="not a complete"):
            self.fetched(body, hashlib.md5(body).hexdigest())

    def test_an_available_image_has_the_time_of_its_checkpoint(self) -> None:
        headers = HTTPHeaderDict(
            {"x-image-edits-name": "fsimage_0000000000000000042", "X-MD5-Digest": "ab", "Content-Length": "9"}
        )
        bean = {"LastCheckpointTime": int(NOON.timestamp() * 1000), "LastWrittenTransactionId": 50}
        instance: Any = None
        offer = image.parse_image_headers(instance, headers, bean)
        assert (offer.txid, offer.size_bytes, offer.checkpoint_at, offer.ahead_txns) == (42, 9, NOON, 8)

    def test_a_response_without_an_image_is_an_error(self) -> None:
        instance: Any = type("I", (), {"name": "nn1"})
        with pytest.raises(Unreachable, match="no image"):
            image.parse_image_headers(instance, {"Content-Type": "text/html"}, {})


def an_image(codec: str = "", *, packed: bool = False) -> bytes:
    """An image with two sections, as FSImageFormatProtobuf lays them out."""

    def delimited(message: Any) -> bytes:
        body = message.SerializeToString()
        assert len(body) < 128
        return bytes([len(body)]) + body

    sections = {
        "NS_INFO": delimited(fs.NameSystemSection(namespaceId=77, transactionId=4711)),
        "INODE": delimited(fs.INodeSection(lastInodeId=99, numInodes=12)) + b"inodes" * 50,
    }
    out, summary = image.MAGIC, fs.FileSummary(ondiskVersion=1, layoutVersion=2**32 - 66, codec=codec)
    for name, body in sections.items():
        body = zlib.compress(body) if packed else body
        summary.sections.add(name=name, length=len(body), offset=len(out))
        out += body
    tail = delimited(summary)
    return out + tail + struct.pack(">i", len(tail))


class TestImageFacts:
    @pytest.mark.parametrize(
        ("codec", "packed", "inodes"),
        [
            ("", False, 12),
            ("org.apache.hadoop.io.compress.DefaultCodec", True, 12),
            ("org.apache.hadoop.io.compress.SnappyCodec", True, None),
        ],
    )
    def test_an_images_metadata_is_read(self, codec: str, packed: bool, inodes: int | None) -> None:
        facts = image_facts(io.BytesIO(an_image(codec, packed=packed)))
        assert (facts.layout, facts.inodes) == (-66, inodes)
        assert (facts.namespace_id, facts.txid) == ((77, 4711) if inodes else (1, None))

    @given(st.binary(max_size=300), st.integers(0, 400))
    def test_other_files_are_not_taken_for_images(self, noise: bytes, at: int) -> None:
        for data in (noise, an_image()[:at], an_image()[:at] + noise):
            try:
                image_facts(io.BytesIO(data))
            except OperationFailed as e:
                assert e.code == "BACKUP_DAMAGED"  # noqa: PT017


class TestCopy:
    source = distcp.Side(uri="hdfs://here/data", snapshots=(snapshot("a", 1), snapshot("b", 2), snapshot("c", 3)))

    def target(self, *names: str, changed: bool = False, allowed: bool = True) -> distcp.Side:
        there = tuple(snapshot(n, 10 + i) for i, n in enumerate(names))
        return distcp.Side(
            uri="hdfs://dr/data",
            snapshots_allowed=allowed,
            snapshots=there,
            changed_since=dict.fromkeys(names, changed),
        )

    def plan(self, target: distcp.Side | None, **kw: Any) -> distcp.CopyPlan:
        asked = {"older": None, "newer": None, "options": ()} | kw
        return distcp.plan(self.source, target, "hdfs://dr/data", **asked)

    def test_from_the_newest_that_both_have_to_the_newest(self) -> None:
        result = self.plan(self.target("a", "b"), options=("-m", "4"))
        assert result.holds is True
        assert result.command == (
            "hadoop", "distcp", "-update", "-diff", "b", "c", "-pugpxb", "-m", "4", "hdfs://here/data", "hdfs://dr/data",
        )  # fmt: skip

    def test_nothing_in_common_is_copied_whole_from_the_snapshot(self) -> None:
        result = self.plan(self.target())
        assert (result.older, result.holds) == (None, True)
        assert result.command[-2:] == ("hdfs://here/data/.snapshot/c", "hdfs://dr/data")
        assert "-diff" not in result.command

    def test_the_one_in_common_is_older_than_the_one_that_is_wanted(self) -> None:
        assert self.plan(self.target("a", "c"), newer="b").older == "a"

    @pytest.mark.parametrize(
        ("target", "asked", "holds"),
        [
            (("b", True, True), {}, False),  # it has changed since
            (("b", False, False), {}, False),  # no snapshot could be made after the copy
            (("c", False, True), {"older": "a"}, False),  # the copy is there already, and a is not
            (("b", False, True), {"older": "c", "newer": "b"}, False),  # the wrong way round
            (None, {"older": "b"}, None),  # nothing is known of the target
        ],
    )
    def test_an_unmet_condition_is_reported(self, target: Any, asked: dict[str, str], holds: bool | None) -> None:
        side = self.target(target[0], changed=target[1], allowed=target[2]) if target else None
        assert self.plan(side, **asked).holds is holds

    def test_there_must_be_a_snapshot(self) -> None:
        with pytest.raises(UsageError):
            self.plan(None, newer="zz")

    def test_the_report_has_the_command_and_every_condition(self) -> None:
        shown = distcp.report(self.plan(self.target("b", changed=True)))
        assert shown.status == "refused"
        rows = list(shown.tables[0].rows)
        assert [r["condition"] for r in rows if r["holds"] == "no"] == ["hdfs://dr/data has not changed since b"]
        assert json.dumps(dict(shown.facts))


def a_file(size: int) -> FileEntry:
    return FileEntry(name="", kind="file", length_bytes=size, replication=3)


def in_walk_order(paths: Iterable[str]) -> list[str]:
    """Return the files in walk order, which is depth first and by the bytes of the names."""
    return sorted(paths, key=lambda p: [part.encode() for part in p.split("/")])


PATHS = st.lists(st.text("ab0-é", min_size=1, max_size=3), min_size=1, max_size=3).map("/".join)
TREES = st.dictionaries(PATHS, st.integers(0, 3), max_size=20)


class TestRestored:
    @given(TREES, TREES)
    def test_the_comparison_of_two_trees_matches_a_model(self, ours: dict[str, int], theirs: dict[str, int]) -> None:
        def tree(files: dict[str, int]) -> Files:
            return ((p, a_file(files[p])) for p in in_walk_order(files))

        same = Checksum("MD5", "1")
        result = verify.compare(
            tree(ours), tree(theirs), restore_test.Sample("", 100, 0), lambda p: (same, same), Nobody()
        )
        assert result.files == len(ours.keys() | theirs.keys())
        assert result.different == sum(1 for p in ours.keys() | theirs.keys() if ours.get(p) != theirs.get(p))
        assert result.checksums == sum(1 for p in ours if ours[p] and ours[p] == theirs.get(p))

    def test_another_checksum_is_a_difference_and_another_kind_of_one_is_not(self) -> None:
        answers = {"a": ("X", "1", "X", "2"), "b": ("X", "1", "Y", "2"), "c": ("X", "1", "X", "1")}

        def checksums(path: str) -> tuple[Checksum, Checksum]:
            first_kind, a, other, b = answers[path]
            return Checksum(first_kind, a), Checksum(other, b)

        tree = [(p, a_file(5)) for p in answers]
        result = verify.compare(tree, tree, restore_test.Sample("", 100, 0), checksums, Nobody())
        assert (result.different, result.checksums, result.incomparable) == (1, 2, 1)
        assert result.named == ["a: different checksum"]

    def test_without_a_sample_every_checksum_is_compared(self) -> None:
        asked: list[str] = []

        def checksums(path: str) -> tuple[Checksum, Checksum]:
            asked.append(path)
            return Checksum("X", "1"), Checksum("X", "2" if path == "b" else "1")

        tree = [(p, a_file(5)) for p in "abc"]
        result = verify.compare(tree, tree, None, checksums, Nobody())
        assert asked == ["a", "b", "c"]
        assert result.named == ["b: different checksum"]
