"""The Elasticsearch component."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bdops.checks.pages import with_texts
from bdops.components.es.checks import CHECKS
from bdops.components.es.checks.causation import CAUSATION, find_outage
from bdops.components.es.checks.common import advise_unknown
from bdops.components.es.client.permissions import missing_permission
from bdops.components.es.collect.endpoints import ENDPOINTS
from bdops.components.es.collect.server_settings import SUPPORT
from bdops.components.es.facts.drain_feasibility import RULES as DRAIN_RULES
from bdops.components.es.facts.mixed_versions import without_held_back
from bdops.components.es.facts.nodes import serving
from bdops.components.es.facts.setting_risks import RULES as SETTING_RULES
from bdops.components.es.gates import REQUIRED_FIELDS, RULES, can_stop_facts
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.operations.rebalance.moves import RULES as MOVE_RULES
from bdops.components.es.operations.reroute.plan import RULES as REROUTE_RULES
from bdops.components.es.operations.retention.rules import RULES as INDEX_RULES
from bdops.components.es.snapshots.placement import RULES as RESTORE_RULES
from bdops.components.es.state import EsState
from bdops.components.es.views.listings import CHANGES, LISTS
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import Driver
from bdops.plugin.server_settings import ROLLOUT_RULES
from bdops.server_settings.collect import with_server_settings
from bdops.server_settings.store import RULES as STORE_RULES
from bdops.snapshots.pre_restore import NOT_SAVED_RULE

if TYPE_CHECKING:
    from bdops.transport.ssh.pool import SshPool


def _read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> EsState:
    # Checks of a saved state do not need the HTTP client.
    from bdops.components.es.collect.collector import read_state

    return read_state(deployment, timeout_s=timeout_s, readings=readings)


def _driver(deployment: Deployment, pool: SshPool) -> Driver[EsState]:
    from bdops.components.es.operations.driver import EsDriver

    return EsDriver(deployment, pool)


def discover(instance: Instance, timeout_s: float) -> Discovery:

    from bdops.components.es.collect.discovery import discover as discover_cluster

    return discover_cluster(instance, timeout_s)


COMPONENT: Component[EsState] = Component(
    name="es",
    title="Elasticsearch",
    state=EsState,
    checks=with_texts(CHECKS),
    causation=CAUSATION,
    silence=find_outage,
    read_state=with_server_settings(_read_state, SUPPORT),
    server_settings=SUPPORT,
    in_rollout=without_held_back,
    serving=serving,
    advise_unknown=advise_unknown,
    gate=can_stop_facts,
    gate_rules={
        **RULES,
        **DRAIN_RULES,
        **MOVE_RULES,
        **REROUTE_RULES,
        **INDEX_RULES,
        **RESTORE_RULES,
        **NOT_SAVED_RULE,
        **SETTING_RULES,
        **STORE_RULES,
        **ROLLOUT_RULES,
    },
    gate_readings=frozenset((*REQUIRED_FIELDS, "cluster_blocks", "shutdowns")) - {"expected"},
    driver=_driver,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="port"),
    endpoints=ENDPOINTS,
    lists=LISTS,
    changes=CHANGES,
    missing_permission=missing_permission,
)
