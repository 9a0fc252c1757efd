"""ZooKeeper servers that do not join, or would not join again, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

import os
import time
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.zk.log_lines import LOG_RULES
from bdops.components.zk.state import DataDirectory, ServerFiles, ZkState
from bdops.core.gate import Permission
from bdops.logs.matcher import explain
from bdops.render.logs import log_report
from tests.field.test_common_zk import ensemble, with_log
from tests.field.test_zk_ensembles import NO_QUORUM, Words, can_stop, checks, found_running, host, read, server
from tests.field.test_zk_other_data import hints, told
from tests.field.test_zk_servers import MODES, THREE
from tests.support.servers import silent

# Stops that would have been an outage


def late(number: int, ms: int, **more: float) -> ZkState:
    """Three servers, of which one takes so long for an answer."""

    def says(n: int, mode: str) -> Words:
        answers = server(mode, n, THREE, **(more if n == number else {}))
        if n != number:
            return answers
        return {
            word: text.replace("0/0.4/12", f"0/{ms}/20000").replace("avg_latency\t0.4", f"avg_latency\t{ms}")
            for word, text in answers.items()
        }

    return read(*(says(n, mode) for n, mode in MODES.items()))


def may_stop(state: ZkState) -> set[int]:
    return {n for n in MODES if can_stop(state, n).verdict is Permission.OK}


def test_no_server_stops_where_the_quorum_would_wait_for_a_slow_one() -> None:
    """One of three was slow. A planned stop of another one ended all service for 45 minutes.

    http://status.serverdensity.com/incidents/mkndjdppmhpf
    """
    assert may_stop(late(1, 900)) == {1}
    assert may_stop(late(3, 900)) == {3}  # the leader
    (reason,) = can_stop(late(1, 900), 2).reasons
    assert "all writes would wait for node1 (900 ms" in reason.harm
    assert can_stop(late(1, 900), 2, accept=("ZK_LATENCY",)).verdict is Permission.OK


def test_a_server_that_was_slow_once_is_in_nobodys_way() -> None:
    assert may_stop(late(1, 900, p99_updatelatency=20, p99_readlatency=2)) == {1, 2, 3}
    assert may_stop(late(1, 140)) == {1, 2, 3}


def anywhere(version: str, **znodes: int) -> list[Words]:
    """Servers that have `0.0.0.0` in their own lines."""
    return [
        {
            word: text.replace("3.8.4-x", f"{version}-x")
            for word, text in server(mode, n, THREE.replace(f"=node{n}:", "=0.0.0.0:"), **znodes).items()
        }
        for n, mode in MODES.items()
    ]


@pytest.mark.parametrize(("version", "stops"), [("3.5.7", {3}), ("3.5.8", {1, 2, 3}), ("3.8.4", {1, 2, 3})])
def test_a_server_that_would_not_join_again_is_not_restarted(version: str, stops: set[int]) -> None:
    """https://github.com/apache/zookeeper/pull/1256"""
    assert may_stop(read(*anywhere(version))) == stops


@pytest.mark.parametrize(("upgraded", "stops"), [({1}, {3}), ({3}, {2, 3}), ({2, 3}, {1, 2, 3})])
def test_in_an_upgrade_the_version_of_those_that_call_back_counts(upgraded: set[int], stops: set[int]) -> None:
    """They drop the connection of a server with a lower id, and call the address that it has for itself."""
    old, new = anywhere("3.5.7"), anywhere("3.5.8")
    assert may_stop(read(*((new if n in upgraded else old)[n - 1] for n in MODES))) == stops


# Servers that do not join


def test_much_data_may_be_why_a_server_does_not_join() -> None:
    """1.9 million znodes, and `initLimit` was 10.

    https://lists.apache.org/api/plain?thread=59kncpfw9ckrs62ysmz3f53nl9lgh66t
    """

    def one_out(znodes: int) -> str:
        others = (server(mode, n, THREE, znodes=znodes) for n, mode in MODES.items() if n > 1)
        return hints(ensemble(NO_QUORUM, *others))["ZK_SERVER_DOWN"]

    assert "raise `initLimit`" in one_out(1_900_000)
    assert "initLimit" not in one_out(500)


FOLLOWING = "WARN Exception when following the leader\njava.io.IOException: "


