"""The snapshot format, tested with a real 3.9.5 file and with generated trees."""

from __future__ import annotations

import gzip
import io

import pytest
from hypothesis import given

from bdops.components.zk.snapshots.diff import acl_text, diff_trees, subtree_nodes
from bdops.components.zk.snapshots.format import CONTAINER, Acl, Damaged, Node, SnapshotReader, Summary, summarize
from bdops.components.zk.snapshots.restore import differing
from bdops.components.zk.snapshots.restore_test import differing as describe_differences
from bdops.components.zk.snapshots.restore_test import sample_znodes
from bdops.errors import OperationFailed
from tests.support.zk.snapshots import SMALL, node, trees, written


class OneByOne(io.BytesIO):
    """A stream that returns a few bytes at a time, so that most znodes span two reads."""

    def read(self, size: int | None = -1, /) -> bytes:
        return super().read(7)


def test_a_real_file_has_the_digest_that_its_server_recorded() -> None:
    summary = summarize(io.BytesIO(SMALL))
    assert summary.digest_agrees is True
    assert summary.digest == summary.stored_digest
    assert (summary.znodes, summary.ephemerals, summary.sessions, summary.last_zxid) == (14, 1, 1, 14)
    assert summary.bytes == len(SMALL)


def test_a_real_file_is_parsed() -> None:
    nodes = {n.name: n for n in SnapshotReader(OneByOne(SMALL))}
    assert nodes["/app"].data == b"v2"
    assert nodes["/app"].version == 1
    assert nodes["/app/bin"].data == bytes(range(256))
    assert nodes["/app/ünï"].data == b"x"
    assert nodes["/app/locks/one"].kind == "ephemeral"
    assert [(a.scheme, a.perms) for a in nodes["/app/config"].acl] == [("digest", 31)]
    assert "/app/gone" not in nodes
    assert nodes["/"].path == b""


def test_a_compressed_file_gives_the_same_tree() -> None:
    assert summarize(io.BytesIO(gzip.compress(SMALL))).digest == summarize(io.BytesIO(SMALL)).digest


@pytest.mark.parametrize("at", range(0, len(SMALL), 23))
def test_any_changed_byte_is_detected(at: int) -> None:
    damaged = bytearray(SMALL)
    damaged[at] ^= 0x55
    with pytest.raises(Damaged):
        summarize(io.BytesIO(bytes(damaged)))


@pytest.mark.parametrize("length", [0, 3, 40, 1000, len(SMALL) - 30, len(SMALL) - 1])
def test_a_truncated_file_is_detected(length: int) -> None:
    # A file without its last sections is a valid file of an older server. Any other cut is a truncation.
    with pytest.raises(Damaged):
        summarize(io.BytesIO(SMALL[:length]))


def test_trailing_bytes_are_detected() -> None:
    with pytest.raises(Damaged, match="follow its end"):
        summarize(io.BytesIO(SMALL + b"x"))


def test_a_znode_without_a_parent_is_detected() -> None:
    with pytest.raises(Damaged, match="/a/b is not preceded by its parent"):
        summarize(io.BytesIO(written([node(""), node("/c"), node("/a/b")])))


def test_a_digest_mismatch_is_reported_but_is_not_damage() -> None:
    nodes = [node(""), node("/a", b"1")]
    right = sum(n.digest for n in nodes)
    assert summarize(io.BytesIO(written(nodes, right))).digest_agrees is True
    assert summarize(io.BytesIO(written(nodes, right + 1))).digest_agrees is False
    assert summarize(io.BytesIO(written(nodes))).digest_agrees is None


def test_the_owner_determines_the_kind() -> None:
    assert node("/a").kind == "persistent"
    assert node("/a", owner=0x100000ABC).kind == "ephemeral"
    assert node("/a", owner=CONTAINER).kind == "container"
    assert node("/a", owner=(0xFF << 56) - (1 << 64) + 5000).kind == "ttl 5000 ms"


@given(trees())
def test_a_generated_tree_round_trips(nodes: list[Node]) -> None:
    reader = SnapshotReader(OneByOne(written(nodes)))
    assert list(reader) == nodes
    assert list(SnapshotReader(io.BytesIO(written(nodes)))) == nodes
    assert reader.summary.znodes == len(nodes)
    assert reader.summary.data_bytes == sum(len(n.data or b"") for n in nodes)


