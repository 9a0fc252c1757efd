"""Moves that fail or leave nodes uneven, as operators described them in public. Log lines are made up to fit."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.components.es.collect import parse
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.operations.rebalance.imbalance import why_uneven
from bdops.components.es.state import EsState, Index, Recovery
from bdops.components.hdfs.state import Leaving
from bdops.logs.matcher import explain
from tests.field.test_moving_data import holding
from tests.field.test_moving_uneven import having, plan_of
from tests.field.test_moving_unheeded import mounted, of_log, sized, skewed
from tests.field.test_reports_hdfs_datanodes import with_datanode
from tests.support.answers import check_of
from tests.support.es.states import copies

THREE, FOUR = ["n1", "n2", "n3"], ["n1", "n2", "n3", "n4"]
FAILED = (
    (
        "[2026-02-18T10:00:00,000][WARN ][o.e.i.c.IndicesClusterStateService] [n3] [products][0] marking and sending "
        "shard failed due to [failed recovery]"
    ),
    "org.elasticsearch.indices.recovery.RecoveryFailedException: [products][0]: Recovery failed from {n1} into {n3}",
)


def of_version(state: EsState, version: str) -> EsState:
    return replace(state, members=tuple(replace(m, version=version) for m in state.members or ()))


def advice(*lines: str) -> str:
    return " ".join(f"{trouble.means}: {trouble.advice}" for trouble, _, _ in explain(lines, LOG_RULES))


def products(**first: Any) -> EsState:
    """Six shards on two nodes of three; the first copy is as said."""
    shards = [s for k in range(6) for s in copies("products", k, [THREE[k % 2], THREE[(k + 1) % 2]])]
    young = Recovery(index="products", shard=0, node="n3", stage="INDEX", running_s=2)
    recoveries = (young,) if first.get("relocating_to") else ()
    return sized(THREE, [replace(shards[0], **first), *shards[1:]], recoveries=recoveries)


def test_one_node_of_four_gets_no_shard() -> None:
    """https://github.com/elastic/elasticsearch/issues/9023"""
    state = sized(FOUR, [s for k in range(5) for s in copies("tweets", k, ["n1", FOUR[1 + k % 2]])])
    report = why_uneven(having(state, {"balance.shard": "0.6"}), None)
    assert "fewer shards" in list(report.tables[0].rows)[-1]["why"]
    assert "bdops es rebalance" in report.facts["to even them out"]


def test_one_node_has_the_large_shards_and_one_the_small() -> None:
    """https://github.com/elastic/elasticsearch/issues/7155"""
    indices = {f"i{n}{k}": (gb, f"node{n}") for n, gb in ((1, 80), (2, 20), (3, 1)) for k in range(10)}
    state = holding(indices, [800], [200], [10])
    assert "content with that" in why_uneven(state, None).summary
    assert max(row["disk_after"] for row in plan_of(state).tables[0].rows) < 40


def test_large_shards_move_after_a_node_has_come_back() -> None:
    """https://github.com/elastic/elasticsearch/issues/11107"""
    nodes = [f"n{n}" for n in range(1, 7)]
    shards = [s for k in range(12) for s in copies("big", k, [nodes[k % 5], nodes[(k + 1) % 5]])]
    for k in (0, 4):
        shards[k] = replace(shards[k], state="RELOCATING", relocating_to="n6")
    facts = why_uneven(sized(nodes, shards, 34), None).facts
    assert "bytes do not count" in facts["Elasticsearch makes even"]
    assert facts["on their way"].startswith("2 copies")


def test_a_node_is_never_emptied_as_the_others_have_all_they_may() -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/3231"""
    index = Index(name="logs", shards=6, replicas=1, allocation={"index.routing.allocation.total_shards_per_node": "4"})
    shards = [s for k in range(6) for s in copies("logs", k, [THREE[k % 3], THREE[(k + 1) % 3]])]
    state = having(sized(THREE, shards, indices=[index]), {"exclude._name": "n3"})
    assert "total_shards_per_node is 4" in check_of(state, "ES_ALLOCATION_EXCLUDES").summary


def test_moves_to_a_restarted_node_fail_and_begin_anew() -> None:
    """https://github.com/elastic/elasticsearch/issues/16716: a version that does not count them."""
    state = products(state="RELOCATING", relocating_to="n3")
    assert "log of n3" in why_uneven(state, None).facts["failed moves"]
    said = advice(*FAILED, "Caused by: org.elasticsearch.index.mapper.MapperParsingException: failed to parse [price]")
    assert "again and again" in said
    assert "dmesg" not in said


