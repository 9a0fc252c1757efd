"""How an instance's RPC and web ports are reached, and who we are there."""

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
    """What is needed of a component's settings, beside `http_port` and `server_name` of an instance's."""

    @property
    def user(self) -> str: ...
    @property
    def security(self) -> str: ...
    @property
    def kerberos(self) -> Kerberos | None: ...
    @property
    def web_tls(self) -> Tls | None: ...


def web_sign(service: str) -> Signature:
    """How the web server of a `NameNode`, or another service as its beans name it, is known."""
    return Signature(system=f"the web server of a {service}", ask=_JMX, answer=f"service={service},".encode())


def describe_login(s: Settings) -> str:
    """Who bdops is there, for people."""
    if s.security == "simple":
        return f"{s.user}, not proved"
    return f"{s.kerberos.principal if s.kerberos and s.kerberos.principal else 'whoever ran kinit'} by Kerberos"


def suggest_security_setting(code: str, tls: bool, timeout_s: float) -> str | None:
    """What the inventory must say where a server takes another login: `Door.mend`."""
    return _LINES.get(code)


def rpc(instance: Instance, port: int, *, timeout_s: float, until: float | None = None) -> Connection:
    """A connection to one of an instance's RPC ports, which is made with the first call."""
    from bdops.transport.hadoop.rpc import Connection  # A check of YARN needs no protobuf.

    s: Settings = instance.settings
    timeout_s = request_timeout(timeout_s)
    login = None if s.security == "simple" else _login(instance, timeout_s)
    return Connection(instance.host.address, port, user=s.user, timeout_s=timeout_s, until=until, login=login)


def web(instance: Instance, *, timeout_s: float, until: float | None = None) -> HttpServer:
    """An instance's web server."""
    s: Settings = instance.settings
    timeout_s = request_timeout(timeout_s)
    return HttpServer(
        instance.host.address,
        instance.settings.http_port,
        user=s.user,
        timeout_s=timeout_s,
        tls=s.web_tls,
        until=until,
        negotiate=negotiation(s, partial(principal_host, instance), timeout_s=timeout_s),
    )


def negotiation(s: Settings, name: Callable[[], str], *, timeout_s: float) -> Negotiate | None:
    """What proves to a web server who we are, where it asks. Only then is the `name` looked up: DNS may be slow."""
    if s.security == "simple":
        return None
    from bdops.transport.kerberos.login import KerberosLogin

    own = KerberosLogin(s.kerberos or Kerberos(), timeout_s=timeout_s)
    return lambda: own.negotiate(name())


def kerberos_ticket(s: Settings, *, timeout_s: float) -> Ticket | None:
    """What ends by itself of that which proves who we are. Raises BdopsError when there is no ticket."""
    if s.security == "simple":
        return None
    from bdops.transport.kerberos.login import KerberosLogin

    return KerberosLogin(s.kerberos or Kerberos(), timeout_s=timeout_s).ticket()


def _login(instance: Instance, timeout_s: float) -> Login:
    from bdops.transport.hadoop.sasl import logged_in
    from bdops.transport.kerberos.login import KerberosLogin

    own = KerberosLogin(instance.settings.kerberos or Kerberos(), timeout_s=timeout_s)
    return lambda channel, where, until: logged_in(channel, own, partial(matches_hostname, instance), where, until)


def principal_host(instance: Instance) -> str:
    """The host's name in its servers' principals."""
    from bdops.transport.kerberos.login import host_name

    return host_name(instance.host.address, instance.settings.server_name, instance.host.name)


def matches_hostname(instance: Instance, said: str) -> bool:
    """Whether a server that says it is on this host can be the instance's."""
    host, told = instance.host, instance.settings.server_name
    if told:
        return bool(said.lower() == told.lower())
    if said.lower() in (host.address.lower(), host.name.lower()):
        return True
    return bool(resolve_addresses(said) & resolve_addresses(host.address))
