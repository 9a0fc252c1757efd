"""The Kafka endpoints that `bdops doctor connect` probes. The client library is imported only by the probes."""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial

from bdops.components.kafka.settings import Sasl, Security, Settings
from bdops.core.model import Instance
from bdops.errors import BdopsError, ConfigError, NotAuthorised, Unreachable
from bdops.plugin.endpoints import Endpoint, Endpoints, Signature
from bdops.transport.keystores.stores import is_pem

API_VERSIONS = b"\x00\x00\x00\x0a\x00\x12\x00\x00bdop\xff\xff"
"""An ApiVersions v0 request with the correlation ID `bdop`.

Every listener answers it without authentication (KIP-35).
"""
BROKERS, CONTROLLERS = "the listener of a Kafka broker", "the listener of a Kafka controller"
SIGNATURES = (
    # The response has an error code, a count, and each API key with its versions. Only brokers list Metadata (3).
    Signature(system=BROKERS, ask=API_VERSIONS, answer=rb"^....bdop.{6}(?:.{6})*?\x00\x03"),
    Signature(system=CONTROLLERS, ask=API_VERSIONS, answer=rb"^....bdop"),
)


def list_endpoints(instance: Instance) -> Sequence[Endpoint]:
    """Return the listeners of an instance's roles, and its KDC or token endpoint."""
    endpoints = []
    if "broker" in instance.roles:
        endpoints.append(_listener(instance, controller=False))
    if "controller" in instance.roles:
        endpoints.append(_listener(instance, controller=True))
    security = _security(instance, controller="broker" not in instance.roles)
    sasl = security.sasl if security.protocol.startswith("SASL") else Sasl()
    if sasl.mechanism == "OAUTHBEARER":
        endpoints.append(_token_endpoint(sasl))
    if sasl.mechanism == "GSSAPI":
        from bdops.transport.kerberos.login import kdc_endpoint

        endpoints.append(kdc_endpoint(sasl.kerberos))
    return endpoints


def _listener(instance: Instance, *, controller: bool) -> Endpoint:
    settings: Settings = instance.settings
    security = _security(instance, controller)
    return Endpoint(
        name="controllers" if controller else "clients",
        probe=partial(_probe, instance, controller),
        address=instance.host.address,
        port=settings.controller_port if controller else settings.port,
        port_key="controller_port" if controller else "port",
        usual_ports=(9093,) if controller else (9092, 9093, 9094),
        system=CONTROLLERS if controller else BROKERS,
        login=describe_login(security),
        tls=security if security.protocol.endswith("SSL") else None,
        with_tls="security.protocol: SSL or SASL_SSL",
        without_tls="security.protocol: PLAINTEXT or SASL_PLAINTEXT",
        suggest_fix=partial(_suggest_fix, instance, controller),
        disable_setting="roles: {broker: {hosts: ...}}: without `controller`, as with ZooKeeper or a managed service"
        if controller
        else None,
    )


def describe_login(security: Security) -> str | None:
    """Describe the identity that bdops uses at a listener, or return None if it is anonymous."""
    if not security.protocol.startswith("SASL"):
        if security.protocol != "SSL" or not security.cert:
            return None
        return "a certificate" if is_pem(security.cert.encode()) else f"the certificate {security.cert}"
    sasl = security.sasl
    defaults = {"GSSAPI": "the kinit user", "AWS_MSK_IAM": "the AWS credentials"}
    user = sasl.user or (sasl.kerberos and sasl.kerberos.principal) or defaults.get(sasl.mechanism, "nobody")
    return f"{user} by {sasl.mechanism}"


def _probe(instance: Instance, controller: bool, timeout_s: float) -> str:
    from kafka.protocol.metadata import MetadataRequest

    from bdops.components.kafka.collect.collector import connect_instance
    from bdops.components.kafka.facts.services import unsupported_fields

    deadline = time.monotonic() + timeout_s
    connection = connect_instance(instance, deadline, controller)
    try:
        # ApiVersions succeeds without authentication, so check whether the listener requires SASL.
        uses_sasl = _security(instance, controller).protocol.startswith("SASL")
        offered = () if uses_sasl else connection.offered_mechanisms(deadline)
    finally:
        connection.close()
    if offered:
        raise NotAuthorised(f"the listener requires SASL, and offers {', '.join(offered)}")
    if connection.supports(MetadataRequest) == controller:
        raise Unreachable(f"this is {BROKERS if controller else CONTROLLERS}")
    if controller:
        return ""
    if unsupported_fields(connection.requests):
        return "a partial implementation of the Kafka protocol; checks of unsupported data are skipped"
    return f"Kafka {connection.release}"


def _security(instance: Instance, controller: bool) -> Security:
    """Return the effective security settings. The probe reports an unreadable properties file."""
    from bdops.components.kafka.client.properties import effective_security

    settings: Settings = instance.settings
    configured = (settings.controller_security if controller else None) or settings.security
    try:
        return effective_security(configured)
    except ConfigError:
        return configured


def _suggest_fix(instance: Instance, controller: bool, code: str, tls: bool, timeout_s: float) -> str | None:
    """Return the inventory setting that matches what the listener requires."""
    settings: Settings = instance.settings
    security = _security(instance, controller)
    key = (
        "controller_security"
        if controller and (settings.controller_security or "broker" in instance.roles)
        else "security"
    )
    configured = (settings.controller_security if controller else None) or settings.security
    where = f" (in {configured.client_properties})" if configured.client_properties else ""
    try:
        offered = _offered(instance, controller, replace(security, protocol="SSL" if tls else "PLAINTEXT"), timeout_s)
    except NotAuthorised:  # the listener requires a trusted client certificate
        keys = f"ssl.keystore.location{where}" if where else f"{key}.cert and {key}.key"
        return f"{keys}: a certificate that the broker trusts, for {key}.protocol: SSL"
    except BdopsError:
        return None
    protocol = ("SASL_" if offered else "") + ("SSL" if tls else "PLAINTEXT")
    if not offered and security.protocol.startswith("SASL"):
        return f"{key}.protocol: {protocol}{where}; or the port of the SASL listener"
    if protocol != security.protocol:
        return f"{key}.protocol: {protocol}{where}"
    if offered and security.sasl.mechanism not in offered:
        return f"{key}.sasl.mechanism: {offered[0]}{where}"
    return None


def _offered(instance: Instance, controller: bool, security: Security, timeout_s: float) -> tuple[str, ...]:
    """Return a listener's SASL mechanisms. Raises BdopsError."""
    from bdops.components.kafka.client.connection import Endpoint, connect

    settings: Settings = instance.settings
    endpoint = Endpoint(instance.name, instance.host.address, settings.controller_port if controller else settings.port)
    deadline = time.monotonic() + timeout_s
    # No secret is sent, so the certificate need not be trusted.
    connection = connect(endpoint, replace(security, verify=False), deadline=deadline)
    try:
        return connection.offered_mechanisms(deadline)
    finally:
        connection.close()


def _token_endpoint(sasl: Sasl) -> Endpoint:
    def probe(timeout_s: float) -> str:
        from bdops.components.kafka.client.sasl import token

        token(sasl, timeout_s=timeout_s)
        return "issues tokens"

    endpoint = Endpoint(name="tokens", probe=probe, login=sasl.user, shared=True, port_key="security.sasl.token_url")
    from bdops.components.kafka.client.sasl import token_server

    with suppress(ConfigError):
        address, port, tls = token_server(sasl)
        return replace(endpoint, address=address, port=port, tls=tls)
    return endpoint


ENDPOINTS = Endpoints(of=list_endpoints, signatures=SIGNATURES)
