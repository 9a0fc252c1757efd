"""A VPN is down, or the power: `check` says that nothing answers, once."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from bdops.checks.model import CheckResult, Severity
from bdops.checks.survey import Survey
from bdops.collect.survey import check_states
from bdops.components.es import state as es
from bdops.components.hdfs import state as hdfs
from bdops.components.kafka import state as kafka
from bdops.registry import component
from bdops.render.checks import show_survey
from tests.support.zk.builders import state_of

NOW = datetime(2026, 3, 1, tzinfo=UTC)
REFUSED = "connection refused"


def states(*, kafka_code: str = "UNREACHABLE", zk_code: str = "ZK_REFUSED") -> list[Any]:
    zk = state_of("leader", "follower", "follower")
    gone = tuple(type(s)(name=s.name, serving=False, error=REFUSED, error_code=zk_code) for s in zk.servers or ())
    brokers = tuple(kafka.Server(name=f"prod/kafka/node{n}", error=REFUSED, error_code=kafka_code) for n in (1, 2))
    node = es.Server(instance="prod/es/node1", name="node1", error=REFUSED, error_kind="unreachable")
    wanted = es.ExpectedNode(instance=node.instance, name="node1", host="node1", roles=("master",))
    return [
        replace(zk, servers=gone),
        kafka.KafkaState(cluster="prod", taken_at=NOW, servers=brokers),
        es.EsState(cluster="prod", taken_at=NOW, servers=(node,), expected=(wanted,)),
    ]


def judged(found: list[Any]) -> Survey:
    return check_states([(component(state.component), state) for state in found])


def shown(survey: Survey, output: str = "table", verbose: int = 0) -> str:
    out = io.StringIO()
    show_survey(survey, output, command="check", verbose=verbose, stream=out)
    return out.getvalue()


def test_where_nothing_answers_one_short_block_says_so() -> None:
    lines = shown(judged(states())).splitlines()
    assert lines[0] == "nothing answers"
    assert "prod/zk: 0 of 3 answer; node1: connection refused" in lines[1]
    assert len(lines) <= 7
    assert lines[-1].startswith("CRITICAL: ")


def test_hdfs_is_part_of_that_block_unless_it_refuses_the_login() -> None:
    def text(kind: hdfs.ErrorKind) -> str:
        namenode = hdfs.NameNodeState(instance="prod/hdfs/node1/namenode", error=REFUSED, error_kind=kind)
        return shown(judged([*states(), hdfs.HdfsState(cluster="prod", taken_at=NOW, namenodes=(namenode,))]))

    assert "prod/hdfs: 0 of 1 answer" in text("not_running")
    assert len(text("not_running").splitlines()) <= 8
    assert "nothing answers" not in text("refused")


def test_details_and_json_are_as_ever() -> None:
    survey = judged(states())
    assert "ZK_QUORUM" in shown(survey, verbose=1)
    assert shown(survey, "json") == shown(replace(survey, silent={}), "json")


def test_what_is_known_in_another_way_is_still_told() -> None:
    survey = judged(states())
    full = CheckResult(code="ZK_DATA_DISK", severity=Severity.CRITICAL, subject="prod/zk", summary="full")
    text = shown(replace(survey, results=(full, *survey.results)))
    assert "nothing answers" in text
    assert "ZK_DATA_DISK: full" in text


def test_a_server_that_refuses_the_login_or_has_no_quorum_does_answer() -> None:
    assert "nothing answers" not in shown(judged(states(kafka_code="NOT_AUTHORISED")))
    assert "nothing answers" not in shown(judged(states(zk_code="ZK_NOT_SERVING")))


def test_one_system_alone_keeps_its_advice() -> None:
    assert "ZK_QUORUM" in shown(judged(states()[:1]))


def test_names_that_do_not_resolve_are_no_answer_either() -> None:
    *others, search = states(zk_code="ZK_NO_NAME", kafka_code="NO_NAME")
    node = replace(search.servers[0], error="the name does not resolve", error_kind="unknown")
    assert shown(judged([*others, replace(search, servers=(node,))])).startswith("nothing answers\n")
