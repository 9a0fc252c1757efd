"""Sessions, containers and TTL znodes are told apart by their owner, whatever the server's `myid` is."""

from __future__ import annotations

import io
import json
from dataclasses import replace

import pytest

from bdops.components.zk.snapshots.format import CONTAINER, Acl, summarize
from bdops.components.zk.snapshots.logical import read_export
from bdops.errors import ConfigError
from tests.support.zk.snapshots import exported, node, written

TTL_OF_5_S = -(1 << 56) + 5000


def session_id(myid: int) -> int:
    return int.from_bytes(bytes([myid]) + bytes.fromhex("00a1b2c3d40001"), signed=True)


@pytest.mark.parametrize("myid", [1, 127, 128, 200, 254, 255])
def test_an_ephemeral_znode_is_not_exported(myid: int) -> None:
    nodes = [node(""), node("/controller", owner=session_id(myid)), node("/kept")]
    text, report = exported(nodes)
    assert [entry.path for entry in read_export(text.splitlines(), "x")] == ["/", "/kept"]
    assert report.ephemerals == ["/controller"]
    assert summarize(io.BytesIO(written(nodes))).ephemerals == 1


def test_a_listed_session_of_myid_255_is_no_ttl() -> None:
    assert replace(node("/a", owner=TTL_OF_5_S), owner_has_session=True).kind == "ephemeral"


def test_clients_see_only_sessions_as_owners() -> None:
    owners = [0, CONTAINER, TTL_OF_5_S, session_id(200)]
    assert [node("/a", owner=owner).session for owner in owners] == [0, 0, 0, session_id(200)]


def test_an_export_has_the_acls_of_the_parents_of_its_root() -> None:
    closed = (Acl(31, "digest", "ops:x"),)
    text, _ = exported([node(""), node("/ab"), node("/a", acl=closed), node("/a/b"), node("/a/b/c")], "/a/b")
    assert json.loads(text)["parents"] == {"/a": [[31, "digest", "ops:x"]]}


def test_an_unknown_kind_is_not_imported_as_persistent() -> None:
    text, _ = exported([node(""), node("/a", owner=CONTAINER)])
    with pytest.raises(ConfigError, match="kind"):
        list(read_export(text.replace("container", "ephemeral").splitlines(), "x"))


def test_an_export_of_a_newer_version_is_refused_as_such() -> None:
    text, _ = exported([node("")])
    with pytest.raises(ConfigError, match="format version 2"):
        list(read_export(text.replace('"bdops_zk_export": 1', '"bdops_zk_export": 2').splitlines(), "x"))
