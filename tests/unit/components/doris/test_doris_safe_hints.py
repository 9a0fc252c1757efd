"""Hints and answers of `can-stop` that lost data when they were followed."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris.checks.balance import of_balance
from bdops.components.doris.state import Job
from tests.field.test_hive_doris_mutual_waits_and_lost_reasons import hint, read
from tests.support.doris.answers import Cluster
from tests.unit.components.doris.test_doris_checks import seen, set_
from tests.unit.components.doris.test_doris_gates import against

EMPTY_TABLETS = set_("fe2", config={"recover_with_empty_tablet": "true"})


def test_the_trash_is_kept_while_a_tablet_may_be_lost(tmp_path: Path) -> None:
    state = read(Cluster("3.0"), tmp_path)
    first, *others = state.backends or ()
    state = replace(
        state,
        backends=(replace(first, data_bytes=500, trash_bytes=200), *others),
        disks=tuple(replace(disk, used_percent=92) for disk in state.disks or ()),
    )
    assert f'ADMIN CLEAN TRASH ON ("{first.address}")' in hint(state, "DORIS_DISK")
    lost = tuple(replace(db, counts={"Unrecoverable": 2}) for db in state.databases or ())
    out_of_place = tuple(replace(db, counts={"ColocateMismatch": 2}) for db in state.databases or ())
    for version, is_kept in (("2.0.15", True), ("2.1.5-rc02", True), ("2.1.10", False), (None, True)):
        frontends = tuple(replace(fe, version=version) for fe in state.frontends or ())
        said = hint(replace(state, databases=out_of_place, frontends=frontends), "DORIS_DISK")
        assert ("ADMIN CLEAN TRASH" not in said) is is_kept
    for databases in (lost, None):
        said = hint(replace(state, databases=databases), "DORIS_DISK")
        assert "last copy" in said
        assert "ADMIN CLEAN TRASH" not in said


def test_no_backend_is_stopped_or_started_while_tablets_would_be_made_empty(tmp_path: Path) -> None:
    state = seen(tmp_path, EMPTY_TABLETS)
    assert (against(state, "be1"), against(state, "fe1")) == ("refuse EMPTY_TABLETS", "ok")
    state = seen(tmp_path, EMPTY_TABLETS, set_("be1", runs=False))
    assert hint(state, "DORIS_BE_DOWN").startswith("turn `recover_with_empty_tablet` off")


@pytest.mark.parametrize(
    ("key", "keeps", "deletes"),
    [
        ("dynamic_partition_enable", "false", "true"),
        ("catalog_trash_expire_second", "604800", "86400"),
        ("recover_with_empty_tablet", "false", "true"),
    ],
)
def test_the_next_master_deletes_no_more_than_this_one(tmp_path: Path, key: str, keeps: str, deletes: str) -> None:
    state = seen(tmp_path, set_("fe1 fe2", config={key: keeps}), set_("fe3", config={key: deletes}))
    assert (against(state, "fe2"), against(state, "fe3")) == ("refuse NEXT_MASTER", "ok")
    state = seen(tmp_path, set_("fe2", config={key: deletes}), set_("fe1 fe3", config={key: keeps}))
    assert against(state, "fe2") == "ok"


@pytest.mark.parametrize(("phase", "answer"), [("COMMITTING", "wait RESTORE_COMMITS"), ("DOWNLOADING", "ok")])
def test_a_restore_that_commits_is_waited_for(tmp_path: Path, phase: str, answer: str) -> None:
    state = replace(seen(tmp_path), jobs=(Job(kind="restore", database="shop", name="one", state=phase),))
    assert [against(state, host) for host in ("be1", "fe2", "fe1")] == [answer, answer, "ok"]


def test_what_was_not_told_is_no_yes(tmp_path: Path) -> None:
    state = seen(tmp_path)
    servers = tuple(replace(server, settings=None) for server in state.servers or ())
    for untold in (replace(state, jobs=None), replace(state, servers=servers)):
        assert [against(untold, host) for host in ("be1", "fe2", "fe1")] == [*["unknown LOSSES_UNKNOWN"] * 2, "ok"]
        assert against(untold, "be1", "DORIS_LOSSES_UNKNOWN") == "ok"


@pytest.mark.parametrize(("trash_bytes", "is_told"), [(500, True), (80, False), (None, False)])
def test_trash_that_makes_a_backend_fuller_is_named(trash_bytes: int | None, is_told: bool, tmp_path: Path) -> None:
    state = read(Cluster("3.0"), tmp_path)
    first, *others = (replace(be, tablets=9000, fullest_percent=40, trash_bytes=0) for be in state.backends or ())
    first = replace(first, fullest_percent=90, free_bytes=100, data_bytes=10, trash_bytes=trash_bytes)
    (said,) = of_balance(replace(state, backends=(first, *others)))
    assert ("in its trash" in said, "/cluster_balance" in said) == (is_told, True)
