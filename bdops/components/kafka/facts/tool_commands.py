"""Suggested commands that checks and plans share."""

from __future__ import annotations

from collections.abc import Iterable

from bdops.core.shell import command


def set_replication(factor: int, *topics: str) -> str:
    """Return the command that changes the replication factor of the topics."""
    return command("bdops kafka set-replication", factor, *(word for topic in topics for word in ("--topic", topic)))


def reset_offsets_arguments(group: str, topic: str, partitions: Iterable[int], to: str, *options: str) -> list[str]:
    """Return the arguments of `bdops kafka reset-offsets` for some partitions of a topic."""
    words = ["--topic", f"{topic}:{','.join(map(str, partitions))}", "--to", to, *options]
    # A client chooses its group's name, which may look like an option.
    return [*words, "--", group] if group.startswith("-") else [group, *words]
