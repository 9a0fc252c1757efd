"""Lifecycle policies that would delete indices after a restore.

ILM and ISM count the age of an index from its creation or rollover, and a restored index keeps those dates.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from bdops.components.es.client.errors import error_reason
from bdops.components.es.client.http import Node
from bdops.components.es.collect.global_state import ALL, BUILT_IN, SNAPSHOT_POLICIES, GlobalState, global_differences
from bdops.components.es.snapshots.indices import CALL_S
from bdops.errors import NotAuthorised, StateUnknown

UNREADABLE = "(unknown: this user may not list policies)"
_MAX_POLICIES = 10_000


def read_ism_templates(node: Node) -> dict[str, list[str]]:
    """Return `deleting_templates` of the cluster. Elasticsearch, which has no ISM, has none."""
    try:
        answer = node.request("GET", "_plugins/_ism/policies", {"size": _MAX_POLICIES}, timeout_s=CALL_S)
    except NotAuthorised:
        return {UNREADABLE: ["*"]}
    if answer.status in (400, 404, 405):
        return {}
    if answer.status != 200:
        raise StateUnknown(f"could not list the ISM policies: {error_reason(answer)}", where=node.where)
    return deleting_templates(answer.body)


def deleting_templates(answer: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the index patterns of each ISM policy that has a delete action."""
    return {
        entry["_id"]: [p for template in entry["policy"].get("ism_template") or () for p in template["index_patterns"]]
        for entry in answer.get("policies", ())
        if any("delete" in action for state in entry["policy"]["states"] for action in state["actions"])
    }


def claimed_by(templates: Mapping[str, Iterable[str]], names: Iterable[str]) -> Iterator[tuple[str, str]]:
    """Yield each index with each policy whose template matches its name."""
    for name in names:
        for policy, patterns in templates.items():
            if any(re.fullmatch(".*".join(map(re.escape, pattern.split("*"))), name) for pattern in patterns):
                yield name, policy


def read_managed(node: Node) -> Counter[str]:
    """Return how many indices each ILM policy manages."""
    params = {"filter_path": "metadata.indices.*.settings.index.lifecycle.name", "expand_wildcards": "all"}
    indices = node.get("_cluster/state/metadata", params, timeout_s=CALL_S).get("metadata", {}).get("indices", {})
    return Counter(filter(None, (index["settings"]["index"]["lifecycle"]["name"] for index in indices.values())))


def replaced_policies(in_use: Iterable[str], live: GlobalState, restored: GlobalState | None) -> list[str]:
    """Return the policies in use that a restore of the global state changes, or may change.

    `restored` is None if the snapshot has no record of its global state. A policy that is only removed deletes nothing.
    """
    if restored is None:
        return sorted(in_use)
    differences, unread = global_differences(live, restored)
    changed = {d.name for d in differences if d.part == "policies" and d.after is not None}
    if "policies" in unread or ALL in changed:
        return sorted(in_use)
    recorded = live.parts.get("policies") or {}
    return sorted(name for name in in_use if name in changed or (name not in recorded and BUILT_IN in changed))


def replaces_snapshot_policies(live: GlobalState, restored: GlobalState | None) -> bool:
    """Return whether a restore brings back another version of an SLM policy, or may do so."""
    now = live.parts.get(SNAPSHOT_POLICIES, {})
    then = restored.parts.get(SNAPSHOT_POLICIES) if restored else None
    if then is None or now is None:
        return now != {}
    return any(now.get(name) != digest for name, digest in then.items())
