"""Fetches the current cluster state at little cost to the elected master.

The node that answers `_cluster/state/metadata` parses the mapping of every index, whatever `filter_path` keeps, and no
other API gives this data to a user with only the `monitor` privilege. Every node has a copy of the state. So the master
reports only its version, and another node returns its own copy, which counts if it is at least that new.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from bdops.components.es.collect import followers, lifecycle, parse

Json = Mapping[str, Any]

# Without `blocks`, Elasticsearch 8 rejects the request until the cluster state is recovered.
VERSION_PATH = "_cluster/state/version,master_node,nodes,blocks"
VERSION_PARAMS = {"filter_path": "cluster_uuid,version,state_uuid,master_node,nodes.*.name"}
STATE_PATH = "_cluster/state/version,master_node,nodes,metadata,routing_table,blocks,customs"
STATE_PARAMS = {
    "flat_settings": "true",
    "expand_wildcards": "all",
    "filter_path": (
        "cluster_uuid,version,state_uuid,master_node,nodes.*.name,nodes.*.ephemeral_id,nodes.*.transport_address,"
        "nodes.*.roles,nodes.*.attributes,nodes.*.version,snapshots,blocks,metadata.cluster_coordination,"
        "metadata.node_shutdown,metadata.cluster_uuid,snapshot_deletions,metadata.indices.*.settings,"
        f"metadata.indices.*.state,routing_table.indices.*.shards,{lifecycle.STATE_FILTER},{followers.STATE_FILTER}"
    ),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class StateVersion:
    """Identifies one published cluster state, and the master that published it."""

    cluster_uuid: str | None
    number: int
    state_uuid: str
    master_id: str | None
    master_name: str | None

    def includes(self, other: StateVersion) -> bool:
        """Return whether this state is the other state, or a later one from the same master."""
        same_master = (self.cluster_uuid, self.master_id) == (other.cluster_uuid, other.master_id)
        return same_master and self.number >= other.number


def state_version(body: Json) -> StateVersion:
    """Parse the version in a response of `_cluster/state`."""
    master_id = body.get("master_node")
    return StateVersion(
        cluster_uuid=body.get("cluster_uuid"),
        number=int(body["version"]),
        state_uuid=body["state_uuid"],
        master_id=master_id,
        master_name=body["nodes"].get(master_id, {}).get("name"),
    )


class StateCache:
    """Holds the last cluster state, so that a poll of an unchanged cluster fetches only the version."""

    def __init__(self) -> None:
        self._last: tuple[StateVersion, parse.ClusterState] | None = None

    @property
    def master_name(self) -> str | None:
        """The elected master in the last state."""
        return self._last[0].master_name if self._last else None

    def current(
        self, published: StateVersion, *, local_copy: Callable[[], Json], masters_copy: Callable[[], Json]
    ) -> parse.ClusterState:
        """Return a state that includes `published`. The master's copy is fetched only if the local one is outdated."""
        if (last := self._last) and last[0] == published:
            return last[1]
        body = local_copy()
        if not state_version(body).includes(published):
            body = masters_copy()
        state = parse.cluster_state(body)
        self._last = state_version(body), state
        return state
