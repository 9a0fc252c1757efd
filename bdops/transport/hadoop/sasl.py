"""Kerberos authentication for Hadoop RPC: the messages of SaslRpcClient, and the protection negotiation of RFC 4752.

With `hadoop.rpc.protection` set to integrity or privacy, all later traffic is wrapped in the same kind of message.
"""

from __future__ import annotations

import time
from collections.abc import Callable
from io import BytesIO

from google.protobuf.message import DecodeError

from bdops.errors import NotAuthorised, Unreachable
from bdops.transport.hadoop.proto import ipc_pb2 as ipc
from bdops.transport.hadoop.rpc import Channel
from bdops.transport.hadoop.wire import frame, length_of, take
from bdops.transport.kerberos.gssapi import Context, GssError
from bdops.transport.kerberos.login import SERVER_REJECTED_HINT, KerberosLogin

PREAMBLE = b"hrpc" + bytes([9, 0, 0xDF])
"""The preamble is the magic, IPC version 9, service class 0, and authentication protocol -33 (SASL)."""
CALL_ID = -33
PROTECTIONS = {"privacy": 4, "integrity": 2, "authentication": 1}
"""These are the protection levels and their bits, the strongest first."""
MAX_MESSAGE_BYTES = 0xFFFFFF
Message = ipc.RpcSaslProto


class _Sealed:
    """A channel that wraps and unwraps all traffic with the security context."""

    def __init__(self, messages: _Messages, context: Context, *, encrypted: bool, most_bytes: int) -> None:
        self._messages, self._context, self._encrypted, self._most = messages, context, encrypted, most_bytes
        self._buffer = BytesIO()

    def sendall(self, data: bytes, /) -> None:
        for at in range(0, len(data), self._most):
            try:
                token = self._context.wrap(data[at : at + self._most], encrypted=self._encrypted)
            except GssError as e:
                raise Unreachable(f"the security context is no longer valid: {e}", where=self._messages.where) from None
            self._messages.send(Message(state=Message.WRAP, token=token))

    def recv(self, size: int, /) -> bytes:
        if not (part := self._buffer.read(size)):
            message = self._messages.read()
            if message is None:
                return b""
            try:
                data, encrypted = self._context.unwrap(message.token)
            except GssError as e:
                raise Unreachable(
                    f"the server's message is not protected as negotiated: {e}", where=self._messages.where
                ) from None
            if self._encrypted and not encrypted:
                raise Unreachable(
                    "the server sent plain text although privacy was negotiated", where=self._messages.where
                )
            self._buffer = BytesIO(data)
            part = self._buffer.read(size)
        return part

    def settimeout(self, seconds: float, /) -> None:
        self._messages.until = time.monotonic() + seconds
        self._messages.channel.settimeout(seconds)

    def close(self) -> None:
        self._messages.channel.close()


class _Messages:
    """Sends and receives SASL messages until the monotonic time `until`."""

    def __init__(self, channel: Channel, where: str, until: float) -> None:
        self.channel, self.where, self.until = channel, where, until

    def send(self, message: ipc.RpcSaslProto) -> None:
        header = ipc.RpcRequestHeaderProto(
            rpcKind=ipc.RpcRequestHeaderProto.RPC_PROTOCOL_BUFFER,
            rpcOp=ipc.RpcRequestHeaderProto.RPC_FINAL_PACKET,
            callId=CALL_ID,
            clientId=b"",
            retryCount=-1,
        )
        self.channel.sendall(frame(header, message))

    def read(self) -> ipc.RpcSaslProto | None:
        """Return the next message, or None if the server has closed.

        Raises NotAuthorised, or Unreachable for garbage.
        """
        start = self._exactly(4)
        body = self._exactly(length_of(start, self.where)) if start else None
        if body is None:
            return None
        stream = BytesIO(body)
        try:
            header = take(stream, ipc.RpcResponseHeaderProto)
            if header.status != ipc.RpcResponseHeaderProto.SUCCESS:
                raise _refused(header, self.where)
            return take(stream, ipc.RpcSaslProto)
        except DecodeError as e:
            raise Unreachable(f"garbage instead of a Hadoop SASL message: {e}", where=self.where) from None

    def _exactly(self, count: int) -> bytes | None:
        data = bytearray()
        while len(data) < count:
            # Recompute the timeout for each part, so that a server that trickles bytes still times out.
            if (left_s := self.until - time.monotonic()) <= 0:
                raise TimeoutError
            self.channel.settimeout(left_s)
            part = self.channel.recv(count - len(data))
            if not part:
                return None
            data += part
        return bytes(data)


