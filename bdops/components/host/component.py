"""What hosts tell the rest of bdops about themselves. Of the shape of a component, but read from a Cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, cast

from bdops.checks.pages import with_texts
from bdops.components.host.checks.causation import CAUSATION, silence
from bdops.components.host.checks.definitions import CHECKS
from bdops.components.host.collect.collector import read_state
from bdops.components.host.operations.other_services import RULES
from bdops.components.host.operations.risks import COMMAND_RULES
from bdops.components.host.state import HostState
from bdops.plugin.changes import PROCESS, Attributes, ChangeTracking
from bdops.plugin.component import Component, ReadState
from bdops.plugin.driver import Driver


def serving(state: HostState) -> Mapping[str, bool | None]:
    """Hosts serve nothing of their own."""
    return {}


def traits(state: HostState) -> Iterator[Attributes]:
    """The process of each service: another one is a restart. One that runs and names none tells nothing."""
    for host in state.hosts or ():
        for service in host.services or ():
            if service.pid or service.state in ("stopped", "failed"):
                yield Attributes(PROCESS, service.instance, {service.instance: str(service.pid)} if service.pid else {})


def driver(cluster: Any, pool: Any) -> Driver[Any]:
    """The hosts' side of a job."""
    from bdops.components.host.operations.driver import HostDriver

    return HostDriver(cluster, pool)


COMPONENT = Component(
    name="host",
    title="Hosts",
    state=HostState,
    checks=with_texts(CHECKS),
    causation=CAUSATION,
    silence=silence,
    # The first argument is a Cluster, as that of `actor`: whoever asks for hosts knows that.
    read_state=cast("ReadState[HostState]", read_state),
    serving=serving,
    gate_rules=RULES | COMMAND_RULES,
    driver=driver,
    changes=ChangeTracking(traits=traits),
)
