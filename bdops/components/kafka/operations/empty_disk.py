"""The losses of starting a server that has lost its data.

Kafka trusts the last in-sync replica whatever is on its disk. If that broker returns empty, it leads, and the other
replicas truncate their logs (KAFKA-3410). Controllers that return empty while the quorum has no leader can elect one
that lacks committed metadata (KIP-853).
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import suppress

from bdops.components.kafka.checks.configuration import UNCLEAN
from bdops.components.kafka.facts.cluster import partition_key, short_name
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.state import split_partition
from bdops.core.loss import Loss
from bdops.core.model import Instance
from bdops.core.timeouts import request_timeout
from bdops.errors import BdopsError
from bdops.transport.services.actions import log_commands
from bdops.transport.ssh.pool import SshPool

RULE = "KAFKA_EMPTY_DISK"
METADATA_LOG = "__cluster_metadata-0"
LIST_TIMEOUT_S = 20.0
MAX_LISTING_BYTES = 64 << 20

HostOutput = Callable[[Sequence[str]], Collection[str]]
"""Runs a command on the server's host, and returns the lines of its output."""


def start_losses(cluster: KafkaView, instance: Instance, run: HostOutput) -> Iterator[Loss]:
    """Yield what the start of an instance can destroy. Data that is not found on its host counts as missing."""
    response = cluster.answers.get(instance.name)
    if response is not None and not response.error:
        return
    if "broker" in instance.roles:
        yield from _record_losses(cluster, instance, run)
    if "controller" in instance.roles:
        yield from _metadata_losses(cluster, instance, run)


def host_output(pool: SshPool, instance: Instance, command: Sequence[str]) -> frozenset[str]:
    """Return the lines that a command prints on an instance's host; none if the host is unreachable."""
    timeout_s = request_timeout(LIST_TIMEOUT_S)
    lines: set[str] = set()
    with suppress(BdopsError):
        for argv in log_commands(instance, tuple(command)):
            done = pool.run(instance.host, argv, timeout_s=timeout_s, max_output_bytes=MAX_LISTING_BYTES)
            lines.update(done.stdout.splitlines())
            if done.exit_status == 0:
                break
    return frozenset(lines)


def _record_losses(cluster: KafkaView, instance: Instance, run: HostOutput) -> Iterator[Loss]:
    at_risk = _would_lead(cluster, cluster.node_ids.get(instance.name))
    if not at_risk and cluster.state.topics is not None:
        return
    dirs = instance.settings.data_dirs
    present = run(("ls", "-1", "--", *dirs)) if dirs else ()
    if cluster.state.topics is None and not any(name.rpartition("-")[2].isdecimal() for name in present):
        yield _loss(f"the partitions of {short_name(instance.name)} ({_not_found(instance, dirs)})", "records")
    for topic in sorted({split_partition(name)[0] for name in at_risk if name not in present}):
        yield _loss(f"topic {topic} ({_not_found(instance, dirs)})", "records")


def _would_lead(cluster: KafkaView, broker: int | None) -> list[str]:
    """Return the partitions that the broker may come to lead, and whose other replicas would then follow it.

    A broker with an unknown ID could be any broker.
    """
    state = cluster.state
    partitions = []
    for topic in state.topics or ():
        unclean = (state.topic_configs or {}).get(topic.name, {}).get(UNCLEAN) == "true"
        for p in topic.partitions:
            if len(p.replicas) < 2 or any(b != broker and _serves(cluster, b, p.offline) for b in p.isr):
                continue
            if broker is None or broker in (p.replicas if unclean else p.isr or p.replicas):
                partitions.append(partition_key(topic, p))
    return partitions


def _serves(cluster: KafkaView, broker: int, offline: Collection[int]) -> bool:
    return broker not in offline and not cluster.is_down(broker)


def _metadata_losses(cluster: KafkaView, instance: Instance, run: HostOutput) -> Iterator[Loss]:
    quorum = cluster.state.quorum
    if quorum is not None and quorum.leader_id not in (None, cluster.node_ids.get(instance.name)):
        return
    settings = instance.settings
    dirs = (settings.metadata_dir,) if settings.metadata_dir else settings.data_dirs
    segments = ("find", "-L", *(f"{path}/{METADATA_LOG}" for path in dirs), "-name", "*.log", "-size", "+0")
    if not dirs or not run(segments):
        yield _loss(f"the metadata log ({_not_found(instance, dirs)})", "metadata records")


def _not_found(instance: Instance, dirs: Sequence[str]) -> str:
    if not dirs:
        return f"the disk of {short_name(instance.name)} may be empty: the inventory has no data_dirs"
    return f"logs not found on {short_name(instance.name)} in {', '.join(dirs)}"


def _loss(name: str, unit: str) -> Loss:
    return Loss(object=name, kind="deleted", amount=None, unit=unit, rule=RULE)
