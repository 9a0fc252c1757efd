"""A blocking connection to one Kafka server, with deadlines and specific errors.

Messages use kafka-python's protocol classes. Its admin client is not used, because it hides which server failed and
why: a wrong password, a TLS mismatch and a stopped process all end in the same timeout.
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
from bdops.components.kafka.client.properties import effective_security
from bdops.components.kafka.facts.versions import METADATA_VERSION, release_of_requests
from bdops.core.units import format_duration, format_size
from bdops.errors import BdopsError, NotAuthorised, OperationFailed, Unreachable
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


class ConnectionRefused(Unreachable):
    """The host is up and the port is closed, so the server is certainly not serving."""


class NoConnection(Unreachable):
    """The host or the network is down."""


class NoResponse(Unreachable):
    """The server took a request and did not respond before the deadline."""


class Throttled(Unreachable):
    """The broker throttles this client beyond the deadline. The request was not sent."""


class Unsupported(OperationFailed):
    """The server is too old for this request or one of its fields. The request was not sent."""

    default_code = "UNSUPPORTED_BY_SERVER"


@dataclass(frozen=True, slots=True)
class Endpoint:
    """A server's address. `name` is the instance name, for messages."""

    name: str
    address: str
    port: int

    def __str__(self) -> str:
        return f"{self.name} at {self.address}:{self.port}"


