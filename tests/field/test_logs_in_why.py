"""What `bdops why` makes of logs, and what bdops says of a trace that it has never seen."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import WORTH_A_LOOK
from bdops.checks.model import CheckResult, Severity
from bdops.cli.log_evidence import in_order
from bdops.collect.state_file import save_state
from bdops.components.trino.state import Query
from bdops.core.model import Host, Instance
from bdops.logs.evidence import (
    LogEvidence,
    LogTail,
    merge_evidence,
    running_server_evidence,
    stopped_server_evidence,
    without_error,
)
from bdops.logs.text import shorten_line
from bdops.registry import COMPONENTS, component
from bdops.render.logs import log_report
from bdops.render.why import why_report, worth_a_look
from tests.support.cli import bdops
from tests.support.trino import builders as trino

UNIT = Path(__file__).parents[1] / "unit"
WELL, BROKER_DOWN = UNIT / "yarn/data/healthy.json", UNIT / "kafka/data/two_brokers_down.json"


def trace(thrown: str, *calls: str) -> list[str]:
    """An error whose deepest cause is this, below two wrappers."""
    return [
        "ERROR Worker: it failed",
        "java.lang.RuntimeException: wrapped",
        "\tat java.base/java.lang.Thread.run(Thread.java:840)",
        "Caused by: java.util.concurrent.ExecutionException: wrapped again",
        f"Caused by: {thrown}",
        *(f"\tat {call}(Source.java:1) ~[some.jar:1.0]" for call in calls),
        "\t... 12 more",
    ]


def said(lines: list[str], system: str = "yarn") -> str:
    report = log_report(lines, component(system).messages, system)
    return f"{report.summary} {report.facts['_advice']} {list(report.tables[0].rows)}"


@pytest.mark.parametrize(
    ("thrown", "calls", "words"),
    [
        ("a.b.OddException: odd", ["org.postgresql.core.v3.Executor.receive"], ["JDBC driver", "database's log"]),
        ("a.b.OddException: odd", ["java.util.HashMap.get", "org.datanucleus.store.Table.check"], ["DataNucleus"]),
        ("a.b.OddException: odd", ["org.apache.flink.shaded.zookeeper3.org.apache.zookeeper.Zk.get"], ["zk check"]),
        ("a.b.OddException: odd", ["org.apache.hadoop.hdfs.DFSClient.open"], ["client of HDFS (DFSClient.open)"]),
        ("a.b.OddException: odd", ["org.apache.hadoop.fs.s3a.S3AUtils.translate"], ["client of S3", "403"]),
        ("a.b.OddException: odd", ["java.security.jgss/sun.security.krb5.KrbApReq.check"], ["Kerberos", "klist"]),
        ("org.rocksdb.RocksDBException: odd", [], ["RocksDB"]),
        ("a.b.OddException: odd", ["org.apache.hadoop.yarn.server.Queue.add"], ["own code (Queue.add)", "tracker"]),
        ("a.b.OddException: odd", ["com.fasterxml.jackson.Mapper.read", "com.acme.Udf.eval"], ["called by com.acme"]),
        ("java.lang.NullPointerException", ["com.acme.Udf.eval"], ["wrapped again", "a user's jar", "a bug"]),
        ("java.lang.AbstractMethodError: org.a.b.Thing.go()V", [], ["org.a.b.Thing.go", "versions are mixed"]),
        ("java.lang.NullPointerException", ["StreamExecCalc$15.processElement"], ["generated for a query"]),
        ("java.lang.StackOverflowError", [], ["nested too deeply"]),
    ],
)
def test_an_unknown_trace_is_read_by_its_calls_and_its_class(thrown: str, calls: list[str], words: list[str]) -> None:
    answer = said(trace(thrown, *calls))
    assert [word for word in words if word not in answer] == []


def test_what_was_suppressed_is_not_the_cause() -> None:
    beside = ["\tSuppressed: a.b.LaterException: while closing", "\tCaused by: a.b.LaterException: closed"]
    answer = said([*trace("a.b.OddException: deep", "com.acme.A.b"), *beside])
    assert "deep" in answer
    assert "clos" not in answer


def test_a_cause_whose_text_is_in_the_lines_below_it_is_quoted_with_these() -> None:
    assert "port is odd" in said([*trace("a.b.OddException: see these errors:")[:-1], "", "1) port is odd"])


def test_an_error_that_only_gives_up_does_not_hide_the_exception_before_it() -> None:
    assert "deep" in said([*trace("a.b.OddException: deep"), "ERROR Main: giving up"])


@pytest.mark.parametrize("system", COMPONENTS)
@pytest.mark.parametrize(
    "lines",
    [
        ["INFO Task: it went wrong", "a.b.OddException: deep", "\tat a.b.C.d(C.java:1)"],
        ["INFO Task: it went wrong: a.b.OddException: deep"],
        ["WARN Task: it went wrong", "a.b.OddException: deep"],
        ["INFO Main: up", 'Exception in thread "pool-1" a.b.OddException: deep'],
        ["ERROR Task: it went wrong", "a.b.OddException: deep", *["INFO Main: on it goes"] * 50],
        ["the client was told: a.b.OddException: deep"],
    ],
    ids=["news", "in its line", "warning", "uncaught", "long ago", "no log"],
)
def test_nobody_is_asked_about_a_kill_beside_an_exception(system: str, lines: list[str]) -> None:
    answer = said(lines, system)
    assert "OddException: deep" in answer
    assert "kill" not in answer


def test_nor_beside_the_failed_status_of_a_server_in_cpp() -> None:
    assert "kill" not in said(["W20260301 12:00:00.000000 12 a.cpp:1] it failed: [INTERNAL_ERROR]odd"], "doris")


def test_a_long_line_keeps_its_deepest_cause_whole() -> None:
    cause = f"OddException: {'the table that was asked for ' * 9}has no column price"
    line = f"ERROR it failed: {'org.a.b.WrapperException: could not do the work: ' * 12}org.a.b.{cause}"
    assert shorten_line(line, ["it failed"]).endswith(cause)
    assert len(shorten_line(line)) < len(line) / 2
    assert shorten_line(f"WARN {'many words ' * 60}as the disk is gone").endswith("as the disk is gone")


def at(minute: int, *lines: str) -> list[str]:
    return [f"2026-03-01 12:{minute:02}:00,000 {lines[0]}", *lines[1:]]


def lately(lines: list[str], *, quiet_s: float = 0, is_blamed: bool = False, server: str = "a") -> list[LogEvidence]:
    log, known = LogTail(server=server, system="yarn", lines=tuple(lines), quiet_s=quiet_s), component("yarn").messages
    assert known
    return running_server_evidence(log, known, is_blamed=is_blamed, serves=True, others_run=True)


def odd(minute: int) -> list[str]:
    return at(minute, *trace(f"a.b.OddException: no room for block_{minute}", "com.acme.A.b"))


def test_an_unknown_error_counts_when_it_repeats_or_its_server_is_blamed() -> None:
    assert lately(odd(1) + odd(2)) == []
    assert len(lately(odd(1), is_blamed=True)) == 1
    (found,) = lately(odd(1) + odd(2) + odd(3) + at(5, "INFO on it goes"), quiet_s=10)
    assert (found.times, found.age_s, found.means) == (3, 130, None)
    assert found.line.endswith("no room for block_3")


def test_an_error_of_java_itself_counts_once() -> None:
    assert lately(at(1, *trace("java.lang.StackOverflowError")))


def test_what_is_old_is_over_whatever_the_zone_of_the_log() -> None:
    errors = odd(1) + odd(2) + odd(3)
    assert lately(errors + at(45, "INFO on it goes")) == []
    assert lately(errors, quiet_s=3600) == []


def test_what_a_server_said_only_while_it_started_is_over() -> None:
    start = at(0, "INFO STARTUP_MSG: Starting NodeManager") + odd(1) * 3
    assert lately(start + at(9, "INFO on it goes")) == []
    assert lately(start + odd(9))


def test_servers_that_say_the_same_are_told_as_one() -> None:
    (found,) = merge_evidence([*lately(odd(1) * 3, server="a"), *lately(odd(2) * 4, server="b")])
    assert (found.servers, found.times) == (("a", "b"), 7)


def test_the_last_error_of_one_that_is_down_counts_however_old_unless_it_was_stopped() -> None:
    def last_words(lines: list[str]) -> list[LogEvidence]:
        known = component("yarn").messages
        assert known
        return stopped_server_evidence(LogTail(server="a", system="yarn", lines=tuple(lines), quiet_s=9000), known)

    assert [one.age_s for one in last_words(odd(1))] == [9000]
    assert last_words(odd(1) + at(2, "ERROR RECEIVED SIGNAL 15: SIGTERM")) == []


def test_a_log_is_said_to_end_without_an_error_only_where_it_has_no_exception() -> None:
    def means(*lines: str) -> list[str | None]:
        known = component("yarn").messages
        assert known
        return [one.means for one in without_error(LogTail(server="a", system="yarn", lines=lines), known)]

    assert means("INFO on it goes") == ["its last lines have no error"]
    assert means("ERROR RECEIVED SIGNAL 15: SIGTERM") == ["it was told to stop"]
    assert means("INFO it went wrong", "a.b.OddException: deep") == []


def test_blamed_servers_and_masters_are_read_before_hundreds_of_workers() -> None:
    def instance(name: str, role: str) -> Instance:
        host = Host(name=name, address=name)
        return Instance(cluster="c", component="yarn", host=host, roles=frozenset({role}), settings=None)

    every = [*(instance(f"w{n}", "worker") for n in range(200)), instance("m1", "master"), instance("m2", "master")]
    assert [i.host.name for i in in_order(every, ["c/yarn/w77"])[:3]] == ["w77", "m1", "m2"]
    assert {"m1", "m2"} <= {i.host.name for i in in_order(every, [i.name for i in every[:200]])[:24]}


def why(home: Path, state: Path, whose: str, lines: list[str], *more: str) -> Any:
    (home / "server.log").write_text("\n".join(lines))
    return bdops("why", "--state", str(state), "--log", f"{whose}{home / 'server.log'}", *more, home=home)


def test_a_log_stands_below_the_finding_that_blames_its_server(tmp_path: Path) -> None:
    def holders(found: list[dict[str, Any]]) -> list[dict[str, Any]]:
        return [each for one in found for each in (*holders(one["because"]), *([one] if one["logged"] else []))]

    data = why(tmp_path, BROKER_DOWN, "node3=", odd(1), "-o", "json").json["data"]
    (holder,) = holders(data["why"])
    assert (holder["code"], data["logs"]["logged"]) == ("KAFKA_SERVER_UNREACHABLE", [])
    assert holder["logged"][0]["servers"] == ["prod/kafka/node3"]


def test_a_log_alone_is_told_without_secrets_and_is_no_warning(tmp_path: Path) -> None:
    lines = trace("a.b.OddException: \x1b[2J no way to db?password=hunter2", "com.mysql.cj.Driver.connect")
    done = why(tmp_path, WELL, "", lines, "--html", str(tmp_path / "why.html"))
    assert done.returncode == 0
    assert done.stdout.splitlines()[-1].startswith("no check finds anything wrong, but the log of")
    for text in (done.stdout, (tmp_path / "why.html").read_text()):
        assert "JDBC driver" in text
        assert "hunter2" not in text
        assert "\x1b" not in text
    assert why(tmp_path, WELL, "yarn=", lines, "-o", "json").json["status"] == "ok"


def test_a_log_without_trouble_is_said_to_have_none(tmp_path: Path) -> None:
    done = why(tmp_path, WELL, "", ["INFO all is well"])
    assert "finds no error" in done.stdout
    assert "the log of" not in done.stdout.splitlines()[-1]


@pytest.mark.parametrize(("whose", "words"), [("", "whose log"), ("nobody=", "0 servers"), ("yarn=/no", "cannot read")])
def test_a_log_of_nobody_or_none_at_all_is_wrong_usage(tmp_path: Path, whose: str, words: str) -> None:
    done = why(tmp_path, WELL, whose, [], "--state", str(BROKER_DOWN))
    assert done.returncode == 2
    assert words in done.stderr


def test_logs_that_cannot_be_read_are_named(tmp_path: Path) -> None:
    (tmp_path / "inventory.yaml").write_text(
        "version: 1\nclusters:\n  prod:\n    hosts:\n      pod: {address: 127.0.0.1, ssh: none}\n"
        "      away: {address: 127.0.0.2, ssh: {port: 1}}\n"
        "    components:\n      zk: {hosts: '*', client_port: 1, admin_port: 2}\n"
    )
    done = bdops("why", "-i", str(tmp_path / "inventory.yaml"), "--timeout", "3", home=tmp_path)
    assert "logs not read of prod/zk/pod: no login" in done.stdout
    assert "logs not read of prod/zk/away: the host is not reached" in done.stdout


@pytest.mark.parametrize("system", [*COMPONENTS, "host"])
def test_each_system_says_what_is_not_looked_at(system: str) -> None:
    assert component(system).causation.unseen[system].startswith("not looked at")


def test_what_a_check_that_passes_finds_worth_a_look_is_told() -> None:
    results = [
        CheckResult(code="A", severity=Severity.OK, subject="c/s", summary=f"1 of 90 failed{WORTH_A_LOOK}query 7"),
        CheckResult(code="B", severity=Severity.OK, subject="c/s", summary="all serve"),
    ]
    assert worth_a_look(results) == ["worth a look: c/s A: query 7"]
    assert "worth a look" in why_report((), worth_a_look(results)).summary


def test_a_saved_state_that_is_well_says_that_it_has_no_logs(tmp_path: Path) -> None:
    done = bdops("why", "--state", str(WELL), home=tmp_path)
    assert "--log" in done.stdout
    assert "not looked at in YARN" in done.stdout


def test_a_line_about_a_name_that_means_two_things_is_told_once(tmp_path: Path) -> None:
    done = Query(id="q", state="FINISHING", kind="SELECT", user="etl", group="etl", elapsed_s=100, finishing_s=90)
    queries = tuple(replace(done, id=f"q{n}") for n in range(3))
    save_state(replace(trino.state_of("active", "active"), queries=queries), tmp_path / "state.json")
    told = bdops("why", "etl", "--state", str(tmp_path / "state.json"), home=tmp_path).stdout
    assert " ".join(told.split()).count("3 queries of etl are done") == 1
