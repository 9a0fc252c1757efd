from __future__ import annotations

import io
import json
from datetime import UTC, datetime
from pathlib import Path

import pytest

from bdops.checks.model import CheckResult, Finding, LowIsBad, Metric, Severity
from bdops.diagnosis.survey import Survey
from bdops.errors import OperationFailed
from bdops.render.checks import show_survey
from bdops.render.nagios import nagios_text
from bdops.render.prometheus import LAST_SUCCESS, write_textfile

NOW = datetime(2026, 3, 1, 12, tzinfo=UTC)


def survey(*results: CheckResult, at: datetime = NOW) -> Survey:
    return Survey(tuple(results), at)


UNDER = CheckResult(
    code="KAFKA_UNDER_REPLICATED",
    severity=Severity.CRITICAL,
    subject="prod/kafka",
    summary="12 of 40 partitions | under-replicated",
    hint="look at broker 3",
    objects=tuple(Finding(f"orders-{i}", Severity.CRITICAL, "2 of 3", ("prod/kafka/node3",)) for i in range(12)),
    metrics=(Metric("under_replicated", 12, "", 1, 10), Metric("disk", 0.5, "%", 80, None)),
)
FINE = CheckResult(code="ZK_QUORUM", severity=Severity.OK, subject="prod/zk", summary="3 of 3")
LOST = CheckResult(code="ZK_LEADER", severity=Severity.UNKNOWN, subject="prod/zk", summary="no answer")


def test_nagios_has_a_status_line_performance_data_and_a_line_per_problem() -> None:
    lines = nagios_text(survey(UNDER, FINE)).splitlines()
    assert lines[0].startswith("BDOPS CRITICAL: 1 critical of 2 checks; common cause: instance prod/kafka/node3 (12 of")
    status, performance = lines[0].split(" | ")
    assert "'prod/kafka KAFKA_UNDER_REPLICATED under_replicated'=12;1;10" in performance
    assert "'prod/kafka KAFKA_UNDER_REPLICATED disk'=0.5%;80" in performance
    assert "|" not in status
    assert lines[1] == "CRITICAL prod/kafka KAFKA_UNDER_REPLICATED: 12 of 40 partitions / under-replicated"
    assert len(lines) == 2


def test_nagios_gets_a_range_where_low_is_bad() -> None:
    voters = LowIsBad("voters_caught_up", 3, "", 2, 1)
    quorum = CheckResult(code="Q", severity=Severity.OK, subject="prod/zk", summary="3 of 3", metrics=(voters,))
    assert "'prod/zk Q voters_caught_up'=3;3:;2:" in nagios_text(survey(quorum))


def test_the_table_shows_everything_with_v() -> None:
    out = io.StringIO()
    show_survey(survey(UNDER, FINE), "table", command="check", verbose=1, stream=out)
    assert "orders-11" in out.getvalue()
    assert "ZK_QUORUM: 3 of 3" in out.getvalue()


def test_json_is_the_contract() -> None:
    out = io.StringIO()
    show_survey(survey(UNDER, FINE), "json", command="check", verbose=0, stream=out)
    answer = json.loads(out.getvalue())
    assert (answer["bdops"], answer["command"], answer["status"], answer["errors"]) == (1, "check", "critical", [])
    under, fine = answer["data"]["checks"]
    assert set(under) >= {"code", "severity", "subject", "summary", "hint", "objects", "metrics"}
    assert under["metrics"][0] == {"name": "under_replicated", "value": 12, "unit": "", "warning": 1, "critical": 10}
    assert len(under["objects"]) == 12
    assert fine["severity"] == "ok"


def read_metric(path: Path, name: str, subject: str) -> float | None:
    for line in path.read_text().splitlines():
        if line.startswith(f'{name}{{subject="{subject}"}}'):
            return float(line.split()[-1])
    return None


def test_the_textfile_keeps_the_last_success_while_a_subject_is_unknown(tmp_path: Path) -> None:
    path = tmp_path / "bdops.prom"
    write_textfile(survey(UNDER, FINE), path)
    assert read_metric(path, LAST_SUCCESS, "prod/zk") == NOW.timestamp()
    later = NOW.replace(hour=13)
    write_textfile(survey(UNDER, LOST, at=later), path)
    assert read_metric(path, LAST_SUCCESS, "prod/zk") == NOW.timestamp()
    assert read_metric(path, LAST_SUCCESS, "prod/kafka") == later.timestamp()
    assert read_metric(path, "bdops_check_last_run_timestamp_seconds", "prod/zk") == later.timestamp()
    assert [p.name for p in tmp_path.iterdir()] == ["bdops.prom"]


def test_a_textfile_that_cannot_be_written_is_an_error_with_its_path(tmp_path: Path) -> None:
    with pytest.raises(OperationFailed) as caught:
        write_textfile(survey(FINE), tmp_path / "nowhere" / "x.prom")
    assert caught.value.where == str(tmp_path / "nowhere" / "x.prom")


def test_a_run_without_any_check_is_unknown() -> None:
    assert survey().severity is Severity.UNKNOWN
