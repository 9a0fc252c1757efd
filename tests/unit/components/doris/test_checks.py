"""Each fault of a simulated cluster, read over the MySQL protocol and HTTP, is found by the right checks."""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any

import pytest

from bdops.checks.engine import run_checks
from bdops.collect.state_file import load_state, save_state
from bdops.components.doris.component import COMPONENT
from bdops.components.doris.gates.rules import gate_facts
from bdops.components.doris.state import DorisState
from bdops.core.gate import evaluate
from bdops.diagnosis.causes import CauseGraph, find_problems
from tests.support import servers
from tests.support.doris.answers import RELEASES, Be, Cluster, Fe
from tests.support.doris.builders import (
    MISSING,
    NEW_AND_OLD,
    Change,
    collect,
    configure,
    describe_problems,
    problems,
    results_by_code,
)
from tests.support.doris.stand_in import READER, served

NO_PLACE = "unable to find dest path for new replica"


@pytest.mark.parametrize("release", RELEASES)
def test_a_healthy_cluster_passes_all_checks(release: str, tmp_path: Path) -> None:
    state = collect(tmp_path, release=release)
    assert (len(results_by_code(state)), problems(state), state.unread) == (23 if release == "0.15" else 24, {}, {})
    assert results_by_code(state)["FE_QUORUM"].summary.endswith("fe2/fe")
    (age,) = results_by_code(state)["BACKUP_AGE"].metrics
    assert age.value == pytest.approx(3 * 3600, abs=3600)  # The cluster's clocks are 8 h ahead.
    assert [db.name for db in state.databases or ()] == ["shop"]
    save_state(state, tmp_path / "state.json")
    assert load_state(tmp_path / "state.json", {"doris": DorisState}) == state
    assert "s3cret" not in (tmp_path / "state.json").read_text()


DRAINS = configure("be4", draining=True)
FAULTS: dict[str, tuple[tuple[Change, ...], dict[str, str]]] = {
    "a follower is down": ((configure("fe1", runs=False),), {"FE_DOWN": "critical", "FE_QUORUM": "warning"}),
    "an observer is down": (
        (lambda c: c.frontends.update(fe4=Fe(9014, role="OBSERVER", runs=False)),),
        {"FE_DOWN": "critical"},
    ),
    "a follower never joined": (
        (lambda c: c.frontends.update(fe4=Fe(9014, runs=False, joined=False)),),
        {"FE_DOWN": "critical"},
    ),
    "a firewall hides an FE": ((configure("fe1", runs=False, heard=True),), {"FE_DOWN": "warning"}),
    "two followers": ((configure("fe3", role="OBSERVER"),), {"FE_QUORUM": "warning"}),
    "a dropped FE made itself master": (
        (configure("fe1", listed=False, follows="fe1"),),
        {"FE_DOWN": "warning", "FE_QUORUM": "critical"},
    ),
    "an FE lags": ((configure("fe3", behind=60_000),), {"FE_LAG": "critical"}),
    "an image failed": ((configure(images={"image_write": (4, 1)}),), {"FE_IMAGE": "warning"}),
    "no image ever": ((configure(images={"image_write": (0, 9)}),), {"FE_IMAGE": "critical"}),
    "many connections": ((configure("fe3", connections=900),), {"CONNECTIONS": "warning"}),
    "many, and allowed": ((configure("fe3", connections=2000, config={"qe_max_connection": "8192"}),), {}),
    "no more connections": ((configure("fe2", full=True),), {"CONNECTIONS": "critical", "SETTINGS_LEFT": "unknown"}),
    "a BE is down": (
        (configure("be3", runs=False, score=900), MISSING),
        {"BE_DOWN": "critical", "TABLETS_UNHEALTHY": "warning"},
    ),
    "a firewall hides a BE": ((configure("be3", runs=False, heard=True),), {}),
    "tablets are lost": ((configure(wrong={"Unrecoverable": [9]}),), {"TABLETS_UNHEALTHY": "critical"}),
    "replicas differ": ((configure(wrong={"Inconsistent": [9]}),), {"TABLETS_UNHEALTHY": "warning"}),
    "compaction is behind": ((configure("be2", score=640),), {"COMPACTION": "critical"}),
    "a disk is full": ((configure("be1", disks={"/a": 20, "/b": 93}),), {"DISK": "critical"}),
    "a disk is offline": ((configure("be1", disks={"/a": 20, "/b": None}),), {"DISK": "critical"}),
    "disks are not reported": ((configure("be1", disks={}),), {"DISK": "unknown"}),
    "a drain makes progress": ((DRAINS, configure(scheduled=[("PENDING", NO_PLACE, 1), ("FINISHED", "", 60)])), {}),
    "a drain has ended": ((configure("be4", draining=True, tablets=0),), {}),
    "a drain finds no place": (
        (DRAINS, configure(scheduled=[("CANCELLED", NO_PLACE, 20), ("FINISHED", "", 3600)])),
        {"DRAIN_STUCK": "warning"},
    ),
    "a drain finds no space": (
        (DRAINS, configure("be1 be2 be3", disks={"/a": 96})),
        {"DRAIN_STUCK": "warning", "DISK": "critical"},
    ),
    "a drain waits for dropped tables": ((DRAINS,), {"DRAIN_STUCK": "warning"}),
    "a follower has a switch on": (
        (configure("fe3", config={"disable_balance": "true"}),),
        {"SETTINGS_LEFT": "warning"},
    ),
    "recovery mode was left on": (
        (configure("fe1", config={"metadata_failure_recovery": "true"}),),
        {"SETTINGS_LEFT": "critical"},
    ),
    "the backup is old": ((configure(backups_ago_s=(30.5 * 3600,)),), {"BACKUP_AGE": "warning"}),
    "no backup is complete": ((configure(backups_ago_s=()),), {"BACKUP_AGE": "critical"}),
    "HTTP wants a login": ((configure(http_login=True),), {}),
    "servers are listed by name": ((configure(host="localhost"),), {}),
}


