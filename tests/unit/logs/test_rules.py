"""Each example in a rule file, and each excerpt in `cases`, selects the expected rules."""

from __future__ import annotations

import pytest

from bdops.logs.matcher import explain, find_exit_cause, interpret_unknown_error, match_error, relevant_log_lines
from bdops.logs.rules import Kind
from tests.support.log_cases import SYSTEMS, cases, examples, rules_of, trace


def selected(system: str, lines: list[str]) -> list[str]:
    return [match.rule.id for match in explain(lines, rules_of(system))]


@pytest.mark.parametrize("system", SYSTEMS)
def test_each_example_selects_only_its_rule(system: str) -> None:
    results = [(rule_id, selected(system, lines)) for rule_id, lines in examples(system)]
    assert results
    assert [(rule_id, actual) for rule_id, actual in results if actual != [rule_id]] == []


@pytest.mark.parametrize("system", SYSTEMS)
def test_each_case_selects_its_rules_in_order(system: str) -> None:
    results = [(case, selected(system, case["log"].split("\n"))) for case in cases(system) if "rules" in case]
    assert results
    assert [(case, actual) for case, actual in results if actual != case["rules"]] == []


@pytest.mark.parametrize("system", ["yarn", "hive", "flink", "trino", "doris"])
def test_an_error_without_a_rule_is_attributed_to_its_subsystem(system: str) -> None:
    results = [(case, interpret_unknown_error(case["log"], system).id) for case in cases(system) if "subsystem" in case]
    assert results
    assert [(case, actual) for case, actual in results if actual != case["subsystem"]] == []


@pytest.mark.parametrize("system", ["kafka", "hdfs", "es", "zk"])
def test_a_fatal_example_is_also_the_exit_cause(system: str) -> None:
    rules = rules_of(system)
    for rule_id, lines in examples(system):
        (match,) = explain(lines, rules)
        cause = find_exit_cause(list(relevant_log_lines(lines, rules)), rules)
        assert (cause and cause[0].id) == (rule_id if match.rule.kind is Kind.FATAL else None)


@pytest.mark.parametrize("system", SYSTEMS)
@pytest.mark.parametrize(
    ("line", "rule_id"),
    [
        ("java.io.IOException: Too many open files", "os.too_many_open_files"),
        ("java.io.IOException: Too many open files in system", "os.system_file_limit"),
    ],
)
def test_a_shared_rule_has_the_same_id_in_every_system(system: str, line: str, rule_id: str) -> None:
    assert selected(system, [line]) == [rule_id]


def test_an_include_extends_the_shared_texts_and_advice() -> None:
    kafka, flink = rules_of("kafka"), rules_of("flink")
    assert selected("kafka", ["java.io.IOException: Disk quota exceeded"]) == ["os.disk_full"]
    assert not flink.get("os.disk_full").matching_lines("java.io.IOException: Disk quota exceeded")
    shared, extended = (rules.get("os.too_many_open_files").advice for rules in (flink, kafka))
    assert shared in extended
    assert shared != extended


def test_a_catch_all_rule_yields_to_a_common_java_cause() -> None:
    lines = ["FATAL Error starting ResourceManager", "java.io.IOException: Name node is in safe mode"]
    assert selected("yarn", lines) == ["hdfs_client.unavailable"]


def test_a_specific_rule_wins_over_a_generic_one() -> None:
    generic = match_error("java.net.UnknownHostException: db1", rules_of("hive"))
    specific = match_error("java.net.UnknownHostException: db1\nToo many open files", rules_of("hive"))
    assert generic is not None
    assert specific is not None
    assert (generic.kind, specific.id) == (Kind.GENERIC, "os.too_many_open_files")


START = "INFO STARTUP_MSG: Starting DataNode"
DISK_FULL = "java.io.IOException: No space left on device"


@pytest.mark.parametrize(
    ("lines", "rule_id"),
    [
        pytest.param([START, DISK_FULL], "os.disk_full", id="last run"),
        pytest.param([START, DISK_FULL, START], "os.disk_full", id="restart loop"),
        pytest.param([START, DISK_FULL, START, START], None, id="two runs ago"),
        pytest.param([START, DISK_FULL, START, "successfully registered with NN"], None, id="joined since"),
        pytest.param([START, DISK_FULL, "RECEIVED SIGNAL 15"], None, id="stopped"),
        pytest.param([START, DISK_FULL, "RECEIVED SIGNAL 15", START], None, id="stopped and started"),
        pytest.param([START, "RECEIVED SIGNAL 15", "code=exited, status=143"], "os.stopped", id="stopped by systemd"),
    ],
)
def test_the_exit_cause_comes_from_the_run_that_failed(lines: list[str], rule_id: str | None) -> None:
    cause = find_exit_cause(lines, rules_of("hdfs"))
    assert (cause and cause[0].id) == rule_id


@pytest.mark.parametrize(
    ("thrown", "frames", "words"),
    [
        ("a.b.OddException: odd", ["org.postgresql.core.v3.Executor.receive"], "JDBC driver"),
        ("a.b.OddException: odd", ["java.util.HashMap.get", "org.datanucleus.store.Table.check"], "DataNucleus"),
        ("a.b.OddException: odd", ["org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.Zk.get"], "zk check"),
        ("a.b.OddException: odd", ["org.apache.hadoop.hdfs.DFSClient.open"], "HDFS client (DFSClient.open)"),
        ("a.b.OddException: odd", ["java.security.jgss/sun.security.krb5.KrbApReq.check"], "Kerberos"),
        ("org.rocksdb.RocksDBException: odd", [], "RocksDB"),
        ("a.b.OddException: odd", ["org.apache.hadoop.yarn.server.Queue.add"], "own code (Queue.add)"),
        ("a.b.OddException: odd", ["com.fasterxml.jackson.Mapper.read", "com.acme.Udf.eval"], "called by com.acme"),
        ("java.lang.NullPointerException", ["com.acme.Udf.eval"], "a user's jar"),
        ("java.lang.AbstractMethodError: org.a.b.Thing.go()V", [], "versions are mixed"),
        ("java.lang.NullPointerException", ["StreamExecCalc$15.processElement"], "generated for a query"),
    ],
)
def test_an_unknown_error_is_described_by_its_frames_and_class(thrown: str, frames: list[str], words: str) -> None:
    assert words in " ".join(interpret_unknown_error("\n".join(trace(thrown, *frames)), "yarn").sentences)
