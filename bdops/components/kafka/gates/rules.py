"""The rules of the gates of `operations`. They stand apart, as a check loads them and no client library."""

from __future__ import annotations

from collections.abc import Mapping

RULES: Mapping[str, str] = {
    "KAFKA_GROUP_AT_WORK": "the group's clients still run, or it has committed other offsets since the plan was made",
    "KAFKA_TOPIC_CHANGED": "somebody else has made, deleted or changed the topic since the plan was made",
    "KAFKA_TOPIC_RETENTION": "a new setting lets Kafka delete records that it keeps now",
    "KAFKA_TOPIC_MIN_ISR": "the new min.insync.replicas is more than the replicas in sync: writes with acks=all fail",
    "KAFKA_TOPIC_KEYS": "a compacted topic gets more partitions: old values of a key stay in another partition",
    "KAFKA_TOPIC_IN_USE": "the topic that is to be deleted is read or was written to in the last hour, or may be",
    "KAFKA_TRANSACTION_ALIVE": "a coordinator knows the transaction and will end it, or not all coordinators answer",
    "KAFKA_TRANSACTION_YOUNG": "the transaction was written to in the last 15 minutes: its producer may still run",
    "KAFKA_EMPTY_DISK": "a server that may lead has no logs in `data_dirs` or `metadata_dir`: others would drop theirs",
    "KAFKA_ELECTION_UNREAD": "the partitions or the controller cannot be read before an election that loses records",
    "KAFKA_ELECTION_RETURNS": "a broker with a missing replica is starting: with it, perhaps nothing is lost",
    "KAFKA_ELECTION_EPOCH": "the partition may have had a leader since the plan: the loss may not be the named one",
    "KAFKA_ELECTION_REPLICAS": "the replicas are not as planned: one is back or gone, or they are being moved",
}
"""Every rule that these gates can name, with its meaning."""