@pytest.mark.parametrize(
    ("failed", "to", "told"), [(0, "n3", False), (1, "n3", False), (2, "n3", True), (2, None, False), (5, None, True)]
)
def test_moves_that_elasticsearch_counts_as_failed_are_told(failed: int, to: str | None, told: bool) -> None:
    state = products(state="RELOCATING" if to else "STARTED", relocating_to=to, failed_moves=failed)
    assert ("failed moves" in why_uneven(state, None).facts) is told
    if told:
        found = check_of(state, "ES_RECOVERY_STALLED")
        assert "products[0] primary" in found.summary
        assert "retry-failed" in (found.hint or "")


@pytest.mark.parametrize(("info", "count"), [({"failed_attempts": 3}, 3), ({}, 0), (None, None)])
def test_failed_moves_are_read_where_they_are_told(info: dict[str, int] | None, count: int | None) -> None:
    copy = {"state": "STARTED", "primary": True, "node": "a"} | (
        {} if info is None else {"relocation_failure_info": info}
    )
    assert next(parse._shards({"logs": {"shards": {"0": [copy]}}}, {})).failed_moves == count


def test_mounted_shards_cannot_move_as_their_snapshot_is_gone() -> None:
    """https://github.com/elastic/elasticsearch/issues/155304"""
    said = advice(
        *FAILED, "Caused by: java.nio.file.NoSuchFileException: Blob object [indices/x/0/snap-a.dat] not found"
    )
    assert "files are missing in a repository" in said


@pytest.mark.parametrize(("role", "opensearch"), [("data_frozen", False), ("search", True), ("warm", True)])
def test_advice_on_mounted_shards_is_that_of_the_product(role: str, opensearch: bool) -> None:
    state = mounted(role, ["s1", "s2"])
    for said in (why_uneven(state, None).summary, plan_of(state).summary):
        assert ("OpenSearch" in said) is opensearch
        assert ("allocation/explain" in said) is not opensearch


def test_one_node_has_twice_the_primaries_after_another_has_left() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/12250"""
    primaries = ["n1"] * 10 + ["n2", "n3", "n4"] * 5
    replicas = ["n2"] * 4 + ["n3"] * 3 + ["n4"] * 3 + ["n3", "n4", "n2"] * 4 + ["n1", "n1", "n3"]
    state = sized(FOUR, [s for k in range(25) for s in copies(f"i{k % 5}", k // 5, [primaries[k], replicas[k]])])
    said = why_uneven(of_version(state, "2.12.0"), None).facts["primaries"]
    assert "n1 has 10 of 25" in said
    assert "rebalance.primary.enable" in said
    assert "OpenSearch" not in why_uneven(of_version(state, "8.15.0"), None).facts["primaries"]


@pytest.mark.parametrize(("version", "flawed"), [("2.7.3", True), ("2.7.4", False), ("2.8.1", True), ("3.3.6", False)])
def test_a_file_and_a_decommission_wait_for_each_other(version: str, flawed: bool) -> None:
    """https://github.com/apache/hadoop/pull/199"""
    left = Leaving(for_s=90_000, low_redundancy=1, only_copies=1, open_files=1)
    state = with_datanode(skewed(version), 1, admin_state="decommissioning", leaving=left)
    assert ("HDFS-11499" in (check_of(state, "HDFS_DATANODE_LEAVING").hint or "")) is flawed


def test_the_log_of_such_a_file_names_the_decommission(tmp_path: Path) -> None:
    line = (
        "WARN StateChange: Failed to release lease for file /a. Committed blocks are waiting to be minimally replicated"
    )
    assert "bdops hdfs recommission" in of_log(tmp_path, line)


def test_the_balancer_hangs_on_erasure_coded_files(tmp_path: Path) -> None:
    """https://github.com/apache/hadoop/pull/3546"""
    line = "WARN balancer.Dispatcher: Dispatcher thread failed"
    assert "HDFS-16268" in of_log(tmp_path, line, "java.lang.NullPointerException")


def test_the_ticket_of_a_balancer_ends_before_its_work(tmp_path: Path) -> None:
    """https://community.cloudera.com/t5/Community-Articles/HDFS-Balancer-and-Kerberos-Ticket-Renewal/ta-p/245536"""
    assert "klist" in of_log(tmp_path, "WARN ipc.Client: javax.security.sasl.SaslException: GSS initiate failed")
