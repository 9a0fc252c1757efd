"""What ZooKeeper tells the rest of bdops about itself."""

from __future__ import annotations

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from threading import Event
from typing import TYPE_CHECKING

from bdops.checks.pages import with_texts
from bdops.components.zk.checks import CHECKS
from bdops.components.zk.checks.causation import CAUSATION, silence
from bdops.components.zk.client.permissions import missing_right
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.collect.endpoints import DOORS
from bdops.components.zk.collect.host_files import read_files
from bdops.components.zk.collect.removed_members import ignoring_removed, read_removed
from bdops.components.zk.collect.snapshot_history import read_snapshot_marks
from bdops.components.zk.facts.ensemble import servers
from bdops.components.zk.gates.rules import RULES, gate_facts
from bdops.components.zk.log_lines import LOG_RULES
from bdops.components.zk.operations.members import RULES as MEMBER_RULES
from bdops.components.zk.snapshots.risks import RULES as LOSS_RULES
from bdops.components.zk.state import ZkState
from bdops.components.zk.views.watch import LISTS, TRACES
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import Driver
from bdops.snapshots.pre_restore import NOT_SAVED_RULE
from bdops.snapshots.status import read_snapshots

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool


def serving(state: ZkState) -> Mapping[str, bool | None]:
    """Whether each server serves on its own API; None where bdops could not tell."""
    return {s.name: s.serving for s in servers(state)}


def read_all(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> ZkState:
    """The ensemble's servers, and as far as they are asked for their files and how the snapshots stand."""

    def wanted(reading: str) -> bool:
        return readings is None or reading in readings

    refused: set[str] = set()
    servers_are_read = Event()

    def is_down(name: str) -> bool:
        servers_are_read.wait(timeout_s)
        return name in refused

    # Before the servers: a snapshot that ends in between would be ahead of them.
    marks = read_snapshot_marks(deployment, timeout_s=timeout_s) if wanted("backups") else None
    with ThreadPoolExecutor(1) as beside:
        # Python waits for the pool's thread when it exits, so a silent server there would hold up Ctrl-C.
        files = beside.submit(read_files, deployment, timeout_s=timeout_s, is_down=is_down) if wanted("files") else None
        state = read_state(deployment, timeout_s=timeout_s)
        refused.update(server.name for server in servers(state) if server.error_code == "ZK_REFUSED")
        servers_are_read.set()
    state = replace(state, files=files.result() if files else None, snapshot_marks=marks, removed=read_removed(state))
    return replace(state, backups=read_snapshots(deployment, timeout_s=timeout_s)) if wanted("backups") else state


def driver(deployment: Deployment, pool: SshPool) -> Driver[ZkState]:
    """The ensemble's side of a job."""
    from bdops.components.zk.operations.driver import ZkActor

    return ZkActor(deployment, pool)


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """The cluster of one server. Its client is loaded here."""
    from bdops.components.zk.collect.discovery import discover as ask

    return ask(instance, timeout_s)


COMPONENT = Component(
    name="zk",
    title="ZooKeeper",
    state=ZkState,
    checks=with_texts(tuple(map(ignoring_removed, CHECKS))),
    causation=CAUSATION,
    silence=silence,
    read_state=read_all,
    serving=serving,
    gate=gate_facts,
    gate_rules={**RULES, **MEMBER_RULES, **LOSS_RULES, **NOT_SAVED_RULE},
    gate_readings=frozenset({"servers", "files"}),
    driver=driver,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="client_port"),
    endpoints=DOORS,
    lists=LISTS,
    changes=TRACES,
    missing_permission=missing_right,
)
