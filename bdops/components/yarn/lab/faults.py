"""The faults that the lab can inject into YARN, and their repairs."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from bdops.components.yarn import client, facts
from bdops.components.yarn.checks.app_pending import pending_apps, waited_s
from bdops.components.yarn.checks.apps import MIN_FAILURES, PENDING_AFTER_S
from bdops.components.yarn.checks.containers import MIN_CONTAINERS
from bdops.components.yarn.collect.collector import read_state
from bdops.components.yarn.lab import applications, config, servers
from bdops.components.yarn.lab.servers import CALL_S, HOSTS, START_S
from bdops.components.yarn.settings import MANAGER, NODE
from bdops.components.yarn.state import YarnState
from bdops.core.model import Instance
from bdops.lab import kdc
from bdops.lab.recipe import Faults

if TYPE_CHECKING:
    from pathlib import Path

    from bdops.lab.lab import Lab

FAULTS = Faults()
VICTIM = "node4"
NAME = "fault-"
"""The name prefix of the applications that faults submit."""
GUEST = "guest"
SHOWS_S = 180
_READINGS = frozenset({"nodes", "nodemanagers", "apps", "ended", "figures"})


def _await(lab: Lab, what: str, shows: Callable[[YarnState], object]) -> None:
    deployment = lab.deployment("yarn")
    lab.wait(what, lambda: bool(shows(read_state(deployment, timeout_s=CALL_S, readings=_READINGS))), SHOWS_S)


def _worker(state: YarnState, host: str) -> facts.Worker:
    return next(w for w in facts.workers(state) if w.name == host)


def _active(lab: Lab) -> Instance:
    return servers.active(servers.managers_of(lab))


def _restart(lab: Lab, host: str) -> None:
    lab.stop(NODE, host)
    start_all(lab, None)


def start_all(lab: Lab, target: str | None) -> None:
    servers.start(lab, lab.say)


@FAULTS.add("yarn-rm-down", shows=("YARN_RM_DOWN",), heal=start_all)
def kill_standby(lab: Lab, target: str | None) -> None:
    """A ResourceManager killed (default: the standby)."""
    standby = next(host for host in config.MANAGERS.values() if host != _active(lab).host.name)
    lab.kill(MANAGER, lab.host_of(target, standby))


@FAULTS.add("yarn-rms-down", shows=("YARN_RM_ACTIVE", "YARN_RM_DOWN"), heal=start_all)
def stop_managers(lab: Lab, target: str | None) -> None:
    """Both ResourceManagers stopped; containers keep running."""
    for host in config.MANAGERS.values():
        lab.stop(MANAGER, host)


def resume_zookeeper(lab: Lab, target: str | None) -> None:
    for program in lab.named("zk"):
        lab.start(program.name, program.host)
    start_all(lab, target)


@FAULTS.add("yarn-zk-paused", shows=("YARN_RM_ACTIVE",), heal=resume_zookeeper)
def pause_zookeeper(lab: Lab, target: str | None) -> None:
    """Two ZooKeeper servers hang, so both ResourceManagers become standbys."""
    for program in lab.named("zk")[1:]:
        lab.pause(program.name, program.host)
    _await(lab, "the active ResourceManager to give up", lambda state: not facts.active_managers(state))


@FAULTS.add("yarn-node-lost", shows=("YARN_NODES_LOST",), heal=start_all)
def kill_node(lab: Lab, target: str | None) -> None:
    """A NodeManager killed (default: node4)."""
    lab.kill(NODE, lab.host_of(target, VICTIM))


def _aside(path: Path) -> Path:
    return path.with_name(f"{path.name}.aside")


def _block(paths: Sequence[Path]) -> None:
    """Replace directories with files, because permissions do not stop root."""
    for path in paths:
        if path.is_dir():
            path.rename(_aside(path))
        path.touch()


def _unblock(paths: Sequence[Path]) -> None:
    for path in (path for path in paths if path.is_file()):
        path.unlink()
        if _aside(path).exists():
            _aside(path).replace(path)


def repair_disks(lab: Lab, target: str | None) -> None:
    _unblock([disk for host in HOSTS for disk in servers.disks(lab, host)])
    start_all(lab, target)


@FAULTS.add("yarn-disk-bad", shows=("YARN_LOCAL_DIRS",), heal=repair_disks)
def break_disk(lab: Lab, target: str | None) -> None:
    """One of a node's two local directories cannot be used; it stays healthy (default: node4)."""
    host = lab.host_of(target, VICTIM)
    _block(servers.disks(lab, host)[:1])
    _await(lab, f"{host} to notice", lambda state: (node := _worker(state, host).node) and node.health)


@FAULTS.add("yarn-node-unhealthy", shows=("YARN_NODES_UNHEALTHY",), heal=repair_disks)
def break_disks(lab: Lab, target: str | None) -> None:
    """None of a node's local directories can be used; its containers are killed (default: node4)."""
    host = lab.host_of(target, VICTIM)
    _block(servers.disks(lab, host))
    _await(lab, f"{host} to be unhealthy", lambda state: _worker(state, host).state == "UNHEALTHY")


