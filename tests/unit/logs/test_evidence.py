"""Which log messages count as evidence for `bdops why`."""

from __future__ import annotations

from collections.abc import Sequence

import pytest

from bdops.logs.evidence import (
    LogEvidence,
    LogTail,
    file_evidence,
    merge_evidence,
    running_server_evidence,
    stopped_server_evidence,
    without_error,
)
from tests.support.log_cases import rules_of, trace

YARN = rules_of("yarn")


def at(minute: int, *lines: str) -> list[str]:
    return [f"2026-03-01 12:{minute:02}:00,000 {lines[0]}", *lines[1:]]


def unknown_error(minute: int) -> list[str]:
    return at(minute, *trace(f"a.b.OddException: no space for block_{minute}", "com.acme.A.b"))


def tail(lines: Sequence[str], quiet_s: float = 0, server: str = "a") -> LogTail:
    return LogTail(server=server, system="yarn", lines=tuple(lines), quiet_s=quiet_s)


def recent(log: LogTail, *, is_blamed: bool = False) -> list[LogEvidence]:
    return running_server_evidence(log, YARN, is_blamed=is_blamed, serves=True, others_run=True)


def test_an_unknown_error_counts_if_it_repeats_or_its_server_is_blamed() -> None:
    assert recent(tail(unknown_error(1) + unknown_error(2))) == []
    assert len(recent(tail(unknown_error(1)), is_blamed=True)) == 1
    (evidence,) = recent(tail([*unknown_error(1), *unknown_error(2), *unknown_error(3), *at(5, "INFO fine")], 10))
    assert (evidence.times, evidence.age_s, evidence.rule_id) == (3, 130, None)
    assert evidence.line.endswith("no space for block_3")


def test_a_jvm_error_counts_once() -> None:
    assert len(recent(tail(at(1, *trace("java.lang.StackOverflowError"))))) == 1


def test_old_errors_are_ignored_in_any_time_zone() -> None:
    errors = unknown_error(1) * 3
    assert recent(tail(errors + at(45, "INFO fine"))) == []
    assert recent(tail(errors, quiet_s=3600)) == []


def test_errors_during_startup_count_only_if_they_continue() -> None:
    start = at(0, "INFO STARTUP_MSG: Starting NodeManager") + unknown_error(1) * 3
    assert recent(tail(start + at(9, "INFO fine"))) == []
    assert len(recent(tail(start + unknown_error(9)))) == 1


def test_a_harmless_error_is_no_evidence() -> None:
    error = "ERROR security.NMTokenSecretManagerInNM: No application Attempt for application"
    assert recent(tail([f"{error} : application_17_000{n} started on this NM." for n in range(5)])) == []


def test_the_same_error_on_several_servers_is_merged() -> None:
    first, second = tail(unknown_error(1) * 3, server="a"), tail(unknown_error(2) * 4, server="b")
    (evidence,) = merge_evidence([*recent(first), *recent(second)])
    assert (evidence.servers, evidence.times) == (("a", "b"), 7)


def test_the_last_error_of_a_stopped_server_counts_at_any_age_unless_the_stop_was_requested() -> None:
    assert [item.age_s for item in stopped_server_evidence(tail(unknown_error(1), 9000), YARN)] == [9000]
    assert stopped_server_evidence(tail(unknown_error(1) + at(2, "ERROR RECEIVED SIGNAL 15: SIGTERM")), YARN) == []


@pytest.mark.parametrize(
    ("lines", "rule_ids"),
    [
        (["INFO fine"], ["log.no_error"]),
        (["ERROR RECEIVED SIGNAL 15: SIGTERM"], ["log.stop_requested"]),
        (["INFO it went wrong", "a.b.OddException: deep"], []),
    ],
)
def test_a_log_ends_without_error_only_if_it_has_no_exception(lines: list[str], rule_ids: list[str]) -> None:
    assert [item.rule_id for item in without_error(tail(lines), YARN)] == rule_ids


@pytest.mark.parametrize(
    ("lines", "rule_ids"),
    [
        (["ERROR failed", "java.io.IOException: Too many open files"], ["os.too_many_open_files"]),
        (["WARN something odd"], [None]),
        (["connect: permission denied"], [None]),
        (["INFO fine"], []),
    ],
)
def test_a_given_file_falls_back_to_warnings_and_bare_errors(lines: list[str], rule_ids: list[str | None]) -> None:
    assert [item.rule_id for item in file_evidence(tail(lines), YARN)] == rule_ids
