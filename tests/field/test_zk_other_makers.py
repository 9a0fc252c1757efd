"""Ten ZooKeeper ensembles of other makers in trouble, as operators described them in public.

Each is read by bdops itself, from servers and hosts that answer as those of the report did.
"""

from __future__ import annotations

import struct
from contextlib import ExitStack
from socket import MSG_PEEK, socket
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.components.zk.collect import parse
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.component import COMPONENT
from bdops.components.zk.snapshots import rebuild
from bdops.components.zk.state import ZkState
from bdops.core.gate import Permission
from tests.field.test_zk_ensembles import (
    NO_QUORUM,
    Words,
    can_stop,
    checks,
    deployment,
    host,
    read,
    server,
)
from tests.field.test_zk_servers import MODES, THREE, by_admin, instances, read_with_admin
from tests.support.servers import Handler, serving
from tests.support.zk.servers import words
from tests.unit.components.zk.test_client import unused_port

# Servers that tell little


def only(says: Words, *open_words: str) -> Words:
    """A server whose whitelist has these words and no other."""
    return {word: says[word] for word in open_words}


def with_sessions(says: Words, zxid: int) -> Handler:
    """A client port that answers these words, and takes clients; it has no `/zookeeper/config`, as before 3.5."""

    def frame(connection: socket) -> bytes:
        head = connection.recv(4)
        (length,) = struct.unpack(">i", head) if len(head) == 4 else (0,)
        data = b""
        while len(data) < length:
            data += connection.recv(length - len(data))
        return data

    def handle(connection: socket) -> None:
        if connection.recv(4, MSG_PEEK).isalpha():
            words(dict(says))(connection)
            return
        frame(connection)
        answer = struct.pack(">iiqi16s?", 0, 10000, 7, 16, b"", False)
        connection.sendall(struct.pack(">i", len(answer)) + answer)
        while asked := frame(connection):
            (xid,) = struct.unpack(">i", asked[:4])
            no_node = struct.pack(">iqi", xid, zxid, -101)
            connection.sendall(struct.pack(">i", len(no_node)) + no_node)

    return handle


def test_a_session_is_opened_only_for_what_no_word_tells() -> None:
    """It is a write, and ZooKeeper 3.4 has no znode with the members: each look at it wrote to all logs for nothing."""
    clients: list[str] = []

    def counted(says: Words) -> Handler:
        def handle(connection: socket) -> None:
            if not connection.recv(4, MSG_PEEK).isalpha():
                clients.append(says["srvr"])
            with_sessions(says, 0x300000007)(connection)

        return handle

    says = {n: server(mode, n, "") for n, mode in MODES.items()}
    old = [{word: text.replace("3.8.4", "3.4.14") for word, text in told.items()} for told in says.values()]
    assert checks(read(*map(counted, old), hosts={n: host(THREE, n) for n in MODES})) == {}
    assert clients == []


def test_a_session_that_is_cut_is_no_sign_of_a_leader_that_commits_nothing() -> None:
    """The server had given it, and closed the connection at the first question: some do that without SASL."""

    def cut(says: Words) -> Handler:
        def handle(connection: socket) -> None:
            if connection.recv(4, MSG_PEEK).isalpha():
                words(dict(says))(connection)
                return
            connection.recv(4096)
            answer = struct.pack(">iiqi16s?", 0, 10000, 7, 16, b"", False)
            connection.sendall(struct.pack(">i", len(answer)) + answer)
            connection.recv(4096)

        return handle

    assert checks(read(*(cut(server(mode, n, THREE, zxid="0x100000000")) for n, mode in MODES.items()))) == {}


@pytest.mark.parametrize(("behind", "verdict"), [(0, Permission.OK), (70_000, Permission.WAIT)])
def test_a_whitelist_without_srvr_hides_no_healthy_ensemble(behind: int, verdict: Permission) -> None:
    """`ruok`, `mntr` and `conf` are open, as that set-up writes it: whether a follower is in step was never known.

    So no server could ever be restarted. Every answer to a client has the last transaction in it.
    https://github.com/TOSIT-IO/tdp-collection/pull/950
    """
    last = 0x300020000
    state = read(
        *(
            with_sessions(only(server(mode, n, THREE), "mntr", "conf"), last - (behind if n == 2 else 0))
            for n, mode in MODES.items()
        )
    )
    assert checks(state).keys() == ({"ZK_QUORUM", "ZK_ZXID_LAG"} if behind else set())
    assert can_stop(state, 1).verdict is verdict


def test_the_word_that_is_missing_is_named() -> None:
    """The same, where no client gets a session either."""
    state = read(*(only(server(mode, n, THREE), "mntr", "conf") for n, mode in MODES.items()))
    assert all("the words srvr, isro are not" in f.detail for f in checks(state)["ZK_QUORUM"].objects)


