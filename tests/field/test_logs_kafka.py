"""Logs of Kafka's servers as people have brought them in public, and what is right to say of each.

The lines are shortened, and in their true wording. Sources are the reports that they are from; without one the wording
is that of Kafka's own sources.
"""
# ruff: noqa: E501, ISC004 - true lines of logs are long

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.kafka.collect.collector import read_state
from bdops.components.kafka.gates.stop import GATE_READINGS
from bdops.components.kafka.log_lines import LOG_RULES
from bdops.components.kafka.settings import Settings
from bdops.components.kafka.state import KafkaState, Server
from bdops.core.model import Deployment, Host, Instance, Service, Ssh
from bdops.logs.matcher import ServerLog, relevant_log_lines
from bdops.render.logs import log_report
from tests.support.answers import checks_of
from tests.support.kafka.builders import cluster, name
from tests.unit.components.zk.test_client import unused_port

FATAL = "[2024-06-17 04:55:46,504] ERROR Exiting Kafka due to fatal exception (kafka.Kafka$)\n"
STARTUP = (
    "[2023-04-12 10:40:29,818] ERROR [KafkaServer id=2] Fatal error during KafkaServer startup. Prepare to "
    "shutdown (kafka.server.KafkaServer)\n"
)
FAULT = "ERROR Encountered fatal fault: {} (org.apache.kafka.server.fault.ProcessTerminatingFaultHandler)\n"

