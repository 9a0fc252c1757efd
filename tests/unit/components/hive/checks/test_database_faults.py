"""Faults of the database under which the servers still answer, and what only looks like one."""

from __future__ import annotations

from dataclasses import replace

import pytest

from bdops.checks.model import Severity
from bdops.components.hive.collect.ids import Reading, disagreements
from bdops.components.hive.collect.metastore_load import in_use
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.state import DatabaseLoad, IdCounter
from bdops.logs.evidence import LogTail, running_server_evidence
from bdops.render.logs import log_report
from tests.support.hive.states import HEALTHY, result


def sights(text: str) -> dict[str, Reading]:
    """Of two metastores: a letter for each database, and the newest transaction."""
    return {name: (frozenset(item[:-1]), int(item[-1])) for name, item in zip("AB", text.split(), strict=True)}


@pytest.mark.parametrize(
    ("first", "later", "behind"),
    [("a1 ab2", "ab3 ab4", ""), ("ab1 a1", "a1 a1", ""), ("a5 a1", "a6 a2", "B"), ("a1 ab1", "a1 ab1", "A")],
)
def test_work_between_the_questions_sets_no_metastore_apart(first: str, later: str, behind: str) -> None:
    assert "".join(item.name for item in disagreements(sights(first), sights(later))) == behind


@pytest.mark.parametrize(
    ("table", "taken", "severity"),
    [("TBLS", 10**9, Severity.OK), ("TBLS", 20, Severity.WARNING), ("TXNS", 10**9, Severity.CRITICAL)],
)
def test_ids_that_are_far_ahead_matter_only_for_transactions(table: str, taken: int, severity: Severity) -> None:
    counter = IdCounter(name="one", table=table, next_id=11, taken=taken)
    assert result(replace(HEALTHY, counters=(counter,)), "HIVE_DATABASE").severity is severity


@pytest.mark.parametrize(("own", "severity"), [(2, Severity.OK), (20, Severity.WARNING)])
def test_a_replica_that_only_others_read_is_not_a_fault(own: int, severity: Severity) -> None:
    load = DatabaseLoad(in_use=True, read_only=True, own_sessions=own, clients={"reports from 10.9.9.9": 30})
    check_result = result(replace(HEALTHY, database_load=load), "HIVE_DATABASE")
    assert (check_result.severity, "read-only" in check_result.summary) == (severity, True)


@pytest.mark.parametrize(("members", "used"), [(0, False), (3, None)])
def test_an_idle_member_of_a_galera_cluster_does_not_show_who_uses_it(members: int, used: bool | None) -> None:
    assert in_use([{"uses_it": 0, "primary_port": 3306}], 3306, {"wsrep_cluster_size": members}) is used


def test_a_missing_right_is_known_in_a_metastore_that_runs() -> None:
    line = "2026-12-31T05:00:00,000 ERROR [pool-1] retry.SqlRetryHandler: permission denied for sequence TXNS_seq"
    log = LogTail(server="one", system="hive", lines=(line,) * 3)
    (evidence,) = running_server_evidence(log, LOG_RULES, is_blamed=False, serves=True, others_run=True)
    assert "permission denied for sequence" in evidence.line


@pytest.mark.parametrize(
    ("key", "values", "differ"),
    [
        ("hive.local.time.zone", "UTC Etc/UTC GMT UTC", False),
        ("hive.metastore.warehouse.dir", "/w hdfs://ns1/w/ hdfs:///w /w", False),
        ("hive.metastore.warehouse.dir", "/w /w /w /x", True),
    ],
)
def test_another_spelling_is_the_same_setting(key: str, values: str, differ: bool) -> None:
    pairs = zip(HEALTHY.servers or (), values.split(), strict=True)
    state = replace(HEALTHY, servers=tuple(replace(name, conf={key: value}) for name, value in pairs))
    assert bool(result(state, "HIVE_SERVERS_DIFFER").objects) == differ


def test_a_frequent_warning_does_not_hide_the_others() -> None:
    lines = ["WARN [main] the cleaner is off", *["WARN [main] a pool is small"] * 3]
    assert "the cleaner is off" in str(log_report(lines, LOG_RULES).facts["_advice"])
