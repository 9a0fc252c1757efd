"""Test a snapshot by restoring it to a temporary local broker and comparing the result."""

from __future__ import annotations

import json
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from bdops.components.kafka.settings import Settings
from bdops.components.kafka.snapshots import execute
from bdops.components.kafka.snapshots.collect import opened_brokers, read_metadata
from bdops.components.kafka.snapshots.content import Metadata, counts
from bdops.components.kafka.snapshots.difference import Difference, differences
from bdops.components.kafka.snapshots.offsets import Logs
from bdops.components.kafka.snapshots.restore import permanent_configs, plan_restore
from bdops.components.kafka.snapshots.selection import Selection
from bdops.core.model import Deployment, Host, Instance
from bdops.core.units import plural
from bdops.errors import BdopsError, OperationFailed
from bdops.plugin.driver import ActionContext
from bdops.snapshots import temp_server
from bdops.snapshots.arguments import TempServerArgs

FORMAT_MAIN, BROKER_MAIN = "kafka.tools.StorageTool", "kafka.Kafka"
CONFIG, PORTS, RESTORED = "server.properties", "ports.json", "restored"
CLUSTER_ID = "ZHJpbGwtb2YtYS1iYWNrdX"
"""Any ID works, because the broker is the only server in its cluster."""

WHAT, HINT = "the temporary broker", "Set `kafka_home` in the kafka settings to use another Kafka installation."
START_S = 180.0
FORMAT_S = 120.0
CONNECT_S = 10.0
SETTLE_S = 60.0
HEAP_MB = 256
NODE = 1
PARTS = ("topics", "acls", "quotas", "resources")
"""The parts that can be tested on a single broker. Broker configs, offsets and voters cannot."""

PARTITIONS_MAX = 5000
"""The most that a small broker can handle. Larger snapshots are tested in parts, with --topic."""

JAVA_OPTIONS = ("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Djava.net.preferIPv4Stack=true")


@dataclass(frozen=True, slots=True, kw_only=True)
class RestoreTestArgs(TempServerArgs):
    """Arguments of the steps of a restore test. `topic` is a pattern that limits the topics."""

    topic: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class TempBroker:
    """A temporary broker, identified by its directory."""

    folder: Path
    java: str
    class_path: str

    @classmethod
    def of(cls, args: TempServerArgs) -> TempBroker:
        return cls(folder=Path(args.folder), java=args.java, class_path=args.class_path)

    def deployment(self) -> Deployment | None:
        """Return the broker as a deployment, or None if it has not been configured."""
        try:
            ports = json.loads((self.folder / PORTS).read_text())
        except (OSError, ValueError):
            return None
        instance = Instance(
            cluster="drill",
            component="kafka",
            host=Host(name="drill", address=temp_server.LOCALHOST),
            roles=frozenset({"broker", "controller"}),
            settings=Settings(node_id=NODE, port=ports["broker"], controller_port=ports["controller"]),
        )
        return Deployment(cluster="drill", component="kafka", instances=(instance,), settings=instance.settings)

    def serves(self) -> bool:
        deployment = self.deployment()
        if deployment is None or not temp_server.processes(self.folder):
            return False
        try:
            with opened_brokers(deployment, 2.0) as brokers:
                return any(not b.fenced for b in brokers.registered)
        except BdopsError:
            return False

    def restored(self) -> bool:
        """Return whether the broker is serving and the restore has finished."""
        return (self.folder / RESTORED).exists() and self.serves()

    def start(self, context: ActionContext) -> None:
        """Start the broker unless it is running. Raises OperationFailed (DRILL_NO_START) with the end of its log."""
        if not self.serves():
            # After an interrupted start, begin again from an empty directory.
            temp_server.remove(self.folder)
            self._configure()
            self._format(context)
            temp_server.launch(self.folder, self._argv(BROKER_MAIN, [str(self.folder / CONFIG)], HEAP_MB))
        temp_server.wait_until_serving(
            self.folder, self.serves, context, what=WHAT, timeout_s=min(START_S, context.timeout_s), hint=HINT
        )

    def _configure(self) -> None:
        self.folder.mkdir(parents=True, mode=0o700)
        ports = {"broker": temp_server.free_port(), "controller": temp_server.free_port()}
        (self.folder / CONFIG).write_text(properties(self.folder, ports))
        (self.folder / PORTS).write_text(json.dumps(ports))

    def _format(self, context: ActionContext) -> None:
        args = ["format", "--cluster-id", CLUSTER_ID, "--config", str(self.folder / CONFIG)]
        process = temp_server.launch(self.folder, self._argv(FORMAT_MAIN, args, 64))
        deadline = time.monotonic() + FORMAT_S
        while process.poll() is None and time.monotonic() < deadline:
            context.waiting("the temporary broker's storage to be formatted")
            context.wait(0.2)
        if process.poll() != 0:
            raise temp_server.start_failure(self.folder, f"cannot format the storage of {WHAT}", HINT)

    def _argv(self, main: str, args: Sequence[str], heap_mb: int) -> list[str]:
        return [
            self.java, f"-Xmx{heap_mb}m", *JAVA_OPTIONS, temp_server.marker(self.folder), "-cp", self.class_path, main,
            *args,
        ]  # fmt: skip


