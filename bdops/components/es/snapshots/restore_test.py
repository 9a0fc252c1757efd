"""Compares the indices of a restore test with the live ones, and removes them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from bdops.components.es.client.http import Node
from bdops.components.es.client.names import escape
from bdops.components.es.snapshots.indices import CALL_S, live_indices
from bdops.components.es.snapshots.restore import RenamedRestore, target_names
from bdops.core.units import format_list, plural
from bdops.errors import OperationFailed
from bdops.plugin.driver import DONE, ActionContext, Progress, pending

SAMPLE = 20
"""The number of documents per index whose source is compared."""


def clean_up(node: Node, restore: RenamedRestore) -> None:
    """Delete the indices of a restore test. No other index has their prefix."""
    for name in live_indices(node, target_names(restore).values()):
        node.calls(timeout_s=CALL_S).indices.delete(index=name, ignore_unavailable=True)


def cleaned_up(node: Node, restore: RenamedRestore) -> Progress:
    remaining = live_indices(node, target_names(restore).values())
    return pending(f"{plural(len(remaining), 'index', 'indices')} to be removed") if remaining else DONE


@dataclass
class Comparison:
    """The result of a comparison. `differ` lists documents that differ although nobody has changed them."""

    documents: int = 0
    sampled: int = 0
    same: int = 0
    changed_since: int = 0
    gone_since: int = 0
    empty: list[str] = field(default_factory=list)
    differ: list[str] = field(default_factory=list)

    def __str__(self) -> str:
        return (
            f"{self.documents:,} documents restored, {self.sampled} sampled: {self.same} the same, "
            f"{self.changed_since} changed since, {self.gone_since} deleted since, {len(self.differ)} differ"
        )


def compare(node: Node, restore: RenamedRestore, context: ActionContext) -> None:
    """Count and sample the restored documents against the live ones. Raises OperationFailed if they differ."""
    total = Comparison()
    live = live_indices(node, restore.indices)
    for index, name in target_names(restore).items():
        count = node.get(f"{escape(name)}/_count", timeout_s=CALL_S)["count"]
        total.documents += count
        if index not in live:
            context.say(f"{index} no longer exists, so its {count} restored documents cannot be compared")
            continue
        if count == 0 and node.get(f"{escape(index)}/_count", timeout_s=CALL_S)["count"]:
            total.empty.append(index)
        _sample(node, index, name, total)
    context.say(f"compared {plural(len(restore.indices), 'index', 'indices')}: {total}")
    if total.differ:
        raise OperationFailed(
            f"{plural(len(total.differ), 'document')} of the restored copy differ: {format_list(total.differ, 4)}",
            where=restore.id,
            code="DRILL_DIFFERS",
        )
    if total.empty:
        context.say(f"empty in the snapshot, but not now: {', '.join(total.empty)}")


def _sample(node: Node, index: str, restored_name: str, total: Comparison) -> None:
    query = {
        "size": SAMPLE,
        "version": True,
        "seq_no_primary_term": True,
        "query": {"function_score": {"query": {"match_all": {}}, "random_score": {}}},
    }
    hits = node.post(f"{escape(restored_name)}/_search", query, timeout_s=CALL_S)["hits"]["hits"]
    if not hits:
        return
    wanted = [{"_id": h["_id"], **({"routing": h["_routing"]} if "_routing" in h else {})} for h in hits]
    documents = node.post(f"{escape(index)}/_mget", {"docs": wanted}, timeout_s=CALL_S)["docs"]
    compare_documents(index, hits, documents, total)


def compare_documents(
    index: str, hits: Sequence[Mapping[str, Any]], docs: Sequence[Mapping[str, Any]], total: Comparison
) -> None:
    """Count the sampled documents by how they compare with the live ones.

    Each write has its own sequence number, whereas the version restarts when a deleted document is recreated.
    """
    for hit, doc in zip(hits, docs, strict=True):
        total.sampled += 1
        if not doc.get("found"):
            total.gone_since += 1
        elif doc.get("_source") == hit.get("_source"):
            total.same += 1
        elif any(doc.get(k) != hit.get(k) for k in ("_seq_no", "_primary_term", "_version")):
            total.changed_since += 1
        else:
            total.differ.append(f"{index}/{hit['_id']}")
