"""Which changes of a topic's settings let Kafka delete records. Pure."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping

POLICY, TIERED = "cleanup.policy", "remote.storage.enable"
LIMITS = ("retention.ms", "retention.bytes")
COMPACTION_LIMITS = ("min.compaction.lag.ms", "delete.retention.ms")
OF_BROKERS = {key: f"log.{key}" for key in (POLICY, *LIMITS)} | {key: f"log.cleaner.{key}" for key in COMPACTION_LIMITS}
"""What a topic's setting is called as a default of the brokers."""
KEYS = frozenset((TIERED, *OF_BROKERS, *OF_BROKERS.values()))
"""All settings that can delete records."""


def keeps_less(wanted: Mapping[str, str | None], effective: Mapping[str, str]) -> Iterator[str]:
    """The keys of `wanted` by which records may go that are kept now. None is the brokers' default: not known."""
    before = {word.strip() for word in effective.get(POLICY, "delete").split(",")}
    policy = wanted.get(POLICY, ",".join(before))
    after = {"delete", "compact"} if policy is None else {word.strip() for word in policy.split(",")}
    if after - before - {""}:
        yield POLICY
    if TIERED in wanted and effective.get(TIERED) == "true" and str(wanted[TIERED]).lower() != "true":
        yield TIERED
    for key in (*(LIMITS if "delete" in after else ()), *(COMPACTION_LIMITS if "compact" in after else ())):
        if key in wanted and (wanted[key] is None or _limit(wanted[key]) < _limit(effective.get(key))):
            yield key


def may_delete(key: str, now: str | None, wanted: str | None) -> bool:
    """Of one setting of a topic or a broker, whatever the others are. None is a default that is not known."""
    key = next((name for name, default in OF_BROKERS.items() if default == key), key)
    return any(keeps_less({key: wanted}, {POLICY: "compact,delete", key: now or ""}))


def _limit(value: str | None) -> float:
    """-1 is no limit; so is what is not known."""
    return int(value) if value is not None and value.strip().isdigit() else math.inf
