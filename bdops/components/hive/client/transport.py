"""Thrift transports for Hive's servers: a socket with TLS and SASL, or HTTP."""

from __future__ import annotations

import math
import socket
import ssl
import struct
import time
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from importlib.util import find_spec
from io import BytesIO
from typing import TypeVar

from bdops.components.hive.client import protocol_probe
from bdops.components.hive.settings import METASTORE, Settings
from bdops.core.extras import install_hint
from bdops.core.model import Instance, Kerberos
from bdops.core.units import format_size
from bdops.errors import BdopsError, ConfigError, NotAuthorised, Unreachable
from bdops.transport.failover import Failover
from bdops.transport.http import CHALLENGE, Http, Negotiate
from bdops.transport.http_errors import (
    HttpFailed,
    NoConnection,
    TimedOut,
    TlsFailed,
    body_excerpt,
    no_answer,
    no_connection,
)
from bdops.transport.kerberos.login import SERVER_REJECTED_HINT, KerberosLogin, host_name, host_names
from bdops.transport.sasl import AUTHENTICATION, INTEGRITY, PRIVACY, Gssapi, Mechanism
from bdops.transport.secrets import reveal
from bdops.transport.tls import tls_context

T = TypeVar("T")

EXTRA = {"impala": "impyla", "thriftpy2": "thriftpy2", "sqlglot": "sqlglot", "selectolax": "selectolax"}
"""The modules of the `hive` extra, and their package names."""
START, OK, COMPLETE = 1, 2, 5
"""SASL message types (Thrift's "thrift-sasl-spec.txt"). 3 and 4 are rejections."""
LARGEST_LOGIN_BYTES = 1 << 20
LARGEST_BYTES = 256 << 20
"""The size limit for one response. A million partition names take about a fifth of it."""
CHUNK_BYTES = 1 << 16
OUR_LOGIN = "see `auth`, `user`, `password` and `kerberos` of Hive in the inventory"
BUSY = "HIVE_SERVER_BUSY"
"""The error code for a server that answers, but would keep a statement waiting."""
FIRST_TRY_S = 10.0
PROBE_SHARE = 0.25
"""The share of the timeout for probing a port's protocol, and the silence at login after which that is done."""
_FAILOVER = Failover()
"""Shared by the whole process, because a job connects several times for each partition."""


def require_extra() -> None:
    """Raise ConfigError if the libraries for Hive are not installed."""
    missing = [package for module, package in EXTRA.items() if find_spec(module) is None]
    if missing:
        raise ConfigError(
            f"Hive needs libraries that are not installed: {', '.join(missing)}",
            hint=install_hint("hive"),
            code="HIVE_EXTRA_MISSING",
        )


def first_that_answers(
    instances: Sequence[Instance], connect: Callable[[Instance, float], T], what: str, timeout_s: float
) -> T:
    """Return the result of `connect(instance, seconds)` for the first server that answers.

    A hung server gets the full `timeout_s` only if no other one answers, and later calls try it last. Raises
    ConfigError or Unreachable.
    """
    if not instances:
        raise ConfigError(f"no {what} is selected, or the inventory has none", hint="bdops inventory show")
    errors: dict[str, BdopsError] = {}
    named = {instance.name: instance for instance in instances}
    *others, last = (named[name] for name in _FAILOVER.order(named))
    tries = deque([*((other, min(FIRST_TRY_S, timeout_s)) for other in others), (last, timeout_s)])
    while tries:
        (instance, seconds), began = tries.popleft(), time.monotonic()
        try:
            with _FAILOVER.trying(instance.name):
                return connect(instance, seconds)
        except Unreachable as e:
            errors[instance.name] = e
            if seconds < timeout_s and time.monotonic() - began > seconds / 2:
                tries.append((instance, timeout_s))
    text = "; ".join(f"{name}: {e.message}" for name, e in errors.items())
    does = "is free" if any(e.code == BUSY for e in errors.values()) else "answers"
    raise Unreachable(f"no {what} {does}: {text}", hint=errors[instances[0].name].hint or "bdops hive check")


