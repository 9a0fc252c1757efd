"""Servers that were restarted, moved or taken away, as operators of Elasticsearch, OpenSearch and HDFS told of them in
public. What a report leaves out is healthy."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bdops.checks.model import Severity
from bdops.components.es.state import EsState, Health, MasterStability
from bdops.components.hdfs.state import HdfsState
from bdops.core.gate import Permission
from tests.field.test_reports_es_shards import explained, hint, stop, without_node
from tests.field.test_reports_hdfs_datanodes import can_stop, cluster, with_datanode
from tests.support.answers import check_of
from tests.support.es.states import cluster as es_cluster
from tests.unit.components.es.test_es_states import assert_live_run_tells_as_much


def without_master(minutes_since_last_start: int) -> EsState:
    """Five masters find each other, and none is elected. One was started last, the others weeks ago."""
    state = es_cluster([f"c{n}" for n in range(1, 6)])
    last = state.taken_at - timedelta(minutes=minutes_since_last_start)
    started = [last, *[state.taken_at - timedelta(days=40, hours=n) for n in range(4)]]
    servers = tuple(replace(s, master="", started_at=at) for s, at in zip(state.servers or (), started, strict=True))
    waits = MasterStability(status="red", waits_for="have discovered [{c1}, {c2}, {c3}, {c4}, {c5}] which is a quorum")
    return replace(state, servers=servers, master=None, stability=waits)


def test_a_master_that_came_back_with_an_old_state_keeps_all_from_an_election() -> None:
    """A rolling restart; one of five masters had old data. Only its stop helped. Slow disks were to be looked for.

    https://wikitech.wikimedia.org/wiki/Incidents/2025-07-21_Cirrussearch_outage
    """
    state = without_master(20)
    assert hint(state, "ES_MASTER").startswith("did it begin with the start of c1? Then stop its service")
    assert "keep the old one until all is green" in hint(state, "ES_MASTER")
    assert "slow disks" in hint(without_master(50000), "ES_MASTER")
    assert_live_run_tells_as_much(state)


def test_a_replica_that_is_ahead_of_its_primary_is_made_anew() -> None:
    """After a restart five tries failed, and so does each further one, which was the advice.

    https://github.com/opensearch-project/OpenSearch/issues/20399
    """
    told = "ReplicationFailedException[Rejecting stale metadata checkpoint [segmentsGen=13] since initial checkpoint"
    info = {"reason": "ALLOCATION_FAILED", "at": "2026-11-24T04:59:38.099Z", "failed_attempts": 5, "details": told}
    shards = without_node("f", ["node1", None], info)
    why = explained(shards[1], {"node2": ("max_retry", "shard has exceeded the maximum number of retries [5]")})
    assert "Lower `index.number_of_replicas` by one" in hint(es_cluster(shards=shards, explanations=why))


def test_indices_that_are_not_loaded_yet_are_in_no_danger() -> None:
    """`gateway.recover_after_nodes` was too high, and nodes must be restarted to lower it. "Read at different moments"
    was said, and to wait.

    https://github.com/elastic/elasticsearch/issues/25126
    """
    blocks = ("state not recovered / initialized",)
    reason = stop(es_cluster(cluster_blocks=blocks, health=Health(status="red")), "node1").reasons[0]
    assert ("not loaded yet" in reason.harm, reason.acceptable) == (True, True)


def test_a_machine_that_was_taken_away_with_its_name_can_be_accepted() -> None:
    """Else nothing can be restarted until the inventory is mended."""
    gone = {"error": "the name does not resolve", "error_kind": "unknown", "master": None, "disks": None}
    state = es_cluster(["a", "b", "c", "d", "e"])
    servers = tuple(replace(s, **gone) if s.name == "e" else s for s in state.servers or ())
    state = replace(state, servers=servers, members=tuple(m for m in state.members or () if m.name != "e"))
    (reason,) = stop(state, "a").reasons
    assert (reason.rule, reason.acceptable) == ("ES_UNREADABLE", True)


# HDFS


def test_a_datanode_whose_machine_was_deleted_is_not_to_be_started() -> None:
    """It is in the inventory no more, and was CRITICAL for ever.

    https://github.com/microsoft/pai/issues/1852
    """
    state = with_datanode(cluster(5), 5, live=False, contact_age_s=90000.0, blocks=0)
    assert check_of(state, "HDFS_DATANODE_DEAD").severity is Severity.CRITICAL
    state = replace(state, expected=tuple(e for e in state.expected or () if e.host != "dn-5"))
    found = check_of(state, "HDFS_DATANODE_DEAD")
    assert (found.severity, "dfs.hosts.exclude" in (found.hint or "")) == (Severity.WARNING, True)


def test_datanodes_that_are_all_dead_were_not_taken_away() -> None:
    """Whatever the inventory calls them: nothing can be read or written."""
    state = cluster(5)
    dead = tuple(replace(d, live=False, contact_age_s=900.0) for d in state.datanodes or ())
    state = replace(state, datanodes=dead, expected=tuple(e for e in state.expected or () if e.role != "datanode"))
    found = check_of(state, "HDFS_DATANODE_DEAD")
    assert (found.severity, "dfs.hosts.exclude" in (found.hint or "")) == (Severity.CRITICAL, False)


def with_moved_journalnode(*, old_one_runs: bool) -> HdfsState:
    """jn-3 is there instead of jn-1, and the NameNodes were not restarted: they write to jn-1."""
    state = cluster(5)
    new = {"name": "batch/hdfs/jn-3/journalnode", "host": "jn-3", "address": "10.0.2.4"}
    expected = tuple(replace(e, **new) if "jn-1" in e.name else e for e in state.expected or ())
    nodes = tuple(
        replace(n, instance=new["name"], last_txid=0, txns_written=0) if "jn-1" in n.instance else n
        for n in state.journalnodes or ()
    )
    streams = tuple(
        replace(s, out_of_sync=not old_one_runs) if s.address == "10.0.2.2:8485" else s
        for s in state.journal_streams or ()
    )
    return replace(state, expected=expected, journalnodes=nodes, journal_streams=streams)


def test_a_journalnode_that_was_moved_is_no_reserve() -> None:
    """It said "3 of 3 take edits; 1 more may fail", where the next failure stopped HDFS.

    https://github.com/apache/ambari/pull/2363
    """
    found = check_of(with_moved_journalnode(old_one_runs=False), "HDFS_JOURNAL_QUORUM")
    assert "2 of 3 JournalNodes take edits; the next failure stops" in found.summary
    assert "still write to 10.0.2.2:8485" in (found.hint or "")
    found = check_of(with_moved_journalnode(old_one_runs=True), "HDFS_JOURNAL_QUORUM")
    assert (found.severity, "1 more may fail" in found.summary) == (Severity.WARNING, True)
    assert can_stop(with_moved_journalnode(old_one_runs=False), "dn-1").verdict is Permission.REFUSE
