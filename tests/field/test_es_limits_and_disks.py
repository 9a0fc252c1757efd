"""Nodes, limits and disks of Elasticsearch and OpenSearch, as operators told of them in public.

What a report leaves out is healthy.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.collect import mappings, parse
from bdops.components.es.collect.collector import with_node_reports
from bdops.components.es.collect.lifecycle import stuck_in_ism
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import ClusterSettings, Disk, EsState, Index, Lifecycle
from bdops.logs.matcher import explain, find_exit_cause
from tests.field.test_reports_es_shards import explained, hint, stop, without_node
from tests.support.answers import check_of
from tests.support.es.states import GONE, UP, WATERMARKS, cluster, copies, instance
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much

# Nodes that are asked to be what they are not

NO_CACHE = ("has_frozen_cache", "node setting [xpack.searchable.snapshot.shared_cache.size] is set to zero")


def mounted_in_part(roles: dict[str, list[str]], **nodes: str) -> EsState:
    lost = without_node("partial-logs", [None], {"reason": "NEW_INDEX_RESTORED"})
    index = Index(name="partial-logs", replicas=0, from_snapshot=True, partial=True, tiers=("data_frozen",))
    up = [n for n in roles if n not in nodes]
    return cluster(
        {**dict.fromkeys(roles, UP), **nodes},
        lost,
        roles=roles,
        indices=[index],
        explanations=explained(lost[0], dict.fromkeys(up, NO_CACHE)),
    )


def test_hot_nodes_are_not_restarted_with_a_cache_that_keeps_them_from_starting() -> None:
    """A policy mounts indices for the frozen tier, and no node is of it.

    https://github.com/elastic/elasticsearch/issues/88926
    """
    said = hint(mounted_in_part({"h1": ["data_hot", "master"], "w1": ["data_warm"]}))
    assert "no node is of data_frozen" in said
    assert "shared_cache" not in said


@pytest.mark.parametrize("role", ["data", "data_frozen"])
def test_a_node_that_may_have_the_cache_is_given_one(role: str) -> None:
    said = hint(mounted_in_part({"h1": ["data_hot", "master"], "f1": [role]}))
    assert "shared_cache.size` in elasticsearch.yml of f1, and restart" in said


def test_the_frozen_node_that_is_away_is_started_and_no_other_takes_its_place() -> None:
    said = hint(mounted_in_part({"h1": ["data_hot", "master"], "f1": ["data_frozen"]}, f1=GONE))
    assert "shared_cache" not in said


# Searches that clients keep open


def with_contexts(limits: dict[str, str], **contexts: int) -> EsState:
    node = {"version": "7.0.1", "jvm": {"start_time_in_millis": 1}}
    figures = {"jvm": {"mem": {"heap_used_in_bytes": 1, "heap_max_in_bytes": 9}}, "indices": {"search": contexts}}
    told = parse.server(instance("node1"), "node1", {"nodes": {"a": node}}, {"nodes": {"a": figures}}, {})
    state = cluster(["node1"], settings=ClusterSettings(defaults={**WATERMARKS, **limits}))
    return replace(state, servers=(replace(told, master="node1"),))


SCROLLS = {"search.max_open_scroll_context": "500"}
POINTS = {"search.max_open_pit_context": "300"}


@pytest.mark.parametrize(
    ("limits", "contexts", "severity"),
    [
        # https://github.com/YelpArchive/elastalert/issues/2249
        (SCROLLS, {"scroll_current": 500}, Severity.WARNING),
        (SCROLLS, {"scroll_current": 20}, Severity.OK),
        ({**SCROLLS, **POINTS}, {"scroll_current": 0, "point_in_time_current": 290}, Severity.WARNING),
        ({"search.max_open_scroll_context": "15000"}, {"scroll_current": 500}, Severity.OK),
    ],
)
def test_searches_that_nobody_closes(limits: dict[str, str], contexts: dict[str, int], severity: Severity) -> None:
    state = with_contexts(limits, **contexts)
    assert check_of(state, "ES_SEARCH_CONTEXTS").severity is severity
    assert_live_run_tells_as_much(state)


# Limits that a version does not have


def with_many_shards(version: str, shards: int) -> EsState:
    state = cluster(["d1", "d2"], indices=[Index(name="logs", shards=shards, replicas=1)])
    return replace(state, servers=tuple(replace(s, version=version) for s in state.servers or ()))


@pytest.mark.parametrize(
    ("version", "shards", "severity", "raised"),
    [
        # https://github.com/elastic/elasticsearch/issues/22941
        ("5.1.2", 7000, Severity.WARNING, False),
        ("6.8.23", 1000, Severity.OK, False),
        ("7.17.9", 1000, Severity.CRITICAL, True),
        ("2.11.0", 1000, Severity.CRITICAL, True),  # OpenSearch
    ],
)
def test_a_limit_of_shards_is_raised_only_where_there_is_one(
    version: str, shards: int, severity: Severity, raised: bool
) -> None:
    state = with_many_shards(version, shards)
    found = check_of(state, "ES_SHARD_LIMIT")
    assert (found.severity, "raise `cluster" in (found.hint or "")) == (severity, raised)
    assert_live_run_tells_as_much(state)


def waiting(settings: dict[str, str], hours: float) -> str:
    lost = without_node("logs", [None], {"reason": "CLUSTER_RECOVERED"})
    state = cluster(settings=ClusterSettings(defaults=WATERMARKS, persistent=settings))
    since = state.taken_at - timedelta(hours=hours)
    lost = [replace(s, unassigned=replace(s.unassigned, since=since)) for s in lost if s.unassigned]
    return hint(replace(state, shards=tuple(lost), explanations=explained(lost[0], {}, "throttled")))


def test_copies_that_wait_for_days_while_none_is_built_are_not_waited_for() -> None:
    assert waiting({}, 0.01).startswith("wait")
    assert "`bdops es reroute retry-failed`" in waiting({}, 48)
    off = "cluster.routing.allocation.node_concurrent_recoveries"
    assert f"`{off}` is 0" in waiting({off: "0"}, 48)


# Nodes that run, and are out of the cluster


def outside(uuid: str | None, **more: Any) -> EsState:
    roles = {"m1": ["master"], "d1": ["data"], "d2": ["data"]}
    state = cluster(list(roles), without_node("logs", ["d1", None], {"reason": "NODE_LEFT"}), roles=roles)
    out = [replace(s, master="", cluster_uuid=uuid, **more) if s.name == "d2" else s for s in state.servers or ()]
    return replace(state, servers=tuple(out), members=tuple(m for m in state.members or () if m.name != "d2"))


def test_a_node_that_was_removed_and_runs_on_is_restarted_not_started() -> None:
    """It applied a change of the cluster's state too slowly, was removed, and never joined again.

    https://github.com/elastic/elasticsearch/issues/78240
    """
    state = outside("u1")
    assert "restart d2: the copies on disk are used again" in hint(state, "ES_NODES")
    for code in ("ES_STATUS", "ES_UNASSIGNED_SHARDS"):
        assert hint(state, code).startswith("get d2 back into the cluster (ES_NODES)")
    assert_live_run_tells_as_much(state)


def test_a_node_is_not_restarted_where_it_may_have_had_another_cluster() -> None:
    assert "keep `path.data`" in hint(outside(None), "ES_NODES")
    assert "keep `path.data`" in hint(outside("old"), "ES_NODES")
    now = cluster().taken_at
    assert "restart d2" not in hint(outside("u1", started_at=now), "ES_NODES"), "it is joining"


def test_two_nodes_that_were_removed_are_restarted_in_whatever_order_the_inventory_has_them() -> None:
    state = cluster(["m1", "d2", "d1"])
    out = [s if s.name == "m1" else replace(s, master="", cluster_uuid="u1") for s in state.servers or ()]
    state = replace(state, servers=tuple(out), members=tuple(m for m in state.members or () if m.name == "m1"))
    assert "restart d1, d2: the copies" in hint(state, "ES_NODES")


# Policies of OpenSearch


FULL = (
    "Validation Failed: 1: this action would add [8] total shards, but this cluster currently has "
    "[2997]/[3000] maximum shards open;"
)


@pytest.mark.parametrize(
    ("told", "reason"),
    [
        # https://github.com/opensearch-project/OpenSearch/issues/8629
        ({"info": {"cause": FULL, "message": "Pending retry of failed managed index"}}, FULL),
        ({"info": {"message": "Pending retry of failed managed index"}}, None),
        ({"info": {"message": "Evaluating transition conditions [index=logs-1]"}}, None),
        ({"info": None}, None),
        ({"retry_info": {"failed": True}, "info": {"message": "Fail to load policy: p"}}, "Fail to load policy: p"),
    ],
)
def test_a_policy_that_is_to_be_tried_again_has_failed(told: dict[str, Any], reason: str | None) -> None:
    one = {"index": "logs-1", "action": {"name": "rollover", "failed": False}, "retry_info": {"failed": False}, **told}
    stuck = stuck_in_ism({"logs-1": one, "total_managed_indices": 1})
    assert [s.error for s in stuck] == ([reason] if reason else [])
    if reason == FULL:
        assert "see ES_SHARD_LIMIT" in hint(cluster(lifecycle=Lifecycle(stuck=stuck)), "ES_LIFECYCLE")


# Disks whose size nobody tells


def told_of(*paths: dict[str, Any]) -> EsState:
    own = parse.node_report(
        {"nodes": {"a": {"host": "h", "roles": ["data"], "fs": {"total": {}, "data": list(paths)}}}}
    )
    state = cluster(["node1"], copies("logs", 0, ["node1"]))
    return with_node_reports(state, {instance("node1"): own})


SHARE = {"path": "//nas/es/nodes/0"}


def test_a_data_path_on_a_share_without_a_size_is_not_taken_for_one_with_room() -> None:
    """https://github.com/elastic/kibana/issues/5875"""
    found = check_of(told_of(SHARE), "ES_DISK")
    assert found.severity is Severity.UNKNOWN
    assert "the system does not tell the size of //nas/es/nodes/0" in found.summary
    assert "`df`" in (found.hint or "")


