"""Stops of ZooKeeper servers, and data that are missing, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.components.zk.operations.restart import consequences
from bdops.components.zk.state import DataDirectory, ServerFiles, ZkState
from bdops.core.gate import Permission
from tests.field.test_zk_ensembles import NO_QUORUM, can_stop, lines, read, server
from tests.field.test_zk_joining import may_stop
from tests.field.test_zk_other_data import FIVE, hints, trees
from tests.field.test_zk_servers import MODES, THREE
from tests.support.servers import silent

GIB = 1 << 30


def test_a_server_may_stop_while_the_others_are_enough() -> None:
    """One of five was to move to another host. One of four was taken away, and all were restarted at once.

    https://github.com/strimzi/strimzi-kafka-operator/issues/6849
    https://github.com/soabase/exhibitor/issues/159
    """
    assert can_stop(trees(*[(500, 3)] * 5, modes=FIVE), 1).verdict is Permission.OK
    four = lines(1, 2, 3, 4)
    state = read(server("follower", 1, four), server("leader", 2, four), server("follower", 3, four), NO_QUORUM)
    assert can_stop(state, 1).verdict is Permission.WAIT


@pytest.mark.parametrize(
    ("version", "gib", "stops"), [("3.4.9", 5, {1, 2}), ("3.4.9", 0, {1, 2, 3}), ("3.4.14", 5, {1, 2, 3})]
)
def test_a_leader_whose_data_takes_minutes_to_read_is_not_stopped(version: str, gib: int, stops: set[int]) -> None:
    """https://github.com/apache/zookeeper/pull/157"""
    answers = (server(mode, n, THREE, approximate_data_size=gib * GIB) for n, mode in MODES.items())
    state = read(*({word: t.replace("3.8.4-x", f"{version}-x") for word, t in a.items()} for a in answers))
    assert may_stop(state) == stops
    assert can_stop(state, 3, accept=("ZK_DATA_SIZE",)).verdict is Permission.OK or not gib


@pytest.mark.parametrize(("version", "told"), [("3.4.6", True), ("3.8.4", False)])
def test_sessions_that_a_long_election_ends_are_told_before_it(version: str, told: bool) -> None:
    """The leader was restarted, and with it all brokers: each had lost its session by the time that another one led.

    https://github.com/apache/pulsar/issues/308
    """
    answers = (server(mode, n, THREE, approximate_data_size=400 << 20) for n, mode in MODES.items())
    state = read(*({word: t.replace("3.8.4-x", f"{version}-x") for word, t in a.items()} for a in answers))
    assert can_stop(state, 3).verdict is Permission.OK
    for number, leads in ((3, True), (1, False)):
        said = " ".join(consequences(state, [f"meta/zk/node{number}"], "restart"))
        assert ("lose their sessions" in said) == (leads and told)


def test_servers_that_hang_are_not_to_be_started() -> None:
    """Two of three accepted connections, and did not answer.

    https://github.com/strimzi/strimzi-kafka-operator/issues/1332
    """
    found = hints(read(silent, silent, NO_QUORUM))
    assert found["ZK_SERVER_DOWN"].startswith("The servers named do not answer")
    assert found["ZK_QUORUM"].startswith("The servers named do not answer")
    assert "gone for good" in found["ZK_QUORUM"]
    assert found["ZK_LEADER"] == "See ZK_QUORUM first: it says what to do about node1, node2"


def test_a_server_with_data_is_not_to_join_new_ones_without() -> None:
    """One server became three, and the two new ones were a quorum first.

    https://github.com/bitnami/charts/issues/32542
    """
    new = [server(mode, n, THREE, znodes=5, synced_followers=1) for n, mode in ((2, "follower"), (3, "leader"))]
    assert "stop them now, and copy their dataDir" in hints(read(NO_QUORUM, *new))["ZK_SERVER_DOWN"]
    assert "together with one new one" in hints(read(server("standalone", 1, "")))["ZK_QUORUM"]


