"""Fetch topics and their settings. They are requested by name, because a user may see only some."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bdops.components.kafka.client import queries
from bdops.components.kafka.operations.offsets.commit import log_bounds
from bdops.components.kafka.operations.topics.difference import WRITTEN_WITHIN_S, LiveTopic, diff_report
from bdops.components.kafka.operations.topics.file import TopicSpec, is_internal
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.queries import topic_id, topic_settings
from bdops.components.kafka.snapshots.restore import permanent_configs
from bdops.components.kafka.state import partition_name
from bdops.core.patterns import matcher
from bdops.errors import BdopsError, NotAuthorised, UsageError

if TYPE_CHECKING:
    from bdops.core.model import Deployment
    from bdops.core.report import Report


def export_topics(deployment: Deployment, pattern: str | None, timeout_s: float) -> dict[str, TopicSpec]:
    """Return the topics that match a pattern, without internal ones. Raises NotAuthorised if some may be hidden."""
    deadline = time.monotonic() + timeout_s
    with opened_brokers(deployment, timeout_s) as brokers:
        names = _all_names(brokers, deadline)
        names = list(filter(matcher(pattern, names), names))
        if pattern and not names:
            raise UsageError(f"--topic {pattern}: there is no such topic", hint="bdops kafka topics")
        return {name: live.as_wanted() for name, live in live_topics(brokers, names, deadline).items()}


def diff(deployment: Deployment, wanted: Mapping[str, TopicSpec], timeout_s: float, *, whole: bool) -> Report:
    """Compare a file with the cluster. Raises NotAuthorised if one of its topics is hidden."""
    deadline = time.monotonic() + timeout_s
    with opened_brokers(deployment, timeout_s) as brokers:
        live = live_topics(brokers, wanted, deadline)
        try:
            others = [name for name in _all_names(brokers, deadline) if name not in wanted]
        except NotAuthorised:
            others = None
    return diff_report(wanted, live, others, whole=whole)


def _all_names(brokers: Brokers, deadline: float) -> list[str]:
    topics = brokers.any(queries.all_topics, deadline)
    return sorted(t.name for t in topics if not t.is_internal and not is_internal(t.name))


def live_topics(
    brokers: Brokers, names: Collection[str], deadline: float, *, counted: Collection[str] = ()
) -> dict[str, LiveTopic]:
    """Return those topics that exist, with record counts for the `counted` ones.

    Raises NotAuthorised or Unreachable.
    """
    metadata = brokers.any(lambda c, d: queries.named_topics(c, names, d), deadline)
    settings = brokers.any(lambda c, d: topic_settings(c, [t.name for t in metadata], d), deadline)
    # A replica that is being added is out of sync. If all are in sync, there is no reassignment to query.
    has_lagging = any(len(p.isr_nodes) < len(p.replica_nodes) for t in metadata for p in t.partitions)
    leaving = _removing_counts(brokers, deadline) if has_lagging else {}
    result = {}
    for topic in (t for t in metadata if t.name in settings):
        partitions = [queries.parse_partition(p) for p in topic.partitions]
        factors = Counter(len(p.replicas) - leaving.get(partition_name(topic.name, p.id), 0) for p in partitions)
        own, effective = settings[topic.name]
        result[topic.name] = LiveTopic(
            id=topic_id(topic.topic_id),
            partitions=len(partitions),
            replicas=tuple(n for n, _ in factors.most_common()),
            in_sync=min(len(p.isr) for p in partitions),
            settings=permanent_configs(own),
            effective=effective,
        )
    return result | _with_record_counts(
        brokers, result, [t for t in metadata if t.name in counted and t.name in result], deadline
    )


def _removing_counts(brokers: Brokers, deadline: float) -> dict[str, int]:
    """Return the number of replicas that each running reassignment will remove."""
    try:
        return {r.partition: len(r.removing) for r in brokers.controller(queries.reassignments, deadline)}
    except BdopsError:
        # Old brokers and managed services do not support this, and the user may lack permission.
        return {}


def _with_record_counts(
    brokers: Brokers, live: Mapping[str, LiveTopic], metadata: Collection[Any], deadline: float
) -> dict[str, LiveTopic]:
    """Add the record counts to the topics whose leaders all respond."""
    in_order = {t.name: sorted(t.partitions, key=lambda p: p.partition_index) for t in metadata}
    topics = {
        name: {"partitions": [{"leader": p.leader_id} for p in partitions]} for name, partitions in in_order.items()
    }
    names = {name: [partition_name(name, n) for n in range(len(partitions))] for name, partitions in in_order.items()}
    all_partitions = [p for partitions in names.values() for p in partitions]
    starts, ends = log_bounds(brokers, topics, all_partitions, deadline)
    since_ms = int((time.time() - WRITTEN_WITHIN_S) * 1000)
    recent = brokers.offsets_at(topics, dict.fromkeys(all_partitions, since_ms), deadline, with_none=True)
    return {
        name: replace(
            live[name],
            records=sum(ends[p] - starts[p] for p in partitions),
            end=sum(ends[p] for p in partitions),
            is_written=any(recent[p][0] != queries.NO_RECORD for p in partitions)
            if recent.keys() >= {*partitions}
            else None,
        )
        for name, partitions in names.items()
        if all(p in starts and p in ends for p in partitions)
    }