class AnswerTooLarge(Unreachable):
    """A server's answer exceeds the size limit, or announces that it will."""

    def __init__(self, where: str) -> None:
        super().__init__(
            f"the answer is larger than {format_size(LARGEST_BYTES)}", where=where, hint=protocol_probe.HINT
        )


class Wire:
    """A transport that suits both Thrift libraries. Use it inside `calling`, which applies the limits of one call."""

    def __init__(self, instance: Instance, timeout_s: float) -> None:
        self.where = f"{instance.host.address}:{instance.settings.port}"
        self.timeout_s = timeout_s
        self._in, self._out = BytesIO(), bytearray()
        self._instance, self._understood = instance, False
        self._until = 0.0
        self.received_bytes = self._bytes_before_call = 0

    def set_timeout(self, timeout_s: float) -> None:
        self.timeout_s = timeout_s

    def write(self, data: bytes) -> None:
        self._out += data

    def flush(self) -> None:
        message, self._out = bytes(self._out), bytearray()
        self._send(message)

    def read(self, size: int) -> bytes:
        """Read between one and `size` bytes."""
        self._require_room(size)
        while size and not (data := self._in.read(size)):
            self._in = BytesIO(self._more())
        self.received_bytes += len(data) if size else 0
        return data if size else b""

    def _require_room(self, size: int) -> None:
        if not 0 <= size <= LARGEST_BYTES - (self.received_bytes - self._bytes_before_call):
            raise AnswerTooLarge(self.where)

    def readAll(self, size: int) -> bytes:
        data = bytearray()
        while len(data) < size:
            data += self.read(size - len(data))
        return bytes(data)

    @contextmanager
    def calling(self, call: str) -> Iterator[None]:
        """Time one call, and convert socket errors.

        These close the transport, because a late response would be misread.
        """
        self._until, self._bytes_before_call = time.monotonic() + self.timeout_s, self.received_bytes
        try:
            yield
        except (AnswerTooLarge, MemoryError):  # thriftpy2 allocates the length that a string announces.
            self.close()
            raise AnswerTooLarge(self.where) from None
        except (OSError, EOFError) as e:
            self.close()
            if self._understood and isinstance(e, ConnectionError):
                hint = (
                    "It had answered before, so it may have exited, or a proxy closed the connection. Run `bdops "
                    "hive check`."
                )
                raise Unreachable(f"the server closed the connection at {call}", where=self.where, hint=hint) from e
            raise self._explained(no_answer(e, call, where=self.where, timeout_s=self.timeout_s)) from None
        except BaseException as e:
            if not isinstance(e, Exception):
                self.close()
            raise

    def _explained(self, error: BdopsError) -> BdopsError:
        """Check whether a failed first exchange means that the port speaks another protocol."""
        if self._understood or isinstance(error, NoConnection | TimedOut | TlsFailed | NotAuthorised):
            return error
        return protocol_probe.mismatch(self._instance, self.timeout_s * PROBE_SHARE, dropped=True) or error

    def _mismatch(self) -> Unreachable | None:
        return protocol_probe.mismatch(self._instance, self.timeout_s * PROBE_SHARE)

    def close(self) -> None:
        raise NotImplementedError

    def _send(self, message: bytes) -> None:
        raise NotImplementedError

    def _more(self) -> bytes:
        raise NotImplementedError


