"""What operators of ZooKeeper ask about most, where the cause is in the server's own log, or in a setting.

The texts are those that ZooKeeper 3.4 to 3.9 writes. Sources are the reports in which such a line was the answer.
"""

from __future__ import annotations

import os
import subprocess
import time
from collections.abc import Sequence
from contextlib import ExitStack
from dataclasses import replace
from datetime import datetime
from pathlib import Path

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import CheckResult, Severity
from bdops.components.zk import log_lines
from bdops.components.zk.collect import host_logs
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.component import COMPONENT
from bdops.components.zk.log_lines import LOG_RULES
from bdops.components.zk.state import DataDirectory, ServerFiles, ZkState
from bdops.render.logs import log_report
from tests.field.test_zk_ensembles import NO_QUORUM, Words, checks, deployment, found_running, read, server
from tests.field.test_zk_servers import MODES, THREE, instances
from tests.support import requirements
from tests.support.servers import serving
from tests.support.zk.servers import words
from tests.unit.components.zk.test_client import unused_port

HEALTHY = {n: server(mode, n, THREE) for n, mode in MODES.items()}


def ensemble(*answers: Words | None) -> ZkState:
    """Three servers, node1 first; nothing listens where there is None."""
    with ExitStack() as stack:
        ports = {
            n: unused_port() if says is None else stack.enter_context(serving(words(dict(says))))
            for n, says in enumerate(answers, start=1)
        }
        return read_state(deployment(instances(ports)), timeout_s=4)


@pytest.fixture(scope="module")
def one_down() -> ZkState:
    return ensemble(None, HEALTHY[2], server("leader", 3, THREE, synced_followers=1))


@pytest.fixture(scope="module")
def two_down() -> ZkState:
    return ensemble(None, None, NO_QUORUM)


@pytest.fixture(scope="module")
def one_joins() -> ZkState:
    return ensemble(NO_QUORUM, HEALTHY[2], server("leader", 3, THREE, synced_followers=1))


@pytest.fixture(scope="module")
def all_up() -> ZkState:
    return ensemble(*HEALTHY.values())


def with_log(state: ZkState, *lines: str, number: int = 1) -> dict[str, CheckResult]:
    """What the checks say when the log of this server has these lines."""
    folder = DataDirectory(path="/data", mount="/data", used_bytes=10, available_bytes=90, held_bytes=5)
    files = ServerFiles(name=f"meta/zk/node{number}", purge_interval_h=24, folders=(folder,), log=lines)
    return checks(replace(state, files=(files,)))


# Servers that do not start

NOT_STARTING = [
    # https://github.com/pravega/zookeeper-operator/issues/477
    (("ERROR Unable to load database on disk", "java.io.IOException: Unreasonable length = 6559049"), "jute.maxbuffer"),
    # https://github.com/strimzi/strimzi-kafka-operator/issues/3222
    (("ERROR Unable to load database on disk", "java.io.EOFException"), "0 bytes"),
    # https://github.com/langfuse/langfuse-k8s/issues/311
    (("java.io.IOException: The current epoch, 4, is older than the last zxid, 21474836481",), "copies all from"),
    # https://github.com/apache/zookeeper/pull/1339
    (("java.io.IOException: The accepted epoch, 3 is less than the current epoch, 4",), "copies all from"),
    (("java.lang.IllegalArgumentException: /data/zookeeper/myid file is missing",), "disk of dataDir mounted"),
    # https://github.com/apecloud/kubeblocks/issues/6451
    (("java.lang.RuntimeException: My id 2 not in the peer list",), "members add"),
    # https://github.com/bitnami/charts/issues/21328
    (("ERROR [main:ZooKeeperServerMain@86] - Unable to start AdminServer, exiting abnormally",), "admin.serverPort"),
    # https://github.com/bitnami/bitnami-docker-kafka/issues/221
    (("DatadirException: Cannot write to data directory /bitnami/zookeeper/data/version-2",), "chown"),
    # https://github.com/TOSIT-IO/tdp-collection/issues/735
    (("java.io.IOException: Could not configure server because SASL configuration did not allow it",), "keytab"),
    # https://github.com/ClickHouse/ClickHouse/issues/28196
    (("java.lang.OutOfMemoryError: Java heap space",), "-Xmx"),
    (("java.io.IOException: No space left on device",), "Delete none"),
    (("Error: Could not find or load main class org.apache.zookeeper.server.quorum.QuorumPeerMain",), "-bin"),
]  # fmt: skip