class Connection:
    """An authenticated connection. Threads may share it, and their calls are serialized.

    After an error, every later call raises the same error, because a late response may still arrive. A server that has
    missed a deadline therefore gets no further request. A throttle time in a response delays the next request
    (KIP-219).
    """

    def __init__(self, endpoint: Endpoint, sock: socket.socket, deadline: float) -> None:
        self.endpoint = endpoint
        self._socket = sock
        self._lock = threading.Lock()
        self._broken: BdopsError | None = None
        self._correlation = 0
        self._has_responded = self._is_authenticated = False
        self._versions: dict[int, tuple[int, int]] = {}
        self._throttled_until = 0.0
        self.was_throttled = False
        self.metadata_version: int | None = None
        self.metadata_newest: int | None = None
        self.supported_features: Mapping[str, int] = {}
        self._read_versions(deadline)

    def call(
        self, request: Any, *, deadline: float, max_version: int | None = None, min_version: int | None = None
    ) -> Any:
        """Send a request in the newest version that both sides support, and return the response.

        Set `min_version` if the meaning of a field's value depends on the version. `deadline` is a time.monotonic()
        value. Raises Unreachable on a timeout or a closed connection, and Unsupported if the server is too old. The
        caller handles error codes in the response.
        """
        name, where = type(request).__name__.removesuffix("Request"), str(self.endpoint)
        low, high = self._versions.get(request.API_KEY, (1, 0))
        version = min(high, request.max_version, max_version if max_version is not None else high)
        if version < low:
            raise Unsupported(f"the server supports no version of {name} that bdops uses", where=where)
        if min_version is not None and version < min_version:
            raise Unsupported(
                f"the server is too old: it supports {name} version {version}, and {min_version} is required",
                where=where,
            )
        if unsupported := unsupported_field(request, version):
            raise Unsupported(
                f"the server is too old: its {name} (version {version}) has no {unsupported}", where=where
            )
        return self._exchange(request, version, deadline)

    def supports(self, request: type, version: int = 0) -> bool:
        """Return whether the server supports this request in this version or a newer one."""
        return bool(self._versions.get(request.API_KEY, (0, -1))[1] >= version)  # type: ignore[attr-defined]

    @property
    def requests(self) -> frozenset[int]:
        """The API keys that the server supports."""
        return frozenset(self._versions)

    @property
    def by_zookeeper(self) -> bool:
        """Whether the server is a broker in ZooKeeper mode. Only those support LeaderAndIsr."""
        return ApiKey.LeaderAndIsr in self._versions

    @property
    def release(self) -> str | None:
        """The broker's Kafka release, inferred from its API versions. Controllers support too few requests for this."""
        return release_of_requests(self._versions) if self.supports(MetadataRequest) else None

    @property
    def certificate(self) -> tuple[datetime | None, datetime | None]:
        """The validity period of the server's TLS certificate, if it was verified."""
        peer = self._socket.getpeercert() if isinstance(self._socket, ssl.SSLSocket) else None
        return _certificate_time(peer, "notBefore"), _certificate_time(peer, "notAfter")

    def close(self) -> None:
        self._socket.close()

    def offered_mechanisms(self, deadline: float) -> tuple[str, ...]:
        """Return the listener's SASL mechanisms, which are empty without SASL. The server then disconnects."""
        response = self.call(SaslHandshakeRequest(mechanism="none of them"), deadline=deadline)
        return () if response.error_code == _ILLEGAL_SASL_STATE else tuple(response.mechanisms)

    def authenticate(self, sasl: Sasl, protocol: str, deadline: float) -> None:
        """Authenticate with SASL. Raises NotAuthorised with the server's message, or ConfigError without a password."""
        from bdops.components.kafka.client.sasl import mechanism

        where = str(self.endpoint)
        handshake = self.call(SaslHandshakeRequest(mechanism=sasl.mechanism), deadline=deadline)
        if handshake.error_code == _UNSUPPORTED_MECHANISM:
            raise NotAuthorised(
                f"the server does not support SASL {sasl.mechanism}; it offers {', '.join(handshake.mechanisms)}",
                where=where,
                hint="Set security.sasl.mechanism in the inventory.",
            )
        if handshake.error_code == _ILLEGAL_SASL_STATE:
            raise NotAuthorised(
                "this listener does not use SASL", where=where, hint="Remove the SASL_ prefix from security.protocol."
            )
        raise_for(handshake.error_code, None, f"SASL handshake with {self.endpoint}")
        client = mechanism(sasl, protocol, self.endpoint.address, deadline=deadline)
        while not client.is_done():
            response = self.call(SaslAuthenticateRequest(auth_bytes=client.auth_bytes()), deadline=deadline)
            if response.error_code:
                raise authentication_error(
                    sasl, response.error_message or for_code(response.error_code).__name__, where
                )
            try:
                client.receive(response.auth_bytes or b"")
            except (ValueError, KeyError) as e:
                raise NotAuthorised(f"the server's {sasl.mechanism} response is invalid: {e}", where=where) from None

    def _read_versions(self, deadline: float) -> None:
        version = ApiVersionsRequest.max_version
        response = self._exchange(_api_versions_request(), version, deadline)
        if response.error_code == _UNSUPPORTED_VERSION:
            known = {a.api_key: a.max_version for a in response.api_keys}
            version = min(version, known.get(ApiVersionsRequest.API_KEY, 0))
            response = self._exchange(_api_versions_request(), version, deadline)
        raise_for(response.error_code, None, f"ApiVersions of {self.endpoint}")
        self._versions = {a.api_key: (a.min_version, a.max_version) for a in response.api_keys}
        # Only KRaft clusters since Kafka 3.3 report this feature.
        finalized = {f.name: f.max_version_level for f in response.finalized_features or ()}
        known = self.supported_features = {f.name: f.max_version for f in response.supported_features or ()}
        self.metadata_version, self.metadata_newest = finalized.get(METADATA_VERSION), known.get(METADATA_VERSION)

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
            frame = self._read_frame(deadline)
        except TimeoutError:
            name = type(request).__name__.removesuffix("Request")
            raise NoResponse(f"connected, but no answer to {name}", where=str(self.endpoint)) from None
        except (ssl.SSLEOFError, ConnectionError) as e:
            raise self._closed_by_peer(e.strerror) from None
        except ssl.SSLError as e:
            raise _tls_error(e, self.endpoint) from None
        except OSError as e:
            raise Unreachable(f"the connection broke: {e.strerror or e}", where=str(self.endpoint)) from None
        return self._decode(request, version, frame)

    def _decode(self, request: Any, version: int, frame: bytes) -> Any:
        response_type = request.header.get_response_class()
        if len(frame) < 4 or struct.unpack_from(">i", frame)[0] != self._correlation:
            raise _not_kafka(self.endpoint, frame[:12])
        try:
            response = response_type.decode(frame, version=version, header=True)
        except Exception as e:
            # The decoder can fail in many ways on arbitrary bytes.
            raise Unreachable(
                f"cannot decode the response to {type(request).__name__}: {type(e).__name__}", where=str(self.endpoint)
            ) from None
        self._has_responded = True
        # These two requests need no authentication.
        self._is_authenticated = self._is_authenticated or request.API_KEY not in (
            ApiKey.ApiVersions,
            ApiKey.SaslHandshake,
        )
        return response

    def _read_frame(self, deadline: float) -> bytes:
        head = self._receive(4, deadline)
        (size,) = struct.unpack(">i", head)
        if head[:2] == b"\x15\x03" and not self._has_responded:
            raise Unreachable(
                "the listener uses TLS, but bdops connected in plaintext",
                where=str(self.endpoint),
                hint="Set security.protocol to SSL or SASL_SSL in the inventory.",
                code=TLS_NOT_AGREED,
            )
        if size <= 0 or (size > MAX_FIRST_FRAME_BYTES and not self._has_responded):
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

    def _closed_by_peer(self, os_error: str | None = None) -> BdopsError:
        """Explain a closed connection. `os_error` is set if it was reset."""
        if isinstance(self._socket, ssl.SSLSocket) and not self._has_responded:
            # With TLS 1.3 the client finishes the handshake before the server checks its certificate, and the server's
            # alert may be lost.
            return NotAuthorised(
                "the server closed the connection after the TLS handshake: it requires a trusted client certificate",
                where=str(self.endpoint),
                hint="Set security.cert and security.key.",
            )
        if os_error:
            return Unreachable(f"the connection broke: {os_error}", where=str(self.endpoint))
        if self._is_authenticated:
            return Unreachable("the server closed the connection", where=str(self.endpoint))
        if self._has_responded:
            message = "the server closed the connection; the listener probably requires SASL"
        else:
            message = (
                "the server closed the connection without a response; it may require TLS, or be older than Kafka 0.10"
            )
        return Unreachable(message, where=str(self.endpoint), hint="Check security.protocol and the port.")