@given(trees(), trees())
def test_the_diff_equals_a_diff_of_dictionaries(before: list[Node], after: list[Node]) -> None:
    def seen(nodes: list[Node]) -> dict[str, tuple[bytes, frozenset[Acl]]]:
        return {
            n.name: (n.data or b"", frozenset(n.acl)) for n in nodes if not n.ephemeral and n.path[:10] != b"/zookeeper"
        }

    old, new = seen(before), seen(after)
    with diff_trees(before, after) as diff:
        changes = {d.path: d.change for d in diff.differences()}
    assert {p for p, c in changes.items() if c == "added"} == new.keys() - old.keys()
    assert {p for p, c in changes.items() if c == "removed"} == old.keys() - new.keys()
    both = old.keys() & new.keys()
    assert {p for p, c in changes.items() if "data" in c} == {p for p in both if old[p][0] != new[p][0]}
    assert {p for p, c in changes.items() if "acl" in c} == {p for p in both if old[p][1] != new[p][1]}


def test_the_diff_reports_how_many_znodes_it_compared() -> None:
    with diff_trees([node(""), node("/a"), node("/e", owner=5)], [node("")]) as diff:
        assert (diff.totals.before, diff.totals.after) == (2, 1)


def test_a_database_error_fails_the_comparison() -> None:
    twice = [node(""), node("/a"), node("/a")]
    with pytest.raises(OperationFailed) as raised, diff_trees(twice, []):
        pass
    assert raised.value.code == "ZK_DIFF_FAILED"


def test_the_diff_honors_the_root_and_ephemerals_options() -> None:
    old = [node(""), node("/a"), node("/a/x", b"1"), node("/ab", b"1")]
    new = [node(""), node("/a"), node("/a/x", b"2"), node("/a/e", owner=5), node("/ab", b"2")]
    with diff_trees(old, new, root="/a") as diff:
        assert [(d.path, d.change) for d in diff.differences()] == [("/a/x", "data")]
    with diff_trees(old, new, root="/a", ephemerals=True) as diff:
        assert [(d.path, d.kind) for d in diff.differences()] == [("/a/e", "ephemeral"), ("/a/x", "persistent")]


def test_zookeepers_own_znodes_are_excluded_from_a_subtree() -> None:
    nodes = [node(""), node("/zookeeper"), node("/zookeeper/config"), node("/zookeeperlike")]
    assert [n.name for n in subtree_nodes(nodes, "/")] == ["/", "/zookeeperlike"]


def test_an_acl_reads_the_same_in_any_order() -> None:
    first, second = Acl(31, "digest", "a:b"), Acl(1, "world", "anyone")
    assert acl_text((first, second)) == acl_text((second, first)) == "digest:a:b:rwcda, world:anyone:r"


@given(trees())
def test_the_lasting_digest_ignores_expired_ephemerals(nodes: list[Node]) -> None:
    """An expired session removes its znodes and changes their parents' cversion."""
    gone = {n.path for n in nodes if n.ephemeral and n.path}
    rest = [n for n in nodes if not any(n.path == g or n.path.startswith(g + b"/") for g in gone)]
    kept = [n for n in nodes if n in rest]
    if len(rest) + len(gone) != len(nodes):
        return  # An ephemeral znode has no children.
    for n in kept:
        n.pzxid += 1
        n.cversion += 1
    after = summarize(io.BytesIO(written(kept)))
    before = summarize(io.BytesIO(written(nodes)))
    assert (before.lasting, before.lasting_digest) == (after.lasting, after.lasting_digest)
    assert not differing(before, {"a": after})


@pytest.mark.parametrize(
    "other",
    [
        [node(""), node("/a", b"2")],
        [node(""), node("/a", b"1", (Acl(1, "world", "anyone"),))],
        [node(""), node("/a", b"1"), node("/b")],
        [node(""), node("/a", b"1", mzxid=2)],
        [node("")],
    ],
)
def test_a_different_tree_is_detected_after_a_restore(other: list[Node]) -> None:
    wanted = summarize(io.BytesIO(written([node(""), node("/a", b"1")])))
    summary = summarize(io.BytesIO(written(other)))
    assert set(differing(wanted, {"one": wanted, "two": summary})) == {"two"}
    assert describe_differences(wanted, summary)
    assert not describe_differences(wanted, wanted)


def test_a_sample_covers_the_tree_but_not_zookeepers_own_znodes() -> None:
    nodes = [node(""), node("/zookeeper"), node("/zookeeper/config"), *(node(f"/n{i}") for i in range(500))]
    summary, sample = sample_znodes(SnapshotReader(io.BytesIO(written(nodes))), 20)
    assert summary.znodes == 503
    assert len({s.path for s in sample}) == 20
    assert not [s for s in sample if s.path.startswith("/zookeeper")]
    assert any(int(s.path[2:]) > 250 for s in sample if s.path != "/")


def test_a_new_summary_is_empty() -> None:
    assert Summary().digest_agrees is None
