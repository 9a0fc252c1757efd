"""What the tests of moves, drains and orders make on a real cluster, and ask of it without bdops."""

from __future__ import annotations

import base64
import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import any_node
from bdops.lab.lab import Lab

CALL_S = 60.0
PACE = "indices.recovery.max_bytes_per_sec"
PINNED = "index.routing.allocation.include._name"
LARGE, SMALL = [f"large-{n}" for n in range(4)], [f"small-{n}" for n in range(4)]


def make_index(lab: Lab, name: str, hosts: str, *, documents: int, each_bytes: int = 750_000, **settings: Any) -> None:
    """An index that is pinned to these hosts, with documents that cannot be compressed; by default without replicas."""
    cluster = any_node(lab)
    fields = {"data": {"type": "binary"}, "n": {"type": "long"}}
    body = {"settings": {"number_of_replicas": 0, PINNED: hosts, **settings}, "mappings": {"properties": fields}}
    cluster.put(name, body, {"wait_for_active_shards": "all"}, timeout_s=CALL_S)
    for n in range(documents):
        data = base64.b64encode(os.urandom(each_bytes)).decode()
        cluster.calls(timeout_s=CALL_S).index(index=name, id=f"first-{n}", document={"data": data, "n": -1 - n})
    cluster.calls(timeout_s=CALL_S).indices.flush(index=name)


def unpin(lab: Lab, names: Sequence[str]) -> None:
    any_node(lab).put(f"{','.join(names)}/_settings", {PINNED: None}, timeout_s=CALL_S)


@contextmanager
def cleaned_up(lab: Lab, names: Sequence[str]) -> Iterator[None]:
    """Afterwards all nodes run, these indices are gone, and the cluster has no setting."""
    try:
        yield
    finally:
        start_all(lab)
        set_settings(lab, dict.fromkeys(settings(lab)))
        any_node(lab).delete(",".join(names), {"ignore_unavailable": "true"}, timeout_s=CALL_S)
        await_settled(lab)


def make_uneven(lab: Lab) -> None:
    """Four shards of 3 MB on one node, and four that are nearly empty on another."""
    for name in LARGE:
        make_index(lab, name, es.HOSTS[0], documents=4)
    for name in SMALL:
        make_index(lab, name, es.HOSTS[1], documents=1, each_bytes=10)
    unpin(lab, [*LARGE, *SMALL])
    await_settled(lab)
    lab.wait("the nodes to tell the true sizes", lambda: _are_sizes_reported(lab), 120)


def _are_sizes_reported(lab: Lab) -> bool:
    """A node keeps a shard's size for 10 s: just after the lab's load, it tells 227 bytes for 60 KB of segments."""

    def copies(api: str, params: Mapping[str, str]) -> dict[tuple[str, str, str], Any]:
        indices = any_node(lab).get(api, params, timeout_s=CALL_S)["indices"]
        shards = ((name, *shard) for name, index in indices.items() for shard in index["shards"].items())
        return {(name, number, copy["routing"]["node"]): copy for name, number, each in shards for copy in each}

    stores = copies("_stats/store", {"level": "shards"})
    return all(
        key in stores
        and stores[key]["store"]["size_in_bytes"] >= sum(s["size_in_bytes"] for s in copy["segments"].values())
        for key, copy in copies("_segments", {}).items()
    )


def start_all(lab: Lab) -> None:
    for host in es.HOSTS:
        if lab.pid(es.PROGRAM, host) is None:
            lab.start(es.PROGRAM, host)
    lab.wait("all nodes to have joined", lambda: all(es.serves(lab, host) for host in es.HOSTS), 300)


def await_settled(lab: Lab) -> None:
    lab.wait("the shards to settle", lambda: es.is_settled(lab), 300)


def settings(lab: Lab) -> dict[str, str]:
    """All that somebody has set for the cluster."""
    response = any_node(lab).get("_cluster/settings", {"flat_settings": "true"}, timeout_s=CALL_S)
    return {**response["persistent"], **response["transient"]}


def set_settings(lab: Lab, values: Mapping[str, str | None]) -> None:
    if values:
        any_node(lab).put("_cluster/settings", {"persistent": dict(values)}, timeout_s=CALL_S)


def places(lab: Lab, indices: str = "*") -> set[tuple[str, str, str]]:
    """Index, shard and node of each copy; the node of one that moves is `node1 -> node2`, of one without ``."""
    wanted = {"filter_path": "nodes.*.name,routing_table.indices.*.shards"}
    response = any_node(lab).get(f"_cluster/state/nodes,routing_table/{indices}", wanted, timeout_s=CALL_S)
    return {
        (index, number, " -> ".join(response["nodes"][n]["name"] for n in (copy["node"], copy["relocating_node"]) if n))
        for index, routing in response["routing_table"]["indices"].items()
        for number, copies in routing["shards"].items()
        for copy in copies
    }


def shards_on(lab: Lab, node: str) -> int:
    return sum(node in where.split() for _, _, where in places(lab))


def in_flight(lab: Lab, indices: str = "*") -> list[list[str]]:
    """From and to which node copies are being moved."""
    return [where.split(" -> ") for _, _, where in sorted(places(lab, indices)) if "->" in where]


def racks(lab: Lab) -> tuple[list[str], str]:
    """The two nodes that share a rack, and the one that is alone in its own."""
    of = {host: lab.host(host).rack for host in es.HOSTS}
    together = [host for host in es.HOSTS if list(of.values()).count(of[host]) > 1]
    return together, next(host for host in es.HOSTS if host not in together)
