"""Suggested commands that several checks and plans share."""

from __future__ import annotations

from collections.abc import Iterable

from bdops.core.shell import command


def alter_topic(topic: str, settings: str) -> str:
    """Return the command that sets `key=value,...` on a topic."""
    return command("kafka-configs.sh --alter --entity-type topics --entity-name", topic, "--add-config", settings)


def set_replication(factor: int, *topics: str) -> str:
    """Return the command that changes the replication factor of the topics."""
    return command("bdops kafka set-replication", factor, *(word for topic in topics for word in ("--topic", topic)))


def reset_offsets(group: str, topic: str, partitions: Iterable[int], to: str, *options: str) -> str:
    """Return the command that resets a group's offsets in some partitions of a topic."""
    words = ("--topic", f"{topic}:{','.join(map(str, partitions))}", "--to", to, *options)
    # A client chooses its group's name, which may look like an option.
    return command("bdops kafka reset-offsets", *((*words, "--", group) if group.startswith("-") else (group, *words)))
