"""A Hadoop RPC connection, which sends one protobuf request and receives one response per call.

The wire format is Hadoop IPC version 9 (org.apache.hadoop.ipc.Client, `RpcHeader.proto`): a seven-byte preamble and a
connection context, then calls as length-prefixed frames of varint-delimited messages. With SIMPLE authentication the
user name is only stated. `sasl` implements Kerberos.
"""

from __future__ import annotations

import os
import socket
import threading
import time
import typing
from collections.abc import Callable
from dataclasses import dataclass
from io import BytesIO
from typing import TypeVar

from google.protobuf.message import DecodeError, Message

from bdops.core.timeouts import request_timeout
from bdops.core.units import format_duration
from bdops.errors import BdopsError, NotAuthorised, Unreachable
from bdops.transport.hadoop.proto import ipc_pb2 as ipc
from bdops.transport.hadoop.wire import LARGEST_RESPONSE_BYTES, foreign_protocol, frame, length_of, take
from bdops.transport.http_errors import unresolved

M = TypeVar("M", bound=Message)

PREAMBLE = b"hrpc" + bytes([9, 0, 0])
"""The preamble is the magic, IPC version 9, service class 0, and authentication protocol NONE (SIMPLE)."""
CONTEXT_CALL_ID = -3
SASL_CALL_ID = 2**32 - 33
"""This is -33 as an unsigned number. A response with this ID is a SASL message."""
CLOSED = "the server closed the connection without a response (it stopped, or the port speaks TLS or another protocol)"
IDLE_LIMIT_S = 5.0
"""A connection is reopened after this idle time, before the server closes it (ipc.client.connection.maxidletime)."""


class Channel(typing.Protocol):
    """The part of a socket that a connection uses."""

    def sendall(self, data: bytes, /) -> None: ...
    def recv(self, size: int, /) -> bytes: ...
    def settimeout(self, seconds: float, /) -> None: ...
    def close(self) -> None: ...


Login = Callable[[Channel, str, float], Channel]
"""A function that authenticates a new channel, given the server's address and a monotonic deadline.

It returns the channel to use from then on.
"""


@dataclass(frozen=True, slots=True)
class Protocol:
    """A Java interface that a server offers over RPC."""

    name: str
    version: int = 1


META = Protocol("org.apache.hadoop.ipc.ProtocolMetaInfoPB")


class NotListening(Unreachable):
    """The host refused the connection, so the server is not running."""


class RemoteError(BdopsError):
    """An exception that the server threw.

    `exception` is its Java class, and `message` has the first line of its text.
    """

    default_code = "HADOOP_REMOTE_ERROR"

    def __init__(self, exception: str, text: str, *, where: str) -> None:
        self.exception = exception
        self.text = text
        first = text.strip().splitlines()[0] if text.strip() else "no message"
        super().__init__(f"{exception.rpartition('.')[2]}: {first}", where=where)

    @property
    def is_standby(self) -> bool:
        """Return whether the server rejected the call because it is not active, or not ready yet."""
        return self.exception.endswith((".StandbyException", ".RetriableException", ".ObserverRetryOnActiveException"))

    @property
    def is_unknown_method(self) -> bool:
        """Return whether the server's version lacks the call."""
        return self.exception.endswith(".RpcNoSuchMethodException")


