"""The rules of the gate before an index is closed or deleted. Apart from the steps, which load the client."""

from __future__ import annotations

from collections.abc import Mapping

from bdops.core.gate import Permission, Reason

RULES: Mapping[str, str] = {
    "ES_INDEX_READING": "a reading that tells whether the index may be closed or deleted is missing",
    "ES_INDEX_PROTECTED": "it is a system index or a write index, or a policy manages it and it was not named",
    "ES_INDEX_WRITTEN": "it was chosen by its newest document, and has got a newer one since",
    "ES_INDEX_CHOICE": "it was chosen by its aliases and has others now, or with `--ahead` and is not ahead any more",
    "ES_INDEX_NO_SNAPSHOT": "with `--only-in-snapshot`: its snapshot is gone, unreadable, or older than its last write",
    "ES_INDEX_ALIAS": "it shares an alias with an index that stays open, and searches of the alias would fail",
    "ES_INDEX_FOREIGN_FILES": "with `--over PERCENT`: files that are not shards keep the disks over the limit",
    "ES_INDEX_SNAPSHOT_RUNS": "a snapshot of it is being taken",
}
"""Every rule, with its meaning."""


def reason(rule: str, index: str, harm: str, verdict: Permission = Permission.REFUSE) -> Reason:
    """One of RULES, about one index."""
    return Reason(rule=rule, verdict=verdict, objects=(index,), harm=harm)
