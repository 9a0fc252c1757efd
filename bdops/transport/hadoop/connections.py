"""Open authenticated connections to an instance's RPC and web ports."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Protocol

from bdops.core.model import Instance, Kerberos, Tls
from bdops.core.timeouts import request_timeout
from bdops.plugin.driver import Ticket
from bdops.plugin.endpoints import HTTP_PROBE, Signature
from bdops.transport.dns import resolve_addresses
from bdops.transport.hadoop.http import HttpServer
from bdops.transport.http import Negotiate

if TYPE_CHECKING:
    from bdops.transport.hadoop.rpc import Connection, Login

RPC_SIGN = Signature(system="a Hadoop RPC port", ask=HTTP_PROBE, answer=rb"HTTP request to a Hadoop IPC port")
_JMX = b"GET /jmx?qry=Hadoop:service=*,name=JvmMetrics HTTP/1.0\r\nHost: bdops\r\n\r\n"
_LINES = {"HADOOP_KERBEROS": "security: kerberos", "KERBEROS_NOT_OFFERED": "security: simple"}


class Settings(Protocol):
    """The component settings that a connection needs, besides an instance's `http_port` and `server_name`."""

    @property
    def user(self) -> str: ...
    @property
    def security(self) -> str: ...
    @property
    def kerberos(self) -> Kerberos | None: ...
    @property
    def web_tls(self) -> Tls | None: ...


def web_sign(service: str) -> Signature:
    """Return the signature of the web server of a JMX service, such as `NameNode`."""
    return Signature(system=f"the web server of a {service}", ask=_JMX, answer=f"service={service},".encode())


def describe_login(settings: Settings) -> str:
    """Describe the identity that bdops uses."""
    if settings.security == "simple":
        return f"{settings.user}, simple authentication"
    principal = settings.kerberos.principal if settings.kerberos else None
    return f"{principal or 'the ticket from kinit'}, Kerberos"


def suggest_security_setting(code: str, tls: bool, timeout_s: float) -> str | None:
    """Return the inventory setting that fixes an error about the authentication method."""
    return _LINES.get(code)


def rpc(instance: Instance, port: int, *, timeout_s: float, until: float | None = None) -> Connection:
    """Return a connection to one of an instance's RPC ports. It connects with the first call."""
    from bdops.transport.hadoop.rpc import Connection  # A check of YARN needs no protobuf.

    settings: Settings = instance.settings
    timeout_s = request_timeout(timeout_s)
    login = None if settings.security == "simple" else _login(instance, timeout_s)
    return Connection(instance.host.address, port, user=settings.user, timeout_s=timeout_s, until=until, login=login)


def web(instance: Instance, *, timeout_s: float, until: float | None = None) -> HttpServer:
    """Return a client of an instance's web server."""
    settings: Settings = instance.settings
    timeout_s = request_timeout(timeout_s)
    return HttpServer(
        instance.host.address,
        instance.settings.http_port,
        user=settings.user,
        timeout_s=timeout_s,
        tls=settings.web_tls,
        until=until,
        negotiate=negotiation(settings, partial(principal_host, instance), timeout_s=timeout_s),
    )


def negotiation(settings: Settings, name: Callable[[], str], *, timeout_s: float) -> Negotiate | None:
    """Return the SPNEGO callback.

    It resolves `name` only when a server demands authentication, because DNS may be slow.
    """
    if settings.security == "simple":
        return None
    from bdops.transport.kerberos.login import KerberosLogin

    login = KerberosLogin(settings.kerberos or Kerberos(), timeout_s=timeout_s)
    return lambda: login.negotiate(name())


def kerberos_ticket(settings: Settings, *, timeout_s: float) -> Ticket | None:
    """Return the Kerberos ticket, or None with simple authentication. Raises BdopsError if there is none."""
    if settings.security == "simple":
        return None
    from bdops.transport.kerberos.login import KerberosLogin

    return KerberosLogin(settings.kerberos or Kerberos(), timeout_s=timeout_s).ticket()


def _login(instance: Instance, timeout_s: float) -> Login:
    from bdops.transport.hadoop.sasl import authenticate
    from bdops.transport.kerberos.login import KerberosLogin

    login = KerberosLogin(instance.settings.kerberos or Kerberos(), timeout_s=timeout_s)
    return lambda channel, where, until: authenticate(channel, login, partial(matches_hostname, instance), where, until)


def principal_host(instance: Instance) -> str:
    """Return the host name in the instance's principals."""
    from bdops.transport.kerberos.login import host_name

    return host_name(instance.host.address, instance.settings.server_name, instance.host.name)


def matches_hostname(instance: Instance, claimed: str) -> bool:
    """Return whether the host name that a server claims belongs to the instance."""
    host, configured = instance.host, instance.settings.server_name
    if configured:
        return bool(claimed.lower() == configured.lower())
    if claimed.lower() in (host.address.lower(), host.name.lower()):
        return True
    return bool(resolve_addresses(claimed) & resolve_addresses(host.address))