MNTR = """zk_version\t3.6.1--104dcb3e3fb464b30c5186d229e00af9f332524b, built on 04/21/2020 15:01 GMT
zk_server_state\tleader
zk_peer_state\tleading - broadcast
zk_ephemerals_count\t7
zk_avg_latency\t0.3918
zk_outstanding_requests\t0
zk_znode_count\t145
zk_packets_received\t522
zk_max_proposal_size\t207
zk_synced_followers\t1
zk_connection_drop_probability\t0.0
zk_synced_non_voting_followers\t0
zk_synced_observers\t0
zk_max_file_descriptor_count\t1048576
zk_approximate_data_size\t12505
zk_open_file_descriptor_count\t106
zk_pending_syncs\t0
zk_uptime\t567674
zk_max_latency\t2
zk_watch_count\t232
zk_quorum_size\t2
""" + "".join(f"zk_p{n % 100}_some_time_{n}\tNaN\n" for n in range(600))


def test_hundreds_of_metrics_are_no_fault() -> None:
    """From 3.6 on `mntr` has more than 500 lines, and a monitoring agent gave up. Two voters have no spare.

    https://github.com/netdata/netdata/issues/9852
    """
    fields = parse.mntr_fields(MNTR)
    assert (fields["mode"], fields["synced_followers"], fields["uptime_s"]) == ("leader", 1, 567.674)
    two = THREE.splitlines(keepends=True)[:2]
    first = server("leader", 1, "".join(two), znodes=145) | {"mntr": MNTR}
    state = read(first, server("follower", 2, "".join(two), znodes=145))
    assert {code: r.severity for code, r in checks(state).items()} == {"ZK_QUORUM": Severity.WARNING}
    assert can_stop(state, 2).verdict is Permission.REFUSE


def test_a_follower_that_serves_has_a_leader() -> None:
    """All three are behind the name of one service, which led to a follower: "the ensemble does not serve".

    https://github.com/bitnami/charts/issues/18774
    """
    state = read(server("follower", 2, THREE), myid=False)
    found = checks(state)
    assert {r.severity for r in found.values()} == {Severity.UNKNOWN, Severity.WARNING}
    assert [f.object for f in found["ZK_LEADER"].objects] == ["server.1", "server.3"]
    assert "inventory" in (found["ZK_LEADER"].hint or "")
    answer = can_stop(state, 1)
    assert answer.verdict is Permission.UNKNOWN
    assert "may" in next(r.harm for r in answer.reasons if r.rule == "ZK_LEADER")


# Servers that do not join, or do not start


def test_servers_that_came_back_with_the_ids_of_others_are_named() -> None:
    """After a power cut each of three had the disk of another one, and with it the id: none found the others.

    https://github.com/kubernetes-retired/contrib/issues/2925
    """
    ids = {1: 2, 2: 3, 3: 1}
    hosts = {n: host(THREE, i) for n, i in ids.items()}
    found = checks(read(NO_QUORUM, NO_QUORUM, NO_QUORUM, hosts=hosts, myid=False))["ZK_CONFIG"]
    assert found.severity is Severity.CRITICAL
    assert [(f.object, f.detail) for f in found.objects] == [
        (f"node{n}", f"runs with id {i}, and server.{i} is node{i}") for n, i in ids.items()
    ]
    assert "`myid`" in (found.hint or "")


def down(*numbers: int) -> dict[str, CheckResult]:
    """What the checks say where these of three do not start, and the others wait for them."""
    with ExitStack() as stack:
        up = {n: stack.enter_context(serving(words(dict(NO_QUORUM)))) for n in {1, 2, 3} - set(numbers)}
        ports = {n: up.get(n) or unused_port() for n in (1, 2, 3)}
        return checks(read_state(deployment(instances(ports)), timeout_s=4))


def remedy(code: str) -> str:
    return next(c.text().remedy for c in COMPONENT.checks if c.code == code)


def test_an_empty_log_file_costs_no_data() -> None:
    """Two of three end at each start: `Unable to load database`, `EOFException`. The newest log has no byte in it.

    With the quorum gone the advice was to restore a snapshot, which loses all that was written since.
    https://github.com/strimzi/strimzi-kafka-operator/issues/3222
    """
    assert down(2, 3)["ZK_QUORUM"].severity is Severity.CRITICAL
    (line,) = (line for line in remedy("ZK_SERVER_DOWN").splitlines() if "EOFException" in line)
    assert "0 bytes" in line
    assert "nothing is lost" in line


