"""One blocking connection to one Kafka server, with a deadline on everything and an error that says why.

The message formats are kafka-python's own protocol classes. Its admin client is not used here because it
hides which server answered and why one did not: a wrong password, TLS against plaintext and a stopped
process all end there in one timeout.
"""

from __future__ import annotations

import socket
import ssl
import struct
import threading
import time
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

from kafka.errors import for_code
from kafka.protocol.api_key import ApiKey
from kafka.protocol.metadata import ApiVersionsRequest, MetadataRequest
from kafka.protocol.sasl import SaslAuthenticateRequest, SaslHandshakeRequest

from bdops import __version__
from bdops.checks.engine import NO_SUCH_QUESTION
from bdops.components.kafka.client.properties import security_of
from bdops.components.kafka.facts.versions import METADATA_VERSION, release_of_requests
from bdops.core.units import format_duration, format_size
from bdops.errors import BdopsError, ConfigError, NotAuthorised, OperationFailed, Unreachable
from bdops.transport.http_errors import (
    TLS_NOT_AGREED,
    disagreement_hint,
    unresolved,
    untrusted_code,
    untrusted_hint,
    wants_certificate,
)
from bdops.transport.tls import tls_context

if TYPE_CHECKING:
    from bdops.components.kafka.settings import Sasl, Security

MAX_FRAME_BYTES = 128 * 1024 * 1024
"""The size limit of a response. The metadata of a million partitions take about 50 MiB."""
MAX_FIRST_FRAME_BYTES = 1024 * 1024
"""The size limit of the ApiVersions response. The first four bytes of most other protocols announce more."""
_CHUNK_BYTES = 1024 * 1024

_UNSUPPORTED_VERSION = 35
_UNSUPPORTED_MECHANISM = 33
_ILLEGAL_SASL_STATE = 34
_AUTHORISATION_FAILED = {29, 30, 31, 53, 58, 65}
"""TOPIC_, GROUP_, CLUSTER_, TRANSACTIONAL_ID_, SASL and DELEGATION_TOKEN authorisation errors of the protocol."""


class NothingListens(Unreachable):
    """The host answers and the port is closed: whatever else it does, that server does not serve."""


class NoConnection(Unreachable):
    """The host takes no connection: it is down, or the network between."""


class NoResponse(Unreachable):
    """The server took a request and did not respond before the deadline."""


class Throttled(Unreachable):
    """The broker throttles this client beyond the deadline. The request was not sent."""


class Unsupported(OperationFailed):
    """The server's version has no such request, or not all that this one asks for: it was not sent."""

    default_code = "UNSUPPORTED_BY_SERVER"


@dataclass(frozen=True, slots=True)
class Endpoint:
    """Where a server listens. `name` is the instance's, for messages."""

    name: str
    address: str
    port: int

    def __str__(self) -> str:
        return f"{self.name} at {self.address}:{self.port}"


