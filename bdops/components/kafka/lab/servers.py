"""The lab's Kafka servers: combined broker and controller on node1 to node3, and a broker on node4.

ZooKeeper-based releases run only brokers, on the same hosts.
"""

from __future__ import annotations

import base64
import json
import uuid
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.kafka.component import COMPONENT
from bdops.components.kafka.lab import client as kafka_client
from bdops.components.kafka.lab import users as kafka_users
from bdops.components.kafka.lab.releases import Quorum, release_of
from bdops.core.units import format_list
from bdops.lab import kdc
from bdops.lab.lab import Lab
from bdops.lab.model import Program, ProgressCallback

CONTROLLERS = ("node1", "node2", "node3")
HOSTS = (*CONTROLLERS, "node4")
SMALL_VOLUME_HOST = "node4"
"""This host's second log directory is on a small file system, for the disk-full fault."""

PROGRAM = "kafka"
PORT = 9092
CONTROLLER_PORT = 9093
HEAP_MB = 224
START_S = 600
"""Allows for a busy machine. An idle one needs 15 s."""

LOG4J = """\
status = ERROR
appender.console.type = Console
appender.console.name = console
appender.console.layout.type = PatternLayout
appender.console.layout.pattern = %d %p %m (%c)%n
rootLogger.level = WARN
rootLogger.appenderRef.console.ref = console
logger.server.name = kafka.server
logger.server.level = INFO
logger.log.name = kafka.log
logger.log.level = WARN
"""

LOG4J_1 = """\
log4j.rootLogger=WARN, console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=%d %p %m (%c)%n
log4j.logger.kafka.server=INFO
log4j.logger.kafka.log=WARN
"""

LOG4J_OPTIONS = {1: "-Dlog4j.configuration=file:", 2: "-Dlog4j2.configurationFile="}

OPEN = {"super.users": "User:ANONYMOUS", "allow.everyone.if.no.acl.found": "true"}
"""Anonymous clients may do everything, and so may everyone on resources without ACLs."""


def node_id(host: str) -> int:
    return HOSTS.index(host) + 1


def config_file(lab: Lab, host: str) -> Path:
    return lab.folder_of("kafka", host) / "server.properties"


def data_dirs(lab: Lab, host: str) -> tuple[Path, Path]:
    """Return the two log directories of a host."""
    folder = lab.folder_of("kafka", host)
    if host == SMALL_VOLUME_HOST:
        return folder / "data1", lab.small_volume("kafka", host)
    return folder / "data1", folder / "data2"


def log4j_file(lab: Lab, host: str) -> Path:
    return lab.folder_of("kafka", host) / f"log4j{release_of(lab, host).log4j}.properties"


def metadata_dir(lab: Lab, host: str) -> Path:
    """Return the metadata directory. It is separate so that a failed data directory does not stop the server."""
    return lab.folder_of("kafka", host) / "metadata"


def server_properties(lab: Lab, host: str) -> str:
    """Return a server's configuration, tuned for low memory use and fast failure detection."""
    settings: dict[str, object] = {
        "broker.rack": lab.host(host).rack,
        "inter.broker.listener.name": _listener_name(lab),
        **_roles(lab, host),
        **(kafka_users.server_settings(lab, host) if lab.secure else OPEN),
        "log.dirs": ",".join(str(d) for d in data_dirs(lab, host)),
        "num.network.threads": 2,
        "num.io.threads": 2,
        "num.recovery.threads.per.data.dir": 2,
        "num.partitions": 3,
        "default.replication.factor": 3,
        "min.insync.replicas": 2,
        "offsets.topic.num.partitions": 5,
        "offsets.topic.replication.factor": 3,
        "transaction.state.log.num.partitions": 2,
        "transaction.state.log.replication.factor": 3,
        "transaction.state.log.min.isr": 2,
        "log.cleaner.dedupe.buffer.size": 4 * 2**20,
        "log.segment.bytes": 16 * 2**20,
        "log.index.size.max.bytes": 2**20,
        "auto.create.topics.enable": "false",
        "replica.lag.time.max.ms": 4000,
        "group.initial.rebalance.delay.ms": 0,
        "leader.imbalance.check.interval.seconds": 5,
    }
    return "".join(f"{key}={value}\n" for key, value in settings.items())