@pytest.mark.parametrize("release", NEW_AND_OLD)
@pytest.mark.parametrize("fault", FAULTS)
def test_a_fault_is_found_by_its_checks_and_by_no_other(fault: str, release: str, tmp_path: Path) -> None:
    changes, expected = FAULTS[fault]
    state = collect(tmp_path, *changes, release=release)
    assert problems(state) == expected, describe_problems(state)


@pytest.mark.parametrize("release", RELEASES)
def test_lost_tablets_are_counted_by_database_and_named(release: str, tmp_path: Path) -> None:
    (shop,) = collect(tmp_path, configure(wrong={"Unrecoverable": [9, 4]}), release=release).databases or ()
    assert (shop.counts, shop.examples) == ({"Unrecoverable": 2}, {"Unrecoverable": (4, 9)})


def test_tablets_that_only_move_are_no_alarm_and_a_new_kind_is_one(tmp_path: Path) -> None:
    moving = {"ReplicaRelocating": [1], "Redundant": [2], "ColocateMismatch": [3], "Oversize": [4]}
    assert problems(collect(tmp_path, configure(wrong=moving))) == {}
    assert problems(collect(tmp_path, configure(wrong={"NeverSeen": [1]}))) == {"TABLETS_UNHEALTHY": "warning"}


@pytest.mark.parametrize("master", [None, "fe2"], ids=["none is named", "the dead one is named"])
def test_without_a_master_an_fes_remembered_list_is_not_trusted(master: str | None, tmp_path: Path) -> None:
    state = collect(tmp_path, configure("fe2 fe3", runs=False, heard=True), configure(master=master))
    results = results_by_code(state)
    assert {f.object for f in results["FE_DOWN"].objects} == {"fe2/fe", "fe3/fe"}
    assert results["FE_QUORUM"].summary == "no master answers; 1 of 3 followers up, 2 needed"
    assert {code for code, how in problems(state).items() if how == "critical"} == {"FE_DOWN", "FE_QUORUM"}
    assert results.keys() - problems(state).keys() == {
        "CONNECTIONS",
        "FE_HEAP",
        "SETTINGS_LEFT",
        "LONG_QUERIES",
        "OPEN_FILES",
    }
    assert results["TABLETS_UNHEALTHY"].cause == "check.no_leader"


def test_a_cluster_that_is_down_is_ok_in_nothing(tmp_path: Path) -> None:
    state = collect(tmp_path, configure("fe1 fe2 fe3 be1 be2 be3 be4", runs=False))
    assert len(problems(state)) == 21
    assert {code for code, how in problems(state).items() if how == "critical"} == {"FE_DOWN", "BE_DOWN"}


@pytest.mark.parametrize(
    ("release", "more"),
    [("1.2", ""), ("3.0", "FE_DOWN FE_QUORUM FE_LAG BE_DOWN RESTARTED VERSIONS DISK TABLET_COUNTS DRAIN_STUCK")],
)
def test_a_user_without_admin_rights_gets_what_needs_none_and_no_alarm(release: str, more: str, tmp_path: Path) -> None:
    state = collect(tmp_path, release=release, user=READER)
    assert results_by_code(state).keys() - problems(state).keys() == {
        "FE_IMAGE",
        "FE_HEAP",
        "CONNECTIONS",
        "COMPACTION",
        "BE_MEMORY",
        "OPEN_FILES",
        *more.split(),
    }
    assert set(problems(state).values()) == {"unknown"}
    assert all("needs ADMIN_PRIV" in line for line in describe_problems(state).splitlines()), describe_problems(state)


