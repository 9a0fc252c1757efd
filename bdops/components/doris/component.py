"""What Doris tells the rest of bdops about itself. It has no actor: bdops changes nothing of it."""

from __future__ import annotations

from bdops.components.doris.causation import CAUSATION
from bdops.components.doris.checks import CHECKS
from bdops.components.doris.checks.faults import with_faults
from bdops.components.doris.gates import READINGS, RULES, gate_facts
from bdops.components.doris.log_lines import LOG_RULES
from bdops.components.doris.ports import DOORS
from bdops.components.doris.read import read_state
from bdops.components.doris.standing import serving
from bdops.components.doris.state import DorisState
from bdops.components.doris.views import LISTS, TRACES
from bdops.components.doris.work import named_work
from bdops.core.component import Component
from bdops.readings.check_texts import with_texts

COMPONENT = Component(
    name="doris",
    title="Doris",
    state=DorisState,
    checks=with_faults(with_texts(CHECKS)),
    causation=CAUSATION,
    read_state=read_state,
    serving=serving,
    gate=gate_facts,
    gate_rules=RULES,
    gate_readings=READINGS,
    messages=LOG_RULES,
    endpoints=DOORS,
    lists=LISTS,
    changes=TRACES,
    work=named_work,
)
