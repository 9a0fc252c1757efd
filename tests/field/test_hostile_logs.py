"""Logs and errors are written by others: they may have secrets, codes for the terminal, and any size."""

from __future__ import annotations

import time
from pathlib import Path

import pytest

from bdops.components.doris.collect import parse_jobs
from bdops.components.flink.collect import parse as flink
from bdops.components.hive.collect import parse as hive
from bdops.components.trino.collect import parse as trino
from bdops.logs.evidence import LogTail, running_server_evidence
from bdops.logs.matcher import find_rule
from bdops.registry import component
from bdops.render.logs import log_report
from tests.support.cli import bdops

WELL = Path(__file__).parents[1] / "unit/components/yarn/data/healthy.json"
SECRETS = (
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
)
SIZE = 256 << 10
ERROR = "2026-03-01 12:00:00,000 ERROR Worker: it failed "


def written(home: Path, *lines: str) -> str:
    (home / "server.log").write_text("\n".join(lines))
    return str(home / "server.log")


@pytest.mark.parametrize("secret", SECRETS)
def test_no_quote_of_a_log_or_an_error_has_a_secret(secret: str) -> None:
    known, thrown = component("hive").messages, f"a.b.OddException: no way with {secret}"
    assert known
    full = f"java.lang.OutOfMemoryError: Java heap space {secret}"
    quotes = (
        log_report([ERROR, thrown], known),
        log_report([ERROR + full], known),
        find_rule([ERROR + full], (*known.ends, *known.others)),
        parse_jobs.one_line(thrown),
        hive.root_error(thrown),
        trino.message({"message": thrown}),
        trino.message({"message": "it failed", "cause": {"message": thrown}}),
        flink.failures({"timestamp": 0, "root-exception": f"{thrown}\nCaused by: {thrown} again"}, 0),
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
def test_a_cause_that_speaks_of_secrets_keeps_its_words(tmp_path: Path, cause: str) -> None:
    done = bdops("why", "--state", str(WELL), "--log", written(tmp_path, ERROR + cause), home=tmp_path)
    assert cause in done.stdout


def test_a_log_cannot_write_to_the_terminal(tmp_path: Path) -> None:
    done = bdops("hive", "log", written(tmp_path, f"{ERROR}\x1b]0;title\x07"), home=tmp_path)
    assert "it failed \\x1b]0;title\\x07" in done.stdout


@pytest.mark.parametrize(
    ("unit", "joint"),
    [
        ("a.", ""),
        ("token=", ""),
        ("Failed to move blk_ ", ""),
        (":", ""),
        (" ", ""),
        ("Caused by: a.B: x", "\n"),
        ("\tat org.apache.hadoop.C.d(C.java:1)", "\n"),
        ("\tat a.B.c()", "\n"),
    ],
)
def test_no_log_takes_long(unit: str, joint: str) -> None:
    known = component("hdfs").messages
    assert known
    rest = f"{joint.join([unit] * (SIZE // len(unit)))}.".split("\n")
    lines = (ERROR + rest[0], "a.b.OddException: odd", *rest, "\tIncompatible clusterID for journal")
    began = time.process_time()
    log_report(lines, known, "hdfs")
    log = LogTail(server="a", system="hdfs", lines=lines)
    running_server_evidence(log, known, is_blamed=True, serves=True, others_run=True)
    assert time.process_time() - began < 8


def test_a_name_that_no_file_can_have_is_wrong_usage(tmp_path: Path) -> None:
    assert bdops("why", "--state", str(WELL), "--log", f"yarn={'a' * 300}", home=tmp_path).returncode == 2


@pytest.mark.parametrize("unit", ["a.", " ", "\n"])
def test_no_error_that_an_interface_tells_takes_long(unit: str) -> None:
    error, began = f"x{unit * (SIZE // len(unit))}x", time.process_time()
    parse_jobs.one_line(error)
    hive.root_error(error)
    flink.failures({"timestamp": 0, "root-exception": error}, 0)
    assert time.process_time() - began < 8


def test_the_error_of_a_nodemanager_for_each_application_that_it_has_not_run_is_no_trouble() -> None:
    known, said = component("yarn").messages, "ERROR security.NMTokenSecretManagerInNM: No application Attempt for"
    assert known
    lines = tuple(f"{said} application : application_17_000{n} started on this NM." for n in range(5))
    log = LogTail(server="a", system="yarn", lines=lines)
    assert running_server_evidence(log, known, is_blamed=False, serves=True, others_run=True) == []
