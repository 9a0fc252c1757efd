"""What Hive tells the rest of bdops about itself."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bdops.components.hive.causation import CAUSATION
from bdops.components.hive.checks import CHECKS
from bdops.components.hive.gates import READINGS, RULES, gate_facts
from bdops.components.hive.log_lines import LOG_RULES
from bdops.components.hive.ports import DOORS
from bdops.components.hive.read import read_state
from bdops.components.hive.standing import serving
from bdops.components.hive.state import HiveState
from bdops.components.hive.views import LISTS, TRACES
from bdops.components.hive.work import named_work
from bdops.core.actor import Driver
from bdops.core.component import Component
from bdops.core.model import Deployment
from bdops.readings.check_texts import with_texts

if TYPE_CHECKING:
    from bdops.hosts.ssh import SshPool


def driver(deployment: Deployment, pool: SshPool) -> Driver[HiveState]:
    """Hive's side of a job."""
    from bdops.components.hive.actor import HiveActor

    return HiveActor(deployment, pool)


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
    endpoints=DOORS,
    lists=LISTS,
    changes=TRACES,
    work=named_work,
)
