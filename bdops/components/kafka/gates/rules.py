"""The gate rules of the operations. They are separate so that a check can load them without the client library."""

from __future__ import annotations

from collections.abc import Mapping

RULES: Mapping[str, str] = {
    "KAFKA_GROUP_AT_WORK": "the group's clients are running, or it has committed new offsets since planning",
    "KAFKA_TOPIC_CHANGED": "the topic was created, deleted or changed since planning",
    "KAFKA_TOPIC_RETENTION": "a new setting lets Kafka delete records that it keeps now",
    "KAFKA_TOPIC_MIN_ISR": "the new min.insync.replicas exceeds the in-sync replicas, so writes with acks=all would "
    "fail",
    "KAFKA_TOPIC_KEYS": "a compacted topic gets more partitions, so old values of a key remain in another partition",
    "KAFKA_TOPIC_IN_USE": "the topic to delete has readers or writes from the last hour, or this is unknown",
    "KAFKA_SETTINGS_LOCKOUT": "a TLS or SASL setting, or a lower connection limit, may reject clients and bdops",
    "KAFKA_SETTINGS_VOTERS": "a rollout of controller.quorum.voters can give the quorum two majorities",
    "KAFKA_SETTINGS_UNVERIFIED": "a broker does not respond, so a change of settings cannot be evaluated or read back "
    "there",
    "KAFKA_ACL_OWN_USER": "a change of ACLs takes a permission from bdops' own user",
    "KAFKA_ACL_BROKER_USER": "a change of ACLs takes a permission from a user that may be the brokers'",
    "KAFKA_ACL_DEFAULT": "`allow.everyone.if.no.acl.found` is set, and a resource gets its first ACL or loses its last",
    "KAFKA_QUOTA_CHANGED": "the quota was changed since planning",
    "KAFKA_VOTERS_UNREAD": "the metadata quorum has no leader, or no broker can reach it",
    "KAFKA_VOTERS_CHANGED": "another directory has become the controller's voter since planning",
    "KAFKA_VOTERS_JOINER": "the new voter is not running, or has not caught up with the metadata log",
    "KAFKA_VOTERS_MAJORITY": "the voters in sync are no majority, before or after the change",
    "KAFKA_VOTERS_NO_SPARE": "the quorum would lose its last spare voter, or keep only one voter",
    "KAFKA_TRANSACTION_ALIVE": "a coordinator knows the transaction and will end it, or not all coordinators respond",
    "KAFKA_TRANSACTION_YOUNG": "the transaction had writes in the last 15 minutes, so its producer may still be "
    "running",
    "KAFKA_EMPTY_DISK": "a server that may become leader has no logs in `data_dirs` or `metadata_dir`, so the others "
    "would discard theirs",
    "KAFKA_ELECTION_UNREAD": "the partitions or the controller cannot be read before an unclean election",
    "KAFKA_ELECTION_RETURNS": "a broker with a missing replica is starting, which may avoid the loss",
    "KAFKA_ELECTION_EPOCH": "the partition may have had a leader since planning, so the loss may be larger",
    "KAFKA_ELECTION_REPLICAS": "the replicas differ from the plan: one has returned or is gone, or they are being "
    "reassigned",
}
"""The meaning of each rule, for the documentation."""
