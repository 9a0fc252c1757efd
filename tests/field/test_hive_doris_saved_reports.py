"""Public reports on Hive and Doris, each rebuilt as a saved state or a log. Figures that a report lacks are made up."""

from __future__ import annotations

import json
import re
import textwrap
from collections.abc import Callable, Iterable
from pathlib import Path
from typing import Any

import pytest
import yaml

from bdops.logs.matcher import find_rule
from bdops.logs.stack_traces import parse_trace
from bdops.logs.text import plain, searchable, shorten_line, unwrapped
from bdops.logs.thread_dumps import without_margin
from bdops.registry import component
from bdops.render.logs import SAME_ERROR, log_report
from tests.support.cli import bdops

FOLDER = Path(__file__).parent / "data" / "hive-doris"
CASES = yaml.load((FOLDER / "cases.yaml").read_text(), Loader=yaml.CSafeLoader)


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["name"])
def test_the_answer_leads_to_the_cause(case: dict[str, Any], tmp_path: Path) -> None:
    argv = (str(FOLDER / word) if word.startswith(f"{case['name']}.") else word for word in case["command"].split())
    done = bdops(*argv, home=tmp_path)
    assert case["says"] in " ".join(done.stdout.split()), done.stdout + done.stderr


@pytest.mark.parametrize(
    ("state", "words"),
    [
        ("be-disks-not-yet-reported", "be1/be: it started 10 s ago, and the master waits for its first report"),
        ("leak-in-2-1", "2 more are not shown"),
        ("backup-repeats-refused-uploads", "`CANCEL BACKUP FROM"),
    ],
)
def test_a_check_of_doris_says_what_is_missing(state: str, words: str, tmp_path: Path) -> None:
    done = bdops("doris", "check", "--state", str(FOLDER / f"{state}.json"), "-v", home=tmp_path)
    assert words in " ".join(done.stdout.split()), done.stdout + done.stderr


def test_an_empty_log_is_called_empty(tmp_path: Path) -> None:
    (tmp_path / "hive.log").write_text("\n")
    assert "The file is empty" in bdops("hive", "log", str(tmp_path / "hive.log"), home=tmp_path).stdout


def test_a_cause_is_told_once(tmp_path: Path) -> None:
    done = bdops("hive", "log", str(FOLDER / "derby-of-two-engines.txt"), home=tmp_path)
    assert done.stdout.count("embedded Derby") == 1


def test_the_class_of_a_storage_handler_keeps_its_package() -> None:
    line = "Error in loading storage handler.org.apache.iceberg.mr.hive.HiveIcebergStorageHandler"
    assert shorten_line(line) == line


def told(system: str, text: str, home: Path, column: str = "means") -> list[str]:
    (home / "given.log").write_text(text)
    done = bdops(system, "log", str(home / "given.log"), "-o", "json", home=home)
    return [row[column] for row in done.json["data"]["messages"]]


def test_a_vague_message_points_to_the_cause_that_its_own_error_has(tmp_path: Path) -> None:
    error = (FOLDER / "thrift-message-limit.txt").read_text()
    assert [one.startswith(SAME_ERROR) for one in told("hive", error, tmp_path, "advice")] == [False, True]
    another = "\n".join(line for line in error.splitlines() if "MaxMessageSize" not in line)
    both = told("hive", f"{another}\n{error}", tmp_path, "advice")
    assert [one.startswith(SAME_ERROR) for one in both] == [False, False], "the first error may have another cause"


def test_a_load_that_succeeds_is_told_only_without_dropped_rows(tmp_path: Path) -> None:
    answer = (FOLDER / "load-awaits-its-commit.txt").read_text()
    assert told("doris", answer, tmp_path) == ["a stream load has succeeded"]
    assert len(told("doris", (FOLDER / "filtered-rows-success.txt").read_text(), tmp_path)) == 1


def test_a_stream_load_of_kafka_connect_is_no_routine_load(tmp_path: Path) -> None:
    [advice] = told("doris", (FOLDER / "stream-load-of-kafka-connect.txt").read_text(), tmp_path, "advice")
    assert "routine load" not in advice


