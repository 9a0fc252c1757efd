"""Advice and safety checks that prevent data loss."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from bdops.components.doris.state import DorisState, Job, RecycleBin
from tests.support.doris.answers import Cluster
from tests.support.doris.builders import causes, collect, configure, gate_verdict, hint, read, result

EMPTY_TABLETS = configure("fe2", config={"recover_with_empty_tablet": "true"})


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
        advice = hint(replace(state, databases=out_of_place, frontends=frontends), "DORIS_DISK")
        assert ("ADMIN CLEAN TRASH" not in advice) is is_kept
    for databases in (lost, None):
        advice = hint(replace(state, databases=databases), "DORIS_DISK")
        assert "last copy" in advice
        assert "ADMIN CLEAN TRASH" not in advice


def test_no_backend_is_stopped_or_started_while_tablets_would_be_made_empty(tmp_path: Path) -> None:
    state = collect(tmp_path, EMPTY_TABLETS)
    assert (gate_verdict(state, "be1"), gate_verdict(state, "fe1")) == ("refuse EMPTY_TABLETS", "ok")
    state = collect(tmp_path, EMPTY_TABLETS, configure("be1", runs=False))
    assert result(state, "DORIS_BE_DOWN").cause == "doris.be_down.empty_tablets_enabled"


@pytest.mark.parametrize(
    ("key", "keeps", "deletes"),
    [
        ("dynamic_partition_enable", "false", "true"),
        ("catalog_trash_expire_second", "604800", "86400"),
        ("recover_with_empty_tablet", "false", "true"),
    ],
)
def test_the_next_master_deletes_no_more_than_this_one(tmp_path: Path, key: str, keeps: str, deletes: str) -> None:
    state = collect(tmp_path, configure("fe1 fe2", config={key: keeps}), configure("fe3", config={key: deletes}))
    assert (gate_verdict(state, "fe2"), gate_verdict(state, "fe3")) == ("refuse NEXT_MASTER", "ok")
    state = collect(tmp_path, configure("fe2", config={key: deletes}), configure("fe1 fe3", config={key: keeps}))
    assert gate_verdict(state, "fe2") == "ok"


@pytest.mark.parametrize(("phase", "answer"), [("COMMITTING", "wait RESTORE_COMMITS"), ("DOWNLOADING", "ok")])
def test_a_restore_that_commits_is_waited_for(tmp_path: Path, phase: str, answer: str) -> None:
    state = replace(collect(tmp_path), jobs=(Job(kind="restore", database="shop", name="one", state=phase),))
    assert [gate_verdict(state, host) for host in ("be1", "fe2", "fe1")] == [answer, answer, "ok"]


def test_unknown_jobs_or_settings_do_not_allow_a_stop(tmp_path: Path) -> None:
    state = collect(tmp_path)
    servers = tuple(replace(server, settings=None) for server in state.servers or ())
    for incomplete in (replace(state, jobs=None), replace(state, servers=servers)):
        assert [gate_verdict(incomplete, host) for host in ("be1", "fe2", "fe1")] == [
            *["unknown LOSSES_UNKNOWN"] * 2,
            "ok",
        ]
        assert gate_verdict(incomplete, "be1", "DORIS_LOSSES_UNKNOWN") == "ok"


def full_cluster(folder: Path, **backend: int) -> DorisState:
    cluster = Cluster("3.0", dropped=[("Database", "old", 602), ("Table", "logs", 600), ("Partition", "p1", 2)])
    for be in cluster.backends.values():
        be.disks = {"/data/1": 86.0}
    state = read(cluster, folder)
    return replace(state, backends=tuple(replace(be, **backend) for be in state.backends or ()))


def test_the_recycle_bin_is_counted_without_its_database_rows(tmp_path: Path) -> None:
    state = full_cluster(tmp_path, data_bytes=500 * 2**30)
    assert state.recycled == RecycleBin(size_bytes=602 * 2**30, largest="the table logs")
    assert "doris.disk.recycle_bin" in causes(state, "DORIS_DISK")


def test_the_trash_of_all_backends_is_one_piece_of_advice(tmp_path: Path) -> None:
    (trash,) = (
        advice
        for advice in result(full_cluster(tmp_path, trash_bytes=2**40), "DORIS_DISK").advice
        if advice.id == "doris.disk.trash"
    )
    assert '"127.0.0.1:9051", "127.0.0.1:9052"' in trash.text
    assert trash.warning
