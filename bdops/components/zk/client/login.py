"""SASL authentication of each connection of a session.

The mechanism is not negotiated: the `Server` section of the servers' JAAS file determines it. kazoo's own SASL needs
pure-sasl, and for Kerberos a package that must be compiled.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from kazoo.exceptions import EXCEPTIONS, AuthFailedError, ConnectionDropped, ZookeeperError
from kazoo.protocol.serialization import SASL

from bdops.components.zk.settings import Sasl, Settings
from bdops.core.model import Instance, Kerberos
from bdops.errors import BdopsError, ConfigError, NotAuthorised, Unreachable
from bdops.transport.kerberos.login import SERVER_REJECTED_HINT, KerberosLogin, host_names
from bdops.transport.sasl import DigestMd5, Gssapi, Mechanism
from bdops.transport.zookeeper_connection import LimitedConnection

if TYPE_CHECKING:
    from kazoo.client import KazooClient

DIGEST_SERVICE, DIGEST_HOST = "zookeeper", "zk-sasl-md5"
"""Every server uses this identity with DIGEST-MD5 (ZooKeeper's SecurityUtils)."""
PER_SERVER_ERRORS = ("ZK_LOGIN_CUT", "ZK_LOGIN_REFUSED", "ZK_NO_SASL", "KERBEROS_NO_SERVER")
"""After these errors another server may still accept the client. Without a ticket or password, none will."""
_XID = 1

Exchange = Callable[[bytes], bytes | None]


class Login:
    """Authenticates a client to each server that it connects to. `error` is the final failure, if there is one."""

    def __init__(self, instances: Sequence[Instance], *, timeout_s: float) -> None:
        # kazoo lowercases host names.
        self._instances = {i.host.address.lower(): i for i in instances}
        self._timeout_s = timeout_s
        self._refused: dict[str, BdopsError] = {}
        self._settled = threading.Event()
        self.error: BdopsError | None = None

    def take_over(self, client: KazooClient) -> None:
        """Make a client that has not been started yet authenticate through this object."""
        client._connection = _Connection(self, client, timeout_s=self._timeout_s, sasl_options={})

    def wait(self, timeout_s: float) -> bool:
        """Return whether a server accepted the credentials in time. Raises the error if none does."""
        in_time = self._settled.wait(timeout_s)
        if error := self.error if in_time else next(iter(self._refused.values()), None):
            raise error
        return in_time

    def on(self, address: str, ask: Exchange) -> None:
        """Authenticate to one server. Raises kazoo's errors; after AuthFailedError it tries no other server."""
        instance = self._instances[address]
        try:
            _log_in(_mechanism(instance, self._timeout_s), instance, ask)
        except BdopsError as e:
            self._refused[address] = e
            final = [error for error in self._refused.values() if error.code != "ZK_LOGIN_CUT"]
            if e.code in PER_SERVER_ERRORS and len(final) < len(self._instances):
                raise ConnectionDropped(e.message) from None
            self.error = e
            self._settled.set()
            raise AuthFailedError(e.message) from None
        self._refused.clear()
        self._settled.set()


class _Connection(LimitedConnection):
    def __init__(self, login: Login, *args: Any, **more: Any) -> None:
        super().__init__(*args, **more)
        self._login = login

    def _authenticate_with_sasl(self, host: str, timeout: float) -> None:
        """kazoo calls it on each new connection, before any request."""

        def ask(token: bytes) -> bytes | None:
            self._submit(SASL(token), timeout, _XID)
            header, body, at = self._read_header(timeout)
            if header.err:
                raise EXCEPTIONS[header.err]
            response, _ = SASL.deserialize(body, at)
            return None if response is None else bytes(response)

        self._login.on(host, ask)


def _mechanism(instance: Instance, timeout_s: float) -> Mechanism:

    settings: Settings = instance.settings
    sasl = settings.sasl or Sasl()
    if sasl.mechanism == "GSSAPI":
        login = KerberosLogin(sasl.kerberos or Kerberos(), timeout_s=timeout_s)
        names = host_names(instance.host.address, sasl.server_name, instance.host.name)
        return Gssapi(login, sasl.kerberos_service, names)
    if sasl.password is None:
        raise ConfigError(f"no sasl.password for user {sasl.user!r}", where=instance.name, code="ZK_NO_PASSWORD")
    from bdops.transport.secrets import reveal

    return DigestMd5(sasl.user, reveal(sasl.password), DIGEST_SERVICE, DIGEST_HOST)


def _log_in(mechanism: Mechanism, instance: Instance, ask: Exchange) -> None:
    """Run the exchange. Raises NotAuthorised if the server rejects it, or fails to authenticate itself."""
    sasl = instance.settings.sasl
    rounds = 0
    while not mechanism.is_done():
        try:
            response = ask(mechanism.auth_bytes())
        except ConnectionDropped:
            raise Unreachable(
                "the server closed the connection during authentication",
                where=instance.name,
                hint="See the server's log. This happens when it loses its leader and, before 3.6, when it "
                "rejects the credentials.",
                code="ZK_LOGIN_CUT",
            ) from None
        except ZookeeperError:
            raise refusal(sasl, rounds, instance.name) from None
        if response is None and rounds == 0:
            raise NotAuthorised(
                "the server has no SASL: it was started without a JAAS file that has a `Server` section",
                where=instance.name,
                hint="Start the server with -Djava.security.auth.login.config=FILE, or remove `sasl` from the "
                "inventory.",
                code="ZK_NO_SASL",
            )
        try:
            mechanism.receive(response or b"")
        except ValueError as e:
            if response is None:  # It treats the client as anonymous (allowSaslFailedClients)
                raise refusal(sasl, rounds, instance.name) from None
            raise NotAuthorised(
                f"the server failed to authenticate itself: {e}", where=instance.name, code="ZK_LOGIN_REFUSED"
            ) from None
        rounds += 1


def refusal(sasl: Sasl, rounds: int, where: str) -> NotAuthorised:
    """Explain a rejection. The server gives no reason, so the number of completed rounds is the only clue."""
    if sasl.mechanism == "GSSAPI":
        return NotAuthorised(
            "the server rejected the Kerberos credentials",
            where=where,
            hint=f"{SERVER_REJECTED_HINT.rstrip('.')}. It may also lack an auth_to_local rule for this realm, "
            f"or use DIGEST-MD5.",
            code="ZK_LOGIN_REFUSED",
        )
    if rounds == 0:
        return NotAuthorised(
            "the server does not support DIGEST-MD5",
            where=where,
            hint="Use Kerberos with `sasl: {mechanism: GSSAPI}`. From ZooKeeper 3.9.6 on, DIGEST-MD5 needs "
            "`-Dzookeeper.fips-mode=false` on the servers.",
            code="ZK_LOGIN_REFUSED",
        )
    return NotAuthorised(
        f"the server does not know user {sasl.user!r} with this password",
        where=where,
        hint=f"Compare sasl.user and the password in {sasl.password} with the server's JAAS file.",
        code="ZK_LOGIN_REFUSED",
    )