def connect(endpoint: Endpoint, security: Security, *, deadline: float) -> Connection:
    """Connect with the configured TLS and SASL, and read the server's API versions.

    `deadline` is a time.monotonic() value. Raises Unreachable, NotAuthorised or ConfigError.
    """
    effective = effective_security(security)
    try:
        return _connect(endpoint, effective, deadline)
    except BdopsError as e:
        if effective is not security and e.hint:
            e.hint = f"{e.hint.removesuffix('.')}. The security settings are in {security.client_properties}"
        raise


def _connect(endpoint: Endpoint, security: Security, deadline: float) -> Connection:
    started = time.monotonic()
    try:
        sock = socket.create_connection((endpoint.address, endpoint.port), timeout=_remaining(deadline))
    except TimeoutError:
        waited = format_duration(time.monotonic() - started)
        raise NoConnection(f"no connection within {waited}", where=str(endpoint)) from None
    except socket.gaierror as e:
        reason, code = unresolved(endpoint.address, e.strerror or str(e))
        raise NoConnection(reason, where=str(endpoint), code=code) from None
    except OSError as e:
        kind = ConnectionRefused if isinstance(e, ConnectionRefusedError) else NoConnection
        raise kind(f"cannot connect: {e.strerror or e}", where=str(endpoint)) from None
    try:
        sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if security.protocol.endswith("SSL"):
            sock = _start_tls(sock, endpoint, security, deadline)
        connection = Connection(endpoint, sock, deadline)
        if security.protocol.startswith("SASL"):
            connection.authenticate(security.sasl, security.protocol, deadline)
        return connection
    except BaseException:
        sock.close()
        raise


