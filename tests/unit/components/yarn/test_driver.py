"""What the YARN driver detects before it acts: wrong ports, other drains and exclude files shared with HDFS."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from bdops.components.hdfs.component import COMPONENT as HDFS
from bdops.components.yarn import facts
from bdops.components.yarn.component import COMPONENT
from bdops.components.yarn.operations import restart
from bdops.components.yarn.operations.drain import KEY, Drainer
from bdops.components.yarn.operations.driver import YarnDriver
from bdops.components.yarn.operations.exclude_files import find_sharing
from bdops.components.yarn.state import IncludeFile, YarnState
from bdops.core.gate import SERVER_RUNS
from bdops.core.model import Host, Instance
from bdops.core.plan import Step
from bdops.errors import OperationFailed
from bdops.plugin.driver import AccessFile, Override
from bdops.transport.ssh.pool import SshPool
from tests.support import servers
from tests.support.answers import deployment_of
from tests.support.cli import bdops
from tests.support.sshd import running_sshd
from tests.support.yarn.builders import DATA, GONE, HEALTHY, changed, nm, rm

NO_POOL: Any = None
DEPLOYMENT = deployment_of("yarn", {"roles": {"resourcemanager": {"hosts": ["node1"]}}})
DRIVER = YarnDriver(DEPLOYMENT, NO_POOL)
DRAINING = changed(HEALTHY, "nodes", 4, state="DECOMMISSIONING")
(TARGET,) = restart.targets(HEALTHY, [nm(4)], "restart", {nm(4): "KillMode"})
RESTART = Step(id="1", component="yarn", name=nm(4), instance=nm(4), acts=TARGET.acts, args=TARGET.args)


def test_the_plan_names_servers_that_are_only_assumed_down_from_a_closed_port() -> None:
    state = changed(changed(HEALTHY, "managers", 1, ha_state=None, **GONE), "nodemanagers", 4, **GONE)
    assert list(DRIVER.presumed_down(state)) == [rm(1), nm(4)]
    # A drained node closes its ports long before it exits.
    assert list(DRIVER.presumed_down(changed(state, "nodes", 4, state="DECOMMISSIONED"))) == [rm(1)]
    assert SERVER_RUNS in COMPONENT.gate_rules


def test_a_saved_restart_is_stale_if_it_would_undo_a_drain() -> None:
    assert not any(DRIVER.outdated(HEALTHY, [RESTART]).values())
    assert "node4" in DRIVER.outdated(DRAINING, [RESTART])["1"][0]
    assert not any(DRIVER.outdated(DRAINING, [replace(RESTART, acts=(restart.COUNT, "restart"))]).values())


@pytest.mark.parametrize(
    ("ours", "accepted", "refused"), [(False, False, True), (True, False, False), (False, True, False)]
)
def test_a_running_restart_does_not_undo_another_drain(ours: bool, accepted: bool, refused: bool) -> None:
    drained = changed(changed(HEALTHY, "nodes", 4, state="DECOMMISSIONED"), "nodemanagers", 4, **GONE)
    context: Any = SimpleNamespace(accepts=lambda rule: accepted, has_override=lambda object, key: ours)
    drainer = Drainer(NO_POOL, DEPLOYMENT, lambda: drained)
    if refused:
        with pytest.raises(OperationFailed, match="somebody else"):
            drainer.drain(RESTART, context)
    else:
        drainer.drain(RESTART, context)


@pytest.fixture(scope="module")
def host(tmp_path_factory: pytest.TempPathFactory, eventually: Callable[..., object]) -> Iterator[Host]:
    with running_sshd(tmp_path_factory.mktemp("sshd"), "127.77.34.1", eventually) as sshd:
        yield sshd


def test_an_exclude_file_shared_with_a_namenode_is_found_through_a_link(host: Host, tmp_path: Path) -> None:
    ours, link, other = (tmp_path / name for name in ("exclude", "link", "other"))
    ours.touch()
    other.touch()
    link.symlink_to(ours)
    manager = replace(DEPLOYMENT.instances[0], host=host)
    namenode = replace(manager, component="hdfs")
    far = replace(namenode, host=replace(host, address="10.0.0.9"))

    def shared_files(server: Instance, path: Path | None) -> dict[str, str]:
        with SshPool([host]) as pool:
            kept = AccessFile(server=server, path=str(path) if path else None, error=None if path else "no answer")
            return find_sharing(pool, manager, str(ours), [kept])

    assert [list(shared_files(namenode, path)) for path in (ours, link, other, None)] == [
        ["shared"],
        ["shared"],
        [],
        ["doubt"],
    ]
    assert [list(shared_files(far, path)) for path in (ours, other, None)] == [["doubt"], [], []]


def test_a_shared_file_blocks_a_drain_and_a_possible_one_is_in_the_plan() -> None:
    assert "namenode" in str(facts.drain_obstacle(changed(HEALTHY, "excluded", 1, shared="namenode")))
    state = changed(HEALTHY, "excluded", 1, doubt="it may be shared")
    assert facts.drain_obstacle(state) is None
    assert "it may be shared" in restart.drain_targets(state, [nm(4)])[0].note


def test_namenodes_report_their_hosts_files() -> None:
    conf = {"properties": [{"key": "dfs.hosts.exclude", "value": "/etc/exclude"}, {"key": "dfs.hosts", "value": ""}]}
    assert HDFS.kept_files
    with servers.serving(servers.http({"conf": json.dumps(conf)})) as port:
        hdfs = deployment_of("hdfs", {"roles": {"namenode": {"hosts": ["node1"], "http_port": port}}})
        assert [file.path for file in HDFS.kept_files(hdfs, 20)] == ["/etc/exclude"]
    hdfs = deployment_of("hdfs", {"roles": {"namenode": {"hosts": ["node1"], "http_port": 1}}})
    assert [(file.path, bool(file.error)) for file in HDFS.kept_files(hdfs, 20)] == [(None, True)]


def test_the_command_line_refuses_a_drain_through_the_namenodes_file(host: Host, tmp_path: Path) -> None:
    (exclude := tmp_path / "exclude").touch()
    keys = {"dfs.hosts.exclude": str(exclude), facts.EXCLUDE_PATH: str(exclude)}
    pages = {name: (DATA / "server" / f"{name}.json").read_text() for name in ("info", "nodes", "metrics", "apps")}
    pages["conf"] = json.dumps({"properties": [{"key": key, "value": value} for key, value in keys.items()]})
    ssh = {"user": host.ssh.user, "port": host.ssh.port, "keys": [*host.ssh.keys], "known_hosts": host.ssh.known_hosts}
    web = partial(servers.serving, servers.http(pages), address=host.address)
    with web() as manager, web() as namenode:
        ports = {"yarn": {"resourcemanager": manager, "nodemanager": 1}, "hdfs": {"namenode": namenode}}
        components = {
            system: {"roles": {role: {"hosts": ["node1"], "http_port": port} for role, port in roles.items()}}
            for system, roles in ports.items()
        }
        cluster = {"ssh": ssh, "hosts": {"node1": {"address": host.address}}, "components": components}
        (file := tmp_path / "inventory.yaml").write_text(json.dumps({"version": 1, "clusters": {"prod": cluster}}))
        done = bdops("yarn", "drain", "node1", "--dry-run", "-i", str(file), "-o", "json", home=tmp_path)
    assert (done.returncode, "prod/hdfs/node1/namenode uses the same exclude file" in done.stdout) == (5, True), (
        done.stdout
    )


ADDED = Override(
    component="yarn", object="o", key=KEY, previous=None, value=json.dumps({"gone": ("/exclude", ["node4.lab.test"])})
)


@pytest.mark.parametrize("file", ["excluded", "included"])
def test_an_abort_does_not_refresh_files_that_would_exclude_another_node(file: str) -> None:
    def aborted(state: YarnState) -> None:
        if file == "excluded":
            state = changed(state, "excluded", 2, names=("node3.lab.test",))
        else:
            names = ("node1.lab.test", "node2.lab.test", "node4.lab.test")
            state = replace(state, included=(IncludeFile(instance=rm(2), names=names),))
        Drainer(NO_POOL, DEPLOYMENT, lambda: state).restore(ADDED)

    with pytest.raises(OperationFailed, match="would shut down node3"):
        aborted(DRAINING)
    # The drain has not begun: nothing needs to be read.
    aborted(HEALTHY)


def test_an_undo_keeps_an_earlier_drain() -> None:
    steps: Any = restart.drain_targets(DRAINING, [nm(3), nm(4)])
    assert restart.drained_by(DRAINING, steps) == ({nm(3)}, {nm(4)})
    assert restart.drained_by(HEALTHY, steps) == ({nm(3)}, set())
    assert restart.drained_by(replace(HEALTHY, nodes=None), steps) == ({nm(3)}, {nm(4)})
