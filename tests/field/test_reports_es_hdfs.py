"""Clusters of Elasticsearch, OpenSearch and HDFS as operators described them, each with what is right to say.

The states have the nodes, copies and settings of the reports; what a report leaves out is made up, and healthy.
"""

from __future__ import annotations

from dataclasses import replace

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.core.gate import Permission
from bdops.diagnosis.causes import CauseGraph, Explanation, find_problems
from bdops.registry import causation
from tests.field.test_reports import KINDS, can_stop, check, load
from tests.support.answers import check_of


def why(name: str, code: str) -> Explanation:
    """What `bdops why` says first of a check's findings."""
    kind = name.partition("-")[0]
    problems = find_problems(run_checks(KINDS[kind][1].checks, load(name), component=kind))
    return CauseGraph(problems, causation()).explain(p for p in problems if p.code == code)[0]


# Elasticsearch and OpenSearch


def test_a_drain_that_was_left_behind_is_why_replicas_have_no_node() -> None:
    """A data node was drained for its restart, came back, and is still excluded: the cluster stays yellow.

    https://github.com/opensearch-project/opensearch-k8s-operator/issues/802
    """
    name = "es-drained-node-is-back"
    cause = why(name, "ES_STATUS").because[0].because[0]
    assert (cause.code, "remove the filter" in (cause.hint or "")) == ("ES_ALLOCATION_EXCLUDES", True)
    assert can_stop(name, "data-nodes-1").verdict is Permission.REFUSE


def test_an_index_that_asks_for_more_copies_than_there_are_nodes() -> None:
    """One node, and every day a new index with a replica: yellow for ever, and no node is to blame.

    https://github.com/cozystack/cozystack/pull/4317
    """
    found = check("es-one-node-and-an-index-with-a-replica", "ES_UNASSIGNED_SHARDS")
    assert "it asks for 2 copies, and 1 node may hold one" in found.objects[0].detail
    assert "lower `index.number_of_replicas`" in (found.hint or "")


def test_no_replicas_are_given_up_for_a_node_that_is_away() -> None:
    """The same, with a second node that is down: with it there are enough."""
    state = load("es-one-node-and-an-index-with-a-replica")
    away = replace(state.expected[0], instance="small/es/nodes-1", name="nodes-1", host="nodes-1")
    found = check_of(replace(state, expected=(*state.expected, away)), "ES_UNASSIGNED_SHARDS")
    assert "number_of_replicas" not in (found.hint or "")


def test_stale_copies_are_kept_and_the_good_ones_are_looked_for() -> None:
    """A data node was off for a day; it alone has come back, and what it has is stale.

    Nobody is to delete that copy, nor to lower the replicas: the good one would be forgotten.
    https://github.com/elastic/elasticsearch/issues/28509
    """
    name = "es-stale-copies-alone-are-back"
    found = check(name, "ES_UNASSIGNED_SHARDS")
    assert "of no use" not in found.objects[0].detail
    assert "bring back the nodes that had the good copies" in (found.hint or "")
    assert "number_of_replicas" not in (found.hint or "")
    assert can_stop(name, "data-01").verdict is Permission.REFUSE


def test_all_shards_of_an_index_are_one_cause() -> None:
    """The same cluster: both primaries are why the index is red; one of them stood beside it as another trouble."""
    because = why("es-stale-copies-alone-are-back", "ES_STATUS").because[0]
    assert because.objects == ("reviews[0] primary", "reviews[1] primary")


def test_the_last_replica_of_a_limit_that_leaves_no_room() -> None:
    """Three nodes in three zones, with two shards of the index at the most: room is left beside the primary alone.

    There are nodes enough: it is the limit that is to be raised.
    https://github.com/opensearch-project/OpenSearch/issues/5908
    """
    name = "es-last-replica-finds-no-zone"
    hint = check(name, "ES_UNASSIGNED_SHARDS").hint or ""
    assert "total_shards_per_node" in hint
    assert "number_of_replicas" not in hint
    assert can_stop(name, "n1").verdict is Permission.OK
    assert can_stop(name, "n3").verdict is Permission.REFUSE


def test_without_a_master_the_node_is_named_whose_vote_is_missing() -> None:
    """Two masters, and the elected one was deleted: the other is not allowed to lead, and no node is at fault but one.

    https://github.com/elastic/elasticsearch/issues/106639
    """
    name = "es-elected-master-is-lost"
    found = check(name, "ES_MASTER")
    assert {b for f in found.objects for b in f.blames} == {"opt/es/master-1"}
    assert "with the old data directory" in (found.hint or "")
    assert can_stop(name, "master-2").verdict is Permission.UNKNOWN


def test_a_majority_that_elects_nobody_is_not_explained_by_the_node_that_is_away() -> None:
    """The same with a third master, which answers: two of three could elect one."""
    state = load("es-elected-master-is-lost")
    third = {"instance": "opt/es/master-3", "name": "master-3"}
    expected, server = replace(state.expected[1], host="master-3", **third), replace(state.servers[1], **third)
    state = replace(state, expected=(*state.expected, expected), servers=(*state.servers, server))
    assert "opt/es/master-1" not in {b for f in check_of(state, "ES_MASTER").objects for b in f.blames}