def properties(folder: Path, ports: Mapping[str, int]) -> str:
    """Return the configuration of a small single-node cluster that listens only on localhost."""
    controller = f"{temp_server.LOCALHOST}:{ports['controller']}"
    listeners = f"PLAINTEXT://{temp_server.LOCALHOST}:{ports['broker']},CONTROLLER://{controller}"
    settings: dict[str, object] = {
        "process.roles": "broker,controller",
        "node.id": NODE,
        "listeners": listeners,
        "advertised.listeners": listeners,
        "controller.listener.names": "CONTROLLER",
        "listener.security.protocol.map": "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
        "controller.quorum.voters": f"{NODE}@{controller}",
        "log.dirs": folder / "data",
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:ANONYMOUS",
        "auto.create.topics.enable": "false",
        "default.replication.factor": 1,
        "offsets.topic.replication.factor": 1,
        "offsets.topic.num.partitions": 1,
        "transaction.state.log.replication.factor": 1,
        "transaction.state.log.min.isr": 1,
        "log.cleaner.dedupe.buffer.size": 4 * 2**20,
        "log.index.size.max.bytes": 2**16,
        "num.network.threads": 2,
        "num.io.threads": 2,
    }
    return "".join(f"{key}={value}\n" for key, value in settings.items())


def restore(broker: TempBroker, snapshot: Metadata, context: ActionContext) -> None:
    """Start the broker and restore the snapshot to it, using the steps of a real restore. Raises BdopsError."""
    broker.start(context)
    deployment = broker.deployment()
    assert deployment is not None
    planned = plan_restore(
        for_single_broker(snapshot), read_metadata(deployment, timestamps=False), Selection(parts=PARTS), Logs()
    )
    for work in planned.work:
        with opened_brokers(deployment, CONNECT_S) as brokers:
            execute.run_step(brokers, work.kind, work.items, lambda text: None, context.timeout_s)
        # The broker sees a change slightly later than the controller.
        deadline = time.monotonic() + SETTLE_S
        while not (
            progress := execute.step_progress(read_metadata(deployment, timestamps=False), work.kind, work.items)
        ).done:
            if time.monotonic() > deadline:
                raise OperationFailed(
                    f"timed out on the temporary broker waiting for {progress.waiting_for}", where=work.name
                )
            context.waiting(progress.waiting_for)
            context.wait(0.2)
    (broker.folder / RESTORED).touch()


def select_topics(snapshot: Metadata, topic: str | None) -> Metadata:
    """Limit a snapshot to the matching topics. Raises OperationFailed if they have too many partitions."""
    topics = {n: t for n, t in snapshot.part("topics").items() if topic is None or fnmatchcase(n, topic)}
    partitions = sum(len(t["partitions"]) for t in topics.values() if not t["internal"])
    if partitions > PARTITIONS_MAX:
        raise OperationFailed(
            f"{partitions} partitions exceed the temporary broker's limit of {PARTITIONS_MAX}",
            hint="Test a subset of the topics, for example with --topic 'a*'.",
            code="DRILL_TOO_LARGE",
        )
    return replace(snapshot, parts={**snapshot.parts, "topics": topics})


def for_single_broker(snapshot: Metadata) -> Metadata:
    """Adapt a snapshot to a single broker: one replica per partition, no internal topics and no throttles."""
    topics = {
        name: {
            **body,
            "partitions": [{"leader": NODE, "replicas": [NODE]} for _ in body["partitions"]],
            "configs": permanent_configs(body["configs"]),
        }
        for name, body in snapshot.part("topics").items()
        if not body["internal"]
    }
    parts: dict[str, Mapping[str, Any]] = {part: snapshot.part(part) for part in PARTS}
    parts |= {"topics": topics, "brokers": {str(NODE): _NO_CONFIGS}}
    return replace(snapshot, parts=parts)


_NO_CONFIGS: Mapping[str, Any] = {"rack": None, "configs": {}, "secrets": []}


def compare(broker: TempBroker, snapshot: Metadata) -> str:
    """Compare the broker's metadata with the snapshot, and return a summary of what was compared.

    Raises OperationFailed (DRILL_DIFFERS) if they differ.
    """
    deployment = broker.deployment()
    assert deployment is not None
    restored = read_metadata(deployment, timestamps=False)
    mismatches = restore_differences(snapshot, restored)
    if mismatches:
        examples = "; ".join(f"{d.name} {d.field or d.kind}".strip() for d in mismatches[:5])
        raise OperationFailed(
            f"the restored metadata has {plural(len(mismatches), 'difference')}: {examples}", code="DRILL_DIFFERS"
        )
    return summarize(snapshot)


def summarize(snapshot: Metadata) -> str:
    """Summarize what a restore test compares, such as `4 topics, 44 partitions, 2 acls`."""
    numbers = counts(
        replace(
            for_single_broker(snapshot),
            parts={k: v for k, v in for_single_broker(snapshot).parts.items() if k in PARTS},
        )
    )
    return ", ".join(f"{n} {name}" for name, n in numbers.items()) or "nothing"


def restore_differences(snapshot: Metadata, restored: Metadata) -> tuple[Difference, ...]:
    """Return the differences between the snapshot and the restored broker, ignoring topic IDs."""
    internal = {name for name, body in restored.part("topics").items() if body["internal"]}
    return tuple(
        d
        for d in differences(for_single_broker(snapshot), restored, PARTS)
        if not (d.part == "topics" and (d.field == "id" or d.name in internal))
    )