NOT_STARTING = [
    # https://github.com/Yolean/kubernetes-kafka/issues/212
    (STARTUP + "kafka.common.InconsistentBrokerIdException: Configured broker.id 1 doesn't match stored broker.id 0 in "
     "meta.properties. If you intend to create a new broker, you should remove all data", "Do not empty `log.dirs`"),
    # https://github.com/getsentry/snuba/issues/6562
    (FATAL + "kafka.common.InconsistentNodeIdException: Configured node.id `1001` doesn't match stored node.id "
"`1389' in "
     "meta.properties.", "back to the stored number"),
    (FATAL + "java.lang.RuntimeException: Stored node id 3 doesn't match previous node id 2 in "
"/data/meta.properties. If "
     "you moved your data", "back to the stored number"),
    # https://github.com/bitnami/charts/issues/6017
    ("kafka.common.InconsistentClusterIdException: The Cluster ID mtrImbVDTm-jUIEpt8-jZQ doesn't match "
"stored clusterId "
     "Some(OivcewOYSn2m-mUMUMMJUw) in meta.properties. The broker is trying to join the wrong cluster.",
     "Do not remove `meta.properties`"),
    # https://github.com/itboon/kafka-helm/issues/13
    (FATAL + "java.lang.RuntimeException: No readable meta.properties files found.", "mounted?"),
    # https://github.com/apache/kafka/pull/22751
    (FATAL + "java.lang.RuntimeException: Found unexpected version in /srv/kafka/meta.properties. ZK-based brokers "
"that "
     "are not migrating only support version 0", "process.roles"),
    # https://github.com/bitnami/charts/issues/18004
    (FATAL + "java.lang.IllegalArgumentException: No MetadataVersion with metadata version 11", "newest release"),
    # https://github.com/strimzi/strimzi-kafka-operator/issues/10735
    (FAULT.format("Unable to apply FeatureLevelRecord record at offset 1609 on standby controller") +
     "java.lang.RuntimeException: Tried to apply FeatureLevelRecord FeatureLevelRecord(name='metadata.version', "
     "featureLevel=20), but this controller only supports versions 1-19", "newest release"),
    # https://github.com/bitnami/charts/issues/16044
    (STARTUP + "org.apache.kafka.common.KafkaException: Failed to acquire lock on file .lock in /bitnami/kafka/data. A "
     "Kafka instance in another process or thread is using this directory.", "Do not delete `.lock`"),
    # https://github.com/getsentry/self-hosted/issues/3133
    ("ERROR Error while appending records to events-0 in dir /var/lib/kafka/data (LogDirFailureChannel)\n"
     "java.io.IOException: No space left on device\n\tat "
"java.base/sun.nio.ch.FileDispatcherImpl.write0(Native Method)\n"
     "ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed (kafka.log.LogManager)",
     "Delete no segment files"),
    # https://github.com/dCache/dcache/pull/4233
    ("ERROR Error while accepting connection (kafka.network.Acceptor)\njava.io.IOException: Too many open files",
     "LimitNOFILE"),
    # https://github.com/jcustenborder/kafka-connect-transform-xml/issues/48
    ("Error while appending records to LoadTestingTopic in dir /broder/log (LogDirFailureChannel)\n"
     "java.io.IOException: Map failed\n\tat java.base/sun.nio.ch.FileChannelImpl.map(FileChannelImpl.java:1016)\n"
     "Caused by: java.lang.OutOfMemoryError: Map failed", "vm.max_map_count"),
    # https://github.com/sentry-kubernetes/charts/issues/1733
    ("[2025-03-20 08:04:15,034] ERROR Processor got uncaught exception. (kafka.network.Processor)\n"
     "java.lang.OutOfMemoryError: Cannot reserve 369295617 bytes of direct buffer memory (allocated: "
"1866930914, limit: "
     "2147483648)", "socket.request.max.bytes"),
    # https://github.com/eventuate-foundation/eventuate-messaging-kafka/issues/53
    (STARTUP + "java.lang.OutOfMemoryError: Java heap space", "KAFKA_HEAP_OPTS"),
    # https://github.com/LigaData/Kamanja/issues/1200
    ("kafka.common.KafkaException: Socket server failed to bind to 0.0.0.0:9092: Address already in use.", "ss -ltnp"),
    # https://github.com/mesos/kafka/issues/135
    ("kafka.common.KafkaException: Socket server failed to bind to 10.203.53.13:31000: Cannot assign "
"requested address.",
     "advertised.listeners"),
    # https://github.com/strimzi/strimzi-kafka-operator/issues/1307
    ("ERROR There was an error in one of the threads during logs loading: "
"org.apache.kafka.common.KafkaException: Found "
     "directory /var/lib/kafka/data/lost+found, 'lost+found' is not in the form of topic-partition", "rmdir"),
    # https://github.com/confluentinc/kafka/pull/491
    ("java.lang.IllegalStateException: Duplicate log directories for topic-0 are found in both /a/topic-0 "
"and /b/topic-0",
     "Keep it until"),
    # https://github.com/strimzi/strimzi-kafka-operator/issues/3794
    ("ERROR Disk error while locking directory /var/lib/kafka/data-0/kafka-log0 (kafka.server.LogDirFailureChannel)\n"
     "java.io.IOException: No locks available", "NFS"),
    # https://github.com/ches/docker-kafka/issues/9
    (STARTUP + "java.io.IOException: Permission denied", "chown"),
    # https://github.com/wurstmeister/kafka-docker/issues/660
    ("ERROR Error while creating ephemeral at /brokers/ids/0, node already exists and owner "
"'72058047193481216' does not "
     "match current session '72058053053317120' (kafka.zk.KafkaZkClient$CheckedEphemeral)\n" + STARTUP +
     "org.apache.zookeeper.KeeperException$NodeExistsException: KeeperErrorCode = NodeExists",
     "Do not delete the znode"),
    (STARTUP + "kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: "
     "CONNECTING", "bdops zk check"),
    # https://github.com/apache/kafka/pull/13050
    ("INFO [BrokerLifecycleManager id=0] Unable to register broker 0 because the controller returned error "
     "UNSUPPORTED_VERSION (kafka.server.BrokerLifecycleManager)\nERROR [BrokerLifecycleManager id=0] "
"Shutting down because "
     "we were unable to register with the controller quorum. "
"(kafka.server.BrokerLifecycleManager)", "release that the"),
    ("ERROR [RaftManager id=4] Unexpected error INCONSISTENT_CLUSTER_ID in FETCH response: InboundResponse(...)",
     "Format only a server that never had data"),
    # https://github.com/bitnami/containers/issues/53286
    (FATAL + "org.apache.kafka.common.KafkaException: org.apache.kafka.common.config.ConfigException: Invalid value "
     "javax.net.ssl.SSLHandshakeException: No available authentication scheme for configuration A client "
"SSLEngine created "
     "with the provided settings can't connect to a server SSLEngine created with those settings.", "truststore"),
    # https://github.com/bitnami/charts/issues/9782
    (FATAL + "org.apache.kafka.common.config.ConfigException: Missing required configuration `zookeeper.connect` which "
     "has no default value.", "server.properties"),
    # https://github.com/bitnami/containers/issues/52211
    ('Exception in thread "main" java.lang.IllegalArgumentException: requirement failed: If process.roles '
'contains just '
     "the 'broker' role, the node id 0 must not be included in the set of voters", "server.properties"),
    # https://github.com/bitnami/charts/issues/29167
    (FAULT.format("Unable to apply TopicRecord record at offset 163 on standby controller") +
     "java.lang.RuntimeException: Found duplicate TopicRecord for __consumer_offsets with a different ID than before.",
     "Copy `__cluster_metadata-0` of all controllers first"),
    # https://github.com/confluentinc/kafka-images/issues/132
    ("ERROR Shutdown broker because all log dirs in /var/lib/kafka/data have failed (kafka.log.LogManager)", "mounted"),
    # https://github.com/sentry-kubernetes/charts/issues/907
    ("[2023-06-14 04:29:49,730] ERROR [KafkaServer id=2] Fatal error during KafkaServer shutdown. "
"(kafka.server.KafkaServer)"
     "\njava.lang.IllegalStateException: Kafka server is still starting up, cannot shut down!", "startupProbe"),
    # https://github.com/bitnami/containers/issues/5586
    ("INFO [Log partition=__consumer_offsets-38, dir=/bitnami/kafka/data] Recovering unflushed segment 0 "
"(kafka.log.Log)",
     "Wait"),
]  # fmt: skip


