"""What speaks against a stop where brokers and controllers do not know the same: for `gates`. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.kafka.facts.cluster import short_name
from bdops.components.kafka.facts.log_dirs import has_lost_metadata
from bdops.components.kafka.facts.servers import KafkaView
from bdops.components.kafka.facts.upgrades import split_by_kraft
from bdops.core.gate import Obstacle, Permission


def why_starting(cluster: KafkaView, name: str) -> str:
    """Why a server is not disturbed that has a process and does not serve."""
    number = cluster.node_ids.get(name)
    follows = None if number is None else cluster.follows(number)
    idle = f"does not serve ({cluster.describe_problem(name)})"
    if follows is False and number is not None:
        lag = cluster.describe_lag(number)
        return f"it {idle}, and is {lag}. If its log grows, it is starting: wait. If not, it hangs: accept this"
    fetches = "fetches the metadata log and " if follows else ""
    return f"it {fetches}{idle}: it starts, recovers its logs, or is on its way down"


def forgotten(cluster: KafkaView, alive: frozenset[str]) -> Iterator[Obstacle]:
    """While a broker runs, its logs stay as they are. One that starts with KRaft renames those that nobody knows."""
    apart = frozenset(split_by_kraft(cluster.state))
    if apart and (hit := alive - apart):
        yield Obstacle(
            rule="KAFKA_METADATA_LOST",
            object=", ".join(sorted(map(short_name, apart))),
            harm="it follows other controllers, which do not know the topics: a broker that goes there too loses them. "
            "`bdops kafka check` (KAFKA_UPGRADE_UNFINISHED) says what to do first",
            verdict=Permission.WAIT,
            instances=hit,
            acceptable=True,
        )
    elif alive and has_lost_metadata(cluster.state):
        yield Obstacle(
            rule="KAFKA_METADATA_LOST",
            object="the topics",
            harm="the cluster does not know them any more, and the brokers have their logs: one that starts may put "
            "them aside. `bdops kafka check` (KAFKA_LOG_LEFT) says what to do first",
            verdict=Permission.REFUSE,
            instances=alive,
            acceptable=True,
        )