@pytest.mark.parametrize(("lines", "advice"), NOT_STARTING, ids=lambda value: value if isinstance(value, str) else "")
def test_the_log_of_a_server_that_does_not_start_tells_what_to_do(
    one_down: ZkState, lines: Sequence[str], advice: str
) -> None:
    found = with_log(one_down, *lines)
    assert found["ZK_SERVER_LOG"].severity is Severity.CRITICAL
    for code in ("ZK_SERVER_LOG", "ZK_SERVER_DOWN", "ZK_QUORUM"):
        assert (found[code].hint or "").startswith("node1: ")
        assert advice in (found[code].hint or "")


@pytest.mark.parametrize(
    "line",
    [
        "java.io.IOException: The current epoch, 4, is older than the last zxid, 21474836481",
        "java.io.IOException: No snapshot found, but there are log entries. Something is broken!",
        "ERROR Unable to load database on disk java.io.EOFException",
        "ERROR Unable to load database on disk java.io.IOException: CRC check failed",
    ],
)
def test_no_data_is_moved_away_where_the_others_are_no_quorum(two_down: ZkState, line: str) -> None:
    """Two of three were killed while they wrote, and only the same data are left on them.

    https://github.com/strimzi/strimzi-kafka-operator/issues/8295
    """
    hint = with_log(two_down, line)["ZK_QUORUM"].hint or ""
    assert "Copy the dataDir of every server first" in hint
    assert "copies all from the leader" not in hint


def test_the_only_server_with_data_is_not_emptied_for_a_new_quorum() -> None:
    """Two of three came back with new disks, and elected a leader; the old one did not load what it has.

    https://github.com/bitnami/charts/issues/32542
    """
    state = ensemble(
        None, server("follower", 2, THREE, znodes=5), server("leader", 3, THREE, znodes=5, synced_followers=1)
    )
    hint = with_log(state, "ERROR Unable to load database on disk")["ZK_SERVER_DOWN"].hint or ""
    assert "may have the only copy" in hint
    assert "move the `version-2`" not in hint


DAMAGED = "ERROR Unable to load database on disk java.io.IOException: CRC check failed"


def test_no_data_is_moved_away_for_servers_that_stand_alone() -> None:
    """Three pods, each with an ensemble of its own: nobody copies anything from the other two."""
    alone = server("standalone", 0, "", znodes=130)
    hint = with_log(ensemble(None, alone, alone), DAMAGED)["ZK_SERVER_DOWN"].hint or ""
    assert hint.startswith("node1: The others stand alone, with data of their own. Delete nothing")
    assert "move the `version-2`" not in hint


def test_servers_that_were_not_read_are_not_said_to_be_no_quorum() -> None:
    """Their client port is for TLS, or closed to bdops, and clients are served."""
    hint = with_log(ensemble(None, {}, {}), DAMAGED)["ZK_SERVER_DOWN"].hint or ""
    assert hint.startswith("node1: Are the others a quorum without it? Stop it")


def test_a_single_server_has_no_others() -> None:
    state = read_state(deployment(instances({1: unused_port()})), timeout_s=4)
    assert (with_log(state, DAMAGED)["ZK_SERVER_DOWN"].hint or "").startswith("node1: Delete nothing")


def test_servers_with_the_same_trouble_are_named_together(two_down: ZkState) -> None:
    line = "java.io.IOException: Unreasonable length = 6559049"
    files = tuple(ServerFiles(name=f"meta/zk/node{n}", log=(line,)) for n in (1, 2))
    found = checks(replace(two_down, files=files))
    assert (found["ZK_SERVER_DOWN"].hint or "").startswith("node1, node2: Its data is whole")
    assert not {"ZK_DATA_DISK", "ZK_AUTOPURGE"} & found.keys()  # the log is all that somebody wrote down


# Servers that do not join

