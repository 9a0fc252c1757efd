"""Stop rules for brokers whose metadata disagrees with the controllers."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.kafka.facts.cluster import short_name
from bdops.components.kafka.facts.log_dirs import has_lost_metadata
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.facts.upgrades import split_by_kraft
from bdops.core.gate import Obstacle, Permission


def describe_starting(cluster: KafkaView, name: str) -> str:
    """Explain why a server that has a process but does not serve should be left alone."""
    node_id = cluster.node_ids.get(name)
    follows = None if node_id is None else cluster.follows(node_id)
    idle = f"is not serving ({cluster.describe_problem(name)})"
    if follows is False and node_id is not None:
        lag = cluster.describe_lag(node_id)
        return (
            f"it {idle} and is {lag}. If its log is growing, wait for it to start. Otherwise it hangs, so "
            f"accept this risk"
        )
    fetches = "fetches the metadata log and " if follows else ""
    return f"it {fetches}{idle}: it is starting, recovering its logs or shutting down"


def lost_metadata_obstacles(cluster: KafkaView, alive: frozenset[str]) -> Iterator[Obstacle]:
    """Block stops while metadata is lost. A KRaft broker sets aside the logs of unknown topics when it starts."""
    apart = frozenset(split_by_kraft(cluster.state))
    if apart and (affected := alive - apart):
        yield Obstacle(
            rule="KAFKA_METADATA_LOST",
            object=", ".join(sorted(map(short_name, apart))),
            harm="it follows other controllers that do not know the topics, and a broker that joins them loses "
            "its data. Run `bdops docs KAFKA_UPGRADE_UNFINISHED` first",
            verdict=Permission.WAIT,
            instances=affected,
            acceptable=True,
        )
    elif alive and has_lost_metadata(cluster.state):
        yield Obstacle(
            rule="KAFKA_METADATA_LOST",
            object="the topics",
            harm="the cluster has lost their metadata, and a restarted broker may discard their logs. Run "
            "`bdops docs KAFKA_LOG_LEFT` first",
            verdict=Permission.REFUSE,
            instances=alive,
            acceptable=True,
        )
