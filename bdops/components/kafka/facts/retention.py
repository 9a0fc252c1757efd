"""Identify the changes of settings that let Kafka delete records."""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping

POLICY, TIERED = "cleanup.policy", "remote.storage.enable"
LIMITS = ("retention.ms", "retention.bytes")
COMPACTION_LIMITS = ("min.compaction.lag.ms", "delete.retention.ms")
BROKER_DEFAULTS = {key: f"log.{key}" for key in (POLICY, *LIMITS)} | {
    key: f"log.cleaner.{key}" for key in COMPACTION_LIMITS
}
"""The name of each topic setting as a broker default."""
KEYS = frozenset((TIERED, *BROKER_DEFAULTS, *BROKER_DEFAULTS.values()))
"""All settings that can delete records."""


def keeps_less(wanted: Mapping[str, str | None], effective: Mapping[str, str]) -> Iterator[str]:
    """Yield the keys of `wanted` that may delete records that are kept now.

    None stands for an unknown broker default.
    """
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
    """Return whether changing one setting may delete records, whatever the others are. None is an unknown default."""
    key = next((name for name, default in BROKER_DEFAULTS.items() if default == key), key)
    return any(keeps_less({key: wanted}, {POLICY: "compact,delete", key: now or ""}))


def _limit(value: str | None) -> float:
    """Parse a limit. Both -1 and an unknown value count as unlimited."""
    return int(value) if value is not None and value.strip().isdigit() else math.inf
