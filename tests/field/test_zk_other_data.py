"""ZooKeeper servers with other data, and clients that crowd one, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.zk import log_lines
from bdops.components.zk.state import ZkState
from bdops.core.gate import Permission
from bdops.logs.matcher import explain
from tests.field.test_common_zk import ensemble, with_log
from tests.field.test_zk_ensembles import NO_QUORUM, Words, can_stop, checks, lines, read, server
from tests.field.test_zk_membership import ITSELF, listening, with_ports
from tests.field.test_zk_servers import MODES, THREE


def hints(state: ZkState) -> Mapping[str, str]:
    return {code: result.hint or "" for code, result in checks(state).items()}


def told(text: str) -> list[str]:
    """What `bdops zk log` says that these lines mean."""
    return [trouble.means for trouble, *_ in explain(text.splitlines(), log_lines.LOG_RULES)]


# Who is right where servers have other data


def trees(*numbers: tuple[int, int], modes: Sequence[str] = tuple(MODES.values())) -> ZkState:
    """Servers after the same write, each with so many znodes, and so many of them ephemeral."""
    members = lines(*range(1, len(numbers) + 1))
    synced = {"synced_followers": len(numbers) - 1}
    return read(
        *(
            server(mode, n, members, znodes=znodes, ephemerals_count=own, **(synced if mode == "leader" else {}))
            for n, (mode, (znodes, own)) in enumerate(zip(modes, numbers, strict=True), start=1)
        )
    )


FIVE = ("follower", "follower", "leader", "follower", "follower")


@pytest.mark.parametrize(
    ("state", "compared"),
    [
        # The leader alone had noticed that a broker was gone. Its data were to be replaced by those of the others.
        # https://github.com/apache/pulsar/issues/7700
        (trees((5013, 40), (5013, 40), (5012, 39)), ("node3", "node1")),
        # https://github.com/apache/zookeeper/pull/2172
        (trees((5013, 40), (5012, 39), (5012, 39)), ("node1", "node2")),
        # https://mail-archive.com/issues@zookeeper.apache.org/msg09896.html
        (trees((9, 1), (9, 1), (8, 0), (9, 1), (8, 0), modes=FIVE), ("node3", "node1")),
        # Thousands of them, as many as there is data: nobody has lost any.
        (trees((9000, 4500), (9000, 4500), (4500, 0)), ("node3", "node1")),
        # Two against two: nobody is most.
        (trees((9, 1), (9, 1), (8, 0), (8, 0), modes=FIVE[:4]), ("node1", "node3")),
    ],
)
def test_the_owner_of_an_ephemeral_znode_tells_which_servers_are_right(
    state: ZkState, compared: tuple[str, str]
) -> None:
    hint = hints(state)["ZK_DATA_DIFFERS"]
    assert f"`bdops zk tree {compared[0]} --ephemerals` with that of {compared[1]}" in hint
    assert "Restart node3 first" not in hint


def test_of_znodes_that_stay_most_are_right() -> None:
    assert hints(trees((5013, 40), (5012, 40), (5012, 40)))["ZK_DATA_DIFFERS"].startswith("Stop node1, move")


def test_of_several_servers_with_other_data_one_stops_at_a_time_and_none_leads() -> None:
    """Where the leader is one of them, the other one may lead next, and all would be copied from that."""
    most, odd = (5013, 40), (5011, 40)
    followers = hints(trees(odd, odd, most, most, most, modes=FIVE))["ZK_DATA_DIFFERS"]
    assert followers.startswith("Stop node1, move")
    assert "Once it has joined, do the same with node2." in followers
    assert "move the" not in hints(trees(odd, most, odd, most, most, modes=FIVE))["ZK_DATA_DIFFERS"].partition("\n")[0]


# All clients on one server


def busy(connections: Sequence[int], slow: int, **more: int) -> ZkState:
    """Three servers with so many connections each; one of them takes 140 ms for an answer."""

    def answers(number: int, mode: str) -> Words:
        mine = number == slow
        says = server(mode, number, THREE, num_alive_connections=connections[number - 1], **(more if mine else {}))
        srvr = says["srvr"].replace("Connections: 9", f"Connections: {connections[number - 1]}")
        ms = 140 if mine else 0.4
        return {
            **says,
            "srvr": srvr.replace("0/0.4/12", f"0/{ms}/900"),
            "mntr": says["mntr"].replace("zk_avg_latency\t0.4", f"zk_avg_latency\t{ms}"),
        }

    return read(*(answers(n, mode) for n, mode in MODES.items()))


@pytest.mark.parametrize(
    ("connections", "slow", "more", "code"),
    [
        # https://github.com/ClickHouse/ClickHouse/issues/65750
        ((410, 4, 2), 1, {"watch_count": 250_000}, "ZK_WATCHES"),
        # https://github.com/ClickHouse/ClickHouse/issues/51524
        ((410, 4, 2), 1, {}, "ZK_LATENCY"),
        # https://github.com/ClickHouse/ClickHouse/pull/41207
        ((0, 90, 1), 2, {"outstanding_requests": 300}, "ZK_OUTSTANDING_REQUESTS"),
        # All addresses began with the same server, which led.
        ((1, 1, 60), 3, {}, "ZK_LATENCY"),
    ],
)
def test_a_server_that_is_slow_as_all_clients_are_on_it_needs_no_other_disk(
    connections: Sequence[int], slow: int, more: Mapping[str, int], code: str
) -> None:
    """After a restart clients stay where they went."""
    hint = hints(busy(connections, slow, **more))[code]
    assert hint.startswith(f"node{slow} has {connections[slow - 1]} of {sum(connections)} connections")
    assert f"Do not restart node{slow}" in hint


@pytest.mark.parametrize(
    ("connections", "slow", "more"),
    [
        ((86, 107, 1), 2, {}),  # after a restart that nobody noticed
        ((410, 4, 2), 3, {}),  # another one is slow
        ((9, 1, 1), 1, {}),  # few clients at all
        ((410, 4, 2), 1, {"fsync_threshold_exceed_count": 900, "uptime": 7_200_000}),  # its disk is known to be slow
    ],
)
def test_a_slow_server_without_a_crowd_has_another_cause(
    connections: Sequence[int], slow: int, more: Mapping[str, int]
) -> None:
    assert "disk" in hints(busy(connections, slow, **more))["ZK_LATENCY"]


def test_a_crowd_alone_is_no_trouble() -> None:
    says = (server(mode, n, THREE, num_alive_connections=900 if n == 1 else 1) for n, mode in MODES.items())
    assert checks(read(*says)) == {}


# Servers that are all down


@pytest.mark.parametrize("answers", [(NO_QUORUM, None), (None, None, None), (NO_QUORUM, NO_QUORUM, NO_QUORUM)])
def test_where_no_server_serves_nobody_is_sent_to_the_inventory(answers: Sequence[Words | None]) -> None:
    """bdops had asked them all, and said for three checks that it could not.

    https://support.huaweicloud.com/eu/cmpntguide-mrs/mrs_01_2108.html
    """
    found = hints(ensemble(*answers))
    assert not [code for code, hint in found.items() if "could not ask" in hint]


def test_of_two_voters_none_may_be_missing() -> None:
    """Somebody scaled from three to two.

    https://github.com/pravega/zookeeper-operator/issues/575
    """
    assert "add a third voter" in hints(ensemble(NO_QUORUM, None))["ZK_QUORUM"]


def test_a_full_disk_fills_again_where_nothing_is_removed() -> None:
    """https://github.com/sentry-kubernetes/charts/issues/1111"""
    state = ensemble(server("follower", 1, THREE), server("leader", 2, THREE, synced_followers=1), None)
    found = with_log(state, "ERROR Severe unrecoverable error, exiting", "No space left on device", number=3)
    assert "autopurge.purgeInterval" in (found["ZK_SERVER_DOWN"].hint or "")


