"""Prune never deletes the last restorable copy of an index."""

from __future__ import annotations

import shutil
import time
from collections.abc import Iterator

import pytest

from bdops.components.es.client.http import Node
from bdops.components.es.collect.repositories import RepositoryReader
from bdops.components.es.collect.snapshot_records import is_mark
from bdops.components.es.lab.api import any_node
from bdops.components.es.lab.load import repository_dir
from bdops.components.es.snapshots import repository as vault
from bdops.components.es.snapshots.document_counts import CLOCK_LAG
from bdops.lab.lab import Lab
from bdops.snapshots.record import RESTORE_TEST
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.retention import Snapshots

pytestmark = [pytest.mark.lab("es"), pytest.mark.timeout(900)]

REPOSITORY, INDEX = "retention", "ledger"
PATH = f"_snapshot/{REPOSITORY}"
ONLY = ("--index", INDEX)
WAIT = {"wait_for_completion": "true"}


@pytest.fixture
def snapshots(lab: Lab, bdops: Bdops) -> Iterator[Snapshots]:
    node, folder = any_node(lab), repository_dir(lab) / REPOSITORY
    node.put(PATH, {"type": "fs", "settings": {"location": str(folder)}}, timeout_s=60)
    yield Snapshots(lab, bdops, "es", REPOSITORY)
    job_control.abort_open(lab, bdops)
    node.delete(INDEX, {"ignore_unavailable": "true"}, timeout_s=60)
    node.delete(PATH, timeout_s=60)
    shutil.rmtree(folder)


def write(node: Node, ids: range, action: str = "index") -> None:
    source = '{"text":"entry"}\n' if action == "index" else ""
    node.post(f"{INDEX}/_bulk", "".join(f'{{"{action}":{{"_id":"{n}"}}}}\n{source}' for n in ids), timeout_s=60)


def names(node: Node) -> set[str]:
    return {s["snapshot"] for s in node.get(f"{PATH}/_all", timeout_s=60)["snapshots"] if not is_mark(s["snapshot"])}


def test_a_damaged_snapshot_an_emptied_index_and_a_restore_cost_no_last_copy(
    lab: Lab, bdops: Bdops, snapshots: Snapshots
) -> None:
    node, folder = any_node(lab), repository_dir(lab) / REPOSITORY
    write(node, range(30))
    snapshots.create("intact", options=ONLY)
    shared = set(folder.rglob("__*"))
    write(node, range(30, 60))
    snapshots.create("damaged", options=ONLY)
    max(set(folder.rglob("__*")) - shared, key=lambda file: file.stat().st_size).unlink()
    snapshots.fail_restore_test("damaged")
    assert not node.get("bdops-drill-*", {"expand_wildcards": "all"}, timeout_s=60)
    assert "the restore test of damaged failed" in bdops("es", "check", "-o", "json", timeout_s=120).stdout
    reader = RepositoryReader(
        lambda path, params, parse: parse(node.get(path, params, timeout_s=60)), tuple, lambda: 60
    )
    assert [[s.name for s in r.snapshots] for r in reader.read() if r.name == REPOSITORY] == [["intact"]]

    write(node, range(60), "delete")
    # Deleted documents keep their segment, so later snapshots would share the missing file until a merge.
    node.post(f"{INDEX}/_refresh", None, timeout_s=60)
    node.post(f"{INDEX}/_forcemerge", None, {"max_num_segments": 1}, timeout_s=60)
    snapshots.create("empty", options=ONLY)
    write(node, range(1))
    snapshots.run("restore", "intact", "--into-place")
    assert node.get(f"{INDEX}/_count", timeout_s=60)["count"] == 30
    snapshots.create("newest", options=ONLY)
    snapshots.prune()
    (before,) = (name for name in names(node) if "-before-" in name)
    assert names(node) == {"intact", "damaged", before, "newest"}

    snapshots.run("release", before)
    snapshots.prune()
    assert names(node) == {"intact", "damaged", "newest"}


def test_snapshots_of_others_are_listed_in_pages_and_one_from_before_a_recreation_stays(
    lab: Lab, snapshots: Snapshots, monkeypatch: pytest.MonkeyPatch
) -> None:
    node = any_node(lab)
    for name in ("a", "b", "c", "d"):
        if name == "c":
            # A snapshot from just before the new index may have either index, and then "a" rightly stays too.
            time.sleep(2 * CLOCK_LAG.total_seconds())
            node.delete(INDEX, timeout_s=60)
        write(node, range(30) if name in "ac" else range(30, 31))
        time.sleep(CLOCK_LAG.total_seconds())
        node.put(f"{PATH}/{name}", {"indices": INDEX, "include_global_state": False}, WAIT, timeout_s=120)
    monkeypatch.setattr(vault, "PAGE", 3)
    assert [record.id for record in vault.EsRepository(REPOSITORY, lambda: node).records()] == ["a", "b", "c", "d"]
    snapshots.run("prune", "--keep", "1y", "--min-good", "1", "--match", "*")
    assert names(node) == {"b", "d"}


def test_the_documents_of_a_closed_index_are_counted(lab: Lab, snapshots: Snapshots) -> None:
    node = any_node(lab)
    write(node, range(30))
    node.post(f"{INDEX}/_close", None, timeout_s=60)
    snapshots.create("closed", options=ONLY)
    repository = vault.EsRepository(REPOSITORY, lambda: node)
    (measure,) = repository.census(repository.records())["closed"].measures
    assert (measure.unit, measure.amount) == ("documents", 30)


def test_a_prune_finds_a_missing_data_file_and_restores_no_unchanged_index(lab: Lab, snapshots: Snapshots) -> None:
    node, folder = any_node(lab), repository_dir(lab) / REPOSITORY
    write(node, range(30))
    snapshots.create("first", "intact", options=ONLY)
    snapshots.prune()
    assert names(node) == {"intact"}
    assert not [event for event in job_control.newest_events(lab) if event.get("act") == RESTORE_TEST]

    shared = set(folder.rglob("__*"))
    write(node, range(30, 60))
    snapshots.create("damaged", options=ONLY)
    max(set(folder.rglob("__*")) - shared, key=lambda file: file.stat().st_size).unlink()
    snapshots.run("prune", "--keep", "1y", "--min-good", "1", code=1)
    assert names(node) == {"intact", "damaged"}
    assert not node.get("bdops-drill-*", {"expand_wildcards": "all"}, timeout_s=60)
    records = vault.EsRepository(REPOSITORY, lambda: node).records()
    assert [record.id for record in records if record.trusted] == ["intact"]


@pytest.mark.thorough  # tests/unit/snapshots has the counters
def test_the_snapshot_before_an_index_was_emptied_and_refilled_stays(lab: Lab, snapshots: Snapshots) -> None:
    node = any_node(lab)
    write(node, range(30))
    snapshots.create("original", options=ONLY)
    write(node, range(30), "delete")
    write(node, range(30, 60))
    snapshots.create("refilled", options=ONLY)
    snapshots.prune()
    assert names(node) == {"original", "refilled"}
