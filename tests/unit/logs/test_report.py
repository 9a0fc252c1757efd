"""The report of `bdops SYSTEM log`."""

from __future__ import annotations

import pytest

from bdops.logs.evidence import LogTail, running_server_evidence
from bdops.logs.matcher import find_rule
from bdops.logs.text import shorten_line
from bdops.render import logs
from bdops.render.logs import log_report
from tests.support.log_cases import SYSTEMS, rules_of, trace

ERROR = "2026-03-01 12:00:00,000 ERROR Worker: it failed "


def advice(lines: list[str], system: str = "yarn") -> str:
    """Return the advice for a log in which no rule matches."""
    return str(log_report(lines, rules_of(system)).facts["_advice"])


def test_a_row_has_the_rule_id_the_count_and_the_time() -> None:
    (row,) = log_report([f"{ERROR}Too many open files"] * 2, rules_of("hdfs")).tables[0].rows
    assert (row["rule"], row["times"]) == ("os.too_many_open_files", 2)
    assert str(row["evidence"]).startswith("2026-03-01 12:00:00")


def test_an_unknown_last_error_is_reported_beside_known_messages() -> None:
    report = log_report(["WARN Too many open files", *trace("a.b.OddException: deep")], rules_of("hdfs"))
    assert len(report.tables[0].rows) == 1
    assert report.facts["_unknown_error"] == {
        "line": "ERROR Worker: it failed a.b.OddException: deep",
        "entries_after": 0,
    }


def test_a_generic_match_does_not_hide_the_last_error() -> None:
    lines = ["WARN java.net.UnknownHostException: db1", *trace("a.b.OddException: deep")]
    rows = log_report(lines, rules_of("hive")).tables[0].rows
    assert [row["rule"] for row in rows] == ["dns.unknown_host", "log.last_error"]


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (["", " "], logs.EMPTY),
        (["INFO up"] * 5, logs.NO_ERROR),
        (["INFO STARTUP_MSG: Starting NodeManager"], logs.NEVER_STARTED),
        (["WARN something odd"] * 5, logs.WARNING_ADVICE),
        (["cannot start the server"], logs.NO_START),
        (["query failed"], logs.NO_LOG),
    ],
)
def test_a_log_without_a_match_gets_the_advice_for_its_kind(lines: list[str], expected: str) -> None:
    assert expected in advice(lines)


def test_the_longest_pause_of_a_log_without_errors_is_shown() -> None:
    lines = [f"2026-03-01 12:{minute:02}:00,000 INFO step {minute}" for minute in (0, 1, 9, 10)]
    assert advice(lines).endswith("INFO step 1")


def test_the_error_before_a_restart_is_mentioned() -> None:
    start = "INFO STARTUP_MSG: Starting NodeManager"
    assert "Too many open files" in advice([start, "ERROR Too many open files", start, *["INFO up"] * 5])


def test_a_suppressed_exception_is_not_the_cause() -> None:
    suppressed = ["\tSuppressed: a.b.LaterException: while closing", "\tCaused by: a.b.LaterException: closed"]
    text = advice([*trace("a.b.OddException: deep", "com.acme.A.b"), *suppressed])
    assert "deep" in text
    assert "LaterException" not in text


def test_a_message_that_continues_on_later_lines_is_quoted_in_full() -> None:
    assert "port is odd" in advice([*trace("a.b.OddException: see these errors:")[:-1], "", "1) port is odd"])


def test_an_error_that_only_gives_up_does_not_hide_the_exception_before_it() -> None:
    assert "deep" in advice([*trace("a.b.OddException: deep"), "ERROR Main: giving up"])