# TLS

CHANNEL = "WARN Cannot open channel to 2 at election address zk-2/10.0.0.2:3888\n"
STACK = "\tat java.base/sun.security.ssl.Alert.createSSLException(Alert.java:131)\n"
HANDSHAKE = "javax.net.ssl.SSLHandshakeException: "
NAME = "ERROR Failed to verify hostname: 10-244-1-7.zk.svc (ZKTrustManager) [zk-1:3888]\n"
UNKNOWN = f"{HANDSHAKE}Received fatal alert: certificate_unknown\n"


def test_a_client_that_refuses_the_certificate_does_not_keep_a_server_from_joining() -> None:
    """Its host sends the lines below the exception too, which do not name Netty."""
    state = ensemble(NO_QUORUM, server("follower", 2, THREE), server("leader", 3, THREE, synced_followers=1))
    assert "ZK_SERVER_LOG" not in with_log(state, f"Caused by: {UNKNOWN}", STACK)


def test_a_health_check_on_the_port_for_tls_is_no_trouble() -> None:
    state = ensemble(*(server(mode, n, THREE) for n, mode in MODES.items()))
    probe = "io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 72756f6b"
    assert with_log(state, *(probe,) * 3) == {}
    refused = with_log(state, *(probe.replace("72756f6b", "0000002d"),) * 3)
    assert refused["ZK_SERVER_LOG"].severity is Severity.WARNING