class Connection:
    """An authenticated connection. One call at a time; threads may share it and then wait for each other.

    After an error the connection is of no use, as an answer may still be on its way: every later call
    raises the same error. So a server that has missed a deadline gets no further request.

    When a response has a throttle time, the next request waits for that long (KIP-219).
    """

    def __init__(self, endpoint: Endpoint, sock: socket.socket, deadline: float) -> None:
        self.endpoint = endpoint
        self._socket = sock
        self._lock = threading.Lock()
        self._broken: BdopsError | None = None
        self._correlation = 0
        self._answered = self._served = False
        self._versions: dict[int, tuple[int, int]] = {}
        self._throttled_until = 0.0
        self.was_throttled = False
        self.metadata_version: int | None = None
        self.metadata_newest: int | None = None
        self._read_versions(deadline)

    def call(
        self, request: Any, *, deadline: float, max_version: int | None = None, min_version: int | None = None
    ) -> Any:
        """Send a request in the newest version that both sides know and return the response.

        `min_version`: the first in which the request means what the caller wants, where a value of a field says so;
        fields that a server is too old for are found out here. `deadline` is of time.monotonic(). Raises Unreachable
        when the server does not answer by then or closes the connection, and Unsupported when it does not know the
        request, or not all of it. Error codes inside the response are the caller's.
        """
        name, where = type(request).__name__.removesuffix("Request"), str(self.endpoint)
        low, high = self._versions.get(request.API_KEY, (1, 0))
        version = min(high, request.max_version, max_version if max_version is not None else high)
        if version < low:
            raise Unsupported(f"{NO_SUCH_QUESTION}{name} in a version that bdops speaks", where=where)
        if min_version is not None and version < min_version:
            raise Unsupported(f"the server is too old: it knows {name} {version}, needed is {min_version}", where=where)
        if lost := lost_field(request, version):
            raise Unsupported(f"the server is too old: its {name} (version {version}) has no {lost}", where=where)
        return self._exchange(request, version, deadline)

    def knows(self, request: type, version: int = 0) -> bool:
        """Whether the server takes such requests in this version or a newer one."""
        return bool(self._versions.get(request.API_KEY, (0, -1))[1] >= version)  # type: ignore[attr-defined]

    @property
    def requests(self) -> frozenset[int]:
        """The keys of all requests that the server takes."""
        return frozenset(self._versions)

    @property
    def by_zookeeper(self) -> bool:
        """Whether the server is a broker whose controller ZooKeeper elects.

        Only such a one takes LeaderAndIsr (`"listeners": ["zkBroker"]` in Kafka's schema of that message).
        """
        return ApiKey.LeaderAndIsr in self._versions

    @property
    def release(self) -> str | None:
        """The Kafka release of a broker, by the requests that it takes; controllers take too few to tell."""
        return release_of_requests(self._versions) if self.knows(MetadataRequest) else None

    @property
    def certificate(self) -> tuple[datetime | None, datetime | None]:
        """From when and until when the server's TLS certificate is valid; None where none is checked."""
        told = self._socket.getpeercert() if isinstance(self._socket, ssl.SSLSocket) else None
        return _time_of(told, "notBefore"), _time_of(told, "notAfter")

    def close(self) -> None:
        self._socket.close()

    def offered_mechanisms(self, deadline: float) -> tuple[str, ...]:
        """The mechanisms of SASL that the listener takes; none where it wants no login. The server then hangs up."""
        answer = self.call(SaslHandshakeRequest(mechanism="none of them"), deadline=deadline)
        return () if answer.error_code == _ILLEGAL_SASL_STATE else tuple(answer.mechanisms)

    def authenticate(self, sasl: Sasl, protocol: str, deadline: float) -> None:
        """Prove who we are. Raises NotAuthorised with what the server said, ConfigError when no password is set."""
        from bdops.components.kafka.client.sasl import mechanism

        where = str(self.endpoint)
        handshake = self.call(SaslHandshakeRequest(mechanism=sasl.mechanism), deadline=deadline)
        if handshake.error_code == _UNSUPPORTED_MECHANISM:
            raise NotAuthorised(
                f"the server does not take SASL {sasl.mechanism}; it offers {', '.join(handshake.mechanisms)}",
                where=where,
                hint="set security.sasl.mechanism in the inventory",
            )
        if handshake.error_code == _ILLEGAL_SASL_STATE:
            raise NotAuthorised(
                "this listener does not ask for SASL", where=where, hint="set security.protocol without SASL_"
            )
        raise_for(handshake.error_code, None, f"SASL handshake with {self.endpoint}")
        client = mechanism(sasl, protocol, self.endpoint.address, deadline=deadline)
        while not client.is_done():
            answer = self.call(SaslAuthenticateRequest(auth_bytes=client.auth_bytes()), deadline=deadline)
            if answer.error_code:
                raise refusal(sasl, answer.error_message or for_code(answer.error_code).__name__, where)
            try:
                client.receive(answer.auth_bytes or b"")
            except (ValueError, KeyError) as e:
                raise NotAuthorised(f"the server's part of {sasl.mechanism} is wrong: {e}", where=where) from None

    def _read_versions(self, deadline: float) -> None:
        version = ApiVersionsRequest.max_version
        response = self._exchange(_api_versions_request(), version, deadline)
        if response.error_code == _UNSUPPORTED_VERSION:
            known = {a.api_key: a.max_version for a in response.api_keys}
            version = min(version, known.get(ApiVersionsRequest.API_KEY, 0))
            response = self._exchange(_api_versions_request(), version, deadline)
        raise_for(response.error_code, None, f"ApiVersions of {self.endpoint}")
        self._versions = {a.api_key: (a.min_version, a.max_version) for a in response.api_keys}
        # Since Kafka 3.3; before, and with ZooKeeper, there is no such feature in force.
        in_force = {f.name: f.max_version_level for f in response.finalized_features or ()}
        known = {f.name: f.max_version for f in response.supported_features or ()}
        self.metadata_version, self.metadata_newest = in_force.get(METADATA_VERSION), known.get(METADATA_VERSION)

    def _exchange(self, request: Any, version: int, deadline: float) -> Any:
        if not self._lock.acquire(timeout=max(0.0, deadline - time.monotonic())):
            raise NoResponse("connected, but no answer to an earlier request", where=str(self.endpoint))
        try:
            if self._broken:
                raise self._broken
            self._wait_out_throttle(deadline)
            try:
                response = self._exchange_once(request, version, deadline)
            except BdopsError as e:
                self._broken = e
                raise
            self._note_throttle(response)
            return response
        finally:
            self._lock.release()

    def _note_throttle(self, response: Any) -> None:
        throttle_ms = getattr(response, "throttle_time_ms", 0)
        if throttle_ms > 0:
            self.was_throttled = True
            self._throttled_until = time.monotonic() + throttle_ms / 1000

    def _wait_out_throttle(self, deadline: float) -> None:
        """Sleep while the broker throttles this client. Raises Throttled if that outlasts the deadline."""
        wait_s = self._throttled_until - time.monotonic()
        if wait_s <= 0:
            return
        if self._throttled_until >= deadline:
            raise Throttled(
                f"the broker throttles this client for another {format_duration(wait_s)}, so the request was not sent",
                where=str(self.endpoint),
                hint="Raise --timeout, or the request quota (request_percentage) of this user",
            )
        time.sleep(wait_s)

    def _exchange_once(self, request: Any, version: int, deadline: float) -> Any:
        self._correlation += 1
        request.API_VERSION = version
        request.with_header(correlation_id=self._correlation, client_id=f"bdops-{__version__}")
        try:
            self._socket.settimeout(_remaining(deadline))
            self._socket.sendall(request.encode(version=version, header=True, framed=True))
            frame = self._frame(deadline)
        except TimeoutError:
            asked = type(request).__name__.removesuffix("Request")
            raise NoResponse(f"connected, but no answer to {asked}", where=str(self.endpoint)) from None
        except (ssl.SSLEOFError, ConnectionError) as e:
            raise self._closed_by_peer(e.strerror) from None
        except ssl.SSLError as e:
            raise _tls_error(e, self.endpoint) from None
        except OSError as e:
            raise Unreachable(f"the connection broke: {e.strerror or e}", where=str(self.endpoint)) from None
        return self._decoded(request, version, frame)

    def _decoded(self, request: Any, version: int, frame: bytes) -> Any:
        response_type = request.header.get_response_class()
        if len(frame) < 4 or struct.unpack_from(">i", frame)[0] != self._correlation:
            raise _not_kafka(self.endpoint, frame[:12])
        try:
            response = response_type.decode(frame, version=version, header=True)
        except Exception as e:
            # The decoder meets whatever bytes the server sent: any error of it means that they are not the protocol.
            raise Unreachable(
                f"cannot decode the answer to {type(request).__name__}: {type(e).__name__}", where=str(self.endpoint)
            ) from None
        self._answered = True
        # Versions and mechanisms are told to everybody.
        self._served = self._served or request.API_KEY not in (ApiKey.ApiVersions, ApiKey.SaslHandshake)
        return response

    def _frame(self, deadline: float) -> bytes:
        head = self._receive(4, deadline)
        (size,) = struct.unpack(">i", head)
        if head[:2] == b"\x15\x03" and not self._answered:
            raise Unreachable(
                "the server speaks TLS here and was addressed in plaintext",
                where=str(self.endpoint),
                hint="set security.protocol to SSL or SASL_SSL in the inventory",
                code=TLS_NOT_AGREED,
            )
        if size <= 0 or (size > MAX_FIRST_FRAME_BYTES and not self._answered):
            raise _not_kafka(self.endpoint, head)
        if size > MAX_FRAME_BYTES:
            raise Unreachable(
                f"the response of {format_size(size)} exceeds the limit of {format_size(MAX_FRAME_BYTES)}",
                where=str(self.endpoint),
            )
        return self._receive(size, deadline)

    def _receive(self, size: int, deadline: float) -> bytes:
        """Read so many bytes. Memory is used for what arrives, not for what the server announces."""
        chunks = []
        while size:
            self._socket.settimeout(_remaining(deadline))
            chunk = self._socket.recv(min(size, _CHUNK_BYTES))
            if not chunk:
                raise self._closed_by_peer()
            chunks.append(chunk)
            size -= len(chunk)
        return b"".join(chunks)

    def _closed_by_peer(self, broke: str | None = None) -> BdopsError:
        """`broke`: what the system says, where the connection was not closed in order."""
        if isinstance(self._socket, ssl.SSLSocket) and not self._answered:
            # With TLS 1.3 a client takes the handshake for done before the server has looked at its certificate, and
            # what the server says of that may be lost with the connection.
            return NotAuthorised(
                "the server closed the connection right after the TLS handshake: it wants a client certificate, or "
                "another one",
                where=str(self.endpoint),
                hint="set security.cert and security.key",
            )
        if broke:
            return Unreachable(f"the connection broke: {broke}", where=str(self.endpoint))
        if self._served:
            return Unreachable("the server closed the connection", where=str(self.endpoint))
        if self._answered:
            message = "the server closed the connection, as a listener that asks for SASL does to a client without"
        else:
            message = (
                "the server closed the connection without an answer, as a TLS listener does to plaintext, and a Kafka "
                "before 0.10 to whoever is newer"
            )
        return Unreachable(message, where=str(self.endpoint), hint="check security.protocol and the port")


