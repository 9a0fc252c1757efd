"""What HDFS tells the rest of bdops about itself."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TYPE_CHECKING

from bdops.checks.pages import with_texts
from bdops.components.hdfs.checks import CHECKS
from bdops.components.hdfs.checks.causation import CAUSATION, silence
from bdops.components.hdfs.collect.collector import candidate_readings, read_state
from bdops.components.hdfs.collect.endpoints import DOORS
from bdops.components.hdfs.facts.status import unresponsive_datanodes
from bdops.components.hdfs.gates.stop import READINGS, RULES, gate_facts
from bdops.components.hdfs.log_lines import LOG_RULES
from bdops.components.hdfs.operations.decommission.feasibility import RULES as LEAVE_RULES
from bdops.components.hdfs.operations.disks.rules import RULES as DISK_RULES
from bdops.components.hdfs.operations.rebalance.imbalance import RULES as BALANCE_RULES
from bdops.components.hdfs.operations.usage.rules import RULES as TRASH_RULES
from bdops.components.hdfs.state import HdfsState, JournalNodeState, ZkfcState, instance_of
from bdops.components.hdfs.views.watch import LISTS, TRACES
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import AccessFile, Driver

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool


def serving(state: HdfsState) -> Mapping[str, bool | None]:
    """Whether each instance serves: NameNodes in a state to, DataNodes by what the active NameNode hears."""
    answers: dict[str, bool | None] = {expected.name: None for expected in state.expected or ()}
    for namenode in state.namenodes or ():
        serves = namenode.state in ("active", "standby", "observer")
        answers[namenode.instance] = None if namenode.error_kind == "refused" else serves
    servers: list[ZkfcState | JournalNodeState] = [*(state.zkfcs or ()), *(state.journalnodes or ())]
    for server in servers:
        # One that answers with an error runs; what it does for others is not known.
        answers[server.instance] = None if server.error_kind in ("answered", "refused") else server.error is None
    if state.datanodes is not None:
        for expected in state.expected_of("datanode"):
            answers[expected.name] = False
        hanging = unresponsive_datanodes(state)
        for datanode in state.datanodes:
            if expected_one := instance_of(state, datanode):
                answers[expected_one.name] = None if datanode.live and expected_one.name in hanging else datanode.live
    return answers


def driver(deployment: Deployment, pool: SshPool) -> Driver[HdfsState]:
    """The side of a job; imported when there is one."""
    from bdops.components.hdfs.operations.driver import HdfsActor

    return HdfsActor(deployment, pool)


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """The cluster of one server. Its client is loaded here."""
    from bdops.components.hdfs.collect.discovery import discover as ask

    return ask(instance, timeout_s)


def kept_files(deployment: Deployment, timeout_s: float) -> list[AccessFile]:
    """The NameNodes' hosts files."""
    from bdops.components.hdfs.operations.decommission.hosts_files import kept_files as ask

    return ask(deployment, timeout_s)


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
    silence=silence,
    depends_on=("zk",),
    read_state=read_state,
    serving=serving,
    gate=gate_facts,
    gate_rules={**RULES, **LEAVE_RULES, **BALANCE_RULES, **DISK_RULES, **TRASH_RULES},
    gate_readings=READINGS,
    candidate_readings=candidate_readings,
    driver=driver,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="http_port", role="namenode"),
    kept_files=kept_files,
    file_sizes=file_sizes,
    read_file=read_file,
    endpoints=DOORS,
    lists=LISTS,
    changes=TRACES,
)
