"""Registers Hive as a bdops component."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bdops.checks.pages import with_texts
from bdops.components.hive.checks import CHECKS
from bdops.components.hive.checks.causation import CAUSATION
from bdops.components.hive.checks.work import named_work
from bdops.components.hive.collect.collector import read_state
from bdops.components.hive.collect.endpoints import ENDPOINTS
from bdops.components.hive.facts.cluster import serving
from bdops.components.hive.gates.restart import READINGS, RULES, gate_facts
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.state import HiveState
from bdops.components.hive.views.watch import CHANGE_TRACKING, LISTS
from bdops.core.model import Deployment
from bdops.plugin.component import Component
from bdops.plugin.driver import Driver

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool


def driver(deployment: Deployment, pool: SshPool) -> Driver[HiveState]:
    """Create the job driver. It is imported here because read-only commands do not need it."""
    from bdops.components.hive.operations.driver import HiveDriver

    return HiveDriver(deployment, pool)


COMPONENT = Component(
    name="hive",
    title="Hive",
    state=HiveState,
    checks=with_texts(CHECKS),
    causation=CAUSATION,
    depends_on=("yarn", "hdfs", "zk"),
    read_state=read_state,
    serving=serving,
    gate=gate_facts,
    gate_rules=RULES,
    gate_readings=READINGS,
    driver=driver,
    messages=LOG_RULES,
    endpoints=ENDPOINTS,
    lists=LISTS,
    changes=CHANGE_TRACKING,
    work=named_work,
)