def test_the_error_of_a_file_is_shown_itself() -> None:
    """https://github.com/pravega/zookeeper-operator/issues/548"""
    text = (
        "ERROR Invalid config, exiting abnormally\nConfigException: Error processing /conf/zoo.cfg\n\tat a.B(C:1)\n"
        "Caused by: java.lang.IllegalArgumentException: standaloneEnabled = false then number of participants"
    )
    ((_, _, line),) = explain(text.splitlines(), LOG_RULES)
    assert "number of participants" in line


def test_an_error_of_an_earlier_start_is_over() -> None:
    start = "INFO Reading configuration from: /conf/zoo.cfg\n"
    assert told(f"/conf/java.env: line 1: syntax error\n{start}INFO binding to port\n{start}") == []


def test_what_a_script_could_not_write_is_why_a_server_stands_alone() -> None:
    """https://github.com/openshift/origin/issues/3920"""
    denied = "run.sh: line 7: /opt/zookeeper/conf/zoo.cfg: Permission denied\n"
    alone = "INFO Reading configuration from: zoo.cfg\nWARN Either no config or no quorum defined in config, running\n"
    first, second = told(denied + alone)
    assert "may not write" in first
    assert "stands alone" in second


def test_a_server_that_runs_without_memory_is_to_be_restarted() -> None:
    """Clients that lost their sessions asked for all again, together.

    https://www.elastic.co/blog/elastic-cloud-january-18-2019-incident-report
    https://hpshelton.com/post/118990281636/the-discovery-of-apache-zookeepers-poison-packet
    """
    state = ensemble(*(server(mode, n, THREE) for n, mode in MODES.items()))
    assert with_log(state, "+ exec java -XX:+ExitOnOutOfMemoryError -Xmx1g") == {}
    for line in ("ERROR java.lang.OutOfMemoryError: GC overhead", "ERROR Thread Thread[NIOWorkerThread-3,5,main] died"):
        assert "Restart it" in (with_log(state, line)["ZK_SERVER_LOG"].hint or "")


def test_a_log_without_an_error_is_that_of_a_server_that_was_killed() -> None:
    """Its container had less memory than its Java took.

    https://github.com/IBM/event-streams/issues/7
    """
    (table,) = log_report(["Using config: /conf/zoo.cfg", "[WARN tini (1)] Reaped zombie process"], LOG_RULES).tables
    assert "137 is most often the memory limit" in table.empty


def test_a_server_that_copies_the_data_needs_no_start() -> None:
    """All servers had got new disks at about the same time.

    http://search-hadoop.com/m/pZu861tRUpc2&subj=Ephemeral+node+deleted+for+unexpired+sessions+in+Zookeeper+3+3+4
    """
    copies = dict(server("follower", 1, THREE))
    copies["mntr"] += "zk_peer_state\tfollowing - synchronization\n"
    state = read(copies, server("follower", 2, THREE), server("leader", 3, THREE, synced_followers=1))
    assert "Wait, and stop no other one" in hints(state)["ZK_QUORUM"]
    assert can_stop(state, 2).verdict is Permission.WAIT


def test_a_lost_quorum_has_a_way_out() -> None:
    """Two of three are gone for good; or all run, and none finds the others.

    https://github.com/confluentinc/kafka-images/issues/91
    https://github.com/ClickHouse/ClickHouse/issues/3824
    """
    gone = hints(ensemble(None, None, NO_QUORUM))["ZK_QUORUM"]
    assert gone.startswith("Start the servers named here")
    assert "stop those that are left, and copy the dataDir of each" in gone
    assert "Restart their services" in hints(ensemble(NO_QUORUM, NO_QUORUM, NO_QUORUM))["ZK_QUORUM"]
    assert "Restart their services" not in hints(ensemble(NO_QUORUM, NO_QUORUM, None))["ZK_QUORUM"]


def test_one_that_hangs_is_not_gone() -> None:
    """The other two are enough.

    https://github.com/apache/zookeeper/pull/83
    """
    state = read(NO_QUORUM, silent, NO_QUORUM)
    hint = hints(state)["ZK_QUORUM"]
    assert "end its process" in hint
    assert "gone for good" not in hint


