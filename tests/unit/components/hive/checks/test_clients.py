"""Clients that wait, leave, or do not read their result. The pages have the shape that Hive 4.0.1 gave."""

from __future__ import annotations

from typing import Any

import pytest

from bdops.components.hive.checks.work import named_work
from bdops.components.hive.collect import parse
from bdops.components.hive.operations import kill
from bdops.components.hive.state import Query, Session
from bdops.components.hive.views import lists
from bdops.errors import UsageError
from tests.support.hive.states import HEALTHY, NOW, S4, changed, result

NOW_MS = int(NOW.timestamp() * 1000)


def query_entry(state: str, error: str | None = None, sql: str = "SELECT 1", **more: Any) -> tuple[Query, ...]:
    shown = {"queryId": "q", "queryString": sql, "errorMessage": error}
    return parse.queries([{"state": state, "sessionId": "s", "elapsedTime": 7_200_000, "queryDisplay": shown, **more}])


@pytest.mark.parametrize(("state", "is_idle"), [("RUNNING", False), ("FINISHED", True)])
def test_a_session_that_waits_for_its_statement_is_not_idle(state: str, is_idle: bool) -> None:
    changed_state = changed(
        HEALTHY, S4, sessions=(Session(id="s", operations=1, idle_s=7200),), queries=query_entry(state)
    )
    assert ("1 idle" in lists.sessions(changed_state).summary) == is_idle


@pytest.mark.parametrize("sql", ["SELECT 1", "SHOW TABLES"])
@pytest.mark.parametrize(("runtime", "is_slow"), [(259, False), (7_100_000, True), (None, True)])
def test_the_wait_for_its_client_makes_no_statement_slow(sql: str, runtime: int | None, is_slow: bool) -> None:
    state = changed(HEALTHY, S4, history=query_entry("FINISHED", sql=sql, runtime=runtime, endTime=NOW_MS) * 3)
    assert ("hive.query.took_long" in result(state, "HIVE_QUERY_AGE").causes) == is_slow


def test_an_open_result_is_reported() -> None:
    state = changed(HEALTHY, S4, queries=query_entry("FINISHED", runtime=259))
    assert "1 open result" in lists.queries(state).summary
    assert "FINISHED after 259 ms. The result is still open" in named_work(state, "q")[0].said
    with pytest.raises(UsageError, match="result is still open"):
        kill.kill_targets(state, ["q"])


def test_a_statement_whose_client_has_left_does_not_run() -> None:
    state = changed(HEALTHY, S4, history=query_entry("RUNNING", "Transaction txnid:7 already aborted", endTime=NOW_MS))
    (work,) = named_work(state, "q")
    assert ("CLOSED" in work.said, "hive.txn.timeout" in work.said) == (True, False)
    assert "RUNNING" not in [row["state"] for row in lists.queries(state, ended=True).tables[0].rows]


def test_one_error_is_not_attributed_to_unreported_ones() -> None:
    history = query_entry("ERROR", endTime=NOW_MS) * 3 + query_entry("ERROR", "AlreadyExistsException", endTime=NOW_MS)
    output = result(changed(HEALTHY, S4, history=history), "HIVE_QUERIES_FAILING").summary
    assert "3 without an error message (see the log), 1 with: AlreadyExists" in output


def test_a_statement_that_never_ran_took_no_decades() -> None:
    assert query_entry("CANCELED", runtime=NOW_MS)[0].took_s == 7200
