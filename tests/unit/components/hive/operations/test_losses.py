"""What the actions on Hive destroy, and the cases in which they are refused."""

from __future__ import annotations

import shlex
from dataclasses import replace

import pytest

from bdops.components.hive.advisor.tables import copied_deltas
from bdops.components.hive.advisor.tables.listing import Entry, Folder
from bdops.components.hive.checks.load import _diagnose_metastore_threads
from bdops.components.hive.facts import cluster
from bdops.components.hive.gates.restart import gate_facts
from bdops.components.hive.operations import losses, maintenance
from bdops.components.hive.operations.driver import HiveDriver
from bdops.components.hive.operations.kill import Kill
from bdops.components.hive.state import Compaction, HiveState, Process, Query, Server
from bdops.core.gate import Permission
from bdops.core.plan import Step
from bdops.jobs.losses import evaluate_plan, measure_plan, unrequested
from bdops.transport.ssh.pool import SshPool
from tests.support.answers import deployment_of
from tests.support.canaries import ODD_NAME
from tests.support.hive.states import GONE, HEALTHY, M1, M2, S3, S4, changed

SHARED = changed(HEALTHY, S3, names=("node1:10000",))
DONE = Compaction(table="shop.orders", state="succeeded")
WORKING = replace(DONE, state="working", worker="node1-61")


def server(state: HiveState, name: str) -> Server:
    return next(server for server in state.servers or () if server.name == name)


def running(sql: str = "SELECT 1", elapsed_s: float = 5) -> HiveState:
    return changed(HEALTHY, S4, queries=(Query(id="q", state="RUNNING", sql=sql, elapsed_s=elapsed_s),))


@pytest.mark.parametrize(
    ("sql", "rules"),
    [
        ("SELECT 'overwrite'", []),
        ("INSERT INTO t SELECT 1", []),
        ("WITH a AS (SELECT 1) SELECT * FROM a", []),
        ("insert overwrite table t SELECT 1", ["HIVE_KILL_OVERWRITE"]),
        (("WITH a AS (SELECT " + "x, " * 200)[:400], ["HIVE_KILL_OVERWRITE"]),
    ],
)
def test_a_kill_is_refused_only_if_it_can_leave_partitions_empty(sql: str, rules: list[str]) -> None:
    lost = list(losses.killed_query(running(sql), Kill(query="q", server=S4)))
    assert (lost[-1].kind, lost[-1].amount) == ("terminated", 1)
    assert [reason.rule for reason in unrequested("hive kill", lost)] == rules
    assert list(losses.killed_query(running(sql), Kill(query="ended", server=S4))) == []


@pytest.mark.parametrize(("elapsed_s", "may_time_out", "amounts"), [(5, False, []), (90, False, [1]), (5, True, [1])])
def test_statements_that_a_stop_may_cut_are_counted(elapsed_s: float, may_time_out: bool, amounts: list[int]) -> None:
    lost = losses.cut_statements(server(running(elapsed_s=elapsed_s), S4), drain_may_time_out=may_time_out)
    assert [loss.amount for loss in lost] == amounts


def test_sessions_that_were_not_reported_are_unknown() -> None:
    state = changed(HEALTHY, S4, sessions=None)
    assert [loss.amount for loss in losses.stopped_server(state, server(state, S4))] == [None]


@pytest.mark.parametrize(
    ("state", "expected"),
    [
        (replace(SHARED, compactions=(DONE,)), []),
        (replace(SHARED, compactions=(replace(DONE, state="initiated"),)), [(Permission.WAIT, {M1})]),
        (
            changed(replace(SHARED, compactions=(DONE,)), M2, settings={cluster.INITIATOR: "true"}),
            [(Permission.REFUSE, {M1})],
        ),
        (
            changed(replace(SHARED, compactions=(WORKING,)), M1, M2, settings={cluster.ELECTION: "lock"}),
            [(Permission.WAIT, {M1, M2})],
        ),
    ],
    ids=["idle", "queued", "second initiator", "election"],
)
def test_no_initiator_restarts_while_a_compaction_can_begin_on_its_host(
    state: HiveState, expected: list[object]
) -> None:
    assert [(obstacle.verdict, obstacle.instances) for obstacle in gate_facts(state).obstacles] == expected


def test_a_metastore_is_not_started_during_a_compaction_on_its_host() -> None:
    state = changed(replace(SHARED, compactions=(WORKING,)), M1, **GONE)
    assert [loss.rule for loss in losses.started_metastore(state, server(state, M1))] == ["HIVE_COMPACTING"]
    elsewhere = replace(state, compactions=(replace(WORKING, worker="node4-61"),))
    assert list(losses.started_metastore(elsewhere, server(state, M1))) == []


