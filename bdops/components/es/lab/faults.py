"""Faults for the lab's Elasticsearch. Each causes one problem that a check must detect, and can be healed."""

from __future__ import annotations

import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING, Any

from bdops.components.es.lab.api import any_node, node_of
from bdops.components.es.lab.load import REPOSITORY, register_repository
from bdops.components.es.lab.servers import HOSTS, data_dirs, is_settled
from bdops.errors import OperationFailed
from bdops.lab.recipe import Faults

if TYPE_CHECKING:
    from bdops.lab.lab import Lab

FAULTS = Faults()

ENABLE = "cluster.routing.allocation.enable"
EXCLUDE = "cluster.routing.allocation.exclude._name"
WATERMARK = "cluster.routing.allocation.disk.watermark."
SHARDS_PER_NODE = "cluster.max_shards_per_node"
PARTIAL_SNAPSHOT = "fault-partial"
CALL_S = 30.0
EFFECT_S = 60.0


def _await_settled(lab: Lab) -> None:
    lab.wait("Elasticsearch's shards to settle", lambda: is_settled(lab), EFFECT_S)


def _set(lab: Lab, settings: Mapping[str, str | None], level: str = "persistent") -> None:
    any_node(lab).put("_cluster/settings", {level: dict(settings)}, timeout_s=CALL_S)


def _status(lab: Lab, index: str) -> str:
    return str(any_node(lab).get(f"_cluster/health/{index}", timeout_s=5)["status"])


def _await_status(lab: Lab, index: str, status: str) -> None:
    lab.wait(f"{index} to be {status}", lambda: _status(lab, index) == status, EFFECT_S)


def _create(
    lab: Lab, index: str, *, replicas: int = 0, docs: int = 50, settings: Mapping[str, Any] | None = None
) -> None:
    """Create an index of one shard, with some documents on disk."""
    node = any_node(lab)
    node.delete(index, timeout_s=CALL_S)
    body = {"settings": {"number_of_shards": 1, "number_of_replicas": replicas, **(settings or {})}}
    node.put(index, body, timeout_s=CALL_S)
    if docs:
        _write(lab, index, docs)


def _write(lab: Lab, index: str, docs: int) -> None:
    """Write some documents into a new segment on disk."""
    node = any_node(lab)
    lines = "".join(f'{{"index":{{}}}}\n{{"number":{n},"text":"document {n}"}}\n' for n in range(docs))
    node.post(f"{index}/_bulk", lines, timeout_s=CALL_S)
    node.post(f"{index}/_flush", None, {"force": "true", "wait_if_ongoing": "true"}, timeout_s=CALL_S)


def _delete(lab: Lab, index: str) -> None:
    any_node(lab).delete(index, timeout_s=CALL_S)
    _await_settled(lab)


def _shard_dir(lab: Lab, index: str, host: str) -> Path:
    """Return the directory of an index's shard 0 on a host, in any data path."""
    settings = any_node(lab).get(f"{index}/_settings", {"flat_settings": "true"}, timeout_s=CALL_S)
    uuid = settings[index]["settings"]["index.uuid"]
    for folder in data_dirs(lab, host):
        if (folder / "indices" / uuid / "0" / "index").is_dir():
            return folder / "indices" / uuid / "0"
    raise OperationFailed(f"{index} has no folder on {host}")


def _holder(lab: Lab, index: str, *, primary: bool) -> str:
    """Return the host of shard 0's primary or replica. Nodes are named after their hosts."""
    state = any_node(lab).get(f"_cluster/state/routing_table,nodes/{index}", timeout_s=CALL_S)
    for copy in state["routing_table"]["indices"][index]["shards"]["0"]:
        if copy["primary"] is primary and copy["node"]:
            return str(state["nodes"][copy["node"]]["name"])
    raise OperationFailed(f"{index} has no such copy")


@FAULTS.add(
    "es-yellow", shows=("ES_STATUS", "ES_UNASSIGNED_SHARDS"), heal=lambda lab, target: _delete(lab, "fault-yellow")
)
def _make_yellow(lab: Lab, target: str | None) -> None:
    """An index asks for more replicas than there are nodes."""
    _create(lab, "fault-yellow", replicas=3)
    _await_status(lab, "fault-yellow", "yellow")


@FAULTS.add("es-red", shows=("ES_STATUS", "ES_UNASSIGNED_SHARDS"), heal=lambda lab, target: _delete(lab, "fault-red"))
def _make_red(lab: Lab, target: str | None) -> None:
    """The only copy of an index's shard is removed from the disk of a node (default node3).

    The index is closed first, because a running server holds its files open and would not notice.
    """
    host = lab.host_of(target, "node3")
    _create(lab, "fault-red", settings={"index.routing.allocation.require._name": host})
    _await_status(lab, "fault-red", "green")
    node = any_node(lab)
    node.post("fault-red/_close", timeout_s=CALL_S)
    shutil.rmtree(_shard_dir(lab, "fault-red", host) / "index")
    node.post("fault-red/_open", None, {"wait_for_active_shards": "0"}, timeout_s=CALL_S)
    _await_status(lab, "fault-red", "red")


