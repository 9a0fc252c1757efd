"""Declare what each step of a restore overwrites or deletes."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from bdops.components.kafka.facts.min_isr import is_capped
from bdops.components.kafka.facts.topic_ids import Ids
from bdops.components.kafka.operations.offsets.losses import committed_offsets, replaced_offsets
from bdops.components.kafka.operations.topics.collect import live_topics
from bdops.components.kafka.operations.topics.difference import LiveTopic
from bdops.components.kafka.operations.topics.losses import (
    MEASURE_S,
    deleted_topics,
    expired_records,
    unclean_elections,
)
from bdops.components.kafka.operations.topics.plan import CHANGE, Change, change_obstacles
from bdops.components.kafka.operations.topics.readers import readers_by_topic
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.components.kafka.snapshots.content import acl_text, quota_text
from bdops.components.kafka.snapshots.repository import Restoring
from bdops.components.kafka.snapshots.restore import DELETES_RECORDS_AT, MIN_ISR, TOPIC, resource_label
from bdops.core.loss import Loss, LossQuery
from bdops.core.model import Deployment
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.snapshots.arguments import SnapshotArgs
from bdops.snapshots.record import CREATE

_RESTORE = "restore"
"""A restore deletes records only where `--delete` names them, so the command announces that loss."""


def restore_losses(deployment: Deployment, query: LossQuery) -> Iterator[Loss]:
    """Yield the losses of one step. Steps that only create something have none."""
    work, recovery = step_arguments(query.step, Restoring), _recovery(query)
    if work.kind == "delete-topics":
        yield from deleted_topics(deployment, work.items, announced_by=_RESTORE)
        yield from _interrupted_readers(deployment, work.items)
    elif work.kind == "delete-acls":
        for acl in work.items:
            yield Loss(object=f"ACL {acl_text(acl)}", kind="deleted", amount=1, unit="ACLs", recovery=recovery)
    elif work.kind == "offsets":
        group = work.items["group"]
        committed = committed_offsets(deployment, group)
        yield from replaced_offsets(group, committed, work.items["offsets"], work.items["previous"], recovery)
    elif work.kind == "quotas":
        for quota in work.items:
            yield from _overwritten(f"quota of {quota_text(quota['entity'])}", quota["previous"], recovery)
    elif work.kind == "add-partitions":
        yield from _risks(deployment, [Change(topic=name, partitions=body["to"]) for name, body in work.items.items()])
    elif work.kind == "configs":
        minimums = (r for r in work.items if r["type"] == TOPIC and r["changes"].get(MIN_ISR))
        yield from _risks(
            deployment, [Change(topic=r["name"], settings={MIN_ISR: r["changes"][MIN_ISR]}) for r in minimums]
        )
        for resource in work.items:
            label = resource_label(resource["type"], resource["name"])
            yield from _overwritten(f"configuration {label}", resource["previous"], recovery)
            yield from _expired(deployment, resource, label)
            topic = resource["name"] if resource["type"] == TOPIC else None
            yield from unclean_elections(deployment, topic, resource["changes"])


def _risks(deployment: Deployment, changes: Sequence[Change]) -> Iterator[Loss]:
    if not changes:
        return
    names = [change.topic for change in changes]
    with opened_brokers(deployment, MEASURE_S) as brokers:
        live = live_topics(brokers, names, time.monotonic() + request_timeout(MEASURE_S), counted=names)
        capped = is_capped(connection.release for connection in brokers.connections.values())
    for change in changes:
        if change.topic in live:
            yield from topic_risks(change, live[change.topic], capped=capped)


def topic_risks(change: Change, topic: LiveTopic, *, capped: bool) -> Iterator[Loss]:
    """Yield as losses what the gate of `topics apply` would refuse about the same change."""
    current = replace(change, id=topic.id, previous={key: topic.settings.get(key) for key in change.settings})
    rules = {reason.rule for reason in change_obstacles(CHANGE, current, topic, capped=capped)}
    if (rule := "KAFKA_TOPIC_KEYS") in rules:
        name = f"partitioning of compacted topic {change.topic}"
        yield Loss(object=name, kind="overwritten", amount=None, unit="keys", rule=rule)
    if (rule := "KAFKA_TOPIC_MIN_ISR") in rules:
        name = f"writes with acks=all to topic {change.topic}"
        yield Loss(object=name, kind="terminated", amount=None, unit="writes", rule=rule)


def _recovery(query: LossQuery) -> str:
    saving = next((step for step in query.job if CREATE in step.acts), None)
    if saving is None:
        return "the job's journal has the previous values"
    return f"restore snapshot {step_arguments(saving, SnapshotArgs).id}"


def _overwritten(name: str, previous: Mapping[str, object], recovery: str) -> Iterator[Loss]:
    if count := sum(value is not None for value in previous.values()):
        yield Loss(object=name, kind="overwritten", amount=count, unit="settings", recovery=recovery)


def _expired(deployment: Deployment, resource: Mapping[str, Any], label: str) -> Iterator[Loss]:
    """Yield the records that restored settings expire. The loss is announced only if `--delete records=` named it."""
    planned_at_ms = resource.get(DELETES_RECORDS_AT)
    announced_by = () if planned_at_ms is None else (_RESTORE,)
    if resource["type"] == TOPIC:
        for loss in expired_records(deployment, resource["name"], resource["changes"], planned_at_ms or 0):
            yield replace(loss, announced_by=announced_by)
    elif announced_by:
        name = f"topics that use the defaults of {label}"
        yield Loss(object=name, kind="deleted", amount=None, unit="records", announced_by=announced_by)


def _interrupted_readers(deployment: Deployment, topics: Ids) -> Iterator[Loss]:
    with opened_brokers(deployment, MEASURE_S) as brokers:
        readers, error = readers_by_topic(brokers, time.monotonic() + request_timeout(MEASURE_S))
    for topic in topics:
        if groups := readers.get(topic, ()):
            name, amount = f"readers of topic {topic} ({', '.join(groups)})", len(groups)
            yield Loss(object=name, kind="terminated", amount=amount, unit="groups", rule="KAFKA_TOPIC_IN_USE")
        elif error:
            name = f"readers of topic {topic}"
            yield Loss(object=name, kind="terminated", amount=None, unit="groups", rule="KAFKA_TOPIC_IN_USE")