def folder(**minutes: int) -> Folder:
    entries = (Entry(name=name, is_folder=True, changed_at=f"2026-01-01 00:{n:02}") for name, n in minutes.items())
    return Folder(location="hdfs://ns/t", entries=tuple(entries))


@pytest.mark.parametrize(
    ("listed", "cleaned", "copied"),
    [
        (folder(base_5_v9=2, delta_3_3_0000=1), False, []),
        (folder(base_5_v9=2, delta_3_3_0000=1), True, ["delta_3_3_0000"]),
        (folder(base_5_v9=2, delta_3_3_0000=3), False, ["delta_3_3_0000"]),
        (folder(base_5=2, delta_3_3_0000=1), True, []),
        (folder(base_5_v9=2, delta_6_6_0000=3, delta_6_6_0001=3), True, []),
    ],
    ids=["awaits the cleaner", "after the cleaner", "newer than its base", "overwritten", "later writes"],
)
def test_a_covered_delta_is_a_copy_unless_hive_left_it(listed: Folder, cleaned: bool, copied: list[str]) -> None:
    assert copied_deltas.covered_deltas(listed, cleaned=cleaned) == copied


@pytest.mark.parametrize(
    ("second", "ids", "copied"),
    [
        ("delta_1_1_0001", (1, 1, 513), []),
        ("delta_1_1_0001", (1, 1, 512), ["delta_1_1_0000", "delta_1_1_0001"]),
        ("delta_2_2_0000", (2, 2, 512), []),
        ("delta_2_2_0000", (1, 1, 512), ["delta_2_2_0000"]),
    ],
)
def test_a_delta_with_the_row_ids_of_another_write(second: str, ids: tuple[int, ...], copied: list[str]) -> None:
    rows = [("hdfs://ns/t/delta_1_1_0000/bucket_00000", 1, 1, 512), (f"hdfs://ns/t/{second}/bucket_00000", *ids)]
    assert copied_deltas.foreign_deltas(folder(**{"delta_1_1_0000": 0, second: 0}), rows) == copied


@pytest.mark.parametrize(
    ("state", "refused"),
    [
        (SHARED, [M1]),
        (changed(SHARED, M1, M2, settings={cluster.ELECTION: "lock"}), [M1, M2]),
        (changed(SHARED, S3, **GONE), []),
        (changed(SHARED, M2, **GONE), []),
        (HEALTHY, []),
    ],
    ids=["shared host", "election", "workers stopped", "no other metastore", "separate hosts"],
)
def test_a_restart_needs_consent_while_somebody_can_request_a_compaction(
    state: HiveState, refused: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    driver = driver_for(replace(state, compactions=(DONE,)), monkeypatch)
    steps = [Step(id=name, component="hive", name=name, instance=name, acts=("restart",)) for name in (M1, M2)]
    verdicts = evaluate_plan("hive restart", steps, measure_plan({"hive": driver}, steps, ()), ())
    assert [(step.name, [r.rule for r in answer.reasons]) for step, answer in verdicts] == [
        (name, ["HIVE_MANUAL_COMPACTION"]) for name in refused
    ]


def driver_for(state: HiveState, monkeypatch: pytest.MonkeyPatch) -> HiveDriver:
    monkeypatch.setattr(HiveDriver, "read", lambda self, timeout_s: state)
    return HiveDriver(deployment_of("hive", {"roles": {"metastore": {"hosts": ["node1"]}}}), SshPool())


@pytest.mark.parametrize(("aborted", "amounts"), [(set(), []), ({2}, [None]), (None, [None])])
def test_a_compaction_lists_the_deltas_of_aborted_writes(
    aborted: set[int] | None, amounts: list[None], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(maintenance, "aborted_writes", lambda deployment, table: aborted, raising=False)
    monkeypatch.setattr(HiveDriver, "_compaction_risks", lambda self, step: {})
    step = Step(id="1", component="hive", name="shop.t", acts=(maintenance.COMPACT,), args={"table": "shop.t"})
    lost = [planned.loss for planned in measure_plan({"hive": driver_for(HEALTHY, monkeypatch)}, [step], ())]
    assert [loss.amount for loss in lost] == amounts
    assert unrequested("hive compact", lost) == unrequested("hive tables", lost) == []


def test_the_hint_about_a_client_quotes_the_port() -> None:
    metastore = replace(server(HEALTHY, M1), names=(f"node1:{ODD_NAME}",))
    hint = _diagnose_metastore_threads(metastore, Process(name=M1, connections=10, clients={"10.0.0.1": 10}))
    assert shlex.split(hint.render().command_line) == ["ss", "-tnp", "dport", "=", f":{ODD_NAME}"]