def _listener_name(lab: Lab) -> str:
    """Return the name of the listener for clients and inter-broker traffic."""
    return "SECURE" if lab.secure else "PLAINTEXT"


def _roles(lab: Lab, host: str) -> dict[str, object]:
    """Return the settings for a server's roles and for finding the controller."""
    release, address = release_of(lab), lab.host(host).address
    client, protocol = _listener_name(lab), "SASL_SSL" if lab.secure else "PLAINTEXT"
    listener = f"{client}://{address}:{PORT}"
    if release.by_zookeeper:
        return {
            "broker.id": node_id(host),
            "listeners": listener,
            "listener.security.protocol.map": f"{client}:{protocol}",
            # Every lab has an authorizer, so that ACLs can be tested.
            "authorizer.class.name": "kafka.security.authorizer.AclAuthorizer",
            "zookeeper.connect": ",".join(f"{lab.host(h).address}:2181" for h in CONTROLLERS) + "/kafka",
            "zookeeper.session.timeout.ms": 6000,
            "zookeeper.connection.timeout.ms": START_S * 1000,
        }
    is_controller = host in CONTROLLERS
    controllers = {h: f"{lab.host(h).address}:{CONTROLLER_PORT}" for h in CONTROLLERS}
    controller_listener = f",CONTROLLER://{address}:{CONTROLLER_PORT}" if is_controller else ""
    dynamic = release.quorum is Quorum.DYNAMIC
    return {
        "process.roles": "broker,controller" if is_controller else "broker",
        "node.id": node_id(host),
        "listeners": listener + controller_listener,
        # A dynamic quorum (KIP-853) requires the controller listener to be advertised.
        "advertised.listeners": listener + (controller_listener if dynamic else ""),
        "controller.listener.names": "CONTROLLER",
        "listener.security.protocol.map": f"CONTROLLER:{protocol},{client}:{protocol}",
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        **(
            {"controller.quorum.bootstrap.servers": ",".join(controllers.values())}
            if dynamic
            else {"controller.quorum.voters": ",".join(f"{node_id(h)}@{a}" for h, a in controllers.items())}
        ),
        "controller.quorum.fetch.timeout.ms": 3000,
        "controller.quorum.election.timeout.ms": 1500,
        "metadata.log.dir": metadata_dir(lab, host),
        # By default, a broker exits if it cannot register within a minute.
        "initial.broker.registration.timeout.ms": START_S * 1000,
        "broker.heartbeat.interval.ms": 500,
        "broker.session.timeout.ms": 6000,
    }


def identities(lab: Lab) -> Mapping[str, str]:
    """Return the cluster ID and the controllers' directory IDs. They are saved so that formatting can be retried."""
    file = lab.folder / "kafka-ids.json"
    if not file.exists():
        ids = {name: _uuid() for name in ("cluster", *CONTROLLERS)}
        fresh = file.with_suffix(".new")
        fresh.write_text(json.dumps(ids) + "\n")
        fresh.replace(file)
    result: dict[str, str] = json.loads(file.read_text())
    return result


def _uuid() -> str:
    """Return a random ID in Kafka's format. It must not start with a dash, which would be parsed as an option."""
    while (text := base64.urlsafe_b64encode(uuid.uuid4().bytes).decode().rstrip("=")).startswith("-"):
        pass
    return text


def format_argv(lab: Lab, host: str) -> list[str]:
    """Return the StorageTool command that formats a host's directories."""
    ids = identities(lab)
    voters = ",".join(f"{node_id(h)}@{lab.host(h).address}:{CONTROLLER_PORT}:{ids[h]}" for h in CONTROLLERS)
    quorum = ["--initial-controllers", voters] if host in CONTROLLERS else ["--no-initial-controllers"]
    if release_of(lab).quorum is Quorum.STATIC:
        quorum = []
    args = [
        "format", "--cluster-id", ids["cluster"], "--config", str(config_file(lab, host)), "--ignore-formatted", *quorum
    ]  # fmt: skip
    return lab.java(heap_mb=64, class_path=lab.class_path("kafka", host), main="kafka.tools.StorageTool", args=args)


