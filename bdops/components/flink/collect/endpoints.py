"""The endpoint that bdops uses: a JobManager's REST port. A TaskManager has none."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial

from bdops.components.flink.client.rest import NoLeader, Rejected, Rest
from bdops.components.flink.settings import JOBMANAGER, RESOURCEMANAGER, Settings
from bdops.components.flink.state import NO_LEADER
from bdops.core.model import Instance
from bdops.plugin.endpoints import Endpoint, Endpoints, http_signature

REST_PORT = "Flink's REST port"
SIGNS = (http_signature(REST_PORT, "/config", rb'"flink-version"|due to an ongoing leader election'),)


def ports(instance: Instance) -> Sequence[Endpoint]:
    if not instance.roles & {JOBMANAGER, RESOURCEMANAGER}:
        return []
    settings: Settings = instance.settings
    own = JOBMANAGER in instance.roles
    return [
        Endpoint(
            name="REST",
            probe=partial(_enter if own else _enter_yarn, instance),
            address=instance.host.address,
            port=settings.rest_port,
            port_key="rest_port",
            usual_ports=(8081,) if own else (8088, 8090),
            system=REST_PORT if own else None,
            is_http=True,
            login=settings.user,
            tls=settings.tls,
        )
    ]


def _enter(instance: Instance, timeout_s: float) -> str:
    try:
        with Rest.of(instance, timeout_s=timeout_s) as rest:
            return f"version {rest.get('/config').get('flink-version')}"
    except Rejected as e:
        if not isinstance(e, NoLeader):
            raise
        return f"it responds, but {NO_LEADER}"


def _enter_yarn(instance: Instance, timeout_s: float) -> str:
    with Rest.of(instance, timeout_s=timeout_s) as rest:
        return f"a ResourceManager, {rest.get('/ws/v1/cluster/info').get('clusterInfo', {}).get('haState')}"


ENDPOINTS = Endpoints(of=ports, signatures=SIGNS)
