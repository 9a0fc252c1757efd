"""ZK_DATA_LOST compares the ensemble with its recorded snapshots."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.collect.state_file import load_state
from bdops.components.zk.state import ZkState
from bdops.snapshots.pre_restore import pre_restore_reason
from tests.support.answers import check_of, checks_of
from tests.support.zk.builders import snapshot_record, state_with_snapshots

WIPED: ZkState = load_state(Path(__file__).parent / "data" / "history" / "wiped.json", {"zk": ZkState})


def test_a_saved_state_of_a_wiped_ensemble_is_critical() -> None:
    result = check_of(WIPED, "ZK_DATA_LOST")
    assert result.severity is Severity.CRITICAL
    assert result.cause == "zk.data.wiped"


def test_an_ensemble_that_was_restarted_after_the_snapshot_is_not() -> None:
    restarted = replace(WIPED, servers=tuple(replace(s, zxid="0x200000000") for s in WIPED.servers or ()))
    assert check_of(restarted, "ZK_DATA_LOST").severity is Severity.OK


@pytest.mark.parametrize(
    ("zxid", "znodes", "severity"),
    [
        ("0x300000500", 2619, Severity.OK),
        ("0x400000000", 1400, Severity.OK),
        ("0x400000000", 500, Severity.WARNING),
        ("0x400000000", 30, Severity.CRITICAL),
        ("0x100000000", 5, Severity.CRITICAL),
        ("0x100000900", 2619, Severity.CRITICAL),
    ],
)
def test_the_zxid_and_the_size_are_compared_with_the_newest_snapshot(
    zxid: str, znodes: int, severity: Severity
) -> None:
    state = state_with_snapshots(zxid, znodes, snapshot_record("nightly", "0x300000500", 2619))
    assert check_of(state, "ZK_DATA_LOST").severity is severity


def test_ephemeral_znodes_that_are_gone_are_no_loss() -> None:
    state = state_with_snapshots("0x400000000", 105, snapshot_record("nightly", "0x300000500", 5105, ephemerals=5000))
    assert check_of(state, "ZK_DATA_LOST").severity is Severity.OK


def test_a_snapshot_of_the_wiped_tree_does_not_end_the_alert() -> None:
    state = state_with_snapshots(
        "0x100000004",
        5,
        snapshot_record("full", "0x300000500", 2619),
        snapshot_record("empty", "0x100000002", 4, hour=1),
    )
    result = check_of(state, "ZK_DATA_LOST")
    assert (result.severity, [finding.object for finding in result.objects]) == (Severity.CRITICAL, ["full"])


def test_a_restore_of_a_smaller_tree_is_no_loss() -> None:
    before = snapshot_record("before", "0x300000500", 90_000, hour=2, reason=pre_restore_reason("small"))
    state = state_with_snapshots("0x400000000", 100, snapshot_record("small", "0x200000001", 100), before)
    assert check_of(state, "ZK_DATA_LOST").severity is Severity.OK


def test_without_a_snapshot_the_check_is_left_out() -> None:
    assert "ZK_DATA_LOST" not in checks_of(state_with_snapshots("0x100000000", 5))
