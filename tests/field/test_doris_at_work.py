"""What Doris's servers are busy with, what a stop would end, and errors in the words of Doris's and Hive's releases."""

from __future__ import annotations

from pathlib import Path

import pytest

from bdops.checks.engine import WORTH_A_LOOK
from bdops.components.doris.gates.rules import gate_facts
from bdops.components.doris.log_lines import LOG_RULES
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.logs.matcher import explain
from tests.unit.components.doris.test_doris_checks import Change, judged, seen, set_, words, wrong
from tests.unit.components.doris.test_doris_gates import against

HOUR = 3600


@pytest.mark.parametrize(
    ("change", "code", "said"),
    [
        (set_("fe3", queries_s=(2, 6 * HOUR)), "LONG_QUERIES", "query 5e1-1 of ana (connection 1)"),
        (set_("be2", memory_gb=56), "BE_MEMORY", "be2/be: uses 56"),
        (set_("be2", mem_limit="20g"), "BE_MEMORY", "be2/be: uses 20"),
        (set_(jobs={"LOAD": [("PENDING", 9, ""), ("PENDING", 2 * HOUR, "")]}), "JOBS", "broker load is PENDING"),
    ],
)
def test_a_fault_is_found_by_its_check_alone(change: Change, code: str, said: str, tmp_path: Path) -> None:
    state = seen(tmp_path, change)
    assert wrong(state) == {code: "warning"}
    assert said in words(state)
    assert "s3cret" not in repr(state)


def test_a_slow_query_and_a_full_cache_are_only_worth_a_look(tmp_path: Path) -> None:
    state = seen(tmp_path, set_("fe1", queries_s=(900,)), set_("be1", memory_gb=51))
    assert wrong(state) == {}
    assert all(WORTH_A_LOOK in judged(state)[code].summary for code in ("LONG_QUERIES", "BE_MEMORY"))


def test_a_share_of_a_memory_that_is_not_told_is_no_limit(tmp_path: Path) -> None:
    state = seen(tmp_path, set_("be1", memory_gb=500, mem_limit="90%"), release="0.15")
    assert "the limit is not known of be1/be" in judged(state)["BE_MEMORY"].summary


def test_no_fe_stops_while_the_master_fails_at_every_image(tmp_path: Path) -> None:
    state = seen(tmp_path, set_(images={"image_write": (0, 5)}))
    assert (against(state, "fe1"), against(state, "be1")) == ("refuse FE_NO_IMAGE", "ok")
    assert against(state, "fe1", "DORIS_FE_NO_IMAGE").startswith("ok")


def test_a_yes_names_the_work_that_the_stop_hits(tmp_path: Path) -> None:
    state = seen(tmp_path, set_("fe1", queries_s=(3, 9)), set_(jobs={"RESTORE": [("DOWNLOADING", 60, "")]}))
    notes = gate_facts(state).notes
    assert against(state, "fe1 be1") == "ok"
    assert "2 statements" in notes["prod/doris/fe1/fe"]
    assert "the restore of shop.orders" in notes["prod/doris/be1/be"]


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("Set max number of open file descriptors to a value greater than 60000.", "LimitNOFILE"),
        ("JAVA_OPTS_FOR_JDK_17 is not set in fe.conf", "older release"),
        ("IOException: role file and version file must both exist or both not exist.", "meta_dir/image"),
        ("ERROR meta data version is out of date, image: 129. meta: 114.", "newer release"),
        ("detailMessage = After decommission, partition p1 of table shop.orders 's replication", "Add a BE"),
        ("WARN dynamic add partition failed: odd, db: shop, table: orders", "SHOW DYNAMIC"),
        ("timeout when waiting for send fragment rpc, query timeout:900", "brpc_port"),
        ("(10.0.0.1)[E-258]reserve memory failed", "WORKLOAD GROUPS"),
        ("sql hits sql block rule: big, reach tablet_num : 200", "SQL_BLOCK_RULE"),
        ("Transaction commit successfully, BUT data will be visible later", "Do not load it again"),
        ("There are more than 100 unfinished load jobs, please retry later.", "desired_max_waiting_jobs"),
        ("WARN Save image failed: odd", "meta_dir"),
        ("There is no space for group commit stream load async WAL.", "group_commit_wal_path"),
        ("partition numbers 2001 exceeded limit of variable max_auto_partition_num 2000", "partition column"),
    ],
)
def test_an_error_of_doris_is_known_in_its_own_words(text: str, said: str) -> None:
    [(trouble, _, _)] = explain([text], LOG_RULES)
    assert said in trouble.advice


@pytest.mark.parametrize(
    "line",
    [
        "INFO stream load tasks are committed successfully. txns: 7. time cost: 2 ms. data will be visible later.",
        "INFO (replayer|80) replay create sql block rule: big",
        "INFO Table orders already exists but with different schema, will force replace, local table: a",
        "I0101 01:01:01.1 1 thrift_rpc_helper.cpp:1] retrying call frontend service with new address=a",
        "W0101 01:01:01.1 1 status.h:1] meet error status: [E-6007]",
    ],
)
def test_a_line_of_a_healthy_doris_is_no_trouble(line: str) -> None:
    assert list(explain([line] * 70, LOG_RULES)) == []


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("The dir: /tmp/hive should be writable. Current permissions are: rwx------", "733"),
        ("FAILED: SemanticException [Error 10103]: Lock manager could not be initialized", "hive.txn.manager"),
        ("Compaction request for shop.orders is refused, details: Compaction is already scheduled", "SHOW COMPACTIONS"),
        ("IOException: [Error 30022]: Must use HiveInputFormat to read ACID tables", "hive.input.format"),
        ("Replication failed with non recoverable error. Needs manual intervention", "_non_recoverable"),
    ],
)
def test_an_error_of_hive_is_known_in_its_own_words(text: str, said: str) -> None:
    [(trouble, _, _)] = explain([text], HIVE)
    assert said in trouble.advice