class _SocketWire(Wire):
    def __init__(self, instance: Instance, timeout_s: float) -> None:
        super().__init__(instance, timeout_s)
        settings: Settings = instance.settings
        login = _mechanism(instance, timeout_s)
        context: ssl.SSLContext | None = tls_context(settings.tls, where=self.where) if settings.tls else None
        self._framed = login is not None
        self._seal = login[1] if login and isinstance(login[1], Gssapi) else None
        try:
            self._socket = socket.create_connection((instance.host.address, settings.port), timeout_s)
        except OSError as e:
            raise no_connection(e, where=self.where, timeout_s=timeout_s) from None
        try:
            with self.calling("the login"):
                if context:
                    self._socket = context.wrap_socket(self._socket, server_hostname=instance.host.address)
                if login:
                    self._log_in(*login)
        except BdopsError:
            self.close()
            raise

    def close(self) -> None:
        self._socket.close()

    def _log_in(self, name: bytes, mechanism: Mechanism) -> None:
        self._socket.sendall(struct.pack(">BI", START, len(name)) + name)
        status = OK
        while status != COMPLETE:
            text = mechanism.auth_bytes()
            self._socket.sendall(struct.pack(">BI", OK, len(text)) + text)
            start = b"" if self._understood else self._first_byte()
            status, size = struct.unpack(">BI", start + self._exactly(5 - len(start)))
            if not START < status <= COMPLETE or size > LARGEST_LOGIN_BYTES:
                raise self._strange("the answer to the login is not SASL")
            answer, self._understood = self._exactly(size), True
            try:
                if status not in (OK, COMPLETE):
                    raise ValueError(answer.decode(errors="replace"))
                mechanism.receive(answer)
            except ValueError as e:
                raise self._refusal(str(e)) from None

    def _first_byte(self) -> bytes:
        """Read the first byte. A server without SASL mistakes a login for a long message, and stays silent."""
        with suppress(TimeoutError):
            return self._some(1, at_most_s=self.timeout_s * PROBE_SHARE)
        if other := self._mismatch():
            raise other
        return self._some(1)

    def _strange(self, what: str) -> Unreachable:
        return self._mismatch() or Unreachable(
            what, where=self.where, hint=protocol_probe.HINT, code=protocol_probe.CODE
        )

    def _refusal(self, text: str) -> BdopsError:
        if "Unsupported mechanism" in text:
            return protocol_probe.other_than_expected(self._instance, "plain" if self._seal else "kerberos")
        if self._seal:
            hint = (
                f"Check that `kerberos_service` and `server_name` match its principal. Otherwise {SERVER_REJECTED_HINT}"
            )
            return NotAuthorised(f"it rejects our Kerberos ticket: {text}", where=self.where, hint=hint)
        user = self._instance.settings.user
        return NotAuthorised(f"the login of {user} failed: {text}", where=self.where, hint=OUR_LOGIN)

    def _send(self, message: bytes) -> None:
        if self._seal:
            message = self._seal.sealed(message)
        self._socket.settimeout(self.timeout_s)
        self._socket.sendall(struct.pack(">I", len(message)) + message if self._framed else message)

    def _more(self) -> bytes:
        if not self._framed:
            data = self._some(CHUNK_BYTES)
            if not self._understood and data[0] != protocol_probe.THRIFT[0]:
                raise self._strange("the answer is not Thrift")
            self._understood = True
            return data
        (size,) = struct.unpack(">I", self._exactly(4))
        self._require_room(size)
        frame = self._exactly(size)
        return self._seal.opened(frame) if self._seal else frame

    def _some(self, size: int, at_most_s: float = math.inf) -> bytes:
        if (left_s := min(at_most_s, self._until - time.monotonic())) <= 0:
            raise TimeoutError
        self._socket.settimeout(left_s)
        if data := self._socket.recv(min(size, CHUNK_BYTES)):
            return data
        raise ConnectionResetError

    def _exactly(self, size: int) -> bytes:
        data = bytearray()
        while len(data) < size:
            data += self._some(size - len(data))
        return bytes(data)


