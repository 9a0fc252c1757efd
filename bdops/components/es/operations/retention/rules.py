"""The safety rules for closing and deleting indices. They are separate from the steps, which import the client."""

from __future__ import annotations

from collections.abc import Mapping

from bdops.core.gate import Permission, Reason

RULES: Mapping[str, str] = {
    "ES_INDEX_READING": "data that decides whether the index may be closed or deleted could not be collected",
    "ES_INDEX_PROTECTED": "it is a system index or a write index, or a policy manages it and it was not named",
    "ES_INDEX_WRITTEN": "it was selected by its newest document, and has received a newer one since",
    "ES_INDEX_CHOICE": "it was selected by aliases that have changed, or by `--ahead` and is no longer ahead",
    "ES_INDEX_NO_SNAPSHOT": "with `--only-in-snapshot`: its snapshot is gone, unreadable, or older than its last write",
    "ES_INDEX_ALIAS": "it shares an alias with an index that stays open, and searches of the alias would fail",
    "ES_INDEX_FOREIGN_FILES": "with `--over PERCENT`: files that are not shards keep the disks over the limit",
    "ES_INDEX_SNAPSHOT_RUNS": "a snapshot of it is running",
}


def reason(rule: str, index: str, harm: str, verdict: Permission = Permission.REFUSE) -> Reason:

    return Reason(rule=rule, verdict=verdict, objects=(index,), harm=harm)