class Connection:
    """A thread-safe connection to one server. It opens with the first call, and reopens after a failure or idle time.

    `timeout_s` is the default limit of a call, including connecting. No call continues after the monotonic time
    `until`. `login` authenticates each new connection; without it, `user` is only stated.
    """

    def __init__(
        self,
        address: str,
        port: int,
        *,
        user: str,
        timeout_s: float,
        until: float | None = None,
        login: Login | None = None,
    ) -> None:
        self.where = f"{address}:{port}"
        self._target = (address, port)
        self._user = user
        self._login = login
        self._timeout_s = timeout_s
        self._until = until
        self._socket: Channel | None = None
        self._client_id = os.urandom(16)
        self._calls = 0
        self._used_at = 0.0
        self._lock = threading.Lock()

    def __enter__(self) -> Connection:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        if self._socket is not None:
            self._socket.close()
            self._socket = None

    def call(
        self,
        protocol: Protocol,
        method: str,
        request: Message,
        answer: type[M],
        *,
        timeout_s: float | None = None,
        about: Protocol | None = None,
        max_bytes: int = LARGEST_RESPONSE_BYTES,
    ) -> M:
        """Call one method and return its response. `about` is the connection's protocol, if that differs.

        Raises Unreachable when the server cannot be reached, times out or does not speak Hadoop RPC (NotListening if
        the connection is refused). Raises NotAuthorised when it requires Kerberos or denies the user, and RemoteError
        for other exceptions.
        """
        limit_s = self._timeout_s if timeout_s is None else request_timeout(timeout_s)
        if self._until is not None:
            limit_s = max(0.0, min(limit_s, self._until - time.monotonic()))
        deadline = time.monotonic() + limit_s
        with self._lock:
            try:
                try:
                    self._open(about or protocol, deadline)
                    self._send(protocol, method, request)
                except (ConnectionResetError, BrokenPipeError):
                    # A server that rejects the client sends the reason and closes, perhaps mid-request. Read that.
                    if self._socket is None:
                        raise
                return self._receive(self._calls - 1, answer, deadline, max_bytes)
            except TimeoutError:
                self.close()
                raise Unreachable(
                    f"no response to {method} within {format_duration(limit_s)}", where=self.where
                ) from None
            except (ConnectionResetError, BrokenPipeError):
                self.close()
                raise Unreachable(CLOSED, where=self.where) from None
            except ConnectionRefusedError as e:
                self.close()
                raise NotListening(e.strerror or "Connection refused", where=self.where) from None
            except OSError as e:
                self.close()
                if isinstance(e, socket.gaierror):
                    why, code = unresolved(self._target[0], e.strerror or str(e))
                    raise Unreachable(why, where=self.where, code=code) from None
                raise Unreachable(e.strerror or str(e) or type(e).__name__, where=self.where) from None
            except (Unreachable, NotAuthorised):
                self.close()
                raise

    def versions(self, protocol: Protocol, *, timeout_s: float | None = None) -> tuple[int, ...]:
        """Return the versions of a protocol that the server offers. Every Hadoop server supports this call.

        The connection is opened for that protocol, because with `hadoop.security.authorization` a server accepts only
        the protocols in its policy (ServiceAuthorizationManager), which never includes this call's own.
        """
        request = ipc.GetProtocolSignatureRequestProto(protocol=protocol.name, rpcKind="RPC_PROTOCOL_BUFFER")
        answer = ipc.GetProtocolSignatureResponseProto
        response = self.call(META, "getProtocolSignature", request, answer, timeout_s=timeout_s, about=protocol)
        return tuple(signature.version for signature in response.protocolSignature)

    def _open(self, protocol: Protocol, deadline: float) -> None:
        if self._socket is not None and time.monotonic() - self._used_at > IDLE_LIMIT_S:
            self.close()
        if self._socket is None:
            connected = socket.create_connection(self._target, timeout=_left(deadline))
            connected.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            try:
                self._socket = self._login(connected, self.where, deadline) if self._login else connected
            except BaseException:
                connected.close()  # The next call cannot reuse an incomplete login.
                raise
            # An authenticated client names no user, because that would request impersonation.
            user = None if self._login else ipc.UserInformationProto(effectiveUser=self._user)
            context = ipc.IpcConnectionContextProto(userInfo=user, protocol=protocol.name)
            begin = b"" if self._login else PREAMBLE
            self._socket.sendall(begin + frame(self._header(CONTEXT_CALL_ID), context))
        self._socket.settimeout(_left(deadline))

    def _header(self, call_id: int) -> ipc.RpcRequestHeaderProto:
        return ipc.RpcRequestHeaderProto(
            rpcKind=ipc.RpcRequestHeaderProto.RPC_PROTOCOL_BUFFER,
            rpcOp=ipc.RpcRequestHeaderProto.RPC_FINAL_PACKET,
            callId=call_id,
            clientId=self._client_id,
            retryCount=0 if call_id >= 0 else -1,
        )

    def _send(self, protocol: Protocol, method: str, request: Message) -> None:
        assert self._socket is not None
        call_id = self._calls
        self._calls += 1
        method_header = ipc.RequestHeaderProto(
            methodName=method, declaringClassProtocolName=protocol.name, clientProtocolVersion=protocol.version
        )
        self._socket.sendall(frame(self._header(call_id), method_header, request))

    def _receive(self, call_id: int, answer: type[M], deadline: float, max_bytes: int) -> M:
        data = self._read(length_of(self._read(4, deadline), self.where, max_bytes), deadline)
        self._used_at = time.monotonic()
        stream = BytesIO(data)
        try:
            header = take(stream, ipc.RpcResponseHeaderProto)
            self._raise_error(header, call_id)
            return take(stream, answer)
        except DecodeError as e:
            raise Unreachable(f"garbage instead of Hadoop RPC: {e}", where=self.where) from None

    def _raise_error(self, header: ipc.RpcResponseHeaderProto, call_id: int) -> None:
        if header.callId == SASL_CALL_ID:
            raise self._kerberos("")
        if header.status == ipc.RpcResponseHeaderProto.SUCCESS:
            if header.callId != call_id:
                raise Unreachable(f"the server answered call {header.callId}, not {call_id}", where=self.where)
            return
        if header.status == ipc.RpcResponseHeaderProto.FATAL:
            self.close()  # The server closes its end after a fatal error.
        exception, text = header.exceptionClassName, header.errorMsg
        if exception.endswith(".AccessControlException") and "SIMPLE authentication is not enabled" in text:
            raise self._kerberos(text)
        if "No rules applied to" in text:
            raise NotAuthorised(
                f"the server cannot map the principal to a user: {text.strip().splitlines()[0]}",
                where=self.where,
                hint="Add a rule for that realm to hadoop.security.auth_to_local in its core-site.xml.",
                code="HADOOP_KERBEROS_RULES",
            )
        if exception.endswith((".AccessControlException", ".AuthorizationException")):
            who = "the principal" if self._login else f"user {self._user}"
            raise NotAuthorised(
                f"{who} may not do this: {text.strip().splitlines()[0] if text.strip() else exception}",
                where=self.where,
                hint="Make it an administrator: dfs.permissions.superusergroup and dfs.cluster.administrators "
                "for HDFS, "
                "yarn.admin.acl for YARN."
                if self._login
                else "Set `user` of the component in the inventory to an HDFS superuser, or a member of "
                "yarn.admin.acl.",
            )
        raise RemoteError(exception, text, where=self.where)

    def _kerberos(self, text: str) -> NotAuthorised:
        methods = text.partition("Available:")[2].strip() or "SASL"
        return NotAuthorised(
            f"the server requires {methods} authentication, but the inventory has `security: simple`",
            where=self.where,
            hint="Set `security: kerberos` for the component. Then run `kinit`, or set `kerberos.keytab`.",
            code="HADOOP_KERBEROS",
        )

    def _read(self, count: int, deadline: float) -> bytes:
        assert self._socket is not None
        data = bytearray()
        while len(data) < count:
            self._socket.settimeout(_left(deadline))
            part = self._socket.recv(min(count - len(data), 1 << 20))
            if not part:
                # A short plain-text or TLS answer can end before four bytes have come.
                kind = foreign_protocol(bytes(data)) if data else None
                raise Unreachable(kind or CLOSED, where=self.where)
            data += part
        return bytes(data)


def _left(deadline: float) -> float:
    left = deadline - time.monotonic()
    if left <= 0:
        raise TimeoutError
    return left
