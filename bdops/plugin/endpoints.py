"""A server's endpoints: the ports that bdops connects to, how to recognize them, and the result of a probe."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from bdops.core.model import Instance, Tls

HTTP_PROBE = b"GET / HTTP/1.0\r\nHost: bdops\r\n\r\n"
"""This request identifies most ports. Many that do not speak HTTP also respond to it."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Signature:
    """Identifies the service on a port, whatever the inventory says it is.

    `ask` is sent, and the regular expression `answer` is searched in the first bytes of the response. `system` names
    the service for people, and is what `Endpoint.system` refers to.
    """

    system: str
    ask: bytes
    answer: bytes

    def is_in(self, answer: bytes) -> bool:
        return re.search(self.answer, answer, re.DOTALL) is not None


def http_signature(system: str, path: str, pattern: bytes) -> Signature:
    """Return the signature of a web server whose response for `path` contains `pattern`."""
    return Signature(system=system, ask=HTTP_PROBE.replace(b"/", path.encode(), 1), answer=pattern)


@dataclass(frozen=True, slots=True, kw_only=True)
class Endpoint:
    """One port of a server, and how bdops connects to it."""

    name: str
    probe: Callable[[float], str] | None = None
    """Connects as the other commands do, within the timeout, and describes the server in a few words.

    Raises BdopsError. Without a probe, it is enough that something listens.
    """
    address: str | None = None
    """None if only a library or a jump host needs to resolve it."""
    port: int | None = None
    system: str | None = None
    """The `Signature.system` that the port must have."""
    is_http: bool = False
    """Whether the port speaks HTTP. A web server without a known signature may then be the right one."""
    login: str | None = None
    """The identity that bdops uses, for display."""
    tls: Tls | None = None
    """The inventory's TLS settings, or None for plain text."""
    port_key: str = "port"
    """The inventory key of the port."""
    usual_ports: Sequence[int] = ()
    """Other ports on which this service often listens."""
    with_tls: str = "tls: {}"
    """The inventory line to suggest if the port uses TLS."""
    without_tls: str = "tls: null"
    """The inventory line to suggest if it does not."""
    suggest_fix: Callable[[str, bool, float], str | None] | None = None
    """Returns an inventory line, or None, if the right service rejects bdops.

    The arguments are the error code, whether the port uses TLS, and a timeout.
    """
    disable_setting: str | None = None
    """The inventory line that disables an optional endpoint."""
    shared: bool = False
    """Whether all servers share this endpoint, as they do a KDC."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Endpoints:
    """The endpoints of a component's servers, and the signatures of all its ports."""

    of: Callable[[Instance], Sequence[Endpoint]]
    signatures: Sequence[Signature] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Certificate:
    """The certificate that a server presents.

    `names` are the names that it is valid for. `trusted` is None if the inventory disables verification, and `problem`
    says why it is not trusted.
    """

    names: tuple[str, ...] = ()
    until: datetime | None = None
    issuer: str | None = None
    trusted: bool | None = None
    problem: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ProbeResult:
    """The result of probing one endpoint. The field names are JSON keys; `door` is the endpoint's name."""

    subject: str
    """For example `prod/kafka`, or `prod/host` for SSH."""
    server: str
    """The host and, if it has a name, the process: `node1/datanode`. Empty for a shared endpoint."""
    door: str
    address: str | None = None
    port: int | None = None
    state: Literal["open", "shut", "none"] = "shut"
    """`open` is reachable and `shut` is not. `none` means that the inventory disables the endpoint."""
    resolves_to: tuple[str, ...] = ()
    """The IP addresses of the host name."""
    listens: bool | None = None
    """None means unknown."""
    speaks: str | None = None
    """The service that responds on a failed endpoint, if it is known."""
    login: str | None = None
    said: str = ""
    """The server's description, or the error."""
    certificate: Certificate | None = None
    change: str | None = None
    """The inventory line that would fix the failure."""
    hint: str | None = None
    """What to do if no such line is known."""
    code: str | None = None
    """The error code."""
    other_service: str | None = None
    """The service that listens on the port, if it is not the expected one."""

    @property
    def name(self) -> str:
        """Return the selector: `prod/kafka/node1`, `prod/node1` for SSH, or `prod/kafka` for a shared endpoint."""
        subject = self.subject.removesuffix("/host")
        return f"{subject}/{self.server}" if self.server else subject
