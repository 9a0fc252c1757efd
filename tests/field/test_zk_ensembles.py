"""ZooKeeper ensembles as operators described them in public, with what is right to say of each.

Each is read by bdops itself, from servers that answer as those of the report did; what it leaves out is healthy.
"""

from __future__ import annotations

import struct
import subprocess
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from socket import MSG_PEEK, socket
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.components.zk import log_lines
from bdops.components.zk.checks.files import CHECKS as OF_FILES
from bdops.components.zk.collect import collector as reader
from bdops.components.zk.collect import host_files
from bdops.components.zk.component import COMPONENT
from bdops.components.zk.gates.rules import gate_facts
from bdops.components.zk.settings import Settings
from bdops.components.zk.snapshots import repository
from bdops.components.zk.state import ServerFiles, ZkState
from bdops.components.zk.views import reports
from bdops.core.gate import GateResult, Permission, evaluate
from bdops.core.model import Deployment, Host, Instance
from bdops.errors import OperationFailed
from tests.support.servers import Handler, serving
from tests.support.zk.servers import words

Words = Mapping[str, str]

NO_QUORUM = dict.fromkeys(
    ("srvr", "mntr", "conf", "isro"), "This ZooKeeper instance is not currently serving requests\n"
)
LEADS = {"synced_followers": 2, "synced_non_voting_followers": 0, "synced_observers": 0, "pending_syncs": 0}


def server(mode: str, number: int, members: str, *, zxid: str = "0x300000007", znodes: int = 500, **more: int) -> Words:
    """What a server says with all words open; `more` are metrics of `mntr`."""
    metrics = {
        "packets_received": 5000,
        "avg_latency": 0.4,
        "outstanding_requests": 0,
        "open_file_descriptor_count": 70,
        "max_file_descriptor_count": 65536,
        "watch_count": 30,
        "approximate_data_size": 90000,
        **(LEADS if mode == "leader" else {}),
        **more,
    }
    membership = f"membership: \n{members}version=0" if members else ""
    return {
        "srvr": "Zookeeper version: 3.8.4-x, built on 2024\nLatency min/avg/max: 0/0.4/12\nReceived: 5000\nSent: 5001\n"
        f"Connections: 9\nOutstanding: {metrics['outstanding_requests']}\nZxid: {zxid}\nMode: {mode}\n"
        f"Node count: {znodes}\n",
        "mntr": f"zk_version\t3.8.4-x\nzk_server_state\t{mode}\nzk_znode_count\t{znodes}\n"
        + "".join(f"zk_{name}\t{value}\n" for name, value in metrics.items()),
        "conf": f"clientPort=2181\nserverId={number}\n{membership}",
        "isro": "rw",
    }


def lines(*numbers: int, observer: int | None = None) -> str:
    """The ensemble's members, as `conf` and zoo.cfg have them."""
    return "".join(
        f"server.{n}=node{n}:2888:3888:{'observer' if n == observer else 'participant'};0.0.0.0:2181\n" for n in numbers
    )