@pytest.mark.parametrize("system", SYSTEMS)
@pytest.mark.parametrize(
    "lines",
    [
        pytest.param(["INFO Task: it went wrong", "a.b.OddException: deep", "\tat a.b.C.d(C.java:1)"], id="info"),
        pytest.param(["INFO Task: it went wrong: a.b.OddException: deep"], id="one line"),
        pytest.param(["WARN Task: it went wrong", "a.b.OddException: deep"], id="warning"),
        pytest.param(["INFO Main: up", 'Exception in thread "pool-1" a.b.OddException: deep'], id="uncaught"),
        pytest.param(["ERROR Task: it went wrong", "a.b.OddException: deep", *["INFO fine"] * 50], id="long ago"),
        pytest.param(["the client got: a.b.OddException: deep"], id="no level"),
    ],
)
def test_an_exception_at_any_level_is_shown_and_no_kill_is_suggested(system: str, lines: list[str]) -> None:
    text = advice(lines, system)
    assert "OddException: deep" in text
    assert "kill" not in text


def test_a_long_line_keeps_its_deepest_cause() -> None:
    cause = f"OddException: {'the table that was asked for ' * 9}has no column price"
    line = f"ERROR it failed: {'org.a.b.WrapperException: could not do the work: ' * 12}org.a.b.{cause}"
    assert shorten_line(line, ["it failed"]).endswith(cause)
    assert len(shorten_line(line)) < len(line) / 2
    assert shorten_line(f"WARN {'many words ' * 60}as the disk is gone").endswith("as the disk is gone")


@pytest.mark.parametrize(
    "secret",
    [
        "jdbc:mysql://db/shop?user=ana&password=hunter2&useSSL=false",
        "jdbc:sqlserver://db;uid=ana;pwd=hunter2",
        "CREATE USER ana IDENTIFIED BY 'hunter2'",
        "SET PASSWORD FOR ana = PASSWORD('hunter2')",
        "s3a://key:hunter2@bucket/path",
        '"s3.secret_key" = "a hunter2"',
        '{"password":"hunter2"}',
        '{\\"password\\":\\"hunter2\\"}',
        "fs.azure.account.key.shop.dfs.core.windows.net=hunter2",
        "https://bucket/file?X-Amz-Signature=hunter2",
        "ssl.key.password: hunter2",
        "token: hunter2hunter2hunter2",
        "Authorization: Basic hunter2",
        "--password hunter2",
        "<name>a.password</name><value>hunter2</value>",
    ],
)
def test_quoted_lines_have_no_secrets(secret: str) -> None:
    rules, known = rules_of("hive"), f"{ERROR}java.lang.OutOfMemoryError: Java heap space {secret}"
    quotes = (
        log_report([ERROR, f"a.b.OddException: no way with {secret}"], rules),
        log_report([known], rules),
        find_rule([known], rules.nonfatal),
    )
    assert [quote for quote in quotes if "hunter2" in str(quote) or "***" not in str(quote)] == []


@pytest.mark.parametrize(
    "cause",
    [
        "a.b.SecretManager$InvalidToken: expired at noon",
        "a.b.OddException: not for 'ana' (using password: NO)",
        "a.b.OddException: no credentials: profile is missing",
        "a.b.OddException: Unexpected token: FROM",
    ],
)
def test_a_message_that_only_mentions_secrets_is_not_redacted(cause: str) -> None:
    assert cause in advice([ERROR + cause])


@pytest.mark.parametrize(
    ("unit", "separator"),
    [("a.", ""), ("token=", ""), ("Failed to move blk_ ", ""), (" ", ""), ("Caused by: a.B: x", "\n")],
)
def test_a_huge_repetitive_entry_does_not_hide_a_known_message(unit: str, separator: str) -> None:
    filler = f"{separator.join([unit] * ((128 << 10) // len(unit)))}.".split("\n")
    lines = (ERROR + filler[0], "a.b.OddException: odd", *filler, "ERROR Too many open files")
    rules = rules_of("hdfs")
    assert "os.too_many_open_files" in [row["rule"] for row in log_report(lines, rules).tables[0].rows]
    log = LogTail(server="a", system="hdfs", lines=lines)
    evidence = running_server_evidence(log, rules, is_blamed=True, serves=True, others_run=True)
    assert "os.too_many_open_files" in [item.rule_id for item in evidence]
