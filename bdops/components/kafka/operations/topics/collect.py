"""Topics of a live cluster, with their settings. They are asked for by name: a user may see only their own."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import TYPE_CHECKING, Any

from bdops.components.kafka.client import queries
from bdops.components.kafka.operations.offsets.commit import logs
from bdops.components.kafka.operations.topics.difference import WRITTEN_WITHIN_S, Live, diff_report
from bdops.components.kafka.operations.topics.file import Wanted, is_internal
from bdops.components.kafka.snapshots.collect import Brokers, opened_brokers
from bdops.components.kafka.snapshots.queries import topic_id, topic_settings
from bdops.components.kafka.snapshots.restore import lasting
from bdops.components.kafka.state import partition_name
from bdops.core.patterns import matcher
from bdops.errors import BdopsError, NotAuthorised, UsageError

if TYPE_CHECKING:
    from bdops.core.model import Deployment
    from bdops.core.report import Report


def exported(deployment: Deployment, pattern: str | None, timeout_s: float) -> dict[str, Wanted]:
    """The topics like a pattern (None: all), without Kafka's own. Raises NotAuthorised when some may be hidden."""
    deadline = time.monotonic() + timeout_s
    with opened_brokers(deployment, timeout_s) as brokers:
        names = _all_names(brokers, deadline)
        names = list(filter(matcher(pattern, names), names))
        if pattern and not names:
            raise UsageError(f"--topic {pattern}: there is no such topic", hint="bdops kafka topics")
        return {name: live.as_wanted() for name, live in live_topics(brokers, names, deadline).items()}


def diff(deployment: Deployment, wanted: Mapping[str, Wanted], timeout_s: float, *, whole: bool) -> Report:
    """See `diff_report`. Raises NotAuthorised for a topic of the file that is hidden: it may be there."""
    deadline = time.monotonic() + timeout_s
    with opened_brokers(deployment, timeout_s) as brokers:
        live = live_topics(brokers, wanted, deadline)
        try:
            others = [name for name in _all_names(brokers, deadline) if name not in wanted]
        except NotAuthorised:
            others = None
    return diff_report(wanted, live, others, whole=whole)


def _all_names(brokers: Brokers, deadline: float) -> list[str]:
    found = brokers.any(queries.all_topics, deadline)
    return sorted(t.name for t in found if not t.is_internal and not is_internal(t.name))


def live_topics(
    brokers: Brokers, names: Collection[str], deadline: float, *, counted: Collection[str] = ()
) -> dict[str, Live]:
    """Those of these topics that are there; `counted` ones with their records. Raises NotAuthorised, Unreachable."""
    told = brokers.any(lambda c, d: queries.named_topics(c, names, d), deadline)
    settings = brokers.any(lambda c, d: topic_settings(c, [t.name for t in told], d), deadline)
    # A replica that is being added is not in sync: where all are, the controller need not be asked.
    lacking = any(len(p.isr_nodes) < len(p.replica_nodes) for t in told for p in t.partitions)
    leaving = _leaving(brokers, deadline) if lacking else {}
    found = {}
    for topic in (t for t in told if t.name in settings):
        partitions = [queries.parse_partition(p) for p in topic.partitions]
        copies = Counter(len(p.replicas) - leaving.get(partition_name(topic.name, p.id), 0) for p in partitions)
        own, effective = settings[topic.name]
        found[topic.name] = Live(
            id=topic_id(topic.topic_id),
            partitions=len(partitions),
            replicas=tuple(n for n, _ in copies.most_common()),
            in_sync=min(len(p.isr) for p in partitions),
            settings=lasting(own),
            effective=effective,
        )
    return found | _counted(brokers, found, [t for t in told if t.name in counted and t.name in found], deadline)


def _leaving(brokers: Brokers, deadline: float) -> dict[str, int]:
    """How many replicas each partition that is being moved has only until that is done."""
    try:
        return {r.partition: len(r.removing) for r in brokers.controller(queries.reassignments, deadline)}
    except BdopsError:
        # Old brokers and services do not tell, and not every user may ask.
        return {}


def _counted(brokers: Brokers, live: Mapping[str, Live], told: Collection[Any], deadline: float) -> dict[str, Live]:
    """These topics with what their logs hold, where all their leaders tell."""
    in_order = {t.name: sorted(t.partitions, key=lambda p: p.partition_index) for t in told}
    topics = {name: {"partitions": [{"leader": p.leader_id} for p in mine]} for name, mine in in_order.items()}
    names = {name: [partition_name(name, n) for n in range(len(mine))] for name, mine in in_order.items()}
    every = [p for mine in names.values() for p in mine]
    starts, ends = logs(brokers, topics, every, deadline)
    since_ms = int((time.time() - WRITTEN_WITHIN_S) * 1000)
    young = brokers.offsets_at(topics, dict.fromkeys(every, since_ms), deadline, with_none=True)
    return {
        name: replace(
            live[name],
            records=sum(ends[p] - starts[p] for p in mine),
            end=sum(ends[p] for p in mine),
            is_written=any(young[p][0] != queries.NO_RECORD for p in mine) if young.keys() >= {*mine} else None,
        )
        for name, mine in names.items()
        if all(p in starts and p in ends for p in mine)
    }
