"""The endpoint that bdops uses on Trino's servers."""

from __future__ import annotations

from collections.abc import Sequence

from bdops.components.trino.client import SOURCE, Trino
from bdops.components.trino.collect import parse
from bdops.core.model import Instance
from bdops.errors import StateUnknown
from bdops.plugin.endpoints import Endpoint, Endpoints, http_signature

SYSTEM = "Trino's HTTP port"
SIGNS = (http_signature(SYSTEM, "/v1/info", rb'"nodeVersion"\s*:'),)


def ports(instance: Instance) -> Sequence[Endpoint]:
    """Return the only port. `/v1/info` is public, so the coordinator also gets a request that needs credentials."""
    s = instance.settings

    def enter(timeout_s: float) -> str:
        with Trino(instance, timeout_s) as trino:
            try:
                info = parse.info_fields(trino.get("/v1/info"))
            except (KeyError, TypeError):
                raise StateUnknown("the server on this port is not Trino") from None
            if info["coordinator"] and not info["starting"]:
                trino.get("/v1/query?state=FINISHING")
        return f"Trino {info['version']}, {'coordinator' if info['coordinator'] else 'worker'}"

    endpoint = Endpoint(
        name="HTTP",
        probe=enter,
        address=instance.host.address,
        port=s.port,
        usual_ports=(8080, 8443, 443),
        system=SYSTEM,
        is_http=True,
        login=s.user or (None if s.token or s.kerberos else SOURCE),
        tls=s.tls,
    )
    return [endpoint]


ENDPOINTS = Endpoints(of=ports, signatures=SIGNS)
