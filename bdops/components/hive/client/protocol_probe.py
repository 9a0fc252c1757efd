"""Finds out what a port speaks that has not understood bdops. No password and no ticket is sent for that.

Hive's servers do not tell a client that it has the wrong kind of login: they close the connection, or wait for more.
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
"""How each message of Thrift's binary protocol begins."""
NO_SUCH_CALL = THRIFT + b"\0\x01" + struct.pack(">I", 5) + b"bdops" + bytes(5)
NO_SUCH_LOGIN = struct.pack(">BI", 1, 5) + b"BDOPS"
"""Not the start of a real one: the server would log that a password or a ticket was wrong."""
TLS_ALERT = b"\x15\x03"
REFUSALS = (b"\x03\0\0", b"\x04\0\0")
"""How a refusal of SASL begins."""
SAID = {
    "tls": "it speaks TLS: set `tls`",
    "http": "it speaks HTTP: set `http_path` (most often cliservice), or is this its web port?",
    "nosasl": "it takes no login: set `auth: nosasl`",
    "sasl": "it wants a login: set `auth` to `plain` or `kerberos`",
    "plain": "it wants a name and a password: set `auth: plain`",
    "kerberos": "it wants Kerberos: set `auth: kerberos`",
}


def expected(instance: Instance) -> str:
    """What the inventory says that the port speaks, as a key of SAID."""
    settings: Settings = instance.settings
    if METASTORE in instance.roles:
        return "kerberos" if settings.auth == "kerberos" else "nosasl"
    return "http" if settings.http_path else settings.auth


def mismatch(instance: Instance, timeout_s: float, *, dropped: bool = False) -> Unreachable | None:
    """The error where the port answers in another way than the inventory says. None: it agrees, or does not tell.

    `dropped`: it has closed the connection at our login. One that answers another login is not down for that.
    """
    spoken = _spoken(instance, time.monotonic() + timeout_s)
    wanted = expected(instance)
    if spoken == "sasl" and wanted in ("plain", "kerberos"):
        said = f"it answers, and closes the connection at our login (`auth: {wanted}`): its log says why"
        return Unreachable(said, where=_where(instance), hint=HINT, code=CODE) if dropped else None
    if spoken is None or spoken == wanted:
        return None
    return other_than_expected(instance, "kerberos" if spoken == "sasl" and METASTORE in instance.roles else spoken)


def other_than_expected(instance: Instance, spoken: str) -> Unreachable:
    said = SAID[spoken]
    if spoken == "http" and METASTORE in instance.roles:
        said = "it speaks HTTP, which bdops does not to a metastore"
    elif expected(instance) == "http" and spoken != "tls":
        said += ", and `http_path: null`"
    return Unreachable(
        f"it answers, but not as the inventory says; {said}", where=_where(instance), hint=HINT, code=CODE
    )


def _where(instance: Instance) -> str:
    return f"{instance.host.address}:{instance.settings.port}"


def _spoken(instance: Instance, until: float) -> str | None:
    # The call first: a server without SASL would take the start of a login for the size of a long message.
    answer = _answer(instance, NO_SUCH_CALL, until)
    for start, spoken in ((THRIFT, "nosasl"), (b"HTTP/", "http"), (TLS_ALERT, "tls")):
        if answer.startswith(start):
            return spoken
    return "sasl" if _answer(instance, NO_SUCH_LOGIN, until).startswith(REFUSALS) else None


def _answer(instance: Instance, question: bytes, until: float) -> bytes:
    """The first bytes that come back; none where the server closes the connection, or is silent."""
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
