"""Which groups are reading each topic: consumer, share and streams groups with members."""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Iterator
from functools import partial
from typing import Any

from bdops.collect.parallel import read_all
from bdops.components.kafka.client import groups as group_queries
from bdops.components.kafka.client.connection import Connection, raise_for
from bdops.components.kafka.client.messages import ShareGroupDescribeRequest, StreamsGroupDescribeRequest
from bdops.components.kafka.snapshots.collect import Brokers
from bdops.components.kafka.state import Group, split_partition
from bdops.core.units import format_list

_GROUP_ID_NOT_FOUND = 69


def readers_by_topic(brokers: Brokers, deadline: float) -> tuple[dict[str, list[str]], str]:
    """Return the names of the active groups by topic, and why some may be missing ("" if none is).

    A group reads a topic if it has offsets of it, or if a member subscribes to it. Share groups commit no offsets.
    """
    committed, error = brokers.groups(deadline)
    tasks = {
        f"broker {number}": partial(_subscriptions, connection, number, deadline)
        for number, connection in brokers.connections.items()
    }
    results = read_all(tasks, timeout_s=max(0.1, deadline - time.monotonic()))
    pairs = {(split_partition(p)[0], g.name) for g, offsets in committed.items() if g.has_members for p in offsets}
    readers = defaultdict(list)
    for topic, group in sorted(pairs.union(*results.values.values())):
        readers[topic].append(group)
    return dict(readers), error or format_list((f"{broker}: {reason}" for broker, reason in results.unread.items()), 2)


def _subscriptions(connection: Connection, broker: int, deadline: float) -> set[tuple[str, str]]:
    """Return the pairs of topic and group for the active groups that this broker coordinates."""
    groups = group_queries.list_groups(connection, broker, deadline, with_share=True)
    return {(topic, g.name) for g in groups if g.has_members for topic in _subscribed_topics(connection, g, deadline)}


def _subscribed_topics(connection: Connection, group: Group, deadline: float) -> Iterator[str]:
    if group.type == "share":
        for described in _describe(connection, ShareGroupDescribeRequest(group_ids=[group.name]), deadline):
            yield from (topic for member in described.members for topic in member.subscribed_topic_names)
    elif group.type == "streams":
        for described in _describe(connection, StreamsGroupDescribeRequest(group_ids=[group.name]), deadline):
            yield from _topology_topics(described.topology)
    else:
        for member in group_queries.fetch_members(connection, group, deadline) or ():
            yield from member.topics or ()
            yield from (split_partition(partition)[0] for partition in member.partitions or ())


def _describe(connection: Connection, request: Any, deadline: float) -> list[Any]:
    groups = [g for g in connection.call(request, deadline=deadline).groups if g.error_code != _GROUP_ID_NOT_FOUND]
    for group in groups:
        name = f"group {group.group_id}"
        raise_for(group.error_code, group.error_message, f"describe {name}", needs=f"Describe on {name}")
    return groups


def _topology_topics(topology: Any) -> Iterator[str]:
    """Yield the sources of a streams application, and its repartition and changelog topics."""
    for part in (topology.subtopologies or ()) if topology else ():
        yield from (*part.source_topics, *part.repartition_sink_topics)
        yield from (topic.name for topic in (*part.state_changelog_topics, *part.repartition_source_topics))
