"""Masters that stand still or are missing, slow statements on metadata, and three slow queries.

The data file has what a real Hive 4.0.1 answered to these queries.
"""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, timedelta
from pathlib import Path

import pytest

from bdops.checks.model import Severity
from bdops.components.doris import state as doris
from bdops.components.doris.collect import parse
from bdops.components.doris.log_lines import LOG_RULES as OF_DORIS
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.state import HiveState, Query
from bdops.logs.matcher import describe_error
from tests.field.test_hive_doris_before_an_alarm import WELL, looks
from tests.field.test_reports_hive_doris import result
from tests.support.hive.recorded import Recorded, load, printed
from tests.support.hive.states import HEALTHY, S4, changed

FILE = Path(__file__).with_name("data") / "hive-buckets-and-crumbs.json.gz"
TOLD = {
    # https://cloud.tencent.com/developer/article/2596807
    "SELECT note, count(*) FROM crumbs GROUP BY note": "SMALL_FILES",
    # http://data-slinky.com/2016/08/09/hive_faster.html
    "SELECT b.amount, p.note FROM big b JOIN people p ON b.consumer_id = p.consumer_id": "TEXT_FORMAT",
}
NO_STATISTICS = "hive.describe.partitionedtable.ignore.stats"
UNLISTED = replace(
    WELL,
    frontends=None,
    backends=None,
    unread={"frontends": "timed out", "backends": "timed out"},
    servers=tuple(replace(one, follows=None) for one in WELL.servers or ()),
)
NO_MASTER = replace(UNLISTED, figures=tuple(replace(one, is_master=False) for one in WELL.figures or ()))


def said(text: str) -> str:
    return printed(Recorded(load(FILE)), text)


def ended(sql: str, seconds: int, count: int = 3) -> HiveState:
    one = Query(id="q", state="FINISHED", user="catalog", sql=sql, elapsed_s=seconds, ended_at=HEALTHY.taken_at)
    return changed(HEALTHY, S4, history=(one,) * count)


def last_heard(seconds: int) -> doris.DorisState:
    """As a live reading has it, which takes the zone from that very heartbeat."""
    text = f"{WELL.taken_at - timedelta(seconds=seconds):%Y-%m-%d %H:%M:%S}"
    at = parse.moment(text, parse.zone_of([{"Alive": "true", "LastHeartbeat": text}], WELL.taken_at))
    return replace(WELL, backends=tuple(replace(be, heard_at=at) for be in WELL.backends or ()))


@pytest.mark.parametrize(("ago_s", "age_s"), [(5, 5), (9005, 5), (7205, 5), (600, 600)])
def test_a_zone_that_is_off_by_half_hours_makes_no_heartbeat_old(ago_s: int, age_s: int) -> None:
    text = f"{WELL.taken_at - timedelta(seconds=ago_s):%Y-%m-%d %H:%M:%S}"
    at = parse.moment(text, parse.zone_of([{"Alive": "true", "LastHeartbeat": text}], WELL.taken_at, UTC))
    assert at
    assert int((WELL.taken_at - at).total_seconds()) == age_s


@pytest.mark.parametrize("text", TOLD)
def test_a_slow_query_is_told_its_cause(text: str) -> None:
    assert TOLD[text] in said(text)


@pytest.mark.parametrize(
    "cause",
    [
        "java.sql.SQLException: Connection is closed!",
        "java.sql.SQLException: Connection is closed",
        "org.postgresql.util.PSQLException: This connection has been closed.",
    ],
)
def test_a_closed_connection_leads_to_the_pool(cause: str) -> None:
    # https://github.com/prestodb/presto/issues/3994
    known = describe_error(f"javax.jdo.JDOException: Exception thrown when executing query\n{cause}", LOG_RULES)
    assert known
    assert "maxLifetime" in known.advice


