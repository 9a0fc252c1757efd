"""The host component. It has the shape of a component, but reads a Cluster instead of a Deployment."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, cast

from bdops.checks.pages import with_texts
from bdops.components.host.checks.causation import CAUSATION, find_outage
from bdops.components.host.checks.definitions import CHECKS
from bdops.components.host.collect.collector import read_state
from bdops.components.host.operations.other_services import RULES
from bdops.components.host.operations.risks import COMMAND_RULES
from bdops.components.host.state import HostState
from bdops.diagnosis.attributes import PROCESS, Attributes, ChangeTracking
from bdops.plugin.component import Component, ReadState
from bdops.plugin.driver import Driver


def serving(state: HostState) -> Mapping[str, bool | None]:
    """Return no instances, because hosts have none of their own."""
    return {}


def attributes(state: HostState) -> Iterator[Attributes]:
    """Yield the process ID of each service, so that a change shows a restart."""
    for host in state.hosts or ():
        for service in host.services or ():
            if service.pid or service.state in ("stopped", "failed"):
                yield Attributes(PROCESS, service.instance, {service.instance: str(service.pid)} if service.pid else {})


def driver(cluster: Any, pool: Any) -> Driver[Any]:

    from bdops.components.host.operations.driver import HostDriver

    return HostDriver(cluster, pool)


COMPONENT = Component(
    name="host",
    title="Hosts",
    state=HostState,
    checks=with_texts(CHECKS),
    causation=CAUSATION,
    silence=find_outage,
    # Callers pass a Cluster for this component, as they do to `driver`.
    read_state=cast("ReadState[HostState]", read_state),
    serving=serving,
    gate_rules=RULES | COMMAND_RULES,
    driver=driver,
    changes=ChangeTracking(attributes=attributes),
)