@pytest.mark.parametrize(
    ("settings", "text"),
    [
        ({"secret": "wrong"}, "Access denied"),
        ({"password": {"env": "NO_SUCH_VARIABLE"}}, "NO_SUCH_VARIABLE"),
        ({"tls": {}}, "does not offer it"),
    ],
)
def test_a_fault_of_the_inventory_is_no_server_that_is_down(
    settings: dict[str, Any], text: str, tmp_path: Path
) -> None:
    state = collect(tmp_path, **settings)
    assert set(problems(state).values()) == {"unknown"}
    assert text in results_by_code(state)["FE_DOWN"].summary


def test_the_query_port_speaks_tls_and_its_certificate_is_checked(tmp_path: Path) -> None:
    ca, context = servers.certificate(tmp_path)
    assert problems(collect(tmp_path, server_tls=context, tls={"ca": str(ca)})) == {}
    state = collect(tmp_path, server_tls=context, tls={})
    assert set(problems(state).values()) == {"unknown"}
    assert "certificate is not accepted" in results_by_code(state)["FE_DOWN"].summary


def test_an_inventory_with_one_follower_alone_still_sees_the_whole_cluster(tmp_path: Path) -> None:
    state = collect(tmp_path, configure("be4", runs=False), without=("fe2", "fe3", "be4"))
    assert problems(state) == {"BE_DOWN": "critical", "FE_IMAGE": "unknown", "COMPACTION": "unknown"}
    assert "127.0.0.1:9054: no heartbeat" in describe_problems(state)
    assert "the master 127.0.0.1:9012 is not in the inventory" in describe_problems(state)


def test_servers_that_are_listed_by_another_address_need_it_in_the_inventory(tmp_path: Path) -> None:
    assert problems(collect(tmp_path, configure(host="10.9.9.9")))["BE_DOWN"] == "warning"
    assert problems(collect(tmp_path, configure(host="10.9.9.9"), known_as="10.9.9.9")) == {}


def test_a_repository_that_is_not_there_is_critical_and_none_is_no_check(tmp_path: Path) -> None:
    assert problems(collect(tmp_path, backup_repositories=["nightly", "gone"])) == {"BACKUP_AGE": "critical"}
    assert "BACKUP_AGE" not in results_by_code(collect(tmp_path, backup_repositories=[]))


def test_an_fe_that_hangs_delays_no_other_server(tmp_path: Path) -> None:
    cluster = Cluster("3.0")
    configure("fe1", hangs=True, heard=False)(cluster)
    with served(cluster, tmp_path) as doris:
        began = time.monotonic()
        state = doris.state(timeout_s=6)
    assert time.monotonic() - began < 6
    assert problems(state) == {"FE_DOWN": "critical", "FE_QUORUM": "warning"}, describe_problems(state)


@pytest.mark.parametrize("master", ["fe1", "fe2"])
def test_an_fe_that_hangs_after_the_login_is_no_spare(tmp_path: Path, master: str) -> None:
    cluster = Cluster("3.0", master=master)
    configure("fe1", hangs_after_login=True)(cluster)
    with served(cluster, tmp_path) as doris:
        state = doris.state(timeout_s=8)
    assert "FE_DOWN" in problems(state)
    assert evaluate(gate_facts(state), ["prod/doris/fe3/fe"]).verdict.value == "refuse"
    (quorum,) = (r for r in run_checks(COMPONENT.checks, state, component="doris") if r.code == "DORIS_FE_QUORUM")
    assert (quorum.cause == "doris.fe_quorum.master_not_responding") == (master == "fe1")


def test_a_master_that_is_slow_at_one_list_is_not_down(tmp_path: Path) -> None:
    cluster = Cluster("3.0", master="fe1")
    configure("fe1", hangs_at="SHOW FRONTENDS")(cluster)
    with served(cluster, tmp_path) as doris:
        state = doris.state(timeout_s=8)
    assert problems(state)["FE_DOWN"] == "unknown"
    assert "no answer to SHOW FRONTENDS" in describe_problems(state)
    assert evaluate(gate_facts(state), ["prod/doris/fe3/fe"]).verdict.value == "unknown"


def test_no_restart_is_advised_for_a_master_that_was_not_asked(tmp_path: Path) -> None:
    cluster = Cluster("3.0", master="fe1")
    configure("fe1", hangs_after_login=True)(cluster)
    with served(cluster, tmp_path, without=("fe1",)) as doris:
        results = run_checks(COMPONENT.checks, doris.state(timeout_s=6), component="doris")
    assert "doris.fe_quorum.master_not_queried" in {result.cause for result in results}


