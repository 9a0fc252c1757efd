"""Members of ZooKeeper ensembles, and whether they can be called, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

import socket
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.zk.checks.diagnosis import KEEP_TREES
from bdops.components.zk.checks.elections import OWN_HOST, THESE_FIRST, TOO_MANY
from bdops.components.zk.collect import host_files
from bdops.components.zk.log_lines import LOG_RULES
from bdops.components.zk.state import ServerFiles, ZkState
from bdops.components.zk.views import reports
from bdops.core.gate import Permission
from bdops.logs.matcher import explain
from bdops.render.why import why_report
from tests.field.test_zk_ensembles import (
    NO_QUORUM,
    Words,
    can_stop,
    checks,
    found_running,
    host,
    lines,
    read,
    seeming_server,
    server,
    told_by_its_host,
)
from tests.field.test_zk_servers import MODES, THREE
from tests.support.servers import Handler
from tests.support.zk.servers import words


def old(mode: str, number: int, **more: int) -> Words:
    """A server of ZooKeeper 3.4: no interface tells its members."""
    says = server(mode, number, "", **more)
    return {word: text.replace("3.8.4-x", "3.4.13-x") for word, text in says.items()}


OLD = {n: old(mode, n) for n, mode in MODES.items()}

# A zoo.cfg that is newer than the servers


def newer(zoo_cfg: str, number: int) -> str:
    """The host of a server that was started before somebody changed its zoo.cfg."""
    return host(zoo_cfg, number).replace("@config 900000", "@config 999999")


def test_voters_that_were_taken_out_of_the_file_alone_still_count() -> None:
    """Two of five were switched off, and the other three got a shorter file. The first restart ended the quorum.

    https://aijjj.com/IT/20221229/124135.html
    """
    state = read(*OLD.values(), hosts={n: newer(THREE, n) for n in MODES})
    found = checks(state)
    assert {code: r.severity for code, r in found.items()} == dict.fromkeys(
        ("ZK_QUORUM", "ZK_CONFIG"), Severity.UNKNOWN
    )
    for result in found.values():
        assert "node1, node2, node3 started before /conf/zoo.cfg was changed" in (result.hint or "")
        assert "those servers still count" in (result.hint or "")
    answer = can_stop(state, 1)
    assert answer.verdict is Permission.UNKNOWN
    assert "it may know more" in answer.reasons[0].harm


def test_servers_that_look_for_the_voters_of_an_older_file_are_to_be_restarted() -> None:
    """The same ensemble after that restart: it found itself again when the other two were restarted as well."""
    state = read(NO_QUORUM, NO_QUORUM, NO_QUORUM, hosts={1: host(THREE, 1), 2: newer(THREE, 2), 3: newer(THREE, 3)})
    found = checks(state)
    for code in ("ZK_QUORUM", "ZK_SERVER_DOWN"):
        assert (found[code].hint or "").endswith("restart node2, node3")


@pytest.mark.parametrize("joined", [(4, 5), ()])
def test_the_file_of_one_server_does_not_say_what_the_leader_counts(joined: Sequence[int]) -> None:
    """Two were added, and only they know of five voters; or one of three was restarted since the change."""
    members = lines(1, 2, 3, *joined)
    young = joined or (1,)
    state = read(
        *OLD.values(),
        *(old("follower", n) for n in joined),
        hosts={n: host(members, n) if n in young else newer(members, n) for n in (1, 2, 3, *joined)},
    )
    quorum = checks(state)["ZK_QUORUM"]
    assert quorum.severity is Severity.UNKNOWN
    assert "the leader may count other voters" in quorum.summary
    assert "ZK_INTERFACES" not in checks(state)  # nothing is to be opened


@pytest.mark.parametrize(
    ("added", "restarted", "may_stop", "hint"),
    [
        (1, (), {1, 2, 3}, "the leader last: node1, node2, node3"),
        (1, (1,), {1, 2, 3}, "the leader last: node2, node3"),
        (2, (), set(), "one voter at a time"),
        (3, (), set(), "one voter at a time"),
    ],
)
def test_an_ensemble_grows_by_one_server_at_a_time(
    added: int, restarted: Sequence[int], may_stop: set[int], hint: str
) -> None:
    """With several at once, the servers with the old file and those with the new one can each elect a leader.

    https://newbe.dev/zookeeper-migration-code-example
    https://arpitbhayani.me/videos/what-happens-when-zookeeper-gets-multiple-leaders/
    """
    longer = lines(*range(1, 4 + added))
    counts = {"synced_followers": 2 + added, "synced_non_voting_followers": added}
    state = read(
        *(
            server(mode, n, longer if n in restarted else THREE, **(counts if mode == "leader" else {}))
            for n, mode in MODES.items()
        ),
        *(server("follower", n, longer) for n in range(4, 4 + added)),
    )
    assert hint in (checks(state)["ZK_CONFIG"].hint or "")
    assert {n for n in MODES if can_stop(state, n).verdict is Permission.OK} == may_stop


def test_an_ensemble_shrinks_by_one_server_at_a_time() -> None:
    """The first of five was restarted with a list of three, and all five run."""
    five = lines(1, 2, 3, 4, 5)
    state = read(
        server("follower", 1, THREE),
        *(server("follower", n, five) for n in (2, 3, 4)),
        server("leader", 5, five, synced_followers=4),
    )
    assert "one voter at a time" in (checks(state)["ZK_CONFIG"].hint or "")
    assert {n for n in (2, 3) if can_stop(state, n).verdict is Permission.OK} == set()


def test_a_server_that_does_not_tell_its_voters_has_no_shorter_list() -> None:
    """The AdminServer tells the members and no version. One of the three is closed: nobody has to be restarted."""
    state = read(*(server(mode, n, THREE) for n, mode in MODES.items()))
    servers = [replace(s, config_version=None) for s in state.servers or ()]
    found = checks(replace(state, servers=(replace(servers[0], members=None), *servers[1:])))
    assert found["ZK_CONFIG"].severity is Severity.UNKNOWN
    assert "server.N" not in (found["ZK_CONFIG"].hint or "")


# Servers that nobody can call

ALL, ITSELF = "00000000000000000000000000000000:0F30", "0000000000000000FFFF00000101007F:0F30"


def listening(number: int, *at: str) -> str:
    """The host of a server of 3.4, which listens for clients, and there."""
    return host(THREE, number).replace("@end", f"@listens 00000000:0885 {' '.join(at)}\n@end")


def with_ports(*at: str) -> ZkState:
    return read(*OLD.values(), hosts={n: listening(n, *filter(None, [port])) for n, port in enumerate(at, start=1)})


@pytest.mark.parametrize(
    ("ports", "named", "may_stop", "hint"),
    [
        ((ALL, ALL, ALL), set(), {1, 2, 3}, None),
        ((ALL, "", ALL), {"node2"}, {2}, THESE_FIRST),
        (("", "", ""), {"node1", "node2", "node3"}, set(), TOO_MANY),
        (("", "", ALL), {"node1", "node2"}, set(), TOO_MANY),
    ],
    ids=["all", "one not", "none", "one"],
)
def test_a_server_that_stops_must_find_back(
    ports: tuple[str, ...], named: set[str], may_stop: set[int], hint: str | None
) -> None:
    """Port scans had ended the listeners at 3888. All was served, and the first server that was restarted stayed out.

    https://besthub.dev/articles/recovering-a-zookeeper-cluster-with-codis-diagnosis-testing-and-migration-strategies-f2d9ee4ed2b9
    """
    state = with_ports(*ports)
    found = checks(state)
    assert found.keys() == ({"ZK_ELECTION_PORT"} if named else set())
    assert {f.object for r in found.values() for f in r.objects} == named
    assert all(r.hint == hint for r in found.values())
    assert {n for n in MODES if can_stop(state, n).verdict is Permission.OK} == may_stop


def test_a_server_whose_name_means_its_own_host_is_called_by_nobody() -> None:
    """Debian writes the host's name beside 127.0.1.1. In a lab all servers are on 127.0.0.1, and it is no fault."""
    lab = with_ports(ALL, ITSELF, ALL)
    assert checks(lab) == {}
    apart = replace(lab, expected=tuple(replace(e, address=f"10.0.0.{e.myid}") for e in lab.expected or ()))
    assert checks(apart)["ZK_ELECTION_PORT"].hint == OWN_HOST


