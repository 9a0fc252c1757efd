"""The ports of Kafka's servers through which bdops goes in. The client is loaded by whoever does."""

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
"""The request that every Kafka answers, before any login too (KIP-35): its first version, with `bdop` as its number."""
BROKERS, CONTROLLERS = "the listener of a Kafka broker", "the listener of a Kafka controller"
SIGNS = (
    # An error code, how many requests it takes, and of each its key and versions. Metadata (3) is for brokers alone.
    Signature(system=BROKERS, ask=API_VERSIONS, answer=rb"^....bdop.{6}(?:.{6})*?\x00\x03"),
    Signature(system=CONTROLLERS, ask=API_VERSIONS, answer=rb"^....bdop"),
)


def ports(instance: Instance) -> Sequence[Endpoint]:
    """The listeners of its roles, and where its logins come from."""
    found = []
    if "broker" in instance.roles:
        found.append(_listener(instance, controller=False))
    if "controller" in instance.roles:
        found.append(_listener(instance, controller=True))
    security = _security(instance, controller="broker" not in instance.roles)
    sasl = security.sasl if security.protocol.startswith("SASL") else Sasl()
    if sasl.mechanism == "OAUTHBEARER":
        found.append(_token_endpoint(sasl))
    if sasl.mechanism == "GSSAPI":
        from bdops.transport.kerberos.login import kdc_endpoint

        found.append(kdc_endpoint(sasl.kerberos))
    return found


def _listener(instance: Instance, *, controller: bool) -> Endpoint:
    s: Settings = instance.settings
    security = _security(instance, controller)
    return Endpoint(
        name="controllers" if controller else "clients",
        probe=partial(_enter, instance, controller),
        address=instance.host.address,
        port=s.controller_port if controller else s.port,
        port_key="controller_port" if controller else "port",
        usual_ports=(9093,) if controller else (9092, 9093, 9094),
        system=CONTROLLERS if controller else BROKERS,
        login=login_of(security),
        tls=security if security.protocol.endswith("SSL") else None,
        with_tls="security.protocol: SSL or SASL_SSL",
        without_tls="security.protocol: PLAINTEXT or SASL_PLAINTEXT",
        suggest_fix=partial(_mend, instance, controller),
        disable_setting="roles: {broker: {hosts: ...}}: without `controller`, as with ZooKeeper or a managed service"
        if controller
        else None,
    )


def login_of(security: Security) -> str | None:
    """Who bdops is at a listener; None where it is nobody."""
    if not security.protocol.startswith("SASL"):
        if security.protocol != "SSL" or not security.cert:
            return None
        return "a certificate" if is_pem(security.cert.encode()) else f"the certificate {security.cert}"
    sasl = security.sasl
    others = {"GSSAPI": "whoever ran kinit", "AWS_MSK_IAM": "the login of AWS"}
    who = sasl.user or (sasl.kerberos and sasl.kerberos.principal) or others.get(sasl.mechanism, "nobody")
    return f"{who} by {sasl.mechanism}"


def _enter(instance: Instance, controller: bool, timeout_s: float) -> str:
    from kafka.protocol.metadata import MetadataRequest

    from bdops.components.kafka.collect.collector import connected
    from bdops.components.kafka.facts.services import kept_back

    deadline = time.monotonic() + timeout_s
    connection = connected(instance, deadline, controller)
    try:
        # Who has not logged in is told the server's versions all the same, and no more.
        logged_in = _security(instance, controller).protocol.startswith("SASL")
        offered = () if logged_in else connection.offered_mechanisms(deadline)
    finally:
        connection.close()
    if offered:
        raise NotAuthorised(f"the listener wants a login, and takes {', '.join(offered)}")
    if connection.knows(MetadataRequest) == controller:
        raise Unreachable(f"this is {BROKERS if controller else CONTROLLERS}")
    if controller:
        return ""
    if kept_back(connection.requests):
        return "not Apache's Kafka, but a part of its protocol: checks of what it never tells are left out"
    return f"Kafka {connection.release}"


def _security(instance: Instance, controller: bool) -> Security:
    """As the inventory says, or the file of properties that it names. One that cannot be read is told by who enters."""
    from bdops.components.kafka.client.properties import security_of

    s: Settings = instance.settings
    said = (s.controller_security if controller else None) or s.security
    try:
        return security_of(said)
    except ConfigError:
        return said


def _mend(instance: Instance, controller: bool, code: str, tls: bool, timeout_s: float) -> str | None:
    """The line that fits what the listener asks for."""
    s: Settings = instance.settings
    security = _security(instance, controller)
    key = "controller_security" if controller and (s.controller_security or "broker" in instance.roles) else "security"
    said = (s.controller_security if controller else None) or s.security
    where = f" (in {said.client_properties})" if said.client_properties else ""
    try:
        offered = _offered(instance, controller, replace(security, protocol="SSL" if tls else "PLAINTEXT"), timeout_s)
    except NotAuthorised:  # it speaks with nobody who has no certificate, or an unknown one
        mine = f"ssl.keystore.location{where}" if where else f"{key}.cert and {key}.key"
        return f"{mine}: a certificate that the broker trusts, for {key}.protocol: SSL"
    except BdopsError:
        return None
    protocol = ("SASL_" if offered else "") + ("SSL" if tls else "PLAINTEXT")
    if not offered and security.protocol.startswith("SASL"):
        return f"{key}.protocol: {protocol}{where}; or the port of the listener that takes SASL"
    if protocol != security.protocol:
        return f"{key}.protocol: {protocol}{where}"
    if offered and security.sasl.mechanism not in offered:
        return f"{key}.sasl.mechanism: {offered[0]}{where}"
    return None


def _offered(instance: Instance, controller: bool, security: Security, timeout_s: float) -> tuple[str, ...]:
    """The mechanisms of SASL that a listener takes. Raises BdopsError when it does not tell."""
    from bdops.components.kafka.client.connection import Endpoint, connect

    s: Settings = instance.settings
    endpoint = Endpoint(instance.name, instance.host.address, s.controller_port if controller else s.port)
    deadline = time.monotonic() + timeout_s
    # Nothing that is secret is said, so that its certificate need not be trusted.
    connection = connect(endpoint, replace(security, verify=False), deadline=deadline)
    try:
        return connection.offered_mechanisms(deadline)
    finally:
        connection.close()


def _token_endpoint(sasl: Sasl) -> Endpoint:
    def enter(timeout_s: float) -> str:
        from bdops.components.kafka.client.sasl import token

        token(sasl, timeout_s=timeout_s)
        return "gives tokens"

    door = Endpoint(name="tokens", probe=enter, login=sasl.user, shared=True, port_key="security.sasl.token_url")
    from bdops.components.kafka.client.sasl import token_server

    with suppress(ConfigError):
        address, port, tls = token_server(sasl)
        return replace(door, address=address, port=port, tls=tls)
    return door


DOORS = Endpoints(of=ports, signatures=SIGNS)
