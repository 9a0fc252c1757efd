"""The YARN component."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bdops.checks.pages import with_texts
from bdops.components.yarn.checks import CHECKS
from bdops.components.yarn.checks.causation import CAUSATION
from bdops.components.yarn.collect.collector import read_state
from bdops.components.yarn.collect.endpoints import ENDPOINTS
from bdops.components.yarn.facts import serving
from bdops.components.yarn.gates import READINGS, RULES, stop_facts
from bdops.components.yarn.log_lines import LOG_RULES
from bdops.components.yarn.state import YarnState
from bdops.components.yarn.views.describe import describe_work
from bdops.components.yarn.views.watch import CHANGE_TRACKING, LISTS
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import Driver

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool


def driver(deployment: Deployment, pool: SshPool) -> Driver[YarnState]:
    """Return the driver for jobs. It is imported late, because checks do not need it."""
    from bdops.components.yarn.operations.driver import YarnDriver

    return YarnDriver(deployment, pool)


def discover(instance: Instance, timeout_s: float) -> Discovery:

    from bdops.components.yarn.collect.discovery import discover as discover_cluster

    return discover_cluster(instance, timeout_s)


COMPONENT = Component(
    name="yarn",
    title="YARN",
    state=YarnState,
    checks=with_texts(CHECKS),
    causation=CAUSATION,
    depends_on=("hdfs", "zk"),
    read_state=read_state,
    serving=serving,
    gate=stop_facts,
    gate_rules=RULES,
    gate_readings=READINGS,
    driver=driver,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="http_port", role="resourcemanager"),
    endpoints=ENDPOINTS,
    lists=LISTS,
    changes=CHANGE_TRACKING,
    work=describe_work,
)