def down(*logs: str | None) -> KafkaState:
    """Broker 1 and as many after it as there are logs are down; None for a log that could not be read."""
    state = cluster()
    names = [name(n) for n in range(1, len(logs) + 1)]
    servers = tuple(
        Server(name=s.name, error="Connection refused", error_code="UNREACHABLE", refused=True)
        if s.name in names
        else s
        for s in state.servers or ()
    )
    read = tuple(
        ServerLog(name=n, error="no route to host")
        if log is None
        else ServerLog(name=n, lines=tuple(relevant_log_lines(log.splitlines(), LOG_RULES)))
        for n, log in zip(names, logs, strict=True)
    )
    return replace(state, servers=servers, logs=read)


@pytest.mark.parametrize(("log", "advice"), NOT_STARTING, ids=[advice for _, advice in NOT_STARTING])
def test_the_log_of_a_server_that_is_down_tells_what_to_do(log: str, advice: str) -> None:
    found = checks_of(down(log))
    assert found["KAFKA_SERVER_LOG"].severity is Severity.CRITICAL
    for code in ("KAFKA_SERVER_LOG", "KAFKA_SERVER_UNREACHABLE"):
        assert advice in (found[code].hint or "")


@pytest.mark.parametrize(("log", "advice"), NOT_STARTING, ids=[advice for _, advice in NOT_STARTING])
def test_a_log_that_somebody_brings_tells_the_same(log: str, advice: str) -> None:
    """As `docker compose logs` writes it."""
    lines = [f"kafka-1  | {line}" for line in log.splitlines()]
    first = next(iter(log_report(lines, LOG_RULES).tables[0].rows))
    assert advice in first["advice"]
    assert not first["line"].startswith("kafka-1")


def test_the_deepest_cause_is_shown_where_the_message_is_not_known() -> None:
    """Nobody knows all that can go wrong; its own words are better than "fatal exception".

    https://github.com/strimzi/strimzi-kafka-operator/issues/10054
    """
    log = f"""{FAULT.format("Error starting LogManager")}java.util.concurrent.ExecutionException: a wrapper
\tat kafka.log.LogManager$.findStrayReplicas(LogManager.scala:1559)
\t... 7 more
Caused by: java.lang.RuntimeException: The log dir does not have a topic ID, which is not allowed
\tat kafka.log.LogManager$.findStrayReplicas(LogManager.scala:1558)
[2024-05-02 15:05:46,470] INFO [BrokerServer id=0] shutting down (kafka.server.BrokerServer)"""
    (finding,) = checks_of(down(log))["KAFKA_SERVER_LOG"].objects
    assert "does not have a topic ID" in finding.detail