def connect(endpoint: Endpoint, security: Security, *, deadline: float) -> Connection:
    """Connect, over TLS and with SASL as `security` says, and learn what the server speaks.

    `deadline` is of time.monotonic(). Raises Unreachable, NotAuthorised or ConfigError.
    """
    said = security_of(security)
    try:
        return _connect(endpoint, said, deadline)
    except BdopsError as e:
        if said is not security and e.hint and (isinstance(e, ConfigError) or "security." in e.hint):
            e.hint += f". These settings are in {security.client_properties}"
        raise


def _connect(endpoint: Endpoint, security: Security, deadline: float) -> Connection:
    started = time.monotonic()
    try:
        sock = socket.create_connection((endpoint.address, endpoint.port), timeout=_remaining(deadline))
    except TimeoutError:
        waited = format_duration(time.monotonic() - started)
        raise NoConnection(f"no connection within {waited}", where=str(endpoint)) from None
    except socket.gaierror as e:
        why, code = unresolved(endpoint.address, e.strerror or str(e))
        raise NoConnection(why, where=str(endpoint), code=code) from None
    except OSError as e:
        kind = NothingListens if isinstance(e, ConnectionRefusedError) else NoConnection
        raise kind(f"cannot connect: {e.strerror or e}", where=str(endpoint)) from None
    try:
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if security.protocol.endswith("SSL"):
            sock = _over_tls(sock, endpoint, security, deadline)
        connection = Connection(endpoint, sock, deadline)
        if security.protocol.startswith("SASL"):
            connection.authenticate(security.sasl, security.protocol, deadline)
        return connection
    except BaseException:
        sock.close()
        raise


