"""Restarts, drains and kills on real servers, under three real applications. Each test leaves all nodes at work."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from bdops.components.yarn.lab import applications, servers
from tests.support import job_control
from tests.support.yarn import lab as kit


@pytest.fixture
def loaded(optional_lab, optional_bdops, eventually) -> Iterator[dict[str, set[int]]]:
    """The containers of the three applications."""
    applications.load(optional_lab, 1, print)
    yield eventually(lambda: len(running := kit.containers(optional_lab)) == 15 and running, 60)
    job_control.abort_open(optional_lab, optional_bdops)


def busy_node(containers: dict[str, set[int]]) -> str:
    return max(containers).partition("/")[0]


def impatient(lab, folder: Path) -> str:
    """The lab's inventory, with a drain that waits three seconds."""
    inventory = yaml.safe_load(lab.inventory.read_text())
    inventory["clusters"][lab.name]["components"]["yarn"]["restart"]["drain_timeout_s"] = 3
    (folder / "inventory.yaml").write_text(yaml.safe_dump(inventory))
    return str(folder / "inventory.yaml")


def test_all_endpoints_are_reachable_and_all_checks_pass(optional_lab, optional_bdops, loaded) -> None:
    connected = optional_bdops("doctor", "connect", f"{optional_lab.name}/yarn")
    assert connected.returncode == 0, connected.stdout
    assert kit.not_ok(optional_bdops) == {}


def test_a_restart_of_all_servers_loses_no_container(optional_lab, optional_bdops, loaded) -> None:
    lab, before, counted = optional_lab, job_control.spawns(optional_lab, "yarn"), kit.running(optional_lab)
    leader = kit.active(lab).host.name
    print(kit.done(optional_bdops, "yarn", "restart"))
    assert list(job_control.restarts(lab, "yarn", before).values()) == [1] * 6
    assert job_control.steps_done(lab)[1] == f"{leader}/resourcemanager"
    assert (kit.containers(lab), kit.running(lab)) == (loaded, counted)


def test_a_broken_file_blocks_a_restart(optional_lab, optional_bdops) -> None:
    path = servers.conf_dir(optional_lab, "node4") / "yarn-site.xml"
    kept = path.rename(path.with_suffix(".kept"))
    try:
        path.write_text("<configuration>")
        refused = optional_bdops("yarn", "restart", "node4", "--yes")
    finally:
        kept.rename(path)
    assert (refused.returncode, "BROKEN_CONFIG" in refused.stderr) == (5, True), refused.stderr


def test_a_drain_kills_nothing_blocks_restarts_and_can_be_aborted(
    optional_lab, optional_bdops, loaded, tmp_path
) -> None:
    lab, bdops, node = optional_lab, optional_bdops, busy_node(loaded)
    paused = bdops("yarn", "drain", node, "--yes", BDOPS_INVENTORY=impatient(lab, tmp_path))
    assert (paused.returncode, "DRAIN_DEADLINE" in paused.stderr) == (7, True), paused.stderr
    assert kit.node_states(bdops)[node] == "draining"
    refused = bdops("yarn", "restart", "@resourcemanager", "--dry-run")
    assert (refused.returncode, "YARN_DRAIN_RUNS" in refused.stderr) == (5, True), refused.stderr
    assert job_control.abort_open(lab, bdops)
    assert kit.node_states(bdops)[node] == "running"
    assert (kit.excluded(lab), kit.containers(lab)) == (["", ""], loaded)


def test_an_entry_in_the_standbys_file_blocks_a_failover_until_it_is_undrained(optional_lab, optional_bdops) -> None:
    standby = next(m for m in servers.managers_of(optional_lab) if m.name != kit.active(optional_lab).name)
    (servers.conf_dir(optional_lab, standby.host.name) / "exclude").write_text("node3.lab.test\n")
    asked = optional_bdops("yarn", "can-stop", kit.active(optional_lab).name, "-o", "json")
    assert (asked.returncode, "YARN_EXCLUDE_DIFFERS" in asked.stdout) == (2, True), asked.stdout
    kit.done(optional_bdops, "yarn", "undrain", "node3")
    assert kit.excluded(optional_lab) == ["", ""]