def unsupported_field(message: Any, version: int) -> str | None:
    """Return a field that is set, but that this message version can neither carry nor ignore.

    The encoder would drop it silently, which changes the meaning of the request. Kafka's own client rejects such
    requests too (UnsupportedVersionException).
    """
    return _unsupported_field([message], message.fields, version)


def _unsupported_field(entries: Collection[Any], fields: Mapping[str, Any], version: int) -> str | None:
    """Inspect all entries of one type together. An entry that occurs many times is inspected once."""
    for name, field in fields.items():
        if not field.for_version_q(version):
            if not field._ignorable and any(getattr(entry, name) != field.default for entry in entries):
                return name
        elif field.is_struct_array():
            children = {id(child): child for entry in entries for child in getattr(entry, name) or ()}
            if unsupported := _unsupported_field(children.values(), field.fields, version):
                return f"{name}.{unsupported}"
    return None


def raise_for(error_code: int, message: str | None, action: str, *, needs: str | None = None) -> None:
    """Raise the bdops error for a protocol error code other than 0. `needs` names the required ACL."""
    if not error_code:
        return
    name, code = for_code(error_code).__name__, f"KAFKA_{error_code}"
    if error_code in _AUTHORISATION_FAILED:
        # The server's message is only a dump of Java objects.
        raise missing_acl_error(f"{action}: {name}", needs, code=code)
    raise OperationFailed(f"{action}: {name}{f': {message}' if message else ''}", code=code)


def missing_acl_error(text: str, needs: str | None, *, code: str | None = None) -> NotAuthorised:
    """Return an authorization error that names the required ACL."""
    return NotAuthorised(
        f"{text}; the user lacks {needs}" if needs else text,
        hint="See docs/security.md for the ACLs that each command needs.",
        code=code,
    )


def _start_tls(sock: socket.socket, endpoint: Endpoint, security: Security, deadline: float) -> ssl.SSLSocket:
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


def _certificate_time(certificate: Any, key: str) -> datetime | None:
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
            f"the server requires a trusted client certificate ({reason})",
            where=str(endpoint),
            hint="Set security.cert and security.key, or renew that certificate.",
        )
    if hint := disagreement_hint(reason):
        return Unreachable(
            f"the server and bdops have no TLS version or cipher in common ({reason})",
            where=str(endpoint),
            hint=hint,
            code=TLS_NOT_AGREED,
        )
    return Unreachable(
        f"the TLS handshake failed ({reason})" + ("" if "alert" in reason else "; the listener may use plaintext"),
        where=str(endpoint),
        hint="Check security.protocol and the port.",
    )


def authentication_error(sasl: Sasl, message: str, where: str) -> NotAuthorised:
    """Return the error for rejected credentials."""
    from bdops.components.kafka.client.sasl import rejection_hint

    user = f"user {sasl.user!r}" if sasl.user else "the credentials"
    return NotAuthorised(
        f"authentication failed for {user}: {message}", where=where, hint=rejection_hint(sasl, message)
    )


def _not_kafka(endpoint: Endpoint, head: bytes) -> Unreachable:
    return Unreachable(
        f"the server does not use the Kafka protocol (its response begins with {head!r})",
        where=str(endpoint),
        hint="Check the port in the inventory.",
    )


def _api_versions_request() -> Any:
    return ApiVersionsRequest(client_software_name="bdops", client_software_version=__version__)


def _remaining(deadline: float) -> float:
    """Return the seconds until the deadline. Raises TimeoutError if it has passed."""
    left = deadline - time.monotonic()
    if left <= 0:
        raise TimeoutError
    return left