def lost_field(message: Any, version: int) -> str | None:
    """A field with a value that this version of a message cannot carry, and that may not be left out.

    The encoder drops such a field without a word, and the server then answers another question. Kafka's schemas say
    which may be left out (`ignorable`), and its own client refuses the others too (UnsupportedVersionException).
    """
    return _lost_field([message], message.fields, version)


def _lost_field(entries: Collection[Any], fields: Mapping[str, Any], version: int) -> str | None:
    """Inspect all entries of one type together. An entry that occurs many times is inspected once."""
    for name, field in fields.items():
        if not field.for_version_q(version):
            if not field._ignorable and any(getattr(entry, name) != field.default for entry in entries):
                return name
        elif field.is_struct_array():
            children = {id(child): child for entry in entries for child in getattr(entry, name) or ()}
            if lost := _lost_field(children.values(), field.fields, version):
                return f"{name}.{lost}"
    return None


def raise_for(error_code: int, message: str | None, what: str, *, needs: str | None = None) -> None:
    """Turn an error code of the protocol into an error of ours; 0 passes. `needs`: the ACL that it takes."""
    if not error_code:
        return
    name, code = for_code(error_code).__name__, f"KAFKA_{error_code}"
    if error_code in _AUTHORISATION_FAILED:
        # What the server says of it is its own view of the request, objects of Java and all.
        raise lacking(f"{what}: {name}", needs, code=code)
    raise OperationFailed(f"{what}: {name}{f': {message}' if message else ''}", code=code)


