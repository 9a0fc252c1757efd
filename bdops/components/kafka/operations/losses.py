"""What each Kafka action destroys or overwrites, measured on the live cluster."""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Iterator, Mapping
from functools import partial

from bdops.components.kafka.client import queries
from bdops.components.kafka.operations import restart
from bdops.components.kafka.operations.access import apply as access
from bdops.components.kafka.operations.access.plan import CHANGE_ACLS, CHANGE_QUOTA
from bdops.components.kafka.operations.elections.plan import ELECT_EMPTY, ELECT_STALE, Election
from bdops.components.kafka.operations.offsets import losses as offset_losses
from bdops.components.kafka.operations.offsets import plan as offsets
from bdops.components.kafka.operations.reassign import dirs, execute
from bdops.components.kafka.operations.reassign.moves import Batch
from bdops.components.kafka.operations.reassign.targets import FORMER_EMPTY, UNREGISTER
from bdops.components.kafka.operations.settings.reload_tls import RELOAD_TLS
from bdops.components.kafka.operations.topics import losses as topic_losses
from bdops.components.kafka.operations.topics import plan as topics
from bdops.components.kafka.operations.transactions.find import Search
from bdops.components.kafka.operations.transactions.plan import ABORT, Abort
from bdops.components.kafka.operations.voters.plan import ADD_VOTER, REMOVE_VOTER
from bdops.components.kafka.snapshots.collect import opened_brokers
from bdops.components.kafka.snapshots.losses import restore_losses
from bdops.components.kafka.state import split_partition
from bdops.core.loss import Destroys, Effect, Loss, LossQuery, NoLoss
from bdops.core.model import Deployment
from bdops.core.plan import EMPTY
from bdops.core.step_arguments import step_arguments
from bdops.core.timeouts import request_timeout
from bdops.snapshots.effects import SNAPSHOT_EFFECTS
from bdops.snapshots.record import RESTORE

MEASURE_S = 60.0

_ELECTS = NoLoss("only in-sync replicas are elected")
_THROTTLES = NoLoss("the previous throttle is recorded and restored")
_WAITS = NoLoss("it only waits until the broker holds no replica")


def effects(deployment: Deployment) -> Mapping[str, Effect]:
    """Return the effect of every action."""
    election = Destroys("records that only the lost replicas have", partial(_unclean_election, deployment))
    return {
        **dict.fromkeys((restart.MOVE_LEADERS, restart.MOVE_AWAY, restart.ELECT_PREFERRED, restart.ELECT), _ELECTS),
        **dict.fromkeys((execute.THROTTLE, execute.UNTHROTTLE, dirs.THROTTLE_DIRS, dirs.UNTHROTTLE_DIRS), _THROTTLES),
        **dict.fromkeys((EMPTY, FORMER_EMPTY), _WAITS),
        **dict.fromkeys((ELECT_STALE, ELECT_EMPTY), election),
        execute.MOVE: Destroys("replicas, if the replication factor is lowered", dropped_replicas),
        dirs.MOVE_DIRS: NoLoss("the broker deletes a log only after its copy has caught up"),
        UNREGISTER: NoLoss("the broker holds no replica, and registers again when it starts"),
        **dict.fromkeys((ADD_VOTER, REMOVE_VOTER), NoLoss("every controller keeps its metadata log")),
        RELOAD_TLS: NoLoss("open connections stay, and no file is changed"),
        offsets.RESET: Destroys("committed offsets", partial(offset_losses.reset_losses, deployment)),
        offsets.DELETE: Destroys("committed offsets", partial(offset_losses.deletion_losses, deployment)),
        ABORT: Destroys("the records of a transaction", partial(_aborted_transaction, deployment)),
        topics.CREATE: NoLoss("an existing topic is not replaced"),
        topics.CHANGE: Destroys("records that the new settings let Kafka drop", partial(_topic_change, deployment)),
        topics.DELETE: Destroys("a topic with its records", partial(_topic_deletion, deployment)),
        CHANGE_ACLS: Destroys("ACLs, and the access of clients", partial(access.acl_losses, deployment)),
        CHANGE_QUOTA: Destroys("the previous quota", access.quota_losses),
        RESTORE: Destroys("settings, quotas, ACLs, offsets and named topics", partial(restore_losses, deployment)),
        **SNAPSHOT_EFFECTS,
    }


def dropped_replicas(query: LossQuery) -> Iterator[Loss]:
    """Yield the replicas that a batch removes without a replacement. Kafka keeps one in sync, or does not finish."""
    dropped: Counter[str] = Counter()
    for partition, move in step_arguments(query.step, Batch).moves.items():
        if len(move.new) < len(move.old):
            dropped[split_partition(partition)[0]] += len(move.old) - len(move.new)
    for topic, count in sorted(dropped.items()):
        yield Loss(
            object=f"topic {topic}",
            kind="deleted",
            amount=count,
            unit="replicas",
            recovery="`bdops kafka set-replication` copies them again from the remaining replicas",
        )


def _topic_change(deployment: Deployment, query: LossQuery) -> list[Loss]:
    change = step_arguments(query.step, topics.Change)
    return [
        *topic_losses.expired_records(deployment, change.topic, change.settings, change.planned_at_ms),
        *topic_losses.unclean_elections(deployment, change.topic, change.settings),
    ]


def _topic_deletion(deployment: Deployment, query: LossQuery) -> list[Loss]:
    change = step_arguments(query.step, topics.Change)
    # `apply` deletes only the topics that `--delete` names.
    return topic_losses.deleted_topics(deployment, {change.topic: change.id}, announced_by="apply")


def _unclean_election(deployment: Deployment, query: LossQuery) -> list[Loss]:
    """Return an unknown amount while the partition has no leader: only its lost replicas know where the log ended."""
    partition = step_arguments(query.step, Election).partition
    topic, number = split_partition(partition)
    with opened_brokers(deployment, MEASURE_S) as brokers:
        described = brokers.any(
            lambda c, d: queries.named_topics(c, [topic], d), time.monotonic() + request_timeout(MEASURE_S)
        )
    if all(p.has_leader for t in queries.parse_topics(described) for p in t.partitions if p.id == number):
        return []
    announced_by = (ELECT_STALE, ELECT_EMPTY)
    return [
        Loss(object=f"partition {partition}", kind="deleted", amount=None, unit="records", announced_by=announced_by)
    ]


def _aborted_transaction(deployment: Deployment, query: LossQuery) -> list[Loss]:
    """Count the transaction itself: Kafka does not report how many records are its own."""
    abort = step_arguments(query.step, Abort)
    topic = split_partition(abort.partition)[0]
    deadline = time.monotonic() + request_timeout(MEASURE_S)
    with opened_brokers(deployment, MEASURE_S) as brokers:
        described = brokers.any(lambda c, d: queries.named_topics(c, [topic], d), deadline)
        search = Search(brokers.connections, queries.parse_topics(described), deadline)
        is_open = described and (abort.among(search.among([abort.partition])) or search.unread)
    name = f"partition {abort.partition}, producer {abort.producer}"
    return (
        [Loss(object=name, kind="terminated", amount=1, unit="transactions", announced_by=("abort",))]
        if is_open
        else []
    )