def test_a_user_without_rights_gets_that_error_though_an_fe_hangs(tmp_path: Path) -> None:
    cluster = Cluster("1.2", master="fe2")
    configure("fe1", hangs_after_login=True)(cluster)
    with served(cluster, tmp_path, user=READER) as doris:
        assert "ADMIN" in doris.state(timeout_s=6).unread["frontends"]


@pytest.mark.parametrize("text", [b"", b"SSH-2.0-OpenSSH_9.2\r\n", b"\x02\x00\x00\x00\x0ax"])
def test_another_protocol_on_the_port_is_reported(text: bytes, tmp_path: Path) -> None:
    with servers.serving(lambda connection: connection.sendall(text)) as port:
        state = collect(tmp_path, own={"fe1/fe": {"query_port": port}})
    assert "is not the MySQL protocol" in describe_problems(state)


def test_answers_with_other_columns_are_unknown_and_never_ok(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    from tests.support.doris import answers

    monkeypatch.setitem(answers.BACKENDS, "3.0", answers.BACKENDS["3.0"].replace("Alive", "Living"))
    state = collect(tmp_path)
    assert problems(state) == dict.fromkeys(
        ("BE_DOWN", "BE_MEMORY", "RESTARTED", "VERSIONS", "DISK", "TABLET_COUNTS", "DRAIN_STUCK"), "unknown"
    )
    assert "has no 'Alive'" in describe_problems(state)


OFF = configure("fe2", config={"disable_tablet_scheduler": "true"})
CHAINS: dict[str, tuple[Change, ...]] = {
    "TABLETS_UNHEALTHY BE_DOWN DISK": (configure("be3", runs=False, disks={"/a": 99}), MISSING),
    "TABLETS_UNHEALTHY DISK": (configure("be3", disks={"/a": None}), MISSING),
    "TABLETS_UNHEALTHY SETTINGS_LEFT": (OFF, MISSING),
    "TABLETS_UNHEALTHY": (configure("fe2", config={"disable_balance": "true"}), MISSING),
    "DRAIN_STUCK SETTINGS_LEFT": (OFF, DRAINS),
    "DRAIN_STUCK DISK": (DRAINS, configure("be1 be2 be3", disks={"/a": 94})),
    "DRAIN_STUCK BE_DOWN": (DRAINS, configure("be1", runs=False), configure(scheduled=[("PENDING", NO_PLACE, 1)])),
    "FE_QUORUM FE_DOWN": (configure("fe2 fe3", runs=False), configure(master=None)),
    "FE_IMAGE FE_DOWN": (configure("fe1", runs=False), configure(images={"image_write": (4, 0), "image_push": (4, 4)})),
    "COMPACTION DISK": (configure("be2", score=700, disks={"/a": 97}),),
}


@pytest.mark.parametrize("chain", CHAINS)
def test_why_follows_a_symptom_to_its_cause(chain: str, tmp_path: Path) -> None:
    problems = find_problems(results_by_code(collect(tmp_path, *CHAINS[chain])).values())
    causes = CauseGraph(problems, COMPONENT.causation)
    level = [next(p for p in problems if p.code == f"DORIS_{chain.split()[0]}")]
    while links := causes.of(level[-1]):
        level.append(links[0].cause)
    assert [p.code.removeprefix("DORIS_") for p in level] == chain.split()


def test_a_be_that_was_never_started_is_down_and_has_no_full_disk(tmp_path: Path) -> None:
    state = collect(tmp_path, lambda c: c.backends.update(be5=Be(10005, 9055, runs=False, tablets=0, disks={})))
    assert problems(state) == {"BE_DOWN": "critical"}


@pytest.mark.parametrize(
    ("time_zone", "heard_ago_s"),
    [("CST", 900), ("+08:00", 2700), ("CST", 5000), ("UTC", 3), ("+10:00", 3), ("Mars/Olympus", 3), (None, 3)],
)
def test_times_are_right_under_a_stalled_master_and_with_a_wrong_zone(
    tmp_path: Path, time_zone: str | None, heard_ago_s: int
) -> None:
    state = collect(tmp_path, configure(time_zone=time_zone, heard_ago_s=heard_ago_s))
    assert state.backends
    heard_at, started_at = state.backends[0].heard_at, state.backends[0].started_at
    assert heard_at
    assert started_at
    assert (state.taken_at - heard_at).total_seconds() == pytest.approx(heard_ago_s, abs=60)
    assert (state.taken_at - started_at).total_seconds() == pytest.approx(86400, abs=60)
    assert "zone" not in state.unread


def test_a_backend_runs_out_of_files(tmp_path: Path) -> None:
    state = collect(tmp_path, configure("be3", open_files=65_000))
    assert problems(state) == {"OPEN_FILES": "critical"}
    assert "65,000 of 65,536" in describe_problems(state)
