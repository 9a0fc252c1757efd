"""The HDFS component: the one object through which the rest of bdops uses HDFS."""

from __future__ import annotations

import time
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from bdops.checks.advice import Advice
from bdops.checks.pages import with_texts
from bdops.components.hdfs.checks import CHECKS
from bdops.components.hdfs.checks.causation import CAUSATION, find_outage
from bdops.components.hdfs.collect.certificates import read_certificates
from bdops.components.hdfs.collect.collector import candidate_readings, read_state
from bdops.components.hdfs.collect.endpoints import ENDPOINTS
from bdops.components.hdfs.collect.server_settings import RULES as SETTING_RULES
from bdops.components.hdfs.collect.server_settings import SUPPORT
from bdops.components.hdfs.facts.nodes import active_namenodes
from bdops.components.hdfs.facts.status import unresponsive_datanodes
from bdops.components.hdfs.gates.stop import READINGS, RULES, gate_facts
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.operations.decommission.feasibility import RULES as LEAVE_RULES
from bdops.components.hdfs.operations.disks.rules import RULES as DISK_RULES
from bdops.components.hdfs.operations.rebalance.imbalance import RULES as BALANCE_RULES
from bdops.components.hdfs.operations.upgrade.rules import RULES as FINALIZE_RULES
from bdops.components.hdfs.operations.usage.rules import RULES as TRASH_RULES
from bdops.components.hdfs.state import HdfsState, JournalNodeState, ZkfcState, instance_of
from bdops.components.hdfs.views.watch import CHANGE_TRACKING, LISTS
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import AccessFile, Driver
from bdops.plugin.server_settings import ROLLOUT_RULES
from bdops.server_settings.collect import with_server_settings

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool


JMX_CHECKS = frozenset(
    {"HDFS_NAMENODE_HEAP", "HDFS_RPC_QUEUE", "HDFS_NAME_DIR_FAILED", "HDFS_CHECKPOINT_AGE", "HDFS_STANDBY_LAG"}
)


def collect_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> HdfsState:
    """Collect the requested fields. The certificates come last, because the settings say which ports use TLS."""
    end = time.monotonic() + timeout_s
    state: HdfsState = with_server_settings(read_state, SUPPORT)(deployment, timeout_s=timeout_s, readings=readings)
    if readings is not None and "certificates" not in readings:
        return state
    return replace(state, certificates=read_certificates(deployment, state, timeout_s=max(0.1, end - time.monotonic())))


def serving(state: HdfsState) -> Mapping[str, bool | None]:
    """Return whether each instance serves, or None if that is unknown. The active NameNode decides for DataNodes."""
    result: dict[str, bool | None] = {expected.name: None for expected in state.expected or ()}
    for namenode in state.namenodes or ():
        serves = namenode.state in ("active", "standby", "observer")
        result[namenode.instance] = None if namenode.error_kind == "refused" else serves
    servers: list[ZkfcState | JournalNodeState] = [*(state.zkfcs or ()), *(state.journalnodes or ())]
    for server in servers:
        # A server that returns an error runs, but may not serve others.
        result[server.instance] = None if server.error_kind in ("answered", "refused") else server.error is None
    if state.datanodes is not None:
        for expected in state.expected_of("datanode"):
            result[expected.name] = False
        unresponsive = unresponsive_datanodes(state)
        for datanode in state.datanodes:
            if known := instance_of(state, datanode):
                result[known.name] = None if datanode.live and known.name in unresponsive else datanode.live
    return result


def driver(deployment: Deployment, pool: SshPool) -> Driver[HdfsState]:
    """Return the job driver, which is imported only when a job needs it."""
    from bdops.components.hdfs.operations.driver import HdfsDriver

    return HdfsDriver(deployment, pool)


def discover(instance: Instance, timeout_s: float) -> Discovery:
    from bdops.components.hdfs.collect import discovery

    return discovery.discover(instance, timeout_s)


def advise_unknown(state: HdfsState, code: str, missing: Sequence[str]) -> Advice | None:
    """Explain an unknown result that is not a connection problem: no active NameNode, or an unreported metric."""
    namenodes = state.namenodes or ()
    if missing and any(n.state for n in namenodes) and not active_namenodes(state):
        return Advice("hdfs.unknown.no_active_namenode")
    if not missing and code in JMX_CHECKS and not any(n.error or n.http_error for n in namenodes):
        return Advice("check.not_reported", code=code, subject=f"{state.cluster}/hdfs")
    return None


def kept_files(deployment: Deployment, timeout_s: float) -> list[AccessFile]:
    """Return the NameNodes' hosts files."""
    from bdops.components.hdfs.operations.decommission import hosts_files

    return hosts_files.access_files(deployment, timeout_s)


def file_sizes(deployment: Deployment, directory: str, timeout_s: float) -> dict[str, int]:
    from bdops.components.hdfs.client.connect import nameservice

    with nameservice(deployment, timeout_s=timeout_s) as service:
        return service.on_active(lambda namenode: {e.name: e.length_bytes for e in namenode.listing(directory)})


def read_file(deployment: Deployment, path: str) -> Iterable[bytes]:
    from bdops.components.hdfs.client.webhdfs import WebFiles

    return WebFiles.of(deployment).read(path)


COMPONENT = Component(
    name="hdfs",
    title="HDFS",
    state=HdfsState,
    checks=with_texts(CHECKS),
    causation=CAUSATION,
    silence=find_outage,
    advise_unknown=advise_unknown,
    depends_on=("zk",),
    read_state=collect_state,
    serving=serving,
    gate=gate_facts,
    gate_rules={
        **ROLLOUT_RULES,
        **RULES,
        **LEAVE_RULES,
        **BALANCE_RULES,
        **DISK_RULES,
        **TRASH_RULES,
        **FINALIZE_RULES,
        **SETTING_RULES,
    },
    gate_readings=READINGS,
    candidate_readings=candidate_readings,
    driver=driver,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="http_port", role="namenode"),
    kept_files=kept_files,
    file_sizes=file_sizes,
    read_file=read_file,
    endpoints=ENDPOINTS,
    lists=LISTS,
    changes=CHANGE_TRACKING,
    server_settings=SUPPORT,
)