def test_a_few_lines_that_somebody_brings_are_explained() -> None:
    """Once is no alarm in a log of weeks. It is all that there is in what was copied out of one."""
    refused = "INFO Refusing session request for client /10.0.0.7:5 as it has seen zxid 0x900000091 our last is 0x1d"
    assert told(refused) == ["it refuses a client that has seen later writes than this ensemble has"]
    assert len(told(f"{refused}\nERROR java.lang.OutOfMemoryError: Java heap space")) == 1
    assert told(refused + "\nINFO Snapshotting: 0x1d to /data" * 100) == []


# Advice that would have done harm


def resizing(old: Sequence[int], new: Sequence[int], have_new: Sequence[int], *, leads: int) -> ZkState:
    """Servers of which some have the new list of voters, and the others the old one."""
    everyone = sorted({*old, *new})
    return read(
        *(
            server(
                "leader" if n == leads else "follower",
                n,
                lines(*(new if n in have_new else old)),
                **({"synced_followers": len(everyone) - 1} if n == leads else {}),
            )
            for n in everyone
        )
    )


FIVE_VOTERS, SEVEN = range(1, 6), range(1, 8)


@pytest.mark.parametrize(
    ("state", "may_stop"),
    [
        # Two majorities would have been there after the second restart: the first one was allowed.
        (resizing(FIVE_VOTERS, SEVEN, (6, 7), leads=5), {6, 7}),
        (resizing(SEVEN, FIVE_VOTERS, (1,), leads=7), {1}),
        # Nearly finished, whichever list the leader has.
        (resizing(FIVE_VOTERS, SEVEN, (1, 2, 3, 6, 7), leads=5), {1, 2, 3, 4, 5, 6, 7}),
        (resizing(FIVE_VOTERS, SEVEN, (1, 2, 3, 6, 7), leads=3), {4, 5}),
        (resizing(range(1, 4), range(1, 5), (4,), leads=3), {1, 2, 3, 4}),
        (resizing(range(1, 5), range(1, 4), (1,), leads=4), {1, 2, 3, 4}),
    ],
    ids=["5 to 7", "7 to 5", "nearly 7", "nearly 7, the leader too", "3 to 4", "4 to 3"],
)
def test_two_voters_at_once_are_stopped_at_the_first_restart(state: ZkState, may_stop: set[int]) -> None:
    numbers = range(1, len(state.servers or ()) + 1)
    assert {n for n in numbers if can_stop(state, n).verdict is Permission.OK} == may_stop
    if len(may_stop) <= 2 and 4 not in may_stop:
        assert "one voter at a time" in hints(state)["ZK_CONFIG"]


def test_no_data_is_moved_away_without_a_spare_voter() -> None:
    """Three of five run. The one to be stopped held the quorum."""
    five = lines(1, 2, 3, 4, 5)
    says = (server(m, n, five, znodes=5012 + (n != 1), ephemerals_count=40) for n, m in MODES.items())
    assert "Stop node1" not in hints(read(*says))["ZK_DATA_DIFFERS"]


def test_no_data_is_moved_away_where_the_difference_may_be_ephemeral() -> None:
    says = (server(mode, n, THREE, znodes=5012 + (n != 1)) for n, mode in MODES.items())
    assert "Stop node1" not in hints(read(*says))["ZK_DATA_DIFFERS"]


def test_a_leader_without_the_znode_of_the_configuration_is_whole() -> None:
    """All were stopped for the upgrade from 3.4. The followers made `/zookeeper/config` again, the leader did not."""
    assert checks(trees((5013, 40), (5013, 40), (5012, 40))) == {}
    assert "ZK_DATA_DIFFERS" in checks(trees((5013, 40), (5013, 40), (5011, 40)))


def test_servers_of_a_lab_on_one_machine_listen_for_each_other() -> None:
    """Their names are in zoo.cfg, and Debian has 127.0.1.1 for these."""
    lab = with_ports(ITSELF, ITSELF, ITSELF)
    lab = replace(lab, expected=tuple(replace(e, address="10.0.0.5") for e in lab.expected or ()))
    assert checks(lab) == {}
    assert can_stop(lab, 1).verdict is Permission.OK


@pytest.mark.parametrize(("version", "may_stop"), [("3.5.5", False), ("3.5.6", True)])
def test_the_gate_asks_the_hosts_of_versions_that_stop_listening(version: str, may_stop: bool) -> None:
    says = [server(mode, n, THREE) for n, mode in MODES.items()]
    says = [{word: text.replace("3.8.4-x", f"{version}-x") for word, text in s.items()} for s in says]
    state = read(*says, hosts={n: listening(n) for n in MODES})
    assert (can_stop(state, 1).verdict is Permission.OK) is may_stop
    assert [s.myid for s in state.servers or ()] == [1, 2, 3]