@pytest.mark.parametrize("third", [None, server("follower", 3, THREE)])
def test_of_two_that_say_that_they_lead_none_is_stopped(third: Words | None) -> None:
    """https://uzqw.github.io/posts/211014-kafka-cluester
    https://github.com/soabase/exhibitor/issues/275
    """
    stale = server("leader", 1, THREE, synced_followers=0)
    state = ensemble(stale, server("leader", 2, THREE, synced_followers=1), third)
    assert "Wait for one election" in hints(state)["ZK_LEADER"]
    assert can_stop(state, 1).verdict is not Permission.OK
    assert can_stop(state, 2).verdict is not Permission.OK


def test_voters_that_were_taken_away_without_a_quorum_still_count() -> None:
    """A smaller StatefulSet has one pod, and its configuration has three.

    https://github.com/pravega/zookeeper-operator/issues/398
    """
    found = hints(read(NO_QUORUM, hosts={1: host(THREE, 1)}))
    assert "lines of the lost ones" in found["ZK_QUORUM"]
    assert "nothing is served now" not in found["ZK_SERVER_DOWN"]  # The other two may serve.


@pytest.mark.parametrize("mode", ["leader", "follower"])
def test_no_voter_is_taken_away_where_one_serves(mode: str) -> None:
    """The inventory has one of three servers, and all three are well."""
    hint = hints(read(server(mode, 1, THREE, **({"synced_followers": 2} if mode == "leader" else {}))))["ZK_QUORUM"]
    assert "Add the servers named to the inventory" in hint
    assert "lost" not in hint


def test_servers_of_which_only_one_word_is_open_are_to_be_opened() -> None:
    """https://github.com/influxdata/telegraf/issues/7169"""
    closed = {w: f"{w} is not executed because it is not in the whitelist.\n" for w in ("mntr", "conf", "isro")}
    found = hints(read(*({**server(mode, n, THREE), **closed} for n, mode in MODES.items())))
    assert "4lw.commands.whitelist=" in found["ZK_QUORUM"]
    assert "4lw.commands.whitelist=" in found["ZK_CONFIG"]


def test_a_large_heap_and_some_watches_are_no_trouble() -> None:
    """https://github.com/ClickHouse/ClickHouse/issues/46098
    https://github.com/ClickHouse/ClickHouse/issues/8980
    https://github.com/ClickHouse/ClickHouse/issues/1680
    """
    many = {"approximate_data_size": 122_079_537, "watch_count": 10_000, "process_resident_memory_bytes": 6_007_091_200}
    assert checks(read(*(server(mode, n, THREE, **many) for n, mode in MODES.items()))) == {}


# Old files that stay


@pytest.mark.parametrize(
    ("interval_h", "keeps", "old", "days_up", "found"),
    [
        # https://github.com/31z4/zookeeper-docker/issues/30
        # https://github.com/31z4/zookeeper-docker/issues/94
        (24, 10, 500, 7, True),
        (24, 3, 3, 7, False),  # as it should be
        (24, 3, 500, 0, False),  # just started: it removes them now
        (24, 600, 500, 7, False),  # somebody wants them
        (168, 3, 60, 7, False),  # once a week
    ],
)
def test_autopurge_that_removes_nothing_is_told(
    interval_h: int, keeps: int, old: int, days_up: int, found: bool
) -> None:
    folder = DataDirectory(
        path="/data", mount="/data", used_bytes=10, available_bytes=90, held_bytes=5, old_snapshots=old
    )
    files = tuple(
        ServerFiles(
            name=f"meta/zk/node{n}",
            purge_interval_h=interval_h,
            purge_keeps=keeps,
            uptime_s=days_up * 86400 + 60,
            folders=(folder,),
        )
        for n in MODES
    )
    state = replace(read(*(server(mode, n, THREE) for n, mode in MODES.items())), files=files)
    assert ("`Purge task`" in hints(state).get("ZK_AUTOPURGE", "")) is found


def test_the_host_counts_old_snapshots(tmp_path: Path) -> None:
    (tmp_path / "version-2").mkdir()
    (tmp_path / "zoo.cfg").write_text(f"dataDir={tmp_path}\nclientPort=21810\n")
    for days in (0, 1, 3, 9):
        file = tmp_path / "version-2" / f"snapshot.{days}"
        file.touch()
        os.utime(file, (then := time.time() - days * 86400 - 60, then))
    found = found_running(tmp_path / "zoo.cfg")
    assert [f.old_snapshots for f in found.folders] == [2]