def test_a_server_behind_a_proxy_of_its_own_is_called_through_it() -> None:
    """Each pod has a sidecar for TLS, and knows the others by a port of that one."""
    members = "server.1=127.0.0.1:28880:38880\nserver.2=zk-1.zk:2888:3888\nserver.3=127.0.0.1:28882:38882"
    (found,) = host_files.parse_processes(host(members, 2).replace("@end", f"@listens 00000000:0885 {ITSELF}\n@end"))
    assert found.election_port == "to all"


def test_newer_servers_are_asked_by_the_check() -> None:
    """They tell their members themselves, so that their hosts are asked for the files alone."""
    state = read(*(server(mode, n, THREE) for n, mode in MODES.items()))
    files = tuple(ServerFiles(name=f"meta/zk/node{n}", election_port="not" if n == 1 else "to all") for n in MODES)
    assert "ZK_ELECTION_PORT" in checks(replace(state, files=files))


def test_the_host_tells_where_a_server_listens(tmp_path: Path) -> None:
    """What runs here has the arguments of a server, and is none."""
    with socket.socket() as ours:
        ours.bind(("127.0.0.1", 0))
        ours.listen()
        port = ours.getsockname()[1]
        (tmp_path / "myid").write_text("1\n")
        config = tmp_path / "zoo.cfg"
        config.write_text(f"dataDir={tmp_path}\nclientPort=21810\nserver.1=a:2888:{port}\nserver.2=b:2888:3888\n")
        found = found_running(config)
    assert found.election_port is None  # it has just been started
    found = replace(found, uptime_s=90, changed=False)
    assert found.election_port == "to itself"
    assert replace(found, text=found.text.replace(str(port), "1")).election_port == "not"