@contextmanager
def seeming_server(config: Path, *options: str, apart: Sequence[str] = ()) -> Iterator[int]:
    """The pid of a process with the arguments of a server, which is none."""
    main = "org.apache.zookeeper.server.quorum.QuorumPeerMain"
    sleeping = [*apart, sys.executable, "-c", "print(flush=True); input()", *options, main, str(config)]
    with subprocess.Popen(sleeping, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout
        process.stdout.readline()
        yield process.pid
        process.communicate(b"\n")


def told_by_its_host(*own: str) -> list[host_files.ServerProcess]:
    """What the script tells here; `own`: the address and the ports of the instance that is asked about."""
    argv = ["sh", "-c", host_files.SCRIPT, "sh", "", "\n".join(log_lines.marks()), "", "", *own]
    return host_files.parse_processes(subprocess.run(argv, capture_output=True, text=True, check=True).stdout)


def found_running(config: Path, *options: str, apart: Sequence[str] = ()) -> host_files.ServerProcess:
    """What a host tells of such a process."""
    with seeming_server(config, *options, apart=apart) as pid:
        (found,) = (r for r in told_by_its_host() if r.pid == pid)
    return found


def host(zoo_cfg: str, myid: int) -> str:
    """What the host of a running server tells of its files."""
    text = "".join(f" {line}\n" for line in f"dataDir=/data\nclientPort=2181\n{zoo_cfg}".splitlines())
    return f"@now 1000000.5 5000.00 100\n@process 42 400000\n@config 900000 /conf/zoo.cfg\n{text}@myid {myid}\n@end\n"


def read(
    *answers: Words | Handler, hosts: Mapping[int, str] | None = None, observer: int | None = None, myid: bool = True
) -> ZkState:
    """The state that bdops makes of these servers, node1 first; `hosts` is what is told of their files over SSH."""
    told = {f"node{n}": text for n, text in (hosts or {}).items()}
    pool: Any = SimpleNamespace(run=lambda host, *_, **__: SimpleNamespace(stdout=told.get(host.name, "")))
    with ExitStack() as stack:
        ports = [stack.enter_context(serving(a if callable(a) else words(dict(a)))) for a in answers]
        instances = tuple(
            Instance(
                cluster="meta",
                component="zk",
                host=Host(name=f"node{n}", address="127.0.0.1"),
                roles=frozenset({"observer" if n == observer else "participant"}),
                settings=Settings(client_port=port, admin_port=None, myid=n if myid else None),
            )
            for n, port in enumerate(ports, start=1)
        )
        return reader.read_state(deployment(instances), timeout_s=4, pool=pool)


def deployment(instances: tuple[Instance, ...] = ()) -> Deployment:
    return Deployment(cluster="meta", component="zk", instances=instances, settings=Settings())


def checks(state: ZkState) -> dict[str, CheckResult]:
    """Those that are not OK; no snapshots are asked for here."""
    found = run_checks(COMPONENT.checks, state, component="zk")
    return {r.code: r for r in found if r.severity is not Severity.OK and "_BACKUP_" not in r.code}


def can_stop(state: ZkState, *numbers: int, accept: tuple[str, ...] = ()) -> GateResult:
    return evaluate(gate_facts(state), [f"meta/zk/node{n}" for n in numbers], accept)


# Servers that should be an ensemble


def alone() -> ZkState:
    trees = (("0x4a1", 130), ("0x2f0", 90), ("0x11", 12))
    return read(*(server("standalone", 0, "", zxid=zxid, znodes=znodes) for zxid, znodes in trees))


def test_three_servers_without_the_others_in_their_files_are_no_ensemble() -> None:
    """Each stands alone and takes writes. Whoever only corrects the files keeps one of the three trees.

    https://github.com/jcustenborder/puppet-confluent/issues/84
    """
    found = checks(alone())
    for code in ("ZK_LEADER", "ZK_CONFIG"):
        assert (found[code].severity, len(found[code].objects)) == (Severity.CRITICAL, 3)
        assert "copy the dataDir" in (found[code].hint or "")
    assert {can_stop(alone(), n).verdict for n in (1, 2, 3)} == {Permission.REFUSE}


def test_no_snapshot_of_one_tree_passes_for_one_of_all(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """The same three: the one with the most writes was taken, and the backup was good."""
    state = alone()
    monkeypatch.setattr(repository, "read_state", lambda *_, **__: state)
    with pytest.raises(OperationFailed, match="not one ensemble: node1, node2, node3 alone"):
        repository.ZkVault.of(tmp_path, deployment())._servers()


def test_members_that_do_not_exist_take_the_spare_away() -> None:
    """Three servers run, and their files have five: all is served, until any of them stops.

    https://github.com/Yolean/kubernetes-kafka/issues/203
    """
    five = lines(1, 2, 3, 4, 5)
    state = read(server("follower", 1, five), server("follower", 2, five), server("leader", 3, five))
    assert "no spare: 3 of 5" in checks(state)["ZK_QUORUM"].summary
    assert can_stop(state, 1).verdict is Permission.UNKNOWN
    answer = can_stop(state, 1, accept=("ZK_STRANGER",))
    assert (answer.verdict, {r.rule for r in answer.reasons}) == (Permission.REFUSE, {"ZK_QUORUM"})


# What a server without a quorum does not tell


def test_the_last_of_three_servers_waits_for_the_two_that_were_taken_away() -> None:
    """Scaled down from three to one: "0 of 1 voter" said nothing of those that it waits for.

    https://github.com/bitnami/charts/issues/4614
    """
    state = read(NO_QUORUM, hosts={1: host(lines(1, 2, 3), 1)})
    found = checks(state)
    assert {f.object for f in found["ZK_CONFIG"].objects} == {"server.2", "server.3"}
    assert "0 of 3 voters in step, 2 needed" in found["ZK_QUORUM"].summary
    assert found["ZK_LEADER"].severity is Severity.CRITICAL


def test_servers_that_all_have_the_same_id_are_named() -> None:
    """Containers without an id of their own are all server 1, and none finds a quorum.

    https://github.com/31z4/zookeeper-docker/issues/115
    """
    hosts = {n: host(lines(1, 2, 3), 1) for n in (1, 2, 3)}
    found = checks(read(NO_QUORUM, NO_QUORUM, NO_QUORUM, hosts=hosts, myid=False))
    assert [f.detail for f in found["ZK_CONFIG"].objects] == ["shares id 1 with node2, node3"]
    assert (found["ZK_QUORUM"].severity, len(found["ZK_QUORUM"].objects)) == (Severity.CRITICAL, 3)


def test_the_file_of_a_server_without_a_quorum_does_not_speak_for_the_others() -> None:
    """Two serve, and the third has other voters in its file, which is why it does not join."""
    three = lines(1, 2, 3)
    state = read(
        server("follower", 1, three), server("leader", 2, three, synced_followers=1), NO_QUORUM,
        hosts={3: host(lines(1, 3), 3)},
    )  # fmt: skip
    (differs,) = checks(state)["ZK_CONFIG"].objects
    assert (differs.object, "has other voters" in differs.detail) == ("node3", True)
    assert "2 of 3" in checks(state)["ZK_QUORUM"].summary


def test_a_leader_without_clients_is_known_where_only_files_tell_the_members() -> None:
    """ZooKeeper 3.4 with `leaderServes=no`: the followers' membership is in their zoo.cfg alone."""
    hosts = {n: host(lines(1, 2, 3), n) for n in (1, 2, 3)}
    state = read(server("follower", 1, ""), NO_QUORUM, server("follower", 3, ""), hosts=hosts)
    assert not {"ZK_QUORUM", "ZK_LEADER", "ZK_SERVER_DOWN"} & checks(state).keys()


# Files


def test_a_setting_with_a_letter_missing_removes_no_files() -> None:
    """An image wrote `autopurge.purgeInteval=1`: purging seemed to be on, and the disks filled.

    https://github.com/kubernetes-retired/contrib/issues/2942
    """
    folder = "@folder /data\n@df /dev/vdb1 100000000 70000000 30000000 70% /data\n@du 60000000\t/data\n@end"
    says = host("autopurge.snapRetainCount=3\nautopurge.purgeInteval=1\n", 1).replace("@end", folder)
    found = files_of(says)
    (autopurge,) = (c for c in OF_FILES if c.code == "ZK_AUTOPURGE")
    state = ZkState(cluster="meta", taken_at=alone().taken_at, files=(found,))
    (result,) = run_checks((autopurge,), state, component="zk")
    assert (result.severity, [f.object for f in result.objects]) == (Severity.WARNING, ["node1"])


def test_a_file_that_may_not_be_read_is_told_as_such() -> None:
    """Without its text no folder is known, and the reason was an error of bdops' own."""
    unreadable = "@now 1000000.5 5000.00 100\n@process 42 400000\n@config 900000 /conf/zoo.cfg\n@myid \n@end\n"
    assert files_of(unreadable).error == "/conf/zoo.cfg may not be read"


def files_of(says: str) -> ServerFiles:
    node = Instance(
        cluster="meta",
        component="zk",
        host=Host(name="node1", address="127.0.0.1"),
        roles=frozenset({"participant"}),
        settings=Settings(),
    )
    pool: Any = SimpleNamespace(run=lambda *_, **__: SimpleNamespace(stdout=says))
    return host_files.read_server_files(pool, node, timeout_s=1)


# Who may ask


def with_sasl_alone(answers: Words) -> Handler:
    """A client port that gives everyone a session, and answers nobody there without SASL."""

    def frame(connection: socket) -> bytes:
        (length,) = struct.unpack(">i", connection.recv(4))
        data = b""
        while len(data) < length:
            data += connection.recv(length - len(data))
        return data

    def send(connection: socket, data: bytes) -> None:
        connection.sendall(struct.pack(">i", len(data)) + data)

    def handle(connection: socket) -> None:
        if connection.recv(4, MSG_PEEK).isalpha():
            words(dict(answers))(connection)
            return
        frame(connection)
        send(connection, struct.pack(">iiqi16s?", 0, 10000, 7, 16, b"", False))
        (xid,) = struct.unpack(">i", frame(connection)[:4])
        send(connection, struct.pack(">iqi", xid, 0, -124))

    return handle


def test_servers_that_answer_clients_with_sasl_alone_are_not_down() -> None:
    """All words but `srvr` are closed, and a client without SASL is sent away: "quorum lost", for a healthy ensemble.

    https://github.com/t8y2/dbx/issues/4837
    """
    members = lines(1, 2, 3)
    modes = {1: "follower", 2: "leader", 3: "follower"}
    state = read(
        *(with_sasl_alone({"srvr": server(mode, n, members)["srvr"]}) for n, mode in modes.items()),
        hosts={n: host(members, n) for n in modes},
    )
    assert checks(state) == {}
    assert [can_stop(state, 1).verdict, can_stop(state, 1, 3).verdict] == [Permission.OK, Permission.REFUSE]


def test_what_goes_wrong_in_bdops_is_no_fault_of_the_server(monkeypatch: pytest.MonkeyPatch) -> None:
    def broken(*_: Any, **__: Any) -> None:
        raise ValueError("an answer that nobody has seen yet")

    monkeypatch.setattr(reader, "read_server", broken)
    state = read(NO_QUORUM)
    assert checks(state)["ZK_SERVER_DOWN"].severity is Severity.UNKNOWN


def test_refused_connections_are_counted() -> None:
    """A client that never closes its connections has reached `maxClientCnxns`, and every server is healthy.

    https://github.com/linkedin/kafka-monitor/issues/192
    """
    state = read(server("standalone", 0, "", connection_rejected=4711))
    (row,) = reports.status(state).tables[0].rows
    assert row["connections_refused"] == 4711


def test_another_make_of_server_is_not_judged_as_zookeeper() -> None:
    """Two of ClickHouse's own keepers, both followers by their `stat`: what they say of themselves means other things.

    https://github.com/ClickHouse/ClickHouse/issues/32509
    """
    keeper = {"srvr": "ClickHouse Keeper version: v24.1.1.2048-testing\nZxid: 0x1d39fe3d\nMode: follower\n"}
    state = read(keeper, keeper)
    assert {r.severity for r in checks(state).values()} == {Severity.UNKNOWN}
    assert can_stop(state, 1).verdict is Permission.UNKNOWN


# False alarms


def test_an_observer_needs_to_be_in_no_file_but_its_own() -> None:
    """It was added without a restart of the voters, and serves: "it has no vote" was CRITICAL from then on.

    https://github.com/soabase/exhibitor/issues/215
    """
    three = lines(1, 2, 3)
    state = read(
        server("follower", 1, three),
        server("leader", 2, three, synced_observers=1),
        server("follower", 3, three),
        server("observer", 4, lines(1, 2, 3, 4, observer=4)),
        observer=4,
    )
    assert checks(state) == {}
    assert reports.config(state).facts["differences"] == 0


@pytest.mark.parametrize(("voters", "severity"), [(3, None), (5, Severity.WARNING)])
def test_requests_under_way_are_judged_by_what_a_server_takes(voters: int, severity: Severity | None) -> None:
    """Two hundred at any time, and nobody waits: a warning all night. Of five voters each takes no more than 250.

    https://github.com/ClickHouse/ClickHouse/issues/64902
    """
    members = lines(*range(1, voters + 1))
    busy = (server("follower", n, members, outstanding_requests=200) for n in range(2, voters + 1))
    state = read(server("leader", 1, members, synced_followers=voters - 1), *busy)
    found = checks(state).get("ZK_OUTSTANDING_REQUESTS")
    assert (found and found.severity) == severity


def test_voters_that_share_a_host_have_no_spare() -> None:
    """All servers had come to one node while the nodes were upgraded. It went away, and the ensemble with it.

    https://github.com/Yolean/kubernetes-kafka/issues/70
    """
    members = "".join(f"server.{n}=node1:{2887 + n}:{3887 + n}:participant;0.0.0.0:{2180 + n}\n" for n in (1, 2, 3))
    found = checks(read(*(server("leader" if n == 1 else "follower", n, members) for n in (1, 2, 3))))
    assert found.keys() == {"ZK_QUORUM"}
    assert "3 of the voters are on one host, node1" in found["ZK_QUORUM"].summary


def test_one_that_finds_no_quorum_while_others_lead_is_to_be_restarted() -> None:
    """It had died half, and its log said nothing that an operator knew.

    https://github.com/apache/zookeeper/pull/1305
    """
    members = lines(1, 2, 3)
    found = checks(read(server("leader", 1, members, synced_followers=1), server("follower", 2, members), NO_QUORUM))
    assert "Restart the servers named: they serve nobody" in (found["ZK_QUORUM"].hint or "")