def _refused(header: ipc.RpcResponseHeaderProto, where: str) -> NotAuthorised:
    reason = header.errorMsg.splitlines()[0] if header.errorMsg else header.exceptionClassName
    return NotAuthorised(
        f"the server rejected the Kerberos login: {reason}",
        where=where,
        hint=SERVER_REJECTED_HINT if "GSS initiate failed" in reason else "Read the server's log.",
        code="KERBEROS_REFUSED",
    )


def authenticate(
    channel: Channel, login: KerberosLogin, is_host: Callable[[str], bool], where: str, until: float
) -> Channel:
    """Authenticate on a new connection, and return the channel to use from then on.

    `is_host` verifies the host name that the server claims; otherwise any host's key could impersonate it. Raises
    NotAuthorised, Unreachable or ConfigError.
    """
    messages = _Messages(channel, where, until)
    channel.sendall(PREAMBLE)
    messages.send(Message(state=Message.NEGOTIATE))
    offer = _expected(messages.read(), where)
    auth = next((a for a in offer.auths if a.method == "KERBEROS"), None)
    if auth is None:
        raise NotAuthorised(
            f"the server offers {', '.join(a.method for a in offer.auths) or 'no authentication'}, but not Kerberos",
            where=where,
            hint="Set `security: simple` for the component in the inventory.",
            code="KERBEROS_NOT_OFFERED",
        )
    if not is_host(auth.serverId):
        raise NotAuthorised(
            f"the server claims to be {auth.protocol}/{auth.serverId}, which is not a name of this host",
            where=where,
            hint=f"If it is, set `server_name: {auth.serverId}` in the inventory.",
            code="KERBEROS_OTHER_SERVER",
        )
    context, token = login.context(auth.protocol, auth.serverId)
    chosen = Message.SaslAuth(
        method=auth.method, mechanism=auth.mechanism, protocol=auth.protocol, serverId=auth.serverId
    )
    messages.send(Message(state=Message.INITIATE, token=token, auths=[chosen]))
    try:
        return _negotiate(messages, context)
    except GssError as e:
        raise NotAuthorised(f"the server did not prove who it is: {e}", where=where, code="KERBEROS_REFUSED") from None


def _expected(message: ipc.RpcSaslProto | None, where: str) -> ipc.RpcSaslProto:
    if message is None:
        raise Unreachable("the server closed the connection during authentication", where=where)
    return message


def _negotiate(messages: _Messages, context: Context) -> Channel:
    """Complete the exchange, choosing the strongest protection that the server offers."""
    protection, server_limit = None, 0
    while True:
        message = _expected(messages.read(), messages.where)
        if message.state == Message.SUCCESS:
            break
        if not context.complete:
            reply = context.step(message.token)
        else:
            offered, _ = context.unwrap(message.token)
            server_limit = int.from_bytes(offered[1:4], "big")
            protection = next((name for name, bit in PROTECTIONS.items() if offered[:1] and offered[0] & bit), None)
            if protection is None:
                raise Unreachable("the server offers no known protection level", where=messages.where)
            own_limit = 0 if protection == "authentication" else MAX_MESSAGE_BYTES
            reply = context.wrap(bytes([PROTECTIONS[protection]]) + own_limit.to_bytes(3, "big"), encrypted=False)
        messages.send(Message(state=Message.RESPONSE, token=reply))
    if protection is None:
        raise NotAuthorised("the server ended the login too early", where=messages.where, code="KERBEROS_REFUSED")
    if protection == "authentication":
        return messages.channel
    encrypted = protection == "privacy"
    most_bytes = context.most_bytes(server_limit, encrypted=encrypted)
    if not most_bytes:
        raise Unreachable(f"the server's message limit of {server_limit} bytes is too small", where=messages.where)
    return _Sealed(messages, context, encrypted=encrypted, most_bytes=most_bytes)
