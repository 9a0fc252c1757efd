"""Standbys and observers that lag, as operators described them in public; what a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.hdfs.checks import namenodes
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.state import HdfsState
from bdops.core.gate import Permission
from bdops.core.model import CheckOverride
from tests.field.test_reports_hdfs_namenodes import can_stop, state_of, with_third
from tests.support.answers import check_of

WRITTEN = 9_000_000


def with_observer(folder: Path, *, behind: int = 0, image_older: int = 0, hours: int = 0) -> HdfsState:
    """The active NameNode has written 9 million transactions, and has an image of nearly all."""
    state = state_of(with_third(state="observer"), folder)
    nodes = tuple(replace(n, last_txid=WRITTEN, checkpoint_txid=WRITTEN - 1000) for n in state.namenodes or ())
    image_at = (nodes[0].checkpoint_at or state.taken_at) - timedelta(hours=hours)
    image = {"checkpoint_txid": WRITTEN - 1000 - image_older, "checkpoint_at": image_at}
    observer = replace(nodes[2], last_txid=WRITTEN - behind, **image)
    return replace(state, namenodes=(*nodes[:2], observer))


def test_an_observer_that_refuses_its_readers(tmp_path: Path) -> None:
    """`Observer Node is too far behind`: each read of a client that had written failed. All checks were OK.

    https://github.com/apache/hadoop/pull/7602
    """
    found = check_of(with_observer(tmp_path, behind=300_000), "HDFS_STANDBY_LAG")
    assert (found.severity, found.objects[0].object) == (Severity.WARNING, "prod/hdfs/node3/namenode")
    assert "dfs.ha.tail-edits.in-progress" in (found.hint or "")
    assert check_of(with_observer(tmp_path, behind=100_000), "HDFS_STANDBY_LAG").severity is Severity.OK


def test_a_standby_may_lag_more_than_an_observer(tmp_path: Path) -> None:
    """Nobody reads from it, and it gets edits every two minutes."""
    state = state_of({"namenodes.0.last_txid": WRITTEN, "namenodes.1.last_txid": WRITTEN - 300_000}, tmp_path)
    assert check_of(state, "HDFS_STANDBY_LAG").severity is Severity.OK


def test_an_observer_that_gets_no_images_could_not_start_again(tmp_path: Path) -> None:
    """The standby sent its images in vain, for one of the others had failed once.

    https://github.com/apache/hadoop/pull/7876
    """
    found = check_of(with_observer(tmp_path, image_older=5_000_000, hours=8), "HDFS_CHECKPOINT_AGE")
    assert (found.severity, found.objects[0].object) == (Severity.WARNING, "prod/hdfs/node3/namenode")
    assert "-bootstrapStandby" in (found.hint or "")
    assert "not while a rolling upgrade is under way" in (found.hint or "")
    for older, hours in ((1_000_000, 8), (5_000_000, 1)):  # few writes; many, and the next image is on its way
        state = with_observer(tmp_path, image_older=older, hours=hours)
        assert check_of(state, "HDFS_CHECKPOINT_AGE").severity is Severity.OK


@pytest.mark.parametrize(
    ("age_s", "behind", "stop"),
    [
        (86400.0, 500, Permission.REFUSE),
        (86400.0, 0, Permission.OK),
        (600.0, 500, Permission.OK),
        (None, 500, Permission.OK),
    ],
)
def test_a_standby_that_reads_no_edits(age_s: float | None, behind: int, stop: Permission, tmp_path: Path) -> None:
    """Its log said `Loaded 0 edits`, for it did not reach the shared ones. It lacked few, and was thought to be ready.

    https://github.com/paypal/NNAnalytics/issues/298
    """
    lags = {"namenodes.0.last_txid": WRITTEN, "namenodes.1.last_txid": WRITTEN - behind}
    state = state_of({**lags, "namenodes.1.edits_age_s": age_s}, tmp_path)
    assert can_stop(state, "node1/namenode").verdict is stop
    found = check_of(state, "HDFS_STANDBY_LAG")
    assert found.severity is (Severity.OK if stop is Permission.OK else Severity.WARNING)
    assert ("do not restart or stop the active NameNode" in (found.hint or "")) is (stop is Permission.REFUSE)


@pytest.mark.parametrize(
    ("limit", "severity"),
    [((1800.0, None), Severity.WARNING), ((90000.0, None), Severity.OK), ((None, 3600.0), Severity.CRITICAL)],
)
def test_edits_that_are_seldom_rolled(
    limit: tuple[float | None, float | None], severity: Severity, tmp_path: Path
) -> None:
    """With a high or negative dfs.ha.log-roll.period a standby reads some once in a day: the limit may say so."""
    lags = {"namenodes.0.last_txid": WRITTEN, "namenodes.1.last_txid": WRITTEN - 3, "namenodes.1.edits_age_s": 86400.0}
    of_check = {"HDFS_STANDBY_LAG": CheckOverride(limits={"edits_age": limit})}
    results = run_checks(namenodes.CHECKS, state_of(lags, tmp_path), component="hdfs", overrides=of_check)
    assert next(r for r in results if r.code == "HDFS_STANDBY_LAG").severity is severity


def test_no_edits_were_written_while_no_namenode_was_active(tmp_path: Path) -> None:
    """For a day both were standbys, and one became active a minute ago: the other is about to read its edits."""
    lags = {"namenodes.0.last_txid": WRITTEN, "namenodes.1.last_txid": WRITTEN - 3, "namenodes.1.edits_age_s": 86400.0}
    state = state_of(lags, tmp_path)
    active, *others = state.namenodes or ()
    for minutes, stop in ((1, Permission.WAIT), (60, Permission.REFUSE)):
        since = state.taken_at - timedelta(minutes=minutes)
        led = replace(state, namenodes=(replace(active, state_since=since), *others))
        assert can_stop(led, "node1/namenode").verdict is stop


def test_a_namenode_tells_when_it_read_edits_last() -> None:
    assert parse.edits_age_s({"MillisSinceLastLoadedEdits": 62500}) == 62.5
    assert parse.edits_age_s({}) is None