JVM_CRASH = """\
# A fatal error has been detected by the Java Runtime Environment:
#  SIGSEGV (0xb) at pc=0x00007f1c, pid=41, tid=97
# Problematic frame:
# C  [librocksdbjni-linux64.so+0x2a1b3c]  rocksdb::DBImpl::Get()+0x1c
"""


@pytest.mark.parametrize("system", ["kafka", "flink"])
def test_a_crash_of_java_names_its_library(system: str, tmp_path: Path) -> None:
    assert told(system, JVM_CRASH, tmp_path) == ["Java itself crashed, in librocksdbjni-linux64.so"]
    assert told(system, JVM_CRASH.partition("# Problematic")[0], tmp_path) == ["Java itself crashed"]


def test_of_two_crashes_the_place_of_the_newest_is_named(tmp_path: Path) -> None:
    crash = (FOLDER / "statistics-crash.txt").read_text()
    newer = crash.replace("RuntimeQueryStatiticsMgr", "Other")
    assert told("doris", crash + newer, tmp_path) == ["the BE crashed, in Other::report_runtime_query_statistics"]
    assert told("doris", crash + crash.partition(" 0# ")[0], tmp_path) == ["the BE crashed"]


def test_the_wrapper_of_hives_driver_is_no_database_and_warns_once(tmp_path: Path) -> None:
    said = bdops("hive", "log", str(FOLDER / "move-from-another-users-folder.txt"), home=tmp_path).stdout
    assert ("database" in said, said.count("look before you run it again")) == (False, 1), said


def test_an_alter_does_not_hide_a_dead_backend(tmp_path: Path) -> None:
    line = (FOLDER / "txn-insert-during-schema-change.txt").read_text().splitlines()[0]
    (log := tmp_path / "fe.log").write_text(f"{line} 1 replicas miss a version: [backendAlive=false, state=NORMAL]\n")
    said = bdops("doris", "log", str(log), home=tmp_path).stdout
    assert ("Start any BE that is down" in said, "The BEs are alive" in said) == (True, False), said


def test_why_of_a_load_gives_no_all_clear_beside_a_dead_backend(tmp_path: Path) -> None:
    done = bdops("why", "load_file_1", "--state", str(FOLDER / "open-load-of-a-killed-be.json"), home=tmp_path)
    assert done.stdout.splitlines()[-1].startswith("no finding names it"), done.stdout + done.stderr


def changed(name: str, home: Path, change: Callable[[dict[str, Any]], object]) -> str:
    state = json.loads((FOLDER / f"{name}.json").read_text())
    change(state)
    (file := home / "changed.json").write_text(json.dumps(state))
    return str(file)


def test_a_backend_that_still_answers_has_left_no_loads(tmp_path: Path) -> None:
    def answer(state: dict[str, Any]) -> None:
        for server in state["servers"]:
            server.update(answers=True, error=None)

    said = bdops("why", "--state", changed("open-load-of-a-killed-be", tmp_path, answer), home=tmp_path).stdout
    assert ("DORIS_BE_DOWN" in said, "load open" in " ".join(said.split())) == (True, False), said


def test_why_of_a_database_tells_of_its_open_load(tmp_path: Path) -> None:
    done = bdops("why", "shop", "--state", str(FOLDER / "open-load-of-a-killed-be.json"), home=tmp_path)
    assert "load_file_1" in done.stdout, done.stdout + done.stderr


@pytest.mark.parametrize("width", [72, 100])
def test_a_wrapped_paste_tells_what_the_whole_lines_do(width: int) -> None:
    cases = [case["command"].split() for case in CASES]
    pastes = [(system, (FOLDER / rest[1]).read_text()) for system, *rest in cases if rest[0] == "log"][::5]

    def means(system: str, lines: Iterable[str]) -> list[object]:
        return [row["means"] for row in log_report(lines, component(system).messages, system).tables[0].rows]

    wrap = textwrap.TextWrapper(width, break_long_words=False, break_on_hyphens=False, expand_tabs=False)
    wrap.replace_whitespace = False
    same = [
        whole[0] in means(system, (part for line in text.splitlines() for part in wrap.wrap(line) or [""]))
        for system, text in pastes
        if (whole := means(system, text.splitlines()))
    ]
    assert sum(same) >= 0.9 * len(same) > 100


