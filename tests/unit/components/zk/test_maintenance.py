"""The gate for membership changes, and the files that a purge removes."""

from __future__ import annotations

import gzip
import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.zk.collect.removed_members import read_removed, record_removed
from bdops.components.zk.commands import maintenance
from bdops.components.zk.operations import members
from bdops.components.zk.operations.purge import _FIND_COMPLETE, parse_listing, unneeded_files
from bdops.components.zk.state import Member, ZkState
from bdops.errors import Refused, UsageError
from tests.support.answers import check_of, checks_of
from tests.support.zk.builders import Condition, change, state_of


def with_outsider(*conditions: Condition) -> tuple[ZkState, Member]:
    """Return a state whose last server is not a member yet."""
    state = state_of(*conditions)
    *inside, outsider = members.members_of(state)
    servers = tuple(replace(s, members=tuple(inside)) if s.members else s for s in state.servers or ())
    return replace(state, servers=servers), outsider


def rules(state: ZkState, joins: Member | None = None, leaves: str | None = None) -> list[str]:
    wanted = members.plan_change(state, joins, members.member_named(state, leaves) if leaves else None)
    return [reason.rule.removeprefix("ZK_MEMBERS_") for reason in members.change_obstacles(state, wanted)]


def test_a_removal_needs_a_quorum_after_it() -> None:
    assert rules(state_of("leader", "follower", "follower", "follower"), leaves="node4") == []
    assert rules(state_of("leader", "follower", "follower"), leaves="3") == ["NO_SPARE"]
    assert rules(state_of("leader", "follower", "stranger"), leaves="server.3") == []
    assert rules(state_of("leader", "follower", "behind"), leaves="node2") == ["QUORUM"]


def test_a_server_joins_only_when_in_sync() -> None:
    assert rules(*with_outsider("leader", "follower", "follower", "follower")) == []
    assert rules(*with_outsider("leader", "follower", "stranger", "follower"), leaves="3") == []
    assert rules(*with_outsider("leader", "follower", "follower", "behind")) == ["JOINER", "NO_SPARE"]


def test_the_id_of_a_member_is_not_taken_over() -> None:
    state = state_of("leader", "follower", "follower")
    elsewhere = Member(id=3, address="10.0.9.9:2888:3888")
    with pytest.raises(UsageError, match="the id 3 is taken"):
        rules(state, elsewhere, leaves="3")


def test_a_plan_for_other_members_is_refused_unless_it_is_already_applied() -> None:
    five = state_of("leader", *["follower"] * 4)  # type: ignore[arg-type]
    planned = members.plan_change(five, None, members.member_named(five, "5"))
    assert [r.rule for r in members.change_obstacles(state_of("leader", "follower", "follower"), planned)] == [
        "ZK_MEMBERS_CHANGED"
    ]
    assert not list(members.change_obstacles(state_of("leader", "follower", "follower", "follower"), planned))


@pytest.mark.parametrize("fields", [{"version": "3.4.14"}, {"weighted": True}, {"mode": "standalone"}])
def test_unsupported_ensembles_are_refused(fields: dict[str, object]) -> None:
    with pytest.raises(Refused):
        members.members_of(change(state_of("leader", "follower", "follower"), 1, **fields))


@pytest.mark.parametrize(
    ("oldest", "gone"),
    [(0x20, ["snapshot.10", "log.1"]), (0x11, ["snapshot.10", "log.1"]), (0x10, []), (0, [])],
)
def test_the_log_that_was_open_at_the_oldest_snapshot_stays(oldest: int, gone: list[str]) -> None:
    names = ["log.1", "log.11", "log.21", "log.21.bak", "snapshot.10", "snapshot.20.gz", "acceptedEpoch"]
    listing = "@folder /a b\n" + "".join(f"-rw-r--r--. 1 0 0  12 Dec 25 22:00 {name}\n" for name in names)
    assert [file.path for file in unneeded_files(parse_listing(listing), oldest)] == [f"/a b/{name}" for name in gone]


def test_a_valid_gzip_file_with_half_a_snapshot_is_incomplete(tmp_path: Path) -> None:
    """A server that fails while writing, such as from lack of heap, still closes the file."""
    whole = gzip.compress(b"ZKSN\0\0\0\1/")
    files = {"half.gz": gzip.compress(b"ZKSN"), "cut.gz": whole[:-4], "whole.gz": whole}
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
    done = subprocess.run(
        ["sh", "-c", _FIND_COMPLETE, "sh", "3", *files], cwd=tmp_path, capture_output=True, check=True
    )
    assert done.stdout == b"@whole whole.gz\n"


@pytest.mark.parametrize(("new", "old"), [("", "node3"), ("node4", "")])
def test_an_empty_name_does_not_cause_half_a_replacement(new: str, old: str) -> None:
    """`zk members replace node3 "$NEW" --yes`, where NEW is not set."""
    session: Any = None
    with pytest.raises(UsageError, match="empty"):
        maintenance._change(session, new, old, None, None)


@pytest.mark.parametrize("condition", ["follower", "refused"])
def test_the_checks_leave_out_a_member_that_bdops_has_removed(condition: Any) -> None:
    state = state_of("leader", "follower", "follower", condition)
    three = state_of("leader", "follower", "follower").servers or ()
    state = replace(state, servers=(*three, replace((state.servers or ())[3], members=three[0].members)))
    assert check_of(state, "ZK_CONFIG").severity is Severity.CRITICAL
    results = checks_of(replace(state, removed=("prod/zk/node4",)))
    assert not [code for code, result in results.items() if result.objects and result.objects[0].object == "node4"]
    assert (results["ZK_CONFIG"].severity, results["ZK_SERVER_DOWN"].severity) == (Severity.OK, Severity.OK)


def test_a_removal_is_remembered_until_the_server_joins_again(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("BDOPS_STATE_DIR", str(tmp_path))
    four = state_of("leader", "follower", "follower", "follower")
    three = replace(state_of("leader", "follower", "follower"), expected=four.expected)
    assert read_removed(three) == ()
    record_removed(three, ["prod/zk/node4"])
    assert (read_removed(three), read_removed(four)) == (("prod/zk/node4",), ())
    record_removed(four, ["prod/zk/node4"])
    assert read_removed(three) == ()