def _heal_replica(lab: Lab, target: str | None) -> None:
    any_node(lab).post("_cluster/reroute", {}, {"retry_failed": "true"}, timeout_s=CALL_S)
    _await_status(lab, "fault-corrupted", "green")
    _delete(lab, "fault-corrupted")


@FAULTS.add("es-shard-corrupted", shows=("ES_STATUS", "ES_UNASSIGNED_SHARDS"), heal=_heal_replica)
def _corrupt_replica(lab: Lab, target: str | None) -> None:
    """A file of a replica is changed on the disk.

    Merging reads every byte, so it finds the damage.
    With one attempt allowed, Elasticsearch does not quietly copy the primary over the broken replica.
    """
    index = "fault-corrupted"
    _create(lab, index, replicas=1, docs=0, settings={"index.allocation.max_retries": 1})
    # A replica that exists from the start has each write as a segment, so it has something to merge.
    _await_status(lab, index, "green")
    _write(lab, index, 50)
    _write(lab, index, 50)
    host = _holder(lab, index, primary=False)
    for file in (_shard_dir(lab, index, host) / "index").iterdir():
        if file.suffix in (".cfs", ".fdt"):
            content = bytearray(file.read_bytes())
            middle = slice(len(content) // 4, len(content) * 3 // 4)
            content[middle] = bytes(byte ^ 0xFF for byte in content[middle])
            file.write_bytes(content)
    any_node(lab).post(f"{index}/_forcemerge", None, {"max_num_segments": 1}, timeout_s=CALL_S)

    def failed() -> bool:
        wanted = {"index": index, "shard": 0, "primary": False}
        answer = any_node(lab).request("GET", "_cluster/allocation/explain", None, wanted, timeout_s=5)
        return bool(answer.body.get("unassigned_info", {}).get("reason") == "ALLOCATION_FAILED")

    lab.wait(f"the replica of {index} on {host} to fail", failed, EFFECT_S)


# Settings left behind


def _restore_allocation(lab: Lab, target: str | None) -> None:
    _set(lab, {ENABLE: None})
    _await_settled(lab)


@FAULTS.add("es-allocation-left", shows=("ES_ALLOCATION_SETTINGS",), heal=_restore_allocation)
def _leave_allocation_off(lab: Lab, target: str | None) -> None:
    """Shard allocation is left at `primaries`, as after an interrupted restart."""
    _set(lab, {ENABLE: "primaries"})


def _remove_exclude(lab: Lab, target: str | None) -> None:
    _set(lab, {EXCLUDE: None})
    _await_settled(lab)


@FAULTS.add("es-exclude-left", shows=("ES_ALLOCATION_EXCLUDES",), heal=_remove_exclude)
def _leave_exclude(lab: Lab, target: str | None) -> None:
    """A node (default node2) is left excluded from allocation."""
    _set(lab, {EXCLUDE: lab.host_of(target, "node2")})


def _remove_voting_exclusion(lab: Lab, target: str | None) -> None:
    any_node(lab).delete("_cluster/voting_config_exclusions", {"wait_for_removal": "false"}, timeout_s=CALL_S)

    def all_vote() -> bool:
        state = any_node(lab).get("_cluster/state/metadata", timeout_s=5)
        return len(state["metadata"]["cluster_coordination"]["last_committed_config"]) == 3

    lab.wait("all masters to vote", all_vote, EFFECT_S)


@FAULTS.add("es-voting-exclusion-left", shows=("ES_MASTER_QUORUM",), heal=_remove_voting_exclusion)
def _leave_voting_exclusion(lab: Lab, target: str | None) -> None:
    """A master-eligible node (default node3) is left without a vote."""
    excluded = lab.host_of(target, "node3")
    any_node(lab).post("_cluster/voting_config_exclusions", None, {"node_names": excluded}, timeout_s=CALL_S)

    def follows_another(host: str) -> bool:
        view = node_of(lab, host).get("_cluster/state/master_node,nodes", {"local": "true"}, timeout_s=5)
        return bool(master := view.get("master_node")) and view["nodes"][master]["name"] != excluded

    # An elected master that loses its vote steps down only after the request has returned.
    lab.wait("another master", lambda: all(map(follows_another, HOSTS)), EFFECT_S)


# Capacity


def _set_watermarks(lab: Lab, low: str | None, high: str | None, flood: str | None) -> None:
    _set(lab, {f"{WATERMARK}low": low, f"{WATERMARK}high": high, f"{WATERMARK}flood_stage": flood})


def _restore_watermark(lab: Lab, target: str | None) -> None:
    _set_watermarks(lab, None, None, None)


@FAULTS.add("es-disk-watermark", shows=("ES_DISK",), heal=_restore_watermark)
def _lower_watermark(lab: Lab, target: str | None) -> None:
    """Every disk is over the low watermark."""
    _set_watermarks(lab, "1%", "98%", "99%")


def _blocked(lab: Lab) -> bool:
    name = "index.blocks.read_only_allow_delete"
    settings = any_node(lab).get("_all/_settings", {"flat_settings": "true"}, timeout_s=5)
    return any(index["settings"].get(name) == "true" for index in settings.values())


def _heal_flood(lab: Lab, target: str | None) -> None:
    _set_watermarks(lab, None, None, None)
    lab.wait("Elasticsearch to make the indices writable again", lambda: not _blocked(lab), EFFECT_S)
    _delete(lab, "fault-flooded")


@FAULTS.add("es-read-only-block", shows=("ES_READ_ONLY_BLOCK", "ES_DISK"), heal=_heal_flood)
def _flood(lab: Lab, target: str | None) -> None:
    """Every disk is over the flood stage, and indices are made read-only.

    Elasticsearch blocks the indices at its next disk check. It would remove a block that was set by hand.
    """
    _create(lab, "fault-flooded")
    _set_watermarks(lab, "1%", "2%", "3%")
    lab.wait("the flood stage to make indices read-only", lambda: _blocked(lab), EFFECT_S)


def _restore_shard_limit(lab: Lab, target: str | None) -> None:
    _set(lab, {SHARDS_PER_NODE: None})


@FAULTS.add("es-shard-limit", shows=("ES_SHARD_LIMIT",), heal=_restore_shard_limit)
def _lower_shard_limit(lab: Lab, target: str | None) -> None:
    """The cluster may have no more shards than it has."""
    shards = any_node(lab).get("_cluster/health", timeout_s=5)["active_shards"]
    _set(lab, {SHARDS_PER_NODE: str(max(1, shards // 3))})


@FAULTS.add("es-shard-skew", shows=("ES_SHARD_SKEW",), heal=lambda lab, target: _delete(lab, "fault-skew"))
def _skew(lab: Lab, target: str | None) -> None:
    """Forty shards are pinned to one node (default node1)."""
    host = lab.host_of(target, "node1")
    settings = {"number_of_shards": 40, "index.routing.allocation.require._name": host}
    _create(lab, "fault-skew", docs=0, settings=settings)
    _await_status(lab, "fault-skew", "green")


# Snapshots


def _register_repository(lab: Lab, target: str | None) -> None:
    register_repository(lab)
    _delete(lab, "fault-unsaved")


@FAULTS.add("es-no-snapshot", shows=("ES_BACKUP_AGE",), heal=_register_repository)
def _unregister_repository(lab: Lab, target: str | None) -> None:
    """The snapshot repository is no longer registered."""
    any_node(lab).delete(f"_snapshot/{REPOSITORY}", timeout_s=CALL_S)
    _create(lab, "fault-unsaved")
    _await_status(lab, "fault-unsaved", "green")


def _remove_partial_snapshot(lab: Lab, target: str | None) -> None:
    any_node(lab).delete(f"_snapshot/{REPOSITORY}/{PARTIAL_SNAPSHOT}", timeout_s=CALL_S)


@FAULTS.add("es-snapshot-partial", shows=("ES_BACKUP_FAILED",), heal=_remove_partial_snapshot)
def _partial_snapshot(lab: Lab, target: str | None) -> None:
    """The last snapshot is PARTIAL.

    A temporary index that cannot be allocated makes the snapshot partial.
    """
    register_repository(lab)
    settings = {"index.routing.allocation.require._name": "no-such-node"}
    node = any_node(lab)
    node.delete("fault-partial", timeout_s=CALL_S)
    body = {"settings": {"number_of_shards": 1, "number_of_replicas": 0, **settings}}
    node.put("fault-partial", body, {"wait_for_active_shards": "0"}, timeout_s=CALL_S)
    path = f"_snapshot/{REPOSITORY}/{PARTIAL_SNAPSHOT}"
    node.delete(path, timeout_s=CALL_S)
    done = node.put(path, {"partial": True}, {"wait_for_completion": "true"}, timeout_s=EFFECT_S)
    node.delete("fault-partial", timeout_s=CALL_S)
    if done["snapshot"]["state"] != "PARTIAL":
        raise OperationFailed(f"the snapshot ended {done['snapshot']['state']}, not PARTIAL")