def test_servers_with_the_same_trouble_are_named_together() -> None:
    full = "java.io.IOException: No space left on device"
    assert (checks_of(down(full, full))["KAFKA_SERVER_UNREACHABLE"].hint or "").count("node") >= 2


def test_hosts_that_cannot_be_asked_change_nothing() -> None:
    found = checks_of(down(None))
    assert "KAFKA_SERVER_LOG" not in found
    assert (
        found["KAFKA_SERVER_UNREACHABLE"].hint
        == checks_of(replace(down(None), logs=None))["KAFKA_SERVER_UNREACHABLE"].hint
    )


def test_a_live_run_reads_logs_only_of_servers_that_are_down_and_only_when_asked() -> None:
    """No sshd answers either: that is not told as a fault of the reading."""
    service = Service(unit="kafka")
    instance = Instance(
        cluster="c",
        component="kafka",
        host=Host(name="node1", address="127.0.0.1", ssh=Ssh(port=unused_port())),
        roles=frozenset({"broker"}),
        settings=Settings(port=unused_port(), node_id=1),
        service=service,
    )
    deployment = Deployment(cluster="c", component="kafka", instances=(instance,), settings=Settings())
    state = read_state(deployment, timeout_s=4, readings=frozenset({"logs"}))
    (log,) = state.logs or ()
    assert (log.lines, bool(log.error), state.unread) == (None, True, {})
    assert read_state(deployment, timeout_s=4, readings=GATE_READINGS).logs is None
    # A host that is gone is not waited for a second time.
    gone = replace(instance, host=replace(instance.host, address="gone.invalid"))
    assert read_state(replace(deployment, instances=(gone,)), timeout_s=4, readings=frozenset({"logs"})).logs is None


# The usual lines of a start: https://github.com/bitnami/charts/issues/9370, .../16669, bitnami/containers/issues/43226
START = """\
[2022-03-11 10:54:15,355] INFO Registered kafka:type=kafka.Log4jController MBean (kafka.utils.Log4jControllerRegistration$)
[2022-03-11 10:54:15,638] INFO Setting -D jdk.tls.rejectClientInitiatedRenegotiation=true (org.apache.zookeeper.common.X509Util)
[2022-03-11 10:54:15,700] INFO Registered signal handlers for TERM, INT, HUP (org.apache.kafka.common.utils.LoggingSignalHandler)
\tmax.connections.per.ip = 2147483647
\tssl.keystore.location = null
\tzookeeper.connection.timeout.ms = null
 (kafka.server.KafkaConfig)
[2022-03-11 10:54:17,446] INFO Loading logs from log dirs ArrayBuffer(/bitnami/kafka/data) (kafka.log.LogManager)
[2022-03-11 10:54:17,449] INFO Attempting recovery for all logs in /bitnami/kafka/data since no clean shutdown file was found (kafka.log.LogManager)
[2022-03-11 10:54:17,461] INFO Loaded 0 logs in 15ms. (kafka.log.LogManager)
[2022-03-11 10:54:17,462] INFO Starting log cleanup with a period of 300000 ms. (kafka.log.LogManager)
[2022-03-11 10:54:17,653] INFO [kafka-log-cleaner-thread-0]: Starting (kafka.log.LogCleaner)
"""
BY_ZOOKEEPER = (
    START
    + """\
[2022-03-11 10:54:18,012] INFO Creating /brokers/ids/0 (is it secure? false) (kafka.zk.KafkaZkClient)
[2022-03-11 10:54:18,426] INFO [TransactionCoordinator id=0] Starting up. (kafka.coordinator.transaction.TransactionCoordinator)
[2022-03-11 10:54:18,900] INFO [KafkaServer id=0] started (kafka.server.KafkaServer)
"""
)
BY_KRAFT = (
    START
    + """\
[2023-08-07 13:06:13,542] INFO [MetadataLoader 0] initializeNewPublishers: the loader is still catching up because we still don't know the high water mark yet. (org.apache.kafka.image.loader.MetadataLoader)
[2023-05-16 09:37:05,553] INFO [BrokerLifecycleManager id=0] Incarnation kS5RRniLTCiAGH-hIZ00lA of broker 0 in cluster x is now STARTING. (kafka.server.BrokerLifecycleManager)
[2023-05-16 09:37:05,576] INFO [BrokerServer id=0] Waiting for broker metadata to catch up. (kafka.server.BrokerServer)
[2023-05-16 09:37:06,100] INFO [KafkaRaftServer nodeId=0] Kafka Server started (kafka.server.KafkaRaftServer)
"""
)