def test_two_errors_below_each_other_are_not_taken_for_one_that_is_wrapped(tmp_path: Path) -> None:
    full = "java.io.IOException: could not write the file of this session: No space left on device"
    heap = "java.lang.OutOfMemoryError: Java heap space"
    alone = [told("hive", line, tmp_path) for line in (full, heap)]
    assert sorted(told("hive", f"{full}\n{heap}\n", tmp_path)) == sorted(means for one in alone for means in one)


def test_joined_lines_show_no_secret() -> None:
    first = "ERROR 1105 (HY000): errCode = 2, detailMessage = Unexpected exception: no password:"
    (whole,) = unwrapped([first, "password: S3cretPw was refused"])
    assert "S3cretPw" not in shorten_line(whole)


def test_an_exception_below_a_full_line_stays_a_line_of_its_own() -> None:
    lines = ["WARN exception caught on transport layer, so it is closing the connection", "java.io.IOException: reset"]
    assert unwrapped(lines) == lines


def test_a_load_that_has_just_begun_is_no_trouble_of_its_database(tmp_path: Path) -> None:
    def begin(state: dict[str, Any]) -> None:
        for loads in (loads for loads in state["loads"] if loads.get("oldest_open")):
            loads["oldest_open"]["began_at"] = state["taken_at"]

    done = bdops("why", "shop", "--state", changed("open-load-of-a-killed-be", tmp_path, begin), home=tmp_path)
    assert ("load_file_1" in done.stdout, "worth a look" in done.stdout) == (True, False), done.stdout


def test_the_words_to_search_for_have_no_session_id(tmp_path: Path) -> None:
    done = bdops("hive", "log", str(FOLDER / "iceberg-jar-with-hive3-classes.txt"), home=tmp_path)
    words = done.stdout.partition("with your version: ")[2]
    assert ("DateWritableV2" in words, "8aadf788" in words) == (True, False), done.stdout


@pytest.mark.parametrize("name", ["like-state-leak", "spark-dead-be"])
def test_why_advises_an_upgrade_once(name: str, tmp_path: Path) -> None:
    said = bdops("why", "--state", str(FOLDER / f"{name}.json"), home=tmp_path).stdout
    assert " ".join(said.split()).count("upgrade one release line") == 1, said


def test_what_wraps_the_words_of_a_known_cause_is_no_second_error(tmp_path: Path) -> None:
    error = (FOLDER / "local-job-sort-buffer-heap.txt").read_text()
    assert told("hive", error, tmp_path) == ["a mapper has no room in its heap for its sort buffer"]
    assert "its heap is full" in told("hive", f"java.lang.OutOfMemoryError: Java heap space\n{error}", tmp_path)


def test_a_start_of_the_backend_clears_what_a_cancelled_change_left(tmp_path: Path) -> None:
    def start(state: dict[str, Any]) -> None:
        for backend in state["backends"]:
            backend["started_at"] = "2026-12-23T00:00:00Z"

    name = "shadow-tablets-keep-score-high"
    states = (str(FOLDER / f"{name}.json"), changed(name, tmp_path, start))
    said = [" ".join(bdops("why", "--state", state, home=tmp_path).stdout.split()) for state in states]
    assert ["false score" in one for one in said] == [True, False], said


def test_two_slow_statements_on_metadata_are_no_pattern(tmp_path: Path) -> None:
    def end_one(state: dict[str, Any]) -> None:
        next(server for server in state["servers"] if server.get("queries"))["queries"].pop()

    said = bdops("why", "--state", changed("slow-ddl-sentry-owner", tmp_path, end_one), home=tmp_path).stdout
    assert ("not looked at" in said, "worth a look" in said) == (True, False), said


def test_a_failed_cast_keeps_the_package_of_its_class() -> None:
    line = "Integer cannot be cast to com.example.serde.Row"
    assert shorten_line(line) == line


def test_an_error_of_a_client_gets_no_advice_on_starting(tmp_path: Path) -> None:
    (log := tmp_path / "said.txt").write_text("the frobnicator failed on row 7\n")
    said = bdops("hive", "log", str(log), home=tmp_path).stdout
    assert ("No line has a level" in said, "start script" in said) == (True, False), said


