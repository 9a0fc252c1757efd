"""A metastore's connections and heap, and the load of its database."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from bdops.checks.engine import WORTH_A_LOOK, run_checks
from bdops.checks.model import Severity
from bdops.components.hive.collect.metastore_load import load_of
from bdops.components.hive.component import COMPONENT
from bdops.components.hive.facts import cluster
from bdops.components.hive.state import DatabaseLoad, Heap, HiveState, Process
from bdops.diagnosis.causes import CauseGraph, find_problems
from bdops.errors import StateUnknown
from bdops.transport.listeners import collections_of, parse_listener
from tests.field.test_reports_hive_doris import result
from tests.support.hive.states import HANGS, HEALTHY, M1, M2, changed, found

GB = 2**30
CALM = Heap(uptime_s=86400, gc_s=100, old_max_bytes=4 * GB)
TOLD = changed(HEALTHY, M1, M2, settings={cluster.METASTORE_THREADS: "1000"})


def seen(state: HiveState = TOLD, **fields: Any) -> HiveState:
    well = Process(name=M2, pid=77, connections=150, clients={"10.0.0.1": 150}, heap=CALM)
    return replace(state, processes=(replace(well, name=M1, **fields), well))


def session(**fields: Any) -> dict[str, Any]:
    return {"pid": 7, "user": "hive", "address": "10.0.0.1", "runs": 1, "seconds": 0, "sql": None, "most": 100} | fields


def test_a_busy_metastore_is_no_alarm() -> None:
    state = replace(seen(), database_load=load_of([session()] * 70, {}))
    assert found(state) == {}
    assert not any(WORTH_A_LOOK in result(state, f"HIVE_{code}").summary for code in ("SESSIONS", "HEAP", "DATABASE"))


@pytest.mark.parametrize("code", ["HIVE_SESSIONS", "HIVE_HEAP"])
def test_without_ssh_the_summary_says_what_was_not_read(code: str) -> None:
    state = replace(TOLD, processes=tuple(Process(name=name, error="no login") for name in (M1, M2)))
    alone = replace(state, servers=tuple(cluster.servers(state, "metastore")))
    for one in (result(state, code), result(alone, code)):
        assert (one.severity.value, "not read" in one.summary, "no login" in one.summary) == ("ok", True, True)


def test_a_client_that_holds_hundreds_is_named_before_it_is_an_alarm() -> None:
    state = seen(connections=420, clients={"10.0.0.9": 400})
    assert found(state) == {}
    assert "400 from 10.0.0.9" in result(state, "HIVE_SESSIONS").summary.partition(WORTH_A_LOOK)[2]


@pytest.mark.parametrize(
    ("fields", "advice"),
    [
        ({"clients": {"10.0.0.9": 900}}, "on 10.0.0.9"),
        ({"clients": {"10.0.0.9": 40}}, "No client has most"),
        ({"clients": {"10.0.0.9": 900}, "half_closed": 800}, "jstack 77"),
    ],
)
def test_the_hint_for_taken_threads_follows_who_takes_them(fields: dict[str, Any], advice: str) -> None:
    full = result(seen(connections=950, **fields), "HIVE_SESSIONS")
    first = (full.hint or "").splitlines()[0]
    assert (full.severity.value, advice in first, len(first) < 200) == ("critical", True, True)


def test_a_limit_that_is_not_told_raises_no_alarm_while_it_serves() -> None:
    assert "SESSIONS" not in found(seen(changed(HEALTHY, M1, M2, conf={}), connections=3000))


@pytest.mark.parametrize(
    ("fields", "cause"),
    [
        ({"connections": 1010}, "HIVE_SESSIONS"),
        ({"heap": replace(CALM, old_left_bytes=4 * GB - 9999)}, "HIVE_HEAP"),
        ({"heap": replace(CALM, in_full_s=45)}, "HIVE_HEAP"),
    ],
)
def test_its_host_says_why_a_metastore_hangs(fields: dict[str, Any], cause: str) -> None:
    state = seen(changed(TOLD, M1, **HANGS, conf={}), **fields)
    problems = find_problems(run_checks(COMPONENT.checks, state, component="hive"))
    (down,) = CauseGraph(problems, COMPONENT.causation).explain(p for p in problems if p.code == "HIVE_METASTORE_DOWN")
    assert [one.code for one in down.because] == [cause]


def test_much_collecting_is_an_alarm_and_one_long_pause_worth_a_look() -> None:
    assert found(seen(heap=replace(CALM, gc_s=30_000))) == {"HEAP": "warning"}
    paused = seen(heap=replace(CALM, last_full_s=25, since_full_s=120))
    assert (found(paused), "full collection for 25 s" in result(paused, "HIVE_HEAP").summary) == ({}, True)


@pytest.mark.parametrize(
    ("name", "young_s", "left"),
    [("PSParallelCompact", 50, 99), ("G1 full collection pauses", 61, 99), ("MSC", 90, None), ("CMS", 50, None)],
)
def test_the_old_generation_counts_only_right_after_a_full_collection(name: str, young_s: int, left: int) -> None:
    gc = {"collector.1.name": name, "collector.0.lastEntryTime": young_s, "collector.1.lastEntryTime": 55}
    gc |= {"collector.1.lastExitTime": 60, "generation.1.space.0.used": 99, "generation.1.maxCapacity": 100}
    counters = {f"sun.gc.{key}": str(value) for key, value in gc.items()}
    counters |= {"sun.os.hrt.frequency": "1", "sun.rt.createVmBeginTime": "1000000"}
    told = collections_of(counters, now_s=1100)
    assert told
    assert (told.old_left_bytes, told.uptime_s, told.last_full_s) == (left, 100, 5)
    assert collections_of(counters | {"sun.gc.collector.1.name": "Shenandoah full"}, now_s=1100) is None


def test_a_listener_on_all_addresses_has_clients_of_both_kinds() -> None:
    here, mapped, six = (f"{0:016}FFFF00000100000A", f"{0:016}FFFF00000900000A", f"{0:024}01000000")
    output = f"@listens {0:032} 5\n@peer {here} {mapped} 01 3\n@peer {here} {mapped} 08 2\n@peer {six} {six} 01 1\n"
    told = parse_listener(f"{output}@end 1\n", ["10.0.0.1"])
    assert (told.peers, told.half_closed, told.pid) == ({"10.0.0.9": 5, "::1": 1}, 2, None)
    assert "service.sudo" in (told.untold or "")


def test_a_listener_on_another_address_is_another_server() -> None:
    with pytest.raises(StateUnknown, match="nothing listens"):
        parse_listener("@listens 0200000A 5\n@end 1\n", ["10.0.0.1"])


def test_a_database_that_runs_out_of_connections_names_who_has_them() -> None:
    load = load_of([session(user="spark")] * 60, {"Threads_connected": 97})
    full = result(replace(HEALTHY, database_load=load), "HIVE_DATABASE")
    assert (full.severity.value, "maxPoolSize" in (full.hint or "")) == ("warning", True)
    assert "97 of its 100 connections are taken; 60 by spark from 10.0.0.1" in full.summary


def test_a_long_statement_is_quoted_by_its_table_and_without_its_values() -> None:
    sql = f"SELECT {'A0.SOME_COLUMN, ' * 40}1 FROM PART_COL_STATS WHERE NAME = 'it''s mine'"
    state = replace(HEALTHY, database_load=load_of([session(sql=sql, seconds=90)], {}))
    assert found(state) == {}
    assert "SELECT ... FROM PART_COL_STATS WHERE NAME = ?. " in result(state, "HIVE_DATABASE").summary
    assert "PART_COL_STATS" in (result(changed(state, M1, M2, canary_ms=4000), "HIVE_METASTORE_SLOW").hint or "")


@pytest.mark.parametrize(("table", "is_named"), [("AUX_TABLE", False), ("TBLS", True)])
def test_an_idle_transaction_is_named_unless_it_is_a_metastores_turn_at_chores(table: str, is_named: bool) -> None:
    load = load_of([session(sql=f'SELECT 1 FROM "{table}" FOR UPDATE', seconds=4000, runs=False)], {})
    assert (WORTH_A_LOOK in result(replace(HEALTHY, database_load=load), "HIVE_DATABASE").summary) is is_named


@pytest.mark.parametrize(("in_use", "severity"), [(True, Severity.OK), (None, Severity.OK), (False, Severity.WARNING)])
def test_the_inventory_may_name_a_database_that_was_left(in_use: bool | None, severity: Severity) -> None:
    assert result(replace(HEALTHY, database_load=DatabaseLoad(in_use=in_use)), "HIVE_DATABASE").severity is severity


def test_connections_that_were_refused_earlier_are_worth_a_look() -> None:
    load = DatabaseLoad(connections=5, most_connections=151, refused=12)
    assert "refused 12 connections" in result(replace(HEALTHY, database_load=load), "HIVE_DATABASE").summary