def test_one_path_without_a_size_does_not_hide_the_others() -> None:
    full = {"path": "/data", "total_in_bytes": 1000, "available_in_bytes": 10}
    found = check_of(told_of(SHARE, full), "ES_DISK")
    assert (found.severity, len(found.objects)) == (Severity.CRITICAL, 2)
    room = {**full, "available_in_bytes": 900}
    assert check_of(told_of(SHARE, room), "ES_DISK").severity is Severity.UNKNOWN
    assert check_of(told_of(room), "ES_DISK").severity is Severity.OK


def test_a_stop_is_not_called_safe_for_a_disk_that_nobody_knows() -> None:
    rules = [r.rule for r in stop(told_of(SHARE), "node1").reasons]
    assert "ES_FLOOD" in rules


def test_a_server_keeps_its_roles_though_its_disks_are_not_known() -> None:
    (member,) = told_of(SHARE).members or ()
    assert member.host == "h"


# Watermarks hold for all nodes

GIB = 2**30


def tiers(hot: tuple[int, int] | None, *, frozen: tuple[int, int] | None = None) -> EsState:
    """A warm node with 2 of 16 TiB free, beside others with these GiB in all and free; None: not told."""
    sizes = {"w1": (16 * 1024, 2 * 1024), "h1": hot}
    roles = {"w1": ["data_warm", "master"], "h1": ["data_hot"]}
    if frozen:
        sizes["f1"], roles["f1"] = frozen, ["data_frozen"]
    disks = {n: (Disk(path="/d", total_bytes=s[0] * GIB, available_bytes=s[1] * GIB),) for n, s in sizes.items() if s}
    marks = {**WATERMARKS, "cluster.routing.allocation.disk.watermark.flood_stage.frozen": "95%"}
    state = cluster(list(roles), roles=roles, settings=ClusterSettings(defaults=marks))
    return replace(state, servers=tuple(replace(s, disks=disks.get(s.name)) for s in state.servers or ()))


