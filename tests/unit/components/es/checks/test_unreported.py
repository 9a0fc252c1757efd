"""Missing response fields stay unknown, and nested error causes are kept."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.model import Severity
from bdops.components.es.client.errors import JsonResponse, error_reason
from bdops.components.es.collect import parse
from bdops.components.es.gates import gate_facts
from bdops.components.es.operations.drain.stop import describe_remaining_votes
from bdops.components.es.state import EsState, Repository
from bdops.core.gate import Permission
from tests.support.answers import check_of
from tests.support.es.states import cluster


def without_voters() -> EsState:
    body = {"cluster_uuid": "u", "nodes": {}, "metadata": {"cluster_coordination": {"term": 4}}}
    return replace(cluster(), coordination=parse.cluster_state(body).coordination)


def test_unreported_votes_are_not_counted_for_a_leaving_node() -> None:
    assert "2 of 3 votes" in describe_remaining_votes(cluster(), ["node1"])
    assert describe_remaining_votes(without_voters(), ["node1"]) == "it is master-eligible, and the voters are unknown"


def test_unreported_votes_are_unknown_to_check_and_gate() -> None:
    assert check_of(without_voters(), "ES_MASTER_QUORUM").severity is Severity.UNKNOWN
    (quorum,) = (b for b in gate_facts(without_voters(), {}).budgets if b.rule == "ES_QUORUM")
    assert quorum.verdict is Permission.UNKNOWN
    assert "not reported" in quorum.harm


@pytest.mark.parametrize(
    ("shards", "words"), [({"total": 5, "failed": 2}, "FAILED, 2 of 5 shards failed"), ({"total": 5}, "FAILED")]
)
def test_an_unreported_failure_count_is_not_zero(shards: dict[str, int], words: str) -> None:
    state = cluster()
    at = int(state.taken_at.timestamp() * 1000) - 60_000
    body = {"snapshot": "s", "state": "FAILED", "start_time_in_millis": at, "shards": shards, "reason": "no room"}
    state = replace(state, repositories=(Repository(name="r", snapshots=(parse.snapshot(body),)),))
    assert any(f"{words}: no room" in f.detail for f in check_of(state, "ES_BACKUP_FAILED").objects)


def refused(reason: str, cause: dict[str, Any]) -> str:
    error = {"type": "repository_exception", "reason": reason, "caused_by": cause}
    return error_reason(JsonResponse(status=500, body={"error": error}))


def test_a_repository_error_includes_its_root_cause() -> None:
    first = {"type": "amazon_s3_exception", "reason": "Access Denied"}
    between = {"type": "i_o_exception", "reason": "Unable to upload object", "caused_by": first}
    assert refused("[s3] path is not accessible", between) == "[s3] path is not accessible: Access Denied (HTTP 500)"


@pytest.mark.parametrize("reason", ["no such bucket", None])
def test_a_cause_that_adds_nothing_is_left_out(reason: str | None) -> None:
    assert refused("[s3] no such bucket", {"type": "x", "reason": reason}) == "[s3] no such bucket (HTTP 500)"
