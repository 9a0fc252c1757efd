"""The registration of the Trino component."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bdops.checks.pages import with_texts
from bdops.components.trino.checks import CHECKS
from bdops.components.trino.checks.causation import CAUSATION
from bdops.components.trino.checks.common import advise_unknown
from bdops.components.trino.collect.collector import read_state
from bdops.components.trino.collect.endpoints import ENDPOINTS
from bdops.components.trino.facts.servers import serving
from bdops.components.trino.gates import READINGS, RULES, gate_facts
from bdops.components.trino.log_lines import LOG_RULES
from bdops.components.trino.state import TrinoState
from bdops.components.trino.views.watch import CHANGES, LISTS, work
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import Driver

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool


def driver(deployment: Deployment, pool: SshPool) -> Driver[TrinoState]:
    from bdops.components.trino.operations.driver import TrinoDriver

    return TrinoDriver(deployment)


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """Discover the cluster of one server. The client is imported on demand."""
    from bdops.components.trino.collect.discovery import discover as ask

    return ask(instance, timeout_s)


COMPONENT = Component(
    name="trino",
    title="Trino",
    state=TrinoState,
    checks=with_texts(CHECKS),
    advise_unknown=advise_unknown,
    causation=CAUSATION,
    depends_on=("hive", "hdfs", "kafka", "es"),
    read_state=read_state,
    serving=serving,
    gate=gate_facts,
    gate_rules=RULES,
    gate_readings=READINGS,
    driver=driver,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="port", role="coordinator"),
    endpoints=ENDPOINTS,
    lists=LISTS,
    changes=CHANGES,
    work=work,
)
