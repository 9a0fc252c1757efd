"""The login to a Hadoop RPC server by Kerberos: SaslRpcClient's messages, and RFC 4752's choice of a protection.

With `hadoop.rpc.protection` integrity or privacy all that follows travels sealed, in messages of the same kind.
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
"""Magic, IPC version 9, service class 0, authentication protocol -33: SASL."""
CALL_ID = -33
PROTECTIONS = {"privacy": 4, "integrity": 2, "authentication": 1}
"""By their bits, the strongest first."""
MOST_BYTES = 0xFFFFFF
Message = ipc.RpcSaslProto


class _Sealed:
    """A socket on which everything travels sealed, in both directions."""

    def __init__(self, messages: _Messages, context: Context, *, encrypted: bool, most_bytes: int) -> None:
        self._messages, self._context, self._encrypted, self._most = messages, context, encrypted, most_bytes
        self._have = BytesIO()

    def sendall(self, data: bytes, /) -> None:
        for at in range(0, len(data), self._most):
            try:
                token = self._context.wrap(data[at : at + self._most], encrypted=self._encrypted)
            except GssError as e:
                raise Unreachable(f"the login is of no use any more: {e}", where=self._messages.where) from None
            self._messages.send(Message(state=Message.WRAP, token=token))

    def recv(self, size: int, /) -> bytes:
        if not (part := self._have.read(size)):
            message = self._messages.read()
            if message is None:
                return b""
            try:
                data, encrypted = self._context.unwrap(message.token)
            except GssError as e:
                raise Unreachable(
                    f"what the server said is not sealed as agreed: {e}", where=self._messages.where
                ) from None
            if self._encrypted and not encrypted:
                raise Unreachable(
                    "the server said something in clear where privacy was agreed", where=self._messages.where
                )
            self._have = BytesIO(data)
            part = self._have.read(size)
        return part

    def settimeout(self, seconds: float, /) -> None:
        self._messages.until = time.monotonic() + seconds
        self._messages.channel.settimeout(seconds)

    def close(self) -> None:
        self._messages.channel.close()


class _Messages:
    """SASL's messages on a socket; `until` is a moment of time.monotonic()."""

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
        """The next one; None when the server has closed. Raises NotAuthorised, and Unreachable for garbage."""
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
            raise Unreachable(f"garbage instead of Hadoop's login: {e}", where=self.where) from None

    def _exactly(self, count: int) -> bytes | None:
        data = bytearray()
        while len(data) < count:
            # Anew for each part: a server that drips a byte now and then would never be late.
            if (left_s := self.until - time.monotonic()) <= 0:
                raise TimeoutError
            self.channel.settimeout(left_s)
            part = self.channel.recv(count - len(data))
            if not part:
                return None
            data += part
        return bytes(data)


def _refused(header: ipc.RpcResponseHeaderProto, where: str) -> NotAuthorised:
    said = header.errorMsg.splitlines()[0] if header.errorMsg else header.exceptionClassName
    return NotAuthorised(
        f"the server refuses the Kerberos login: {said}",
        where=where,
        hint=SERVER_REJECTED_HINT if "GSS initiate failed" in said else "the server's log says more",
        code="KERBEROS_REFUSED",
    )


def logged_in(
    channel: Channel, login: KerberosLogin, is_host: Callable[[str], bool], where: str, until: float
) -> Channel:
    """Log in on a new connection; what is to be used from then on.

    `is_host` says whether a name is that of the server's host: else any host's key could pose as this one.
    Raises NotAuthorised, Unreachable, ConfigError.
    """
    messages = _Messages(channel, where, until)
    channel.sendall(PREAMBLE)
    messages.send(Message(state=Message.NEGOTIATE))
    offer = _expected(messages.read(), where)
    auth = next((a for a in offer.auths if a.method == "KERBEROS"), None)
    if auth is None:
        raise NotAuthorised(
            f"the server offers {', '.join(a.method for a in offer.auths) or 'no login'}, and not Kerberos",
            where=where,
            hint="`security: simple` of the component in the inventory",
            code="KERBEROS_NOT_OFFERED",
        )
    if not is_host(auth.serverId):
        raise NotAuthorised(
            f"the server says that it is {auth.protocol}/{auth.serverId}, and that is no name of this host",
            where=where,
            hint=f"if it is, say so in the inventory: `server_name: {auth.serverId}`",
            code="KERBEROS_OTHER_SERVER",
        )
    context, token = login.context(auth.protocol, auth.serverId)
    chosen = Message.SaslAuth(
        method=auth.method, mechanism=auth.mechanism, protocol=auth.protocol, serverId=auth.serverId
    )
    messages.send(Message(state=Message.INITIATE, token=token, auths=[chosen]))
    try:
        return _agreed(messages, context)
    except GssError as e:
        raise NotAuthorised(f"the server did not prove who it is: {e}", where=where, code="KERBEROS_REFUSED") from None


def _expected(message: ipc.RpcSaslProto | None, where: str) -> ipc.RpcSaslProto:
    if message is None:
        raise Unreachable("the server closed the connection at the login", where=where)
    return message


def _agreed(messages: _Messages, context: Context) -> Channel:
    """Answer until the server is content; the strongest protection that it offers is taken."""
    protection, theirs = None, 0
    while True:
        answer = _expected(messages.read(), messages.where)
        if answer.state == Message.SUCCESS:
            break
        if not context.complete:
            reply = context.step(answer.token)
        else:
            offered, _ = context.unwrap(answer.token)
            theirs = int.from_bytes(offered[1:4], "big")
            protection = next((name for name, bit in PROTECTIONS.items() if offered[:1] and offered[0] & bit), None)
            if protection is None:
                raise Unreachable("the server offers no protection that there is", where=messages.where)
            mine = 0 if protection == "authentication" else MOST_BYTES
            reply = context.wrap(bytes([PROTECTIONS[protection]]) + mine.to_bytes(3, "big"), encrypted=False)
        messages.send(Message(state=Message.RESPONSE, token=reply))
    if protection is None:
        raise NotAuthorised("the server ended the login too early", where=messages.where, code="KERBEROS_REFUSED")
    if protection == "authentication":
        return messages.channel
    encrypted = protection == "privacy"
    most_bytes = context.most_bytes(theirs, encrypted=encrypted)
    if not most_bytes:
        raise Unreachable(f"the server takes messages of {theirs} bytes: too few for any", where=messages.where)
    return _Sealed(messages, context, encrypted=encrypted, most_bytes=most_bytes)
