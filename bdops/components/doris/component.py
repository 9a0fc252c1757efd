"""The Doris component. It has no driver, because bdops never changes Doris."""

from __future__ import annotations

from bdops.checks.pages import with_texts
from bdops.components.doris.checks import CHECKS
from bdops.components.doris.checks.causation import CAUSATION
from bdops.components.doris.checks.common import advise_unknown
from bdops.components.doris.collect.collector import read_state
from bdops.components.doris.collect.endpoints import ENDPOINTS
from bdops.components.doris.facts import serving
from bdops.components.doris.gates.rules import READINGS, RULES, gate_facts
from bdops.components.doris.log_lines import LOG_RULES
from bdops.components.doris.state import DorisState
from bdops.components.doris.views.subjects import named_work
from bdops.components.doris.views.watch import CHANGES, LISTS
from bdops.plugin.component import Component

COMPONENT = Component(
    name="doris",
    title="Doris",
    state=DorisState,
    checks=with_texts(CHECKS),
    advise_unknown=advise_unknown,
    causation=CAUSATION,
    read_state=read_state,
    serving=serving,
    gate=gate_facts,
    gate_rules=RULES,
    gate_readings=READINGS,
    messages=LOG_RULES,
    endpoints=ENDPOINTS,
    lists=LISTS,
    changes=CHANGES,
    work=named_work,
)
