"""Four-letter commands: one request to the client port and one response, after which the server disconnects.

Since 3.5.3 only whitelisted commands are allowed, by default just `srvr`.
"""

from __future__ import annotations

import socket
import ssl
import time

from bdops.components.zk.client.wire import connect, describe_io_error
from bdops.core.units import format_duration, format_size
from bdops.errors import BdopsError, NotAuthorised, Unreachable

MAX_ANSWER_BYTES = 64 << 20
"""`cons` takes about 300 bytes for each client."""

NOT_SERVING = "not currently serving requests"
_NOT_WHITELISTED = "is not executed because it is not in the whitelist"
# How the responses to mntr, srvr and conf begin.
_BEGINNINGS = (b"zk_", b"Zookeeper version", b"clientPort")
# The time reserved to test whether an unresponsive server expects TLS.
_PROBE_S = 0.2
_TOO_MANY = "This machine may have reached `maxClientCnxns` (60 by default). See the server's log."
_TLS_ALERT_OR_HANDSHAKE = (b"\x15\x03", b"\x16\x03")


def send_command(word: str, address: tuple[str, int], *, timeout_s: float, tls: ssl.SSLContext | None = None) -> str:
    """Send one command, and return the response.

    Raises NotAuthorised (ZK_WORD_NOT_WHITELISTED) if the command is not allowed, and Unreachable for any other failure.
    """
    where = f"{address[0]}:{address[1]}"
    deadline = time.monotonic() + timeout_s
    response = bytearray()
    with connect(address, timeout_s=timeout_s, tls=tls) as connection:
        try:
            connection.sendall(word.encode("ascii"))
            _receive(connection, response, deadline - min(_PROBE_S, timeout_s / 4))
        except TimeoutError as e:
            if tls is None and not response and _wants_tls(connection, deadline):
                raise _tls_error(where) from None
            if response.startswith(_BEGINNINGS):
                raise Unreachable(
                    f"its response to {word} was cut off: {len(response)} bytes came within "
                    f"{format_duration(timeout_s)}",
                    where=where,
                    hint="The server or network is slow, or the server has just stopped. Try a longer --timeout.",
                    code="ZK_SILENT",
                ) from None
            if response:
                raise _garbage(word, response, where) from None
            raise describe_io_error(e, where=where, asked=f"the {word} command", timeout_s=timeout_s) from None
        except OSError as e:
            raise describe_io_error(
                e, where=where, asked=f"the {word} command", timeout_s=timeout_s, hint=_TOO_MANY
            ) from None
    if len(response) > MAX_ANSWER_BYTES:
        raise Unreachable(
            f"the response to {word} is larger than {format_size(MAX_ANSWER_BYTES)}", where=where, code="ZK_GARBAGE"
        )
    return _text_of(word, bytes(response), where, tls=tls is not None)


def _receive(connection: socket.socket, response: bytearray, deadline: float) -> None:
    """Append to the response until the server closes the connection. Raises TimeoutError at the deadline."""
    while len(response) <= MAX_ANSWER_BYTES:
        left_s = deadline - time.monotonic()
        if left_s <= 0:
            raise TimeoutError
        connection.settimeout(left_s)
        if not (chunk := connection.recv(65536)):
            break
        response += chunk


def _wants_tls(connection: socket.socket, deadline: float) -> bool:
    """Return whether the server is waiting for a TLS record header, which is one byte longer than a command.

    After a few more bytes, a TLS server sends an alert or disconnects. A hung server stays silent.
    """
    response = bytearray()
    try:
        connection.sendall(b"\r\n\r\n")
        _receive(connection, response, deadline)
    except ConnectionError:
        return True
    except OSError:
        return False
    return not response or response.startswith(_TLS_ALERT_OR_HANDSHAKE)


def _tls_error(where: str) -> BdopsError:
    return Unreachable(
        "the client port uses TLS", where=where, hint="Set `tls` in the inventory's zk settings.", code="ZK_TLS"
    )


def _text_of(word: str, response: bytes, where: str, *, tls: bool) -> str:
    if not tls and response.startswith(_TLS_ALERT_OR_HANDSHAKE):
        raise _tls_error(where)
    if not response:
        raise _empty_response_error(word, where, tls)
    try:
        text = response.decode()
    except UnicodeDecodeError:
        raise _garbage(word, response, where) from None
    if _NOT_WHITELISTED in text:
        raise NotAuthorised(
            f"the four-letter command {word} is not in the whitelist",
            where=where,
            hint=f"Add {word} to 4lw.commands.whitelist in zoo.cfg, or enable the AdminServer.",
            code="ZK_WORD_NOT_WHITELISTED",
        )
    return text


def _empty_response_error(word: str, where: str, tls: bool) -> BdopsError:
    tls_cause = "require a client certificate" if tls else "use TLS"
    return Unreachable(
        f"the connection was closed without a response to {word}",
        where=where,
        hint=f"The port may {tls_cause}, or this machine may have reached maxClientCnxns. See the server's log.",
        code="ZK_CLOSED",
    )


def expect(response: str, marker: str, *, word: str, where: str) -> str:
    """Return the response if it contains `marker`. Otherwise raise Unreachable (ZK_NOT_SERVING or ZK_GARBAGE)."""
    if NOT_SERVING in response:
        raise Unreachable("it is running, but has not joined a quorum yet", where=where, code="ZK_NOT_SERVING")
    if marker not in response:
        raise _garbage(word, response.encode(), where)
    return response


def _garbage(word: str, response: bytes | bytearray, where: str) -> BdopsError:
    return Unreachable(
        f"the response to {word} is not from ZooKeeper: {bytes(response[:40])!r}",
        where=where,
        hint="Check that this is the client port of a ZooKeeper server.",
        code="ZK_GARBAGE",
    )