def test_of_several_servers_on_a_host_the_instances_own_is_read(tmp_path: Path) -> None:
    """The inventory has the default for the AdminServer of the first one, which is off: the second one's is there."""
    settings = {21810: "admin.enableServer=false", 21820: "admin.serverAddress=10.0.0.5\nadmin.serverPort=8080"}
    pids = {}
    with ExitStack() as stack:
        for port, more in settings.items():
            config = tmp_path / f"{port}.cfg"
            config.write_text(f"dataDir={tmp_path}\nclientPort={port}\n{more}\n")
            pids[port] = stack.enter_context(seeming_server(config))
        seen = {port: {r.pid for r in told_by_its_host("10.0.0.5:8080", str(port))} & {*pids.values()} for port in pids}
    assert seen == {21810: {*pids.values()}, 21820: {pids[21820]}}


# Servers with other data


def with_tree(znodes: Mapping[int, int], *, versions: Mapping[int, str] | None = None) -> ZkState:
    says = {n: server(mode, n, THREE, znodes=znodes[n], ephemerals_count=40) for n, mode in MODES.items()}
    for n, version in (versions or {}).items():
        says[n] = {word: text.replace("3.8.4-x", version) for word, text in says[n].items()}
    return read(*says.values())


@pytest.mark.parametrize(
    ("znodes", "named", "hint", "leader_may_stop"),
    [
        ({1: 48210, 2: 48199, 3: 48210}, ["node2"], "Stop node2, move", False),
        ({1: 48210, 2: 48210, 3: 48199}, ["node3"], "Restart node3 first", True),
        ({1: 48210, 2: 48199, 3: 48200}, ["node1", "node2", "node3"], "take a snapshot", False),
        ({1: 48210, 2: 48210, 3: 48210}, [], "", True),
    ],
    ids=["a follower", "the leader", "each", "none"],
)
def test_a_few_writes_that_are_missing_after_a_full_disk_are_told(
    znodes: Mapping[int, int], named: list[str], hint: str, leader_may_stop: bool
) -> None:
    """Two disks for logs were full. Afterwards one server had another value for a znode than the other two.

    https://issues.apache.org/jira/browse/ZOOKEEPER-3701
    """
    state = with_tree(znodes)
    found = checks(state)
    assert sorted(f.object for r in found.values() for f in r.objects) == named
    assert all(code == "ZK_DATA_DIFFERS" and hint in (r.hint or "") for code, r in found.items())
    assert (can_stop(state, 3).verdict is Permission.OK) is leader_may_stop


