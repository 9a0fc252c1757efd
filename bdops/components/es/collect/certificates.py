"""Reads certificates by a TLS handshake, from the nodes that do not list them in `_ssl/certificates`.

OpenSearch has no such API, and a node whose HTTP certificate has expired cannot be queried at all.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bdops.collect.parallel import read_all
from bdops.components.es.settings import Settings
from bdops.components.es.state import EsState
from bdops.core.model import Deployment
from bdops.transport.port_probe import listener_certificate

HANDSHAKE_S = 2.0


def with_certificates(deployment: Deployment, state: EsState, timeout_s: float) -> EsState:
    """Add the certificates of the HTTP and transport ports. A port that cannot be read is recorded in `unread`."""
    unlisted = {s.instance for s in state.servers or () if s.certificates is None and s.error_kind != "unreachable"}
    timeout_s = min(HANDSHAKE_S, timeout_s)
    tasks = {}
    for instance in deployment.instances:
        settings: Settings = instance.settings
        if instance.name in unlisted and (tls := settings.web_tls):
            for listener, port in (("http", settings.port), ("transport", settings.transport_port)):
                read = partial(listener_certificate, instance.name, listener, instance.host.address, port, tls)
                # The transport port logs a stack trace for each client without a node's certificate.
                tasks[f"certificates/{instance.host.name}:{listener}"] = partial(
                    read, timeout_s=timeout_s, finish=listener == "http"
                )
    if not tasks:
        return state
    results = read_all(tasks, timeout_s=timeout_s)
    certificates = tuple(results.values[key] for key in tasks if key in results.values)
    return replace(state, certificates=certificates, unread={**state.unread, **results.unread})