CHANNEL = "WARN Cannot open channel to 2 at election address"
NOT_JOINING = [
    # https://github.com/Yolean/kubernetes-kafka/issues/298
    ((f"{CHANNEL} pzoo-1.pzoo:3888", "java.net.UnknownHostException: pzoo-1.pzoo"), "publishNotReadyAddresses"),
    # https://github.com/confluentinc/cp-helm-charts/issues/487
    ((f"{CHANNEL} zk-0/10.1.3.26:3888 java.net.NoRouteToHostException: No route to host",), "2888 and 3888"),
    # https://github.com/31z4/zookeeper-docker/issues/14
    ((f"{CHANNEL} zoo2/172.18.0.3:3888 java.net.ConnectException: Connection refused",), "127.0.1.1"),
    # https://github.com/strimzi/strimzi-kafka-operator/issues/3099
    (("WARN Unexpected exception, tries=3, connecting to zk-2:2888 (Learner)",
      "javax.net.ssl.SSLHandshakeException: Received fatal alert: certificate_unknown"), "truststore"),
    # https://github.com/pravega/pravega/issues/3408
    (("WARN Exception when following the leader", "java.net.SocketTimeoutException: Read timed out"), "initLimit"),
    # https://efod.se/zookeeper-initlimit
    (("INFO Shutdown called: Waiting for a quorum of followers, only synced with sids: [ 2 ]",), "initLimit"),
    (("java.io.IOException: Leaders epoch, 3 is less than accepted epoch, 7",), "Delete nothing yet"),
    # https://github.com/strimzi/strimzi-kafka-operator/issues/1859
    (("INFO Have smaller server identifier, so dropping the connection: (2, 1)",) * 3, "call it back"),
    # https://github.com/apache/zookeeper/pull/2040
    (("ERROR As I'm leaving the listener thread, I won't be able to participate in leader election",), "Restart it"),
]  # fmt: skip


@pytest.mark.parametrize(("lines", "advice"), NOT_JOINING, ids=lambda value: value if isinstance(value, str) else "")
def test_the_log_of_a_server_that_finds_no_quorum_tells_what_to_do(
    one_joins: ZkState, lines: Sequence[str], advice: str
) -> None:
    result = with_log(one_joins, *lines)["ZK_SERVER_LOG"]
    assert advice in f"{result.objects[0].detail} {result.hint}"


def test_a_server_that_is_down_explains_why_the_others_do_not_reach_it(two_down: ZkState) -> None:
    """The last of three calls the two dead ones in vain: that is no fault of its network."""
    refused = f"{CHANNEL} zoo2/172.18.0.3:3888 java.net.ConnectException: Connection refused"
    assert "ZK_SERVER_LOG" not in with_log(two_down, refused, number=3)


def test_clients_with_a_bad_certificate_do_not_keep_a_server_from_joining(one_joins: ZkState) -> None:
    line = "WARN Exception caught io.netty.handler.codec.DecoderException: javax.net.ssl.SSLHandshakeException: bad"
    assert "ZK_SERVER_LOG" not in with_log(one_joins, line)


# What servers refuse

REFUSING = [
    # https://github.com/bitnami/bitnami-docker-zookeeper/issues/4
    (("WARN Too many connections from /100.96.1.78 - max is 60",), "maxClientCnxns"),
    (("WARN Exception causing close of session 0x0: Len error 4194319",) * 3, "jute.maxbuffer"),
    # https://github.com/apache/pulsar-helm-chart/issues/359
    (("CertPathValidatorException: validity check failed",) * 3, "Renew"),
    # https://github.com/AppScale/gts/issues/93
    (("INFO Refusing session request for client /10.0.0.7:5 as it has seen zxid 0x900000091 our last zxid is 0x1d",)
     * 3, "restart that client"),
    # https://github.com/apache/zookeeper/pull/1251
    (("InitialMessageException: Got unrecognized protocol version -65535",) * 3, "multiAddress.enabled=false"),
    (("WARN Detected pause in JVM or host machine (eg GC): pause of approximately 14000 ms",), "garbage collection"),
    (("INFO Shutdown called: Not sufficient followers synced, only synced with sids: [ 1 ]",) * 3, "syncLimit"),
]  # fmt: skip


@pytest.mark.parametrize(("lines", "advice"), REFUSING, ids=lambda value: value if isinstance(value, str) else "")
def test_what_a_healthy_server_refuses_is_told(all_up: ZkState, lines: Sequence[str], advice: str) -> None:
    """Every metric is well, and clients get no session."""
    found = with_log(all_up, *lines)
    assert {code: r.severity for code, r in found.items()} == {"ZK_SERVER_LOG": Severity.WARNING}
    assert advice in (found["ZK_SERVER_LOG"].hint or "")


