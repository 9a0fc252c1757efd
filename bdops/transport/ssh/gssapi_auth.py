"""The SSH method `gssapi-with-mic` (RFC 4462, section 3) on the system's Kerberos library. paramiko 5 dropped it."""

from __future__ import annotations

import threading
from collections.abc import Callable, Mapping

import paramiko
from paramiko.auth_handler import AuthHandler
from paramiko.common import MSG_SERVICE_ACCEPT, MSG_SERVICE_REQUEST, MSG_USERAUTH_REQUEST
from paramiko.message import Message

from bdops.core.model import Host, Kerberos
from bdops.errors import NotAuthorised
from bdops.transport.dns import reverse_lookup
from bdops.transport.kerberos import gssapi
from bdops.transport.kerberos.login import SERVER_REJECTED_HINT, KerberosLogin

METHOD = "gssapi-with-mic"
_CONNECTION = "ssh-connection"
_KERBEROS = bytes.fromhex("06092a864886f712010202")
"""The OID of the mechanism, 1.2.840.113554.1.2.2, in DER."""
_RESPONSE, _TOKEN, _ERROR, _ERROR_TOKEN, _MIC = 60, 61, 64, 65, 66


def log_in(transport: paramiko.Transport, host: Host, user: str, timeout_s: float) -> list[str]:
    """Log in with a ticket, and return any further methods that the server requires.

    The KDC has `timeout_s` to issue the ticket. Raises the errors of KerberosLogin and of paramiko's own methods, and
    NotAuthorised if the server rejects the ticket.
    """
    ssh, identity = host.ssh, host.ssh.kerberos or Kerberos()

    def name() -> str:
        return ssh.server_name or ((reverse_lookup(host.address) if ssh.gssapi_trust_dns else None) or host.address)

    context, token = KerberosLogin(identity, timeout_s=timeout_s).host_context(name, delegate=ssh.gssapi_delegate)
    attempt = transport.auth_handler = _Attempt(transport, user, context, token)
    try:
        return attempt.run()
    except paramiko.BadAuthenticationType:
        raise
    except paramiko.AuthenticationException as e:
        if context.complete:
            error = (
                f"the ticket is valid, but not for {user}",
                "Add the principal to that user's ~/.k5login on the host.",
            )
        else:
            error = (
                f"the host rejects the ticket: {attempt.error or e}",
                SERVER_REJECTED_HINT,
            )
        raise NotAuthorised(error[0], hint=error[1], code="SSH_AUTH") from None


class _Attempt(AuthHandler):
    """One authentication attempt. The transport's thread calls it with each message from the server."""

    def __init__(self, transport: paramiko.Transport, user: str, context: gssapi.Context, token: bytes) -> None:
        super().__init__(transport)
        self.auth_method, self.auth_event = METHOD, threading.Event()
        self.error: gssapi.GssError | None = None
        self._user, self._context, self._next = user, context, token

    def run(self) -> list[str]:
        """Start the attempt, and wait for its result."""
        assert self.auth_event
        self._send(MSG_SERVICE_REQUEST, "ssh-userauth")
        return self.wait_for_response(self.auth_event)

    @property
    def _client_handler_table(self) -> Mapping[int, Callable[[Message], None]]:
        handlers = {
            MSG_SERVICE_ACCEPT: lambda _: self._send(MSG_USERAUTH_REQUEST, *self._login(), 1, _KERBEROS),
            _RESPONSE: lambda _: self._send(_TOKEN, self._next),
            _TOKEN: self._answer,
            _ERROR: lambda _: None,  # This is informational, and the rejection follows.
            _ERROR_TOKEN: self._receive_token,
        }
        return {**super()._client_handler_table, **handlers}  # type: ignore[misc]

    def _login(self) -> tuple[str, str, str]:
        return self._user, _CONNECTION, METHOD

    def _answer(self, message: Message) -> None:
        """Process the server's token, and then sign the session ID."""
        assert self.auth_event
        self._receive_token(message)
        if self.error:
            self.auth_event.set()
        elif self._context.complete:
            session = Message().add_string(self.transport.session_id or b"")
            signed = session.asbytes() + _message(MSG_USERAUTH_REQUEST, *self._login()).asbytes()
            self._send(_MIC, self._context.sign(signed))
        else:
            self._send(_TOKEN, self._next)

    def _receive_token(self, message: Message) -> None:
        """Process a token. An error token has the reason for a rejection, which follows separately."""
        try:
            self._next = self._context.step(message.get_binary())
        except gssapi.GssError as e:
            self.error = e

    def _send(self, kind: int, *fields: int | str | bytes) -> None:
        self.transport.packetizer.send_message(_message(kind, *fields))


def _message(kind: int, *fields: int | str | bytes) -> Message:
    message = Message().add_byte(bytes([kind]))
    for field in fields:
        message.add_int(field) if isinstance(field, int) else message.add_string(field)
    return message