HUDI = "SET hive.input.format=org.apache.hudi.hadoop.HoodieParquetInputFormat;"
FAILED = "FAILED: Execution Error, return code 2 from org.apache.hadoop.hive.ql.exec.{}"
JSON = "org.openx.data.jsonserde.json.JSONObject"


@pytest.mark.parametrize(
    "lines",
    [
        (HUDI, FAILED.format("DDLTask")),
        (HUDI, "SET hive.input.format=org.apache.hadoop.hive.ql.io.HiveInputFormat;", FAILED.format("mr.MapRedTask")),
        (f"java.lang.ClassCastException: {JSON} cannot be cast to {JSON}",),
    ],
)
def test_a_format_is_not_blamed_for_another_error(lines: tuple[str, ...], tmp_path: Path) -> None:
    assert not [means for means in told("hive", "\n".join(lines), tmp_path) if "Hudi" in means or "JSON" in means]


@pytest.mark.parametrize("has_list", [True, False])
@pytest.mark.parametrize(
    ("error", "has_metrics", "words"),
    [
        ("no answer to the login within 10 s", False, "whether its host is up"),
        ("no answer to the login within 10 s", True, "needs no start"),
        ("connection refused", False, "then start it"),
    ],
)
def test_a_silent_master_is_not_simply_started(
    error: str, has_metrics: bool, words: str, has_list: bool, tmp_path: Path
) -> None:
    def silence(state: dict[str, Any]) -> None:
        master = next(server for server in state["servers"] if server["answers"] is False)
        master["error"] = error
        state["figures"] += [state["figures"][0] | {"name": master["name"], "is_master": True}] * has_metrics
        state["frontends"] = state["frontends"] if has_list else None

    done = bdops("why", "--state", changed("master-hangs-on-index-lock", tmp_path, silence), home=tmp_path)
    said = " ".join(done.stdout.split())
    assert (words in said, "jstack" in said, "near its limit" in said) == (True, "no answer" in error, False), said
    assert ("Copy fe.out and `meta_dir`" in said) is has_list, "its release is old, and only the list tells that"


def test_a_second_restart_adds_to_the_steps_for_a_dead_backend(tmp_path: Path) -> None:
    done = bdops("why", "--state", str(FOLDER / "be-crashes-often-known-bug.json"), home=tmp_path)
    said = " ".join(done.stdout.split())
    assert [words for words in ("`JAVA_HOME`", "compare the stacks", "`Query id`") if words not in said] == [], said


@pytest.mark.parametrize("margin", ["    ", "> ", "\t"])
@pytest.mark.parametrize("name", ["deadlock", "client-does-not-read", "stacks-of-gdb"])
def test_an_indented_dump_tells_what_the_plain_one_does(name: str, margin: str, tmp_path: Path) -> None:
    dump = (FOLDER / f"{name}.txt").read_text()
    flush = told("doris", dump, tmp_path)
    assert flush
    assert told("doris", textwrap.indent(dump, margin, lambda _: True), tmp_path) == flush


def test_an_old_release_is_not_asked_about_its_upgrade_to_2(tmp_path: Path) -> None:
    def upgrade(state: dict[str, Any]) -> None:
        for server in (*state["frontends"], *state["backends"]):
            server["version"] = "2.0.3"

    states = (str(FOLDER / "meta-checkpoint-lock.json"), changed("meta-checkpoint-lock", tmp_path, upgrade))
    said = [" ".join(bdops("why", "--state", state, home=tmp_path).stdout.split()) for state in states]
    assert ["an upgrade to 2.0" in one for one in said] == [False, True], said


def test_a_url_that_asks_for_discovery_is_not_called_cut(tmp_path: Path) -> None:
    error = "Error: Could not open client transport with JDBC Uri: jdbc:hive2://zk1:2181,zk2:2181/{}: null"
    said = [told("hive", error.format(rest), tmp_path) for rest in ("", ";serviceDiscoveryMode=zooKeeper")]
    assert ["a client takes ZooKeeper for HiveServer2" in one for one in said] == [True, False], said