def test_a_stop_that_is_killed_goes_on_when_the_applications_end(
    optional_lab, optional_bdops, loaded, home, eventually
):
    lab, bdops, node = optional_lab, optional_bdops, busy_node(loaded)
    with job_control.running(lab, home, "yarn", "stop", f"{node}/nodemanager", "--yes"):
        eventually(lambda: kit.node_states(bdops)[node] == "draining", 60)
        job, (first, *others) = job_control.job_folders(lab)[0].name, kit.running(lab)
        assert " in root." in kit.done(bdops, "yarn", "kill", first)  # while the drain has the lease
    kit.done(bdops, "yarn", "kill", ",".join(others))
    print(kit.done(bdops, "jobs", "resume", job))
    assert (lab.pid("nodemanager", node), kit.excluded(lab)) == (None, [f"{node}.lab.test\n"] * 2)
    kit.done(bdops, "yarn", "start", f"{node}/nodemanager")
    assert (kit.excluded(lab), set(kit.node_states(bdops).values())) == (["", ""], {"running"})


def test_a_deadline_that_is_accepted_ends_the_drain_and_undo_brings_the_node_back(
    optional_lab, optional_bdops, loaded, tmp_path, eventually
) -> None:
    lab, bdops, node = optional_lab, optional_bdops, busy_node(loaded)
    argv = ("yarn", "drain", node, "--accept-risk", "DRAIN_DEADLINE", "--yes")
    forced = bdops(*argv, BDOPS_INVENTORY=impatient(lab, tmp_path), timeout_s=kit.JOB_S)
    assert forced.returncode == 0, forced.stderr
    assert kit.node_states(bdops)[node] == "drained"
    eventually(lambda: not any(name.startswith(node) for name in kit.containers(lab)), 30)
    print(kit.done(bdops, "jobs", "undo", job_control.job_folders(lab)[0].name))
    assert (kit.excluded(lab), kit.node_states(bdops)[node]) == (["", ""], "running")
    applications.kill(lab, "")


def test_a_drain_ends_though_yarn_still_counts_ended_applications(optional_lab, optional_bdops, loaded) -> None:
    lab, bdops, node = optional_lab, optional_bdops, busy_node(loaded)
    kit.done(bdops, "yarn", "restart", f"{node}/nodemanager")
    applications.kill(lab, "")
    assert "applications that have already ended" in kit.done(bdops, "yarn", "drain", node)
    kit.done(bdops, "yarn", "undrain", node)


def test_a_node_without_recovery_is_drained_for_its_restart(optional_lab, optional_bdops) -> None:
    lab, bdops = optional_lab, optional_bdops
    applications.kill(lab, "")
    assert bdops("lab", "fault", "yarn-recovery-off", "--name", lab.name, timeout_s=kit.JOB_S).returncode == 0
    assert kit.not_ok(bdops) == {"YARN_RECOVERY_OFF": "warning"}
    servers.configure(lab, "node4")
    assert "drained first" in kit.done(bdops, "yarn", "restart", "node4", "--reason", "recovery on")
    assert (kit.excluded(lab), kit.not_ok(bdops)) == (["", ""], {})


@pytest.mark.thorough
def test_hidden_applications_are_reported(optional_lab, optional_bdops, loaded, tmp_path) -> None:
    lab, bdops = optional_lab, optional_bdops
    inventory = yaml.safe_load(lab.inventory.read_text())
    inventory["clusters"][lab.name]["components"]["yarn"]["user"] = "guest"
    (guest := tmp_path / "inventory.yaml").write_text(yaml.safe_dump(inventory))
    hosts = [manager.host.name for manager in servers.managers_of(lab)]
    more = "<property><name>yarn.webapp.filter-entity-list-by-user</name><value>true</value></property>"
    for file in (servers.conf_dir(lab, host) / "yarn-site.xml" for host in hosts):
        file.write_text(file.read_text().replace("</configuration>", f"{more}</configuration>"))
    try:
        kit.done(bdops, "yarn", "restart", "@resourcemanager")
        assert bdops("yarn", "apps").stdout.count("application_") >= 3
        hidden = bdops("yarn", "apps", BDOPS_INVENTORY=str(guest))
        assert "hides other users' applications" in hidden.stderr, hidden.stdout
    finally:
        for host in hosts:
            servers.configure(lab, host)
        kit.done(bdops, "yarn", "restart", "@resourcemanager")
