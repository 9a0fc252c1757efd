"""Elections, upgrades and damaged files, as operators told of them in public. What a report leaves out is healthy."""

from __future__ import annotations

import json
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from bdops.collect.state_file import save_state
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.state import Decision, EsState, Explanation, Repository, Snapshot, Unassigned
from bdops.logs.matcher import ServerLog, explain, relevant_log_lines
from tests.support.answers import check_of
from tests.support.cli import bdops
from tests.support.es.states import GONE, UP, cluster, copies, instance

NOW = datetime(2026, 11, 25, tzinfo=UTC)


def hint(state: EsState, code: str) -> str:
    return check_of(state, code).hint or ""


def with_logs(state: EsState, **texts: str) -> EsState:
    logs = (
        ServerLog(name=instance(n), lines=tuple(relevant_log_lines(t.splitlines(), LOG_RULES)))
        for n, t in texts.items()
    )
    return replace(state, logs=tuple(logs))


def may_stop(state: EsState, node: str, folder: Path) -> str:
    save_state(state, folder / "state.json")
    return bdops("es", "can-stop", node, "--state", str(folder / "state.json"), home=folder).stdout


# No master


def without_master(masters: int, *, away: int, log: str) -> EsState:
    """The first ones are away, and the others all have this log."""
    status = {f"m{n}": GONE if n < away else UP for n in range(masters)}
    unread: dict[str, Any] = dict.fromkeys(("members", "health", "settings", "coordination"))
    state = replace(cluster(status), master=None, shards=None, indices=None, **unread)
    servers = tuple(s if s.error else replace(s, master="", version="2.11.0") for s in state.servers or ())
    return with_logs(replace(state, servers=servers), **{name: log for name, how in status.items() if how == UP})


def waiting(found: str) -> str:
    return (
        "[WARN ][o.o.c.c.ClusterFormationFailureHelper] cluster-manager not discovered or elected yet, an election "
        f"requires at least 2 nodes with ids from [a, b, c], have discovered [{{m2}}] which is {found}; discovery will "
        "continue using [10.0.0.1:9300] from hosts providers\n"
    )


ELECTED = "[INFO ][o.o.c.s.MasterService] term: 9, delta: cluster-manager node changed {previous [], current [{m2}]}\n"
DEPOSED = (
    f"{ELECTED}[WARN ][o.o.c.s.MasterService] failing [elected]: failed to commit cluster state version [812]\n"
    "FailedToCommitClusterStateException: node is no longer cluster-manager for term 9 while handling publication\n"
)


@pytest.mark.parametrize("last", ["", waiting("a quorum")])
def test_each_election_is_undone_by_the_next(last: str) -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/11685; the lines are made after its words."""
    state = without_master(5, away=1, log=DEPOSED * 3 + last)
    assert "lose the others again" in check_of(state, "ES_MASTER").summary
    assert "`cluster.election.initial_timeout: 2s`" in hint(state, "ES_MASTER")


@pytest.mark.parametrize("later", [ELECTED, waiting("not a quorum"), "[INFO ] version[2.11.0], pid[7]"])
def test_elections_that_clashed_earlier_are_not_the_reason_now(later: str) -> None:
    assert "initial_timeout" not in hint(without_master(5, away=1, log=DEPOSED * 3 + later), "ES_MASTER")


@pytest.mark.parametrize(
    ("away", "log", "advice"),
    [
        (0, waiting("a quorum"), "enough masters are found"),
        (1, waiting("not a quorum") + waiting("a quorum"), "enough masters are found"),
        (0, waiting("not a quorum"), "the election needs votes"),
        (1, waiting("not a quorum"), "start m0 with the old data directory"),
        (1, waiting("not a quorum") + ELECTED, "says every 10 s"),
    ],
)
def test_without_a_health_report_the_logs_tell_what_the_election_waits_for(away: int, log: str, advice: str) -> None:
    assert advice in hint(without_master(3, away=away, log=log), "ES_MASTER")


def test_a_master_with_a_new_disk_does_not_hide_the_one_that_is_down() -> None:
    new = "[WARN ] master not discovered yet, this node has not previously joined a bootstrapped cluster"
    state = with_logs(without_master(3, away=1, log=""), m1=new, m2=waiting("not a quorum"))
    assert hint(state, "ES_MASTER").startswith("start m0")


def test_two_of_three_masters_were_not_moved_to_the_new_hosts() -> None:
    """https://github.com/opensearch-project/opensearch-k8s-operator/issues/266"""
    state = without_master(3, away=2, log=waiting("not a quorum"))
    assert hint(state, "ES_MASTER").startswith("start m0, m1 with the old data directory")