def _exclude(lab: Lab, text: str) -> None:
    for host in config.MANAGERS.values():
        (servers.conf_dir(lab, host) / "exclude").write_text(text)
    client.refresh_nodes(_active(lab), wait_s=0, timeout_s=CALL_S)


def readmit(lab: Lab, target: str | None) -> None:
    _exclude(lab, "")
    _restart(lab, lab.host_of(target, VICTIM))


@FAULTS.add("yarn-left-excluded", shows=("YARN_NODE_DRAINING",), heal=readmit)
def exclude_node(lab: Lab, target: str | None) -> None:
    """A node was left in the exclude files (default: node4)."""
    host = lab.host_of(target, VICTIM)
    _exclude(lab, f"{kdc.host_name(host)}\n")
    _await(lab, f"{host} to leave", lambda state: _worker(state, host).state == facts.DRAINED)


def recover_again(lab: Lab, target: str | None) -> None:
    servers.configure(lab, lab.host_of(target, VICTIM))
    _restart(lab, lab.host_of(target, VICTIM))


@FAULTS.add("yarn-recovery-off", shows=("YARN_RECOVERY_OFF",), heal=recover_again)
def switch_recovery_off(lab: Lab, target: str | None) -> None:
    """A NodeManager runs without recovery; YARN loses the containers that it had (default: node4)."""
    servers.configure(lab, lab.host_of(target, VICTIM), recovery=False)
    _restart(lab, lab.host_of(target, VICTIM))


def end_applications(lab: Lab, target: str | None) -> None:
    applications.kill(lab, NAME)


def _hold(lab: Lab, count: int, for_s: float) -> None:
    """Fill the small queue's limit for masters with one application, and submit `count` more that must wait."""
    manager = _active(lab)
    applications.submit(manager, f"{NAME}first", applications.master_command(lab, 1), queue="small")
    lab.wait(
        "the first application",
        lambda: bool(applications.find_applications(manager, f"{NAME}first", "RUNNING")),
        START_S,
    )
    for number in range(count):
        applications.submit(manager, f"{NAME}{number}", applications.FOR_EVER, queue="small")
    _await(
        lab, "applications to wait", lambda state: sum((waited_s(a) or 0) > for_s for a in pending_apps(state)) >= count
    )


@FAULTS.add("yarn-am-limit", shows=("YARN_APPS_WAITING",), heal=end_applications)
def reach_masters_limit(lab: Lab, target: str | None) -> None:
    """An application waits though memory is free: its queue has 1 % for application masters."""
    _hold(lab, 1, servers.WAITED_S)


@FAULTS.add("yarn-queue-flooded", shows=("YARN_PENDING", "YARN_APPS_WAITING"), heal=end_applications)
def flood_queue(lab: Lab, target: str | None) -> None:
    """Many applications wait in one small queue."""
    _hold(lab, servers.PENDING, PENDING_AFTER_S)


def forget_failures(lab: Lab, target: str | None) -> None:
    _await(lab, "the failures to be past", lambda state: state.ended and len(state.ended.failed) < MIN_FAILURES)


@FAULTS.add("yarn-apps-failing", shows=("YARN_APPS_FAILING",), heal=forget_failures)
def fail_applications(lab: Lab, target: str | None) -> None:
    """The masters of a dozen applications end with an error."""
    manager = _active(lab)
    for number in range(12):
        applications.submit(manager, f"{NAME}{number}", "exit 3")
    lab.wait("the applications to fail", lambda: not applications.find_applications(manager, NAME), SHOWS_S)


def _caches(lab: Lab, host: str) -> list[Path]:
    return [disk / "usercache" / GUEST for disk in servers.disks(lab, host)]


def repair_user(lab: Lab, target: str | None) -> None:
    """The restart resets the NodeManager's counters."""
    host = lab.host_of(target, VICTIM)
    end_applications(lab, target)
    _unblock(_caches(lab, host))
    _restart(lab, host)


@FAULTS.add("yarn-node-fails-all", shows=("YARN_NODE_FAILS_ALL",), heal=repair_user)
def break_user(lab: Lab, target: str | None) -> None:
    """A node cannot make a user's directories, so all containers of that user fail there (default: node4)."""
    host, manager = lab.host_of(target, VICTIM), _active(lab)
    guest = replace(manager, settings=replace(manager.settings, user=GUEST))
    _block(_caches(lab, host))

    def fails(state: YarnState) -> bool:
        own = _worker(state, host).own
        if own and (own.failed or 0) >= MIN_CONTAINERS + (own.completed or 0) + (own.killed or 0):
            return True
        if not applications.find_applications(manager, NAME):  # the last one is over, or its master has landed there
            applications.submit(guest, f"{NAME}short", applications.master_command(lab, 60, "true"))
        return False

    _await(lab, f"containers to fail on {host}", fails)
