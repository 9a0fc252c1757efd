"""What operators of Kafka and ZooKeeper meet often, as they told it in public; each was answered wrong, or in part."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from bdops.checks.engine import run_checks
from bdops.collect.state_file import save_state
from bdops.components.kafka.gates.stop import gate_facts
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.state import KafkaState, MetadataQuorum, Reassignment
from bdops.components.zk.collect.host_files import read_directories
from bdops.components.zk.component import COMPONENT as ZK
from bdops.components.zk.gates.rules import gate_facts as zk_facts
from bdops.components.zk.log_lines import LOG_RULES as ZK_MESSAGES
from bdops.components.zk.settings import Settings
from bdops.components.zk.state import DataDirectory, ServerFiles, ZkState
from bdops.core.gate import Permission, evaluate
from bdops.core.model import Deployment, Host, Instance
from bdops.diagnosis.causes import CauseGraph, find_problems
from bdops.logs.matcher import LogRules, explain
from bdops.transport.ssh.pool import Completed, SshPool
from tests.field.test_common_kafka import GIB, disk, said
from tests.support.cli import bdops
from tests.support.kafka.builders import cluster, name, partition, topic
from tests.support.zk.builders import change, name_of, state_of


def advice(log: str, messages: LogRules = LOG_RULES) -> str:
    """All that an operator is told to do about a log."""
    return " ".join(trouble.advice for trouble, _, _ in explain(log.splitlines(), messages))


def test_a_broker_with_a_full_disk_is_not_restarted() -> None:
    """A topic without retention fills all disks. The first thing that is tried is a restart: it would not start again.

    https://grokdatum.github.io/grokdevops-wiki/library/postmortems/sev-2/kafka-unbounded-topic-disk-full
    """
    full = disk(1, {"user-activity-raw-0": 500 * GIB}, size=500)
    nearly = disk(2, {"user-activity-raw-0": 490 * GIB}, size=500)
    state = cluster(3, topic("user-activity-raw", (1, 2, 3)), log_dirs=(full, nearly))
    answer = evaluate(gate_facts(state), [name(1)])
    assert answer.verdict is Permission.REFUSE
    assert "it would not start again. Make room while it runs" in answer.reasons[0].harm
    assert evaluate(gate_facts(state), [name(1)], ["KAFKA_DISK_FULL"]).verdict is Permission.OK
    assert evaluate(gate_facts(state), [name(2)]).verdict is Permission.OK
    # The gate of a job reads no more than the volumes. A small one is full later; one that tells no size is not full.
    small = replace(full, total_bytes=GIB // 4, usable_bytes=GIB // 64)
    for volume in (small, replace(full, total_bytes=None, usable_bytes=None)):
        told = replace(state, log_dirs=None, volumes=(volume,))
        assert evaluate(gate_facts(told), [name(1)]).verdict is Permission.OK
    assert evaluate(gate_facts(replace(state, log_dirs=None, volumes=(full,))), [name(1)]).verdict is Permission.REFUSE


def test_the_text_logs_of_a_broker_fill_its_disk() -> None:
    """The log of its garbage collection had 23 GB; there was room for the data.

    https://wikitech.wikimedia.org/wiki/Incidents/20160125-EventLogging
    """
    log = "log4j:ERROR Failed to flush writer,\njava.io.IOException: No space left on device"
    assert "kafkaServer-gc.log" in advice(log)
    assert "truncate -s 0" in advice(log)


def late_by(broker: int) -> KafkaState:
    """Three topics, of which one broker has no replica in sync, and leads nothing."""
    copies = [(1, 2, 3), (2, 3, 4), (3, 4, 1), (4, 1, 2)]
    rows = [(r, tuple(b for b in r if b != broker)) for r in copies]
    return cluster(4, topic("orders", *rows), topic("events", *rows))


def test_a_throttle_of_moves_holds_back_who_only_wants_to_catch_up() -> None:
    """For weeks brokers did not get in sync again, and a reassignment waited for them.

    https://mash213.wordpress.com/tag/kafka-under-replicated-partition/
    """
    state = replace(late_by(3), reassignments=(Reassignment(partition="orders-0", adding=(4,), removing=(3,)),))

    def listing(replicas: str) -> str:
        configs = {
            t: {**c, "follower.replication.throttled.replicas": replicas}
            for t, c in (state.topic_configs or {}).items()
        }
        return said(replace(state, topic_configs=configs), "KAFKA_UNDER_REPLICATED")

    for replicas in ("*", "0:4,1:3"):
        assert "the throttle of the moves under way holds these replicas back too" in listing(replicas)
    assert "the throttle of the moves" not in listing("0:4,3:1")


def test_a_controller_that_does_nothing_is_thought_of() -> None:
    """After a restart of ZooKeeper's leader the znode named a controller, and none was at work.

    https://github.com/apache/kafka/pull/11476
    """
    state = late_by(3)
    assert "/controller" not in said(state, "KAFKA_UNDER_REPLICATED"), "with KRaft there is no such znode"
    by_zookeeper = replace(state, quorum=MetadataQuorum(leader_id=1, by_zookeeper=True))
    assert "restart no other broker before" in said(by_zookeeper, "KAFKA_UNDER_REPLICATED")
    some = topic("few", partition(0, (1, 2, 3)))
    catching_up = replace(by_zookeeper, topics=(*(state.topics or ()), some))
    assert "/controller" not in said(catching_up, "KAFKA_UNDER_REPLICATED")


def test_who_runs_and_waits_for_the_others_is_no_cause() -> None:
    """One of three servers was started, and never got ready: it was to be "started", and named as a cause.

    https://github.com/strimzi/strimzi-kafka-operator/issues/6084
    """
    found = run_checks(ZK.checks, state_of("looking", "refused", "refused"), component="zk")
    problems = find_problems(found)
    causes = CauseGraph(problems, ZK.causation)
    assert {p.object for p in problems if p.code == "ZK_SERVER_DOWN"} == {"node2", "node3"}
    for problem in problems:
        if problem.code != "ZK_SERVER_DOWN":
            cause = "ZK_QUORUM" if problem.code == "ZK_LEADER" else "ZK_SERVER_DOWN"
            assert {link.cause.code for link in causes.of(problem)} == {cause}, problem
    # Enough run: what keeps each of them from a quorum is its own.
    enough = run_checks(ZK.checks, state_of("looking", "looking", "refused"), component="zk")
    assert {p.object for p in find_problems(enough) if p.code == "ZK_SERVER_DOWN"} == {"node1", "node2", "node3"}


def test_the_port_that_refuses_is_the_one_of_the_line() -> None:
    """One server had been given other ports than the rest; to look for 3888 on it finds nothing wrong.

    https://github.com/Juniper/contrail-charms/issues/87
    """
    log = (
        "WARN Cannot open channel to 1 at election address /172.16.138.205:5888\n"
        "java.net.ConnectException: Connection refused"
    )
    assert "the port that the line ends with" in advice(log, ZK_MESSAGES)
    assert "`server.N` lines differ" in advice(log, ZK_MESSAGES)


def may_stop(state: ZkState, number: int, *accepted: str) -> tuple[Permission, set[str]]:
    answer = evaluate(zk_facts(state), [name_of(number)], accepted)
    return answer.verdict, {r.rule for r in answer.reasons}


def test_a_zookeeper_server_with_a_full_disk_is_not_restarted() -> None:
    """Snapshots that nobody removes fill the disk. A server that starts writes another one first.

    https://github.com/openequella/openEQUELLA/issues/156
    """

    def on(number: int, available: int | None) -> ServerFiles:
        folder = DataDirectory(path="/var/lib/zookeeper", available_bytes=available)
        return ServerFiles(name=name_of(number), folders=(folder,))

    state = change(state_of("follower", "leader", "follower"), 3, data_size_bytes=GIB)
    state = replace(state, files=(on(1, 1 << 20), on(2, None), on(3, GIB)))
    full = (Permission.REFUSE, {"ZK_DATA_DISK"})
    assert [may_stop(state, n) for n in (1, 2, 3)] == [full, (Permission.OK, set()), full]
    assert may_stop(state, 1, "ZK_DATA_DISK")[0] is Permission.OK


class Here(SshPool):
    """Hosts that are this one."""

    def run(self, host: Host, argv: Sequence[str], *, timeout_s: float, **_: Any) -> Completed:
        done = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=timeout_s)
        return Completed(
            exit_status=done.returncode,
            stdout=done.stdout,
            stderr=done.stderr,
            truncated=False,
            sent_at=0.0,
            answered_at=None,
        )


def test_the_gate_of_a_job_knows_the_room_too(tmp_path: Path) -> None:
    """What runs here has the arguments of a server, and is none."""
    config = tmp_path / "zoo.cfg"
    config.write_text(f"dataDir={tmp_path}\nclientPort=21817\n")
    settings = Settings(client_port=21817)
    instance = Instance(
        cluster="prod",
        component="zk",
        host=Host(name="node1", address="127.0.0.1"),
        roles=frozenset({"participant"}),
        settings=settings,
    )
    ensemble = Deployment(cluster="prod", component="zk", instances=(instance,), settings=settings)
    main = "org.apache.zookeeper.server.quorum.QuorumPeerMain"
    sleeping = [sys.executable, "-c", "print(flush=True); input()", main, str(config)]
    with subprocess.Popen(sleeping, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdout
        process.stdout.readline()
        (files,) = read_directories(Here(), ensemble, timeout_s=60)
        process.communicate(b"\n")
    assert (files.name, files.folders[0].path) == ("prod/zk/node1", str(tmp_path))
    assert (files.folders[0].available_bytes or 0) > 0


def test_an_ensemble_that_has_too_much_to_do_loses_no_server() -> None:
    """Its hosts were replaced under load: all clients came back at once, and it found no quorum any more.

    https://www.elastic.co/blog/elastic-cloud-incident-report-feburary-4-2019
    """
    busy = state_of("follower", "leader", "follower")
    for number in (1, 2, 3):
        busy = change(busy, number, latency_avg_ms=2500.0, requests_received=10**7, uptime_s=90_000.0)
    assert may_stop(busy, 1) == (Permission.REFUSE, {"ZK_LATENCY"})
    assert may_stop(busy, 1, "ZK_LATENCY")[0] is Permission.OK
    # Right after a start the average is that of the start.
    started = busy
    for number in (1, 2, 3):
        started = change(started, number, uptime_s=60.0)
    assert may_stop(started, 1)[0] is Permission.WAIT


def test_a_broker_that_was_ended_too_early_lost_nothing() -> None:
    """https://github.com/bitnami/charts/issues/32637"""
    log = (
        "ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)\n"
        "java.lang.RuntimeException: Received a fatal error while waiting for the controller to acknowledge that we "
        "are caught up\nCaused by: java.util.concurrent.CancellationException"
    )
    assert "a liveness probe" in advice(log)


def test_why_names_the_rack_that_has_no_power(tmp_path: Path) -> None:
    """A zone lost its power, and each of its brokers was a cause of its own.

    https://status.appoptics.com/incidents/dbnq4l2063hh
    """
    racks = {1: "a", 2: "a", 3: "b", 4: "b"}
    rows = [((1, 2, 3), (3,)), ((2, 3, 4), (3, 4)), ((1, 3, 4), (3, 4))]
    away = cluster(4, topic("metrics", *rows), racks=racks, refused=(1, 2), unregistered=(1, 2), leader=3)
    save_state(away, tmp_path / "state.json")
    assert (
        "common cause: rack prod/rack:a" in bdops("why", "--state", str(tmp_path / "state.json"), home=tmp_path).stdout
    )