# HDFS


def test_files_that_ask_for_more_copies_than_there_are_datanodes() -> None:
    """What killed jobs left behind asks for ten copies of six DataNodes: for days the repair did not end.

    http://vlambda.com/wz_7iyxysp3DVy.html
    """
    found = check("hdfs-ten-copies-on-six-datanodes", "HDFS_UNDER_REPLICATED")
    assert "10 copies are asked for, and there are 6 DataNodes" in found.summary
    assert "-setrep 6" in (found.hint or "")
    assert can_stop("hdfs-ten-copies-on-six-datanodes", "dn-1/datanode").verdict is Permission.OK


def test_no_copies_are_given_up_for_datanodes_that_are_dead() -> None:
    """The same, with one of the six dead: that one is looked after first, and it counts as a place for copies."""
    state = load("hdfs-ten-copies-on-six-datanodes")
    dead = replace(state.datanodes[0], live=False, contact_age_s=900.0)
    found = check_of(replace(state, datanodes=(dead, *state.datanodes[1:])), "HDFS_UNDER_REPLICATED")
    assert "6 DataNodes" in found.summary
    assert "-setrep" not in (found.hint or "")


def test_groups_that_ask_for_more_units_than_there_are_datanodes() -> None:
    """The same in erasure coding: nine units of a group on six DataNodes."""
    state = load("hdfs-ten-copies-on-six-datanodes")
    assert state.degraded_blocks
    group = replace(state.degraded_blocks.blocks[0], striped=True, wanted=9, needed=6)
    counts = replace(state.ec_groups, low_redundancy=1, total=1)
    state = replace(state, ec_groups=counts, degraded_blocks=replace(state.degraded_blocks, blocks=(group,)))
    assert "fewer units" in (check_of(state, "HDFS_EC_GROUPS").hint or "")


def test_safe_mode_that_outlived_the_full_disk() -> None:
    """A full disk put the active NameNode in safe mode; it has room again and is active again, still in safe mode.

    Nobody is to look for a disk that is full now.
    https://github.com/apache/hadoop/pull/6207
    """
    name = "hdfs-active-again-and-still-in-safe-mode"
    found = check(name, "HDFS_SAFE_MODE")
    assert found.severity is Severity.CRITICAL
    assert "was nearly full" in found.objects[0].detail
    assert "-safemode leave" in (found.hint or "")
    assert can_stop(name, "nn-0/namenode", accept=("HDFS_SAFE_MODE",)).verdict is Permission.OK


def test_datanodes_behind_one_address_take_each_others_place() -> None:
    """Three DataNodes run, and the NameNode knows one, now this one and now that one: all come from one address.

    https://github.com/Gradiant/bigdata-charts/issues/3
    """
    name = "hdfs-datanodes-behind-one-address"
    found = check(name, "HDFS_DATANODE_MISSING")
    assert {f.object for f in found.objects} == {"pods/hdfs/datanode-0/datanode", "pods/hdfs/datanode-1/datanode"}
    assert "datanode-2 is registered under 10.1.96.1" in (found.hint or "")
    assert can_stop(name, "datanode-2/datanode").verdict is not Permission.OK


def test_decommissioned_datanodes_may_have_all_there_is_of_an_open_file() -> None:
    """HDFS calls three DataNodes decommissioned, and a file is being written on just these: they are not to go at once.

    https://github.com/apache/hadoop/pull/7179
    """
    name = "hdfs-open-file-on-decommissioned-datanodes"
    answer = can_stop(name, *(f"dn-{n}/datanode" for n in (1, 2, 3)))
    assert answer.verdict is Permission.REFUSE
    assert "HDFS_BLOCK" in {r.rule for r in answer.reasons}


def test_safe_mode_names_the_datanodes_whose_reports_never_arrive() -> None:
    """Block reports had grown larger than the NameNode takes: six hours after its start three DataNodes are unheard.

    https://github.com/d2iq-archive/dcos-commons/pull/2521
    """
    name = "hdfs-block-reports-that-never-arrive"
    assert "ipc.maximum.data.length" in (check(name, "HDFS_SAFE_MODE").hint or "")
    assert {c.code for c in why(name, "HDFS_SAFE_MODE").because} == {"HDFS_BLOCK_REPORT_AGE"}


def test_blocks_are_not_lost_whose_datanode_has_not_reported() -> None:
    """The same cluster, once somebody has ended safe mode by hand: what is missing is on live DataNodes."""
    state = load("hdfs-block-reports-that-never-arrive")
    state = replace(
        state,
        namenodes=tuple(replace(n, safe_mode=False, safe_mode_reason=None) for n in state.namenodes),
        replicated_blocks=replace(state.replicated_blocks, missing=2990000),
        corrupt_files=replace(state.corrupt_files, paths=("/data/a",), complete=False),
    )
    blamed = check_of(state, "HDFS_MISSING_BLOCKS").objects[0].blames
    assert blamed == tuple(f"many/hdfs/dn-{n}/datanode" for n in (4, 5, 6))