def test_a_closed_connection_to_hive_is_none_to_its_database() -> None:
    line = "java.sql.SQLException: Connection is closed\n\tat org.apache.hive.jdbc.HiveConnection.createStatement"
    known = describe_error(line, LOG_RULES)
    assert not known or "maxLifetime" not in known.advice


def test_a_slow_describe_leads_to_the_partitions() -> None:
    # https://github.com/open-metadata/OpenMetadata/issues/7359
    assert NO_STATISTICS in looks(ended("DESCRIBE cards", 128))


@pytest.mark.parametrize(
    ("sql", "words"),
    [
        ("msck repair table t", "ADD IF NOT EXISTS"),
        ("ALTER TABLE t ADD COLUMNS (a int) CASCADE", "each partition"),
        ("SHOW TABLES", "jstack"),
    ],
)
def test_other_slow_statements_on_metadata_are_named(sql: str, words: str) -> None:
    assert words in looks(ended(sql, 128))


@pytest.mark.parametrize("state", [ended("DESCRIBE t", 2), ended("SELECT 1", 128), ended("DROP TABLE t", 128, count=1)])
def test_quick_or_single_statements_and_jobs_are_usual(state: HiveState) -> None:
    assert looks(state) == ""


def test_a_repair_that_fills_the_heap_leads_to_the_partitions() -> None:
    # https://github.com/CommBank/maestro/issues/459
    known = describe_error("java.lang.OutOfMemoryError: GC overhead limit exceeded", LOG_RULES)
    assert known
    assert "very many partitions" in known.advice


def test_a_new_backend_that_gets_nothing_leads_to_its_class() -> None:
    # https://github.com/apache/doris/issues/9463
    added_at = WELL.taken_at - timedelta(hours=5)
    *old, new = WELL.backends or ()
    every = (
        *(replace(be, tablets=320, fullest_percent=0.3) for be in old),
        replace(new, tablets=0, fullest_percent=5, started_at=added_at),
    )
    assert "HIGH" in looks(replace(WELL, backends=every))


@pytest.mark.parametrize("minutes", [3, 10, 20])
def test_heartbeats_that_stand_still_lead_to_the_master(minutes: int) -> None:
    # https://github.com/apache/doris/issues/5635
    state = last_heard(60 * minutes)
    assert "`jstack` of the master" in looks(state)
    full = replace(state, quotas=(doris.Quota(database="shop", kind="transaction", used=150, limit=150),))
    assert "`jstack` of the master" in (result(full, "DORIS_QUOTA").hint or "")


@pytest.mark.parametrize("seconds", [-30, 5, 60])
def test_a_recent_heartbeat_is_usual(seconds: int) -> None:
    assert looks(last_heard(seconds)) == ""


def test_the_metrics_tell_of_no_master_where_no_list_does() -> None:
    # https://github.com/apache/doris/issues/7334
    found = result(NO_MASTER, "DORIS_FE_QUORUM")
    assert found.severity is Severity.CRITICAL
    assert "edit_log_port" in (found.hint or "")


@pytest.mark.parametrize("state", [UNLISTED, replace(NO_MASTER, figures=(NO_MASTER.figures or ())[:2])])
def test_a_master_that_is_only_not_heard_is_not_missing(state: doris.DorisState) -> None:
    assert result(state, "DORIS_FE_QUORUM").severity is Severity.UNKNOWN


def test_loads_that_time_out_lead_to_a_restart() -> None:
    # https://github.com/apache/doris/issues/1080
    line = "failed to send batch, error=RPC call is timed out, error_text=[E1008]Reached timeout=50000ms @be1:8060"
    known = describe_error(line, OF_DORIS)
    assert known
    assert "restarted" in known.advice


def test_no_master_is_missed_where_the_login_was_refused() -> None:
    refused = tuple(replace(one, error="Access denied") for one in NO_MASTER.servers or ())
    assert result(replace(NO_MASTER, servers=refused), "DORIS_FE_QUORUM").severity is Severity.UNKNOWN
