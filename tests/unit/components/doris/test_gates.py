"""Which servers of a simulated cluster may stop."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.checks.engine import run_checks
from bdops.checks.model import Severity
from bdops.components.doris.checks import CHECKS
from bdops.components.doris.collect.collector import read_state
from bdops.components.doris.gates.rules import READINGS, gate_facts
from bdops.components.doris.views.lists import stale_settings, status
from tests.support.doris.answers import Cluster
from tests.support.doris.builders import MISSING, NEW_AND_OLD, Change, collect, configure, gate_verdict
from tests.support.doris.stand_in import READER, served

CASES: dict[str, tuple[tuple[Change, ...], dict[str, str]]] = {
    "healthy": (
        (),
        {
            "fe2 be1": "ok",
            "fe1 fe3": "refuse FE_MAJORITY",
            "be1 be4": "refuse WRITE_MAJORITY",
            "be1 be2 be3": "refuse LAST_REPLICA WRITE_MAJORITY",
        },
    ),
    "a follower is down": ((configure("fe1", runs=False),), {"fe1": "ok", "fe3": "refuse FE_MAJORITY", "be1": "ok"}),
    "a follower has just died": (
        (configure("fe1", runs=False, heard=True),),
        {"fe1": "ok", "fe3": "refuse FE_MAJORITY"},
    ),
    "a follower lags": ((configure("fe1", behind=20_000),), {"fe1": "ok", "fe2": "refuse FE_MAJORITY"}),
    "two followers lag": ((configure("fe1 fe3", behind=20_000),), {"fe1": "refuse FE_MAJORITY"}),
    "two followers and an observer": ((configure("fe3", role="OBSERVER"),), {"fe3": "ok", "fe1": "refuse FE_MAJORITY"}),
    "a rescue was left on": (
        (configure("fe1", config={"metadata_failure_recovery": "true"}),),
        {"fe1": "refuse FE_RECOVERY", "fe3": "ok", "be1": "ok"},
    ),
    "no master": ((configure(master=None),), {"fe1": "refuse ONE_MASTER", "be1": "refuse ONE_MASTER"}),
    "a follower takes another follower for the master": (
        (configure("fe1", follows="fe3"),),
        {"fe1": "ok", "fe3": "refuse FE_MAJORITY ONE_MASTER", "be1": "wait ONE_MASTER"},
    ),
    "the master names another": ((configure("fe2", follows="fe1"),), {"fe2": "refuse ONE_MASTER"}),
    "two masters": ((configure("fe1", listed=False, follows="fe1"),), {"be1": "refuse ONE_MASTER"}),
    "a BE is down, and tablets look healthy": (
        (configure("be1", runs=False),),
        {"be1": "ok", "be2": "refuse WRITE_MAJORITY"},
    ),
    "a BE has just died": ((configure("be1", runs=False, heard=True),), {"be1": "ok", "be2": "refuse WRITE_MAJORITY"}),
    "two BEs are silent": ((configure("be1 be2", runs=False, heard=True),), {"be1": "refuse WRITE_MAJORITY"}),
    "a firewall hides all BEs": (
        (configure("be1 be2 be3 be4", runs=False, heard=True),),
        {"be1": "ok", "be1 be2": "refuse WRITE_MAJORITY"},
    ),
    "an empty BE is down": ((configure("be1", runs=False, tablets=0),), {"be2": "ok"}),
    "replicas are missing": ((MISSING,), {"be1": "wait TABLETS_SHORT", "fe1": "ok"}),
    "a colocated replica may be bad": ((configure(wrong={"ColocateRedundant": [3]}),), {"be1": "wait TABLETS_SHORT"}),
    "a BE shuts down": ((configure("be1", stopping=True),), {"be1": "ok", "be2": "refuse WRITE_MAJORITY"}),
    "a view is healthy": ((configure(views={"orders": "OK"}),), {"be1": "ok"}),
    "a view lacks a replica": (
        (configure(views={"orders": "VERSION_ERROR"}),),
        {"be1": "wait TABLETS_SHORT", "fe1": "ok"},
    ),
    "a colocation group is complete": ((configure(groups={"g": ""}),), {"be1": "ok"}),
    "its bucket is on a dropped BE": (
        (configure(groups={"g": ""}, dropped_backends=(10009,)),),
        {"be1": "wait TABLETS_SHORT", "fe1": "ok"},
    ),
    "a temporary partition has three replicas": ((configure(temporary=(3,)),), {"be1": "ok"}),
    "a temporary partition has one": ((configure(temporary=(1,)),), {"be1": "refuse LAST_REPLICA", "be3": "ok"}),
    "a view is unknown": ((configure(views={"orders": None}),), {"be1": "unknown REPLICAS_UNKNOWN"}),
    "a tablet is lost": ((configure(wrong={"Unrecoverable": [3]}),), {"be1": "refuse TABLETS_LOST"}),
    "a table has one replica": (
        (configure(tables={"orders": (3, ()), "stage": (1, ("be2",))}),),
        {"be1": "ok", "be2": "refuse LAST_REPLICA"},
    ),
    "a table has two": (
        (configure(tables={"pairs": (2, ("be2", "be3"))}),),
        {"be1 be4": "ok", "be2": "refuse WRITE_MAJORITY", "be2 be3": "refuse LAST_REPLICA WRITE_MAJORITY"},
    ),
    "five replicas": (
        (configure(tables={"orders": (5, ())}),),
        {"be1 be2": "ok", "be1 be2 be3": "refuse WRITE_MAJORITY"},
    ),
    "a table's replicas are unknown": ((configure(tables={"odd": (0, ())}),), {"be1": "unknown REPLICAS_UNKNOWN"}),
    "shared storage": ((configure("be1", tag='{"compute_group_name" : "a"}'),), {"be1": "unknown UNREAD"}),
    "other addresses": ((configure(host="10.9.9.9"),), {"be1": "unknown NOT_LISTED", "fe1": "unknown NOT_LISTED"}),
}


@pytest.mark.parametrize("release", NEW_AND_OLD)
@pytest.mark.parametrize("case", CASES)
def test_the_gate(case: str, release: str, tmp_path: Path) -> None:
    changes, expected = CASES[case]
    state = collect(tmp_path, *changes, release=release)
    assert {hosts: gate_verdict(state, hosts) for hosts in expected} == expected


def test_an_old_release_reports_where_a_table_with_one_replica_is(tmp_path: Path) -> None:
    state = collect(tmp_path, configure(tables={"stage": (1, ("be2",))}), release="0.15")
    assert (gate_verdict(state, "be1"), gate_verdict(state, "be2")) == ("ok", "refuse LAST_REPLICA")


def test_without_admin_rights_no_be_may_stop(tmp_path: Path) -> None:
    assert gate_verdict(collect(tmp_path, user=READER), "be1") == "unknown LOSSES_UNKNOWN UNREAD"
    assert gate_verdict(collect(tmp_path, user=READER, release="1.2"), "fe1") == "unknown UNREAD"


def test_the_majority_may_be_given_up_only_where_there_is_no_other_way(tmp_path: Path) -> None:
    assert gate_verdict(collect(tmp_path), "fe1 fe3", "DORIS_FE_MAJORITY") == "refuse FE_MAJORITY"
    assert gate_verdict(collect(tmp_path, configure("fe1 fe3", role="OBSERVER")), "fe2", "DORIS_FE_MAJORITY") == "ok"


@pytest.mark.parametrize(
    ("has_master", "answer", "severity"),
    [(True, "unknown UNREAD", Severity.UNKNOWN), (False, "refuse ONE_MASTER", Severity.CRITICAL)],
)
def test_a_list_without_followers_allows_nothing(
    has_master: bool, answer: str, severity: Severity, tmp_path: Path
) -> None:
    state = collect(tmp_path)
    observers = (replace(fe, votes=False, is_master=fe.is_master and has_master) for fe in state.frontends or ())
    state = replace(state, frontends=tuple(observers))
    assert gate_verdict(state, "fe1") == gate_verdict(state, "be1") == answer
    assert status(state).status == severity.value
    [quorum] = [check for check in run_checks(CHECKS, state, component="doris") if "QUORUM" in check.code]
    assert quorum.severity is severity


@pytest.mark.parametrize(
    ("change", "host", "other", "note"),
    [
        (configure("be1", disks={"/data/1": 40, "/data/2": None}), "be1", "be2", "its disk /data/2 is offline"),
        (configure("fe3", role="OBSERVER", runs=False), "fe1", "be1", "fe3/fe is down or far behind"),
        (configure("fe3", role="OBSERVER", behind=20_000), "fe1", "fe3", "fe3/fe is down or far behind"),
        (configure("be4", tablets=0, tag='{"location" : "lake"}'), "be4", "be1", "the resource group lake"),
        (configure(images={}), "fe1", "be1", "unknown whether the master writes its images"),
    ],
)
def test_an_allowed_stop_notes_startup_risks(tmp_path: Path, change: Change, host: str, other: str, note: str) -> None:
    cluster = Cluster("3.0")
    change(cluster)
    with served(cluster, tmp_path) as deployment:
        notes = gate_facts(read_state(deployment.deployment, timeout_s=30, readings=READINGS)).notes
    assert [note in notes.get(f"prod/doris/{name}/{name[:2]}", "") for name in (host, other)] == [True, False]


def test_a_resource_group_keeps_a_replica_for_its_users(tmp_path: Path) -> None:
    changes = (
        configure(allocation="tag.location.default: 2, tag.location.etl: 1"),
        configure("be4", tag='{"location" : "etl"}'),
    )
    state = collect(tmp_path, *changes)
    assert (gate_verdict(state, "be1"), gate_verdict(state, "be4")) == ("ok", "refuse GROUP_REPLICA")
    assert gate_verdict(state, "be4", "DORIS_GROUP_REPLICA") == "ok"


def test_only_the_master_resets_a_setting_by_statement(tmp_path: Path) -> None:
    follower, master = (
        stale_settings(collect(tmp_path, configure("fe1 fe2", config={"disable_balance": "true"}))).tables[0].rows
    )
    assert ("restart the FE" in follower["remedy"], "ADMIN SET" in master["remedy"]) == (True, True)