def test_the_last_line_of_beeline_is_no_part_of_its_error() -> None:
    lines = ["Error: Could not open client transport with JDBC Uri: jdbc:hive2://h:10000/: null", "Beeline version 2.3"]
    assert unwrapped(lines) == lines


def test_the_margin_of_a_dump_ends_with_it() -> None:
    lines = ['\t"main" #1 prio=5 tid=0x1', "", "java.io.IOException: x", "\tat a.B.c(B.java:1)"]
    assert next(without_margin([lines]))[2:] == lines[2:]


def test_a_class_that_fails_to_start_is_not_missing_in_llap(tmp_path: Path) -> None:
    error = (FOLDER / "llap-lacks-aux-jar.txt").read_text()
    other = error.replace("ClassNotFoundException: ", "NoClassDefFoundError: Could not initialize class ")
    assert ["a daemon of LLAP lacks a class" in told("hive", one, tmp_path) for one in (error, other)] == [True, False]


def test_the_error_of_another_login_is_not_blamed_on_tls(tmp_path: Path) -> None:
    error = (FOLDER / "jdbc-8-0-16-ssl-handshake.txt").read_text()
    said = [" ".join(told("doris", one, tmp_path)) for one in (error, error.replace("pool-52|45304", "pool-7|9", 1))]
    assert ["switched to TLS" in one for one in said] == [True, False]


def test_llap_gets_no_advice_on_the_jars_of_hiveserver2(tmp_path: Path) -> None:
    assert "a class is missing" not in told("hive", (FOLDER / "llap-lacks-aux-jar.txt").read_text(), tmp_path)


def test_the_code_in_a_traceback_of_python_is_no_error(tmp_path: Path) -> None:
    (log := tmp_path / "said.txt").write_text((FOLDER / "date-trunc.txt").read_text().replace("date_trunc", "mine"))
    said = bdops("hive", "log", str(log), home=tmp_path).stdout
    assert ("a function is not known" in said, "raise " in said) == (True, False), said


def test_the_error_of_the_database_is_shown_and_not_that_of_the_tool(tmp_path: Path) -> None:
    error = (FOLDER / "superset-auth-packet.txt").read_text()
    (log := tmp_path / "said.txt").write_text(re.sub("Lost connection.*'", "the frobnicator", error))
    said = bdops("doris", "log", str(log), home=tmp_path).stdout
    assert ("frobnicator" in said, "Issue 1002" in said) == (True, False), said


def test_the_deepest_cause_does_not_point_to_its_wrapper(tmp_path: Path) -> None:
    advice = told("hive", (FOLDER / "history-server-not-known.txt").read_text(), tmp_path, "advice")
    assert [one.startswith(SAME_ERROR) for one in advice] == [False, False]


@pytest.mark.parametrize(
    ("system", "line", "words"),
    [
        ("hive", "Hoodie table not found in path hdfs://nn/tmp/hive/warehouse/orders/.hoodie", "scratch folder"),
        ("hive", "FAILED: SemanticException [Error 10011]: Invalid function sequence.next_id", "dialect"),
        ("doris", "kafka consume failed: Lost connection to server kafka1:9092", "an FE"),
    ],
)
def test_an_error_that_only_looks_alike_is_not_named(system: str, line: str, words: str, tmp_path: Path) -> None:
    assert words not in " ".join(told(system, line, tmp_path))


def test_the_calls_of_java_stay_below_a_line_of_python() -> None:
    lines = ["java.io.IOException: it failed", 'File "udf.py", line 3, in <module>', "\tat a.Udf.run(Udf.java:1)"]
    assert parse_trace(lines)[0].frames == ("a.Udf.run",)


@pytest.mark.parametrize(
    ("line", "is_a_disk"),
    [
        # https://github.com/t8y2/dbx/issues/757
        ("Input/output error: Input/output error: can't parse: buf doesn't have enough data", False),
        ("W20260101 10:00:00.0 1 status.h:1] failed to read /data/1/0.dat: Input/output error", True),
        ("Input/output error: Input/output error: connection closed", False),
        ("ERROR failed to read /data/1: Input/output error: connection to disk lost", True),
    ],
)
def test_the_error_of_a_driver_is_no_failing_disk(line: str, is_a_disk: bool, tmp_path: Path) -> None:
    assert ("a disk of the server fails" in told("doris", line, tmp_path)) is is_a_disk


