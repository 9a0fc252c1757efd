"""Elasticsearch 7.17 to 8.19 on real servers. The tests run in order, because there is no rollback."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import pytest

from bdops.components.es.lab import servers as es
from bdops.components.es.lab.api import node_of
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.es.cluster_settings import CALL_S, appended, cluster_settings, put_settings
from tests.support.es.under_load import assert_well_observed, master_of, observed
from tests.support.upgrades import (
    UPGRADE_S,
    install,
    outcome,
    preflight_problems,
    timed_upgrade,
    upgrade_argv,
    upgrade_status,
)

pytestmark = [pytest.mark.lab("es=7.17"), pytest.mark.timeout(2 * UPGRADE_S)]

NO_API = "ES_UPGRADE_DEPRECATIONS"
WITHOUT_API = ("--accept-risk", NO_API)
RELOCATIONS = "cluster.routing.allocation.disk.include_relocations"
ACCOUNTING = "indices.breaker.accounting.limit"
LATE = "created-during-the-upgrade"


@pytest.fixture(autouse=True)
def no_job_stays_open(optional_lab: Lab, optional_bdops: Bdops) -> Iterator[None]:
    yield
    job_control.abort_open(optional_lab, optional_bdops)


def test_the_preflight_names_removed_settings_and_stops_nothing(optional_lab: Lab, optional_bdops: Bdops) -> None:
    lab, bdops = optional_lab, optional_bdops
    pids = job_control.pids(lab, "es")
    put_settings(lab, persistent={RELOCATIONS: "true"}, transient={ACCOUNTING: "90%"})
    with appended(lab, "node2", "node:\n  master: true\n"):
        problems = preflight_problems(bdops, "es", "8.19")
    refused = bdops(*upgrade_argv("es", "8.19", *WITHOUT_API, "--accept-risk", "ES_UPGRADE_CLUSTER_SETTINGS"))
    removed = bdops("es", "settings", "set", f"{RELOCATIONS}=default", f"transient/{ACCOUNTING}=default", "--yes")
    assert problems == {
        NO_API: ("unknown", [f"{lab.name}/es"]),
        "ES_UPGRADE_CLUSTER_SETTINGS": ("critical", [RELOCATIONS, f"transient/{ACCOUNTING}"]),
        "ES_UPGRADE_NODE_SETTINGS": ("critical", [f"{lab.name}/es/node2"]),
    }
    assert outcome(refused) == (5, "ES_UPGRADE_CLUSTER_SETTINGS")
    assert removed.returncode == 0, removed.stderr
    assert cluster_settings(lab) == {}
    assert job_control.pids(lab, "es") == pids


@pytest.mark.parametrize(
    ("to", "more", "code"),
    [
        ("8.19", (), NO_API),
        ("8.19", (*WITHOUT_API, "--undo", install("es", "7.17")), "UPGRADE_NO_ROLLBACK"),
        ("9.5", WITHOUT_API, "UPGRADE_UNSUPPORTED"),
    ],
    ids=["missing API", "undo", "two major versions"],
)
def test_refusals_stop_nothing(
    optional_lab: Lab, optional_bdops: Bdops, to: str, more: tuple[str, ...], code: str
) -> None:
    pids = job_control.pids(optional_lab, "es")
    assert outcome(optional_bdops(*upgrade_argv("es", to, *more))) == (5, code)
    assert job_control.pids(optional_lab, "es") == pids


def test_a_command_that_installs_nothing_pauses_at_the_first_node(optional_lab: Lab, optional_bdops: Bdops) -> None:
    starts = job_control.spawns(optional_lab, "es")
    done = optional_bdops(*upgrade_argv("es", "8.19", *WITHOUT_API, "--no-snapshot", run="true"), timeout_s=UPGRADE_S)
    assert outcome(done) == (7, "UPGRADE_NOT_INSTALLED")
    assert sorted(job_control.restarts(optional_lab, "es", starts).values()) == [0, 0, 1]
    assert cluster_settings(optional_lab) == {}


def create_held_back_replica(lab: Lab, master: str, eventually: Callable[..., Any]) -> None:
    """Create an index as soon as the first node is new, and wait until only its version keeps a replica back.

    Then set a removed setting behind the preflight's back, for the next test.
    """
    node = node_of(lab, master)

    def has_new_node() -> bool:
        nodes = node.get("_nodes/process", {"filter_path": "nodes.*.version"}, timeout_s=CALL_S)["nodes"]
        return any(info["version"].startswith("8.") for info in nodes.values())

    def is_held_back() -> bool:
        explained = node.post("_cluster/allocation/explain", timeout_s=CALL_S)
        deciders = [{d["decider"] for d in n["deciders"]} for n in explained["node_allocation_decisions"]]
        return {"node_version"} in deciders

    eventually(has_new_node, UPGRADE_S)
    node.put(LATE, {"settings": {"number_of_shards": 3, "number_of_replicas": 1}}, timeout_s=2 * CALL_S)
    eventually(is_held_back, 120)
    node.put("_cluster/settings", {"persistent": {RELOCATIONS: "true"}}, timeout_s=CALL_S)


def test_one_command_upgrades_the_cluster_under_load(optional_lab: Lab, optional_bdops: Bdops, eventually) -> None:
    lab, bdops = optional_lab, optional_bdops
    starts, master = job_control.spawns(lab, "es"), master_of(lab)
    with observed(lab) as report, ThreadPoolExecutor() as threads:
        held_back = threads.submit(create_held_back_replica, lab, master, eventually)
        timed_upgrade(lab, bdops, upgrade_argv("es", "8.19", *WITHOUT_API, soak="10s"))
    print(report)
    held_back.result()
    assert_well_observed(report)
    assert job_control.restarts(lab, "es", starts) == dict.fromkeys(es.HOSTS, 1)
    done = [event["instance"] for event in job_control.events_of(lab, "step_done")]
    assert done[-1] == f"{lab.name}/es/{master}"
    assert upgrade_status(bdops, "es")[0] == {"8.19"}
    eventually(lambda: es.is_settled(lab), 60)
    node_of(lab, master).delete(LATE, timeout_s=CALL_S)

    plan = job_control.newest_plan(lab)
    snapshot = plan.steps[1].name
    listed = bdops("es", "snapshot", "list", "-o", "json").json["data"]["snapshots"]
    assert next(row for row in listed if row["snapshot"] == snapshot)["hold"]
    assert any(snapshot in note for note in plan.consequences)

    pids, job = job_control.pids(lab, "es"), job_control.job_folders(lab)[0].name
    assert outcome(bdops("jobs", "undo", job, "--yes", "-o", "json")) == (5, "UPGRADE_NO_ROLLBACK")
    assert job_control.pids(lab, "es") == pids


def test_an_archived_setting_blocks_changes_until_it_is_removed(optional_lab: Lab, optional_bdops: Bdops) -> None:
    archived = f"archived.{RELOCATIONS}"
    assert cluster_settings(optional_lab) == {"persistent": {archived: "true"}}
    refused = optional_bdops("es", "settings", "set", "logger.bdops=INFO", "--yes", "-o", "json")
    assert outcome(refused) == (5, "ES_SETTING_ARCHIVED")
    done = optional_bdops("es", "settings", "set", f"{archived}=default", "--yes")
    assert done.returncode == 0, done.stderr
    assert cluster_settings(optional_lab) == {}