def test_a_release_with_a_znode_of_its_own_has_no_other_data() -> None:
    """During an upgrade from 3.4 the upgraded servers have `/zookeeper/config` too."""
    found = checks(with_tree({1: 501, 2: 500, 3: 500}, versions={2: "3.4.14-x", 3: "3.4.14-x"}))
    assert "ZK_DATA_DIFFERS" not in found


def test_a_write_between_two_numbers_is_no_other_data() -> None:
    """A server is asked once more before anybody is told that its data is wrong."""
    asked: list[str] = []

    def once_late(says: Words) -> Handler:
        def handle(connection: socket.socket) -> None:
            asked.append("")
            early = {**says, "srvr": says["srvr"].replace("Node count: 500", "Node count: 499")}
            words(dict(early if len(asked) == 1 else says))(connection)

        return handle

    answers = [server(mode, n, THREE) for n, mode in MODES.items()]
    assert checks(read(once_late(answers[0]), *answers[1:])) == {}
    assert len(asked) == 5  # four words, and one of them again


# What was said, and was not so


def test_servers_that_are_not_there_yet_are_not_called_in_step() -> None:
    """Two servers alone, and neither has a quorum: "2 of 2 voters in step" was one of the reasons.

    https://github.com/pravega/pravega/issues/3875
    """
    two = lines(1, 2)
    harms = [r.harm for r in can_stop(read(NO_QUORUM, NO_QUORUM, hosts={n: host(two, n) for n in (1, 2)}), 1).reasons]
    assert any(harm.startswith("once node1, node2 have joined: 2 of 2 voters in step") for harm in harms)
    assert not any(harm.startswith("2 of 2") for harm in harms)


def test_servers_that_stand_alone_are_not_behind_each_other() -> None:
    """Three pods, each with an ensemble of its own, and only the first has data.

    https://github.com/cookeem/kubernetes-zookeeper-cluster/issues/2
    """
    trees = (("0x4a1", 130), ("0x0", 4), ("0x0", 4))
    state = read(*(server("standalone", 0, "", zxid=zxid, znodes=znodes) for zxid, znodes in trees))
    assert not any("behind" in r.harm for r in can_stop(state, 2).reasons)
    assert checks(state)["ZK_QUORUM"].hint == KEEP_TREES  # not "no server is missing"
    report = reports.status(state)
    assert (report.facts["leader"], report.facts["voters"]) == (None, None)
    assert {row["behind"] for row in report.tables[0].rows} == {None}


def test_a_server_that_looks_for_a_quorum_is_not_down() -> None:
    """Whoever reads "down" starts it, and it runs."""
    report = reports.status(read(NO_QUORUM, NO_QUORUM, NO_QUORUM, hosts={n: host(THREE, n) for n in MODES}))
    assert {row["mode"] for row in report.tables[0].rows} == {"no quorum"}
    assert report.facts["why_no_more"] == "0 of 3 voters in step, 2 needed"


def test_nothing_is_said_to_be_well_that_was_not_read() -> None:
    """`bdops why` said so of an ensemble whose voters nobody knew."""
    assert "could read" in why_report((), ["UNKNOWN meta/zk ZK_QUORUM: no server tells who votes"]).summary


# Logs of servers that do not start

