"""What hosts tell the rest of bdops about themselves. Of the shape of a component, but read from a Cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, cast

from bdops.components.host.bystanders import RULES
from bdops.components.host.causation import CAUSATION, silence
from bdops.components.host.checks import CHECKS
from bdops.components.host.read import read_state
from bdops.components.host.risks import COMMAND_RULES
from bdops.components.host.state import HostState
from bdops.core.actor import Actor
from bdops.core.component import Component, ReadState
from bdops.core.traces import PROCESS, Traces, Traits
from bdops.readings.check_texts import with_texts


def serving(state: HostState) -> Mapping[str, bool | None]:
    """Hosts serve nothing of their own."""
    return {}


def traits(state: HostState) -> Iterator[Traits]:
    """The process of each service: another one is a restart. One that runs and names none tells nothing."""
    for host in state.hosts or ():
        for service in host.services or ():
            if service.pid or service.state in ("stopped", "failed"):
                yield Traits(PROCESS, service.instance, {service.instance: str(service.pid)} if service.pid else {})


def actor(cluster: Any, pool: Any) -> Actor[Any]:
    """The hosts' side of a job."""
    from bdops.components.host.actor import HostActor

    return HostActor(cluster, pool)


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
    actor=actor,
    traces=Traces(traits=traits),
)
