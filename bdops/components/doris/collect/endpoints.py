"""The endpoints of Doris servers, and how to probe them."""

from __future__ import annotations

import time
from collections.abc import Sequence
from functools import partial

from bdops.components.doris.client.sql import session
from bdops.components.doris.collect import parse
from bdops.components.doris.collect.servers import CONFIG_STATEMENTS, check_health, fetch_page
from bdops.components.doris.settings import Settings
from bdops.core.model import Instance
from bdops.errors import Unreachable
from bdops.plugin.endpoints import Endpoint, Endpoints, Signature, http_signature

QUERY_PORT, FE_HTTP, BE_HTTP = (
    "a MySQL protocol port",
    "the HTTP port of a Doris FE",
    "the HTTP port of a Doris BE",
)
SIGNATURES = (
    # The server speaks first: a packet with the number 0, protocol 10, and its version.
    Signature(system=QUERY_PORT, ask=b"", answer=rb"^.\x00\x00\x00\x0a\d+\.\d+"),
    http_signature(FE_HTTP, "/api/health", rb"online_backend_num"),
    http_signature(BE_HTTP, "/api/health", rb'\{"status": ?"OK", ?"msg"'),
)


def endpoints(instance: Instance) -> Sequence[Endpoint]:
    """Return an FE's query and HTTP ports, or a BE's HTTP port."""
    settings: Settings = instance.settings
    is_frontend = "fe" in instance.roles
    web = Endpoint(
        name="HTTP",
        probe=partial(_probe_metrics if is_frontend else _probe_health, instance),
        address=instance.host.address,
        port=settings.http_port,
        port_key="http_port",
        usual_ports=(8030, 8050) if is_frontend else (8040,),
        system=FE_HTTP if is_frontend else BE_HTTP,
        is_http=True,
        tls=settings.http_tls,
        with_tls="http_tls: {}",
        without_tls="http_tls: null",
    )
    # No `tls`: the protocol switches to TLS after its greeting, so a probe always sees plain text.
    queries = Endpoint(
        name="queries",
        probe=partial(_probe_queries, instance),
        address=instance.host.address,
        port=settings.query_port,
        port_key="query_port",
        usual_ports=(9030,),
        system=QUERY_PORT,
        login=settings.user,
    )
    return (queries, web) if is_frontend else (web,)


def _probe_queries(instance: Instance, timeout_s: float) -> str:
    with session(instance, until=time.monotonic() + timeout_s, forward_to_master=False) as sql:
        sql.rows(*CONFIG_STATEMENTS)
    return "responds, and the user has ADMIN_PRIV"


def _probe_metrics(instance: Instance, timeout_s: float) -> str:
    text = fetch_page(instance, "/metrics", time.monotonic() + timeout_s).decode(errors="replace")
    try:
        parse.frontend_metrics(instance.name, text, lambda host, port: None)
    except KeyError:
        raise Unreachable("/metrics is not that of an FE") from None
    return "reports its metrics"


def _probe_health(instance: Instance, timeout_s: float) -> str:
    check_health(instance, time.monotonic() + timeout_s)
    return "reports that it is healthy"


ENDPOINTS = Endpoints(of=endpoints, signatures=SIGNATURES)