ENDED = "ERROR [main:ZooKeeperServerMain@83] - Unexpected exception, exiting abnormally"
LOGS = [
    # https://community.appian.com/support/w/kb/3716/kb-2355-one-or-more-zookeeper-node-s-fail-to-start-after-applying-hotfix
    # https://github.com/apache/zookeeper/pull/2254
    (
        "IllegalStateException: Committed proposal cached out of order: 0x500123 is not the next proposal of 0x500121",
        "3.9.3 left such gaps",
    ),
    # https://blog.csdn.net/Baron_ND/article/details/100080749
    (f"{ENDED}\njava.io.EOFException", "`log.*` of 0 bytes"),
    (f"{ENDED}\njava.io.IOException: CRC check failed", "copies all from the leader"),
    ("java.io.IOException: Found null in /data/version-2/currentEpoch", "`currentEpoch` and `acceptedEpoch`"),
    # https://github.com/31z4/zookeeper-docker/issues/32
    ("o.a.z.s.p.FileTxnSnapLog$SnapDirContentCheckException: Snapshot directory has log files.", "delete none"),
    ("ERROR Committing zxid 0x200000005 but next pending txn 0x200000004", "Start it"),
    # https://github.com/bitnami/bitnami-docker-zookeeper/issues/12
    ("java.io.FileNotFoundException: /data/version-2/log.1 (Read-only file system)", "dmesg"),
    ("java.io.IOException: Disk quota exceeded", "Delete none"),
    # https://github.com/apecloud/kubeblocks/issues/9667
    ("Unrecognized option: -Xlog:gc", "JVMFLAGS"),
    # https://github.com/pravega/zookeeper-operator/issues/251
    ("java.io.IOException: Leader failed to initialize any of the following sockets: [a:2888]", "getent hosts"),
    ("java.io.IOException: Too many open files", "LimitNOFILE"),
    ("WARN Either no config or no quorum defined in config, running  in standalone mode", "No harm if"),
]


@pytest.mark.parametrize(("log", "advice"), LOGS, ids=[advice for _, advice in LOGS])
def test_a_log_without_a_known_message_is_of_no_help(log: str, advice: str) -> None:
    (first, *_) = explain(log.split("\n"), LOG_RULES)
    assert advice in first[0].advice_in_both_cases


RUNNING = [
    # https://www.besthub.dev/articles/why-zookeeper-s-jute-maxbuffer-triggers-endless-leader-elections-and-how-to-fix-it-1413c21e3e99
    ("java.io.IOException: Unreasonable length = 2075891", "-Djute.maxbuffer"),
    # https://servicesunavailable.wordpress.com/2014/11/
    ("java.net.ConnectException: Connection refused", "must show 2888"),
    ("java.net.SocketTimeoutException: Read timed out", "Raise `initLimit`"),
]


@pytest.mark.parametrize(("thrown", "advice"), RUNNING)
def test_elections_without_an_end_have_their_cause_in_the_log(thrown: str, advice: str) -> None:
    """The servers run, elect a leader, lose it, and begin anew."""
    state = read(NO_QUORUM, NO_QUORUM, NO_QUORUM, hosts={n: host(THREE, n) for n in MODES})
    log = (f"WARN Exception when following the leader {thrown}",) * 3
    found = checks(replace(state, files=tuple(ServerFiles(name=f"meta/zk/node{n}", log=log) for n in MODES)))
    assert advice in (found["ZK_QUORUM"].hint or "")


def test_elections_without_tcp_have_no_port() -> None:
    """`electionAlg=0` of ZooKeeper 3.4, whose `server.N` lines may have one port alone."""
    for text in (THREE.replace(":3888", ""), f"electionAlg=0\n{THREE}"):
        (found,) = host_files.parse_processes(host(text, 1).replace("@end", "@listens 00000000:0885\n@end"))
        assert found.election_port is None


def test_servers_with_gaps_are_not_emptied_where_the_others_are_no_quorum() -> None:
    """All of three had been upgraded at once, and two did not start."""
    state = read(NO_QUORUM, NO_QUORUM, NO_QUORUM, hosts={n: host(THREE, n) for n in MODES})
    files = tuple(ServerFiles(name=f"meta/zk/node{n}", log=(LOGS[0][0],)) for n in (1, 2))
    hint = checks(replace(state, files=files))["ZK_QUORUM"].hint or ""
    assert "Copy the dataDir of every server first" in hint
    assert "move the `version-2`" not in hint
