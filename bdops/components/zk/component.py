"""The ZooKeeper component."""

from __future__ import annotations

import time
from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from threading import Event
from typing import TYPE_CHECKING

from bdops.checks.pages import with_texts
from bdops.components.zk.checks import CHECKS
from bdops.components.zk.checks.causation import CAUSATION, silence
from bdops.components.zk.client.permissions import missing_permission
from bdops.components.zk.collect.certificates import read_certificates
from bdops.components.zk.collect.collector import read_state
from bdops.components.zk.collect.endpoints import ENDPOINTS
from bdops.components.zk.collect.host_files import read_files
from bdops.components.zk.collect.removed_members import ignoring_removed, read_removed
from bdops.components.zk.collect.server_settings import RULES as SETTING_RULES
from bdops.components.zk.collect.server_settings import SUPPORT
from bdops.components.zk.collect.snapshot_history import read_snapshot_marks
from bdops.components.zk.facts.ensemble import all_servers
from bdops.components.zk.gates.rules import RULES, gate_facts
from bdops.components.zk.log_lines import LOG_RULES
from bdops.components.zk.operations.members import RULES as MEMBER_RULES
from bdops.components.zk.snapshots.risks import RULES as LOSS_RULES
from bdops.components.zk.state import ZkState
from bdops.components.zk.views.watch import CHANGE_TRACKING, LISTS
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import Driver
from bdops.plugin.server_settings import ROLLOUT_RULES
from bdops.server_settings.collect import with_server_settings
from bdops.snapshots.pre_restore import NOT_SAVED_RULE
from bdops.snapshots.status import read_snapshots

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool


def serving(state: ZkState) -> Mapping[str, bool | None]:
    """Return whether each server serves, or None if that is unknown."""
    return {s.name: s.serving for s in all_servers(state)}


def collect_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> ZkState:
    """Collect the requested fields. The certificates come last, because the settings say which ports use TLS."""
    end = time.monotonic() + timeout_s
    state: ZkState = with_server_settings(_collect_servers, SUPPORT)(deployment, timeout_s=timeout_s, readings=readings)
    if readings is not None and "certificates" not in readings:
        return state
    return replace(state, certificates=read_certificates(deployment, state, timeout_s=end - time.monotonic()))


def _collect_servers(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> ZkState:
    """Collect the servers and, if requested, their files and the status of the snapshots."""

    def wanted(reading: str) -> bool:
        return readings is None or reading in readings

    refused: set[str] = set()
    servers_are_read = Event()

    def is_down(name: str) -> bool:
        servers_are_read.wait(timeout_s)
        return name in refused

    # Read the snapshots first. One that finished after the servers were read would be ahead of them.
    marks = read_snapshot_marks(deployment, timeout_s=timeout_s) if wanted("backups") else None
    with ThreadPoolExecutor(1) as executor:
        # Python waits for the pool's thread when it exits, so the servers, which may hang, are read in this one.
        files = (
            executor.submit(read_files, deployment, timeout_s=timeout_s, is_down=is_down) if wanted("files") else None
        )
        state = read_state(deployment, timeout_s=timeout_s)
        refused.update(server.name for server in all_servers(state) if server.error_code == "ZK_REFUSED")
        servers_are_read.set()
    state = replace(state, files=files.result() if files else None, snapshot_marks=marks, removed=read_removed(state))
    return replace(state, backups=read_snapshots(deployment, timeout_s=timeout_s)) if wanted("backups") else state


def driver(deployment: Deployment, pool: SshPool) -> Driver[ZkState]:

    from bdops.components.zk.operations.driver import ZkDriver

    return ZkDriver(deployment, pool)


def discover(instance: Instance, timeout_s: float) -> Discovery:

    from bdops.components.zk.collect.discovery import discover as discover_ensemble

    return discover_ensemble(instance, timeout_s)


COMPONENT = Component(
    name="zk",
    title="ZooKeeper",
    state=ZkState,
    checks=with_texts(tuple(map(ignoring_removed, CHECKS))),
    causation=CAUSATION,
    silence=silence,
    read_state=collect_state,
    serving=serving,
    gate=gate_facts,
    gate_rules={**ROLLOUT_RULES, **RULES, **MEMBER_RULES, **SETTING_RULES, **LOSS_RULES, **NOT_SAVED_RULE},
    gate_readings=frozenset({"servers", "files"}),
    driver=driver,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="client_port"),
    endpoints=ENDPOINTS,
    lists=LISTS,
    changes=CHANGE_TRACKING,
    missing_permission=missing_permission,
    server_settings=SUPPORT,
)