@pytest.mark.parametrize(
    ("value", "is_cut"), [('{"id":"1"', True), ('{"ids":[1', True), ('{"ids":[1,2],"a":"b"}', False)]
)
def test_whole_json_that_is_too_long_needs_a_wider_column(value: str, is_cut: bool, tmp_path: Path) -> None:
    line = f"Reason: the length of input is too long than schema. column_name: c; input str: [{value}] schema length: 4"
    means = "a load reads JSON as CSV" if is_cut else "a value of a load does not fit its column"
    assert told("doris", line, tmp_path) == [means]


def test_the_words_to_search_for_are_the_servers_own(tmp_path: Path) -> None:
    (file := tmp_path / "error.txt").write_text("SQL Error [1105] [HY000]: errCode = 2, detailMessage = Odd things\n")
    assert bdops("doris", "log", str(file), home=tmp_path).stdout.endswith("with your version: Odd things\n")


def test_a_hint_that_two_findings_share_is_printed_once(tmp_path: Path) -> None:
    said = bdops("why", "--state", str(FOLDER / "be-pod-with-new-address.json"), home=tmp_path).stdout
    assert (said.count("old address back"), said.count("hint: as for DORIS_BE_DOWN 172.1.10:9050")) == (1, 1)


@pytest.mark.parametrize(
    ("system", "said", "is_blamed"),
    [
        ("doris", "errCode = 2, detailMessage = Odd things", False),
        ("hive", "Error while processing statement: odd things", False),
        ("doris", "Odd things", True),
    ],
)
def test_a_client_is_not_blamed_for_the_answer_of_a_server(
    system: str, said: str, is_blamed: bool, tmp_path: Path
) -> None:
    (file := tmp_path / "error.txt").write_text(f"java.sql.SQLException: {said}\n\tat com.acme.Tool.run(Tool.java:1)\n")
    assert ("com.acme" in bdops(system, "log", str(file), home=tmp_path).stdout) is is_blamed


@pytest.mark.parametrize(
    ("line", "words"),
    [
        (
            "W0826 10:23:03.229305 17792 a.cpp:581] failed. res=-812, table=769.197.474496d9eeec0fa5-37d7",
            "failed. res=-812",
        ),
        ("ERROR (replayer|56) [EditLog.loadJournal():804] Operation Type 21", "Operation Type 21"),
        ("ERROR [E-235] for 12345678901234567", "[E-235] for 12345678901234567"),
        ("ERROR 1105 (HY000): odd", "ERROR 1105 (HY000): odd"),
        ('attempt_1419585839976_0003_1_00 Error while processing row {"name":"Ann"}', "Error while processing row"),
        ("Error while processing writable Ann,42 Caused by: odd", "Error while processing writable Caused by: odd"),
        ('Error while processing vector batch (tag=0) ["Caused by Ann"]', "Error while processing vector batch"),
        ("while processing row [Error getting row data: odd", "while processing row [Error getting row data: odd"),
        ("Reason: too long. src line [Ann,42];", "Reason: too long. src line"),
    ],
)
def test_the_words_to_search_for_have_no_head_and_no_id(line: str, words: str) -> None:
    assert searchable(line) == words


def test_the_words_to_search_for_are_the_servers_and_not_pyhives(tmp_path: Path) -> None:
    said = "Error while compiling statement: FAILED: SemanticException the odd thing is \\'odd\\'"
    frames = "'org.apache.hive.service.cli.operation.Operation:run:Operation.java:276', " * 20
    (file := tmp_path / "error.txt").write_text(
        "pyhive.exc.OperationalError: TExecuteStatementResp(status=TStatus(statusCode=3, "
        f"infoMessages=[{frames}], errorMessage='{said}', sqlState='42000', errorCode=40000), {'x=None, ' * 30})\n"
    )
    answer = bdops("hive", "log", str(file), home=tmp_path).stdout
    assert answer.rstrip().endswith("your version: SemanticException the odd thing is 'odd'")


