"""What helps a group whose committed offsets are not in the log."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.components.kafka.facts.lag import Condition, GroupLag
from bdops.components.kafka.facts.tool_commands import reset_offsets
from bdops.components.kafka.state import split_partition


def hint_of_outside(lags: Sequence[GroupLag]) -> str | None:
    """Offsets beyond the end come first: once the log has grown past them, records are skipped and nothing shows it."""
    consumed = [(g.group.name, p) for g in lags for p in g.notable if p.condition is not Condition.LEFT]
    if beyond := [(group, p.partition) for group, p in consumed if p.beyond]:
        return (
            "the log has lost records (a crash, an unclean election), the topic was made anew, or the offsets are from "
            "another cluster. New records may be skipped: tell the application's owner.\n"
            f"If it stays so, stop the group, then {_reset(beyond)}: it reads all that is there, perhaps again. With "
            "`--to latest` it skips that"
        )
    if deleted := [(group, p.partition) for group, p in consumed if p.deleted]:
        return (
            "tell the application's owner what was missed. Raise `retention.ms` or `retention.bytes` of the topic, or "
            "the consumer's speed.\n"
            f"To read what is left, stop the group, then {_reset(deleted)}"
        )
    return None


def _reset(found: Sequence[tuple[str, str]]) -> str:
    """For the first group and topic, and only the partitions that are outside: the others keep their place."""
    group, (topic, _) = found[0][0], split_partition(found[0][1])
    parts = [split_partition(partition) for name, partition in found if name == group]
    numbers = (number for of, number in parts if of == topic)
    return f"`{reset_offsets(group, topic, numbers, 'earliest', '--dry-run')}`"