def test_a_write_too_large_to_be_read_again_is_no_damage() -> None:
    """`Unable to load database`, `Unreasonable length = 6559049`, on all servers: the volumes were deleted for it.

    https://github.com/pravega/zookeeper-operator/issues/477
    """
    assert down(1, 2, 3)["ZK_SERVER_DOWN"].severity is Severity.CRITICAL
    (line,) = (line for line in remedy("ZK_SERVER_DOWN").splitlines() if "Unreasonable length" in line)
    assert "jute.maxbuffer" in line


# Clients


def test_followers_behind_an_epoch_without_a_write_are_in_step() -> None:
    """Restarted a few times: the leader is at 0xd00000000, the others at 0xc00000004, and clients are sent away.

    That is how each election ends, until something is written. Where no client gets a session nothing ever is.
    https://github.com/confluentinc/common/issues/304
    """
    zxids = {1: 0xC00000004, 2: 0xC00000004, 3: 0xD00000000}
    told = {n: server(mode, n, THREE, zxid=hex(zxids[n])) for n, mode in MODES.items()}
    stuck = checks(read(*told.values()))
    assert {code: r.severity for code, r in stuck.items()} == {"ZK_LEADER": Severity.CRITICAL}
    assert "restart node3" in (stuck["ZK_LEADER"].hint or "")
    assert checks(read(*(with_sessions(says, zxids[n]) for n, says in told.items()))) == {}


def test_clients_that_remember_what_was_lost_must_be_restarted() -> None:
    """All data was made anew, and a client that had run before was refused, again and again, by a healthy server.

    No server tells of it, so that the job which makes an ensemble anew does.
    https://github.com/wurstmeister/kafka-docker/issues/315
    """
    said: list[str] = []
    one = SimpleNamespace(summary=None, newer=0, wrong=lambda _: None)
    args = SimpleNamespace(id="nightly-1", lasting=500, lasting_digest="0x1")
    act: Any = SimpleNamespace(deployment=deployment(instances({1: 2181})), args=args, _tree=lambda *_: one)
    context: Any = SimpleNamespace(say=said.append)
    rebuild.Rebuild._verify(act, None, context)  # type: ignore[arg-type]
    assert "has seen zxid" in said[-1]


@pytest.mark.parametrize(("limit", "severity"), [(60, Severity.CRITICAL), (0, None)])
def test_no_limit_of_connections_is_never_reached(limit: int, severity: Severity | None) -> None:
    """ClickHouse had sixty connections from one address, and no more; then the limit was taken away.

    https://github.com/ClickHouse/ClickHouse/pull/95976
    """
    says = server("standalone", 0, "")
    says = {
        **says,
        "srvr": says["srvr"].replace("Connections: 9", "Connections: 60"),
        "conf": f"maxClientCnxns={limit}\n{says['conf']}",
        "cons": "".join(f" /172.16.3.1:{5000 + n}[1](queued=0,recved=1,sent=1)\n" for n in range(60)),
    }
    found = checks(read(says)).get("ZK_CLIENT_CONNECTIONS")
    assert (found and found.severity) == severity


# Disks


@pytest.mark.parametrize(("slow", "severity"), [(900, Severity.WARNING), (3, None)])
def test_a_disk_that_stalls_is_not_hidden_by_an_average(slow: int, severity: Severity | None) -> None:
    """Writes waited four seconds for a mechanical disk, and followers were dropped: 15 ms on average, all was OK.

    https://github.com/sitewhere/sitewhere/issues/966
    """
    told = {n: server(mode, n, THREE, avg_latency=15, max_latency=8000) for n, mode in MODES.items()}
    old = {n: says | {"mntr": f"{says['mntr']}zk_fsync_threshold_exceed_count\t{slow}\n"} for n, says in told.items()}
    untimed = read(*old.values())
    assert f"{3 * slow} writes waited" in judged_latency(untimed).summary
    timed = read(*(says | {"mntr": f"{says['mntr']}zk_uptime\t36000000\n"} for says in old.values()))
    found = checks(timed).get("ZK_LATENCY")
    assert (found and found.severity) == severity


def judged_latency(state: ZkState) -> CheckResult:
    return next(r for r in run_checks(COMPONENT.checks, state, component="zk") if r.code == "ZK_LATENCY")


def test_the_admin_server_counts_slow_writes_too() -> None:
    """From 3.6 on no other interface does."""
    admin = by_admin("standalone", 0, uptime=36_000_000)
    admin["server_stats"] = admin["server_stats"].replace(
        '"last_processed', '"fsync_threshold_exceed_count": 900, "last_processed'
    )
    found = checks(read_with_admin({1: (server("standalone", 0, ""), admin)}))
    assert found["ZK_LATENCY"].severity is Severity.WARNING