@pytest.mark.parametrize(
    "line",
    [
        f"{CHANNEL} zoo2/172.18.0.3:3888 java.net.ConnectException: Connection refused",  # of a rolling restart
        "WARN Exception causing close of session 0x0: Len error 1195725856",  # an HTTP probe: `GET `
        "WARN Exception causing close of session 0x0: Len error 369295616",  # TLS
        "INFO Refusing session request for client /10.0.0.7:5 as it has seen zxid 0x300000005 our last zxid is 0x2",
        "java.net.BindException: Address already in use",
    ],
)
def test_what_is_over_or_does_no_harm_raises_no_alarm(all_up: ZkState, line: str) -> None:
    assert with_log(all_up, *(line,) * 3) == {}


# How the log is found


LOG = """\
2026-09-25 09:20:00,096 [myid:] - ERROR [main:QuorumPeerMain@89] - IllegalArgumentException: myid file is missing
2026-09-25 09:25:42,001 [myid:1] - INFO  [main:QuorumPeerConfig@117] - Reading configuration from: /conf/zoo.cfg
2026-09-25 09:25:42,096 [myid:1] - WARN  [T-3:Quorum@401] - Cannot open channel to 2 at election address zk-1.zk:3888
java.net.UnknownHostException: zk-1.zk
\tat java.base/java.net.AbstractPlainSocketImpl.connect(Unknown Source)
2026-09-25 09:30:00,096 [myid:1] - ERROR [main:QuorumPeer@955] - Unable to load database on disk
java.io.EOFException
"""


def lines_of(folder: Path, *, lately: bool = False) -> tuple[str, ...] | None:
    """What a host tells of the logs in a folder."""
    script = f"{host_logs.FUNCTIONS}\nlog_of '{'lately' if lately else ''}' \"$logs\""
    argv = ["sh", "-c", script, "sh", "", "\n".join(log_lines.marks()), str(folder), ""]
    return host_logs.parse_log_lines(
        subprocess.run(argv, capture_output=True, text=True, check=False).stdout.splitlines()
    )


def test_only_lines_that_are_known_leave_the_host_and_none_from_before_the_last_start(tmp_path: Path) -> None:
    (tmp_path / "zookeeper--server-node1.log").write_text(LOG)
    (tmp_path / "server.log").write_text("myid file is missing\n")  # a broker's, in the same folder
    told = lines_of(tmp_path) or ()
    assert len(told) == 2
    assert any("Cannot open channel" in line and line.endswith("UnknownHostException: zk-1.zk") for line in told)
    assert lines_of(tmp_path / "none") is None


def test_the_last_quarter_of_an_hour_is_that_of_the_log(tmp_path: Path) -> None:
    """A container logs in UTC, and its host has another zone."""
    log = tmp_path / "zookeeper--server-node1.log"
    log.write_text(LOG.replace("09:30:00", "09:41:00") + "2026-09-25 09:41:02 INFO valid until 2036-01-01 00:00:00\n")
    told = lines_of(tmp_path, lately=True) or ()
    assert [line[-12:] for line in told] == ["EOFException"]
    log.write_text(LOG.replace("25 09:25:42", "24 23:50:00").replace("25 09:30:00", "25 00:04:00"))
    assert len(lines_of(tmp_path, lately=True) or ()) == 2
    an_hour_ago = time.time() - 3600
    os.utime(log, (an_hour_ago, an_hour_ago))
    assert lines_of(tmp_path, lately=True) == ()


def test_what_a_server_said_at_its_start_is_not_what_it_ended_of(tmp_path: Path) -> None:
    """Its AdminServer found no free port, it served for weeks without one, and then somebody stopped it."""
    served = "".join(f"INFO Expiring session 0x{n:x}\n" for n in range(300))
    (tmp_path / "zookeeper.log").write_text(f"java.net.BindException: Address already in use\n{served}")
    assert lines_of(tmp_path) == ()


def test_the_log_of_another_program_is_not_taken_for_the_servers_own(tmp_path: Path) -> None:
    """A broker's is in the same folder, and newer; Kafka's own scripts give both the name `server.log`."""
    (tmp_path / "controller.log").write_text("java.lang.OutOfMemoryError: Java heap space\n")
    assert lines_of(tmp_path) is None
    (tmp_path / "server.log").write_text("INFO (o.a.zookeeper.server.quorum.QuorumPeer)\nmyid file is missing\n")
    assert lines_of(tmp_path) == ("myid file is missing",)