def test_the_first_masters_do_not_find_each_other() -> None:
    """https://github.com/elastic/elasticsearch/issues/50733"""
    log = (
        "[WARN ] master not discovered yet, this node has not previously joined a bootstrapped (v7+) cluster, and this "
        "node must discover master-eligible nodes [m0, m1, m2] to bootstrap a cluster: have discovered [{m1}]"
    )
    assert "9300 open between them" in hint(without_master(3, away=0, log=log), "ES_SERVER_LOG")


def test_the_only_voter_may_not_stop(tmp_path: Path) -> None:
    """https://github.com/cozystack/cozystack/issues/4230"""
    state = cluster(["first", "node1"], copies("a", 0, ["node1"]), roles={"first": ("master",)}, voting=["first"])
    assert "ES_ONLY_MASTER" in may_stop(state, "first", tmp_path)


# Upgrades


def ended(log: str) -> str:
    return hint(with_logs(cluster({"node1": UP, "node2": UP, "node3": GONE}), node3=log), "ES_SERVER_LOG")


MAPPING = "java.lang.IllegalStateException: Failed to parse mappings for index [[a/x1]]"
CAUSE = "Likely root cause: java.lang.IllegalArgumentException: Unknown pattern letter: t"
IN_JSON = {
    "@timestamp": "2026-11-24T10:00:00.000Z",
    "log.level": "ERROR",
    "message": "uncaught exception in thread [main]",
    "error.type": "org.elasticsearch.bootstrap.StartupException",
    "error.message": MAPPING,
    "error.stack_trace": f"{MAPPING}\n{CAUSE}",
}


@pytest.mark.parametrize("log", [json.dumps(IN_JSON), f"uncaught exception in thread [main]\n{MAPPING}\n{CAUSE}"])
def test_version_8_cannot_read_a_mapping_of_version_7(log: str) -> None:
    """https://github.com/elastic/elasticsearch/issues/84199"""
    assert "The line names the index" in ended(log)
    assert "Does neither version start?" in ended(log)


def test_the_way_back_does_not_lead_in_a_circle() -> None:
    assert "Does neither version start?" in ended("java.nio.file.FileSystemException: /data/nodes/0: Not a directory")


def test_the_package_was_upgraded_under_a_running_node() -> None:
    """https://github.com/elastic/elasticsearch/issues/116748"""
    log = (
        "[ERROR][o.e.b.ElasticsearchUncaughtExceptionHandler] fatal error in thread [masterService], exiting\n"
        "java.util.ServiceConfigurationError: Error loading SPI class list from URL: jar:file:///x-8.15.3.jar"
    )
    assert "Was it upgraded while it ran? Start it" in ended(log)


def test_an_upgrade_goes_on_while_a_new_index_lacks_its_replica(tmp_path: Path) -> None:
    """https://github.com/elastic/cloud-on-k8s/issues/8654"""
    refusals = tuple(Decision(node=n, decider="node_version", explanation="older") for n in ("node1", "node2"))
    told = Explanation(index="a", shard=0, primary=False, can_allocate="no", summary="no", decisions=refusals)
    state = cluster(shards=copies("a", 0, ["node3", None]), explanations=(told,))
    assert "go on with the upgrade" in hint(state, "ES_UNASSIGNED_SHARDS")
    assert "nothing speaks against it" in may_stop(state, "node2", tmp_path)
    assert "ES_LAST_COPY" in may_stop(state, "node3", tmp_path)