def prepare(lab: Lab, say: ProgressCallback) -> None:
    """Write the configurations, and format new directories."""
    for host in HOSTS:
        config_file(lab, host).touch(mode=0o600)
        config_file(lab, host).write_text(server_properties(lab, host))
        install(lab, host)
    if release_of(lab).by_zookeeper:
        return
    new = [h for h in HOSTS if not all((d / "meta.properties").exists() for d in _formatted_dirs(lab, h))]
    if new:
        say(f"formatting Kafka on {', '.join(new)}")
        # Build the commands before the threads start, because the first call generates the shared IDs.
        commands = [format_argv(lab, host) for host in new]
        with ThreadPoolExecutor(max_workers=2) as pool:
            for done in pool.map(lab.run_java, commands):
                del done


def install(lab: Lab, host: str) -> None:
    """Write the logging configuration, whose format depends on the host's version."""
    log4j_file(lab, host).write_text(LOG4J if release_of(lab, host).log4j == 2 else LOG4J_1)


def _formatted_dirs(lab: Lab, host: str) -> tuple[Path, ...]:
    return (metadata_dir(lab, host), *data_dirs(lab, host))


def programs(lab: Lab) -> Sequence[Program]:
    return [
        Program(
            name=PROGRAM,
            host=host,
            instance=f"kafka/{host}",
            argv=lab.java_server(
                heap_mb=HEAP_MB,
                class_path=lab.class_path("kafka", host),
                main="kafka.Kafka",
                args=[str(config_file(lab, host))],
                options=[
                    f"{LOG4J_OPTIONS[release_of(lab, host).log4j]}{log4j_file(lab, host)}",
                    *(kdc.java_options(lab, host) if lab.kerberos else ()),
                ],
            ),
            stop_wait_s=30,
        )
        for host in HOSTS
    ]


def serving(lab: Lab) -> bool:
    """Return whether every server responds, and every broker is registered and unfenced."""
    state = COMPONENT.read_state(lab.deployment("kafka"), timeout_s=5, readings=frozenset({"servers", "brokers"}))
    return all(COMPONENT.serving(state).values())


def start(lab: Lab, say: ProgressCallback) -> None:
    for host in HOSTS:
        lab.start(PROGRAM, host)
    everyone = [(PROGRAM, h) for h in HOSTS]
    if lab.secure:
        lab.wait(
            "Kafka to accept the lab users",
            lambda: kafka_users.create_users(lab),
            START_S,
            of=everyone,
            second_start=True,
        )
    lab.wait("Kafka to serve", lambda: serving(lab), START_S, of=everyone, second_start=True)
    kafka_client.await_in_sync(lab)


def stop(lab: Lab, say: ProgressCallback) -> None:
    """Stop the broker-only node first, because its controlled shutdown needs a controller.

    The lab then stops the other nodes together.
    """
    if lab.pid(PROGRAM, SMALL_VOLUME_HOST):
        lab.stop(PROGRAM, SMALL_VOLUME_HOST)


NOT_HEALTH = ("KAFKA_GROUP_", "KAFKA_DISK_")
"""Checks that depend on the sample load or the local disk, and not on the health of the servers."""


def healthy(lab: Lab) -> str | None:
    """Return the first problem that the checks report, or None."""
    state = COMPONENT.read_state(lab.deployment("kafka"), timeout_s=5)
    checks = [c for c in COMPONENT.checks if not c.code.startswith(NOT_HEALTH)]
    for result in run_checks(checks, state, component="kafka"):
        if result.severity is not Severity.OK:
            names = format_list((f.object for f in result.objects), 3)
            return f"{result.code}: {result.summary}" + (f" ({names})" if names else "")
    return None


def inventory(lab: Lab) -> Mapping[str, Any]:
    controllers = {} if release_of(lab).by_zookeeper else {"controller": {"hosts": list(CONTROLLERS)}}
    return {
        "restart": {"interval_s": 0.4},
        "roles": {**controllers, "broker": {"hosts": list(HOSTS)}},
        "port": PORT,
        "controller_port": CONTROLLER_PORT,
        **(kafka_users.inventory(lab) if lab.secure else {}),
        "service": {"unit": PROGRAM},
        # High thresholds, so that only the small volume of the disk-full fault triggers this check.
        "checks": {"KAFKA_DISK_USE": {"limits": {"used": {"warning": "95%", "critical": "97%"}}}},
        "instances": {
            host: {
                "node_id": node_id(host),
                "data_dirs": [str(d) for d in data_dirs(lab, host)],
                "metadata_dir": str(metadata_dir(lab, host)),
                "log_dir": str(lab.host(host).logs),
            }
            for host in HOSTS
        },
    }