def test_a_stack_that_is_printed_as_a_list_is_no_cause(tmp_path: Path) -> None:
    answer = bdops("hive", "log", str(FOLDER / "pyhive-tez-code-1-stack-as-list.txt"), home=tmp_path).stdout
    assert ("SQLOperation" in answer, answer.rstrip().endswith("code 1 from TezTask")) == (False, True)


@pytest.mark.parametrize("system", ["hive", "doris", "hdfs", "yarn", "flink", "trino"])
def test_nobody_is_told_to_open_the_root_of_hdfs(system: str, tmp_path: Path) -> None:
    answer = bdops(system, "log", str(FOLDER / "local-directory-made-in-hdfs.txt"), home=tmp_path).stdout
    assert "do not open its parent" in " ".join(answer.split())


def test_a_column_that_doris_misses_is_none_of_a_metastore(tmp_path: Path) -> None:
    # https://github.com/dbcodeio/public/issues/199
    (file := tmp_path / "error.txt").write_text(
        "errCode = 2, detailMessage = Unknown column 'UTC_TIMESTAMP' in 'table list'\n"
    )
    assert "metastore" not in bdops("doris", "log", str(file), home=tmp_path).stdout


def test_the_pool_of_a_metastore_is_not_a_clients(tmp_path: Path) -> None:
    error = (
        "java.sql.SQLTransientConnectionException: mutex - Connection is not available, request timed out after 30s.\n"
        "\tat {}com.zaxxer.hikari.pool.HikariPool.getConnection(HikariPool.java:197)\n"
        "\tat org.springframework.jdbc.datasource.DataSourceTransactionManager.doBegin(Manager.java:265)\n"
    )
    said = [" ".join(told("hive", error.format(package), tmp_path)) for package in ("org.apache.hive.", "")]
    assert ["a client's own pool" in one for one in said] == [False, True], said


def test_why_tells_where_a_single_stack_stands(tmp_path: Path) -> None:
    (stack := tmp_path / "bt.txt").write_text("#0  memcpy ()\n#1  doris::Merger::vertical_compact_one_group ()\n")
    state = str(FOLDER / "hung-compactions-keep-the-slots.json")
    said = bdops("why", "--state", state, "--log", str(stack), home=tmp_path).stdout
    assert ("vertical_compact_one_group" in said, "no harm" in said) == (True, False), said


@pytest.mark.parametrize(
    ("system", "name"),
    [
        ("zk", "org/apache/zookeeper/common/X509Exception$SSLContextException"),
        ("hive", "javax/jdo/JDOFatalUserException"),
    ],
)
def test_a_class_that_java_does_not_archive_was_not_thrown(system: str, name: str, tmp_path: Path) -> None:
    line = f"[12.345s][warning][cds] Skipping {name}: Not linked"
    assert told(system, f"{line}\n", tmp_path) == []
    assert find_rule([line], component(system).messages.others) is None, "so a check reads what a host has sent"


def test_a_heap_that_fills_while_a_plan_is_sent_leads_to_partitions(tmp_path: Path) -> None:
    # https://itindex.net/detail/51868-hive-%E4%B8%AD%E8%B7%91-mapreduce tells the place. The stack is made up.
    frames = ("java.beans.XMLEncoder.writeObject", "org.apache.hadoop.hive.ql.exec.Utilities.serializeMapRedWork")
    error = "java.lang.OutOfMemoryError: GC overhead limit exceeded\n" + "".join(
        f"\tat {at}(A.java:1)\n" for at in frames
    )
    assert "thousands of partitions" in told("hive", error, tmp_path, "advice")[0]


def test_an_error_of_class_sharing_is_still_read() -> None:
    line = "[0.003s][error][cds] Unable to map shared spaces"
    assert list(plain(line)) == [line]


@pytest.mark.parametrize("harmless", ["STAGE DEPENDENCIES:", "There is no database named global_temp"])
def test_a_harmless_line_hides_no_error_of_a_client(harmless: str, tmp_path: Path) -> None:
    (file := tmp_path / "told.txt").write_text(f"{harmless}\nFAILED: OddException the widget broke\n")
    assert "the widget broke" in bdops("hive", "log", str(file), home=tmp_path).stdout
