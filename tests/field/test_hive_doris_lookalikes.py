"""Lines that look like a known message, and are about something else."""

from __future__ import annotations

import re

import pytest

from bdops.components.doris.log_lines import LOG_RULES as DORIS
from bdops.components.hive.log_lines import LOG_RULES as HIVE
from bdops.logs.matcher import LogRules
from bdops.render.logs import log_report
from tests.field.test_hive_doris_sound_disks_and_other_clients import said

AT = "2026-01-05 10:00:00,000"
NOT_IN_RANGE = "ip address range configured for priority_networks does not include the current IP address"


@pytest.mark.parametrize(
    ("known", "line", "wrong"),
    [
        (DORIS, f"{AT} INFO (stateListener|90) [Env.removeDroppedFrontends():3200] remove frontends", "become master"),
        (DORIS, f"{AT} WARN (main|1) [FrontendOptions.init():90] {NOT_IN_RANGE}", "no address of the FE's host"),
        (HIVE, "java.io.FileNotFoundException: File file:/user/hive/warehouse/t/000000_0 does not exist", "-mkdir"),
    ],
)
def test_a_line_is_not_taken_for_another(known: LogRules, line: str, wrong: str) -> None:
    assert wrong not in said(known, line)


def test_the_name_of_a_method_alone_is_no_trouble_of_doris() -> None:
    """An FE writes the class and the method into each line of its log, also where all is well."""
    every = (*DORIS.ends, *DORIS.others)
    names = {
        name for one in every for mark in one.marks for name in re.findall(r"[A-Z]\w+\.[a-z]\w+|(?<=\.)\w+\(", mark)
    }
    lines = [f"{AT} INFO (main|1) [{'' if '.' in name else 'Env.'}{name.rstrip('(')}():10] done" for name in names]
    assert lines
    assert [line for line in lines if any(one.lines_in(line) for one in every)] == []


def test_the_exception_below_a_known_message_is_no_other_error() -> None:
    # https://github.com/apache/doris/issues/26377
    pasted = ["failed to get fe node type from helper node: fe1:9010.", "java.net.ConnectException: Connection refused"]
    assert "below it this exception: java.net.ConnectException" in log_report(pasted, DORIS, "doris").summary
    assert "does not know" in log_report([pasted[0], "later:", pasted[1]], DORIS, "doris").summary