class _HttpWire(Wire):
    def __init__(self, instance: Instance, timeout_s: float) -> None:
        from base64 import b64encode

        super().__init__(instance, timeout_s)
        settings: Settings = instance.settings
        self._cookie: dict[str, str] = {}
        self._path = "/" + (settings.http_path or "").lstrip("/")
        name = "Basic " + b64encode(f"{settings.user}:{_password(settings)}".encode()).decode()
        negotiate = negotiation(instance, timeout_s) if settings.auth == "kerberos" else None
        self._http = Http(
            instance.host.address,
            settings.port,
            timeout_s=timeout_s,
            tls=settings.tls,
            login=lambda address: negotiate()[0] if negotiate else name,
        )

    def close(self) -> None:
        self._http.close()

    def set_timeout(self, timeout_s: float) -> None:
        self.timeout_s = self._http.timeout_s = timeout_s

    def _send(self, message: bytes) -> None:
        headers = {"Content-Type": "application/x-thrift", "X-XSRF-HEADER": "true", "X-CSRF-TOKEN": "true"}
        try:
            answer = self._http.ask(self._path, method="POST", body=message, headers=headers | self._cookie)
        except HttpFailed as e:
            raise self._explained(e) from None
        if answer.status == 401:
            raise self._refusal(answer.headers.get(CHALLENGE, ""), body_excerpt(answer.body))
        if not self._understood and (
            answer.status in (404, 405) or (answer.status < 400 and answer.body[:2] != protocol_probe.THRIFT)
        ):
            text = f"it speaks HTTP, and has no Thrift at {self._path}: see `http_path`, or is this its web port?"
            raise Unreachable(text, where=self.where, hint=protocol_probe.HINT, code=protocol_probe.CODE)
        self._in, self._understood = BytesIO(answer.expect().body), True
        # Without its cookie, the server would query LDAP on every call.
        if cookies := [cookie.partition(";")[0] for cookie in answer.headers.getlist("Set-Cookie")]:
            self._cookie = {"Cookie": "; ".join(cookies)}

    def _refusal(self, challenge: str, text: str) -> NotAuthorised:
        settings: Settings = self._instance.settings
        if settings.auth == "kerberos":
            what = "it rejects our Kerberos ticket, or requires a password"
        elif "Negotiate" in challenge or "Not a valid authentication method" in text:
            what = "it takes no password: if it wants Kerberos, set `auth: kerberos`"
        else:
            what = f"the login of {settings.user} failed"
        return NotAuthorised(f"{what} (HTTP 401{f': {text}' if text else ''})", where=self.where, hint=OUR_LOGIN)

    def _more(self) -> bytes:
        raise EOFError


class _Plain:
    """The SASL PLAIN mechanism (RFC 4616)."""

    def __init__(self, user: str, password: str) -> None:
        self._said = f"\0{user}\0{password}".encode()

    def auth_bytes(self) -> bytes:
        return self._said

    def receive(self, answer: bytes, /) -> None:
        return

    def is_done(self) -> bool:
        return True


def wire_to(instance: Instance, timeout_s: float) -> Wire:
    """Connect and log in. `timeout_s` applies to each call. Raises Unreachable, NotAuthorised or ConfigError."""
    require_extra()
    by_http = instance.settings.http_path and METASTORE not in instance.roles
    return _HttpWire(instance, timeout_s) if by_http else _SocketWire(instance, timeout_s)


def negotiation(instance: Instance, timeout_s: float) -> Negotiate | None:
    """Return a function that creates the SPNEGO header, or None without Kerberos."""
    settings: Settings = instance.settings
    if not settings.has_kerberos:
        return None
    login = KerberosLogin(settings.kerberos or Kerberos(), timeout_s=timeout_s)
    return lambda: login.negotiate(host_name(instance.host.address, settings.server_name, instance.host.name))


def _password(settings: Settings) -> str:
    # HiveServer2 rejects an empty password even if it checks none.
    return reveal(settings.password) if settings.password else "none"


def _mechanism(instance: Instance, timeout_s: float) -> tuple[bytes, Mechanism] | None:
    settings: Settings = instance.settings
    if settings.auth == "kerberos":
        login = KerberosLogin(settings.kerberos or Kerberos(), timeout_s=timeout_s)
        names = host_names(instance.host.address, settings.server_name, instance.host.name)
        return b"GSSAPI", Gssapi(login, settings.kerberos_service, names, (PRIVACY, INTEGRITY, AUTHENTICATION))
    if settings.auth == "nosasl" or METASTORE in instance.roles:
        return None
    return b"PLAIN", _Plain(settings.user, _password(settings))
