"""The login `gssapi-with-mic` (RFC 4462, 3): by Kerberos, with the system's library. paramiko 5 has none any more."""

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
"""The mechanism's number, 1.2.840.113554.1.2.2, in DER."""
_RESPONSE, _TOKEN, _ERROR, _ERROR_TOKEN, _MIC = 60, 61, 64, 65, 66


def log_in(transport: paramiko.Transport, host: Host, user: str, timeout_s: float) -> list[str]:
    """Log in with a ticket. Returns the methods that the server wants besides: none, as a rule.

    The KDC has `timeout_s`, and nothing is said to the server before there is a ticket for it. Raises what
    KerberosLogin does, NotAuthorised for a ticket that does not let us in, and what paramiko's own logins do.
    """
    ssh, who = host.ssh, host.ssh.kerberos or Kerberos()

    def name() -> str:
        return ssh.server_name or ((reverse_lookup(host.address) if ssh.gssapi_trust_dns else None) or host.address)

    context, token = KerberosLogin(who, timeout_s=timeout_s).host_context(name, delegate=ssh.gssapi_delegate)
    attempt = transport.auth_handler = _Attempt(transport, user, context, token)
    try:
        return attempt.ended()
    except paramiko.BadAuthenticationType:
        raise
    except paramiko.AuthenticationException as e:
        if context.complete:
            words = f"the ticket is good, but not for {user}", "~/.k5login on the host names who else may be that user"
        else:
            words = (
                f"the host does not take the ticket: {attempt.error or e}",
                SERVER_REJECTED_HINT,
            )
        raise NotAuthorised(words[0], hint=words[1], code="SSH_AUTH") from None


class _Attempt(AuthHandler):
    """The transport's thread calls it with each message of the server."""

    def __init__(self, transport: paramiko.Transport, user: str, context: gssapi.Context, token: bytes) -> None:
        super().__init__(transport)
        self.auth_method, self.auth_event = METHOD, threading.Event()
        self.error: gssapi.GssError | None = None
        self._user, self._context, self._next = user, context, token

    def ended(self) -> list[str]:
        """Begin, and wait for the end."""
        assert self.auth_event
        self._say(MSG_SERVICE_REQUEST, "ssh-userauth")
        return self.wait_for_response(self.auth_event)

    @property
    def _client_handler_table(self) -> Mapping[int, Callable[[Message], None]]:
        mine = {
            MSG_SERVICE_ACCEPT: lambda _: self._say(MSG_USERAUTH_REQUEST, *self._login(), 1, _KERBEROS),
            _RESPONSE: lambda _: self._say(_TOKEN, self._next),
            _TOKEN: self._answer,
            _ERROR: lambda _: None,  # for people; the refusal itself follows
            _ERROR_TOKEN: self._hear,
        }
        return {**super()._client_handler_table, **mine}  # type: ignore[misc]

    def _login(self) -> tuple[str, str, str]:
        return self._user, _CONNECTION, METHOD

    def _answer(self, message: Message) -> None:
        """After the server's proof: ours, that this very session is meant."""
        assert self.auth_event
        self._hear(message)
        if self.error:
            self.auth_event.set()
        elif self._context.complete:
            session = Message().add_string(self.transport.session_id or b"")
            signed = session.asbytes() + _message(MSG_USERAUTH_REQUEST, *self._login()).asbytes()
            self._say(_MIC, self._context.sign(signed))
        else:
            self._say(_TOKEN, self._next)

    def _hear(self, message: Message) -> None:
        """A token of the server's. One that is of an error says why ours is refused; the refusal itself follows."""
        try:
            self._next = self._context.step(message.get_binary())
        except gssapi.GssError as e:
            self.error = e

    def _say(self, kind: int, *fields: int | str | bytes) -> None:
        self.transport.packetizer.send_message(_message(kind, *fields))


def _message(kind: int, *fields: int | str | bytes) -> Message:
    message = Message().add_byte(bytes([kind]))
    for field in fields:
        message.add_int(field) if isinstance(field, int) else message.add_string(field)
    return message
