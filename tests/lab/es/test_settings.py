"""`es settings` on real servers: reading, the checks, `set` with its undo, files, and `rollout`."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from bdops.components.es.lab import servers as es
from bdops.lab.lab import Lab
from tests.conftest import Bdops
from tests.support import job_control
from tests.support.es.cluster_settings import appended, cluster_settings, put_settings
from tests.support.upgrades import outcome

pytestmark = [pytest.mark.lab("es"), pytest.mark.timeout(900)]

RATE = "indices.recovery.max_bytes_per_sec"
LIST = "transport.tracer.include"
EXCLUDE = "cluster.routing.allocation.exclude._name"
QUEUE = "thread_pool.write.queue_size"
BEFORE = {"persistent": {RATE: "41mb", LIST: ["none"]}, "transient": {RATE: "42mb"}}
CHANGE = ("es", "settings", "set", f"{RATE}=50mb", f"transient/{RATE}=default", f"{LIST}=default", "--yes")


@pytest.fixture(autouse=True)
def no_setting_stays(lab: Lab, bdops: Bdops) -> Iterator[None]:
    yield
    job_control.abort_open(lab, bdops)
    if left := cluster_settings(lab):
        put_settings(lab, **{level: dict.fromkeys(values) for level, values in left.items()})


def findings(bdops: Bdops) -> dict[str, tuple[str, list[str]]]:
    checks = bdops("es", "check", "-o", "json").json["data"]["checks"]
    ours = (check for check in checks if check["code"] in ("ES_SETTINGS_DIFFER", "ES_RESTART_PENDING"))
    return {check["code"]: (check["severity"], [item["object"] for item in check["objects"]]) for check in ours}


def undo_newest(lab: Lab, bdops: Bdops, *more: str) -> None:
    done = bdops("jobs", "undo", job_control.job_folders(lab)[0].name, "--yes", *more, timeout_s=400)
    assert done.returncode == 0, done.stderr


def test_check_names_a_value_that_is_only_in_one_file(lab: Lab, bdops: Bdops) -> None:
    text = "thread_pool:\n  write:\n    queue_size: 777\nnode.attr.home: ${HOME}\n"
    with appended(lab, "node2", text):
        assert findings(bdops) == {
            "ES_SETTINGS_DIFFER": ("ok", []),
            "ES_RESTART_PENDING": ("warning", [f"node2:{QUEUE}"]),
        }
        plan = bdops("es", "restart", "--only", "stale", "--dry-run", "-o", "json")
    assert [step["name"] for step in plan.json["data"]["waves"]] == [f"{lab.name}/es/node2"]


def test_set_and_undo_restore_both_levels_and_a_list(lab: Lab, bdops: Bdops) -> None:
    put_settings(lab, **BEFORE)
    hidden = bdops("es", "settings", "set", f"{RATE}=50mb", "--yes", "-o", "json")
    assert outcome(hidden) == (5, "ES_SETTING_HIDDEN")
    done = bdops(*CHANGE)
    assert done.returncode == 0, done.stderr
    assert cluster_settings(lab) == {"persistent": {RATE: "50mb"}}
    undo_newest(lab, bdops)
    assert cluster_settings(lab) == BEFORE


@pytest.mark.parametrize(
    ("assignment", "code"),
    [
        ("indices.recovery.max_byte_per_sec=50mb", "SETTING_UNKNOWN"),
        *(
            pytest.param(*case, marks=pytest.mark.thorough)
            for case in (
                ("indices.recovery.max_byte_per_sec=default", "SETTING_UNKNOWN"),
                (f"{QUEUE}=500", "SETTING_STATIC"),
                (f"{RATE}=fast", "SETTING_INVALID"),
                ("cluster.blocks.read_only=true", "ES_SETTING_BLOCKS_WRITES"),
                ("cluster.max_shards_per_node=1", "ES_SETTING_BLOCKS_WRITES"),
                (f"{EXCLUDE}=node3", "ES_SETTING_ALLOCATION"),
            )
        ),
    ],
)
def test_a_refused_change_changes_nothing(lab: Lab, bdops: Bdops, assignment: str, code: str) -> None:
    assert outcome(bdops("es", "settings", "set", assignment, "logger.bdops=INFO", "--yes", "-o", "json")) == (5, code)
    assert cluster_settings(lab) == {}


@pytest.mark.thorough
def test_a_wildcard_in_a_file_removes_nothing(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    put_settings(lab, **BEFORE)
    file = tmp_path / "settings.yaml"
    file.write_text("settings: {indices.*: default}")
    assert outcome(bdops("es", "settings", "apply", str(file), "--yes", "-o", "json")) == (5, "SETTING_UNKNOWN")
    assert cluster_settings(lab) == BEFORE


@pytest.mark.thorough
def test_a_read_only_block_is_removed(lab: Lab, bdops: Bdops) -> None:
    put_settings(lab, persistent={"cluster.blocks.read_only": "true"})
    done = bdops("es", "settings", "set", "cluster.blocks.read_only=default", "--yes")
    assert done.returncode == 0, done.stderr
    assert cluster_settings(lab) == {}


@pytest.mark.thorough
def test_an_exported_file_brings_the_settings_back(lab: Lab, bdops: Bdops, tmp_path: Path) -> None:
    put_settings(lab, **BEFORE)
    file = tmp_path / "settings.yaml"
    file.write_text(bdops("es", "settings", "export").stdout)
    diff = ("es", "settings", "diff", str(file), "--detailed-exitcode")
    assert bdops(*diff).returncode == 0
    put_settings(lab, persistent={RATE: "1mb", LIST: None}, transient={RATE: None})
    assert bdops(*diff).returncode == 6
    assert bdops("es", "settings", "apply", str(file), "--yes").returncode == 0
    assert cluster_settings(lab) == BEFORE


@pytest.mark.thorough
def test_undo_restores_the_settings_after_a_kill_at_each_event(lab: Lab, bdops: Bdops, home: Path) -> None:
    put_settings(lab, **BEFORE)
    assert bdops(*CHANGE).returncode == 0
    events = len(job_control.newest_events(lab))
    undo_newest(lab, bdops)
    # Between them, these points are on both sides of every request.
    for number in range(2, events + 1):
        job_control.killed(lab, home, "before", number, *CHANGE)
        undo_newest(lab, bdops)
        assert cluster_settings(lab) == BEFORE, number
        job_control.abort_open(lab, bdops)


@pytest.mark.thorough
def test_a_rollout_that_keeps_a_node_from_starting_touches_only_that_node(lab: Lab, bdops: Bdops) -> None:
    files = {host: es.config_file(lab, host).read_text() for host in es.HOSTS}
    starts = job_control.spawns(lab, "es")
    done = bdops("es", "settings", "rollout", f"{QUEUE}=many", "--yes", timeout_s=400)
    assert done.returncode == 7, done.stderr
    assert sum(count > 0 for count in job_control.restarts(lab, "es", starts).values()) == 1
    assert {host: es.config_file(lab, host).read_text() for host in es.HOSTS} == files
    assert es.healthy(lab) is None


@pytest.mark.thorough
def test_check_names_a_rollout_to_one_node_until_it_is_undone(lab: Lab, bdops: Bdops) -> None:
    done = bdops("es", "settings", "rollout", f"{QUEUE}=777", "--on", "node3", "--yes", timeout_s=400)
    assert done.returncode == 0, done.stderr
    found = findings(bdops)
    undo_newest(lab, bdops)
    assert found == {"ES_SETTINGS_DIFFER": ("warning", [f"node3:{QUEUE}"]), "ES_RESTART_PENDING": ("ok", [])}
    assert findings(bdops) == {"ES_SETTINGS_DIFFER": ("ok", []), "ES_RESTART_PENDING": ("ok", [])}