# Copies without a node


def test_the_explanation_waits_for_ever_after_a_node_has_stopped() -> None:
    """https://github.com/opensearch-project/OpenSearch/issues/14903"""
    refusals = tuple(Decision(node=n, decider="same_shard", explanation="has one") for n in ("node1", "node2"))
    told = Explanation(index="a", shard=0, primary=False, can_allocate="awaiting_info", summary="", decisions=refusals)
    left = Unassigned(reason="NODE_LEFT", details="node_left [id-node3]")
    shards = [s if s.node else replace(s, unassigned=left) for s in copies("a", 0, ["node1", "node2", None])]
    state = cluster({"node1": UP, "node2": UP, "node3": GONE}, shards, explanations=(told,))
    assert hint(state, "ES_UNASSIGNED_SHARDS").startswith("start node3")


def test_the_only_copy_is_damaged() -> None:
    """https://github.com/elastic/elasticsearch/issues/40244"""
    why = Unassigned(reason="ALLOCATION_FAILED", failed_attempts=1, details="CorruptIndexException[header mismatch]")
    told = Explanation(index="a", shard=0, primary=True, can_allocate="no_valid_shard_copy", summary="stale or corrupt")
    state = cluster(["node1"], copies("a", 0, [None], unassigned=why), explanations=(told,))
    assert "a is damaged on its disk: restore it" in hint(state, "ES_UNASSIGNED_SHARDS")


# Snapshots in which the same index fails each time

NO_LIST = "IllegalStateException: Could not find a readable index-N file in a non-empty shard snapshot directory"


def failing(reason: str, *failed: str) -> EsState:
    """A snapshot a day, the newest first; in each one of the indices a and b has failed."""
    snapshots = tuple(
        Snapshot(
            name=f"s{days}",
            state="PARTIAL",
            started_at=NOW - timedelta(days=days, hours=1),
            indices=("a", "b"),
            in_part=(index,),
            failed_shards=1,
            total_shards=2,
            reason=reason,
        )
        for days, index in enumerate(failed)
    )
    shards = [*copies("a", 0, ["node1"]), *copies("b", 0, ["node2"])]
    return cluster(shards=shards, repositories=(Repository(name="r", snapshots=snapshots),))


def test_the_repository_has_lost_the_list_of_one_shard() -> None:
    """https://github.com/elastic/elasticsearch/issues/91112"""
    state = failing(NO_LIST, "a", "a")
    assert "register a new repository in an empty place" in hint(state, "ES_BACKUP_FAILED")
    assert "ES_BACKUP_FAILED" in hint(state, "ES_BACKUP_MISSING")
    ((trouble, _, _),) = explain([NO_LIST], LOG_RULES)
    assert "a new repository" in trouble.advice


@pytest.mark.parametrize(
    ("reason", "advice"),
    [
        ("CorruptStateException[codec footer mismatch]", "a new repository"),
        ("CorruptIndexException[checksum failed (hardware problem?)]", "a file is damaged"),
        ("the contents of the repository do not match its expected state", "whatever else writes"),
    ],
)
def test_other_damage_that_a_snapshot_meets(reason: str, advice: str) -> None:
    assert advice in hint(failing(reason, "a"), "ES_BACKUP_FAILED")


def test_an_index_that_fails_each_time_for_a_reason_that_is_not_known() -> None:
    assert hint(failing("odd", "a", "a"), "ES_BACKUP_FAILED").startswith("a failed in the snapshot before too")
    assert "before too" not in hint(failing("odd", "a", "b"), "ES_BACKUP_FAILED")
    assert "before too" not in hint(failing("odd", "a"), "ES_BACKUP_FAILED")