@pytest.mark.parametrize(
    ("state", "in_bytes"),
    [
        (tiers((500, 90)), False),  # `flood_stage` of 100gb would block it at once,
        (tiers((500, 300)), False),  # or after a day of writes.
        (tiers(None), False),
        (tiers((8 * 1024, 4 * 1024)), True),
        (tiers((8 * 1024, 4 * 1024), frozen=(1024, 100)), True),
    ],
)
def test_watermarks_for_a_large_disk_do_not_block_a_small_one(state: EsState, in_bytes: bool) -> None:
    said = hint(state, "ES_DISK")
    assert said
    assert ("set the watermarks in bytes" in said) is in_bytes


# Only copies


def test_a_failing_disk_with_the_only_copy_is_kept() -> None:
    info = {"reason": "ALLOCATION_FAILED", "failed_attempts": 5, "details": "IOException[Input/output error]"}
    said = hint(cluster(shards=without_node("logs", [None], info)))
    assert "keep it. Exclude the node" in said
    assert "take it out" not in said


def joins(name: str) -> str:
    return (
        f"IllegalArgumentException: can't add node {{{name}}}{{idA}}{{e2}}{{10.0.0.1}}{{10.0.0.1:9300}}{{dim}}, found "
        "existing node {d1}{idA}{e1}{10.0.0.1}{10.0.0.1:9300}{dim} with the same id but is a different node instance"
    )