def test_a_flood_of_one_message_does_not_hide_another(tmp_path: Path) -> None:
    now = "2026-09-25 09:30:00,001"
    flood = "".join(f"{now} WARN Too many connections from /10.0.0.{n % 250} - max is 60\n" for n in range(900))
    (tmp_path / "zookeeper.out").write_text(f"{now} ERROR java.lang.OutOfMemoryError: Java heap space\n{flood}")
    told = lines_of(tmp_path, lately=True) or ()
    assert len(told) == 21
    assert any("OutOfMemoryError" in line for line in told)


@pytest.mark.parametrize("container", [False, True])
def test_a_process_is_found_with_its_members_its_id_and_its_log(tmp_path: Path, container: bool) -> None:
    """ZooKeeper writes its dynamic file without a newline at the end: the id was lost in the last member's line.

    What runs here has the arguments of a server, and is none.
    """
    home = written = tmp_path / "home"
    home.mkdir()
    apart: list[str] = []
    if container:  # its folder has files for itself alone, and is empty for the host
        requirements.root("a process with its own mounts")
        written = tmp_path / "mounted"
        mounting = 'mount --bind "$0" "$1" && shift && exec "$@"'
        apart = ["unshare", "-m", "sh", "-c", mounting, str(written), str(home)]
    (written / "logs").mkdir(parents=True)
    now = datetime.now().strftime("%Y-%m-%d %H:%M:%S")  # noqa: DTZ005
    (written / "logs" / "zookeeper.log").write_text(
        f"{now},001 - WARN Too many connections from /10.0.0.7 - max is 60\n"
    )
    (written / "myid").write_text("2\n")
    members = "zoo.cfg.dynamic.100000000"
    (written / members).write_text("server.1=a:2888:3888:participant;2181\nserver.2=b:2888:3888:participant;2181")
    (written / "zoo.cfg").write_text(f"dataDir={home}\nclientPort=21810\ndynamicConfigFile={home / members}\n")
    found = found_running(home / "zoo.cfg", f"-Dzookeeper.log.dir={home / 'logs'}", apart=apart)
    assert (found.myid, [m.client for m in found.membership()["members"]]) == (2, ["2181", "2181"])
    assert [line[-9:] for line in found.log or ()] == ["max is 60"]
    assert (found.folders[0].available_bytes or 0) > 0


# Settings and counts


def test_refused_connections_are_told_where_nobody_tells_whose_they_are() -> None:
    """`mntr` and `conf` are open, `cons` and the AdminServer are not: sixty connections, and not a word of it.

    They may have been refused months ago, so that it is no alarm.

    https://github.com/4paradigm/OpenMLDB/issues/3219
    """

    def busy(mode: str, number: int, refused: int) -> Words:
        says = server(mode, number, THREE, connection_rejected=refused)
        srvr = says["srvr"].replace("Connections: 9", "Connections: 60")
        return {**says, "srvr": srvr, "conf": f"maxClientCnxns=60\n{says['conf']}"}

    state = read(*(busy(mode, n, 70 if n == 2 else 0) for n, mode in MODES.items()))
    assert checks(state) == {}
    found = {r.code: r.summary for r in run_checks(COMPONENT.checks, state, component="zk")}
    assert "node2 has refused 70 since its start" in found["ZK_CLIENT_CONNECTIONS"]


def test_data_in_tmp_does_not_last(all_up: ZkState) -> None:
    """The sample's dataDir was kept: after a restart of the host all topics were gone.

    https://github.com/bitnami/bitnami-docker-kafka/issues/106
    """
    folder = DataDirectory(path="/tmp/zookeeper", mount="/", used_bytes=10, available_bytes=90, held_bytes=5)
    files = ServerFiles(name="meta/zk/node1", purge_interval_h=24, folders=(folder,))
    found = checks(replace(all_up, files=(files,)))
    assert found.keys() == {"ZK_DATA_DISK"}
    assert "outside /tmp" in (found["ZK_DATA_DISK"].hint or "")


ROOMY = DataDirectory(path="/data", mount="/data", used_bytes=10, available_bytes=90, held_bytes=5)


