"""Snapshot helpers and a cleanup fixture for tests against the lab's Elasticsearch."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import pytest

from bdops.components.es.lab.api import any_node
from bdops.components.es.lab.load import INDICES, REPOSITORY
from bdops.jobs.store import Job
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control

PATH = f"_snapshot/{REPOSITORY}"


@pytest.fixture(autouse=True)
def restore_lab(lab: Lab, bdops: Bdops) -> Iterator[None]:
    """Every test leaves the snapshots and the documents that were there, and nothing else."""
    before, documents = names(lab), counts(lab)
    yield
    for folder in job_control.job_folders(lab):
        if not Job(folder).is_over():
            bdops("jobs", "abort", folder.name, timeout_s=120)
    for name in names(lab) - before:
        any_node(lab).delete(f"{PATH}/{name}", timeout_s=60)
    assert names(lab) == before
    assert not remaining_objects(lab)
    after = counts(lab)
    if after != documents:
        put_back(lab, *(i for i in INDICES if after.get(i) != documents.get(i)))
    assert after == documents


def put_back(lab: Lab, *indices: str) -> None:
    """As the load left them."""
    node = any_node(lab)
    for name in indices:
        node.delete(name, {"ignore_unavailable": "true"}, timeout_s=30)
    load = next(n for n in names(lab) if n.startswith("load"))
    body = {"indices": ",".join(indices), "include_global_state": False}
    node.post(f"{PATH}/{load}/_restore", body, {"wait_for_completion": "true"}, timeout_s=60)


def names(lab: Lab) -> set[str]:
    return {s["snapshot"] for s in any_node(lab).get(f"{PATH}/_all", timeout_s=30)["snapshots"]}


def counts(lab: Lab) -> dict[str, int]:
    """The documents of each index of the load; one that is closed has none to be seen."""
    node = any_node(lab)
    response = node.get("_cluster/health", {"level": "indices", "expand_wildcards": "open"}, timeout_s=30)["indices"]
    return {i: node.get(f"{i}/_count", timeout_s=30)["count"] for i in INDICES if i in response}


def taken(lab: Lab, name: str, indices: str = "*", *, global_state: bool = False) -> None:
    """A snapshot that is not bdops' own: one call, where how it is made is not what is tested."""
    body = {"indices": indices, "include_global_state": global_state}
    done = any_node(lab).put(f"{PATH}/{name}", body, {"wait_for_completion": "true"}, timeout_s=120)
    assert done["snapshot"]["state"] == "SUCCESS", done


def remaining_objects(lab: Lab) -> list[str]:
    """Indices that a drill or a restore has left, or left closed."""
    of_indices = {"level": "indices", "expand_wildcards": "open,closed"}
    node = any_node(lab)
    every = node.get("_cluster/health", of_indices, timeout_s=30)["indices"]
    open_ones = node.get("_cluster/health", {**of_indices, "expand_wildcards": "open"}, timeout_s=30)["indices"]
    return [i for i in every if i.startswith(("bdops-drill-", "restored-")) or i not in open_ones]


def listed(bdops: Bdops) -> dict[str, dict[str, Any]]:
    rows = bdops("es", "snapshot", "list", "-o", "json").json["data"]["snapshots"]
    return {r["snapshot"]: r for r in rows}
