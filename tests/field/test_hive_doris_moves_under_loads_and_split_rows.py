"""Tablets that move while loads write, an FE that is long gone, and values that do not fit where they are put."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest

from bdops.components.doris.component import COMPONENT as DORIS
from bdops.components.doris.gates.rules import gate_facts
from bdops.components.doris.state import Database, DorisState, Loads, Repair
from bdops.components.doris.views.lists import remains
from bdops.components.hive.advisor import reading, script, writing
from bdops.components.hive.advisor.tables.facts import Table
from bdops.components.hive.component import COMPONENT as HIVE
from bdops.components.hive.state import Lock
from tests.field.test_hive_doris_before_an_alarm import WELL, first_be, looks
from tests.field.test_hive_doris_sound_disks_and_other_clients import said
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HEALTHY, M2, changed

NO_TABLET = "tablet writer write failed, res = -215"
COPIES = tuple(Repair(tablet=n, state="FINISHED") for n in range(9))


def warned(text: str, source: str = "orc", target: str | None = None, column: str = "string") -> str:
    [query] = reading.queries_of(script.statements(text, database="d", name="q")[0])
    read = Table(database="d", name="people", format=source, columns={"address": column})
    filled = Table(database="d", name="t", format=target, columns={"address": column}) if target else None
    return "\n".join(writing.split_rows(query, [read], filled))


def fe_gone(hours: int) -> DorisState:
    first, *others = WELL.frontends or ()
    gone = replace(first, alive=False, heard_at=WELL.taken_at - timedelta(hours=hours))
    servers = tuple(replace(s, answers=s.name != first.instance) for s in WELL.servers or ())
    return replace(WELL, frontends=(gone, *others), servers=servers)


def failing(reason: str, state: DorisState) -> str:
    loads = (Loads(database="shop", failed=6, done=5, reason=reason),)
    return result(replace(state, loads=loads), "DORIS_LOADS_FAILING").hint or ""


def test_a_copy_as_text_splits_rows_at_line_breaks() -> None:
    # https://marcel.is/how-newline-can-ruin-your-hive/
    assert "line break" in warned("CREATE TABLE t AS SELECT address FROM people")
    assert "line break" in warned("CREATE EXTERNAL TABLE t STORED AS TEXTFILE AS SELECT * FROM people")
    assert "line break" in warned("INSERT INTO t SELECT address FROM people", "parquet", "text")


def test_other_copies_split_nothing() -> None:
    assert not warned("SELECT address FROM people")
    assert not warned("CREATE TABLE t STORED AS ORC AS SELECT address FROM people")
    assert not warned("INSERT INTO t SELECT address FROM people", target="orc")
    assert not warned("INSERT INTO t SELECT address FROM people", "text", "text")
    assert not warned("CREATE TABLE t AS SELECT address FROM people", column="int")


def test_a_reboot_takes_the_folder_of_the_pid_file() -> None:
    # https://github.com/bloomberg/chef-bach/issues/32
    state = changed(HEALTHY, M2, failure="refused", error="connection refused")
    assert "/run/hive" in (result(state, "HIVE_METASTORE_DOWN").hint or "")


@pytest.mark.parametrize(
    "statement",
    ["UPDATE `TABLE_PARAMS` SET `PARAM_VALUE` = ?", 'INSERT INTO "SERDE_PARAMS" VALUES (?)'],
)
def test_a_property_is_too_long_for_the_database(statement: str) -> None:
    # https://github.com/apache/iceberg/issues/7113
    error = "org.apache.iceberg.exceptions.CommitStateUnknownException: MetaException(message:Put request failed : "
    advice = said(HIVE.messages, f"{error}{statement})")
    assert "4,000" in advice
    assert "delete no files" in advice
    assert "another writer" not in advice


def test_the_threads_of_one_writer_queue_for_a_table() -> None:
    # https://github.com/apache/iceberg/issues/2540
    first = Lock(id=1, table="db.ice", user="spark", host="sts1")
    queue = (replace(first, id=n + 1, waits=True, blocked_by=n) for n in range(1, 41))
    assert "40 locks wait for db.ice, 40 of spark on sts1" in looks(replace(HEALTHY, locks=(first, *queue)))


def test_statistics_keep_a_renamed_table_from_being_dropped() -> None:
    # https://github.com/apache/hive/pull/4536
    error = "java.sql.SQLException: Cannot delete or update a parent row: a foreign key constraint fails"
    assert "often statistics" in said(HIVE.messages, error)


def test_an_fe_that_is_long_gone_makes_the_journal_pile_up() -> None:
    # https://github.com/apache/doris/issues/5415
    assert "journal" in (result(fe_gone(900), "DORIS_FE_DOWN").hint or "")
    assert "journal" in str(remains(fe_gone(900)))
    assert "journal" not in (result(fe_gone(1), "DORIS_FE_DOWN").hint or "")
    assert "journal" not in str(remains(fe_gone(1)))
    assert "the journal has grown" in str(gate_facts(fe_gone(900)).notes)
    assert "the journal has grown" not in str(gate_facts(fe_gone(1)).notes)


def test_the_copies_of_a_decommission_fall_behind_the_loads() -> None:
    # https://github.com/apache/doris/issues/4147
    short = (Database(id=1, name="shop", tablets=320, counts={"Unhealthy": 30}),)
    state = replace(first_be(draining=True), repairs=COPIES, databases=short)
    assert "ever more replicas" in (result(state, "DORIS_TABLETS_UNHEALTHY").hint or "")
    assert "ever more replicas" in result(state, "DORIS_DRAIN_STUCK").summary
    assert "ever more replicas" not in (
        result(replace(state, backends=WELL.backends), "DORIS_TABLETS_UNHEALTHY").hint or ""
    )


def test_the_balance_drops_a_replica_under_a_load() -> None:
    # https://github.com/apache/doris/issues/1580
    assert "`disable_balance`" in said(DORIS.messages, NO_TABLET)
    assert "balance" in said(DORIS.messages, "tablet 7 has few replicas: 1")
    moving = replace(WELL, moves=COPIES)
    assert "is moving tablets" in failing("failed to get tablet: 7", moving)
    assert "is moving tablets" in failing(NO_TABLET, moving)
    assert "is moving tablets" not in failing(NO_TABLET, WELL)
    assert "is moving tablets" not in failing("too many filtered rows", moving)


@pytest.mark.parametrize("end", ["Broken pipe", "Broken pipe (Write failed)", "Connection reset by peer"])
def test_a_stream_load_over_the_limit_is_cut_off(end: str) -> None:
    # https://github.com/apache/doris-website/pull/3598
    line = f"I/O exception (java.net.SocketException) caught when processing request to {{}}->http://be1:8040: {end}"
    assert "`streaming_load_max_mb`" in said(DORIS.messages, line)


def test_a_former_master_takes_back_what_only_it_had() -> None:
    # https://github.com/apache/doris/issues/17475
    error = "com.sleepycat.je.rep.RollbackException: (JE 18.1.11) Node fe1 must rollback 1 total commits HARD_RECOVERY"
    assert "Start it once more" in said(DORIS.messages, error)
