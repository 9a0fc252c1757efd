"""Elasticsearch, as the rest of bdops sees it."""

from __future__ import annotations

from bdops.checks.pages import with_texts
from bdops.components.es.checks import CHECKS
from bdops.components.es.checks.causation import CAUSATION, silence
from bdops.components.es.client.permissions import missing_right
from bdops.components.es.collect.endpoints import DOORS
from bdops.components.es.facts.drain_feasibility import RULES as DRAIN_RULES
from bdops.components.es.facts.nodes import serving
from bdops.components.es.gates import NEEDED, RULES, can_stop_facts
from bdops.components.es.log_lines import LOG_RULES
from bdops.components.es.operations.rebalance.moves import RULES as MOVE_RULES
from bdops.components.es.operations.reroute.plan import RULES as REROUTE_RULES
from bdops.components.es.operations.retention.rules import RULES as INDEX_RULES
from bdops.components.es.snapshots.placement import RULES as RESTORE_RULES
from bdops.components.es.state import EsState
from bdops.components.es.views.listings import LISTS, TRACES
from bdops.core.model import Deployment, Instance
from bdops.plugin.component import Component
from bdops.plugin.discovery import Discoverer, Discovery
from bdops.plugin.driver import Driver
from bdops.snapshots.pre_restore import NOT_SAVED_RULE


def _read_state(deployment: Deployment, *, timeout_s: float, readings: frozenset[str] | None = None) -> EsState:
    # The transport is imported when a cluster is read, not when a saved state is judged.
    from bdops.components.es.collect.collector import read_state

    return read_state(deployment, timeout_s=timeout_s, readings=readings)


def _actor(deployment: Deployment, pool: object) -> Driver[EsState]:
    from bdops.components.es.operations.driver import EsActor

    return EsActor(deployment)


def discover(instance: Instance, timeout_s: float) -> Discovery:
    """The cluster of one server. Its client is loaded here."""
    from bdops.components.es.collect.discovery import discover as ask

    return ask(instance, timeout_s)


COMPONENT: Component[EsState] = Component(
    name="es",
    title="Elasticsearch",
    state=EsState,
    checks=with_texts(CHECKS),
    causation=CAUSATION,
    silence=silence,
    read_state=_read_state,
    serving=serving,
    gate=can_stop_facts,
    gate_rules={
        **RULES,
        **DRAIN_RULES,
        **MOVE_RULES,
        **REROUTE_RULES,
        **INDEX_RULES,
        **RESTORE_RULES,
        **NOT_SAVED_RULE,
    },
    gate_readings=frozenset((*NEEDED, "cluster_blocks", "shutdowns")) - {"expected"},
    driver=_actor,
    messages=LOG_RULES,
    discoverer=Discoverer(ask=discover, port="port"),
    endpoints=DOORS,
    lists=LISTS,
    changes=TRACES,
    missing_permission=missing_right,
)
