"""Detects the protocol of a port that did not understand bdops. It sends no password or ticket.

Hive's servers do not report a wrong authentication mode: they close the connection, or wait for more data.
"""

from __future__ import annotations

import socket
import struct
import time
from contextlib import suppress

from bdops.components.hive.settings import METASTORE, Settings
from bdops.core.model import Instance
from bdops.errors import Unreachable
from bdops.transport.tls import tls_context

CODE = "HIVE_OTHER_PROTOCOL"
HINT = "see `port`, `auth`, `http_path` and `tls` of Hive in the inventory"
THRIFT = b"\x80\x01"
"""The first bytes of every message in Thrift's binary protocol."""
NO_SUCH_CALL = THRIFT + b"\0\x01" + struct.pack(">I", 5) + b"bdops" + bytes(5)
NO_SUCH_LOGIN = struct.pack(">BI", 1, 5) + b"BDOPS"
"""An invalid SASL mechanism. With a real one, the server would log a failed login."""
TLS_ALERT = b"\x15\x03"
REFUSALS = (b"\x03\0\0", b"\x04\0\0")
"""The first bytes of a SASL rejection."""
PROTOCOL_HINTS = {
    "tls": "it speaks TLS: set `tls`",
    "http": "it speaks HTTP: set `http_path` (most often cliservice), or is this its web port?",
    "nosasl": "it takes no login: set `auth: nosasl`",
    "sasl": "it wants a login: set `auth` to `plain` or `kerberos`",
    "plain": "it wants a name and a password: set `auth: plain`",
    "kerberos": "it wants Kerberos: set `auth: kerberos`",
}


def expected(instance: Instance) -> str:
    """Return the protocol that the inventory declares for the port, as a key of PROTOCOL_HINTS."""
    settings: Settings = instance.settings
    if METASTORE in instance.roles:
        return "kerberos" if settings.auth == "kerberos" else "nosasl"
    return "http" if settings.http_path else settings.auth


def mismatch(instance: Instance, timeout_s: float, *, dropped: bool = False) -> Unreachable | None:
    """Return an error if the port's protocol differs from the inventory, or None if it matches or is unknown.

    `dropped` means that the server closed the connection at our login. If it answers another login, it is not down.
    """
    spoken = _detect_protocol(instance, time.monotonic() + timeout_s)
    wanted = expected(instance)
    if spoken == "sasl" and wanted in ("plain", "kerberos"):
        text = f"it answers, and closes the connection at our login (`auth: {wanted}`): its log says why"
        return Unreachable(text, where=_where(instance), hint=HINT, code=CODE) if dropped else None
    if spoken is None or spoken == wanted:
        return None
    return other_than_expected(instance, "kerberos" if spoken == "sasl" and METASTORE in instance.roles else spoken)


def other_than_expected(instance: Instance, spoken: str) -> Unreachable:
    text = PROTOCOL_HINTS[spoken]
    if spoken == "http" and METASTORE in instance.roles:
        text = "it speaks HTTP, which bdops does not support for a metastore"
    elif expected(instance) == "http" and spoken != "tls":
        text += ", and `http_path: null`"
    return Unreachable(
        f"it answers, but not as the inventory says; {text}", where=_where(instance), hint=HINT, code=CODE
    )


def _where(instance: Instance) -> str:
    return f"{instance.host.address}:{instance.settings.port}"


def _detect_protocol(instance: Instance, until: float) -> str | None:
    # Send the call first: a server without SASL would read the start of a login as the size of a long message.
    answer = _answer(instance, NO_SUCH_CALL, until)
    for start, spoken in ((THRIFT, "nosasl"), (b"HTTP/", "http"), (TLS_ALERT, "tls")):
        if answer.startswith(start):
            return spoken
    return "sasl" if _answer(instance, NO_SUCH_LOGIN, until).startswith(REFUSALS) else None


def _answer(instance: Instance, question: bytes, until: float) -> bytes:
    """Return the first bytes of the response, or none if the server closes the connection or stays silent."""
    settings: Settings = instance.settings
    address = instance.host.address
    if (left_s := until - time.monotonic()) <= 0:
        return b""
    with suppress(OSError), socket.create_connection((address, settings.port), left_s) as plain:
        context = tls_context(settings.tls, where=address) if settings.tls else None
        with context.wrap_socket(plain, server_hostname=address) if context else plain as line:
            line.sendall(question)
            return line.recv(256)
    return b""
