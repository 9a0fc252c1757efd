"""What a kill can leave behind."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.components.hive.collect import parse
from bdops.components.hive.operations.kill import after_kill, kill_targets
from bdops.components.hive.state import HiveState
from bdops.errors import StateUnknown
from tests.support.hive.states import HEALTHY

OPERATION = "9fc325f9-0000-4000-8000-000000000001"


def listed(**shown: Any) -> HiveState:
    queries = parse.queries([{"operationId": OPERATION, "state": "RUNNING", "queryDisplay": shown}])
    return replace(HEALTHY, servers=tuple(replace(server, queries=queries) for server in HEALTHY.servers or ()))


@pytest.mark.parametrize(
    ("sql", "may_stay", "may_empty"),
    [
        ("(select * from t)", False, False),
        ("/* dbt */ explain select 1", False, False),
        ("/* a */ insert overwrite table t /* b */ select 1", True, True),
        ("INSERT INTO t SELECT 1", True, False),
        ("insert overwrite table t select 1", True, True),
        ("WITH a AS (SELECT ...", True, True),
        ("FROM s INSERT INTO t SELECT ...", True, True),
        ("", True, True),
    ],
)
def test_only_a_plain_read_is_killed_without_a_warning(sql: str, may_stay: bool, may_empty: bool) -> None:
    assert ("may stay" in after_kill(sql), "empty" in after_kill(sql)) == (may_stay, may_empty)


@pytest.mark.parametrize("sql", ["drop table t", "ANALYZE TABLE t COMPUTE STATISTICS", "TRUNCATE TABLE t"])
def test_a_statement_that_adds_no_rows_has_its_own_warning(sql: str) -> None:
    assert "may still finish" in after_kill(sql)
    assert "rows" not in after_kill(sql)


def test_a_statement_that_waits_for_the_compiler_is_not_called_ended() -> None:
    with pytest.raises(StateUnknown, match="may still run"):
        kill_targets(listed(queryId="UNKNOWN"), [OPERATION])
    (target,) = kill_targets(listed(queryId="etl_1", queryString="-- daily\n-- x\nSELECT 1"), [OPERATION])
    assert (target.name, "may stay" in (target.note or "")) == ("query etl_1", False)


def test_an_error_does_not_repeat_a_secret_of_its_statement() -> None:
    state = listed(queryString="SELECT 'plain', aes_decrypt('hunter2')", errorMessage="mismatch ''hunter2'' in plain")
    (query,) = (state.servers or ())[0].queries or ()
    assert query.error == "mismatch ''***'' in plain"


@pytest.mark.parametrize(
    ("sql", "error", "shown"),
    [
        ("-- don't\nALTER TABLE t SET TBLPROPERTIES ('password'='hunter2')", "near 'hunter2'", "near '***'"),
        ("-- sqoop --password hunter2\nSELECT 1", "failed", "failed"),
        ("SELECT 1 FROM t WHERE token_state='found'", "Table not found 't'", "Table not found 't'"),
        ("SELECT 1", "dfs.encryption.key.provider.uri=kms://a", "dfs.encryption.key.provider.uri=kms://a"),
        ("SELECT 1", "s3a://store:9000/users/ann@example.com", "s3a://store:9000/users/ann@example.com"),
    ],
)
def test_only_secrets_are_hidden(sql: str, error: str, shown: str) -> None:
    (query,) = (listed(queryString=sql, errorMessage=error).servers or ())[0].queries or ()
    assert ("hunter2" in query.sql, query.error) == (False, shown)