@pytest.mark.parametrize("log", [BY_ZOOKEEPER, BY_KRAFT], ids=["zookeeper", "kraft"])
def test_the_usual_start_is_no_trouble(log: str) -> None:
    assert not list(log_report(log.splitlines(), LOG_RULES).tables[0].rows)
    assert checks_of(down(log))["KAFKA_SERVER_LOG"].severity is Severity.OK


def test_what_was_wrong_before_it_served_is_over() -> None:
    """Its port was taken at first. It served for weeks, and somebody stopped it."""
    log = f"java.net.BindException: Address already in use\n{BY_KRAFT}INFO Terminating process due to signal SIGTERM"
    found = checks_of(down(log))["KAFKA_SERVER_LOG"]
    assert "bdops kafka start" in (found.hint or "")
    assert "Address" not in found.objects[0].detail


RUNNING = [
    # https://github.com/bitnami/charts/issues/25456
    (["WARN [RaftManager id=0] Error connecting to node kafka-controller-1.kafka:9093 (id: 1 rack: null) "
"(NetworkClient)",
      "java.net.UnknownHostException: kafka-controller-1.kafka"] * 3, "publishNotReadyAddresses"),
    # https://github.com/strimzi/strimzi-kafka-operator/issues/3815
    (["INFO [SocketServer brokerId=0] Failed authentication with /10.244.0.25 (SSL handshake failed) (Selector)"] * 3,
     "must trust"),
    # https://github.com/testcontainers/testcontainers-java/issues/6423
    (["INFO [SocketServer listenerType=ZK_BROKER, nodeId=1] Failed authentication with /172.22.0.2 (Unexpected Kafka "
      "request of type METADATA during SASL handshake.) (org.apache.kafka.common.network.Selector)"] * 3,
     "security.protocol"),
    # https://github.com/confluentinc/kafka-streams-examples/issues/272
    (["ERROR [KafkaApi-1] Number of alive brokers '1' does not meet the required replication factor '3' for "
"the offsets "
      "topic (configured via 'offsets.topic.replication.factor')."], "offsets.topic.replication.factor"),
    # https://github.com/apache/kafka/pull/11294
    (["ERROR [ReplicaFetcher replicaId=1, leaderId=2, fetcherId=0] Unexpected error occurred while processing data for "
      "partition __consumer_offsets-1 at offset 31727 (kafka.server.ReplicaFetcherThread)"], "restart this broker"),
    (["org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR Set(1) is "
"insufficient to "
      "satisfy the min.isr requirement of 2 for partition orders-3"], "bring those back"),
    (["WARN Stopping serving logs in dir /data2 (kafka.log.LogManager)"], "log-dirs --offline"),
    # https://github.com/confluentinc/cp-docker-images/issues/869
    (["WARN [SocketServer brokerId=0] Unexpected error from /172.20.0.220; closing connection (Selector)",
      "org.apache.kafka.common.network.InvalidReceiveException: Invalid receive (size = 369295616 larger "
"than 104857600)"],
     "No harm"),
]  # fmt: skip


@pytest.mark.parametrize(("lines", "advice"), RUNNING, ids=[advice for _, advice in RUNNING])
def test_the_log_of_a_server_that_runs_tells_what_it_suffers(lines: list[str], advice: str) -> None:
    (row,) = log_report([*BY_KRAFT.splitlines(), *lines], LOG_RULES).tables[0].rows
    assert advice in row["advice"]


def test_a_rolling_restart_is_no_trouble() -> None:
    """https://github.com/confluentinc/librdkafka/issues/4401"""
    lines = [
        "INFO [ReplicaFetcher replicaId=1, leaderId=2] Partition t-8 has an older epoch (3) than the current leader.",
        "WARN [ReplicaFetcher replicaId=1, leaderId=2, fetcherId=5] Partition t-0 marked as failed",
    ]
    assert not list(log_report([*BY_KRAFT.splitlines(), *lines], LOG_RULES).tables[0].rows)
