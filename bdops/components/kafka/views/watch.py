"""The Kafka lists of `bdops watch`, and the attributes that `bdops changes` compares."""

from __future__ import annotations

from collections.abc import Iterator

from bdops.components.kafka.facts.cluster import instance_names
from bdops.components.kafka.state import KafkaState, split_partition
from bdops.components.kafka.views import lists
from bdops.core.units import plural
from bdops.diagnosis.attributes import SETTING, Attributes, ChangeTracking
from bdops.plugin.listing import Listing, Values


def _holders(state: KafkaState, row: Values) -> list[str | None]:
    names = instance_names(state)
    return [names.get(broker) for broker in row["replicas"]]


def _on_host(state: KafkaState, host: str) -> list[str]:
    return [server.name for server in state.expected or () if server.host == host]


LISTS: tuple[Listing[KafkaState], ...] = (
    Listing("brokers", lists.status, servers=lambda state, row: _on_host(state, row["server"])),
    Listing("topics", lists.topics, opens="partitions"),
    Listing("partitions", lists.partitions, servers=_holders, within=lambda row: split_partition(row["partition"])[0]),
    Listing("groups", lists.groups, servers=lambda state, row: [instance_names(state).get(row["coordinator"])]),
    Listing(
        "log-dirs",
        lists.log_dirs,
        key=lambda row: f"{row['broker']}:{row['path']}",
        servers=lambda state, row: _on_host(state, row["broker"]),
    ),
)


def _attributes(state: KafkaState) -> Iterator[Attributes]:
    if state.topics is not None:
        # Use the lowest replica count, because a partition has more during a reassignment.
        shapes = {
            t.name: f"{plural(len(t.partitions), 'partition')}, "
            + plural(min((len(p.replicas) for p in t.partitions), default=0), "replica")
            for t in state.topics
        }
        yield Attributes("topic", "", shapes)
    for topic, values in (state.topic_configs or {}).items():
        yield Attributes(SETTING, f"topic {topic}", values)
    for broker, values in (state.broker_configs or {}).items():
        yield Attributes(SETTING, f"broker {broker}" if broker else "all brokers", values)


CHANGE_TRACKING: ChangeTracking[KafkaState] = ChangeTracking(
    attributes=_attributes,
    not_compared="bdops compares only the settings that its checks read, and retention. "
    "`bdops kafka snapshot diff` compares all settings, ACLs and quotas",
)
