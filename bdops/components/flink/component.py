"""The registration of the Flink component."""

from __future__ import annotations

from bdops.checks.pages import with_texts
from bdops.components.flink.checks import CHECKS
from bdops.components.flink.checks.causation import CAUSATION
from bdops.components.flink.checks.common import advise_unknown
from bdops.components.flink.collect.endpoints import ENDPOINTS
from bdops.components.flink.facts import serving
from bdops.components.flink.gates import READINGS, RULES, gate_facts
from bdops.components.flink.log_lines import LOG_RULES
from bdops.components.flink.state import FlinkState
from bdops.components.flink.views.watch import CHANGES, LISTS, work
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import Driver


def _read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> FlinkState:
    from bdops.components.flink.collect.collector import read_state

    return read_state(deployment, timeout_s=timeout_s, readings=readings)


def _driver(deployment: Deployment, pool: object) -> Driver[FlinkState]:
    from bdops.components.flink.operations.driver import FlinkDriver

    return FlinkDriver(deployment)


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """Discover the cluster of one server. The client is imported on demand."""
    from bdops.components.flink.collect.discovery import discover as ask

    return ask(instance, timeout_s)


COMPONENT: Component[FlinkState] = Component(
    name="flink",
    title="Flink",
    state=FlinkState,
    checks=with_texts(CHECKS),
    advise_unknown=advise_unknown,
    causation=CAUSATION,
    depends_on=("yarn", "hdfs", "kafka", "es", "zk"),
    read_state=_read_state,
    serving=serving,
    gate=gate_facts,
    gate_rules=RULES,
    gate_readings=READINGS,
    driver=_driver,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="rest_port", role="jobmanager"),
    endpoints=ENDPOINTS,
    lists=LISTS,
    changes=CHANGES,
    work=work,
)
