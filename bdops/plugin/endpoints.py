"""The doors of a server: the ports through which bdops goes in, what it must find there, and what it found."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Literal

from bdops.core.model import Instance, Tls

HTTP_PROBE = b"GET / HTTP/1.0\r\nHost: bdops\r\n\r\n"
"""What most ports are known by: many that speak no HTTP have an answer to it all the same."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Signature:
    """How a port is known, whatever the inventory takes it for.

    `answer` is a regular expression, found in the first bytes that come back when `ask` is sent. `system` is for
    people, and what a `Door` names: "this is SYSTEM".
    """

    system: str
    ask: bytes
    answer: bytes

    def is_in(self, answer: bytes) -> bool:
        return re.search(self.answer, answer, re.DOTALL) is not None


@dataclass(frozen=True, slots=True, kw_only=True)
class Endpoint:
    """One port of a server, and how bdops goes in there."""

    name: str
    probe: Callable[[float], str] | None = None
    """Goes in as the other commands do, within so many seconds, and returns what is there in a few words. Raises
    BdopsError. None: it is enough that something listens."""
    address: str | None = None
    """None where this machine need not know it: only a library does, or a jump host."""
    port: int | None = None
    system: str | None = None
    """Of the `Sign` that the port must have."""
    is_http: bool = False
    """Whether HTTP is spoken there: a web server that shows no sign may then be the right one."""
    login: str | None = None
    """Who bdops is there, for people."""
    tls: Tls | None = None
    """As the inventory has it; None: plain text."""
    port_key: str = "port"
    """The setting that has the port."""
    usual_ports: Sequence[int] = ()
    """Where else such a port often is."""
    with_tls: str = "tls: {}"
    """The inventory's line for a port that speaks TLS."""
    without_tls: str = "tls: null"
    """And for one that does not."""
    suggest_fix: Callable[[str, bool, float], str | None] | None = None
    """The line for a port of the right system that does not let us in: by the error's code, and by whether the port
    speaks TLS, within so many seconds. None: it knows of no such line."""
    disable_setting: str | None = None
    """The line where there is none on purpose."""
    shared: bool = False
    """One for all servers, such as a KDC."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Endpoints:
    """The doors of a component's servers, and the signs of all of its ports."""

    of: Callable[[Instance], Sequence[Endpoint]]
    signatures: Sequence[Signature] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Certificate:
    """What a server shows of itself over TLS. `trusted` is None where the inventory has it not checked.

    `names` are those that it is good for, `issuer` who signed it; `problem` says why it is not trusted.
    """

    names: tuple[str, ...] = ()
    until: datetime | None = None
    issuer: str | None = None
    trusted: bool | None = None
    problem: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class ProbeResult:
    """What came of one door."""

    subject: str
    """`prod/kafka`; for SSH `prod/host`."""
    server: str
    """The host, with the process where that has a name: `node1/datanode`. Nothing for a door that all share."""
    door: str
    address: str | None = None
    port: int | None = None
    state: Literal["open", "shut", "none"] = "shut"
    """`none`: the inventory says that there is no such door."""
    resolves_to: tuple[str, ...] = ()
    """The addresses that the name leads to."""
    listens: bool | None = None
    """None where that was not found out."""
    speaks: str | None = None
    """What answers at a door that is shut, as far as it is known."""
    login: str | None = None
    said: str = ""
    """What is there, or why we are not in: the server's words, where it has some."""
    certificate: Certificate | None = None
    change: str | None = None
    """The line of the inventory to change."""
    hint: str | None = None
    """What to do where no such line is known."""
    code: str | None = None
    """Of the error."""

    @property
    def name(self) -> str:
        """As a selector has it: `prod/kafka/node1`, `prod/node1` for SSH, `prod/kafka` for what its servers share."""
        subject = self.subject.removesuffix("/host")
        return f"{subject}/{self.server}" if self.server else subject
