"""What different versions mean for shards and indices.

No replica may be on an older node than its primary (`NodeVersionAllocationDecider`). So an index that is created during
an upgrade can lack replicas until another node has the new version.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bdops.components.es.facts.allocation import Allocation
from bdops.components.es.facts.indices import is_system_index
from bdops.components.es.facts.nodes import FIRST_ES_MAJOR, is_opensearch, parse_version, version_keys
from bdops.components.es.facts.shard_copies import copies_by_shard
from bdops.components.es.state import EsState, Index, Shard
from bdops.core.indexes import per_state


@per_state
def held_back(state: EsState) -> Mapping[tuple[str, int], frozenset[str]]:
    """Return the shards whose missing replicas only older nodes could take, each with those nodes."""
    versions = version_keys(state)
    if len(set(versions.values())) < 2:
        return {}
    allocation, result = Allocation(state), {}
    members = [member.name for member in state.members or ()]
    for key, copies in copies_by_shard(state).items():
        missing = next((copy for copy in copies if copy.state == "UNASSIGNED"), None)
        source = next((copy.node for copy in copies if copy.primary and copy.is_active), None)
        if missing is None or source not in versions:
            continue
        answers = allocation.answers(missing, copies, members)
        nodes = frozenset(node for node, refusal in answers.items() if refusal is None or not refusal.sure)
        if nodes and all(node in versions and versions[node] < versions[source] for node in nodes):
            result[key] = nodes
    return result


def is_held_back(state: EsState, shard: Shard) -> bool:
    """Return whether this copy is unassigned until another node is upgraded."""
    return shard.state == "UNASSIGNED" and (shard.index, shard.shard) in held_back(state)


def without_held_back(state: EsState) -> EsState:
    """Implement `Component.in_rollout`: return the state without the replicas that wait for the next node."""
    if not (held := held_back(state)):
        return state
    shards = tuple(shard for shard in state.shards or () if not is_held_back(state, shard))
    health = state.health
    if health and health.status == "yellow" and all(shard.is_active for shard in shards):
        health = replace(health, status="green", unassigned_shards=0)
    explanations = state.explanations and tuple(e for e in state.explanations if (e.index, e.shard) not in held)
    return replace(state, shards=shards, health=health, explanations=explanations)


def major_version(state: EsState, version: str) -> int:
    """Return the major version. OpenSearch treats Elasticsearch 7 as its own version 1."""
    major = parse_version(version)[0]
    return major - 6 if major >= FIRST_ES_MAJOR and is_opensearch(state) else major


def too_old_indices(state: EsState, major: int) -> list[Index]:
    """Return the indices with which this major version does not start, with the system indices last."""
    majors = {v: major_version(state, v) for v in {index.created_by for index in state.indices or ()} if v}
    old = (index for index in state.indices or () if index.created_by and majors[index.created_by] < major - 1)
    unreadable = (index for index in old if not (index.from_snapshot or _stays_readable(index, major)))
    return sorted(unreadable, key=lambda index: is_system_index(index.name))


def _stays_readable(index: Index, major: int) -> bool:
    """Version 9 accepts old indices that are read-only (`IndexMetadataVerifier`)."""
    return major >= 9 and (index.sealed or not index.open)