def lacking(text: str, needs: str | None, *, code: str | None = None) -> NotAuthorised:
    """The error of a user who may not do this, with the ACL that would let them."""
    return NotAuthorised(
        f"{text}; the user lacks {needs}" if needs else text,
        hint="docs/security.md has the ACLs that each command needs",
        code=code,
    )


def _over_tls(sock: socket.socket, endpoint: Endpoint, security: Security, deadline: float) -> ssl.SSLSocket:
    context = tls_context(security, where=endpoint.name)
    sock.settimeout(_remaining(deadline))
    try:
        return context.wrap_socket(sock, server_hostname=endpoint.address)
    except TimeoutError:
        raise NoResponse("connected, but no answer to the TLS handshake", where=str(endpoint)) from None
    except ssl.SSLError as e:
        raise _tls_error(e, endpoint) from None
    except OSError as e:
        raise Unreachable(f"the TLS handshake broke: {e.strerror or e}", where=str(endpoint)) from None


def _time_of(certificate: Any, key: str) -> datetime | None:
    return datetime.fromtimestamp(ssl.cert_time_to_seconds(certificate[key]), UTC) if certificate else None


def _tls_error(error: ssl.SSLError, endpoint: Endpoint) -> BdopsError:
    reason = (error.reason or str(error)).lower().replace("_", " ")
    if isinstance(error, ssl.SSLCertVerificationError):
        return Unreachable(
            f"the server's certificate is not accepted: {error.verify_message}",
            where=str(endpoint),
            hint=untrusted_hint(error.verify_message, "security"),
            code=untrusted_code(error.verify_message),
        )
    if wants_certificate(reason):
        return NotAuthorised(
            f"the server wants a client certificate that it trusts ({reason})",
            where=str(endpoint),
            hint="set security.cert and security.key, or renew that certificate",
        )
    if hint := disagreement_hint(reason):
        return Unreachable(
            f"the server and we have no TLS in common ({reason})", where=str(endpoint), hint=hint, code=TLS_NOT_AGREED
        )
    return Unreachable(
        f"the TLS handshake failed ({reason})" + ("" if "alert" in reason else ": a plaintext listener does that"),
        where=str(endpoint),
        hint="check security.protocol and the port",
    )


def refusal(sasl: Sasl, said: str, where: str) -> NotAuthorised:
    """The error that a login is which the server refuses, with what it said. Pure."""
    from bdops.components.kafka.client.sasl import refusal_hint

    who = f"user {sasl.user!r}" if sasl.user else "our login"
    return NotAuthorised(f"{who} was refused: {said}", where=where, hint=refusal_hint(sasl, said))


def _not_kafka(endpoint: Endpoint, head: bytes) -> Unreachable:
    return Unreachable(
        f"what answers does not speak the Kafka protocol (it begins {head!r})",
        where=str(endpoint),
        hint="check the port in the inventory",
    )


def _api_versions_request() -> Any:
    return ApiVersionsRequest(client_software_name="bdops", client_software_version=__version__)


def _remaining(deadline: float) -> float:
    """Seconds left; raises TimeoutError when there are none."""
    left = deadline - time.monotonic()
    if left <= 0:
        raise TimeoutError
    return left