@pytest.mark.parametrize(
    ("elections", "uptime_h", "bad"), [(240, 12, True), (3, 400, False), (30, 0.5, False), (14, 8760, False)]
)
def test_elections_that_repeat_are_told(elections: int, uptime_h: float, bad: bool) -> None:
    """Each look at the ensemble found a leader, and clients lost their sessions every few minutes.

    https://github.com/pravega/pravega/issues/3408
    """
    # The server's own uptime begins anew with each election, and the count does not.
    more = {"looking_count": elections, "uptime": 3_700_000}
    state = read(*(server(mode, n, THREE, **more) for n, mode in MODES.items()))
    assert "ZK_ELECTIONS" not in checks(state)
    files = tuple(
        ServerFiles(name=f"meta/zk/node{n}", purge_interval_h=24, folders=(ROOMY,), uptime_s=uptime_h * 3600)
        for n in MODES
    )
    found = checks(replace(state, files=files))
    assert found.keys() == ({"ZK_ELECTIONS"} if bad else set())


# Servers that tell little


def test_servers_that_are_closed_to_bdops_are_not_said_to_have_no_followers() -> None:
    """`srvr` alone is open, and bdops gets no session anywhere: "0 of 2 followers synced" was no more than a guess."""
    found = checks(ensemble(*({"srvr": says["srvr"]} for says in HEALTHY.values())))
    assert Severity.CRITICAL not in {r.severity for r in found.values()}
    assert "`conf`" in (found["ZK_QUORUM"].hint or "")


def test_servers_without_a_word_for_bdops_are_not_said_to_be_unwell() -> None:
    """Only `ruok` is open, as some charts have it."""
    found = checks(ensemble({}, {}, {}))
    assert found["ZK_SERVER_DOWN"].severity is Severity.UNKNOWN
    for code in ("ZK_SERVER_DOWN", "ZK_INTERFACES"):
        assert "4lw.commands.whitelist" in (found[code].hint or "")


# Logs that a person has


def test_a_log_from_elsewhere_is_explained_without_a_claim_about_the_other_servers() -> None:
    """The pod ends at each start, and its log is all that there is.

    https://github.com/fvaleri/strimzi-debugging/pull/12
    """
    killed = "java.io.IOException: The current epoch, 4, is older than the last zxid, 21474836481"
    text = LOG.replace("java.io.EOFException", killed)
    rows = list(log_report(text.splitlines(), LOG_RULES).tables[0].rows)
    assert [row["means"].split()[0:3] for row in rows] == [["it", "was", "killed,"], ["the", "name", "of"]]
    assert "Are the others a quorum without it?" in rows[0]["advice"]
    assert "Delete nothing" in rows[0]["advice"]


def test_a_long_log_counts_what_a_few_lines_do_not_show() -> None:
    """Sessions run out by the dozen, and the log ends with a healthy election.

    https://github.com/sitewhere/sitewhere/issues/966
    """
    refused = f"{CHANNEL} zoo2/172.18.0.3:3888"
    text = [refused, "INFO FOLLOWING - LEADER ELECTION TOOK - 40 MS", *["INFO Expiring session 0x1, timeout"] * 30]
    assert [row["times"] for row in log_report(text, LOG_RULES).tables[0].rows] == [30]


def test_what_does_no_harm_is_said_to_do_none() -> None:
    """Disks fill with warnings of a monitoring agent that closes its connections, and nobody knows what they mean.

    https://github.com/newrelic/nri-kafka/issues/99
    """
    text = [
        "WARN Connection request from old client /127.0.0.1:54934; will be dropped if server is in r-o mode",
        "WARN Unable to read additional data from client sessionid 0x0, likely client has closed socket",
    ]
    rows = list(log_report(text, LOG_RULES).tables[0].rows)
    assert [row["advice"].startswith("No harm") for row in rows] == [True, True]


@pytest.mark.parametrize(
    ("line", "advice"),
    [
        ("java.io.IOException: Packet len4194378 is out of range!", "children"),
        ("KeeperErrorCode = NodeExists for /brokers/ids/1", "Do not delete the znode"),
        ("WARN Client session timed out, have not heard from server in 34816ms", "garbage collection"),
        ("KeeperException$NoAuthException: KeeperErrorCode = NoAuth for /stats", "getAcl"),
    ],
)
def test_the_log_of_a_client_is_explained_too(line: str, advice: str) -> None:
    """Most people see the client's message first, and bring that."""
    (row,) = log_report([line], LOG_RULES).tables[0].rows
    assert advice in row["advice"]