def test_a_node_that_comes_back_after_a_hard_reset_is_no_copy_of_another() -> None:
    assert not list(explain([joins("d1")], LOG_RULES))
    ((trouble, _, _),) = explain([joins("d2")], LOG_RULES)
    assert "copy of another node's" in trouble.means


# What is over


def test_a_trouble_that_was_mended_before_the_server_joined_is_not_why_it_ended() -> None:
    start = "[INFO ][o.e.n.Node] [d1] version[8.11.1], pid[7], build[tar]"
    failed = [start, "java.lang.IllegalStateException: failed to obtain node locks, tried [/data]"]
    joined = "[INFO ][o.e.c.s.ClusterApplierService] [d1] master node changed {previous [], current [{m1}{id}]}"
    assert find_exit_cause([*failed, start], LOG_RULES)
    assert find_exit_cause([*failed, start, joined], LOG_RULES) is None


# Figures that mean something else


def test_deleted_documents_count_towards_the_most_that_a_shard_can_hold() -> None:
    shard = {"docs": {"count": 1_100_000_000, "deleted": 1_000_000_000}, "store": {"size_in_bytes": GIB}}
    told = parse.sizes("node1", {"nodes": {"a": {"indices": {"shards": {"logs": [{"0": shard}]}}}}})
    assert check_of(cluster(sizes=told), "ES_SHARD_SIZE").severity is Severity.CRITICAL


@pytest.mark.parametrize(("quota", "load"), [(200_000, None), (-1, 6.0), (None, 6.0)])
def test_the_load_of_a_host_is_not_a_containers(quota: int | None, load: float | None) -> None:
    node = {"version": "8.11.1", "jvm": {"start_time_in_millis": 1}, "os": {"available_processors": 2}}
    system = {"cpu": {"load_average": {"5m": 12.0}}}
    if quota is not None:
        system["cgroup"] = {"cpu": {"cfs_quota_micros": quota}}
    figures = {"jvm": {"mem": {"heap_used_in_bytes": 1, "heap_max_in_bytes": 9}}, "os": system}
    assert parse.server("i", "n", {"nodes": {"a": node}}, {"nodes": {"a": figures}}, {}).load == load


@pytest.mark.parametrize(
    ("mapping", "grows"),
    [
        ({"_doc": {}}, True),
        ({"_doc": {"dynamic": "false"}}, False),
        ({"_doc": {"dynamic": "strict"}}, False),
        ({"_doc": {"dynamic": "runtime"}}, True),
        ({"event": {"dynamic": False}}, False),  # A type of Elasticsearch 6
        ({"_doc": {"dynamic": "false", "properties": {"labels": {"dynamic": "true", "properties": {}}}}}, True),
    ],
)
def test_a_mapping_that_takes_no_new_fields_is_never_full(mapping: dict[str, Any], grows: bool) -> None:
    typed = {t: {"properties": {"at": {"type": "date"}}, **its} for t, its in mapping.items()}
    assert bool(mappings.fields({"metadata": {"indices": {"logs": {"mappings": typed}}}})) is grows
