"""HDFS clusters as operators described them in public, each written down as a saved state, with what is right to say.

The states have the servers, copies and settings of the reports; what a report leaves out is made up, and healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime

from bdops.checks.model import Severity
from bdops.components.hdfs.collect import parse
from bdops.components.hdfs.facts.safe_mode import safe_mode_of
from bdops.components.hdfs.facts.status import HdfsView
from bdops.components.hdfs.state import BlockCounts
from bdops.core.gate import Permission
from tests.field.test_reports import can_stop, check, load
from tests.support.answers import check_of


def test_a_rolling_upgrade_that_was_forgotten_is_why_deleting_gives_no_room() -> None:
    """Begun a month ago and never finalised: DataNodes keep all that was deleted since, and the disks fill up.

    The advice was to delete data.
    https://community.cloudera.com/t5/Community-Articles/HDFS-Space-Consumption-During-Rolling-Upgrade/ta-p/246488
    """
    upgrade = check("hdfs-rolling-upgrade-left-behind", "HDFS_ROLLING_UPGRADE")
    assert (upgrade.severity, "27 d" in upgrade.summary) == (Severity.WARNING, True)
    full = check("hdfs-rolling-upgrade-left-behind", "HDFS_CAPACITY")
    assert full.severity is Severity.WARNING
    assert (full.hint or "").startswith("deleting files gives no room")
    assert "-rollingUpgrade finalize" in (full.hint or "")


def test_since_when_a_rolling_upgrade_is_under_way_is_in_jmx() -> None:
    status = {"blockPoolId": "BP-1", "createdRollbackImages": True, "finalizeTime": 0, "startTime": 1488358800000}
    upgrade = parse.rolling_upgrade({"RollingUpgradeStatus": status})
    assert (upgrade.under_way, upgrade.started_at) == (True, datetime(2017, 3, 1, 9, tzinfo=UTC))


def test_what_snapshots_keep_is_told_where_room_gets_scarce() -> None:
    """Files were deleted, and the disks are as full as before: snapshots have them. All DataNodes are equally full.

    The advice was to delete data, and to run the balancer.
    https://community.cloudera.com/t5/Community-Articles/HDFS-Snapshots-Basics-Part-II/tac-p/269189
    """
    assert "below /tmp/snapshot_dir" in (check("hdfs-snapshots-keep-what-was-deleted", "HDFS_CAPACITY").hint or "")
    full = check("hdfs-snapshots-keep-what-was-deleted", "HDFS_DATANODE_FULL")
    assert "no DataNode has room" in (full.hint or "")


def test_journalnodes_that_nobody_writes_to_take_no_edits() -> None:
    """All three were restarted at once: one is ahead, the others do not follow, and no NameNode starts.

    It was said that all three take edits.
    https://github.com/TOSIT-IO/tdp-collection/issues/509
    """
    found = check("hdfs-journalnodes-out-of-step", "HDFS_JOURNAL_QUORUM")
    assert found.severity is Severity.WARNING
    assert "take edits" not in found.summary
    assert [f.object for f in found.objects] == ["tdp/hdfs/jn2/journalnode", "tdp/hdfs/jn3/journalnode"]
    assert "Empty none" in (found.hint or "")
    assert can_stop("hdfs-journalnodes-out-of-step", "jn1/journalnode").verdict is Permission.WAIT


def test_an_emptied_journalnode_does_not_come_back_by_itself() -> None:
    """Its directory is empty, and it answers with that. It was to be started; and others were to wait for it.

    https://github.com/mattshma/bigdata/issues/45
    """
    assert "current/VERSION" in (check("hdfs-journalnode-not-formatted", "HDFS_JOURNAL_QUORUM").hint or "")
    answer = can_stop("hdfs-journalnode-not-formatted", "jn1/journalnode")
    assert (answer.verdict, [r.rule for r in answer.reasons]) == (Permission.REFUSE, ["HDFS_JOURNAL_QUORUM"])
    assert can_stop("hdfs-journalnode-not-formatted", "jn3/journalnode").verdict is Permission.OK


def test_with_one_namenode_the_secondary_makes_the_checkpoints() -> None:
    """Hadoop 2.3, no checkpoint for 22 hours. The advice was to look after a standby that is not there.

    https://community.cloudera.com/t5/Support-Questions/Checkpoint-Status-on-name-node/td-p/19918/page/2
    """
    found = check("hdfs-secondary-makes-no-checkpoints", "HDFS_CHECKPOINT_AGE")
    assert found.severity is Severity.CRITICAL
    assert "SecondaryNameNode" in (found.hint or "")


def test_a_decommission_that_waits_its_turn_is_not_about_to_end() -> None:
    """The NameNode works on a hundred at a time, and dead ones keep their places: of the others it counts nothing yet.

    That was taken for "all blocks have their copies elsewhere".
    https://issues.apache.org/jira/browse/HDFS-16303
    """
    name = "hdfs-decommission-waits-its-turn"
    assert "or has not begun" in check(name, "HDFS_DATANODE_LEAVING").objects[0].detail
    state = load(name)
    dead = next(d for d in state.datanodes if not d.live)
    many = tuple(replace(dead, hostname=f"old{n}", address=f"10.0.9.{n}", uuid=f"old-{n}") for n in range(100))
    state = replace(state, datanodes=(*state.datanodes, *many))
    found = check_of(state, "HDFS_DATANODE_LEAVING")
    assert (found.hint or "").startswith("104 leave, and the NameNode works on 100 at a time")


def test_dead_datanodes_that_were_leaving_hold_up_no_restart() -> None:
    """The same cluster: their copies count no more. Those that are live and leave do hold it up."""
    answer = can_stop("hdfs-decommission-waits-its-turn", "dn6/datanode")
    assert {r.rule for r in answer.reasons} == {"HDFS_DRAIN"}
    assert {o for r in answer.reasons for o in r.objects} == {"emr/hdfs/dn1/datanode", "emr/hdfs/dn2/datanode"}


def test_a_datanode_without_disks_never_ends_its_decommission() -> None:
    """It has no capacity and no blocks, and has reported none: the NameNode waits for that report.

    https://github.com/apache/hadoop/pull/2854
    """
    found = check("hdfs-datanode-without-disks-leaves", "HDFS_DATANODE_LEAVING")
    assert "does not end before" in found.objects[0].detail
    assert can_stop("hdfs-datanode-without-disks-leaves", "dn5/datanode").verdict is Permission.OK


def test_a_datanode_that_the_standby_does_not_know_is_an_alarm() -> None:
    """Its registration there failed once, and is not tried again: with a failover its blocks are missing.

    All checks were ok, while the active NameNode was not let stop.
    https://issues.apache.org/jira/browse/HDFS-7009
    """
    found = check("hdfs-datanode-known-to-one-namenode", "HDFS_STANDBY_LAG")
    assert found.severity is Severity.WARNING
    assert "4 DataNodes told it of their blocks, and 5" in found.objects[0].detail
    assert "restart of that DataNode" in (found.hint or "")
    assert can_stop("hdfs-datanode-known-to-one-namenode", "nn1/namenode").verdict is Permission.WAIT


def test_standbys_that_wait_for_deleted_blocks_have_lost_none() -> None:
    """Both NameNodes were down. Neither becomes active in safe mode, and neither reads the last edits before.

    The advice was to look for lost disks, and to delete the files.
    https://github.com/stackabletech/hdfs-operator/issues/264
    """
    found = check("hdfs-standbys-wait-in-safe-mode", "HDFS_SAFE_MODE")
    assert "deleted since" in found.objects[0].detail
    assert "not-become-active-in-safemode" in (found.hint or "")
    assert "delete these files" not in (found.hint or "")


def test_a_standby_that_has_edits_to_read_is_waited_for() -> None:
    """The same, with another active that lacks nothing."""
    state = load("hdfs-standbys-wait-in-safe-mode")
    first, second = state.namenodes
    first = replace(first, state="active", safe_mode=False)
    whole = BlockCounts(low_redundancy=0, missing=0, corrupt=0)
    held = safe_mode_of(HdfsView(replace(state, namenodes=(first, second), replicated_blocks=whole)), second)
    assert held is not None
    assert held.may_end_by_itself
    lacking = replace(state, namenodes=(first, second), replicated_blocks=replace(whole, missing=59))
    held = safe_mode_of(HdfsView(lacking), second)
    assert held is not None
    assert held.kind == "lost blocks"


def test_groups_that_are_being_copied_off_a_datanode_are_seen() -> None:
    """All are on their way, so that the NameNode counts none as lacking units: the DataNode has 3481 to go.

    https://github.com/apache/hadoop/pull/4420
    """
    found = check("hdfs-groups-on-their-way-off", "HDFS_DATANODE_LEAVING")
    assert "3481 blocks still to be copied" in found.objects[0].detail
    assert can_stop("hdfs-groups-on-their-way-off", "dn2/datanode").verdict is Permission.REFUSE