def test_an_ensemble_for_hdfs_alone_has_data() -> None:
    """Its failover controllers have four znodes. A follower that starts again is no reason to stop the others."""
    up = [server(mode, n, THREE, znodes=9, synced_followers=1) for n, mode in ((2, "follower"), (3, "leader"))]
    assert "stop them now" not in hints(read(NO_QUORUM, *up))["ZK_SERVER_DOWN"]


def test_a_leader_steps_down_once_its_epoch_is_full() -> None:
    """https://github.com/apache/zookeeper/pull/312"""
    state = read(*(server(mode, n, THREE, zxid="0x12f8000000") for n, mode in MODES.items()))
    assert "Restart the leader at a quiet time" in hints(state)["ZK_ZXID_ROLLOVER"]


def test_a_server_with_a_part_of_the_data_is_told() -> None:
    """It had joined while the leader changed.

    https://github.com/apache/zookeeper/pull/1745
    """
    assert "node3" in hints(trees((5013, 0), (5013, 0), (5001, 0)))["ZK_DATA_DIFFERS"]


def test_servers_with_other_members_are_told() -> None:
    """Each pod had written its own.

    https://github.com/pravega/zookeeper-operator/issues/66
    """
    alone = [server("leader", n, lines(*range(1, n + 1)), synced_followers=0) for n in (1, 2)]
    state = read(*alone, server("follower", 3, lines(1, 2, 3)))
    assert "Two ensembles run" in hints(state)["ZK_CONFIG"]
    assert can_stop(state, 1).verdict is Permission.REFUSE


def filled(held: int, *, interval_h: int, old: int = 0) -> ZkState:
    """Three servers whose disk of 20 GiB is nearly full, with so much of it their own."""
    folder = DataDirectory(
        path="/data", mount="/", used_bytes=19 * GIB, available_bytes=GIB, held_bytes=held * GIB, old_snapshots=old
    )
    files = (
        ServerFiles(
            name=f"meta/zk/node{n}", purge_interval_h=interval_h, purge_keeps=3, uptime_s=9e5, folders=(folder,)
        )
        for n in MODES
    )
    return replace(read(*(server(mode, n, THREE) for n, mode in MODES.items())), files=tuple(files))


def test_what_fills_a_disk_tells_what_to_do() -> None:
    """Autopurge was on, and there were many writes.

    https://alibabacloud.com/blog/zookeeper-practice-exhausted-disk-space-and-unavailable-service-caused-by-inappropriate-snapcount-setting_601672
    """
    assert "raise `snapCount`" in hints(filled(18, interval_h=24))["ZK_DATA_DISK"]
    assert "not in the folders of ZooKeeper" in hints(filled(1, interval_h=24))["ZK_DATA_DISK"]
    for state in (filled(18, interval_h=0), filled(18, interval_h=24, old=500)):
        assert "snapCount" not in (hint := hints(state)["ZK_DATA_DISK"])
        assert "*oldest* files" in hint


def test_two_folders_of_a_container_may_share_a_disk() -> None:
    """Each seems to have a disk of its own, and is less than half of it."""
    state = filled(9, interval_h=24)
    files = tuple(
        replace(f, folders=tuple(replace(f.folders[0], path=p, mount=p) for p in ("/data", "/datalog")))
        for f in state.files or ()
    )
    assert "not in the folders of ZooKeeper" not in hints(replace(state, files=files))["ZK_DATA_DISK"]


@pytest.mark.parametrize(("version", "told"), [("3.5.7", True), ("3.5.8", False)])
def test_an_election_that_may_not_end_is_told_before_a_restart(version: str, told: bool) -> None:
    """All brokers restarted after the servers had been restarted one after the other.

    https://github.com/apache/pulsar/pull/12981
    """
    answers = (server(mode, n, THREE) for n, mode in MODES.items())
    state = read(*({word: t.replace("3.8.4-x", f"{version}-x") for word, t in a.items()} for a in answers))
    said = " ".join(consequences(state, ["meta/zk/node3"], "restart"))
    assert ("may not end" in said) is told
